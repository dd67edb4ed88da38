using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>
/// Quiet time: all nodes run and agree, and the network loses nothing. Until the next command, every ping is answered
/// in time and changes only its sender. So the order of probes does not matter: they leave the event queue, and each
/// node runs all its probes in one loop, with the usual rules. Other timers and messages are handled as always.
/// </content>
public sealed partial class SimulatedCluster
{
    private bool _skipsQuietTime;

    // Time of the last command or restore. A ping that was sent before it may have been lost.
    private Instant _changedAt;

    // Timers of a node with equal times fire in the order in which they were set. That order is kept if the probe tick
    // is the most frequent one.
    private void ChooseWhetherToSkipQuietTime(EngineOptimizations switches)
    {
        var membership = _scenario.Node.Membership;
        _skipsQuietTime = switches is { SkipQuietTime: true, SkipTimers: true } && SkipsAnsweredPings
            && IsRarer(_scenario.Node.Dissemination.Interval) && IsRarer(membership.SyncInterval)
            && IsRarer(membership.ReconnectInterval);

        bool IsRarer(TimeSpan interval) => interval == TimeSpan.Zero || interval > membership.ProbeInterval;
    }

    // Ends so early that no message of this time is still on its way when the run stops: their numbers are too low.
    private void RunThroughQuietTime()
    {
        var (interval, timeout) = (_scenario.Node.Membership.ProbeInterval, _scenario.Node.Membership.ProbeTimeout);
        var ticks = FindQueue(TimerKind.ProbeTick)!; // SWIM has one.

        // A message that opens a stream takes three times the latency.
        var isPossible = Network is { IsCalm: true, HasMaxDelay: true } && 3 * Network.MaxDelay < timeout
            && !_hasMovedNodes;
        for (var at = Now; isPossible && (at + interval + timeout).Microseconds <= _stopAfter; at += interval)
        {
            HandleUntil(at);
            if (at.Microseconds < _stopAfter && IsQuiet(ticks))
            {
                SkipProbes(ticks, new Instant(_stopAfter) - 3 * Network.MaxDelay);
                return;
            }

            isPossible = ticks.Count > 0;
        }
    }

    private void HandleUntil(Instant end)
    {
        var budget = int.MaxValue;
        HandleUntil(end.Microseconds, ref budget);
    }

    private bool IsQuiet(FixedDelayQueue ticks)
    {
        if (_tables is not { } tables || !tables.AreEqual(_nodes.Count) || _mayHaveUpdates.After(-1) >= 0
            || ticks.Count != _nodes.Count || _held.Count + _toHold.Count > 0)
        {
            return false;
        }

        for (var index = 0; index < _nodes.Count; index++)
        {
            PrefetchLaterNode(index);
            if (_nodes.UndisturbedLifeOf(ticks.PeekAt(index).Target) != ticks.PeekAt(index).Life
                || _nodes.ProcessOf(index).Swim?.OnlyProbesSince(_changedAt) != true)
            {
                return false;
            }
        }

        foreach (ref readonly var envelope in _messages.Places)
        {
            if (envelope.Message.Kind == MessageKind.PingRequest || !tables.IsKnownToAll(envelope.Message.Updates))
            {
                return false;
            }
        }

        return true;
    }

    private void SkipProbes(FixedDelayQueue ticks, Instant end)
    {
        ticks.PostponeUntilAfter(end.Microseconds);
        _queue.RefreshQueues();
        HandleUntil(end);
        Now = end;
        for (var node = 0; node < _nodes.Count; node++)
        {
            PrefetchLaterNode(node);
            SettlePing(node, end);
            RunProbes(node, end);
        }

        ticks.SetOrdinals(++_lastOrdinal);
        _queue.RefreshQueues();
    }

    private void RunProbes(int node, Instant end)
    {
        var (id, random) = (new NodeId(node), RandomOf(node));
        var swim = _nodes.ProcessOf(node).Swim!; // IsQuiet checked it.
        var effects = new QuietEffects(this, id);
        var tick = Timer.Of(TimerKind.ProbeTick);
        while (swim.NextProbe <= end)
        {
            var turn = new Turn<QuietEffects>(id, swim.NextProbe, random, ref effects);
            _counters.TimersFired++;
            effects.Pinged = NodeId.None;
            swim.Fire(turn, tick);
            if (effects.Pinged.IsValid)
            {
                var answer = Message.Ack(effects.Sequence);
                CountAnswer(effects.Pinged, answer);
                _counters.Delivered++;
                _counters.TimersSkipped++;
                _lastEvent++;
                swim.Receive(turn, effects.Pinged, answer);
                if (turn.Now + _scenario.Node.Membership.ProbeTimeout >= end)
                {
                    NoteSkippedTimeout(node, effects.Pinged, effects.Sequence, sentAt: turn.Now);
                }
            }
        }
    }

    // The effects of a probe in quiet time are only counted.
    private struct QuietEffects(SimulatedCluster cluster, NodeId node) : IEffects
    {
        public NodeId Pinged;
        public uint Sequence;

        public void Send(NodeId to, in Message message)
        {
            (Pinged, Sequence) = (to, message.Sequence);
            cluster._counters.CountSent(message.Kind, MessageSize.Of(message, node));
            cluster._lastEvent++;
            cluster.NextFlight(MessageKind.Ping);
        }

        public readonly void After(TimeSpan delay, in Timer timer)
        {
        }

        public readonly void Report(in NodeEvent what) => cluster._lastEvent++;
    }
}
