using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>
/// The hot path: an event that is due becomes a turn of a node, and the messages and timers of that turn go back into
/// the queue.
/// </content>
[SkipLocalsInit] // A turn has many small structs, and clearing them first takes a tenth of its time.
public sealed partial class SimulatedCluster
{
    private const long TidyInterval = 1_000_000;

    private EventQueue _queue;
    private FixedDelayQueue[] _queues;
    private NodeArray _nodeArray = new();
    private readonly WireRoundTrip? _wire;
    private readonly bool _skipsTimers;
    private bool _recyclesUpdates;
    private ulong _randomKey;
    private long _tidyAt = TidyInterval;
    private CauseKind _causeKind = CauseKind.Start;
    private long _cause;
    private TimerKind _timer;

    // Number of earlier attempts to open the connection that the current turn opens again.
    private int _attempts;

    // The last event of the current turn; before its first event, the event that caused the turn.
    private long _latest;

    internal void Report(int node, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.ValueChanged)
        {
            Census.Change(new NodeId(node), _nodeArray[node].Store);
            _counters.ValuesAccepted += what.Rule == Rule.ValueSet ? 0 : 1;
        }
        else if (what.Kind == NodeEventKind.ValueIgnored)
        {
            _counters.ValuesIgnored++;
        }
        else if (what.Rule == Rule.LeaveSpread)
        {
            EndAfterLeaving(_nodes[node]);
        }

        _latest = ++_lastEvent;
        if (_observers.Length > 0)
        {
            ShowReported(node, what);
        }
    }

    // More nodes cause more events per millisecond, so the slots are shorter: 16, 4 or 1 ms.
    private EventQueue NewQueue() => new(
        _scenario.Nodes switch { <= 2_000 => 14, <= 20_000 => 12, _ => 10 }, _queues);

    private KeyedRandom RandomOf(int node) => KeyedRandom.OfNode(_randomKey, node);

    private void HandleNext(long due)
    {
        Now = new Instant(due);
        if (due >= _tidyAt)
        {
            Tidy();
        }

        if (_queue.QueueOfFirst(due) is { } queue)
        {
            FireNext(queue);
            return;
        }

        if (_prefetches && IsNextBatch(_queue.Open.Place))
        {
            Prefetch();
        }

        var key = _queue.TakeFirst();
        if (key.IsMessage)
        {
            Arrive(key, _queue.MessageOf(key));
        }
        else
        {
            ref var waiting = ref _queue.TimerOf(key);
            if (waiting.Timer.Kind != TimerKind.Suspicion || IsTimerActive(key, waiting))
            {
                Fire(key, waiting.Life, waiting.Cause, waiting.Timer);
            }
        }

        _queue.Free(key);
    }

    private void Tidy()
    {
        // At whole seconds, so that the result does not depend on which events were queued.
        var second = Now.Microseconds - Now.Microseconds % TidyInterval;
        _tidyAt = second + TidyInterval;
        _tables?.Tidy(new Instant(second));
        DropOldUpdates();
        ChooseWhetherToPrefetch();
        if (_queue.TimerCount > _maxTimers)
        {
            DropStaleTimers();
        }
    }

    private void Fire(in EventKey key, int life, long cause, in Timer timer)
    {
        if (_nodeArray.UndisturbedLifeOf(key.Target) == life)
        {
            Fire(key, cause, timer);
            return;
        }

        Handle(key, new WaitingTimer { Cause = cause, Life = life, Timer = timer });
    }

    private void Arrive(in EventKey key, in FlyingMessage flying)
    {
        if (_nodeArray.UndisturbedLifeOf(key.Target) >= 0 && !flying.WasProcessed && _removedMessages.Count == 0
            && _toHold.Count == 0
            && (Network.IsOpen || Network.Obstacle(new NodeId(key.Source), new NodeId(key.Target)) is null))
        {
            Deliver(key, flying);
            return;
        }

        Handle(key, flying);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Handle(in EventKey key, in WaitingTimer waiting)
    {
        var due = waiting.ToEvent(key);
        Handle(ref due);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Handle(in EventKey key, in FlyingMessage flying)
    {
        var due = flying.ToEvent(key);
        if (_removedMessages.Count == 0 || !_removedMessages.Remove((due.FlightId, due.Due)))
        {
            Handle(ref due);
        }
    }

    // Handles an event at a node that may be down, paused or slow, or whose messages may meet a partition or a cut
    // link.
    private void Handle(ref ScheduledEvent due)
    {
        var node = _nodes[due.Target];
        if (node.IsPaused && node.IsUp)
        {
            KeepForLater(node, due);
        }
        else if (due.IsMessage)
        {
            Arrive(node, ref due);
        }
        else if (node.IsUp && due.Life == node.Life)
        {
            Fire(due.Key, due.Cause, due.Timer);
        }
    }

    private void Start(SimulatedNode node, ReadOnlySpan<NodeId> known, bool together)
    {
        _mayHaveUpdates.Remove(node.Id.Index);
        foreach (var queue in _queues)
        {
            queue.SetTimerActive(node.Id.Index, heeds: true);
        }

        var effects = new SimulationEffects(this, node.Id.Index);
        var turn = new Turn<SimulationEffects>(node.Id, Now, RandomOf(node.Id.Index), ref effects);
        node.Process.Start(turn, known, together);
    }

    private void Fire(in EventKey key, long cause, in Timer timer)
    {
        if (_pings.Length > 0)
        {
            SettlePings(key);
        }

        var node = key.Target;
        if (timer.Kind == TimerKind.GossipTick)
        {
            _mayHaveUpdates.Remove(node);
        }

        (_causeKind, _cause, _timer, _latest) = (CauseKind.Timer, cause, timer.Kind, cause);
        _counters.TimersFired++;
        (_attempts, _answerFlight) = ((int)(timer.Token / 2), 0);
        var effects = new SimulationEffects(this, node);
        var turn = new Turn<SimulationEffects>(new NodeId(node), Now, RandomOf(node), ref effects);
        _nodeArray[node].Fire(turn, timer);
    }

    // Observers may keep messages, and duplicates share their updates; in both cases the memory is not reused.
    private void Recycle(in MemberUpdates updates)
    {
        if (_recyclesUpdates && updates.Count > 0)
        {
            updates.Recycle();
        }
    }

    // Whether the receiver already holds the pushed value. What it would report is then known without a turn.
    private bool IsRedundantPush(in EventKey key, in FlyingMessage flying) => _ignoresKnownPushes
        && flying.Message.Kind == MessageKind.Push && Census.Knows(key.Target, flying.Message.Value);

    // Whether the receiver has already received all updates of the message. Gossip messages have no other effect.
    private bool HasOnlyKnownUpdates(NodeId from, NodeId to, in Message message) => message.Kind == MessageKind.Gossip
        && _tables is { } tables && tables.HasHeard(to.Index, from, message.Updates);

    private void Deliver(in EventKey key, in FlyingMessage flying)
    {
        (_causeKind, _cause, _timer) = (CauseKind.Message, flying.Cause, default);
        _counters.Delivered++;
        _latest = ++_lastEvent;
        if (_messageObservers.Length > 0)
        {
            ShowArrived(key, flying);
        }

        _cause = _latest;
        if (IsRedundantPush(key, flying))
        {
            Report(key.Target, GossipNode.KnownPushEvent(new NodeId(key.Source), flying.Message.Value));
            return;
        }

        var updates = flying.Message.Updates;
        if (HasOnlyKnownUpdates(new NodeId(key.Source), new NodeId(key.Target), flying.Message))
        {
            Recycle(updates);
            return;
        }

        if (_pings.Length > 0)
        {
            SettlePings(key);
        }

        _answerFlight = flying.Message.Kind == MessageKind.Ping ? flying.FlightId + 1 : 0;
        var effects = new SimulationEffects(this, key.Target);
        var turn = new Turn<SimulationEffects>(new NodeId(key.Target), Now, RandomOf(key.Target), ref effects);
        _nodeArray[key.Target].Receive(turn, new NodeId(key.Source), flying.Message);
        Recycle(updates);
    }
}
