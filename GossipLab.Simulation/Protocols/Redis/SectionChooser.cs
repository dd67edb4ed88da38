using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>Chooses the members that a ping or a pong tells of.</summary>
internal static class SectionChooser
{
    private const int MinSections = 3;

    /// <summary>Returns random members without <c>fail?</c>, and then all with it.</summary>
    public static GossipSection[] Choose(LinkState[] links, MemberTable members, Rng rng)
    {
        var wanted = Math.Max(0, Math.Min(Math.Max(MinSections, members.Count / 10), members.Count - 2));
        var suspects = members.CountOf(MemberState.Suspect);
        var sections = new GossipSection[wanted + suspects];
        var places = members.PlaceCount;
        var count = 0;
        _ = LinkState.Preload(links);
        Span<bool> isChosen = stackalloc bool[places];
        for (var draw = 0; draw < 3 * wanted && count < wanted; draw++)
        {
            var place = rng.Below(places);
            if (links[place].ExistsWithout(LinkFlags.Suspected) && !isChosen[place])
            {
                isChosen[place] = true;
                sections[count++] = new GossipSection(place, links[place]);
            }
        }

        var total = count + suspects;
        for (var place = 0; count < total; place++)
        {
            if (links[place].HasAny(LinkFlags.Suspected))
            {
                sections[count++] = new GossipSection(place, links[place]);
            }
        }

        return total == sections.Length ? sections : sections[..total];
    }
}
