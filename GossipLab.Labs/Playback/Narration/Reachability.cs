using GossipLab.Core.Protocol;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Which nodes the known partitions let exchange messages.</summary>
internal static class Reachability
{
    /// <summary>Returns whether a partition lies between two nodes.</summary>
    public static bool AreSeparated(this IClusterFacts facts, NodeId one, NodeId other) =>
        facts.PartitionSides.Any(side => side.Contains(one.Index) != side.Contains(other.Index));

    /// <summary>Returns the number of nodes that no partition separates from a node, including itself.</summary>
    public static int SizeOfSide(this IClusterFacts facts, NodeId node) =>
        Enumerable.Range(0, facts.NodeCount).Count(index => !facts.AreSeparated(node, new NodeId(index)));
}
