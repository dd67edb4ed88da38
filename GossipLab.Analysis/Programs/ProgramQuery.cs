using GossipLab.Simulation.Protocols;

namespace GossipLab.Analysis.Programs;

/// <summary>How the members of a running cluster are asked for their lists, and what their answers mean.</summary>
/// <param name="DefaultPort">The port of a member whose address has none.</param>
public sealed record ProgramQuery(int DefaultPort)
{
    /// <summary>Whether it speaks memberlist's protocol: with a key and a label, and open to a visitor.</summary>
    public bool UsesSwim { get; init; }

    /// <summary>Whether it is asked as a client, with a user and a password, and possibly over TLS.</summary>
    public bool UsesPassword { get; init; }

    /// <summary>Whether only the members that serve slots vote on failures.</summary>
    public bool VotesBySlots { get; init; }

    /// <summary>The words of the program for the states of members. Default: those of SWIM.</summary>
    public MemberWords Words { get; init; } = MemberWords.Default;

    /// <summary>The tag by which its servers name their datacenter or region; null (default) without servers.</summary>
    public string? ServerGroupTag { get; init; }

    /// <summary>A tag that tells its clients from agents of Serf; null (default) if no clients gossip.</summary>
    public string? ClientTag { get; init; }

    /// <summary>How its servers are asked for their leader; null (default) if they have none.</summary>
    public ServerRpc? Rpc { get; init; }
}

/// <summary>The RPC interface of servers that elect a leader with Raft.</summary>
/// <param name="PortTag">The tag in which a server announces the port.</param>
/// <param name="FirstByte">The byte that selects plain RPC on a new connection. Raft shares the port.</param>
public sealed record ServerRpc(string PortTag, byte FirstByte)
{
    /// <summary>Whether a server tells the last index of its Raft log without a token. Default false.</summary>
    public bool TellsLastIndex { get; init; }

    /// <summary>Whether a leader is asked which servers of its datacenter have a vote. Default false.</summary>
    public bool TellsVoters { get; init; }
}
