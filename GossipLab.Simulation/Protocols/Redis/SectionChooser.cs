using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>Chooses the members that a ping or a pong tells of.</summary>
internal static class SectionChooser
{
    private const int MinSections = 3;
    private const int MaxDrawsAtOnce = 64;

    /// <summary>Returns random members without <c>fail?</c>, and then all with it.</summary>
    public static GossipSection[] Choose(LinkState[] links, MemberTable members, int second, Rng rng)
    {
        var wanted = Math.Max(0, Math.Min(Math.Max(MinSections, members.Count / 10), members.Count - 2));
        var suspects = members.CountOf(MemberState.Suspect);
        var sections = new GossipSection[wanted + suspects];
        var count = 0;
        _ = LinkState.Preload(links);
        Span<byte> isChosen = stackalloc byte[members.PlaceCount];
        Span<ulong> places = stackalloc ulong[Math.Min(wanted, MaxDrawsAtOnce)];
        for (var drawsLeft = 3 * wanted; drawsLeft > 0 && count < wanted; drawsLeft -= places.Length)
        {
            places = places[..Math.Min(places.Length, Math.Min(drawsLeft, wanted - count))];
            rng.FillBelow(members.PlaceCount, places);
            count += AddNew(links, places, isChosen, second, sections.AsSpan(count));
        }

        var total = count + suspects;
        for (var place = -1; count < total; count++)
        {
            place = LinkState.Find(links, place + 1, LinkFlags.Suspected);
            sections[count] = GossipSection.Of(place, links[place], second);
        }

        return total == sections.Length ? sections : sections[..total];
    }

    // Returns the number of sections that it has added.
    [MethodImpl(MethodImplOptions.NoInlining)] // Alone, the loop keeps all its values in registers.
    private static int AddNew(
        LinkState[] links, ReadOnlySpan<ulong> places, Span<byte> isChosen, int second, Span<GossipSection> sections)
    {
        var count = 0;
        foreach (var drawn in places)
        {
            var place = (int)drawn;
            var link = links[place];
            if (link.ExistsWithout(LinkFlags.Suspected))
            {
                // The next section overwrites a repeated one. The processor could not predict a branch here.
                sections[count] = GossipSection.Of(place, link, second);
                count += 1 - isChosen[place];
                isChosen[place] = 1;
            }
        }

        return count;
    }
}
