using GossipLab.Core.Protocol;
using GossipLab.Simulation.Links;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Answers questions about the links that carry the whole messages of an author.</summary>
internal static class StrongLinks
{
    /// <summary>Returns whether a node sends the messages of an author to a peer.</summary>
    public static bool Leads(LinkCensus links, NodeId node, NodeId peer, NodeId author) =>
        links.StyleOf(node, peer, author) is { IsFaint: false };

    /// <summary>Counts the running nodes that have a message, or to which strong links lead from such a node.</summary>
    public static int CountReachable(ShownBroadcast shown, NodeId author)
    {
        var links = shown.Links;
        List<NodeId> reached = [.. HoldersOf(shown)];
        var known = reached.ToHashSet();
        for (var next = 0; next < reached.Count; next++)
        {
            var node = reached[next];
            foreach (var (peer, _) in links.Of(node))
            {
                if (!known.Contains(peer) && links.IsRunning(peer) && Leads(links, node, peer, author))
                {
                    known.Add(peer);
                    reached.Add(peer);
                }
            }
        }

        return reached.Count;
    }

    /// <summary>
    /// Counts the trees that the strong links between the running nodes that have a message form, whatever their
    /// direction; null if they have a cycle.
    /// </summary>
    public static int? CountTrees(ShownBroadcast shown, NodeId author)
    {
        var links = shown.Links;
        int[] roots = [.. Enumerable.Range(0, links.NodeCount)];
        var trees = 0;
        foreach (var node in HoldersOf(shown))
        {
            trees++;
            foreach (var (peer, _) in links.Of(node))
            {
                if (!links.IsRunning(peer) || !shown.Has(peer) || !Leads(links, node, peer, author)
                    || (peer.Index < node.Index && Leads(links, peer, node, author)))
                {
                    continue;
                }

                var one = RootOf(roots, node.Index);
                var other = RootOf(roots, peer.Index);
                if (one == other)
                {
                    return null;
                }

                roots[one] = other;
                trees--;
            }
        }

        return trees;
    }

    private static IEnumerable<NodeId> HoldersOf(ShownBroadcast shown) =>
        Enumerable.Range(0, shown.Links.NodeCount).Select(index => new NodeId(index))
            .Where(node => shown.Links.IsRunning(node) && shown.Has(node));

    private static int RootOf(int[] roots, int node)
    {
        while (roots[node] != node)
        {
            roots[node] = roots[roots[node]];
            node = roots[node];
        }

        return node;
    }
}
