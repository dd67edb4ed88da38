using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Core.Nodes;

/// <summary>State that most nodes do not need. Created on first use.</summary>
internal sealed class OptionalNodeState
{
    /// <summary>The node's part of a protocol that is not built in; null without one.</summary>
    public ProtocolAdapter? Protocol { get; init; }

    /// <summary>The node's part of the payload; null with the one value.</summary>
    public ProtocolAdapter? Payload { get; set; }

    /// <summary>The write that waits for a majority, if writes need one.</summary>
    public QuorumWrite? Quorum { get; set; }

    /// <summary>The fixed list over which the majority is counted; null without writes in two phases.</summary>
    public StaticRoster? Voters { get; init; }

    /// <summary>The running or last write in two phases.</summary>
    public MajorityWrite? Write { get; set; }

    /// <summary>The check of generations that are far ahead; null until the first one is offered.</summary>
    public GenerationCheck? Check { get; set; }

    /// <summary>The neighbors of the node; null if it may contact every member.</summary>
    public NeighborRoster? Neighbors { get; set; }

    /// <summary>The incarnation on the node's disk; 0 for a new disk.</summary>
    public Incarnation Kept { get; init; }

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state)
    {
        Protocol?.Node.SyncState(state);
        Payload?.Node.SyncState(state);
        Quorum = state.Sync(Quorum, static quorum => quorum.Copy());
        Write = state.Sync(Write, static write => write);
    }
}
