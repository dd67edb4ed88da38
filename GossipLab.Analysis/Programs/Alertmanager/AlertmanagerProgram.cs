namespace GossipLab.Analysis.Programs.Alertmanager;

/// <summary>Alertmanager, on its own or within Grafana.</summary>
internal static class AlertmanagerProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("alertmanager", "Alertmanager")
    {
        Log = AlertmanagerLog.Format,
        Settings = AlertmanagerFormat.Instance,
        OtherKeys = ["grafana"],
        SettingsNote = "It runs on its own or within Grafana.",
    };
}
