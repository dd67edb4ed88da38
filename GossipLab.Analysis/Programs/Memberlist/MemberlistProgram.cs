namespace GossipLab.Analysis.Programs.Memberlist;

/// <summary>Any program that embeds the library memberlist.</summary>
internal static class MemberlistProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("memberlist", "memberlist")
    {
        Log = MemberlistLog.Format,
        Settings = GoConfigFormat.Instance,
        SettingsNote = "It has the names of the fields of Config in Go.",
    };
}
