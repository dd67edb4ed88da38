namespace GossipLab.Analysis.Programs.Serf;

/// <summary>The agent of Serf.</summary>
internal static class SerfProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("serf", "Serf")
    {
        Log = SerfLog.Format,
        Settings = SerfFormat.Instance,
        SettingsNote = "It can only choose between the profiles lan, wan and local: these three are measured.",
    };
}
