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
        var count = 0;
        for (long due; count < budget && (due = ticks.First.Due) <= end && due < _queue.Wheel.NextDue(due); count++)
        {
            var node = ticks.First.Target;
            var isActive = ticks.IsTimerActive(node);
            if (_nodes.HasChanged(node) || (isActive && _pings.Length > 0) || !ticks.TryRepeatFirst(_lastOrdinal + 1))
            {
                break;
            }

            if (_nodes.Count >= MinNodesForTickPrefetch)
            {
                PrefetchValueTick(ticks);
            }

            _lastOrdinal++;
            Now = new Instant(due);
            if (isActive)
            {
                FireValueTick(node);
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
    private void FireValueTick(int node)
    {
        (_causeKind, _timer) = (CauseKind.Timer, TimerKind.ValueTick);
        _counters.TimersFired++;
        var process = _nodes.ProcessOf(node);
        var effects = new ValueTickEffects(this, node);
        process.TickValue(new Turn<ValueTickEffects>(new NodeId(node), Now, RandomOf(node), ref effects));
        if (!process.IsSpreading)
        {
            NoteWhetherValueTicks(node);
        }
    }

    private struct ValueTickEffects(SimulatedCluster cluster, int node) : IEffects
    {
        private int _sent;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Send(NodeId to, in Message message)
        {
            if (message.Kind != MessageKind.Push || !cluster.TrySkipPush(node, to, message.Value, _sent))
            {
                cluster.Transmit(node, to, message, _sent);
            }

            _sent++;
        }

        // The only timer is the next tick, which is in the queue already.
        public readonly void After(TimeSpan delay, in Timer timer)
        {
        }

        public readonly void Report(in NodeEvent what) => cluster.Report(node, what);
    }
}
