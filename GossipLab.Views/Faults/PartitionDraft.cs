using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Faults;

/// <summary>The input for a new partition: the nodes of one side.</summary>
public sealed record PartitionDraft
{
    /// <summary>The selected nodes, in ascending order.</summary>
    public IReadOnlyList<NodeId> Side { get; init; } = [];

    /// <summary>Returns a copy in which a node is added, or removed if it was selected.</summary>
    public PartitionDraft Toggle(NodeId node) => new()
    {
        Side = Side.Contains(node) ? [.. Side.Where(chosen => chosen != node)] : [.. Side.Append(node).Order()],
    };

    /// <summary>Returns a draft with the first half of all nodes.</summary>
    /// <param name="nodes">The number of nodes in the cluster.</param>
    public static PartitionDraft Half(int nodes) =>
        new() { Side = [.. Enumerable.Range(0, nodes / 2).Select(index => new NodeId(index))] };

    /// <summary>Returns the command with the first free name.</summary>
    /// <param name="partitions">The existing partitions.</param>
    public CreatePartition ToCommand(IReadOnlyList<PartitionView> partitions)
    {
        var number = 1;
        while (partitions.Any(partition => partition.Name == $"p{number}"))
        {
            number++;
        }

        return new CreatePartition($"p{number}", Side);
    }
}
