using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>
/// Pings that will be answered in time. Nearly all pings in a healthy cluster are. If neither node has updates to send,
/// the only effect is that the probe ends. So the ping, its answer and its timeout are not queued: the sender handles
/// the answer before its next event, with the time at which the answer arrived.
/// <code>
/// sender    --ping--+                 +--> answer
/// receiver          +--> no updates --+         An event of either node before its part is over puts the rest of the
///                                               exchange into the queue, and so does everything that reads the state.
/// </code>
/// </content>
public sealed partial class SimulatedCluster
{
    // One entry for each node as the sender; empty if all pings are queued.
    private AnsweredPing[] _pings;

    // For each node, when the last of these pings arrives there, and who sent it. Separate, because the pinged node is
    // chosen at random: small arrays stay in the cache.
    private Instant[] _pingedAt;
    private int[] _pingedBy;

    // Only used while all pings are settled: the senders of those that are on their way, by time.
    private readonly PriorityQueue<int, long> _openPings = new();

    // All nodes that have updates to send, and some that had some until their last gossip tick.
    private NumberSet _mayHaveUpdates;

    private bool SkipsAnsweredPings => _pings.Length > 0;

    // The ack must be the only effect of a ping, and the timeout must be over before the next probe begins.
    private void ChooseWhetherToQueuePings(EngineOptimizations switches)
    {
        var membership = _scenario.Node.Membership;
        var isPossible = switches.SkipAnsweredPings && _scenario.Node.MembershipKind == MembershipKind.Swim
            && membership.GossipInterval > TimeSpan.Zero && membership.ProbeTimeout < membership.ProbeInterval
            && !membership.AccusersRaiseIncarnation && !membership.Rejoin;
        ResetPings(isPossible && _skipsEvents ? _scenario.Nodes : 0);
        ChooseWhetherToSkipQuietTime(switches);
    }

    private void ResetPings(int nodes)
    {
        GrowPings(nodes);
        Array.Clear(_pings);
        Array.Clear(_pingedAt);
        Array.Clear(_pingedBy);
    }

    private void GrowPings(int nodes)
    {
        Array.Resize(ref _pings, nodes);
        Array.Resize(ref _pingedAt, nodes);
        Array.Resize(ref _pingedBy, nodes);
    }

    // Called after a restore: no ping is pending, and only nodes with a gossip tick can have updates.
    private void RestartPings()
    {
        ResetPings(SkipsAnsweredPings ? _nodes.Count : 0);
        _mayHaveUpdates = default;
        var backlogs = _nodes.Machines.SelectMany(static node => node.Backlog);
        foreach (var waiting in SkipsAnsweredPings ? _queue.Waiting().Concat(backlogs) : [])
        {
            if (!waiting.IsMessage && waiting.Timer.Kind == TimerKind.GossipTick)
            {
                _mayHaveUpdates.Add(waiting.Target);
            }
        }
    }

    private bool TrySkipPing(int sender, NodeId to, in Message ping, int placeInTurn)
    {
        if (_timer != TimerKind.ProbeTick || ping.Updates.Count > 0 || ping.Flag || !Network.HasMaxDelay
            || _hasMovedNodes || _mayHaveUpdates.Contains(to.Index) || _pingedAt[to.Index] >= Now
            || _nodes.UndisturbedLifeOf(to.Index) < 0 || _nodes.UndisturbedLifeOf(sender) < 0)
        {
            return false;
        }

        var from = new NodeId(sender);
        var arrivesAt = Now + Network.DelayWhenCalm(from, to, Now, placeInTurn, MessageKind.Ping);
        if (!Network.IsCalm && (Network.IsLostAtRandom(from, to, Now, placeInTurn)
            || Network.IsLostAtRandom(to, from, arrivesAt, placeInTurn: 0)))
        {
            return false;
        }

        _latest = ++_lastEvent;
        _counters.CountSent(MessageKind.Ping, MessageSize.Of(ping, from));
        ref var sent = ref _pings[sender];
        sent.IsPending = true;
        (sent.Target, sent.Sequence, sent.Cause) = (to, ping.Sequence, _latest);
        (sent.FlightId, sent.Ordinal) = (NextFlight(MessageKind.Ping), _lastOrdinal + 1);
        (sent.SentAt, sent.ArrivesAt) = (Now, arrivesAt);
        sent.AnsweredAt = arrivesAt + Network.DelayWhenCalm(to, from, arrivesAt, placeInTurn: 0, MessageKind.Ack);
        (_pingedBy[to.Index], _pingedAt[to.Index]) = (sender, arrivesAt);
        _lastOrdinal += 2;
        return true;
    }

    // Called for the timeout of each ping, immediately after the ping was sent.
    private bool TrySkipTimeout(int node, TimeSpan delay)
    {
        if (!SkipsAnsweredPings || !_pings[node].IsPending)
        {
            return false;
        }

        ref var sent = ref _pings[node];
        sent.TimeoutAt = Now + delay;
        _lastOrdinal++;
        if (sent.AnsweredAt >= sent.TimeoutAt || delay != _scenario.Node.Membership.ProbeTimeout)
        {
            QueuePing(node, hasArrived: false);
        }

        return true;
    }

    /// <summary>Brings a node up to date before one of its events.</summary>
    private void SettlePings(in ScheduledEvent next)
    {
        if (_pingedAt[next.Target] >= Now && _pingedBy[next.Target] is var sender
            && _pings[sender] is { IsPending: true } ping && ping.Target.Index == next.Target
            && !ArrivalOf(sender, ping).IsBefore(next))
        {
            QueuePing(sender, hasArrived: false);
        }

        if (_pings[next.Target].IsPending)
        {
            SettleOwnPing(next.Target, next);
        }
    }

    /// <summary>Brings all nodes up to date.</summary>
    /// <param name="now">All events due up to this time have been handled.</param>
    private void SettlePings(Instant now)
    {
        for (var node = 0; node < _pings.Length; node++)
        {
            if (_pings[node] is { IsPending: true, AnsweredAt: var answered } && answered > now)
            {
                _openPings.Enqueue(node, _pings[node].SentAt.Microseconds);
            }
            else
            {
                SettlePing(node, now);
            }
        }

        // In any other order, inserting their timeouts would take quadratic time.
        while (_openPings.TryDequeue(out var node, out _))
        {
            SettlePing(node, now);
        }
    }

    private void SettlePing(int node, Instant now)
    {
        if (node < _pings.Length && _pings[node].IsPending)
        {
            SettleOwnPing(node, new ScheduledEvent(now.Microseconds, int.MaxValue, int.MaxValue, 0));
        }
    }

    // The timeout of an answered ping is needed if the node pauses, because it is then handled later.
    private void QueueSkippedTimeout(int node)
    {
        if (node < _pings.Length && _pings[node].TimeoutAt >= Now && _pings[node].TimeoutAt > Instant.Zero)
        {
            _counters.TimersSkipped--;
            QueueTimeout(node, _pings[node]);
        }
    }

    // For a ping whose answer was handled at once. Its timeout has no effect, so its ordinal and cause do not matter.
    private void NoteSkippedTimeout(int node, NodeId target, uint sequence, Instant sentAt)
    {
        ref var sent = ref _pings[node];
        (sent.Target, sent.Sequence, sent.SentAt) = (target, sequence, sentAt);
        sent.TimeoutAt = sentAt + _scenario.Node.Membership.ProbeTimeout;
        FindQueue(TimerKind.ProbeTimeout)?.SetTimerActive(node, isActive: false);
    }

    // A timer ends with the life of its node.
    private void DropSkippedTimeout(int node)
    {
        if (node < _pings.Length)
        {
            _pings[node].TimeoutAt = Instant.Zero;
        }
    }

    private void QueueSkippedTimeouts()
    {
        foreach (var (node, _) in _pings.Index().OrderBy(static entry => entry.Item.TimeoutAt))
        {
            QueueSkippedTimeout(node);
        }
    }

    private void SettleOwnPing(int node, in ScheduledEvent next)
    {
        ref readonly var ping = ref _pings[node];
        var answer = new ScheduledEvent(ping.AnsweredAt.Microseconds, node, ping.Target.Index, ping.Ordinal + 1);
        if (answer.IsBefore(next))
        {
            HandleAnswer(node);
        }
        else
        {
            QueuePing(node, hasArrived: ArrivalOf(node, ping).IsBefore(next));
        }
    }

    private static ScheduledEvent ArrivalOf(int sender, in AnsweredPing ping) =>
        new(ping.ArrivesAt.Microseconds, ping.Target.Index, sender, ping.Ordinal);

    // The same turn as for an answer from the queue, at the same virtual time.
    private void HandleAnswer(int node)
    {
        var ping = _pings[node];
        _pings[node].IsPending = false;
        var interrupted = (Now, _causeKind, _cause, _timer, _latest);
        var answer = Message.Ack(ping.Sequence);
        CountAnswer(ping.Target, answer);
        _counters.Delivered++;
        _counters.TimersSkipped++;
        (Now, _causeKind, _cause, _timer, _latest) =
            (ping.AnsweredAt, CauseKind.Message, ++_lastEvent, default, _lastEvent);
        var effects = new SimulationEffects(this, node);
        var turn = new Turn<SimulationEffects>(new NodeId(node), Now, RandomOf(node), ref effects);
        _nodes.ProcessOf(node).Receive(turn, ping.Target, answer);
        (Now, _causeKind, _cause, _timer, _latest) = interrupted;
    }

    // The ping arrived, and the receiver sent the answer.
    private void CountAnswer(NodeId receiver, in Message answer)
    {
        _counters.Delivered++;
        _counters.CountSent(MessageKind.Ack, MessageSize.Of(answer, receiver));
        _lastEvent += 2;
    }

    // Puts the rest of the exchange into the queue: the ping or its answer, and the timeout.
    private void QueuePing(int node, bool hasArrived)
    {
        var ping = _pings[node];
        _pings[node].IsPending = false;
        var (from, to) = (node, ping.Target.Index);
        var message = Message.Ping(ping.Target, ping.Sequence);
        var (due, ordinal, flight, sentAt) = (ping.ArrivesAt, ping.Ordinal, ping.FlightId, ping.SentAt);
        if (hasArrived)
        {
            message = Message.Ack(ping.Sequence);
            CountAnswer(ping.Target, message);
            (from, to) = (to, from);
            (due, ordinal, flight, sentAt) = (ping.AnsweredAt, ordinal + 1, flight + 1, ping.ArrivesAt);
        }

        _queue.Add(new ScheduledEvent(due.Microseconds, to, from, ordinal)
        {
            Cause = hasArrived ? _lastEvent : ping.Cause,
            Place = _messages.Add(flight, sentAt, message),
        });
        QueueTimeout(node, ping);
    }

    private void QueueTimeout(int node, AnsweredPing ping)
    {
        _pings[node].TimeoutAt = Instant.Zero;
        var timer = new Timer(TimerKind.ProbeTimeout, ping.Sequence, ping.Target);
        var timeout = new ScheduledEvent(ping.TimeoutAt.Microseconds, node, ping.Ordinal + 2, timer)
        {
            Cause = ping.Cause,
            Life = _nodes.LifeOf(node),
        };
        if (FindQueue(TimerKind.ProbeTimeout) is { } queue && ping.TimeoutAt == ping.SentAt + queue.Delay)
        {
            _queue.Insert(queue, timeout);
        }
        else
        {
            _queue.Add(timeout);
        }
    }
}
