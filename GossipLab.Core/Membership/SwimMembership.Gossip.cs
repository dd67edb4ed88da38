using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>
/// Sending of membership updates: piggybacked on pings, acks, nacks and ping requests, and in separate packets at
/// gossip ticks.
/// </content>
public sealed partial class SwimMembership
{
    private Instant _firstGossip;
    private Instant _nextGossip;

    private bool HasUpdates => _rumors is { Count: > 0 };

    private int RumorLimit => RumorQueue.LimitFor(_options.RetransmitMultiplier, ClusterSize);

    /// <summary>Calls a function for each queued update; see <see cref="RumorQueue.ForEachUpdateNumber"/>.</summary>
    internal void ForEachUpdateNumber(Action<int> see) => _rumors?.ForEachUpdateNumber(see);

    private void Spread<TEffects>(in Turn<TEffects> turn, in MemberUpdate update)
        where TEffects : struct, IEffects
    {
        Rumors.Add(update);
        ScheduleGossipTick(turn);
        CheckLeaveSpread(turn);
    }

    // Ticks have a constant interval since the start of the node. A timer is only requested while there are updates to
    // send; other ticks would do nothing.
    private void ScheduleGossipTick<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (_nextGossip != Instant.Max || !HasUpdates || _options.GossipInterval == TimeSpan.Zero)
        {
            return;
        }

        var since = turn.Now - _firstGossip;
        ScheduleGossipTick(turn, since < TimeSpan.Zero
            ? -since : new TimeSpan(_options.GossipInterval.Ticks - since.Ticks % _options.GossipInterval.Ticks));
    }

    private void ScheduleGossipTick<TEffects>(in Turn<TEffects> turn, TimeSpan delay)
        where TEffects : struct, IEffects
    {
        _nextGossip = turn.Now + delay;
        turn.After(delay, Timer.Of(TimerKind.GossipTick));
    }

    private void TickGossip<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        var isOnTime = turn.Now == _nextGossip;
        _nextGossip = Instant.Max;
        if (!HasUpdates)
        {
            return;
        }

        Span<NodeId> targets = stackalloc NodeId[_options.GossipNodes];
        SendGossip(turn, targets[..PickPeers(turn, PeerUse.Gossip, _self, targets)]);
        if (isOnTime && HasUpdates)
        {
            ScheduleGossipTick(turn, _options.GossipInterval);
        }
        else
        {
            ScheduleGossipTick(turn);
        }
    }

    private void SendGossip<TEffects>(in Turn<TEffects> turn, ReadOnlySpan<NodeId> targets)
        where TEffects : struct, IEffects
    {
        while (!targets.IsEmpty)
        {
            var packets = IsLeaving ? 1 : targets.Length; // The end of a leave is noticed between two packets.
            var updates = TakeUpdates(
                turn, MessageSize.MaxPacketBytes - MessageSize.CompoundHeaderBytes, ref packets);
            if (updates.Count == 0)
            {
                break;
            }

            var message = Message.Gossip(updates);
            foreach (var target in targets[..packets])
            {
                turn.Send(target, message);
            }

            targets = targets[packets..];
        }
    }

    private void SendWithUpdates<TEffects>(in Turn<TEffects> turn, NodeId to, in Message message)
        where TEffects : struct, IEffects
    {
        if (!HasUpdates)
        {
            turn.Send(to, message);
            return;
        }

        var budget = MessageSize.MaxPacketBytes - MessageSize.CompoundHeaderBytes
            - MessageSize.CompoundPartBytes - MessageSize.Of(message, _self);
        var packets = 1;
        turn.Send(to, message.WithUpdates(TakeUpdates(turn, budget, ref packets)));
    }

    private MemberUpdates TakeUpdates<TEffects>(in Turn<TEffects> turn, int budget, ref int packets)
        where TEffects : struct, IEffects
    {
        var updates = Rumors.Take(MessageSize.CompoundPartBytes, budget, RumorLimit, ref packets);
        CheckLeaveSpread(turn);
        return updates;
    }
}
