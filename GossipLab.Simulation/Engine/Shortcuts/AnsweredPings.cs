using System.Runtime.CompilerServices;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// Pings that will be answered in time. Nearly all pings in a healthy cluster are. If neither node has updates to send,
/// the only effect is that the probe ends. So the ping, its answer and its timeout are not queued: the sender handles
/// the answer before its next event, with the time at which the answer arrived.
/// <code>
/// sender    --ping--+                 +--> answer
/// receiver          +--> no updates --+         An event of either node before its part is over puts the rest of the
///                                               exchange into the queue, and so does everything that reads the state.
/// </code>
/// </summary>
[SkipLocalsInit]
internal sealed class AnsweredPings
{
    /// <summary>All nodes that have updates to send, and some that had some until their last gossip tick.</summary>
    public NumberSet MayHaveUpdates;

    private readonly SimulatedCluster _cluster;
    private readonly EventQueue _queue;
    private readonly NodeArray _nodes;
    private readonly EventRecorder _recorder;
    private readonly MessageRouter _router;

    // One entry for each node as the sender; empty if all pings are queued.
    private AnsweredPing[] _pings;

    // For each node, when the last of these pings arrives there, and who sent it. Separate, because the pinged node is
    // chosen at random: small arrays stay in the cache.
    private Instant[] _pingedAt;
    private int[] _pingedBy;

    // Only used while all pings are settled: the senders of those that are on their way, by time.
    private readonly PriorityQueue<int, long> _openPings = new();

    /// <param name="cluster">The cluster.</param>
    /// <param name="isAllowed">Whether pings may be skipped if the settings of the nodes allow it.</param>
    /// <param name="finished">The pings of a finished run, whose memory is taken over; or null.</param>
    public AnsweredPings(SimulatedCluster cluster, bool isAllowed, AnsweredPings? finished)
    {
        _cluster = cluster;
        _queue = cluster.Queue;
        _nodes = cluster.Nodes;
        _recorder = cluster.Recorder;
        _router = cluster.Router;
        _pings = finished?._pings ?? [];
        _pingedAt = finished?._pingedAt ?? [];
        _pingedBy = finished?._pingedBy ?? [];

        // The ack must be the only effect of a ping, and the timeout must be over before the next probe begins.
        var membership = cluster.Options.Node.Membership;
        IsOn = isAllowed && cluster.Options.Node.MembershipKind == MembershipKind.Swim
            && membership.GossipInterval > TimeSpan.Zero && membership.ProbeTimeout < membership.ProbeInterval
            && !membership.AccusersRaiseIncarnation && !membership.Rejoin;
        Reset(IsOn ? cluster.Options.Nodes : 0);
    }

    /// <summary>Whether pings are skipped in this run.</summary>
    public bool IsOn { get; }

    private SimulatedNetwork Network => _cluster.Network;

    private Instant Now => _cluster.Now;

    /// <summary>A new process has no updates.</summary>
    public void BeforeStart(int node) => MayHaveUpdates.Remove(node);

    /// <summary>Makes room for the nodes that were added.</summary>
    public void Grow() => Resize(IsOn ? Math.Max(_nodes.Count, _pings.Length) : 0);

    /// <summary>After a restore no ping is pending, and only nodes with a gossip tick can have updates.</summary>
    public void AfterRestore()
    {
        Reset(IsOn ? _nodes.Count : 0);
        MayHaveUpdates = default;
        var backlogs = _nodes.Machines.SelectMany(static node => node.Backlog);
        foreach (var waiting in IsOn ? _queue.Waiting().Concat(backlogs) : [])
        {
            if (!waiting.IsMessage && waiting.Timer.Kind == TimerKind.GossipTick)
            {
                MayHaveUpdates.Add(waiting.Target);
            }
        }
    }

    /// <summary>Prefetches the entries of a node.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Prefetch(int node)
    {
        if (IsOn)
        {
            CacheLine.FetchElement(_pings, node);
            CacheLine.FetchElement(_pingedAt, node);
        }
    }

    /// <summary>Counts a ping without queueing it, if it will be answered and neither node has updates.</summary>
    public bool TrySkip(int sender, NodeId to, in Message ping, int placeInTurn)
    {
        if (_recorder.Cause.Timer.Kind != TimerKind.ProbeTick || ping.Updates.Count > 0 || ping.Flag
            || !Network.HasMaxDelay || _router.HasMovedNodes || MayHaveUpdates.Contains(to.Index)
            || _pingedAt[to.Index] >= Now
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

        _recorder.NextEvent();
        _recorder.Counters.CountSent(MessageKind.Ping, MessageSize.Of(ping, from));
        ref var sent = ref _pings[sender];
        sent.IsPending = true;
        sent.Target = to;
        sent.Sequence = ping.Sequence;
        sent.Cause = _recorder.EventCount;
        sent.FlightId = _router.Flights.Next(MessageKind.Ping);
        sent.Ordinal = _queue.LastOrdinal + 1;
        sent.SentAt = Now;
        sent.ArrivesAt = arrivesAt;
        sent.AnsweredAt = arrivesAt + Network.DelayWhenCalm(to, from, arrivesAt, placeInTurn: 0, MessageKind.Ack);
        _pingedBy[to.Index] = sender;
        _pingedAt[to.Index] = arrivesAt;
        _queue.LastOrdinal += 2;
        return true;
    }

    /// <summary>Called for the timeout of each ping, immediately after the ping was sent.</summary>
    public bool TrySkipTimeout(int node, TimeSpan delay)
    {
        if (!IsOn || !_pings[node].IsPending)
        {
            return false;
        }

        ref var sent = ref _pings[node];
        sent.TimeoutAt = Now + delay;
        _queue.LastOrdinal++;
        if (sent.AnsweredAt >= sent.TimeoutAt || delay != _cluster.Options.Node.Membership.ProbeTimeout)
        {
            QueuePing(node, hasArrived: false);
        }

        return true;
    }

    /// <summary>Brings a node up to date before one of its events.</summary>
    public void SettleBefore(in ScheduledEvent next)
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
    public void Settle(Instant now)
    {
        for (var node = 0; node < _pings.Length; node++)
        {
            if (_pings[node] is { IsPending: true, AnsweredAt: var answered } && answered > now)
            {
                _openPings.Enqueue(node, _pings[node].SentAt.Microseconds);
            }
            else
            {
                Settle(node, now);
            }
        }

        // In any other order, inserting their timeouts would take quadratic time.
        while (_openPings.TryDequeue(out var node, out _))
        {
            Settle(node, now);
        }
    }

    /// <summary>Brings one node up to date.</summary>
    public void Settle(int node, Instant now)
    {
        if (node < _pings.Length && _pings[node].IsPending)
        {
            SettleOwnPing(node, new ScheduledEvent(now.Microseconds, int.MaxValue, int.MaxValue, 0));
        }
    }

    /// <summary>A node that pauses needs the timeout of its answered ping, because it handles it later.</summary>
    public void QueueSkippedTimeout(int node)
    {
        if (node < _pings.Length && _pings[node].TimeoutAt >= Now && _pings[node].TimeoutAt > Instant.Zero)
        {
            _recorder.Counters.TimersSkipped--;
            QueueTimeout(node, _pings[node]);
        }
    }

    /// <summary>A timer ends with the life of its node.</summary>
    public void DropSkippedTimeout(int node)
    {
        if (node < _pings.Length)
        {
            _pings[node].TimeoutAt = Instant.Zero;
        }
    }

    public void QueueSkippedTimeouts()
    {
        foreach (var (node, _) in _pings.Index().OrderBy(static entry => entry.Item.TimeoutAt))
        {
            QueueSkippedTimeout(node);
        }
    }

    private void Reset(int nodes)
    {
        Resize(nodes);
        Array.Clear(_pings);
        Array.Clear(_pingedAt);
        Array.Clear(_pingedBy);
    }

    private void Resize(int nodes)
    {
        Array.Resize(ref _pings, nodes);
        Array.Resize(ref _pingedAt, nodes);
        Array.Resize(ref _pingedBy, nodes);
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
        var now = Now;
        var cause = _recorder.Cause;
        var answer = Message.Ack(ping.Sequence);
        CountAnswer(ping.Target, answer);
        _recorder.Counters.TimersSkipped++;
        _recorder.RecordArrival();
        _cluster.Now = ping.AnsweredAt;
        _cluster.Receive(node, ping.Target, answer);
        _cluster.Now = now;
        _recorder.Cause = cause;
    }

    // The ping arrived, and the receiver sent the answer.
    private void CountAnswer(NodeId receiver, in Message answer)
    {
        _recorder.Counters.Delivered++;
        _recorder.Counters.CountSent(MessageKind.Ack, MessageSize.Of(answer, receiver));
        _recorder.EventCount += 2;
    }

    // Puts the rest of the exchange into the queue: the ping or its answer, and the timeout.
    private void QueuePing(int node, bool hasArrived)
    {
        var ping = _pings[node];
        _pings[node].IsPending = false;
        var from = node;
        var to = ping.Target.Index;
        var message = Message.Ping(ping.Target, ping.Sequence);
        var due = ping.ArrivesAt;
        var ordinal = ping.Ordinal;
        var flight = ping.FlightId;
        var sentAt = ping.SentAt;
        if (hasArrived)
        {
            message = Message.Ack(ping.Sequence);
            CountAnswer(ping.Target, message);
            (from, to) = (to, from);
            due = ping.AnsweredAt;
            ordinal++;
            flight++;
            sentAt = ping.ArrivesAt;
        }

        _queue.Add(new ScheduledEvent(due.Microseconds, to, from, ordinal)
        {
            Cause = hasArrived ? _recorder.EventCount : ping.Cause,
            Place = _router.Messages.Add(flight, sentAt, message),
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
        if (_queue.FindQueue(TimerKind.ProbeTimeout) is { } queue && ping.TimeoutAt == ping.SentAt + queue.Delay)
        {
            _queue.Insert(queue, timeout);
        }
        else
        {
            _queue.Add(timeout);
        }
    }
}
