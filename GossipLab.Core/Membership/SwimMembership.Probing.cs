using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>
/// The probe of one member per interval: a direct ping, then helpers and a stream ping, then an accusation
/// (memberlist's probeNode). Any answer ends the probe.
/// </content>
public sealed partial class SwimMembership
{
    private ProbeOrder _order;
    private Probe _probe;
    private Instant _nextProbe;

    // Time until the direct ping of the running probe times out.
    private TimeSpan DirectTimeout =>
        _options.ScaleTimeoutWithHealth ? _probe.Health.Scale(_options.ProbeTimeout) : _options.ProbeTimeout;

    // Maximum duration of the whole running probe.
    private TimeSpan ProbeDuration => _probe.Health.Scale(_options.ProbeInterval);

    private void TickProbe<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        _nextProbe = turn.Now + _options.ProbeInterval;
        turn.After(_options.ProbeInterval, Timer.Of(TimerKind.ProbeTick));
        if (_options.Rejoin && _optional?.Contacts is { } contacts)
        {
            AskMissingContact(turn, contacts);
        }

        if (_probe.IsRunning)
        {
            _order.HasPendingTick = true;
        }
        else
        {
            ProbeNext(turn);
        }
    }

    private void ProbeNext<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (!_options.ProbeInTurn)
        {
            _order.Shuffle(turn.Draw(DrawPurpose.ProbeOrder).Next());
        }

        // Skipped members count as attempts, and so does the end of the order. After as many attempts as there are
        // members, the tick ends without a probe, as in memberlist. With 2 nodes, only 4 of 7 ticks start a probe.
        var attempts = Neighbors.IsEmpty ? _table.Count : Neighbors.Length + 1;
        for (var considered = 0; considered < attempts; considered++)
        {
            if (!_order.TryTake(_table, Neighbors, out var id))
            {
                ResetOrder(turn);
            }
            else if (id != _self && _table.TryFind(id, out var member) && !member.IsGone)
            {
                BeginProbe(turn, member);
                return;
            }
        }
    }

    private void BeginProbe<TEffects>(in Turn<TEffects> turn, in Member member)
        where TEffects : struct, IEffects
    {
        _probe.Begin(member, ++_sequence, turn.Now, _health);
        turn.Report(NodeEvent.Of(NodeEventKind.Probe, Rule.ProbeStarted, member.Id, _sequence));
        if (member.State != MemberState.Alive && _options.BuddySystem)
        {
            // Lifeguard's Buddy System: a ping of a suspect carries only the suspicion, so that the suspect learns of
            // it first.
            var suspicion = MemberUpdate.Suspect(member.Id, member.Incarnation, _self);
            turn.Send(member.Id, Message.PingSuspect(suspicion, _sequence));
        }
        else
        {
            SendWithUpdates(turn, member.Id, Message.Ping(member.Id, _sequence));
        }

        turn.After(DirectTimeout, new Timer(TimerKind.ProbeTimeout, _sequence, member.Id));
    }

    private void StartIndirectProbe<TEffects>(in Turn<TEffects> turn, uint sequence)
        where TEffects : struct, IEffects
    {
        if (_probe.Phase != ProbePhase.Direct || _probe.Sequence != sequence)
        {
            return;
        }

        var subject = _probe.Subject;
        if (!_table.TryFind(subject, out var now) || now.Address != _probe.Address)
        {
            // The member is no longer the one that was pinged. As in foca, there is no indirect probe if the probed
            // member disappears.
            FinishProbe(turn);
            return;
        }

        _probe.StartIndirect();
        AskHelpers(turn, subject);
        if (_options.UseStreamPing && _probe.CanUseStream)
        {
            turn.Send(subject, Message.StreamPing(subject, sequence));
        }

        turn.After(ProbeDuration - DirectTimeout, new Timer(TimerKind.ProbeDeadline, sequence, subject));
    }

    private void AskHelpers<TEffects>(in Turn<TEffects> turn, NodeId subject)
        where TEffects : struct, IEffects
    {
        Span<NodeId> helpers = stackalloc NodeId[_options.IndirectChecks];
        AskHelpers(turn, subject, helpers[..PickPeers(turn, PeerUse.Help, subject, helpers)]);
    }

    private void AskHelpers<TEffects>(in Turn<TEffects> turn, NodeId subject, ReadOnlySpan<NodeId> helpers)
        where TEffects : struct, IEffects
    {
        turn.Report(NodeEvent.Of(NodeEventKind.Probe, Rule.ProbeIndirect, subject, helpers.Length));
        foreach (var helper in helpers)
        {
            var wantsNack = _options.HealthAwareProbe
                && _table.TryFind(helper, out var member) && member.Versions.SendsNacks;
            _probe.AddHelper(helper, wantsNack);
            SendWithUpdates(turn, helper, Message.PingRequest(subject, _probe.Sequence, wantsNack));
        }
    }

    private void HandleAck<TEffects>(in Turn<TEffects> turn, NodeId from, uint sequence)
        where TEffects : struct, IEffects
    {
        if (_probe.IsRunning && _probe.Sequence == sequence)
        {
            Succeed(turn, Rule.ProbeAcked, from);
        }
        else if (!TryVerify(turn, from, sequence))
        {
            ForwardAck(turn, sequence);
        }

        if (_options.AccusersRaiseIncarnation)
        {
            ClearSuspect(turn, from);
        }
    }

    private void HandleNack<TEffects>(in Turn<TEffects> turn, NodeId from, uint sequence)
        where TEffects : struct, IEffects
    {
        if (_probe.IsRunning && _probe.Sequence == sequence && _probe.AddNack(from))
        {
            turn.Report(NodeEvent.Of(NodeEventKind.Probe, Rule.ProbeNacked, _probe.Subject, sequence, from));
        }
    }

    // A stream ack does not end the probe. As in memberlist, an ack that arrives before the deadline still counts.
    private void HandleStreamAck(NodeId from, uint sequence)
    {
        if (_probe.Phase == ProbePhase.Indirect && _probe.Sequence == sequence && _probe.Subject == from)
        {
            _probe.HasStreamAnswer = true;
        }
    }

    private void EndProbe<TEffects>(in Turn<TEffects> turn, uint sequence)
        where TEffects : struct, IEffects
    {
        if (_probe.Phase != ProbePhase.Indirect || _probe.Sequence != sequence)
        {
            return;
        }

        if (_probe.HasStreamAnswer)
        {
            Succeed(turn, Rule.ProbeStreamAcked, _probe.Subject);
            return;
        }

        var subject = _probe.Subject;
        turn.Report(NodeEvent.Of(NodeEventKind.Probe, Rule.ProbeFailed, subject, sequence));
        ChangeHealth(turn, _probe.NacksWanted > 0 ? _probe.NacksWanted - _probe.NacksHeard : 1);
        HandleSuspect(turn, MemberUpdate.Suspect(subject, _probe.Incarnation, _self));
        FinishProbe(turn);
    }

    private void Succeed<TEffects>(in Turn<TEffects> turn, Rule rule, NodeId from)
        where TEffects : struct, IEffects
    {
        turn.Report(NodeEvent.Of(NodeEventKind.Probe, rule, _probe.Subject, _probe.Sequence, from));
        ChangeHealth(turn, -1);
        FinishProbe(turn);
    }

    // Deliberately wrong behavior for AccusersRaiseIncarnation. Only the suspect knows which incarnations it has
    // announced, and it may announce further ones.
    private void ClearSuspect<TEffects>(in Turn<TEffects> turn, NodeId subject)
        where TEffects : struct, IEffects
    {
        if (_table.TryFind(subject, out var member) && member.State == MemberState.Suspect)
        {
            var madeUp = member with { State = MemberState.Alive, Incarnation = member.Incarnation.Next };
            HandleAlive(turn, _self, madeUp.ToUpdate(_self));
        }
    }

    private void FinishProbe<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        _probe.End();
        if (_order.HasPendingTick)
        {
            _order.HasPendingTick = false;
            ProbeNext(turn);
        }
    }
}
