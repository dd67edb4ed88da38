using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Matrix;

namespace GossipLab.Tests.Web.Features;

/// <summary>The belief matrix has at most 64 rows and columns and always shows minorities.</summary>
public sealed class BeliefGridTests
{
    [Fact]
    public void The_least_common_belief_is_listed_first()
    {
        var seen = new Stated(16)
        {
            [7, 3] = ObservedBelief.Dead,
            [1, 5] = ObservedBelief.Suspect,
            [2, 5] = ObservedBelief.Suspect,
        };

        var grid = Build(seen);

        Assert.True(grid.IsComplete);
        Assert.Equal((3, 5), (grid.Disputes[0].Column, grid.Disputes[1].Column));
        Assert.Equal("Only n7 believes n3 dead; the others say alive.", MatrixText.Of(grid, grid.Disputes[0]));
        Assert.Equal("n5 is disputed: 13 say alive, 2 say suspect.", MatrixText.Of(grid, grid.Disputes[1]));
        Assert.Equal("14:1", MatrixText.SharesOf(grid, 3));
    }

    [Fact]
    public void A_tie_is_not_called_a_majority()
    {
        var five = Build(new Stated(5) { [2, 1] = ObservedBelief.Dead, [4, 1] = ObservedBelief.Dead });
        var three = Build(new Stated(3) { [2, 1] = ObservedBelief.Dead });

        Assert.Equal("n1 is disputed: 2 say alive, 2 say dead.", MatrixText.Of(five, five.Disputes[0]));
        Assert.Equal("n1 is disputed: 1 says alive, 1 says dead.", MatrixText.Of(three, three.Disputes[0]));
    }

    [Theory]
    [InlineData(1, "1 more is disputed.")]
    [InlineData(2, "2 more are disputed.")]
    public void Further_disputes_are_counted(int count, string text) =>
        Assert.Equal(text, MatrixText.MoreDisputes(count));

    [Fact]
    public void Disagreement_is_the_share_of_pairs_whose_views_differ()
    {
        var seen = new Stated(4) { [0, 3] = ObservedBelief.Dead };

        Assert.Equal(3 / 6.0, Build(seen).Disagreement);
        Assert.Equal(0, Build(new Stated(4)).Disagreement);
        Assert.Equal(0, Build(new Stated(1)).Disagreement);
    }

    [Fact]
    public void A_node_without_reports_is_not_an_observer_with_another_view()
    {
        var seen = new BeliefSnapshot(3);
        seen.SetUp(0, value: null);
        seen.SetUp(1, value: null);
        seen.Set(0, 1, ObservedBelief.Alive, incarnation: 1);

        var grid = GridBuilder.Build(seen, MatrixTopic.Membership, MatrixOrder.Number);

        Assert.Equal((1, 1, 1), (grid.Observers, grid.Views, grid.Unreported));
    }

    [Fact]
    public void A_stopped_node_is_not_an_observer()
    {
        var seen = new Stated(4)
        {
            [0, 3] = ObservedBelief.Dead,
            [1, 3] = ObservedBelief.Dead,
            [2, 3] = ObservedBelief.Dead,
        };
        seen.Down.Add(3);

        var grid = Build(seen);

        Assert.Equal(3, grid.Observers);
        Assert.Equal(0, grid.Disagreement);
        Assert.Empty(grid.Disputes);
        Assert.Equal(CellKind.Unknown, grid.At(3, 0).Kind);
    }

    [Fact]
    public void A_partitioned_cluster_of_a_thousand_nodes_appears_as_four_blocks()
    {
        var seen = new Stated(1_000);
        foreach (var (one, other) in Pairs(1_000).Where(pair => pair.One < 500 != pair.Other < 500))
        {
            seen[one, other] = ObservedBelief.Dead;
        }

        var grid = Build(seen);

        Assert.Equal((2, 2), (grid.Rows.Count, grid.Columns.Count));
        Assert.Equal(CellKind.Alive, grid.At(0, 0).Kind);
        Assert.Equal(CellKind.Dead, grid.At(0, 1).Kind);
        Assert.Equal("n500 … ×500", MatrixText.NameOf(grid, grid.Rows[1]));
        Assert.False(grid.At(0, 1).IsMixed);
    }

    [Theory]
    [InlineData(65)]
    [InlineData(300)]
    [InlineData(1_000)]
    public void A_rare_belief_stays_visible_among_many_different_views(int nodes)
    {
        var seen = new Stated(nodes);
        foreach (var (one, other) in Pairs(nodes).Where(pair => (pair.One * 31 + pair.Other * 17) % 23 == 0))
        {
            seen[one, other] = ObservedBelief.Suspect;
        }

        seen[nodes - 1, 3] = ObservedBelief.Dead;
        var grid = Build(seen);

        Assert.InRange(grid.Rows.Count, 1, BeliefGrid.MaxLines);
        Assert.InRange(grid.Columns.Count, 1, BeliefGrid.MaxLines);
        Assert.Equal(nodes, grid.Rows.Sum(row => row.Nodes.Count));
        Assert.Equal(nodes, grid.Columns.Sum(column => column.Nodes.Count));
        var row = PlaceOf(grid.Rows, nodes - 1);
        Assert.Equal(CellKind.Dead, grid.At(row, PlaceOf(grid.Columns, 3)).Kind);
    }

    [Fact]
    public void Ordered_by_agreement_nodes_with_equal_views_are_adjacent()
    {
        var seen = new Stated(6) { [1, 5] = ObservedBelief.Dead, [3, 5] = ObservedBelief.Dead };

        var grid = GridBuilder.Build(seen.ToSnapshot(), MatrixTopic.Membership, MatrixOrder.Agreement);

        Assert.Equal([0, 2, 4, 5, 1, 3], grid.Rows.Select(row => row.First.Index));
        Assert.Equal([0, 2, 4, 5, 1, 3], grid.Columns.Select(column => column.First.Index));
    }

    [Fact]
    public void Values_are_compared_by_generation_and_ties_are_shown()
    {
        var seen = new Stated(4);
        seen.Values[0] = new VersionedValue(7, new Generation(2), new NodeId(0));
        seen.Values[1] = new VersionedValue(9, new Generation(2), new NodeId(1));
        seen.Values[2] = null;

        var grid = GridBuilder.Build(seen.ToSnapshot(), MatrixTopic.Data, MatrixOrder.Number);

        Assert.Equal(CellKind.Same, grid.At(0, 0).Kind);
        Assert.Equal(CellKind.Tie, grid.At(0, 1).Kind);
        Assert.Equal(CellKind.Unknown, grid.At(0, 2).Kind);
        Assert.Equal(CellKind.Ahead, grid.At(0, 3).Kind);
        Assert.Equal(CellKind.Behind, grid.At(3, 0).Kind);
    }

    [Fact]
    public void A_simulated_cluster_is_copied_as_its_nodes_believe()
    {
        var scenario = new Scenario
        {
            Nodes = 4,
            Node = new GossipNodeOptions { MembershipKind = MembershipKind.Swim },
            Commands = [new TimedCommand(Instant.FromMilliseconds(500), new KillNode(new NodeId(2)))],
        };
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.FromMilliseconds(30_000));

        var grid = Build(BeliefSnapshot.Of(cluster));

        Assert.Equal(CellKind.Dead, grid.At(0, 2).Kind);
        Assert.Equal(CellKind.Unknown, grid.At(2, 0).Kind);
        Assert.Equal(new GridCell(CellKind.Self, 1, false), grid.At(1, 1));
        Assert.Equal(3, grid.Observers);
    }

    private static BeliefGrid Build(Stated seen) => Build(seen.ToSnapshot());

    private static BeliefGrid Build(BeliefSnapshot seen) =>
        GridBuilder.Build(seen, MatrixTopic.Membership, MatrixOrder.Number);

    private static int PlaceOf(IReadOnlyList<GridLine> lines, int node) =>
        lines.Index().First(line => line.Item.Nodes.Contains(new NodeId(node))).Index;

    private static IEnumerable<(int One, int Other)> Pairs(int nodes) =>
        from one in Enumerable.Range(0, nodes) from other in Enumerable.Range(0, nodes)
        where one != other select (one, other);

    // All nodes run and believe each other alive, except where a test says otherwise.
    private sealed class Stated(int nodes)
    {
        private readonly Dictionary<(int, int), ObservedBelief> _beliefs = [];

        public HashSet<int> Down { get; } = [];

        public VersionedValue?[] Values { get; } =
            [.. Enumerable.Repeat<VersionedValue?>(new VersionedValue(1, Generation.Zero, NodeId.None), nodes)];

        public ObservedBelief this[int observer, int subject]
        {
            set => _beliefs[(observer, subject)] = value;
        }

        public BeliefSnapshot ToSnapshot()
        {
            var snapshot = new BeliefSnapshot(nodes);
            foreach (var observer in Enumerable.Range(0, nodes).Where(node => !Down.Contains(node)))
            {
                snapshot.SetUp(observer, Values[observer]);
                for (var subject = 0; subject < nodes; subject++)
                {
                    snapshot.Set(
                        observer, subject, _beliefs.GetValueOrDefault((observer, subject), ObservedBelief.Alive), 1);
                }
            }

            return snapshot;
        }
    }
}
