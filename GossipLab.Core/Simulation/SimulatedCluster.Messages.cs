using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>The way of messages: sending, delay, loss and delivery.</content>
public sealed partial class SimulatedCluster
{
    private const int MaxRetries = 3;

    private long _lastFlight;

    // Number of the answer to the ping that a node is handling; 0 if there is none, or if it was sent.
    private long _answerFlight;

    // Counts all messages sent and all timers scheduled.
    private uint _lastOrdinal;

    private void Send(int sender, NodeId to, in Message message, int placeInTurn)
    {
        var isSkipped = (uint)to.Index < (uint)_nodes.Count && message.Kind switch
        {
            MessageKind.Gossip => TrySkipGossip(sender, to, message, placeInTurn),
            MessageKind.Ping => SkipsAnsweredPings && TrySkipPing(sender, to, message, placeInTurn),
            MessageKind.Push => TrySkipPush(sender, to, message.Value, placeInTurn),
            _ => false,
        };
        if (!isSkipped)
        {
            Transmit(sender, to, message, placeInTurn);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Transmit(int sender, NodeId to, in Message message, int placeInTurn)
    {
        if ((uint)to.Index >= (uint)_nodes.Count)
        {
            Launch(sender, to, message, TimeSpan.Zero, LossReason.NoSuchNode);
            return;
        }

        var from = new NodeId(sender);
        if (Network.HasMaxDelay && !_hasMovedNodes
            && (Network.IsCalm || message.IsStream || !Network.IsLostAtRandom(from, to, Now, placeInTurn)))
        {
            var delay = Network.DelayWhenCalm(from, to, Now, placeInTurn, message.Kind);
            Launch(sender, to, message, delay, null);
            return;
        }

        var deliveryOutcome = Network.Decide(from, to, Now, placeInTurn, message.Kind);
        var reason = FindObstacle(from, to, message.Kind) ?? (deliveryOutcome.IsLost ? LossReason.Network : null);
        reason = reason is null || IsProtected(from, to, Now) ? null : reason;
        Launch(sender, to, message, deliveryOutcome.Delay, reason);
        if (reason is not null)
        {
            ConnectLater(sender, to, message, _timer == TimerKind.ConnectRetry ? _attempts : 0);
        }
        else if (deliveryOutcome.SecondDelay is { } second)
        {
            Launch(sender, to, message, second, null);
        }
    }

    // TCP repeats the first packet of a connection after 1, 2 and 4 s; memberlist gives up after 10 s. The state that
    // is sent is that of the successful attempt. A ping over a stream times out sooner and is not repeated.
    private void ConnectLater(int sender, NodeId to, in Message message, int attempts)
    {
        if (message.Kind == MessageKind.SyncRequest && attempts < MaxRetries)
        {
            var token = 2 * (uint)(attempts + 1) + (message.Flag ? 1u : 0);
            Schedule(sender, TimeSpan.FromSeconds(1 << attempts), new Timer(TimerKind.ConnectRetry, token, to));
        }
    }

    private void Launch(int sender, NodeId to, in Message message, TimeSpan delay, LossReason? reason)
    {
        var (flight, due) = (NextFlight(message.Kind), Now + delay);

        // Without a connection, no bytes are sent.
        var isCut = reason is LossReason.Partition or LossReason.Cut && message.Kind.OpensStream();
        _counters.CountSent(message.Kind, isCut ? 0 : MessageSize.Of(message, new NodeId(sender)));
        var sent = ++_lastEvent;
        _latest = sent;
        if (_messageObservers.Length > 0)
        {
            NotifySent(new Flight(flight, new NodeId(sender), to, Now, due), message);
        }

        if (reason is { } lost)
        {
            var way = new Flight(flight, new NodeId(sender), to, Now, due);
            Lose(sent, way, message, lost, LostAt(way, lost));
            Recycle(message.Updates);
            return;
        }

        var place = _wire is null
            ? _messages.Add(flight, Now, message)
            : _messages.Add(flight, Now, OverTheWire(new NodeId(sender), to, message));
        _queue.Add(
            new ScheduledEvent(due.Microseconds, to.Index, sender, ++_lastOrdinal) { Cause = sent, Place = place });
    }

    // The answer to a ping has the number after that of the ping, even if other messages are sent in between.
    private long NextFlight(MessageKind kind)
    {
        if (kind == MessageKind.Ack && _answerFlight > 0)
        {
            (var answer, _answerFlight) = (_answerFlight, 0);
            return answer;
        }

        _lastFlight += kind == MessageKind.Ping ? 2 : 1;
        return kind == MessageKind.Ping ? _lastFlight - 1 : _lastFlight;
    }

    private Message OverTheWire(NodeId from, NodeId to, in Message message)
    {
        var carried = _wire!.Carry(from, to, message);
        Recycle(message.Updates);
        return carried;
    }

    private Instant LostAt(in Flight flight, LossReason reason) => reason switch
    {
        LossReason.Network => Network.LossPoint(flight.From, flight.To, flight.SentAt, flight.DueAt - flight.SentAt),
        LossReason.Partition or LossReason.Cut => flight.SentAt + (flight.DueAt - flight.SentAt) / 2,
        _ => flight.DueAt,
    };

    private void Arrive(SimulatedNode node, in ScheduledEvent due)
    {
        var envelope = _messages[due.Place];
        if (_toHold.Count > 0 && _toHold.Remove(envelope.FlightId))
        {
            _held[envelope.FlightId] = due;
            return;
        }

        if (LossOnArrival(node, due) is { } reason)
        {
            Lose(due, reason);
            if (reason is LossReason.Partition or LossReason.Cut)
            {
                ConnectLater(due.Source, node.Id, envelope.Message, attempts: 0);
            }
        }
        else if (node.ProcessingDelay > TimeSpan.Zero && !envelope.WasProcessed)
        {
            Delay(node, due);
        }
        else
        {
            node.Waiting -= envelope.WasProcessed ? 1 : 0;
            Deliver(due);
        }
    }

    // A partition created while the message was on its way stops it too.
    private LossReason? LossOnArrival(SimulatedNode node, in ScheduledEvent due)
    {
        if (!node.IsUp)
        {
            return LossReason.ReceiverDown;
        }

        if (_messages[due.Place].WasProcessed)
        {
            return due.Life == node.Life ? null : LossReason.ReceiverDown;
        }

        return node.ProcessingDelay > TimeSpan.Zero && node.Waiting >= SimulatedNode.MaxBacklog
            ? LossReason.BufferFull : ObstacleTo(node.Id, due);
    }

    private LossReason? ObstacleTo(NodeId receiver, in ScheduledEvent due)
    {
        var from = new NodeId(due.Source);
        var sentAt = _messages[due.Place].SentAt;
        return Network.Obstacle(from, receiver) is { } obstacle && !IsProtected(from, receiver, sentAt)
            ? obstacle
            : null;
    }

    private void Delay(SimulatedNode node, ScheduledEvent due)
    {
        var start = node.BusyUntil > Now ? node.BusyUntil : Now;
        node.BusyUntil = start + node.ProcessingDelay;
        node.Waiting++;
        due.Due = node.BusyUntil.Microseconds;
        _messages[due.Place].WasProcessed = true;
        due.Life = node.Life;
        _queue.Add(due);
    }

    // Messages that already wait at the node also take the new time each. If it is zero, they are handled at once, in
    // order.
    private void ChangeSlowness(SimulatedNode node, TimeSpan slowness)
    {
        QueueSkippedTimeout(node.Id.Index);
        node.ProcessingDelay = slowness;
        var waiting = node.Waiting == 0 ? [] : QueuedArrivals()
            .Where(due => due.Target == node.Id.Index && _messages[due.Place].WasProcessed && due.Life == node.Life)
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

    private void Wait(ScheduledEvent due, Instant until)
    {
        due.Due = until.Microseconds;
        if (until > Now)
        {
            _queue.Add(due);
        }
        else
        {
            Handle(due);
        }
    }

    private void Lose(in ScheduledEvent due, LossReason reason)
    {
        Lose(due.Cause, FlightOf(due), _messages[due.Place].Message, reason, Now);
        Recycle(_messages[due.Place].Message.Updates);
        _messages.Free(due.Place);
    }

    private void Lose(long cause, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
        _counters.CountLost(reason);
        _latest = ++_lastEvent;
        var stamp = new TraceStamp(_latest, Now, flight.To, CauseKind.Message, cause, default);
        foreach (var observer in _messageObservers)
        {
            observer.OnLost(stamp, flight, message, reason, lostAt);
        }
    }

    private void KeepForLater(SimulatedNode node, in ScheduledEvent due)
    {
        if (!due.IsMessage && due.Life != node.Life)
        {
            return;
        }

        if (node.Backlog.Count < SimulatedNode.MaxBacklog || !due.IsMessage)
        {
            node.Backlog.Add(due);
            return;
        }

        Lose(due, LossReason.BufferFull);
    }

    private void ReleaseBacklog(SimulatedNode node)
    {
        foreach (var waiting in node.Backlog)
        {
            Wait(waiting, Now);
        }

        node.Backlog.Clear();
    }

    private void DropBacklog(SimulatedNode node)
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
}
