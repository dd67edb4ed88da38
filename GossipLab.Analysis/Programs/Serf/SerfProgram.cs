using GossipLab.Analysis.Programs.Memberlist;

namespace GossipLab.Analysis.Programs.Serf;

/// <summary>The agent of Serf.</summary>
internal static class SerfProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("serf", "Serf")
    {
        Query = MemberlistProgram.Query,
        Log = SerfLog.Format,
        Settings = SerfFormat.Instance,
        SettingsNote = "It can only choose between the profiles lan, wan and local: these three are measured.",
        JoinEffect =
            $"\"serf members\" lists GossipLab as left for 24 hours afterwards. {MemberlistProgram.AfterVisit}",
    };
}
