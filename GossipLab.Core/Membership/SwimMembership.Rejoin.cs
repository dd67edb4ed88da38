using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Joining again after the first join; see <see cref="MembershipOptions.Rejoin"/>.</content>
public sealed partial class SwimMembership
{
    /// <summary>Asks a member that the node knew earlier to let it join. The request is not repeated.</summary>
    internal void AskFormerMember<TEffects>(in Turn<TEffects> turn, NodeId member)
        where TEffects : struct, IEffects
    {
        if (!IsLeaving)
        {
            Reconnect(turn, member);
        }
    }

    // Runs at each probe tick, so it needs no timer.
    private void AskMissingContact<TEffects>(in Turn<TEffects> turn, KnownContacts contacts)
        where TEffects : struct, IEffects
    {
        if (!IsJoining && !IsLeaving && contacts.TryTakeMissing(_table, turn.Now, out var contact))
        {
            AskToJoin(turn, contact);
        }
    }

    // After a quick restart the others still believe the node alive, so none of them asks it to join.
    private void AskUnknownSender<TEffects>(in Turn<TEffects> turn, KnownContacts contacts, NodeId sender)
        where TEffects : struct, IEffects
    {
        if (!_table.Contains(sender) && !IsLeaving && NameConflict is null && contacts.TryAskSender(turn.Now))
        {
            AskToJoin(turn, sender);
        }
    }
}
