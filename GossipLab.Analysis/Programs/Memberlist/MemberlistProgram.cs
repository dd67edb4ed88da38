namespace GossipLab.Analysis.Programs.Memberlist;

/// <summary>Any program that embeds the library memberlist.</summary>
public static class MemberlistProgram
{
    /// <summary>What old releases of the library do after a member has left.</summary>
    public const string AfterVisit = "With memberlist 0.2.2, three members were measured to need 13 s instead of "
        + "5.5 s to detect a crash after any visitor.";

    /// <summary>The exchange of member lists, which all programs on the library answer.</summary>
    public static ProgramQuery Query { get; } = new(7946)
    {
        UsesSwim = true,

        // Consul and Nomad also list a server as left that has crashed and was removed.
        Words = new()
        {
            Left = new("left", "lists {subject} as left or removed", "list {subject} as left or removed"),
        },
    };

    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("memberlist", "memberlist")
    {
        Query = Query,
        Log = MemberlistLog.Format,
        Settings = GoConfigFormat.Instance,
        SettingsNote = "It has the names of the fields of Config in Go.",
        JoinEffect = $"The program may give GossipLab a share of its work, which it does not do. {AfterVisit}",
    };
}
