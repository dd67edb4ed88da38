using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Handling of alive updates: memberlist's aliveNode, with the same checks in the same order.</content>
public sealed partial class SwimMembership
{
    private void HandleAlive<TEffects>(in Turn<TEffects> turn, NodeId sender, in MemberUpdate alive)
        where TEffects : struct, IEffects
    {
        if (alive.Subject == _self && IsLeaving)
        {
            return;
        }

        if (!alive.Versions.IsValid || alive.Meta.Bytes > _options.MaxMetaBytes)
        {
            Refuse(turn, sender);
            return;
        }

        var isKnown = _table.TryFind(alive.Subject, out var member);
        if (!isKnown && !TryAddMember(turn, sender, alive, out member))
        {
            return;
        }

        var isReplaced = false;
        if (isKnown && member.Address != alive.Address)
        {
            isReplaced = CanChangeAddress(member, turn.Now);
            if (!isReplaced)
            {
                turn.Report(NodeEvent.Of(
                    NodeEventKind.Upkeep, Rule.AliveConflict, alive.Subject, alive.Incarnation.Number, sender));
                return;
            }
        }

        if (alive.Subject == _self)
        {
            HandleOwnAlive(turn, sender, alive, member);
        }
        else if (alive.Incarnation > member.Incarnation || isReplaced)
        {
            Revive(turn, alive, member, isKnown);
        }
    }

    // A new member is added as dead since the start of the run, so that every announcement except incarnation 0 is
    // newer.
    private bool TryAddMember<TEffects>(in Turn<TEffects> turn, NodeId sender, in MemberUpdate alive, out Member member)
        where TEffects : struct, IEffects
    {
        member = new Member(alive.Subject, MemberState.Dead, Incarnation.Zero, Instant.Zero)
        {
            Address = alive.Address,
        };
        if (alive.Incarnation == Incarnation.Zero && _options.RejectIncarnationZero)
        {
            return false;
        }

        if (_options.ConfirmNewMembers && sender != alive.Subject)
        {
            AddUnverified(turn, alive);
            return false;
        }

        _table.Add(member);
        if (!_order.HasRoomFor(ProbePlaceCount))
        {
            _order.Begin(turn.Draw(DrawPurpose.ProbePlacement, (ulong)alive.Subject.Index + 1).Next(),
                ProbePlaceCount);
        }

        return true;
    }

    // A name may return with another address if its member left, or if it has been dead for long enough.
    private bool CanChangeAddress(in Member member, Instant now) => member.State switch
    {
        MemberState.Left => true,
        MemberState.Dead => _options.DeadNodeReclaimTime > TimeSpan.Zero
            && now - member.Since > _options.DeadNodeReclaimTime,
        _ => false,
    };

    private void Revive<TEffects>(in Turn<TEffects> turn, in MemberUpdate alive, in Member before, bool isKnown)
        where TEffects : struct, IEffects
    {
        RemoveSuspicion(alive.Subject);
        if (before.IsGone)
        {
            _optional?.Failed.Remove(alive.Subject);
        }

        _table.Set(before with
        {
            State = MemberState.Alive,
            Incarnation = alive.Incarnation,
            Since = before.State == MemberState.Alive ? before.Since : turn.Now,
            Address = alive.Address,
            Meta = alive.Meta,
            Versions = alive.Versions,
        });
        var rule = before.State switch
        {
            MemberState.Alive => Rule.AliveAccepted,
            MemberState.Suspect => Rule.AliveClearsSuspect,
            _ => isKnown ? Rule.AliveRevives : Rule.AliveJoined,
        };
        turn.Report(NodeEvent.OfBelief(rule, alive, before.Meta == alive.Meta ? 0 : 1));
        Spread(turn, alive);
    }
}
