using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// Timers whose node would do nothing: the timeout of an answered probe, the tick of a node without a value to send,
/// and the timers of a suspicion that has ended or was shortened. The first two follow from what the node reports.
/// </summary>
/// <param name="cluster">The cluster.</param>
/// <param name="sharing">The tables, which know the running suspicions.</param>
/// <param name="isOn">Whether timers are skipped.</param>
[SkipLocalsInit]
internal sealed class SkippedTimers(SimulatedCluster cluster, TableSharing sharing, bool isOn)
{
    private const int FewTimers = 1_000;

    private readonly EventQueue _queue = cluster.Queue;
    private readonly NodeArray _nodes = cluster.Nodes;
    private FixedDelayQueue? _valueTicks;
    private FixedDelayQueue? _probeTimeouts;
    private int _maxTimers = FewTimers;

    public void AfterReset()
    {
        _valueTicks = _queue.FindQueue(TimerKind.ValueTick);
        _probeTimeouts = _queue.FindQueue(TimerKind.ProbeTimeout);
    }

    /// <summary>Notes that a node has set the timeout of a probe.</summary>
    public void AwaitTimeout(int node) => _probeTimeouts?.SetTimerActive(node, isActive: true);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void AfterReport(int node, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.ValueChanged)
        {
            _valueTicks?.SetTimerActive(node, isActive: true);
        }
        else if (what.Rule == Rule.ProbeAcked)
        {
            _probeTimeouts?.SetTimerActive(node, isActive: false);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void AfterTimer(int node, TimerKind kind)
    {
        if (kind == TimerKind.ValueTick && !_nodes.ProcessOf(node).IsSpreading)
        {
            NoteWhetherValueTicks(node);
        }
    }

    /// <summary>Without a value to send or request, the tick of a node only requests the next tick.</summary>
    public void NoteWhetherValueTicks(int node) =>
        _valueTicks?.SetTimerActive(node, _nodes.ProcessOf(node).ContactsPeers);

    /// <summary>Skips an inactive timer that was taken from its queue, and sets a periodic one again.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkip(FixedDelayQueue queue, ref ScheduledEvent due)
    {
        if (queue.IsTimerActive(due.Target) || _nodes.UndisturbedLifeOf(due.Target) != due.Life || !isOn)
        {
            return false;
        }

        cluster.Recorder.Counters.TimersSkipped++;
        if (queue.IsPeriodic)
        {
            due.Due += queue.Interval;
            due.Ordinal = ++_queue.LastOrdinal;
            _queue.Add(queue, due);
        }

        return true;
    }

    /// <summary>Returns whether a timer belongs to a suspicion that has ended or was shortened.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool HasEnded(in ScheduledEvent timer) => timer.Timer.Kind == TimerKind.Suspicion && !IsNeeded(timer);

    /// <summary>Returns whether an event of the wheel can have an effect. Only SWIM has suspicions.</summary>
    public bool IsNeeded(ScheduledEvent due) =>
        !isOn || due.IsMessage
        || (due.Life == _nodes.LifeOf(due.Target) && (due.Timer.Kind != TimerKind.Suspicion
            || (sharing.Tables?.IsCurrent(due.Target, due.Timer)
                ?? _nodes.ProcessOf(due.Target).Swim!.IsCurrent(due.Timer))));

    /// <summary>
    /// Returns the time of the next event. Stale timers must not count as steps, because checkpoints omit them.
    /// </summary>
    /// <param name="limit">Timers after this time stay, in microseconds.</param>
    public long SkipStale(long limit)
    {
        while (true)
        {
            var due = _queue.NextDueWithin(limit);
            if (due > limit || due == long.MaxValue || _queue.QueueOfFirst(due) is not null
                || _queue.Wheel.First.IsMessage || IsNeeded(_queue.Wheel.First))
            {
                return due;
            }

            _queue.Wheel.RemoveFirst();
        }
    }

    /// <summary>
    /// Removes stale timers when their number has grown by at least an eighth, so the cost for each timer is small.
    /// Timers of shortened suspicions would wait for minutes. Timers due before the minimum suspicion timeout has
    /// passed are kept: nearly all of them are needed, and they fire soon.
    /// </summary>
    public void Tidy()
    {
        var before = _queue.Wheel.Count;
        if (before <= _maxTimers)
        {
            return;
        }

        var later = cluster.Now + SuspicionTimeout.For(cluster.Options.Node.Membership, _nodes.Count).Min;
        _queue.Wheel.RemoveUnneeded(later.Microseconds, IsNeeded);

        // In a partition, their number rises fast and most of them are needed.
        var isRisingFast = before > _maxTimers + _maxTimers / 4;
        _maxTimers = Math.Max(FewTimers, _queue.Wheel.Count + _queue.Wheel.Count / (isRisingFast ? 1 : 8));
    }
}
