using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;

namespace GossipLab.Simulation.Checks;

/// <summary>The nodes that had a turn in the current step. Only their state can have changed.</summary>
internal sealed class TouchedNodes
{
    private List<NodeId> _touched = [];
    private List<NodeId> _taken = [];

    /// <summary>Returns an independent copy with the same nodes.</summary>
    public TouchedNodes Copy() => new() { _touched = [.. _touched], _taken = [] };

    /// <summary>Adds a node; <see cref="NodeId.None"/> is ignored.</summary>
    public void Add(NodeId node)
    {
        // A node often has several events in a row, so only the last entry is compared. The order of nodes is kept.
        if (node.IsValid && (_touched.Count == 0 || _touched[^1] != node))
        {
            _touched.Add(node);
        }
    }

    /// <summary>
    /// Returns the nodes added since the last call, without those that do not exist: a command may name a node that was
    /// never created.
    /// </summary>
    public IReadOnlyList<NodeId> Take(SimulatedCluster cluster)
    {
        _taken.Clear();
        foreach (var node in _touched)
        {
            if (node.Index < cluster.NodeCount)
            {
                _taken.Add(node);
            }
        }

        _touched.Clear();
        return _taken;
    }
}
