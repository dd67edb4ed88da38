using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Topology;

/// <summary>The edges of a graph while it is generated: no loops, and each pair of nodes at most once.</summary>
/// <param name="nodes">The number of nodes.</param>
internal sealed class EdgeSet(int nodes)
{
    private readonly List<OverlayEdge> _edges = [];
    private readonly HashSet<ulong> _pairs = [];

    /// <summary>The edges, in the order in which they were added.</summary>
    public IReadOnlyList<OverlayEdge> Edges => _edges;

    /// <summary>Whether every node can be reached from every other.</summary>
    public bool IsConnected => FindSeparate(nodes, _edges) is null;

    /// <summary>Adds an edge between two nodes.</summary>
    /// <returns>Whether the edge was added; false for a loop and for an existing edge.</returns>
    public bool TryAdd(int one, int other)
    {
        var isNew = one != other && _pairs.Add(KeyOf(one, other));
        if (isNew)
        {
            _edges.Add(new OverlayEdge(one, other));
        }

        return isNew;
    }

    /// <summary>Lets an edge end at another node.</summary>
    /// <returns>Whether the edge was changed; false if that would give a loop or an existing edge.</returns>
    public bool TryMove(int place, int to)
    {
        var (from, before) = _edges[place];
        if (from == to || !_pairs.Add(KeyOf(from, to)))
        {
            return false;
        }

        _pairs.Remove(KeyOf(from, before));
        _edges[place] = new OverlayEdge(from, to);
        return true;
    }

    /// <summary>Exchanges the ends of two edges. Each node keeps its number of neighbors.</summary>
    /// <param name="place">The number of one edge.</param>
    /// <param name="other">The number of the other edge.</param>
    /// <param name="turned">Whether the other edge is read from its end to its start.</param>
    /// <returns>Whether the edges were changed; false if that would give a loop or an existing edge.</returns>
    public bool TrySwap(int place, int other, bool turned)
    {
        var (a, b) = _edges[place];
        var (c, d) = turned ? (_edges[other].To, _edges[other].From) : (_edges[other].From, _edges[other].To);
        if (a == d || c == b || _pairs.Contains(KeyOf(a, d)) || _pairs.Contains(KeyOf(c, b)))
        {
            return false;
        }

        _pairs.Remove(KeyOf(a, b));
        _pairs.Remove(KeyOf(c, d));
        _pairs.Add(KeyOf(a, d));
        _pairs.Add(KeyOf(c, b));
        _edges[place] = new OverlayEdge(a, d);
        _edges[other] = new OverlayEdge(c, b);
        return true;
    }

    /// <summary>Returns the first node that cannot be reached from node 0; null if the graph is connected.</summary>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="edges">The edges between them.</param>
    public static int? FindSeparate(int nodes, IEnumerable<OverlayEdge> edges)
    {
        // Union-find with path halving. The root of a group is its lowest node.
        var parents = new int[nodes];
        for (var node = 0; node < nodes; node++)
        {
            parents[node] = node;
        }

        foreach (var (from, to) in edges)
        {
            var one = RootOf(parents, from);
            var other = RootOf(parents, to);
            parents[Math.Max(one, other)] = Math.Min(one, other);
        }

        for (var node = 1; node < nodes; node++)
        {
            if (parents[node] == node)
            {
                return node;
            }
        }

        return null;
    }

    private static int RootOf(int[] parents, int node)
    {
        while (parents[node] != node)
        {
            parents[node] = parents[parents[node]];
            node = parents[node];
        }

        return node;
    }

    // Mixed, because the hash code of a number is the XOR of its halves. That is equal for most edges of a ring.
    private static ulong KeyOf(int one, int other) =>
        KeyedRandom.Mix((ulong)Math.Min(one, other) << 32 | (uint)Math.Max(one, other));
}
