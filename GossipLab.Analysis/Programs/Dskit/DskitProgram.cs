namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>The programs on the library dskit.</summary>
internal static class DskitProgram
{
    private const string Probes =
        "The probes are fixed: one every 5 s, with a timeout of 2 s and without a ping over TCP.";

    /// <summary>Loki, Mimir and Cortex, which have the same defaults.</summary>
    public static ProgramDefinition Loki { get; } = new("loki", "Loki")
    {
        Title = "Loki, Mimir or Cortex",
        OtherKeys = ["mimir", "cortex"],
        Settings = DskitFormat.Loki,
        SettingsNote = Probes,
        OtherTraffic = DskitRing.Limits,
        Log = DskitLog.Format,
    };

    /// <summary>Tempo, which has defaults of its own.</summary>
    public static ProgramDefinition Tempo { get; } = new("tempo", "Tempo")
    {
        Settings = DskitFormat.Tempo,
        SettingsNote = Probes,
        OtherTraffic = DskitRing.Limits,
        Log = DskitLog.Format,
    };
}
