using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Engine;

/// <summary>Numbers and counts the events of a run, remembers their causes, and tells the observers.</summary>
/// <param name="observers">The observers of the run.</param>
/// <param name="protocols">The protocols of the run; see <see cref="TraceStamp.Protocols"/>.</param>
[SkipLocalsInit]
internal sealed class EventRecorder(IClusterObserver[] observers, ProtocolStack protocols)
{
    /// <summary>The cause of the present turn. A field, so that its parts can be set one by one.</summary>
    public TurnCause Cause = new() { Kind = CauseKind.Start };

    private readonly IMessageObserver[] _messageObservers =
        [.. observers.OfType<IMessageObserver>().Where(observer => observer.WatchesMessages)];

    /// <summary>Number of events so far, which is also the number of the last one.</summary>
    public long EventCount { get; set; }

    public ProtocolStack Protocols => protocols;

    public ClusterCounters Counters { get; set; } = new();

    public bool HasObservers => observers.Length > 0;

    public bool HasMessageObservers => _messageObservers.Length > 0;

    /// <summary>Whether an observer would notice if events without effect were counted later.</summary>
    public bool UsesEventNumbers => Array.Exists(observers, static observer => observer.UsesEventNumbers);

    /// <summary>Counts an event of the present turn, and returns its number.</summary>
    public long NextEvent() => Cause.Latest = ++EventCount;

    /// <summary>Begins the turn of a timer, which is not an event itself.</summary>
    /// <param name="timer">The timer.</param>
    /// <param name="setBy">The event that set it.</param>
    public void RecordTimer(in Timer timer, long setBy)
    {
        Cause = new TurnCause { Kind = CauseKind.Timer, Event = setBy, Timer = timer, Latest = setBy };
        Counters.TimersFired++;
    }

    /// <summary>Begins the turn of a command, which is its own cause.</summary>
    public void RecordCommand(Instant now, NodeId node, ClusterCommand command)
    {
        EventCount++;
        Cause = new TurnCause { Kind = CauseKind.Command, Event = EventCount, Latest = EventCount };
        var stamp = StampOfLatest(now, node);
        foreach (var observer in observers)
        {
            observer.OnCommand(stamp, command);
        }
    }

    /// <summary>Counts the arrival of a message, and begins the turn that it causes.</summary>
    public void RecordArrival()
    {
        EventCount++;
        Cause = new TurnCause { Kind = CauseKind.Message, Event = EventCount, Latest = EventCount };
        Counters.Delivered++;
    }

    public void RecordReport(Instant now, int node, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.ValueIgnored)
        {
            Counters.ValuesIgnored++;
        }
        else if (what.Kind == NodeEventKind.ValueChanged && what.Rule != Rule.ValueSet)
        {
            Counters.ValuesAccepted++;
        }

        NextEvent();
        if (HasObservers)
        {
            NotifyReported(now, node, what);
        }
    }

    /// <summary>Counts the loss of a message and tells the observers.</summary>
    /// <param name="now">The present time.</param>
    /// <param name="sentBy">The event that sent the message.</param>
    /// <param name="flight">The way of the message.</param>
    /// <param name="message">The message.</param>
    /// <param name="loss">The reason, and the moment at which the message disappears.</param>
    public void RecordLoss(
        Instant now, long sentBy, in Flight flight, in Message message, (LossReason Reason, Instant At) loss)
    {
        Counters.CountLost(loss.Reason);
        var stamp = new TraceStamp(NextEvent(), now, flight.To, CauseKind.Message, sentBy, default);
        foreach (var observer in _messageObservers)
        {
            observer.OnLost(stamp, flight, message, loss.Reason, loss.At);
        }
    }

    // Separate methods, so that a cluster without observers does not pay for them.
    [MethodImpl(MethodImplOptions.NoInlining)]
    public void NotifySent(in Flight flight, in Message message)
    {
        var stamp = StampOfLatest(flight.SentAt, flight.From);
        foreach (var observer in _messageObservers)
        {
            observer.OnSent(stamp, flight, message);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    public void NotifyArrived(Instant now, long sentBy, in Flight flight, in Message message)
    {
        var stamp = new TraceStamp(Cause.Latest, now, flight.To, CauseKind.Message, sentBy, default);
        foreach (var observer in _messageObservers)
        {
            observer.OnArrived(stamp, flight, message);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void NotifyReported(Instant now, int node, in NodeEvent what)
    {
        var stamp = StampOfLatest(now, new NodeId(node));
        foreach (var observer in observers)
        {
            observer.OnReported(stamp, what);
        }
    }

    private TraceStamp StampOfLatest(Instant now, NodeId node) =>
        new(Cause.Latest, now, node, Cause.Kind, Cause.Event, Cause.Timer.Kind) { Protocols = protocols };
}

/// <summary>What caused a turn of a node.</summary>
internal struct TurnCause
{
    public CauseKind Kind;

    /// <summary>The command, the arrival of the message, or the event that set the timer.</summary>
    public long Event;

    /// <summary>The timer; the default for other causes.</summary>
    public Timer Timer;

    /// <summary>The last event of the turn; before its first event, <see cref="Event"/>.</summary>
    public long Latest;
}
