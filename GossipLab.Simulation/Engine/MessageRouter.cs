using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Engine;

/// <summary>The way of messages: sends, loses, delays, holds and delivers them.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="messages">The store for the messages on their way.</param>
/// <param name="usesWire">Whether every message is encoded and decoded again.</param>
[SkipLocalsInit]
internal sealed class MessageRouter(SimulatedCluster cluster, MessageStore messages, bool usesWire)
{
    private readonly EventQueue _queue = cluster.Queue;
    private readonly NodeArray _nodes = cluster.Nodes;
    private readonly EventRecorder _recorder = cluster.Recorder;
    private readonly WireRoundTrip? _wire = usesWire ? new WireRoundTrip() : null;

    public MessageStore Messages => messages;

    public FlightNumbers Flights { get; } = new();

    public OrderedConnections Connections => field ??= new(cluster, this);

    public Uplinks Uplinks => field ??= new(cluster, this);

    public MessageHolds Holds { get; set; } = new([], []);

    /// <summary>Whether a node has restarted at a new address. Every other node keeps its first one.</summary>
    public bool HasMovedNodes { get; set; }

    /// <summary>
    /// Whether the memory of a message's updates is reused after its arrival. Observers may keep messages, and
    /// duplicates share their updates.
    /// </summary>
    public bool RecyclesUpdates { get; private set; } =
        !cluster.Recorder.HasMessageObservers && cluster.Options.Network.Duplicate.IsZero;

    private SimulatedNetwork Network => cluster.Network;

    private Instant Now => cluster.Now;

    /// <summary>Sends a message of a node.</summary>
    /// <param name="sender">The sender.</param>
    /// <param name="to">The receiver.</param>
    /// <param name="message">The message.</param>
    /// <param name="placeInTurn">Number of messages that the sender has sent before in this turn.</param>
    public void Send(int sender, NodeId to, in Message message, int placeInTurn)
    {
        if ((uint)to.Index >= (uint)_nodes.Count)
        {
            Launch(sender, to, message, TimeSpan.Zero, LossReason.NoSuchNode);
        }
        else if (!cluster.Shortcuts.TrySkipMessage(sender, to, message, placeInTurn)
            && !(Network.HasUplinks && Uplinks.TryQueue(sender, to, message, placeInTurn)))
        {
            Transmit(sender, to, message, placeInTurn);
        }
    }

    /// <summary>Handles a message that has reached its receiver.</summary>
    public void Arrive(in ScheduledEvent due)
    {
        ref readonly var envelope = ref messages[due.Place];
        if (envelope.IsRemoved)
        {
            messages.Free(due.Place);
        }
        else if (_nodes.UndisturbedLifeOf(due.Target) >= 0 && !envelope.WasProcessed && Holds.Wanted.Count == 0
            && (Network.IsOpen || Network.Obstacle(new NodeId(due.Source), new NodeId(due.Target)) is null))
        {
            Deliver(due);
        }
        else
        {
            cluster.Handle(due);
        }
    }

    /// <summary>Handles a message that may be held or lost, or whose receiver may be down or slow.</summary>
    public void Arrive(SimulatedNode node, in ScheduledEvent due)
    {
        var envelope = messages[due.Place];
        if (Holds.Wanted.Count > 0 && Holds.Wanted.Remove(envelope.FlightId))
        {
            Holds.Arrived[envelope.FlightId] = due;
            return;
        }

        if (LossOnArrival(node, due) is { } reason)
        {
            Lose(due, reason);
            if (reason is LossReason.Partition or LossReason.Cut)
            {
                ConnectLater(due.Source, node.Id, envelope.Message, sentBy: default);
            }
        }
        else if (node.ProcessingDelay > TimeSpan.Zero && !envelope.WasProcessed)
        {
            Delay(node, due);
        }
        else
        {
            if (envelope.WasProcessed)
            {
                node.Waiting--;
            }

            Deliver(due);
        }
    }

    /// <summary>Keeps a message or a timer until a paused node is resumed.</summary>
    public void KeepForLater(SimulatedNode node, in ScheduledEvent due)
    {
        if (due.IsMessage && node.Backlog.Count >= SimulatedNode.MaxBacklog)
        {
            Lose(due, LossReason.BufferFull);
        }
        else if (due.IsMessage || due.Life == node.Life)
        {
            node.Backlog.Add(due);
        }
    }

    /// <summary>Gives a resumed node everything that has waited for it, in order.</summary>
    public void ReleaseBacklog(SimulatedNode node)
    {
        foreach (var waiting in node.Backlog)
        {
            Wait(waiting, Now);
        }

        node.Backlog.Clear();
    }

    /// <summary>Loses the messages that have waited for a killed node.</summary>
    public void DropBacklog(SimulatedNode node)
    {
        foreach (var waiting in node.Backlog)
        {
            if (waiting.IsMessage)
            {
                Lose(waiting, LossReason.ReceiverDown);
            }
        }

        node.Backlog.Clear();
    }

    /// <summary>
    /// Sets the time that a node takes for each message. Messages that already wait there also take the new time each.
    /// If it is zero, they are handled at once, in order.
    /// </summary>
    public void ChangeSlowness(SimulatedNode node, TimeSpan slowness)
    {
        node.ProcessingDelay = slowness;
        var waiting = node.Waiting == 0 ? [] : QueuedArrivals()
            .Where(due => due.Target == node.Id.Index && messages[due.Place].WasProcessed && due.Life == node.Life)
            .OrderBy(due => due.Due).ToArray();
        node.BusyUntil = waiting.Length > 0 && slowness > TimeSpan.Zero ? new Instant(waiting[0].Due) - slowness : Now;
        foreach (var entry in waiting)
        {
            node.BusyUntil += slowness;
            if (entry.Due != node.BusyUntil.Microseconds)
            {
                Wait(RemoveFromFlight(entry), node.BusyUntil);
            }
        }
    }

    public bool IsHeld(long flight) => Holds.Arrived.ContainsKey(flight) || Holds.Wanted.Contains(flight);

    public (Flight Flight, Message Message)[] InFlight() =>
        [.. Arrivals().Select(arrival => (FlightOf(arrival), messages[arrival.Place].Message))];

    /// <summary>Returns the arrival of a message that is on its way, or null.</summary>
    public ScheduledEvent? FindInFlight(long flight) => Arrivals()
        .Where(arrival => messages[arrival.Place].FlightId == flight).Cast<ScheduledEvent?>().FirstOrDefault();

    public void Drop(ScheduledEvent arrival) => Stop(arrival, LossReason.Dropped);

    /// <summary>Loses a message that is on its way.</summary>
    public void Stop(ScheduledEvent arrival, LossReason reason)
    {
        var target = _nodes[arrival.Target];
        if (messages[arrival.Place].WasProcessed && arrival.Life == target.Life)
        {
            target.Waiting--;
        }

        Lose(RemoveFromFlight(arrival), reason);
    }

    public void DeliverNow(ScheduledEvent arrival) => Wait(RemoveFromFlight(arrival), Now);

    /// <summary>Sends a copy of a message that arrives one microsecond after it.</summary>
    public void Duplicate(ScheduledEvent arrival)
    {
        RecyclesUpdates = false;
        cluster.Aggregate?.NoteDuplicate(messages[arrival.Place].Message);
        Launch(arrival.Source, new NodeId(arrival.Target), messages[arrival.Place].Message,
            TimeSpan.FromMicroseconds(Math.Max(0, arrival.Due - Now.Microseconds) + 1), null);
    }

    /// <summary>Releases the memory of the updates of a message that is no longer needed.</summary>
    public void Recycle(in MemberUpdates updates)
    {
        if (RecyclesUpdates && updates.Count > 0)
        {
            updates.Recycle();
        }
    }

    /// <summary>Ends the run: releases the updates of all messages on their way.</summary>
    public void RecycleAll()
    {
        foreach (ref readonly var envelope in messages.Places)
        {
            Recycle(envelope.Message.Updates);
        }
    }

    /// <summary>Handles a timer of the kind <see cref="TimerKind.Transport"/>, also while its node is paused.</summary>
    public void Expire(in ScheduledEvent due)
    {
        if (due.Life != _nodes.LifeOf(due.Target))
        {
            return;
        }

        _recorder.RecordTimer(due.Timer, due.Cause);
        if (due.Timer.Subject.IsValid)
        {
            Connections.TimeOut(new NodeId(due.Target), due.Timer.Subject);
        }
        else
        {
            Uplinks.EndChunk(due.Target);
        }
    }

    /// <summary>Gives a message that has left its sender to the network.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public void Transmit(int sender, NodeId to, in Message message, int placeInTurn)
    {
        var from = new NodeId(sender);
        if (Network.HasMaxDelay && !HasMovedNodes
            && (Network.IsCalm || (!message.IsOrdered && Network.IsSpared(from, to, Now, placeInTurn, message.Kind))))
        {
            var delay = Network.DelayWhenCalm(from, to, Now, placeInTurn, message.Kind);
            if (message.IsOrdered)
            {
                Connections.Send(from, to, message, delay, null);
            }
            else
            {
                Launch(sender, to, message, delay, null);
            }

            return;
        }

        var outcome = message.IsOrdered
            ? Connections.Decide(from, to, placeInTurn) : Network.Decide(from, to, Now, placeInTurn, message.Kind);
        var reason = FindObstacle(from, to, message.Kind) ?? (outcome.IsLost ? LossReason.Network : null);
        if (reason is null || cluster.Commands.IsProtected(from, to, Now))
        {
            reason = null;
        }

        if (message.IsOrdered)
        {
            Connections.Send(from, to, message, outcome.Delay, reason);
            return;
        }

        Launch(sender, to, message, outcome.Delay, reason);
        if (reason is not (null or LossReason.Network))
        {
            ConnectLater(sender, to, message, _recorder.Cause.Timer);
        }
        else if (reason is null && outcome.SecondDelay is { } second)
        {
            cluster.Aggregate?.NoteDuplicate(message);
            Launch(sender, to, message, second, null);
        }
    }

    private LossReason? FindObstacle(NodeId from, NodeId to, MessageKind kind) =>
        HasMovedNodes && !kind.IsAnswer() && UsesOldAddress(from, _nodes.FindMachine(to.Index))
            ? LossReason.OldAddress : Network.Obstacle(from, to);

    // A node sends to the address in its member table. Contacts are found by name, and the name service returns the old
    // address for a while.
    private bool UsesOldAddress(NodeId from, SimulatedNode? receiver)
    {
        if (receiver is not { Moves: > 0 })
        {
            return false;
        }

        var known = _nodes.ProcessOf(from.Index).AddressOf(receiver.Id);
        return known == default
            ? Now < receiver.MovedAt + cluster.Options.Network.DnsDelay
            : known != NodeAddress.Of(receiver.Id, receiver.Moves);
    }

    private void ConnectLater(int sender, NodeId to, in Message message, in Timer sentBy)
    {
        if (ConnectRetries.Find(message, to, sentBy) is var (delay, timer))
        {
            cluster.Schedule(sender, delay, timer);
        }
    }

    /// <summary>Records that a message is sent, and queues its arrival or records its loss.</summary>
    public void Launch(int sender, NodeId to, in Message message, TimeSpan delay, LossReason? reason)
    {
        var from = new NodeId(sender);
        var now = Now;
        var flight = Flights.Next(message.Kind);
        var due = now + delay;

        // Without a connection, no bytes are sent.
        var isCut = reason is LossReason.Partition or LossReason.Cut && message.Kind.OpensStream();
        _recorder.Counters.CountSent(message.Kind, isCut ? 0 : MessageSize.Of(message, from));
        var sent = _recorder.NextEvent();
        if (_recorder.HasMessageObservers)
        {
            _recorder.NotifySent(new Flight(flight, from, to, now, due), message);
        }

        if (reason is { } lost)
        {
            var way = new Flight(flight, from, to, now, due);
            _recorder.RecordLoss(now, sent, way, message, (lost, LostAt(way, lost)));
            cluster.Censuses.NoteLoss(message);
            Recycle(message.Updates);
            return;
        }

        var place = _wire is null
            ? messages.Add(flight, now, message) : messages.Add(flight, now, OverTheWire(_wire, from, to, message));
        _queue.Add(new ScheduledEvent(due.Microseconds, to.Index, sender, ++_queue.LastOrdinal)
        {
            Cause = sent,
            Place = place,
        });
    }

    private Message OverTheWire(WireRoundTrip wire, NodeId from, NodeId to, in Message message)
    {
        var carried = wire.Carry(from, to, message);
        Recycle(message.Updates);
        return carried;
    }

    private Instant LostAt(in Flight flight, LossReason reason) => reason switch
    {
        LossReason.Network => Network.LossPoint(flight.From, flight.To, flight.SentAt, flight.DueAt - flight.SentAt),
        LossReason.Partition or LossReason.Cut => flight.SentAt + (flight.DueAt - flight.SentAt) / 2,
        _ => flight.DueAt,
    };

    private void Deliver(in ScheduledEvent due)
    {
        ref readonly var envelope = ref messages[due.Place];
        _recorder.RecordArrival();
        if (_recorder.HasMessageObservers)
        {
            _recorder.NotifyArrived(Now, due.Cause, FlightOf(due), envelope.Message);
        }

        var updates = envelope.Message.Updates;
        if (!cluster.Shortcuts.TrySkipTurn(due, envelope.Message))
        {
            Flights.BeginMessageTurn(envelope.Message.Kind, envelope.FlightId);
            cluster.Receive(due.Target, new NodeId(due.Source), envelope.Message);
        }

        Recycle(updates);
        messages.Free(due.Place);
    }

    // A partition created while the message was on its way stops it too.
    private LossReason? LossOnArrival(SimulatedNode node, in ScheduledEvent due)
    {
        if (!node.IsUp)
        {
            return LossReason.ReceiverDown;
        }

        if (messages[due.Place].WasProcessed)
        {
            return due.Life == node.Life ? null : LossReason.ReceiverDown;
        }

        var from = new NodeId(due.Source);
        if (node.ProcessingDelay > TimeSpan.Zero && node.Waiting >= SimulatedNode.MaxBacklog)
        {
            return LossReason.BufferFull;
        }

        // An ordered message was stopped when the obstacle was made, unless it had arrived.
        return Network.Obstacle(from, node.Id) is { } obstacle && !messages[due.Place].Message.IsOrdered
            && !cluster.Commands.IsProtected(from, node.Id, messages[due.Place].SentAt)
            ? obstacle
            : null;
    }

    private void Delay(SimulatedNode node, ScheduledEvent due)
    {
        node.BusyUntil = (node.BusyUntil > Now ? node.BusyUntil : Now) + node.ProcessingDelay;
        node.Waiting++;
        messages[due.Place].WasProcessed = true;
        _queue.Add(due with { Due = node.BusyUntil.Microseconds, Life = node.Life });
    }

    private void Wait(ScheduledEvent due, Instant until)
    {
        due.Due = until.Microseconds;
        if (until > Now)
        {
            _queue.Add(due);
        }
        else
        {
            cluster.Handle(due);
        }
    }

    private void Lose(in ScheduledEvent due, LossReason reason)
    {
        _recorder.RecordLoss(Now, due.Cause, FlightOf(due), messages[due.Place].Message, (reason, Now));
        cluster.Censuses.NoteLoss(messages[due.Place].Message);
        Recycle(messages[due.Place].Message.Updates);
        messages.Free(due.Place);
    }

    private IEnumerable<ScheduledEvent> Arrivals()
    {
        cluster.Shortcuts.Settle(Now);
        return QueuedArrivals().Concat(Holds.Arrived.Values);
    }

    public IEnumerable<ScheduledEvent> QueuedArrivals() =>
        _queue.Wheel.Waiting().Where(waiting => waiting.IsMessage && !messages[waiting.Place].IsRemoved);

    private Flight FlightOf(in ScheduledEvent arrival) => new(
        messages[arrival.Place].FlightId, new NodeId(arrival.Source), new NodeId(arrival.Target),
        messages[arrival.Place].SentAt, new Instant(arrival.Due));

    // Returns an event with the message. A queued event stays in the queue without it, and is ignored when it is due.
    private ScheduledEvent RemoveFromFlight(ScheduledEvent found)
    {
        var envelope = messages[found.Place];
        if (!Holds.Arrived.Remove(envelope.FlightId))
        {
            Holds.Wanted.Remove(envelope.FlightId);
            messages[found.Place] = new() { FlightId = envelope.FlightId, IsRemoved = true };
            found.Place = messages.Add(envelope.FlightId, envelope.SentAt, envelope.Message);
            messages[found.Place].WasProcessed = envelope.WasProcessed;
        }

        return found;
    }
}
