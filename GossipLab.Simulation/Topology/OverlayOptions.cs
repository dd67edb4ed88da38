using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Topology;

/// <summary>The shape of an overlay network.</summary>
public enum OverlayKind : byte
{
    /// <summary>Every node may contact every other node.</summary>
    Complete,

    /// <summary>Each node has two neighbors: the previous and the next number. The ends are connected.</summary>
    Ring,

    /// <summary>A ring with one edge missing.</summary>
    Line,

    /// <summary>Node n0 is the neighbor of all others, which have no other neighbor.</summary>
    Star,

    /// <summary>A tree with the root n0, filled level by level.</summary>
    Tree,

    /// <summary>A square grid, filled row by row. Each node has up to four neighbors.</summary>
    Grid,

    /// <summary>A random graph in which all nodes have the same number of neighbors.</summary>
    RandomRegular,

    /// <summary>A ring of near neighbors with some random shortcuts (Watts and Strogatz 1998).</summary>
    SmallWorld,

    /// <summary>A random graph with a few nodes that have many neighbors (Barabási and Albert 1999).</summary>
    ScaleFree,

    /// <summary>The edges of the scenario.</summary>
    Edges,
}

/// <summary>
/// Describes which nodes may contact each other. The scenario's seed determines the random graphs, so each seed of a
/// sweep has a graph of its own.
/// </summary>
public sealed record OverlayOptions
{
    /// <summary>The highest allowed <see cref="Degree"/>.</summary>
    public const int MaxDegree = 64;

    /// <summary>Maximum number of edges in a scenario.</summary>
    public const int MaxEdges = 100_000;

    /// <summary>The shape. Default complete.</summary>
    public OverlayKind Kind { get; init; } = OverlayKind.Complete;

    /// <summary>
    /// Number of neighbors; 2 to 64, default 4. In a random regular graph of each node, in a tree of each inner node
    /// except the root, in small-world and scale-free graphs on average. More neighbors spread values faster.
    /// </summary>
    public int Degree { get; init; } = 4;

    /// <summary>
    /// Share of the edges of a small-world graph that lead to a random node. 0 to 100 %, default 10 %. A few are enough
    /// to shorten all paths.
    /// </summary>
    public Ratio Rewire { get; init; } = Ratio.Percent(10);

    /// <summary>The edges for <see cref="OverlayKind.Edges"/>. At most 100,000.</summary>
    public IReadOnlyList<OverlayEdge> Edges { get; init; } = [];

    /// <summary>Whether the shape depends on <see cref="Degree"/>.</summary>
    public bool UsesDegree => Kind
        is OverlayKind.Tree or OverlayKind.RandomRegular or OverlayKind.SmallWorld or OverlayKind.ScaleFree;
}
