using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Topology;

/// <summary>Properties of every generated overlay, over many sizes, degrees and seeds.</summary>
public sealed class OverlayGraphTests
{
    private static readonly int[] Sizes = [1, 2, 3, 4, 5, 8, 17, 64, 100, 333];

    public static TheoryData<OverlayKind> Kinds =>
        [.. Enum.GetValues<OverlayKind>().Except([OverlayKind.Complete, OverlayKind.Edges])];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void An_overlay_is_connected_and_its_edges_are_symmetric(OverlayKind kind)
    {
        foreach (var (overlay, name) in Generated(kind))
        {
            var pairs = PairsOf(overlay);

            Assert.True(Distances.From(overlay, 0).Min() >= 0, $"{name} is not connected");
            Assert.True(pairs.All(pair => pair.From != pair.To), $"{name} has a loop");
            Assert.True(pairs.ToHashSet().SetEquals(pairs.Select(pair => (pair.To, pair.From))), name);
            Assert.True(pairs.Count == pairs.Distinct().Count(), $"{name} has two edges between two nodes");
        }
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void The_same_seed_gives_the_same_graph(OverlayKind kind)
    {
        var options = new OverlayOptions { Kind = kind };
        var isRandom = kind is OverlayKind.RandomRegular or OverlayKind.SmallWorld or OverlayKind.ScaleFree;

        var (first, again, other) = (Create(options, 64, 5), Create(options, 64, 5), Create(options, 64, 6));

        Assert.Equal(PairsOf(first), PairsOf(again));
        Assert.Equal(isRandom, !PairsOf(first).SequenceEqual(PairsOf(other)));
    }

    [Theory]
    [InlineData(OverlayKind.Ring, "2 2 2 2 2 2 2 2 2 2")]
    [InlineData(OverlayKind.Line, "1 2 2 2 2 2 2 2 2 1")]
    [InlineData(OverlayKind.Star, "9 1 1 1 1 1 1 1 1 1")]
    [InlineData(OverlayKind.Tree, "3 4 4 1 1 1 1 1 1 1")] // three children each
    [InlineData(OverlayKind.Grid, "2 3 3 2 3 4 3 2 2 2")] // 4 + 4 + 2
    public void Each_node_has_the_neighbors_that_its_position_in_the_overlay_defines(OverlayKind kind, string degrees)
    {
        var overlay = Create(new OverlayOptions { Kind = kind }, 10, 1);

        var found = Enumerable.Range(0, 10).Select(node => overlay.NeighborsOf(node).Length);
        Assert.Equal(degrees, string.Join(' ', found));
    }

    [Fact]
    public void All_nodes_of_a_random_regular_graph_have_the_degree()
    {
        foreach (var (nodes, degree) in new[] { (4, 3), (8, 3), (5, 4), (65, 64), (64, 63), (100, 5), (1_000, 4) })
        {
            var overlay = Create(new OverlayOptions { Kind = OverlayKind.RandomRegular, Degree = degree }, nodes, 1);

            Assert.All(Enumerable.Range(0, nodes), node => Assert.Equal(degree, overlay.NeighborsOf(node).Length));
        }
    }

    [Fact]
    public void A_random_regular_graph_keeps_nothing_of_the_lattice_it_starts_from()
    {
        var overlay = Create(new OverlayOptions { Kind = OverlayKind.RandomRegular }, 10_000, 1);

        // Two random nodes are next to each other on the ring with a probability of 4 in 9,999.
        var near = PairsOf(overlay).Count(edge => (edge.To - edge.From + 10_000) % 10_000 is 1 or 2);
        Assert.InRange(near, 0, 40);
    }

    [Fact]
    public void The_average_degree_of_a_small_world_and_a_scale_free_graph_is_the_degree()
    {
        var small = Create(new OverlayOptions { Kind = OverlayKind.SmallWorld, Degree = 6 }, 1_000, 1);
        var free = Create(new OverlayOptions { Kind = OverlayKind.ScaleFree, Degree = 6 }, 1_000, 1);

        Assert.Equal(6.0, PairsOf(small).Count / 1_000.0);
        Assert.Equal(6.0, PairsOf(free).Count / 1_000.0, 0.05);
    }

    /// <summary>
    /// Watts and Strogatz 1998, figure 2: few shortcuts reduce the lengths of paths, but not the clustering.
    /// </summary>
    [Fact]
    public void A_few_random_edges_shorten_the_paths_of_a_small_world_graph()
    {
        var options = new OverlayOptions { Kind = OverlayKind.SmallWorld, Degree = 10 };

        var lattice = Create(options with { Rewire = Ratio.Zero }, 1_000, 1);
        var small = Create(options with { Rewire = Ratio.Percent(1) }, 1_000, 1);

        Assert.InRange(MeanDistance(small) / MeanDistance(lattice), 0.1, 0.4);
        Assert.InRange(Clustering(small) / Clustering(lattice), 0.9, 1);
    }

    /// <summary>
    /// Barabási and Albert 1999: the share of nodes with k neighbors decreases as k^-3, so a few have very many. In a
    /// random regular graph none has more than the others.
    /// </summary>
    [Fact]
    public void A_scale_free_graph_has_hubs()
    {
        var overlay = Create(new OverlayOptions { Kind = OverlayKind.ScaleFree, Degree = 4 }, 10_000, 1);
        var degrees = Enumerable.Range(0, 10_000).Select(node => overlay.NeighborsOf(node).Length).ToArray();

        // The exact distribution is 2m(m+1) / (k(k+1)(k+2)) with m = 2 (Bollobás et al. 2001): 1/2 have two neighbors.
        Assert.InRange(degrees.Count(degree => degree == 2), 4_800, 5_200);
        Assert.InRange(degrees.Count(degree => degree >= 20), 100, 190); // m(m+1) / (20 * 21) = 143
        Assert.True(degrees.Max() > 100);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void One_hundred_thousand_nodes_need_no_list_of_edges(OverlayKind kind)
    {
        var overlay = Create(new OverlayOptions { Kind = kind }, 100_000, 1);

        Assert.Equal(100_000, overlay.NodeCount);
        Assert.NotEqual(0, overlay.NeighborsOf(99_999).Length);
    }

    private static IEnumerable<(Overlay Overlay, string Name)> Generated(OverlayKind kind)
    {
        foreach (var nodes in Sizes)
        {
            for (var degree = 2; degree <= 8; degree++)
            {
                var options = new OverlayOptions { Kind = kind, Degree = degree, Rewire = Ratio.Percent(50) };
                var isValid = ScenarioValidator.Validate(new Scenario { Nodes = nodes, Overlay = options }).Count == 0;
                for (ulong seed = 1; seed <= 5 && isValid; seed++)
                {
                    yield return (Create(options, nodes, seed), $"{kind}, {nodes} nodes, degree {degree}, seed {seed}");
                }
            }
        }
    }

    // Only a complete graph has no overlay.
    private static Overlay Create(OverlayOptions options, int nodes, ulong seed) =>
        OverlayGraph.Create(options, nodes, seed)!;

    private static List<(int From, int To)> PairsOf(Overlay overlay) =>
    [
        .. from node in Enumerable.Range(0, overlay.NodeCount)
           from neighbor in overlay.NeighborsOf(node).ToArray()
           select (node, neighbor),
    ];

    private static double MeanDistance(Overlay overlay) => Distances.From(overlay, 0).Average();

    private static double Clustering(Overlay overlay) => Enumerable.Range(0, overlay.NodeCount).Average(node =>
    {
        var neighbors = overlay.NeighborsOf(node).ToArray();
        var pairs = neighbors.Length * (neighbors.Length - 1);
        return neighbors.Sum(one => neighbors.Count(other => overlay.AreNeighbors(one, other))) / (double)pairs;
    });
}
