using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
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
    // Redundant messages on their way, in the order in which they were sent.
    private readonly List<RedundantMessage> _redundant;

    // The updates of the gossip messages among them, in the same order.
    private readonly Queue<PacketUpdates> _redundantUpdates = [];

    // The value that all pushes among them carry.
    private VersionedValue _redundantValue;
    private int _redundantPushBytes;

    private bool _ignoresKnownPushes;
    private bool _skipsKnownPushes;
    private bool _skipsKnownGossip;

    private void ChooseWhatToSkip(EngineOptimizations switches)
    {
        _ignoresKnownPushes = switches.SkipRedundant && GossipNode.IgnoresKnownPushes(_scenario.Node);
        _skipsKnownPushes = _ignoresKnownPushes && _observers.Length == 0 && !switches.OverTheWire;
        _skipsKnownGossip = switches.SkipRedundant && !switches.OverTheWire
            && _observers.All(static observer => !observer.UsesEventNumbers);
    }

    /// <summary>Counts a message as sent without queueing it, if it cannot have any other effect.</summary>
    /// <returns>Whether the message was redundant and needs no further handling.</returns>
    private bool TrySkipRedundant(int sender, NodeId to, in Message message, int placeInTurn)
    {
        var from = new NodeId(sender);
        if (!IsRedundant(from, to, message) || Network.MaxDelay is not { } longest
            || _nodes.UndisturbedLifeOf(to.Index) < 0
            || (!Network.IsCalm && Network.IsLostAtRandom(from, to, Now, placeInTurn)))
        {
            return false;
        }

        if (_redundant.Count == _redundant.Capacity)
        {
            CountArrived(longest);
        }

        _latest = ++_lastEvent;
        _counters.CountSent(message.Kind, BytesOfRedundant(message, from));
        _redundant.Add(new RedundantMessage
        {
            SentAt = Now,
            FlightId = ++_lastFlight,
            Cause = _latest,
            Source = sender,
            Target = to.Index,
            Ordinal = ++_lastOrdinal,
            PlaceInTurn = placeInTurn,
            Kind = message.Kind,
        });
        if (message.Updates.Source is PacketUpdates packet)
        {
            _redundantUpdates.Enqueue(packet);
        }

        return true;
    }

    // Equal messages are sent to several members, so their size is computed once.
    private int BytesOfRedundant(in Message message, NodeId from)
    {
        if (message.Updates.Source is not PacketUpdates packet)
        {
            return _redundantPushBytes;
        }

        if (packet.GossipBytes == 0)
        {
            packet.GossipBytes = MessageSize.Of(message, from);
        }

        return packet.GossipBytes;
    }

    private bool IsRedundant(NodeId from, NodeId to, in Message message)
    {
        if (message.Kind == MessageKind.Gossip)
        {
            return _skipsKnownGossip && HasOnlyKnownUpdates(from, to, message);
        }

        if (message.Kind != MessageKind.Push || !_skipsKnownPushes || !Census.Knows(to.Index, message.Value))
        {
            return false;
        }

        if (message.Value != _redundantValue)
        {
            SettleRedundant();
            (_redundantValue, _redundantPushBytes) = (message.Value, MessageSize.Of(message, from));
        }

        return true;
    }

    // Counts the messages that must have arrived, because they were sent at least the maximum latency ago.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void CountArrived(TimeSpan longest)
    {
        var arrived = 0;
        foreach (ref readonly var message in CollectionsMarshal.AsSpan(_redundant))
        {
            if (message.SentAt + longest > Now)
            {
                break;
            }

            Count(message.Kind, message.Kind == MessageKind.Push ? null : _redundantUpdates.Dequeue());
            arrived++;
        }

        _redundant.RemoveRange(0, arrived);
        if (arrived < _redundant.Capacity / 2)
        {
            _redundant.EnsureCapacity(_redundant.Capacity * 2);
        }
    }

    private void SettleRedundant() => SettleRedundant(Now);

    /// <summary>Counts the messages that have arrived, and adds the others to the queue.</summary>
    /// <param name="now">All events due up to this time have been handled.</param>
    private void SettleRedundant(Instant now)
    {
        foreach (ref readonly var message in CollectionsMarshal.AsSpan(_redundant))
        {
            var (from, to) = (new NodeId(message.Source), new NodeId(message.Target));
            var due = message.SentAt
                + Network.DelayWhenCalm(from, to, message.SentAt, message.PlaceInTurn, message.Kind);
            var packet = message.Kind == MessageKind.Push ? null : _redundantUpdates.Dequeue();
            if (due <= now)
            {
                Count(message.Kind, packet);
            }
            else
            {
                var content = packet is null ? Message.Push(_redundantValue) : Message.Gossip(new(packet));
                _queue.Add(new ScheduledEvent(due.Microseconds, message.Target, message.Source, message.Ordinal)
                {
                    Cause = message.Cause,
                    Place = _messages.Add(message.FlightId, message.SentAt, content),
                });
            }
        }

        _redundant.Clear();
    }

    // The arrival is an event. A node also reports that it ignored a push.
    private void Count(MessageKind kind, PacketUpdates? packet)
    {
        var reports = kind == MessageKind.Push ? 1 : 0;
        _counters.Delivered++;
        _counters.ValuesIgnored += reports;
        _lastEvent += 1 + reports;
        if (_recyclesUpdates)
        {
            packet?.Recycle();
        }
    }
}
