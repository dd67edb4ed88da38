using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Heartbeat;

/// <summary>
/// All-to-all heartbeat membership, for comparison with SWIM. Every node sends a heartbeat to every member at each
/// interval, and a member whose heartbeats are missing for a timeout is considered dead. Simple, but costs n times n
/// messages (SWIM section 1). Dead members also receive heartbeats, so that a partition heals. Nodes exchange their
/// member lists periodically, so that two members that joined at the same time learn about each other.
/// </summary>
/// <param name="context">What the node is given.</param>
public sealed class HeartbeatNode(NodeContext context) : FailureDetectorNode(context)
{
    // Separates the draw of the first round from those of other timers. It is part of trace hashes.
    private const ulong PhaseSalt = 12;

    private readonly MembershipOptions _options = context.Options.Membership;
    private JoinAttempts _join;
    private uint _sequence;

    private bool IsLeaving => StateOf(Self) == MemberState.Left;

    /// <inheritdoc/>
    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, known);
        var rng = turn.Draw(DrawPurpose.TimerPhase, PhaseSalt);
        var phase = TimeSpan.FromMicroseconds(rng.Below(_options.ProbeInterval.Ticks / TimeSpan.TicksPerMicrosecond));
        ScheduleRound(turn, phase, HeartbeatProtocol.Tick);
        ScheduleSync(turn);
    }

    /// <inheritdoc/>
    public override void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (!Members.IsInRange(from))
        {
            turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.MessageRefused, Self, from: from));
            return;
        }

        switch (message.Kind)
        {
            case var _ when message.Type == HeartbeatProtocol.Heartbeat: HandleHeartbeat(turn, from); break;
            case MessageKind.Gossip: HandleLeave(turn, from, message.Updates.Items); break;
            case MessageKind.SyncRequest:
                turn.Send(from, Message.SyncReply(Members.AllRecords(Self), joins: true));
                HandleMembers(turn, message.Updates.Items);
                break;
            case MessageKind.SyncReply:
                _join.Stop();
                HandleMembers(turn, message.Updates.Items);
                break;
        }
    }

    /// <inheritdoc/>
    public override void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        switch (timer.Kind)
        {
            case var kind when kind == HeartbeatProtocol.Tick.Kind: Tick(turn); break;
            case TimerKind.SyncTick: TickSync(turn); break;
            case TimerKind.ConnectRetry:
                turn.Send(timer.Subject, Message.SyncRequest(Members.AllRecords(Self), joins: timer.Token % 2 == 1));
                break;
            case TimerKind.JoinRetry when _join.IsTrying && timer.Token == _join.Token:
                SendJoinRequest(turn, _join.Next(turn.Now));
                break;
        }
    }

    /// <summary>Asks a contact for its members until one answers, or leaves and tells every member once.</summary>
    /// <inheritdoc/>
    public override void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is ClientRequest.Join(var contact) && contact != Self && Members.IsInRange(contact)
            && _join.TryAdd(contact))
        {
            _join.Begin();
            SendJoinRequest(turn, contact);
        }
        else if (request is ClientRequest.Leave && !IsLeaving)
        {
            Leave(turn);
        }
    }

    /// <inheritdoc/>
    public override MembershipView View() => base.View() with { IsJoining = _join.IsTrying, IsLeaving = IsLeaving };

    /// <inheritdoc/>
    public override void SyncState(StateSerializer state)
    {
        base.SyncState(state);
        _join.SyncState(state);
        _sequence = state.Sync(_sequence);
    }

    private void HandleHeartbeat(in Turn<DriverEffects> turn, NodeId from)
    {
        if (from == Self || Meet(turn, from, Incarnation.Zero.Next) || !TryFind(from, out var member))
        {
            return;
        }

        // Heartbeats that were in transit when the member left can arrive after its leave message.
        if (member.State != MemberState.Left || turn.Now - member.Since >= _options.SilenceTimeout)
        {
            ResetSilence(from, turn.Now);
            Believe(turn, from, MemberState.Alive, HeartbeatProtocol.Returned.Id, from);
        }
    }

    private void HandleLeave(in Turn<DriverEffects> turn, NodeId from, ReadOnlySpan<MemberUpdate> updates)
    {
        foreach (ref readonly var update in updates)
        {
            if (update.State == MemberState.Left && update.Subject == from && from != Self)
            {
                Believe(turn, from, MemberState.Left, Rule.LeftAccepted, from);
            }
        }
    }

    // An exchange only tells which members exist. Whether a member is alive is decided by its own heartbeats. Members
    // that the sender believes dead are added too: a member that receives no heartbeats and sends none would otherwise
    // stay unknown forever.
    private void HandleMembers(in Turn<DriverEffects> turn, ReadOnlySpan<MemberUpdate> records)
    {
        foreach (ref readonly var record in records)
        {
            if (record.State != MemberState.Left && Meet(turn, record.Subject, record.Incarnation)
                && record.State == MemberState.Dead)
            {
                Believe(turn, record.Subject, MemberState.Dead, Rule.DeadAccepted, record.From);
            }
        }
    }

    private void Tick(in Turn<DriverEffects> turn)
    {
        ScheduleRound(turn, _options.ProbeInterval, HeartbeatProtocol.Tick);
        var isLeaving = IsLeaving;
        var heartbeat = HeartbeatProtocol.Heartbeat.Create(sequence: isLeaving ? _sequence : ++_sequence);
        for (var place = 0; place < Members.PlaceCount; place++)
        {
            var id = new NodeId(place);
            if (id == Self || StateOf(id) is null or MemberState.Left)
            {
                continue;
            }

            if (SilenceOf(id, turn.Now) >= _options.SilenceTimeout)
            {
                Believe(turn, id, MemberState.Dead, HeartbeatProtocol.Missed.Id, Self);
            }

            if (!isLeaving)
            {
                turn.Send(id, heartbeat);
            }
        }
    }

    private void TickSync(in Turn<DriverEffects> turn)
    {
        ScheduleSync(turn);
        var rng = turn.Draw(DrawPurpose.SyncPeer);
        var peer = Members[rng.Below(Members.PlaceCount)];
        if (!IsLeaving && peer != Self && StateOf(peer) == MemberState.Alive)
        {
            turn.Send(peer, Message.SyncRequest(Members.AllRecords(Self), joins: false));
        }
    }

    private void ScheduleSync(in Turn<DriverEffects> turn)
    {
        if (_options.SyncInterval > TimeSpan.Zero)
        {
            turn.After(_options.SyncInterval, Timer.Of(TimerKind.SyncTick));
        }
    }

    private void SendJoinRequest(in Turn<DriverEffects> turn, NodeId contact)
    {
        turn.Report(NodeEvent.Of(NodeEventKind.Self, Rule.JoinTried, contact));
        turn.Send(contact, Message.SyncRequest(Members.AllRecords(Self), joins: true));
        turn.After(_join.Delay, Timer.Of(TimerKind.JoinRetry, _join.Token));
    }

    private void Leave(in Turn<DriverEffects> turn)
    {
        _join.Stop();
        Believe(turn, Self, MemberState.Left, Rule.LeftAccepted, Self);
        for (var place = 0; place < Members.PlaceCount; place++)
        {
            var id = new NodeId(place);
            if (StateOf(id) is not (null or MemberState.Left))
            {
                turn.Send(id, Message.Gossip(MemberUpdates.Of(MemberUpdate.Dead(Self, Incarnation, Self))));
            }
        }

        turn.Report(NodeEvent.Of(NodeEventKind.Self, Rule.LeaveSpread, Self));
    }
}
