using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Start of the periodic timers, joining and leaving (memberlist's Join and Leave).</content>
public sealed partial class SwimMembership
{
    /// <summary>Whether the node is joining and waits for an answer of a contact.</summary>
    public bool IsJoining => _optional is { } optional && optional.Join.IsTrying;

    /// <summary>Returns whether the node asks a contact to join, for the first time or again.</summary>
    internal bool IsAsking(NodeId contact) => _optional is { } optional
        && (optional.Join.Has(contact) || (optional.Contacts?.Has(contact) is true && !_table.IsLive(contact)));

    /// <summary>Why a contact refuses the joining node; null if none does.</summary>
    public NameConflict? NameConflict => _optional?.Join.Conflict;

    /// <summary>
    /// Whether the node has announced that it is leaving. It still answers messages until the process ends.
    /// </summary>
    public bool IsLeaving { get; private set; }

    /// <summary>
    /// Whether the process may end: the leave announcement was sent often enough, or its time is over.
    /// </summary>
    public bool HasLeft { get; private set; }

    /// <summary>Asks a contact to join the cluster. All contacts are asked in turn until one answers.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="contact">A member of the cluster.</param>
    /// <param name="address">
    /// The address of a contact whose name is unknown, so that its number is not that of a member.
    /// </param>
    public void Join<TEffects>(in Turn<TEffects> turn, NodeId contact, NodeAddress address = default)
        where TEffects : struct, IEffects
    {
        if (contact == _self || !_table.IsInRange(contact) || !Optional.Join.TryAdd(contact))
        {
            // The contact is invalid or was already added.
            return;
        }

        Optional.Contacts?.Add(contact, address);
        Optional.Join.Begin();
        SendJoinRequest(turn, contact);
    }

    /// <summary>Leaves the cluster on purpose, so that other members do not consider the node failed.</summary>
    /// <param name="turn">The turn.</param>
    public void Leave<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (IsLeaving)
        {
            return;
        }

        IsLeaving = true;
        _optional?.Join.Stop();
        turn.After(_options.LeaveTimeout, Timer.Of(TimerKind.LeaveTimeout));
        HandleDead(turn, MemberUpdate.Dead(_self, Incarnation, _self));
        if (CountOf(MemberState.Alive) + CountOf(MemberState.Suspect) == 0)
        {
            FinishLeave(turn);
        }
    }

    /// <summary>Returns the metadata of a member in any state; null if the node does not list it.</summary>
    internal MemberMeta? MetaOf(NodeId id) => _table.TryFind(id, out var member) ? member.Meta : null;

    /// <summary>Changes the metadata of the node and announces it (memberlist's UpdateNode).</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="meta">The new metadata; not longer than <see cref="MembershipOptions.MaxMetaBytes"/>.</param>
    public void Announce<TEffects>(in Turn<TEffects> turn, MemberMeta meta)
        where TEffects : struct, IEffects
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(meta.Bytes, _options.MaxMetaBytes, nameof(meta));
        if (IsLeaving || Incarnation.Next == Incarnation)
        {
            return;
        }

        Incarnation = Incarnation.Next;
        _table.TryFind(_self, out var self);
        self = self with { Incarnation = Incarnation, Meta = meta };
        _table.Set(self);
        turn.Report(NodeEvent.OfBelief(Rule.AliveAccepted, self.ToUpdate(_self), value: 1));
        Spread(turn, self.ToUpdate(_self));
    }

    // Each node has a random phase. In memberlist, the probe and gossip tickers start when the node is created, so that
    // nodes that were started together tick together. This is deliberately different here.
    private void StartTimers<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (_options.GossipInterval > TimeSpan.Zero)
        {
            _firstGossip = turn.Now + Phase(turn, TimerKind.GossipTick, _options.GossipInterval);
        }

        var probe = Phase(turn, TimerKind.ProbeTick, _options.ProbeInterval);
        _nextProbe = turn.Now + probe;
        turn.After(probe, Timer.Of(TimerKind.ProbeTick));
        if (_options.SyncInterval > TimeSpan.Zero)
        {
            StartSync(turn);
        }

        if (_options.ReconnectInterval > TimeSpan.Zero)
        {
            var reconnect = Phase(turn, TimerKind.ReconnectTick, _options.ReconnectInterval);
            _nextReconnect = turn.Now + reconnect;
            turn.After(reconnect, Timer.Of(TimerKind.ReconnectTick));
        }
    }

    private static TimeSpan Phase<TEffects>(in Turn<TEffects> turn, TimerKind kind, TimeSpan interval)
        where TEffects : struct, IEffects
    {
        var rng = turn.Draw(DrawPurpose.TimerPhase, (ulong)kind + 1);
        return TimeSpan.FromMicroseconds(rng.Below(Microseconds(interval)));
    }

    private void RetryJoin<TEffects>(in Turn<TEffects> turn, uint token)
        where TEffects : struct, IEffects
    {
        if (IsJoining && token == Optional.Join.Token)
        {
            SendJoinRequest(turn, Optional.Join.Next(turn.Now, _options.Rejoin ? KnownContacts.MaxPause : null));
        }
    }

    private void SendJoinRequest<TEffects>(in Turn<TEffects> turn, NodeId contact)
        where TEffects : struct, IEffects
    {
        AskToJoin(turn, contact);
        turn.After(Optional.Join.Delay, Timer.Of(TimerKind.JoinRetry, Optional.Join.Token));
    }

    private void AskToJoin<TEffects>(in Turn<TEffects> turn, NodeId contact)
        where TEffects : struct, IEffects
    {
        turn.Report(NodeEvent.Of(NodeEventKind.Self, Rule.JoinTried, contact));
        turn.Send(contact, Message.SyncRequest(_table.AllRecords(_self), joins: true));
    }

    private bool IsHeldElsewhere(in MemberUpdate record) =>
        record.Subject == _self && record.Address != Address && record.Address != default;

    // The contact's record does not say since when it holds, so the time is estimated from the node's own settings.
    private void BlockJoin<TEffects>(in Turn<TEffects> turn, NodeId contact, in MemberUpdate record)
        where TEffects : struct, IEffects
    {
        ref var join = ref Optional.Join;
        var isDead = record.State == MemberState.Dead;
        if (join.Conflict is { } known && known.IsDead == isDead)
        {
            join.Conflict = known with { Contact = contact, Address = record.Address };
            return;
        }

        join.Conflict = new NameConflict(
            contact, record.Address, isDead, turn.Now + (isDead ? TimeSpan.Zero : UsualDetectionTime) + HoldTime);
        turn.Report(NodeEvent.Of(NodeEventKind.Self, Rule.JoinBlocked, contact, from: contact));
    }

    // A dead member keeps its address until the name may be reclaimed, or until its record is removed.
    private TimeSpan HoldTime => _options.DeadNodeReclaimTime > TimeSpan.Zero
        && _options.DeadNodeReclaimTime < _options.GossipToTheDeadTime
            ? _options.DeadNodeReclaimTime : _options.GossipToTheDeadTime;

    private TimeSpan UsualDetectionTime =>
        _options.ProbeInterval + _options.SuspicionTime(_table.Count, confirmations: _table.Count);

    private void CheckLeaveSpread<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (IsLeaving && _rumors?.Holds(_self) is not true)
        {
            FinishLeave(turn);
        }
    }

    private void FinishLeave<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (!HasLeft)
        {
            HasLeft = true;
            turn.Report(NodeEvent.Of(NodeEventKind.Self, Rule.LeaveSpread, _self));
        }
    }
}
