using GossipLab.Analysis.Programs.Memberlist;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>Consul, with its LAN and WAN pools.</summary>
internal static class ConsulProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("consul", "Consul")
    {
        Query = MemberlistProgram.Query with
        {
            DefaultPort = 8301, ServerGroupTag = "dc", ClientTag = "vsn_max",
            Rpc = new ServerRpc("port", FirstByte: 0) { TellsLastIndex = true, TellsVoters = true },
        },
        Log = ConsulLog.Format,
        Settings = ConsulFormat.Instance,
        JoinEffect = "Consul lists GossipLab with the type \"unknown\", outside of its catalog. "
            + "\"consul keyring\" counts it and hands it new keys, which it does not store. "
            + "The WAN pool refuses the join.",
    };
}
