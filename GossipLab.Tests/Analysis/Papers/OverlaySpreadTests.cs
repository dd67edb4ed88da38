using GossipLab.Analysis.Papers;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Papers;

/// <summary>
/// Number of rounds until push gossip has informed all nodes of a graph. Each informed node pushes the value to one
/// random neighbor per round, n0 has it first, and no message is lost.
/// </summary>
public sealed class OverlaySpreadTests
{
    /// <summary>
    /// Feige, Peleg, Raghavan and Upfal 1990 (Randomized Broadcast in Networks), section 2: a value crosses a path of
    /// length D in O(degree x (D + log n)) rounds with high probability, because each node on it pushes to the next one
    /// with a probability of at least 1/degree. It cannot be faster than one edge per round.
    /// </summary>
    [Theory]
    [InlineData(OverlayKind.Ring, 64)]
    [InlineData(OverlayKind.Line, 64)]
    [InlineData(OverlayKind.Grid, 256)]
    public void The_diameter_of_the_overlay_bounds_the_time_of_the_spread(OverlayKind kind, int nodes)
    {
        var options = new OverlayOptions { Kind = kind };
        var overlay = OverlayGraph.Create(options, nodes, seed: 1)!; // not a complete graph
        var degree = Enumerable.Range(0, nodes).Max(node => overlay.NeighborsOf(node).Length);
        var distance = Distances.From(overlay, 0).Max();

        var rounds = Measure(options, nodes);

        Assert.InRange(rounds.Min, distance, double.MaxValue);
        Assert.InRange(rounds.Max, 0, degree * SuccessesFor(distance, nodes));
    }

    /// <summary>
    /// On a line, the first node has one neighbor. Each of the others passes the value on with a probability of 1/2 per
    /// round, which takes two rounds on average.
    /// </summary>
    [Fact]
    public void On_a_line_the_value_advances_by_one_node_in_two_rounds() =>
        Measure(new OverlayOptions { Kind = OverlayKind.Line }, 50).ShouldHaveMean(1 + 2 * 48, roundedBy: 0);

    /// <summary>
    /// Fountoulakis and Panagiotou 2013 (Rumor Spreading on Random Regular Graphs and Expanders), theorem 1: the number
    /// of rounds is C ln n (1 + o(1)) with C = 1 / ln(2 (1 - 1/d)) - 1 / (d ln(1 - 1/d)). Sixteen times as many nodes
    /// therefore take C ln 16 more rounds.
    /// </summary>
    [Theory]
    [InlineData(4, 3.335)]
    [InlineData(8, 2.723)]
    public void On_random_regular_graphs_the_spread_is_logarithmic(int degree, double factor)
    {
        var options = new OverlayOptions { Kind = OverlayKind.RandomRegular, Degree = degree };

        var (few, many) = (Measure(options, 64), Measure(options, 1_024));

        Assert.InRange((many.Mean - few.Mean) / Math.Log(16), 0.9 * factor, 1.1 * factor);
        Assert.InRange(many.Max, Math.Log2(1_024), 2 * factor * Math.Log(1_024));
    }

    /// <summary>
    /// Frieze and Grimmett 1985, Pittel 1987: on a complete graph the number of rounds is log2 n + ln n + O(1). This is
    /// the limit of the formula above for a high degree.
    /// </summary>
    [Fact]
    public void On_complete_graphs_the_spread_is_logarithmic()
    {
        var options = new OverlayOptions();

        var (few, many) = (Measure(options, 128), Measure(options, 2_048));

        Assert.InRange(many.Mean - few.Mean, 0.95 * (4 + Math.Log(16)), 1.05 * (4 + Math.Log(16)));
        Assert.InRange(many.Max, Math.Log2(2_048), 2 * (Math.Log2(2_048) + Math.Log(2_048)));
    }

    [Fact]
    public void A_random_graph_is_much_faster_than_a_grid_with_the_same_degree()
    {
        var grid = Measure(new OverlayOptions { Kind = OverlayKind.Grid }, 400);
        var random = Measure(new OverlayOptions { Kind = OverlayKind.RandomRegular, Degree = 4 }, 400);

        Assert.True(grid.Min > random.Max, $"grid {grid}, random graph {random}");
    }

    // The expected number of successes after which fewer than D of them have a probability below 1 in a million for
    // each node: Chernoff's bound, P(X <= D) <= exp(-(m - D)^2 / 2m), solved for the mean m.
    private static double SuccessesFor(int distance, int nodes)
    {
        var surprise = Math.Log(1e6 * nodes);
        return distance + surprise + Math.Sqrt(surprise * surprise + 2 * distance * surprise);
    }

    private static Sample Measure(OverlayOptions overlay, int nodes)
    {
        var rounds = new Sample();
        for (ulong seed = 1; seed <= 200; seed++)
        {
            var cluster = new SimulatedCluster(ClusterRig.Calm(nodes, new DisseminationOptions { FanOut = 1 }) with
            {
                Seed = seed,
                Overlay = overlay,
                Commands = [new TimedCommand(new Instant(1), new SetValue(new NodeId(0), 7))],
            });
            cluster.RunUntil(new Instant(1));
            rounds.Add(SynchronousRun.RunUntilAllInformed(cluster));
        }

        return rounds;
    }
}
