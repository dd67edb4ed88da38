using System.Numerics;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Push/pull exchanges of the full state (memberlist), and reconnects to failed members (Serf).</content>
public sealed partial class SwimMembership
{
    private const int MaxMembersAtBaseInterval = 32;

    // The token of the first timer, which only marks the random phase. No exchange takes place.
    private const uint BeforeFirstSync = 1;

    private Instant _nextSync;
    private Instant _nextReconnect;

    /// <summary>
    /// Returns the factor by which the interval between push/pull exchanges grows: 1 up to 32 members, then 1 more with
    /// each doubling of the cluster.
    /// </summary>
    internal static int SyncIntervalFactor(int members) =>
        members <= MaxMembersAtBaseInterval ? 1 : BitOperations.Log2((uint)members - 1) - 3;

    private TimeSpan SyncDelay => new(_options.SyncInterval.Ticks * SyncIntervalFactor(ClusterSize));

    // The first exchange takes place after a random part of an interval plus a whole interval (memberlist's
    // pushPullTrigger). The length of the whole interval depends on the members that are known when it starts, so that
    // a joining node does not use the interval of a single-node cluster.
    private void StartSync<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (_options.StaggerSync)
        {
            _nextSync = turn.Now + Phase(turn, TimerKind.SyncTick, SyncDelay);
            turn.After(_nextSync - turn.Now, Timer.Of(TimerKind.SyncTick));
            return;
        }

        var phase = Phase(turn, TimerKind.SyncTick, _options.SyncInterval);
        _nextSync = turn.Now + phase + SyncDelay;
        turn.After(phase, Timer.Of(TimerKind.SyncTick, BeforeFirstSync));
    }

    private void TickSync<TEffects>(in Turn<TEffects> turn, uint token)
        where TEffects : struct, IEffects
    {
        _nextSync = turn.Now + SyncDelay;
        turn.After(SyncDelay, Timer.Of(TimerKind.SyncTick));
        if (token == BeforeFirstSync)
        {
            return;
        }

        Span<NodeId> peer = stackalloc NodeId[1];
        if (PickPeers(turn, PeerUse.Sync, _self, peer) > 0)
        {
            turn.Send(peer[0], Message.SyncRequest(_table.AllRecords(_self), joins: false));
        }
    }

    // Serf's reconnect. memberlist alone never contacts dead members again, so a partition would last forever.
    private void TickReconnect<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        _nextReconnect = turn.Now + _options.ReconnectInterval;
        turn.After(_options.ReconnectInterval, Timer.Of(TimerKind.ReconnectTick));
        _optional?.Failed.RemoveFailedBefore(turn.Now - _options.ReconnectTimeout);
        if (_optional is not { Failed.Count: > 0 } optional || IsLeaving)
        {
            return;
        }

        if (!Neighbors.IsEmpty)
        {
            ReconnectToNeighbor(turn);
            return;
        }

        // The probability is the number of failed members divided by the number of live members. All live nodes
        // together therefore try each failed member about once per interval.
        var rng = turn.Draw(DrawPurpose.Reconnect);
        var live = CountOf(MemberState.Alive) + CountOf(MemberState.Suspect);
        if (rng.Below(live) < optional.Failed.Count)
        {
            Reconnect(turn, optional.Failed[rng.Below(optional.Failed.Count)]);
        }
    }

    private void Reconnect<TEffects>(in Turn<TEffects> turn, NodeId failed)
        where TEffects : struct, IEffects
    {
        _optional?.Contacts?.NoteOtherRequest();
        turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.ReconnectTried, failed));
        turn.Send(failed, Message.SyncRequest(_table.AllRecords(_self), joins: true));
    }

    private void RetryConnect<TEffects>(in Turn<TEffects> turn, in Timer timer)
        where TEffects : struct, IEffects =>
        turn.Send(timer.Subject, Message.SyncRequest(_table.AllRecords(_self), joins: timer.Token % 2 == 1));

    private void HandleSyncRequest<TEffects>(in Turn<TEffects> turn, NodeId from, in Message request)
        where TEffects : struct, IEffects
    {
        // The answer contains the state before the merge, so a joining node does not find itself in it.
        turn.Send(from, Message.SyncReply(_table.AllRecords(_self), request.Flag));
        TryMerge(turn, from, request.Updates, out _);
    }

    private void HandleSyncReply<TEffects>(in Turn<TEffects> turn, NodeId from, in Message reply)
        where TEffects : struct, IEffects
    {
        if (TryMerge(turn, from, reply.Updates, out var isBlocked) && reply.Flag && !isBlocked)
        {
            _optional?.Join.Stop();
            _optional?.Contacts?.NoteAnswer(_table, from, turn.Now);
        }
    }

    private bool TryMerge<TEffects>(
        in Turn<TEffects> turn, NodeId from, in MemberUpdates records, out bool isBlocked)
        where TEffects : struct, IEffects
    {
        isBlocked = false;
        if (records.Count > _options.MaxMembers || !_table.AreVersionsCompatible(records))
        {
            Refuse(turn, from);
            return false;
        }

        for (var cursor = 0; _table.TryNextRecord(records, ref cursor, out var record);)
        {
            if (IsJoining && IsHeldElsewhere(record) && record.State != MemberState.Left)
            {
                isBlocked = true;
                BlockJoin(turn, from, record);
                if (record.State == MemberState.Alive)
                {
                    continue; // There is nothing to refute.
                }
            }

            // A death reported by another node only starts a suspicion here, so that the subject can refute. The
            // suspicion counts as the node's own, because the sender only repeats what others told it.
            HandleUpdate(turn, from, record.State switch
            {
                MemberState.Suspect or MemberState.Dead => MemberUpdate.Suspect(
                    record.Subject, record.Incarnation, record.Subject == _self ? from : _self),
                MemberState.Left => MemberUpdate.Dead(record.Subject, record.Incarnation, record.Subject),
                _ => record,
            });
        }

        turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.SyncMerged, from, records.Count));
        return true;
    }
}
