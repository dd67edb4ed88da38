using System.Runtime.CompilerServices;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine.Tables;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Engine.Shortcuts;

/// <summary>
/// Messages that tell their receiver nothing new: pushes of the value that it holds, and gossip whose updates it has
/// already received. Most messages are of this kind while news spreads. They only change the counters, so they are not
/// queued if no observer could notice. Before anything could change that (a command, a node that forgets what it
/// received, or a read of the counters or of the messages in flight), those still on their way are added to the queue.
/// Their arrival times are drawn only then: a draw depends on its key, not on when it is made.
/// </summary>
[SkipLocalsInit]
internal sealed class RedundantMessages
{
    private readonly SimulatedCluster _cluster;
    private readonly EventQueue _queue;
    private readonly NodeArray _nodes;
    private readonly EventRecorder _recorder;
    private readonly MessageRouter _router;
    private readonly TableSharing _sharing;
    private readonly RedundantMessageRing _redundant;
    private readonly bool _ignoresKnownPushes;
    private readonly bool _skipsKnownPushes;
    private readonly bool _skipsGossip;

    // The redundant messages that are not in the counters yet.
    private long _uncountedPushes;
    private long _uncountedGossip;
    private long _uncountedGossipBytes;

    // The value that all these pushes carry.
    private VersionedValue _redundantValue;

    // The census's SpreadingVersion for that value; 0 for none. Versions repeat after a restore.
    private int _redundantVersion;

    /// <param name="cluster">The cluster.</param>
    /// <param name="sharing">The tables, which know what each node has received.</param>
    /// <param name="switches">The allowed shortcuts.</param>
    /// <param name="skipsEvents">Whether events may be counted later than they happen.</param>
    /// <param name="finished">The messages of a finished run, whose memory is taken over; or null.</param>
    public RedundantMessages(
        SimulatedCluster cluster, TableSharing sharing, EngineOptimizations switches, bool skipsEvents,
        RedundantMessages? finished)
    {
        _cluster = cluster;
        _queue = cluster.Queue;
        _nodes = cluster.Nodes;
        _recorder = cluster.Recorder;
        _router = cluster.Router;
        _sharing = sharing;
        _redundant = finished?._redundant ?? new();
        _ignoresKnownPushes = switches.SkipRedundant && GossipNode.IgnoresKnownPushes(cluster.Options.Node);
        _skipsKnownPushes = _ignoresKnownPushes && !_recorder.HasObservers && !switches.OverTheWire;
        _skipsGossip = skipsEvents;
    }

    /// <summary>Whether every push of the spreading value to a node without faults that holds it is skipped.</summary>
    public bool SkipsAllKnownPushes => _skipsKnownPushes && Network is { IsCalm: true, HasMaxDelay: true }
        && !_router.HasMovedNodes && Census.SpreadingVersion == _redundantVersion;

    private SimulatedNetwork Network => _cluster.Network;

    private ValueCensus Census => _cluster.Census;

    private Instant Now => _cluster.Now;

    /// <summary>Forgets all messages, after a restore.</summary>
    public void Clear()
    {
        _redundant.Clear();
        ResetUncounted();
        _redundantVersion = 0;
    }

    /// <summary>
    /// Handles a queued message without a turn if it tells its receiver nothing new. What a node reports about a known
    /// push is always the same, and gossip has no other effect than its updates.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkipTurn(in ScheduledEvent due, in Message message)
    {
        if (_ignoresKnownPushes && message.Kind == MessageKind.Push && Census.Knows(due.Target, message.Value))
        {
            _cluster.Report(due.Target, GossipNode.KnownPushEvent(new NodeId(due.Source), message.Value));
            return true;
        }

        return message.Kind == MessageKind.Gossip && message.Updates.Source is PacketUpdates packet
            && _sharing.Tables?.HasHeard(due.Target, packet) == true;
    }

    /// <summary>Counts a push without queueing it, if its receiver holds the value and will get it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkipPush(int sender, NodeId to, in VersionedValue value, int placeInTurn)
    {
        if (!Census.Knows(to.Index, value) || !_skipsKnownPushes || !WillArrive(sender, to, placeInTurn))
        {
            return false;
        }

        if (Census.SpreadingVersion != _redundantVersion)
        {
            Settle(Now);
            _redundantValue = value;
            _redundantVersion = Census.SpreadingVersion;
        }

        SkipPush(sender, to, placeInTurn);
        return true;
    }

    /// <summary>Counts a push that is known to be redundant and to arrive.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void SkipPush(int sender, NodeId to, int placeInTurn)
    {
        _uncountedPushes++;
        AddRedundant(sender, to, placeInTurn);
    }

    /// <summary>Counts gossip without queueing it, if its receiver has all its updates and will get it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TrySkipGossip(int sender, NodeId to, in Message gossip, int placeInTurn)
    {
        if (!_skipsGossip || gossip.Updates.Source is not PacketUpdates packet || _sharing.Tables is not { } tables
            || !tables.HasHeard(to.Index, packet) || !WillArrive(sender, to, placeInTurn))
        {
            return false;
        }

        _uncountedGossip++;
        _uncountedGossipBytes += MessageSize.OfGossip(packet.Count, packet.Bytes);
        AddRedundant(sender, to, placeInTurn).Packet = packet;
        return true;
    }

    /// <summary>Counts the messages, and adds those to the queue that have not arrived.</summary>
    /// <param name="now">All events due up to this time have been handled.</param>
    public void Settle(Instant now)
    {
        if (_redundant.IsEmpty)
        {
            return;
        }

        var pushes = _uncountedPushes;
        var gossip = _uncountedGossip;
        var pushBytes = MessageSize.Of(Message.Push(_redundantValue), default);
        _recorder.Counters.CountSent(MessageKind.Push, pushes * pushBytes, pushes);
        _recorder.Counters.CountSent(MessageKind.Gossip, _uncountedGossipBytes, gossip);
        _recorder.EventCount += pushes + gossip;
        ResetUncounted();
        while (!_redundant.IsEmpty)
        {
            var message = _redundant.RemoveFirst();
            if (!TryQueue(message, now))
            {
                continue;
            }

            if (message.Packet is null)
            {
                pushes--;
            }
            else
            {
                gossip--;
            }
        }

        // Each arrival is an event. A node also reports that it ignored a push.
        _recorder.Counters.Delivered += pushes + gossip;
        _recorder.Counters.ValuesIgnored += pushes;
        _recorder.EventCount += 2 * pushes + gossip;
    }

    private void ResetUncounted()
    {
        _uncountedPushes = 0;
        _uncountedGossip = 0;
        _uncountedGossipBytes = 0;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool WillArrive(int sender, NodeId to, int placeInTurn) =>
        Network.HasMaxDelay && !_router.HasMovedNodes && _nodes.UndisturbedLifeOf(to.Index) >= 0
        && (Network.IsCalm || !Network.IsLostAtRandom(new NodeId(sender), to, Now, placeInTurn));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ref RedundantMessageRing.Entry AddRedundant(int sender, NodeId to, int placeInTurn)
    {
        ref var sent = ref _redundant.Add(Network.LatestSendThatArrived(Now), _router.RecyclesUpdates);
        sent.SentAt = Now;
        sent.FlightId = ++_router.Flights.Last;
        sent.Ordinal = ++_queue.LastOrdinal;
        sent.Source = sender;
        sent.Target = to.Index;
        sent.PlaceInTurn = placeInTurn;
        return ref sent;
    }

    private bool TryQueue(in RedundantMessageRing.Entry sent, Instant now)
    {
        var message = sent.Packet is null ? Message.Push(_redundantValue) : Message.Gossip(new(sent.Packet));
        var due = sent.SentAt + Network.DelayWhenCalm(
            new NodeId(sent.Source), new NodeId(sent.Target), sent.SentAt, sent.PlaceInTurn, message.Kind);
        if (due <= now)
        {
            _router.Recycle(message.Updates);
            return false;
        }

        _queue.Add(new ScheduledEvent(due.Microseconds, sent.Target, sent.Source, sent.Ordinal)
        {
            Place = _router.Messages.Add(sent.FlightId, sent.SentAt, message),
        });
        return true;
    }
}
