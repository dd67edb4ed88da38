using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Topology;

/// <summary>Generates overlays. Every overlay is connected, and the same arguments give the same overlay.</summary>
public static class OverlayGraph
{
    // Random exchanges per edge that make a regular graph random. After five, one edge in 20,000 is still in its place.
    private const int SwapsPerEdge = 5;

    /// <summary>Creates the overlay of a run.</summary>
    /// <param name="options">The shape; <see cref="ScenarioValidator"/> finds its errors.</param>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="seed">The seed of the random graphs.</param>
    /// <returns>The overlay; null for a complete graph, because it needs no list of neighbors.</returns>
    public static Overlay? Create(OverlayOptions options, int nodes, ulong seed)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (options.Kind is OverlayKind.Complete or OverlayKind.Edges)
        {
            return options.Kind == OverlayKind.Edges ? new Overlay(nodes, options.Edges) : null;
        }

        var rng = new KeyedRandom(seed, -1).Draw(DrawPurpose.Overlay, Instant.Zero);
        var graph = options.Kind switch
        {
            OverlayKind.Ring => Ring(nodes),
            OverlayKind.Line => Tree(nodes, 1),
            OverlayKind.Star => Tree(nodes, Math.Max(1, nodes - 1)),
            OverlayKind.Tree => Tree(nodes, options.Degree - 1),
            OverlayKind.Grid => Grid(nodes),
            OverlayKind.RandomRegular => RandomRegular(nodes, options.Degree, ref rng),
            OverlayKind.SmallWorld => SmallWorld(nodes, options.Degree, options.Rewire, ref rng),
            _ => ScaleFree(nodes, options.Degree / 2, ref rng),
        };
        return new Overlay(nodes, graph.Edges);
    }

    /// <summary>Returns the number of nodes in a row of a grid.</summary>
    internal static int GridWidth(int nodes) => (int)Math.Ceiling(Math.Sqrt(nodes));

    private static EdgeSet Ring(int nodes)
    {
        var graph = Tree(nodes, 1);
        graph.TryAdd(0, nodes - 1);
        return graph;
    }

    private static EdgeSet Tree(int nodes, int children)
    {
        var graph = new EdgeSet(nodes);
        for (var node = 1; node < nodes; node++)
        {
            graph.TryAdd((node - 1) / children, node);
        }

        return graph;
    }

    private static EdgeSet Grid(int nodes)
    {
        var graph = new EdgeSet(nodes);
        var width = GridWidth(nodes);
        for (var node = 1; node < nodes; node++)
        {
            if (node % width > 0)
            {
                graph.TryAdd(node - 1, node);
            }

            if (node >= width)
            {
                graph.TryAdd(node - width, node);
            }
        }

        return graph;
    }

    // Starts with a regular lattice and exchanges the ends of random edges, which keeps all degrees. Every regular
    // graph can be reached in this way.
    private static EdgeSet RandomRegular(int nodes, int degree, ref Rng rng)
    {
        var graph = Lattice(nodes, degree);
        do
        {
            var count = graph.Edges.Count;
            for (var swaps = SwapsPerEdge * count; swaps > 0; swaps--)
            {
                graph.TrySwap(rng.Below(count), rng.Below(count), turned: rng.Below(2) == 1);
            }
        }
        while (!graph.IsConnected);
        return graph;
    }

    // The model of Watts and Strogatz: each edge of a lattice is moved to a random node with the given probability,
    // unless that would give a loop or a second edge between two nodes.
    private static EdgeSet SmallWorld(int nodes, int degree, Ratio rewire, ref Rng rng)
    {
        EdgeSet graph;
        do
        {
            graph = Lattice(nodes, degree);
            for (var place = 0; place < graph.Edges.Count; place++)
            {
                if (rng.Happens(rewire))
                {
                    graph.TryMove(place, rng.Below(nodes));
                }
            }
        }
        while (!graph.IsConnected);
        return graph;
    }

    // A ring in which each node is also connected to the nodes after its neighbors.
    private static EdgeSet Lattice(int nodes, int degree)
    {
        var graph = new EdgeSet(nodes);
        for (var node = 0; node < nodes; node++)
        {
            for (var step = 1; step <= degree / 2; step++)
            {
                graph.TryAdd(node, (node + step) % nodes);
            }
        }

        // An odd degree needs an even number of nodes: each node is also connected to the opposite one.
        for (var node = 0; node < nodes / 2 && degree % 2 == 1; node++)
        {
            graph.TryAdd(node, node + nodes / 2);
        }

        return graph;
    }

    // The model of Barabási and Albert: each new node gets edges to random nodes, and a node with twice as many
    // neighbors is chosen twice as often. The end of a random edge is such a choice.
    private static EdgeSet ScaleFree(int nodes, int links, ref Rng rng)
    {
        var graph = Lattice(Math.Min(nodes, links + 1), links);
        for (var node = links + 1; node < nodes; node++)
        {
            var count = graph.Edges.Count;
            for (var added = 0; added < links;)
            {
                var (from, to) = graph.Edges[rng.Below(count)];
                var target = rng.Below(2) == 0 ? from : to;
                if (graph.TryAdd(target, node))
                {
                    added++;
                }
            }
        }

        return graph;
    }
}
