using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Nodes;

/// <summary>Snapshot of a node for an inspector. An immutable copy, created on request.</summary>
public sealed record NodeView
{
    /// <summary>The number of the node.</summary>
    public required NodeId Id { get; init; }

    /// <summary>The value that a client would read.</summary>
    public required VersionedValue Value { get; init; }

    /// <summary>
    /// All values of the newest generation that the node holds; more than one only if siblings are kept.
    /// </summary>
    public required IReadOnlyList<VersionedValue> Siblings { get; init; }

    /// <summary>Time at which the current value arrived.</summary>
    public required Instant LearnedAt { get; init; }

    /// <summary>
    /// The node that sent the current value: the node itself after a write, <see cref="NodeId.None"/> for the initial
    /// value.
    /// </summary>
    public required NodeId LearnedFrom { get; init; }

    /// <summary>Whether the node still sends the value.</summary>
    public required bool IsSpreading { get; init; }

    /// <summary>Number of ticks at which the node spread the current value.</summary>
    public required int Rounds { get; init; }

    /// <summary>The neighbors in an overlay; null if the node may contact every member.</summary>
    public IReadOnlyList<NodeId>? Neighbors { get; init; }

    /// <summary>Snapshot of the membership, or null with static membership.</summary>
    public required MembershipView? Membership { get; init; }

    /// <summary>The rows that another protocol adds to the inspector.</summary>
    public IReadOnlyList<NodeFact> Facts { get; init; } = [];
}
