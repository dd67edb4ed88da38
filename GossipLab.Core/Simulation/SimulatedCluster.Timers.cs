using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>
/// Timers. Those with a constant delay have queues of their own, and timers that are inactive for a node are skipped.
/// </content>
public sealed partial class SimulatedCluster
{
    private const int FewTimers = 1_000;

    private int _maxTimers = FewTimers;

    // Nodes that start together schedule their first ticks out of order. The fixed-delay queues are sorted after the
    // last node has started.
    private bool _isFounding;

    internal void Schedule(int node, TimeSpan delay, in Timer timer)
    {
        if (timer.Kind == TimerKind.GossipTick)
        {
            _mayHaveUpdates.Add(node);
        }
        else if (timer.Kind == TimerKind.ProbeTimeout && TrySkipTimeout(node, delay))
        {
            return;
        }

        var due = (Now + delay).Microseconds;
        var (ordinal, life) = (++_lastOrdinal, LifeOf(node));
        foreach (var queue in _queues)
        {
            if (queue.Kind == timer.Kind && _isFounding)
            {
                Fill(ref queue.AddLast(), new EventKey(due, node, node, ordinal, 0), life, timer);
                return;
            }

            if (queue.Kind == timer.Kind && queue.Delay == delay)
            {
                AddToQueue(queue, new EventKey(due, node, node, ordinal, 0), life, timer);
                return;
            }
        }

        ref var waiting = ref _queue.AddTimer(due, node, ordinal);
        (waiting.Cause, waiting.Life, waiting.Timer) = (_latest, life, timer);
    }

    internal void SetTimerActive(int node, TimerKind kind, bool heeds)
    {
        foreach (var queue in _queues)
        {
            if (queue.Kind == kind)
            {
                queue.SetTimerActive(node, heeds);
            }
        }
    }

    // A suspicion that ended or was shortened leaves timers behind that would wait for minutes. Only nodes with SWIM
    // have suspicions.
    private bool IsTimerActive(EventKey key, WaitingTimer timer) => !_skipsTimers
        || (timer.Life == LifeOf(key.Target) && (timer.Timer.Kind != TimerKind.Suspicion
            || (_tables?.IsCurrent(key.Target, timer.Timer) ?? _nodeArray[key.Target].Swim!.IsCurrent(timer.Timer))));

    private int LifeOf(int node) => _nodeArray.UndisturbedLifeOf(node) is >= 0 and var life ? life : _nodes[node].Life;

    // Called when the number of waiting timers has doubled since the last cleanup, so the cost for each timer is small.
    // Timers of shortened suspicions wait longest. Timers due before the minimum suspicion timeout has passed are kept:
    // nearly all of them are needed, and they fire soon.
    private void DropStaleTimers()
    {
        var later = Now + SuspicionTimeout.For(_scenario.Node.Membership, _nodes.Count).Min;
        _queue.RemoveTimers(later.Microseconds, IsTimerActive);
        _maxTimers = Math.Max(FewTimers, _queue.TimerCount * 2);
    }

    private void AddToQueue(FixedDelayQueue queue, in EventKey key, int life, in Timer timer)
    {
        if (key.Due > queue.LastDue)
        {
            Fill(ref _queue.AddLast(queue, key), key, life, timer);
            return;
        }

        var early = default(FixedDelayTimer);
        Fill(ref early, key, life, timer);
        _queue.Add(queue, early);
    }

    private void Fill(ref FixedDelayTimer place, in EventKey key, int life, in Timer timer)
    {
        (place.Due, place.Target, place.Ordinal) = (key.Due, key.Target, key.Ordinal);
        (place.Cause, place.Life) = (_latest, life);
        (place.Token, place.Subject) = (timer.Token, timer.Subject);
    }

    // Without contacts, the nodes form a cluster from the start. Otherwise each starts alone and asks its contacts.
    private void StartFirstNodes(NodeId[] all)
    {
        var isFormed = _scenario.Contacts.Count == 0 || _scenario.Node.MembershipKind == MembershipKind.Static;
        StartTogether(isFormed ? all : [], isFormed);
        foreach (var (node, contact) in isFormed ? [] : _scenario.Contacts)
        {
            Join(_nodes[node.Index], [contact]);
        }
    }

    private void StartTogether(NodeId[] known, bool isFormed)
    {
        _isFounding = true;
        foreach (var queue in _queues.Where(branch => branch.IsPeriodic))
        {
            queue.MakeRoomFor(_nodes.Count);
        }

        foreach (var node in _nodes)
        {
            Start(node, known, isFormed);
        }

        _isFounding = false;
        Array.ForEach(_queues, static branch => branch.Sort());
        _queue.RefreshQueues();
    }

    private static FixedDelayQueue[] QueuesFor(GossipNodeOptions options)
    {
        var membership = options.Membership;
        var value = new FixedDelayQueue(TimerKind.ValueTick, options.Dissemination.Interval, isPeriodic: true);
        return options.MembershipKind switch
        {
            MembershipKind.Swim =>
            [
                value,
                new FixedDelayQueue(TimerKind.ProbeTick, membership.ProbeInterval, isPeriodic: true),
                new FixedDelayQueue(TimerKind.ProbeTimeout, membership.ProbeTimeout, isPeriodic: false),
                new FixedDelayQueue(TimerKind.ReconnectTick, membership.ReconnectInterval, isPeriodic: true),
                new FixedDelayQueue(TimerKind.GossipTick, membership.GossipInterval, isPeriodic: false),
            ],
            MembershipKind.Heartbeat =>
            [
                value,
                new FixedDelayQueue(TimerKind.HeartbeatTick, membership.ProbeInterval, isPeriodic: true),
            ],
            _ => [value],
        };
    }

    private void FireNext(FixedDelayQueue queue)
    {
        if (_prefetches && IsNextBatch(queue.Place))
        {
            Prefetch(queue);
        }

        if (_pings.Length > 0 && queue.Kind == TimerKind.ProbeTimeout)
        {
            SettlePings(queue.First.Key);
        }

        ref var first = ref queue.First;
        if (!queue.IsTimerActive(first.Target) && _nodeArray.UndisturbedLifeOf(first.Target) == first.Life
            && _skipsTimers)
        {
            SkipTimer(queue);
            return;
        }

        var due = _queue.TakeFirst(queue);
        Fire(due.Key, due.Life, due.Cause, new Timer(queue.Kind, due.Token, due.Subject));
    }

    // The node would do nothing except schedule a periodic timer again.
    private void SkipTimer(FixedDelayQueue queue)
    {
        _counters.TimersSkipped++;
        if (queue.IsPeriodic)
        {
            _queue.RepeatFirst(queue, ++_lastOrdinal);
        }
        else
        {
            _queue.TakeFirst(queue);
        }
    }
}
