using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Handling of suspicions: memberlist's suspectNode, and the end of a suspicion.</content>
public sealed partial class SwimMembership
{
    private uint _lastSuspicionToken;

    private void HandleSuspect<TEffects>(in Turn<TEffects> turn, in MemberUpdate suspect)
        where TEffects : struct, IEffects
    {
        if (!_options.UseSuspicion)
        {
            // SWIM without suspicion (section 3) has only dead members, so a suspicion by another node counts as a
            // death.
            HandleDead(turn, suspect);
            return;
        }

        if (_table.StateOf(suspect.Subject, out var incarnation) is not { } state || suspect.Incarnation < incarnation)
        {
            return;
        }

        ref var running = ref _table.FindSuspicion(suspect.Subject);
        if (!Unsafe.IsNullRef(ref running))
        {
            Confirm(turn, ref running, suspect);
        }
        else if (state == MemberState.Alive && suspect.Subject == _self)
        {
            Refute(turn, suspect.Incarnation, suspect.From);
        }
        else if (state == MemberState.Alive)
        {
            Suspect(turn, suspect);
        }
    }

    private void Suspect<TEffects>(in Turn<TEffects> turn, in MemberUpdate suspect)
        where TEffects : struct, IEffects
    {
        _table.TryFind(suspect.Subject, out var member);
        _table.Set(member with { State = MemberState.Suspect, Incarnation = suspect.Incarnation, Since = turn.Now });
        var suspicion = new Suspicion(suspect.From, turn.Now, _options, ClusterSize) { Token = ++_lastSuspicionToken };
        _table.AddSuspicion(suspect.Subject, suspicion);
        var lasts = suspicion.Deadline(_options) - turn.Now;
        turn.Report(NodeEvent.OfBelief(Rule.SuspectAccepted, suspect, Microseconds(lasts)));
        turn.After(lasts, new Timer(TimerKind.Suspicion, suspicion.Token, suspect.Subject));
        Spread(turn, suspect);
    }

    // Lifeguard: each independent accuser shortens the suspicion, and only such accusations are forwarded.
    private void Confirm<TEffects>(in Turn<TEffects> turn, ref Suspicion suspicion, in MemberUpdate suspect)
        where TEffects : struct, IEffects
    {
        if (!suspicion.Confirm(suspect, ref _optional))
        {
            return;
        }

        suspicion.Token = ++_lastSuspicionToken;
        var left = suspicion.Deadline(_options) - turn.Now;
        if (left < TimeSpan.Zero)
        {
            left = TimeSpan.Zero;
        }

        turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.SuspectConfirmed, suspect.Subject, suspicion.Confirmations,
            suspect.From) with
        { State = MemberState.Suspect, Value = Microseconds(left) });
        turn.After(left, new Timer(TimerKind.Suspicion, suspicion.Token, suspect.Subject));
        Spread(turn, suspect);
    }

    /// <summary>Returns whether a suspicion timer is the latest one of a running suspicion.</summary>
    internal bool IsCurrent(in Timer timer) => FindSuspicion(timer.Subject)?.Token == timer.Token;

    private Suspicion? FindSuspicion(NodeId subject)
    {
        ref var running = ref _table.FindSuspicion(subject);
        return Unsafe.IsNullRef(ref running) ? null : running;
    }

    // Returns the start time of the suspicion, if there was one.
    private Instant? RemoveSuspicion(NodeId subject)
    {
        if (FindSuspicion(subject) is not { } suspicion)
        {
            return null;
        }

        suspicion.RemoveAccusers(subject, _optional);
        _table.RemoveSuspicion(subject);
        return suspicion.Started;
    }

    private void EndSuspicion<TEffects>(in Turn<TEffects> turn, in Timer timer)
        where TEffects : struct, IEffects
    {
        if (IsCurrent(timer) && _table.TryFind(timer.Subject, out var member))
        {
            var dead = MemberUpdate.Dead(timer.Subject, member.Incarnation, _self);
            DeclareDead(turn, dead, member, Rule.SuspicionTimeout);
        }
    }

    private static long Microseconds(TimeSpan span) => span.Ticks / TimeSpan.TicksPerMicrosecond;
}
