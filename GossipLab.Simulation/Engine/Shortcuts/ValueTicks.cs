using System.Runtime.CompilerServices;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// Ticks that spread the value. In a large cluster, many of them follow each other without another event in between,
/// because most pushes are redundant. One loop fires them without asking the event queue each time.
/// </summary>
/// <param name="cluster">The cluster.</param>
/// <param name="shortcuts">The other shortcuts.</param>
/// <param name="isOn">False if an observer could notice that these ticks have no causes.</param>
[SkipLocalsInit]
internal sealed class ValueTicks(SimulatedCluster cluster, NodeShortcuts shortcuts, bool isOn)
{
    private readonly EventQueue _queue = cluster.Queue;
    private readonly NodeArray _nodes = cluster.Nodes;
    private readonly EventRecorder _recorder = cluster.Recorder;

    /// <summary>The queue of the ticks; null if they are fired one by one.</summary>
    public FixedDelayQueue? Queue { get; private set; }

    public void AfterReset() => Queue = isOn ? _queue.FindQueue(TimerKind.ValueTick) : null;

    /// <summary>
    /// Starts the nodes of a large cluster with a static list, and returns whether it is one. Nodes tick in the same
    /// order in every round. If that is their order in memory, a round reads it in sequence. With a static list, the
    /// start only sets the first tick, so one process can do it for all.
    /// </summary>
    public bool TryStartInOrder(EventSorter sorter)
    {
        if (!shortcuts.Prefetcher.IsOn || _nodes.ProcessOf(_nodes.Count - 1) is not null
            || _queue.FindQueue(TimerKind.ValueTick) is not { } ticks)
        {
            return false;
        }

        var first = new GossipNode(new NodeId(0), cluster.Options.Node, cluster.Roster);
        cluster.Census.Begin(_nodes.Count, first.Store);
        for (var node = 0; node < _nodes.Count; node++)
        {
            var effects = new SimulationEffects(cluster, node);
            first.Start(cluster.TurnOf(node, ref effects), [], true);
            ticks.SetTimerActive(node, first.ContactsPeers);
        }

        _queue.SortQueues(sorter);
        for (var place = 0; place < _nodes.Count; place++)
        {
            cluster.CreateFirstProcess(ticks.PeekAt(place).Target);
        }

        return true;
    }

    /// <summary>Handles the next events as long as they are value ticks of nodes without faults.</summary>
    /// <returns>The number of handled events; at most the budget.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public int Fire(FixedDelayQueue ticks, long end, int budget)
    {
        end = Math.Min(end, _queue.FirstDueExcept(ticks) - 1);
        var census = cluster.Census;
        var redundant = shortcuts.Redundant;
        var skipsPings = shortcuts.Pings.IsOn;
        var prefetcher = shortcuts.Prefetcher;
        var skipsPushes = redundant.SkipsAllKnownPushes;
        var count = 0;
        if (!ticks.CanRepeatFirst)
        {
            budget = 0;
        }

        for (; count < budget; count++)
        {
            ref var tick = ref ticks.First;
            var due = tick.Due;
            var node = tick.Target;
            var isActive = ticks.IsTimerActive(node);
            if (due > end || due >= _queue.Wheel.NextDue(due) || _nodes.HasChanged(node)
                || (isActive && skipsPings))
            {
                break;
            }

            if (isActive && prefetcher.IsOn)
            {
                prefetcher.PrefetchValueTick(ticks);
            }

            ticks.RepeatFirst(ref tick, ++_queue.LastOrdinal);
            cluster.Now = new Instant(due);
            if (isActive)
            {
                FireValueTick(node, skipsPushes && census.HoldsSpreadingValue(node) ? redundant : null);
            }
            else
            {
                _recorder.Counters.TimersSkipped++;
            }
        }

        _queue.Refresh(ticks);
        return count;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void FireValueTick(int node, RedundantMessages? redundant)
    {
        _recorder.Cause.Kind = CauseKind.Timer;
        _recorder.Cause.Timer = Timer.Of(TimerKind.ValueTick);
        _recorder.Counters.TimersFired++;
        var process = _nodes.ProcessOf(node);
        var effects = new ValueTickEffects(cluster, node, redundant);
        process.TickValue(cluster.TurnOf(node, ref effects));
        if (!process.IsSpreading)
        {
            shortcuts.Timers.NoteWhetherValueTicks(node);
        }
    }

    // If the node holds the value that spreads, so do its pushes. Then only their receivers need to be checked, and
    // "redundant" is not null.
    private struct ValueTickEffects(SimulatedCluster cluster, int node, RedundantMessages? redundant) : IEffects
    {
        private int _sent;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Send(NodeId to, in Message message)
        {
            if (redundant is not null && message.Kind == MessageKind.Push
                && cluster.Census.HoldsSpreadingValue(to.Index) && !cluster.Nodes.HasChanged(to.Index))
            {
                redundant.SkipPush(node, to, _sent++);
            }
            else
            {
                cluster.Router.Send(node, to, message, _sent++);
            }
        }

        // The only timer is the next tick, which is in the queue already.
        public readonly void After(TimeSpan delay, in Timer timer)
        {
        }

        public readonly void Report(in NodeEvent what) => cluster.Report(node, what);
    }
}
