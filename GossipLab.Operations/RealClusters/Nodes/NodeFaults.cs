using GossipLab.Core.Protocol;
using GossipLab.Node.Json;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// Converts the faults of a whole network to the faults that one node injects into its outgoing messages.
/// </summary>
internal static class NodeFaults
{
    /// <summary>Returns the fault settings of one node.</summary>
    /// <param name="faults">The faults of the network.</param>
    /// <param name="node">The node.</param>
    /// <param name="addresses">The addresses of all nodes, by node index.</param>
    public static FaultSettings Of(NetworkFaults faults, NodeId node, IReadOnlyList<string> addresses)
    {
        var side = faults.Partition.Select(each => each.Index).ToHashSet();
        var isInside = side.Contains(node.Index);
        var blocked = side.Count == 0 ? []
            : addresses.Where((_, other) => side.Contains(other) != isInside).ToArray();
        return new FaultSettings(
            1 - (1 - faults.Loss) * (1 - faults.LossOf(node)), faults.Latency.TotalMilliseconds, blocked);
    }
}
