using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Handling of dead and left members: memberlist's deadNode, and the removal of old records.</content>
public sealed partial class SwimMembership
{
    private void HandleDead<TEffects>(in Turn<TEffects> turn, in MemberUpdate heard)
        where TEffects : struct, IEffects
    {
        if (_table.StateOf(heard.Subject, out var incarnation) is null or MemberState.Dead or MemberState.Left
            || heard.Incarnation < incarnation)
        {
            return;
        }

        if (heard.Subject == _self && !IsLeaving)
        {
            Refute(turn, heard.Incarnation, heard.From);
            return;
        }

        // If a member announces its own death, it left. The state in the message is ignored.
        _table.TryFind(heard.Subject, out var member);
        var dead = MemberUpdate.Dead(heard.Subject, heard.Incarnation, heard.From);
        DeclareDead(turn, dead, member, dead.State == MemberState.Left ? Rule.LeftAccepted : Rule.DeadAccepted);
    }

    private void DeclareDead<TEffects>(in Turn<TEffects> turn, in MemberUpdate dead, in Member member, Rule rule)
        where TEffects : struct, IEffects
    {
        var lasted = turn.Now - (RemoveSuspicion(dead.Subject) ?? turn.Now);
        _table.Set(member with { State = dead.State, Incarnation = dead.Incarnation, Since = turn.Now });
        if (dead.State == MemberState.Dead && _options.ReconnectInterval > TimeSpan.Zero)
        {
            Optional.Failed.Add(dead.Subject, turn.Now);
        }

        _optional?.Contacts?.NoteLoss();
        turn.Report(NodeEvent.OfBelief(rule, dead, Microseconds(lasted)));
        Spread(turn, dead);
    }

    // Called at the end of every pass through the probe order (memberlist's resetNodes): removes members that have been
    // dead or left for long, and starts a new order.
    private void ResetOrder<TEffects>(in Turn<TEffects> turn, Instant? reapBefore = null)
        where TEffects : struct, IEffects
    {
        if (CountOf(MemberState.Dead) + CountOf(MemberState.Left) > 0)
        {
            var reaped = new List<Member>();
            _table.Reap(reapBefore ?? turn.Now - _options.GossipToTheDeadTime, _self, reaped);
            foreach (var member in reaped)
            {
                _optional?.Contacts?.NoteLoss(); // It may have answered while it was leaving.
                turn.Report(NodeEvent.OfBelief(Rule.MemberReaped, member.ToUpdate(_self)));
            }
        }

        _order.Begin(turn.Draw(DrawPurpose.ProbeOrder).Next(), ProbePlaceCount);
    }
}
