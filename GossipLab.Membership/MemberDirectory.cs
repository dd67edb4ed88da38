using System.Collections.Immutable;
using System.Net;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <summary>The members as the program sees them, and their changes.</summary>
internal sealed class MemberDirectory
{
    private readonly string _self;
    private volatile ImmutableSortedDictionary<string, GossipMember> _members =
        ImmutableSortedDictionary.Create<string, GossipMember>(StringComparer.Ordinal);

    /// <param name="self">The name of the member itself.</param>
    /// <param name="dropped">Called with each change that a reader loses.</param>
    /// <param name="isVirtual">Whether the member runs in virtual time.</param>
    public MemberDirectory(string self, Action dropped, bool isVirtual)
    {
        _self = self;
        Changes = new Subscriptions<GossipMemberChange>(dropped, (_, _) =>
            Present().Prepend(new GossipMemberChange(GossipMemberChangeKind.Reset, _members[self])), isVirtual);
    }

    public IReadOnlyDictionary<string, GossipMember> Members => _members;

    public Subscriptions<GossipMemberChange> Changes { get; }

    /// <summary>Returns a join for each member that is alive or suspected.</summary>
    public IEnumerable<GossipMemberChange> Present() =>
        _members.Values.Where(member => member.State is MemberState.Alive or MemberState.Suspect)
            .Select(member => new GossipMemberChange(GossipMemberChangeKind.Joined, member));

    public void AddSelf(GossipMember self) => Publish(new GossipMemberChange(GossipMemberChangeKind.Joined, self));

    public void Take(Accusation accusation) => Changes.Publish(new GossipMemberChange(
        accusation.State == MemberState.Dead
            ? GossipMemberChangeKind.SelfDeclaredDead : GossipMemberChangeKind.SelfSuspected,
        _members[_self], accusation.Accuser));

    public void Take(HostEvent what, MemberlistHost host)
    {
        if (what.Kind != NodeEventKind.BeliefChanged || what.Subject is null || KindOf(what) is not { } kind)
        {
            return;
        }

        var listed = kind == GossipMemberChangeKind.Removed ? null : host.Find(what.Subject);
        var member = listed is null ? _members.GetValueOrDefault(what.Subject) : ToMember(listed);
        if (member is not null)
        {
            var accuser = kind is GossipMemberChangeKind.Suspected or GossipMemberChangeKind.Failed ? what.From : null;
            Publish(new GossipMemberChange(kind, member with { State = what.State }, accuser));
        }
    }

    private void Publish(GossipMemberChange change) => Changes.Publish(change, () => _members =
        change.Kind == GossipMemberChangeKind.Removed
            ? _members.Remove(change.Member.Name) : _members.SetItem(change.Member.Name, change.Member));

    private static GossipMemberChangeKind? KindOf(HostEvent what) => what.Rule switch
    {
        Rule.MemberReaped => GossipMemberChangeKind.Removed,
        Rule.AliveJoined or Rule.AliveRevives => GossipMemberChangeKind.Joined,
        Rule.AliveClearsSuspect => GossipMemberChangeKind.Recovered,
        Rule.AliveAccepted => what.Value == 0 ? null : GossipMemberChangeKind.Updated, // 1 if the tags changed.
        _ => what.State switch
        {
            MemberState.Suspect => GossipMemberChangeKind.Suspected,
            MemberState.Left => GossipMemberChangeKind.Left,
            _ => GossipMemberChangeKind.Failed,
        },
    };

    private static GossipMember ToMember(ListedMember listed) => new(
        listed.Name, new IPEndPoint(new IPAddress(listed.Address.Span), listed.Port), listed.State,
        SerfTags.Read(listed.Meta).DistinctBy(tag => tag.Name).ToDictionary(tag => tag.Name, tag => tag.Value));
}
