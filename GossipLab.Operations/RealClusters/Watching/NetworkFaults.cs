using GossipLab.Core.Protocol;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>The faults that the transports of the nodes inject.</summary>
public sealed record NetworkFaults
{
    /// <summary>The share of messages lost on every link, 0 to 1.</summary>
    public double Loss { get; init; }

    /// <summary>Extra delay per message.</summary>
    public TimeSpan Latency { get; init; }

    /// <summary>The additional share of messages that each listed node loses, 0 to 1, by node index.</summary>
    public IReadOnlyDictionary<int, double> NodeLoss { get; init; } = new Dictionary<int, double>();

    /// <summary>The nodes on one side of the partition; empty if there is no partition.</summary>
    public IReadOnlyList<NodeId> Partition { get; init; } = [];

    /// <summary>Whether no faults are injected.</summary>
    public bool IsEmpty => Loss == 0 && Latency == TimeSpan.Zero && NodeLoss.Count == 0 && Partition.Count == 0;

    /// <summary>Returns the additional share of messages that a node loses.</summary>
    public double LossOf(NodeId node) => NodeLoss.GetValueOrDefault(node.Index);
}
