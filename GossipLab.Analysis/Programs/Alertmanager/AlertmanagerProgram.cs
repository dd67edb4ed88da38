using GossipLab.Analysis.Programs.Memberlist;

namespace GossipLab.Analysis.Programs.Alertmanager;

/// <summary>Alertmanager, on its own or within Grafana.</summary>
internal static class AlertmanagerProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("alertmanager", "Alertmanager")
    {
        Query = MemberlistProgram.Query with { DefaultPort = 9094 },
        Log = AlertmanagerLog.Format,
        Settings = AlertmanagerFormat.Instance,
        OtherKeys = ["grafana"],
        SettingsNote = "It runs on its own or within Grafana.",
        OtherTraffic = "The bandwidth is that of membership only. Each push/pull also carries all silences and the "
            + "notification log, which are not simulated, and can be far more.",
        JoinEffect = "A peer whose name sorts before the others delays all notifications by 15 s; GossipLab's "
            + "default name sorts after the generated ones. Alertmanager counts it as a failed peer after it has left.",
    };
}
