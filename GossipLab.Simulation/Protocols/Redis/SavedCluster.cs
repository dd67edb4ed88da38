using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>What <c>nodes.conf</c> holds.</summary>
/// <param name="Members">The known members.</param>
internal sealed record SavedCluster(NodeId[] Members)
{
    /// <summary>The primaries; null in a cluster without replicas.</summary>
    public ShardMap? Map { get; init; }

    /// <summary>The epochs; null in a cluster without replicas.</summary>
    public Epochs? Epochs { get; init; }
}

/// <summary>The logical clock of elections.</summary>
/// <param name="Current">The highest epoch that the node has seen.</param>
/// <param name="LastVote">The last epoch in which it has voted.</param>
internal sealed record Epochs(long Current, long LastVote);
