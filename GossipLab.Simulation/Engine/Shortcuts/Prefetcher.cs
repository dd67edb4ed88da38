using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine.Tables;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// Prefetches the memory of the next events in large clusters. The next events are known, but their data is reached
/// through references that are themselves in memory. So each event passes several stages, and each stage prefetches
/// what the previous stage made readable. Events pass the stages in batches, so that their waiting times overlap.
/// </summary>
/// <param name="cluster">The cluster.</param>
/// <param name="sharing">The member tables.</param>
/// <param name="pings">The answered pings.</param>
/// <param name="isAllowed">Whether large clusters are prefetched.</param>
[SkipLocalsInit]
internal sealed class Prefetcher(SimulatedCluster cluster, TableSharing sharing, AnsweredPings pings, bool isAllowed)
{
    // With fewer nodes and fewer running suspicions, the memory stays in the cache without prefetching.
    private const int MinNodesForPrefetch = 4_000;
    private const int MinTimersForPrefetch = 50_000;

    // Number of events that pass a stage together, and that lie between two stages; a power of two.
    private const int Batch = 4;

    // The stages: the reference to the node, the node, its queue of updates, the entries of that queue.
    private const int ValueStages = 2;
    private const int MemberStages = 4;

    // Cache lines of a node without membership and with it. Its table is created immediately before it.
    private const int ValueLines = 3;
    private const int MemberLines = 7;
    private const int QueueLines = 2;
    private const int EntriesPerLine = 4;

    // The timers of a fixed-delay queue are contiguous, but the processor's own prefetching stops at the end of a
    // memory page.
    private const int RingStride = 32;

    private readonly EventQueue _queue = cluster.Queue;
    private readonly NodeArray _nodes = cluster.Nodes;
    private readonly MessageStore _messages = cluster.Router.Messages;

    /// <summary>Whether the cluster is large enough at present.</summary>
    public bool IsOn { get; private set; }

    private int Stages => sharing.Tables is null ? ValueStages : MemberStages;

    public void ChooseWhetherToPrefetch() => IsOn =
        isAllowed && (cluster.Options.Nodes >= MinNodesForPrefetch || _queue.Wheel.Count >= MinTimersForPrefetch);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void BeforeWheelEvent()
    {
        if (IsOn && IsNextBatch(_queue.Wheel.Open.Place))
        {
            Prefetch();
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void BeforeQueuedTimer(FixedDelayQueue queue)
    {
        if (IsOn && IsNextBatch(queue.Place))
        {
            Prefetch(queue);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void PrefetchValueTick(FixedDelayQueue ticks)
    {
        CacheLine.Fetch(ref _nodes.ProcessOf(ticks.PeekAt(RingStride).Target));
        CacheLine.FetchObject(_nodes.ProcessOf(ticks.PeekAt(3 * Batch).Target), ValueLines);
    }

    private static bool IsNextBatch(int place) => (place & (Batch - 1)) == 0;

    // A separate method, so that the loop that handles events stays small enough to be compiled in one piece.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Prefetch()
    {
        for (var stage = 0; stage < Stages; stage++)
        {
            foreach (ref readonly var next in _queue.Wheel.Open.TakeForPrefetch(stage, (1 + Stages - stage) * Batch))
            {
                if (PrefetchEvent(next, stage))
                {
                    PrefetchNode(next.Target, stage);
                }
            }
        }
    }

    // Returns whether the node is likely to be called. Most timers of suspicions are no longer needed.
    private bool PrefetchEvent(in ScheduledEvent next, int stage)
    {
        if (next.IsMessage && stage == 0)
        {
            _messages.Prefetch(next.Place);
        }
        else if (next.IsMessage && _messages[next.Place].Message.Updates.Source is { } updates)
        {
            if (stage == 1)
            {
                CacheLine.FetchObject(updates, PacketUpdates.Lines);
            }
            else if (stage == 2 && updates is PacketUpdates packet)
            {
                sharing.Tables?.Prefetch(next.Target, packet);
            }
        }
        else if (!next.IsMessage && next.Timer is { Kind: TimerKind.Suspicion } timer)
        {
            if (stage == 1)
            {
                sharing.Tables?.Prefetch(next.Target, timer.Subject);
            }

            return false;
        }

        return true;
    }

    // Nodes whose timer is inactive are not read: prefetching them would only evict useful memory from the cache.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Prefetch(FixedDelayQueue queue)
    {
        var sendsUpdates = sharing.Tables is not null && queue.Kind is TimerKind.GossipTick or TimerKind.ProbeTick;
        var first = (sendsUpdates ? MemberStages : ValueStages) * Batch;
        for (var place = first; place < first + Batch; place++)
        {
            CacheLine.Fetch(in queue.PeekAt(place + RingStride));
            PrefetchTimer(queue, place, stage: 0);
            PrefetchTimer(queue, place, stage: 1);
            if (sendsUpdates)
            {
                PrefetchTimer(queue, place, stage: 2);
                PrefetchTimer(queue, place, stage: 3);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PrefetchTimer(FixedDelayQueue queue, int place, int stage)
    {
        if (queue.PeekAt(place - stage * Batch).Target is var node && queue.IsTimerActive(node))
        {
            PrefetchNode(node, stage);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void PrefetchNode(int node, int stage)
    {
        if (stage == 0)
        {
            CacheLine.Fetch(ref _nodes.ProcessOf(node));
            pings.Prefetch(node);
        }
        else if (stage == 1 && sharing.Tables is null)
        {
            CacheLine.FetchObject(_nodes.ProcessOf(node), ValueLines);
            cluster.Census.Prefetch(node);
        }
        else if (stage == 1)
        {
            CacheLine.FetchObject(_nodes.ProcessOf(node), MemberLines, SharedTable.Lines);
        }
        else if (pings.MayHaveUpdates.Contains(node) && _nodes.ProcessOf(node).Swim?.QueuedUpdates is { } updates)
        {
            if (stage == 2)
            {
                CacheLine.FetchObject(updates, QueueLines);
            }
            else if (updates.NextEntries is ({ } entries, var first, var end))
            {
                CacheLine.FetchObject(entries, lines: 1);
                for (var place = end; place > first; place -= EntriesPerLine)
                {
                    CacheLine.FetchElement(entries, place);
                }
            }
        }
    }
}
