using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>
/// A message on its way that will have no effect except on the counters. Nothing else in the run refers to it.
/// </summary>
internal readonly record struct RedundantMessage
{
    /// <inheritdoc cref="Flight.SentAt"/>
    public required Instant SentAt { get; init; }

    /// <inheritdoc cref="Flight.Id"/>
    public required long FlightId { get; init; }

    /// <inheritdoc cref="ScheduledEvent.Cause"/>
    public required long Cause { get; init; }

    /// <summary>Number of the node that sent the message.</summary>
    public required int Source { get; init; }

    /// <summary>Number of the node that receives the message.</summary>
    public required int Target { get; init; }

    /// <inheritdoc cref="ScheduledEvent.Ordinal"/>
    public required uint Ordinal { get; init; }

    /// <summary>Index of the message among those sent in the same turn.</summary>
    public required int PlaceInTurn { get; init; }

    /// <summary>Kind of the message: a push or gossip.</summary>
    public required MessageKind Kind { get; init; }
}
