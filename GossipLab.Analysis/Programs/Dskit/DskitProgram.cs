namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>The programs on the library dskit.</summary>
internal static class DskitProgram
{
    private const string Probes =
        "The probes are fixed: one every 5 s, with a timeout of 2 s and without a ping over TCP.";

    private const string Ring = "The bandwidth is that of membership only. The ring is gossiped too, and adds far "
        + "more: about 13 kB/s per node with 12 members (computed from dskit's source). The ring and "
        + "zone_aware_routing are not simulated.";

    /// <summary>Loki, Mimir and Cortex, which have the same defaults.</summary>
    public static ProgramDefinition Loki { get; } = new("loki", "Loki")
    {
        Title = "Loki, Mimir or Cortex",
        OtherKeys = ["mimir", "cortex"],
        Settings = DskitFormat.Loki,
        SettingsNote = Probes,
        OtherTraffic = Ring,
        Log = DskitLog.Format,
    };

    /// <summary>Tempo, which has defaults of its own.</summary>
    public static ProgramDefinition Tempo { get; } = new("tempo", "Tempo")
    {
        Settings = DskitFormat.Tempo,
        SettingsNote = Probes,
        OtherTraffic = Ring,
        Log = DskitLog.Format,
    };
}
