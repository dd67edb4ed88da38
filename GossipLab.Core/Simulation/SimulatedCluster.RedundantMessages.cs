using System.Runtime.CompilerServices;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;
using GossipLab.Core.Simulation.Engine.Tables;

namespace GossipLab.Core.Simulation;

/// <content>
/// Messages that tell their receiver nothing new: pushes of the value that it holds, and gossip whose updates it has
/// already received. Most messages are of this kind while news spreads. They only change the counters, so they are not
/// queued if no observer could notice. Before anything could change that (a command, a node that forgets what it
/// received, or a read of the counters or of the messages in flight), those still on their way are added to the queue.
/// Their arrival times are drawn only then: a draw depends on its key, not on when it is made.
/// </content>
public sealed partial class SimulatedCluster
{
    private readonly RedundantMessages _redundant;

    // The redundant messages that are not in the counters yet.
    private long _uncountedPushes;
    private long _uncountedGossip;
    private long _uncountedGossipBytes;

    // The value that all these pushes carry.
    private VersionedValue _redundantValue;

    // The census's SpreadingVersion for that value; 0 for none. Versions repeat after a restore.
    private int _redundantVersion;

    private bool _ignoresKnownPushes;
    private bool _skipsKnownPushes;

    // Whether events without effect may be skipped, because no observer uses the numbers of events.
    private bool _skipsEvents;

    // Whether TrySkipPush would skip every push of the spreading value to a node without faults that holds it.
    private bool SkipsAllKnownPushes => _skipsKnownPushes && Network is { IsCalm: true, HasMaxDelay: true }
        && !_hasMovedNodes && Census.SpreadingVersion == _redundantVersion;

    private void ChooseWhatToSkip(EngineOptimizations switches)
    {
        _ignoresKnownPushes = switches.SkipRedundant && GossipNode.IgnoresKnownPushes(_scenario.Node);
        _skipsKnownPushes = _ignoresKnownPushes && _observers.Length == 0 && !switches.OverTheWire;
        _skipsEvents = switches.SkipRedundant && !switches.OverTheWire
            && _observers.All(static observer => !observer.UsesEventNumbers);
    }

    /// <summary>Counts a push without queueing it, if its receiver holds the value and will get it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TrySkipPush(int sender, NodeId to, in VersionedValue value, int placeInTurn)
    {
        if (!Census.Knows(to.Index, value) || !_skipsKnownPushes || !WillArrive(sender, to, placeInTurn))
        {
            return false;
        }

        if (Census.SpreadingVersion != _redundantVersion)
        {
            SettleRedundant();
            (_redundantValue, _redundantVersion) = (value, Census.SpreadingVersion);
        }

        SkipPush(sender, to, placeInTurn);
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SkipPush(int sender, NodeId to, int placeInTurn)
    {
        _uncountedPushes++;
        AddRedundant(sender, to, placeInTurn);
    }

    /// <summary>Counts gossip without queueing it, if its receiver has all its updates and will get it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool TrySkipGossip(int sender, NodeId to, in Message gossip, int placeInTurn)
    {
        if (!_skipsEvents || gossip.Updates.Source is not PacketUpdates packet || _tables is not { } tables
            || !tables.HasHeard(to.Index, packet) || !WillArrive(sender, to, placeInTurn))
        {
            return false;
        }

        _uncountedGossip++;
        _uncountedGossipBytes += MessageSize.OfGossip(packet.Count, packet.Bytes);
        AddRedundant(sender, to, placeInTurn).Packet = packet;
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool WillArrive(int sender, NodeId to, int placeInTurn) =>
        Network.HasMaxDelay && !_hasMovedNodes && _nodes.UndisturbedLifeOf(to.Index) >= 0
        && (Network.IsCalm || !Network.IsLostAtRandom(new NodeId(sender), to, Now, placeInTurn));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref RedundantMessages.Entry AddRedundant(int sender, NodeId to, int placeInTurn)
    {
        ref var sent = ref _redundant.Add(Network.LatestSendThatArrived(Now), _recyclesUpdates);
        sent.SentAt = Now;
        sent.FlightId = ++_lastFlight;
        sent.Ordinal = ++_lastOrdinal;
        sent.Source = sender;
        sent.Target = to.Index;
        sent.PlaceInTurn = placeInTurn;
        return ref sent;
    }

    private void SettleRedundant() => SettleRedundant(Now);

    /// <summary>Counts the messages, and adds those to the queue that have not arrived.</summary>
    /// <param name="now">All events due up to this time have been handled.</param>
    private void SettleRedundant(Instant now)
    {
        if (_redundant.IsEmpty)
        {
            return;
        }

        var (pushes, gossip) = (_uncountedPushes, _uncountedGossip);
        _counters.CountSent(MessageKind.Push, pushes * MessageSize.Of(Message.Push(_redundantValue), default), pushes);
        _counters.CountSent(MessageKind.Gossip, _uncountedGossipBytes, gossip);
        _lastEvent += pushes + gossip;
        _uncountedPushes = _uncountedGossip = _uncountedGossipBytes = 0;
        while (!_redundant.IsEmpty)
        {
            var message = _redundant.RemoveFirst();
            if (TryQueue(message, now))
            {
                (pushes, gossip) = message.Packet is null ? (pushes - 1, gossip) : (pushes, gossip - 1);
            }
        }

        // Each arrival is an event. A node also reports that it ignored a push.
        _counters.Delivered += pushes + gossip;
        _counters.ValuesIgnored += pushes;
        _lastEvent += 2 * pushes + gossip;
    }

    private bool TryQueue(in RedundantMessages.Entry sent, Instant now)
    {
        var message = sent.Packet is null ? Message.Push(_redundantValue) : Message.Gossip(new(sent.Packet));
        var due = sent.SentAt + Network.DelayWhenCalm(
            new NodeId(sent.Source), new NodeId(sent.Target), sent.SentAt, sent.PlaceInTurn, message.Kind);
        if (due <= now)
        {
            Recycle(message.Updates);
            return false;
        }

        _queue.Add(new ScheduledEvent(due.Microseconds, sent.Target, sent.Source, sent.Ordinal)
        {
            Place = _messages.Add(sent.FlightId, sent.SentAt, message),
        });
        return true;
    }
}
