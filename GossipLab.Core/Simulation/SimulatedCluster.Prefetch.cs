using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>
/// Prefetches the memory of the next events in large clusters. The next events are known, but their data is reached
/// through references that are themselves in memory. So each event passes several stages, and each stage prefetches
/// what the previous stage made readable. Events pass the stages in batches, so that their waiting times overlap.
/// </content>
public sealed partial class SimulatedCluster
{
    // With fewer nodes, their memory stays in the cache without prefetching.
    private const int MinNodesForPrefetch = 4_000;

    // Number of events between two stages: enough for the memory to arrive, few enough for it to still be in the cache.
    private const int Stride = 3;

    // Number of events that pass a stage together; a power of two.
    private const int Batch = 4;

    private const int ValueStages = 2;
    private const int MemberStages = 5;

    // Cache lines of a node without membership, with its membership, and of its table, which is created before it.
    private const int ValueLines = 3;
    private const int MemberLines = 5;
    private const int TableLines = 3;
    private const int MembershipLines = 5;
    private const int PartLines = 2;
    private const int PacketLines = 3;

    // The timers of a fixed-delay queue are contiguous, but the processor's own prefetching stops at the end of a
    // memory page.
    private const int RingStride = 32;

    private readonly int _nodeLines;
    private readonly bool _prefetches;

    private static bool IsNextBatch(int place) => (place & (Batch - 1)) == 0;

    // A separate method, so that the loop that handles events stays small enough to be compiled in one piece.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Prefetch()
    {
        var stages = _tables is null ? ValueStages : MemberStages;
        for (var stage = 0; stage < stages; stage++)
        {
            foreach (ref readonly var key in _queue.Open.TakeForPrefetch(stage, Batch + (stages - stage) * Stride))
            {
                Prefetch(key, stage);
            }
        }
    }

    private void Prefetch(in EventKey key, int stage)
    {
        if (stage == 0)
        {
            _queue.Prefetch(key);
            CacheLine.Fetch(ref _nodeArray[key.Target]);
            return;
        }

        var node = _nodeArray[key.Target];
        if (stage == 1)
        {
            CacheLine.FetchObject(node, ValueLines);
            if (key.IsMessage && _queue.MessageOf(key).Message.Updates.Source is { } packet)
            {
                CacheLine.FetchObject(packet, PacketLines);
            }
        }
        else if (node.Swim is { } swim)
        {
            PrefetchMembership(swim, stage);
        }
    }

    private static void PrefetchMembership(SwimMembership swim, int stage)
    {
        if (stage == 2)
        {
            CacheLine.FetchObject(swim, MembershipLines);
            return;
        }

        var updates = swim.QueuedUpdates;
        if (stage == 3)
        {
            CacheLine.FetchObject(swim.Roster, PartLines);
            if (updates is not null)
            {
                CacheLine.FetchObject(updates, PartLines);
            }
        }
        else if (updates is not null)
        {
            CacheLine.FetchAll(updates.NextEntries);
        }
    }

    private void FetchPing(int node)
    {
        if (node < _pings.Length)
        {
            CacheLine.FetchAll(_pings.AsSpan(node, 1));
        }
    }

    // Nodes whose timer is inactive are not read: prefetching them would only evict useful memory from the cache.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Prefetch(FixedDelayQueue queue)
    {
        for (var place = 2 * Stride; place < 2 * Stride + Batch; place++)
        {
            CacheLine.Fetch(in queue.PeekAt(place + RingStride));
            if (queue.PeekAt(place).Target is var node && queue.IsTimerActive(node))
            {
                CacheLine.Fetch(ref _nodeArray[node]);
                FetchPing(node);
            }
        }

        for (var place = Stride; place < Stride + Batch; place++)
        {
            if (queue.PeekAt(place).Target is var node && queue.IsTimerActive(node))
            {
                CacheLine.FetchObject(_nodeArray[node], _nodeLines, _tables is null ? 0 : TableLines);
            }
        }
    }
}
