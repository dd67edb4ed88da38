using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;
using GossipLab.Core.Simulation.Engine.Tables;

namespace GossipLab.Core.Simulation;

/// <content>
/// The hot path: an event that is due becomes a turn of a node, and the messages and timers of that turn go back into
/// the queue.
/// </content>
[SkipLocalsInit] // A turn has many small structs, and clearing them first takes a tenth of its time.
public sealed partial class SimulatedCluster
{
    private const long TidyInterval = 1_000_000;

    private readonly EventQueue _queue;
    private FixedDelayQueue[] _queues = [];
    private readonly MessageStore _messages;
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

    private void Report(int node, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.ValueChanged)
        {
            Census.Change(new NodeId(node), _nodes.ProcessOf(node).Store);
            _counters.ValuesAccepted += what.Rule == Rule.ValueSet ? 0 : 1;
            FindQueue(TimerKind.ValueTick)?.SetTimerActive(node, isActive: true);
        }
        else if (what.Rule == Rule.ProbeAcked)
        {
            FindQueue(TimerKind.ProbeTimeout)?.SetTimerActive(node, isActive: false);
        }
        else if (what.Kind == NodeEventKind.ValueIgnored)
        {
            _counters.ValuesIgnored++;
        }
        else if (what.Rule == Rule.LeaveSpread)
        {
            EndAfterLeaving(_nodes[node]);
        }

        if (_stopsAtChange && what.Kind is NodeEventKind.ValueChanged or NodeEventKind.BeliefChanged)
        {
            _stopAfter = -1;
        }

        _latest = ++_lastEvent;
        if (_observers.Length > 0)
        {
            NotifyReported(node, what);
        }
    }

    // Removes all events and all faults of machines.
    private void ResetEngine()
    {
        _queues = QueuesFor(_scenario.Node);
        Array.ForEach(_queues, queue => _queueOfKind[(int)queue.Kind] = queue);
        _valueTicks = _skipsTimers && _skipsEvents ? FindQueue(TimerKind.ValueTick) : null;

        // More nodes cause more events per millisecond, so the slots are shorter: 16, 4 or 1 ms.
        _queue.Reset(_scenario.Nodes switch { <= 2_000 => 14, <= 20_000 => 12, _ => 10 }, _queues);
        _messages.Clear();
        _nodes.ResetMachines();
    }

    private KeyedRandom RandomOf(int node) => KeyedRandom.OfNode(_randomKey, node);

    private void Expire(in ScheduledEvent due)
    {
        if (_nodes.UndisturbedLifeOf(due.Target) == due.Life)
        {
            Fire(due);
            return;
        }

        Handle(due);
    }

    private void Arrive(in ScheduledEvent due)
    {
        ref readonly var envelope = ref _messages[due.Place];
        if (envelope.IsRemoved)
        {
            _messages.Free(due.Place);
        }
        else if (_nodes.UndisturbedLifeOf(due.Target) >= 0 && !envelope.WasProcessed && _toHold.Count == 0
            && (Network.IsOpen || Network.Obstacle(new NodeId(due.Source), new NodeId(due.Target)) is null))
        {
            Deliver(due);
        }
        else
        {
            Handle(due);
        }
    }

    // Handles an event at a node that may be down, paused or slow, or whose messages may meet a partition or a cut
    // link.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void Handle(in ScheduledEvent due)
    {
        var node = _nodes[due.Target];
        if (node.IsPaused && node.IsUp)
        {
            KeepForLater(node, due);
        }
        else if (due.IsMessage)
        {
            Arrive(node, due);
        }
        else if (node.IsUp && due.Life == node.Life)
        {
            Fire(due);
        }
    }

    private void Start(NodeId node, ReadOnlySpan<NodeId> known, bool together)
    {
        _mayHaveUpdates.Remove(node.Index);
        var effects = new SimulationEffects(this, node.Index);
        var turn = new Turn<SimulationEffects>(node, Now, RandomOf(node.Index), ref effects);
        _nodes.ProcessOf(node.Index).Start(turn, known, together);
        NoteWhetherValueTicks(node.Index);
    }

    private void Fire(in ScheduledEvent due)
    {
        if (SkipsAnsweredPings)
        {
            SettlePings(due);
        }

        var (node, cause, timer) = (due.Target, due.Cause, due.Timer);
        if (timer.Kind == TimerKind.GossipTick)
        {
            _mayHaveUpdates.Remove(node);
        }

        (_causeKind, _cause, _timer, _latest) = (CauseKind.Timer, cause, timer.Kind, cause);
        _counters.TimersFired++;
        (_attempts, _answerFlight) = ((int)(timer.Token / 2), 0);
        var effects = new SimulationEffects(this, node);
        var turn = new Turn<SimulationEffects>(new NodeId(node), Now, RandomOf(node), ref effects);
        _nodes.ProcessOf(node).Fire(turn, timer);
        if (timer.Kind == TimerKind.ValueTick && !_nodes.ProcessOf(node).IsSpreading)
        {
            NoteWhetherValueTicks(node);
        }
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
    private bool IsRedundantPush(in ScheduledEvent due, in MessageStore.Envelope envelope) => _ignoresKnownPushes
        && envelope.Message.Kind == MessageKind.Push && Census.Knows(due.Target, envelope.Message.Value);

    // Whether the receiver has already received all updates of the message. Gossip messages have no other effect.
    private bool HasOnlyKnownUpdates(int to, in Message message) => message.Kind == MessageKind.Gossip
        && message.Updates.Source is PacketUpdates packet && _tables?.HasHeard(to, packet) == true;

    private void Deliver(in ScheduledEvent due)
    {
        Deliver(due, _messages[due.Place]);
        _messages.Free(due.Place);
    }

    private void Deliver(in ScheduledEvent due, in MessageStore.Envelope envelope)
    {
        (_causeKind, _cause, _timer) = (CauseKind.Message, due.Cause, default);
        _counters.Delivered++;
        _latest = ++_lastEvent;
        if (_messageObservers.Length > 0)
        {
            NotifyArrived(due);
        }

        _cause = _latest;
        if (IsRedundantPush(due, envelope))
        {
            Report(due.Target, GossipNode.KnownPushEvent(new NodeId(due.Source), envelope.Message.Value));
            return;
        }

        var updates = envelope.Message.Updates;
        if (HasOnlyKnownUpdates(due.Target, envelope.Message))
        {
            Recycle(updates);
            return;
        }

        if (SkipsAnsweredPings)
        {
            SettlePings(due);
        }

        _answerFlight = envelope.Message.Kind == MessageKind.Ping ? envelope.FlightId + 1 : 0;
        var effects = new SimulationEffects(this, due.Target);
        var turn = new Turn<SimulationEffects>(new NodeId(due.Target), Now, RandomOf(due.Target), ref effects);
        _nodes.ProcessOf(due.Target).Receive(turn, new NodeId(due.Source), envelope.Message);
        Recycle(updates);
    }

    // Separate methods, so that a cluster without observers does not pay for them.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void NotifySent(in Flight way, in Message message)
    {
        var stamp = StampOfLatest(way.From);
        foreach (var observer in _messageObservers)
        {
            observer.OnSent(stamp, way, message);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void NotifyArrived(in ScheduledEvent due)
    {
        var stamp = StampOfLatest(new NodeId(due.Target));
        var way = FlightOf(due);
        foreach (var observer in _messageObservers)
        {
            observer.OnArrived(stamp, way, _messages[due.Place].Message);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void NotifyReported(int node, in NodeEvent what)
    {
        var stamp = StampOfLatest(new NodeId(node));
        foreach (var observer in _observers)
        {
            observer.OnReported(stamp, what);
        }
    }

    private TraceStamp Stamp(NodeId node)
    {
        _latest = ++_lastEvent;
        return StampOfLatest(node);
    }

    private TraceStamp StampOfLatest(NodeId node) => new(_latest, Now, node, _causeKind, _cause, _timer);

    /// <summary>The effects of one turn of a simulated node; they go straight into the cluster's event queue.</summary>
    private struct SimulationEffects(SimulatedCluster cluster, int node) : IEffects
    {
        private int _sent;

        public void Send(NodeId to, in Message message) => cluster.Send(node, to, message, _sent++);

        public readonly void After(TimeSpan delay, in Timer timer) => cluster.Schedule(node, delay, timer);

        public readonly void Report(in NodeEvent what) => cluster.Report(node, what);
    }
}
