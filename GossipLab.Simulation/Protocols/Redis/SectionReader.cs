using System.Runtime.CompilerServices;

namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>Reads the gossip sections about known members that nobody doubts, which are nearly all.</summary>
internal static class SectionReader
{
    /// <summary>Takes the pongs of sections, up to the first one that needs more than that.</summary>
    /// <returns>The index of that section; the number of sections if there is none.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)] // Alone, the loop keeps all its values in registers.
    public static int TakeRoutine(LinkState[] links, RedisGossip gossip, int start)
    {
        var sections = gossip.Sections;
        var second = gossip.Second;
        for (var index = start; index < sections.Length; index++)
        {
            var section = sections[index];
            if (section.IsFailing || section.Place >= links.Length)
            {
                return index;
            }

            ref var link = ref links[section.Place];
            if (!link.ExistsWithout(LinkFlags.Reported))
            {
                return index;
            }

            link.RaisePong(second - section.PongAge);
        }

        return sections.Length;
    }
}
