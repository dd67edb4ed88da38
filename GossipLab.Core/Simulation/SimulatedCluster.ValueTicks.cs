using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>
/// Ticks that spread the value. In a large cluster, many of them follow each other without another event in between,
/// because most pushes are redundant. One loop fires them without asking the event queue each time.
/// </content>
public sealed partial class SimulatedCluster
{
    // Null if an observer could notice that these ticks have no causes.
    private FixedDelayQueue? _valueTicks;

    /// <summary>Handles the next events as long as they are value ticks of nodes without faults.</summary>
    /// <returns>The number of handled events; at most the budget.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private int FireValueTicks(FixedDelayQueue ticks, long end, int budget)
    {
        end = Math.Min(end, Math.Min(_tidyAt, _queue.FirstDueExcept(ticks)) - 1);
        var (count, skipsPushes) = (0, SkipsAllKnownPushes);
        for (budget = ticks.CanRepeatFirst ? budget : 0; count < budget; count++)
        {
            ref var tick = ref ticks.First;
            var (due, node) = (tick.Due, tick.Target);
            var isActive = ticks.IsTimerActive(node);
            if (due > end || due >= _queue.Wheel.NextDue(due) || _nodes.HasChanged(node)
                || (isActive && SkipsAnsweredPings))
            {
                break;
            }

            if (isActive && _prefetches)
            {
                PrefetchValueTick(ticks);
            }

            ticks.RepeatFirst(ref tick, ++_lastOrdinal);
            Now = new Instant(due);
            if (isActive)
            {
                FireValueTick(node, skipsPushes && Census.HoldsSpreadingValue(node));
            }
            else
            {
                _counters.TimersSkipped++;
            }
        }

        _queue.Refresh(ticks);
        return count;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void FireValueTick(int node, bool skipsPushes)
    {
        (_causeKind, _timer) = (CauseKind.Timer, TimerKind.ValueTick);
        _counters.TimersFired++;
        var process = _nodes.ProcessOf(node);
        var effects = new ValueTickEffects(this, node, skipsPushes);
        process.TickValue(new Turn<ValueTickEffects>(new NodeId(node), Now, RandomOf(node), ref effects));
        if (!process.IsSpreading)
        {
            NoteWhetherValueTicks(node);
        }
    }

    // If the node holds the value that spreads, so do its pushes. Then only their receivers need to be checked.
    private struct ValueTickEffects(SimulatedCluster cluster, int node, bool skipsPushes) : IEffects
    {
        private int _sent;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Send(NodeId to, in Message message)
        {
            if (skipsPushes && message.Kind == MessageKind.Push && cluster.Census.HoldsSpreadingValue(to.Index)
                && !cluster._nodes.HasChanged(to.Index))
            {
                cluster.SkipPush(node, to, _sent++);
            }
            else
            {
                cluster.Send(node, to, message, _sent++);
            }
        }

        // The only timer is the next tick, which is in the queue already.
        public readonly void After(TimeSpan delay, in Timer timer)
        {
        }

        public readonly void Report(in NodeEvent what) => cluster.Report(node, what);
    }
}
