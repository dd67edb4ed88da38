using GossipLab.Analysis.Programs.Memberlist;

namespace GossipLab.Analysis.Programs.Nomad;

/// <summary>The servers of Nomad.</summary>
internal static class NomadProgram
{
    /// <summary>The entry of the catalog.</summary>
    public static ProgramDefinition Definition { get; } = new("nomad", "Nomad")
    {
        Query = MemberlistProgram.Query with
        {
            DefaultPort = 4648, ServerGroupTag = "region", Rpc = new ServerRpc("port", FirstByte: 1),
        },
        Log = NomadLog.Format,
        Settings = NomadFormat.Instance,
        JoinEffect = "Nomad admits only its own servers: it logs an error and refuses the join.",
    };
}
