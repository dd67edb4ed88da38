namespace GossipLab.Simulation.Protocols.Redis;

/// <summary>Reads the gossip sections about known members that nobody doubts, which are nearly all.</summary>
internal static class SectionReader
{
    /// <summary>Takes the pongs of sections, up to the first one that needs more than that.</summary>
    /// <returns>The index of that section; the number of sections if there is none.</returns>
    public static int TakeRoutine(LinkState[] links, GossipSection[] sections, int start)
    {
        for (var index = start; index < sections.Length; index++)
        {
            var section = sections[index];
            if (section.IsFailing || (uint)section.Place >= (uint)links.Length)
            {
                return index;
            }

            ref var link = ref links[section.Place];
            if (link.ExistsWithout(LinkFlags.Reported | LinkFlags.Waiting))
            {
                link.RaisePong(section.Link.PongSecond);
            }
            else if (!link.ExistsWithout(LinkFlags.Reported))
            {
                return index;
            }
        }

        return sections.Length;
    }
}
