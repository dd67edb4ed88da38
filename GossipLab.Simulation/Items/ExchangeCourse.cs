using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Items;

/// <summary>What has happened in one exchange so far. Immutable.</summary>
/// <param name="Id">The two nodes and the start.</param>
public sealed record ExchangeCourse(ExchangeId Id)
{
    /// <summary>The messages in the order in which they were sent.</summary>
    public IReadOnlyList<ExchangeStep> Steps { get; init; } = [];

    /// <summary>What the two nodes reported of themselves, for example that a message was too large.</summary>
    public IReadOnlyList<(NodeId Node, NodeEvent What)> Reports { get; init; } = [];

    /// <summary>Whether no message can arrive any more.</summary>
    public bool IsOver => Steps.All(step => step.HasArrived || step.LostAt is not null);
}

/// <summary>One message of an exchange.</summary>
/// <param name="Flight">Its sender, its receiver and its times.</param>
/// <param name="Body">Its content.</param>
/// <param name="Bytes">Its size with the header.</param>
public sealed record ExchangeStep(Flight Flight, ItemMessage Body, int Bytes)
{
    /// <summary>Whether the receiver has handled it, and sent its answer if there is one.</summary>
    public bool HasArrived { get; init; }

    /// <summary>When it ends on its way; null if it is not known to.</summary>
    public Instant? LostAt { get; init; }
}
