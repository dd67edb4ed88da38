using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>The members that a node lists, for the parts of its host that send messages outside of SWIM.</summary>
/// <param name="swim">The membership of the node.</param>
/// <param name="translator">Converts the records of the membership.</param>
/// <param name="transport">Sends the messages.</param>
/// <param name="random">Chooses members.</param>
internal sealed class ClusterPeers(
    SwimMembership swim, MemberlistTranslator translator, IMemberlistTransport transport, Rng random)
{
    private Rng _random = random;

    /// <summary>The present settings of the protocol.</summary>
    public MembershipOptions Options => swim.Options;

    /// <summary>Number of alive and suspected members, the node itself included.</summary>
    public int LiveCount => swim.CountOf(MemberState.Alive) + swim.CountOf(MemberState.Suspect);

    /// <summary>Whether the node is the whole cluster: no other member is live, and none has failed.</summary>
    public bool IsOnlyMember => LiveCount <= 1 && swim.FailedCount == 0;

    /// <summary>The record of the node itself.</summary>
    public ListedMember Self => Find(AddressBook.Self)!; // It is listed from the start on.

    /// <summary>Returns a listed member; null if there is none.</summary>
    public ListedMember? Find(NodeId id) =>
        swim.TryFind(id, out var member) ? translator.ToListed(member.ToUpdate(AddressBook.Self)) : null;

    /// <summary>Returns up to a given number of other live members, chosen at random.</summary>
    public List<ListedMember> Pick(int count)
    {
        var roster = swim.Roster;
        var live = Enumerable.Range(0, roster.PlaceCount).Select(place => roster[place])
            .Where(id => id != AddressBook.Self && roster.IsLive(id)).ToList();
        var picked = new List<ListedMember>();
        while (picked.Count < count && live.Count > 0)
        {
            var place = _random.Below(live.Count);
            picked.Add(Find(live[place])!); // It is live.
            live[place] = live[^1];
            live.RemoveAt(live.Count - 1);
        }

        return picked;
    }

    /// <summary>Returns a random number for a query.</summary>
    public uint NextId() => (uint)_random.Below(int.MaxValue);

    /// <summary>Sends messages to a member.</summary>
    public void Send(ListedMember to, IReadOnlyList<MemberlistMessage> messages) => Send(SourceOf(to), messages);

    /// <summary>Sends messages to an address that a message named.</summary>
    public void Send(MemberSource to, IReadOnlyList<MemberlistMessage> messages)
    {
        if (messages.Count > 0 && MemberlistTranslator.ToText(to.Address, to.Port) is { } address)
        {
            transport.Send(address, messages);
        }
    }

    /// <summary>Returns the name and the address of a member.</summary>
    public static MemberSource SourceOf(ListedMember member) => new(member.Name, member.Address, member.Port);
}
