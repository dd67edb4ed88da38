namespace GossipLab.Analysis.Programs.Consul;

/// <summary>Consul, with its LAN and WAN pools.</summary>
internal static class ConsulProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("consul", "Consul")
    {
        Log = ConsulLog.Format,
        Settings = ConsulFormat.Instance,
    };
}
