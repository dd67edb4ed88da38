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

    private readonly FixedDelayQueue?[] _queueOfKind = new FixedDelayQueue?[Enum.GetValues<TimerKind>().Length];
    private int _maxTimers = FewTimers;

    /// <summary>Number of waiting timers that are not in fixed-delay queues.</summary>
    internal int WheelTimerCount => _queue.Wheel.Waiting().Count(static waiting => !waiting.IsMessage);

    private FixedDelayQueue? FindQueue(TimerKind kind) => _queueOfKind[(int)kind];

    // Without a value to send or request, the tick of a node only requests the next tick.
    private void NoteWhetherValueTicks(int node) =>
        FindQueue(TimerKind.ValueTick)?.SetTimerActive(node, _nodes.ProcessOf(node).ContactsPeers);

    // A suspicion that ended or was shortened leaves timers behind that would wait for minutes. Only nodes with SWIM
    // have suspicions.
    private bool IsNeeded(ScheduledEvent due) =>
        !_skipsTimers || due.IsMessage
        || (due.Life == _nodes.LifeOf(due.Target) && (due.Timer.Kind != TimerKind.Suspicion
            || (_tables?.IsCurrent(due.Target, due.Timer) ?? _nodes.ProcessOf(due.Target).Swim!.IsCurrent(due.Timer))));

    // Returns the time of the next event. Stale timers must not count as steps, because checkpoints omit them.
    private long SkipStaleTimers(long limit)
    {
        long due;
        while ((due = _queue.NextDueWithin(limit)) <= limit && due < long.MaxValue
            && _queue.QueueOfFirst(due) is null && !_queue.Wheel.First.IsMessage && !IsNeeded(_queue.Wheel.First))
        {
            _queue.Wheel.RemoveFirst();
        }

        return due;
    }

    // Called when the number of waiting timers has grown by at least an eighth, so the cost for each timer is small.
    // Timers of shortened suspicions wait longest. Timers due before the minimum suspicion timeout has passed are kept:
    // nearly all of them are needed, and they fire soon.
    private void DropStaleTimers()
    {
        var later = Now + SuspicionTimeout.For(_scenario.Node.Membership, _nodes.Count).Min;
        var before = _queue.Wheel.Count;
        _queue.Wheel.RemoveUnneeded(later.Microseconds, IsNeeded);

        // In a partition, their number rises fast and most of them are needed.
        var isRisingFast = before > _maxTimers + _maxTimers / 4;
        _maxTimers = Math.Max(FewTimers, _queue.Wheel.Count + _queue.Wheel.Count / (isRisingFast ? 1 : 8));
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
}
