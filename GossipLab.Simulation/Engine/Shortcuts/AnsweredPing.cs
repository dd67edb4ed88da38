using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>The last ping of a node that will be answered in time, or was.</summary>
internal struct AnsweredPing
{
    /// <summary>Whether the node has not handled the answer yet.</summary>
    public bool IsPending;

    /// <summary>The member that was pinged.</summary>
    public NodeId Target;

    /// <inheritdoc cref="Message.Sequence"/>
    public uint Sequence;

    /// <summary>
    /// <see cref="ScheduledEvent.Ordinal"/> of the ping. The answer and the timeout have the next two.
    /// </summary>
    public uint Ordinal;

    /// <inheritdoc cref="Flight.Id"/>
    public long FlightId;

    /// <inheritdoc cref="ScheduledEvent.Cause"/>
    public long Cause;

    /// <summary>Time at which the ping was sent.</summary>
    public Instant SentAt;

    /// <summary>Time at which the ping arrives and is answered.</summary>
    public Instant ArrivesAt;

    /// <summary>Time at which the answer arrives.</summary>
    public Instant AnsweredAt;

    /// <summary>Time at which the ping would time out; zero if there was none, or if it was
    /// queued.</summary>
    public Instant TimeoutAt;
}
