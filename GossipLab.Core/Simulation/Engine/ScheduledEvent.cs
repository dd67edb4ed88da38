using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>
/// A message or timer that is due at a node, in one piece. Used where events are read, held back or added again; inside
/// the queue, an event is a key and separate data.
/// </summary>
internal struct ScheduledEvent
{
    /// <summary>Time at which the event is due.</summary>
    public Instant Due;

    /// <summary>Number of the node at which the event happens.</summary>
    public int Target;

    /// <summary>Number of the node that sent the message; the target itself for a timer.</summary>
    public int Source;

    /// <inheritdoc cref="EventKey.Ordinal"/>
    public uint Ordinal;

    /// <summary>
    /// Number of the event that caused this one. For a message, that is its send. For a timer, it is the last event of
    /// the turn that set it; if the turn had no event, it is the cause of the turn. So a periodic timer that does
    /// nothing keeps the cause of its first timer.
    /// </summary>
    public long Cause;

    /// <summary>
    /// The life of the target to which a timer belongs. A restart begins a new life, in which the timer is ignored.
    /// </summary>
    public int Life;

    /// <summary>Whether the event is a message; otherwise it is a timer.</summary>
    public bool IsMessage;

    /// <summary>Whether a slow target has already spent its processing time on the message.</summary>
    public bool WasProcessed;

    /// <summary>The timer, if the event is one.</summary>
    public Timer Timer;

    /// <summary>Number of the message, if the event is one.</summary>
    public long FlightId;

    /// <summary>Time at which the message was sent.</summary>
    public Instant SentAt;

    /// <summary>The message, if the event is one.</summary>
    public Message Message;

    /// <summary>Position of the event in the order of all events.</summary>
    public readonly EventKey Key => new(Due.Microseconds, Target, Source, Ordinal, 0);

    /// <summary>The message without the fields of its key.</summary>
    public readonly FlyingMessage Flying => new()
    {
        Cause = Cause,
        FlightId = FlightId,
        SentAt = SentAt,
        Life = Life,
        WasProcessed = WasProcessed,
        Message = Message,
    };

    /// <summary>The message's way, as observers see it.</summary>
    public readonly Flight Flight => new(FlightId, new NodeId(Source), new NodeId(Target), SentAt, Due);

    /// <summary>Returns a copy whose membership updates are not recycled.</summary>
    public readonly ScheduledEvent Copy()
    {
        var copy = this;
        copy.Message = Message.WithUpdates(Message.Updates.Copy());
        return copy;
    }
}

/// <summary>
/// The sort key of an event: its time, target and source, its ordinal, and the index of its data. The order is total:
/// by time, target, source, and the order in which the source scheduled the events. The order of insertion does not
/// matter.
/// </summary>
internal readonly struct EventKey(long due, int target, int source, uint ordinal, int body)
{
    /// <summary>Time of the event, in microseconds.</summary>
    public readonly long Due = due;

    /// <summary>Number of the node at which the event happens.</summary>
    public readonly int Target = target;

    /// <summary>Number of the node that sent the message; the target itself for a timer.</summary>
    public readonly int Source = source;

    /// <summary>
    /// Number of the message or timer in the order of scheduling; it wraps around. Events with the same time are always
    /// less than half of the range apart.
    /// </summary>
    public readonly uint Ordinal = ordinal;

    /// <summary>Index of the data: of a message if 0 or more, of a timer as its bitwise complement.</summary>
    public readonly int Body = body;

    public bool IsMessage
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => Body >= 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool IsBefore(in EventKey other)
    {
        if (Due != other.Due)
        {
            return Due < other.Due;
        }

        if (Target != other.Target)
        {
            return Target < other.Target;
        }

        return Source != other.Source ? Source < other.Source : (int)(Ordinal - other.Ordinal) < 0;
    }
}

/// <summary>A message on its way, without the fields of its <see cref="EventKey"/>.</summary>
internal struct FlyingMessage
{
    /// <inheritdoc cref="ScheduledEvent.Cause"/>
    public long Cause;

    /// <inheritdoc cref="ScheduledEvent.FlightId"/>
    public long FlightId;

    /// <inheritdoc cref="ScheduledEvent.SentAt"/>
    public Instant SentAt;

    /// <inheritdoc cref="ScheduledEvent.Life"/>
    public int Life;

    /// <inheritdoc cref="ScheduledEvent.WasProcessed"/>
    public bool WasProcessed;

    /// <inheritdoc cref="ScheduledEvent.Message"/>
    public Message Message;

    public readonly ScheduledEvent ToEvent(in EventKey key) => new()
    {
        Due = new Instant(key.Due),
        Target = key.Target,
        Source = key.Source,
        Ordinal = key.Ordinal,
        Cause = Cause,
        Life = Life,
        IsMessage = true,
        WasProcessed = WasProcessed,
        FlightId = FlightId,
        SentAt = SentAt,
        Message = Message,
    };

    /// <summary>Returns a copy whose membership updates are not recycled.</summary>
    public readonly FlyingMessage Copy()
    {
        var copy = this;
        copy.Message = Message.WithUpdates(Message.Updates.Copy());
        return copy;
    }
}

/// <summary>A timer outside the fixed-delay queues, without the fields of its <see cref="EventKey"/>.</summary>
internal struct WaitingTimer
{
    /// <inheritdoc cref="ScheduledEvent.Cause"/>
    public long Cause;

    /// <inheritdoc cref="ScheduledEvent.Life"/>
    public int Life;

    /// <inheritdoc cref="ScheduledEvent.Timer"/>
    public Timer Timer;

    public readonly ScheduledEvent ToEvent(in EventKey key) => new()
    {
        Due = new Instant(key.Due),
        Target = key.Target,
        Source = key.Source,
        Ordinal = key.Ordinal,
        Cause = Cause,
        Life = Life,
        Timer = Timer,
    };
}

/// <summary>A timer in a fixed-delay queue. The queue holds its kind and delay.</summary>
internal struct FixedDelayTimer
{
    /// <summary>Time at which the timer is due, in microseconds.</summary>
    public long Due;

    /// <inheritdoc cref="ScheduledEvent.Cause"/>
    public long Cause;

    /// <summary>Number of the node that set the timer.</summary>
    public int Target;

    /// <inheritdoc cref="ScheduledEvent.Ordinal"/>
    public uint Ordinal;

    /// <inheritdoc cref="ScheduledEvent.Life"/>
    public int Life;

    /// <inheritdoc cref="Timer.Token"/>
    public uint Token;

    /// <inheritdoc cref="Timer.Subject"/>
    public NodeId Subject;

    public readonly EventKey Key => new(Due, Target, Target, Ordinal, -1);

    public readonly bool IsBefore(in FixedDelayTimer other) =>
        Due != other.Due ? Due < other.Due : Key.IsBefore(other.Key);
}
