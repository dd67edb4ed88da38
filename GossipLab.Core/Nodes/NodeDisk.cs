using GossipLab.Core.Protocol;

namespace GossipLab.Core.Nodes;

/// <summary>The state that a node stores on its disk: everything that survives a crash.</summary>
/// <param name="Value">The value that the node held.</param>
/// <param name="Incarnation">The incarnation of the node.</param>
public readonly record struct NodeDisk(VersionedValue Value, Incarnation Incarnation)
{
    /// <summary>What another protocol stored; see <see cref="INode.Stored"/>. Default null.</summary>
    public object? Stored { get; init; }

    /// <summary>What the payload stored; see <see cref="INode.Stored"/>. Default null.</summary>
    public object? Payload { get; init; }
}
