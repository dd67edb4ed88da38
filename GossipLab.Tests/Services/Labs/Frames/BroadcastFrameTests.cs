using System.Text;
using System.Text.Json.Nodes;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>What the stage is told about a broadcast. broadcast.mjs names the fields of a node.</summary>
public sealed class BroadcastFrameTests
{
    private const int Row = 0, Edge = 2, Copies = 4, Wait = 5, Uplink = 6, HadAsked = 7;
    private const int Closed = 3;

    private static readonly Scenario Tree = KeyVisits.With("plumtree-heals");

    [Fact]
    public void Nodes_that_are_cut_off_keep_their_rows_until_the_message_is_done()
    {
        var before = NodesOf(RunOf(Tree, 3_900));
        var broken = NodesOf(RunOf(Tree, 4_900));
        var repaired = NodesOf(RunOf(Tree, 5_900));

        Assert.Equal(RowsOf(before), RowsOf(broken));
        Assert.Equal(Closed, (int?)broken[12][Edge]);
        Assert.Equal(7, broken.Count(node => node[Wait] is JsonArray));
        Assert.NotEqual(RowsOf(before), RowsOf(repaired));
    }

    [Fact]
    public void A_link_that_only_a_paused_node_still_keeps_is_not_drawn()
    {
        TimedCommand[] faults =
        [
            new(Ms(8_000), new PauseNode(new(7), null)), new(Ms(8_000), new KillNode(new(0))),
            new(Ms(9_000), new RestartNode(new(0), KeepDisk: true)),
        ];
        var run = RunOf(Tree with { Commands = [.. Tree.Commands, .. faults] }, 11_000);

        var strong = JsonNode.Parse(((IStageSource)run).DescribeBroadcast()!.Links[7])![0]!.AsArray();

        Assert.NotNull(run.Cluster.PayloadLinks!.StyleOf(new(7), new(0)));
        Assert.DoesNotContain(0, strong.Select(peer => (int)peer!));
        Assert.Equal(Closed, (int?)NodesOf(run)[7][Edge]);
    }

    [Fact]
    public void A_node_that_a_finished_message_has_not_reached_is_in_no_row_of_a_hop() =>
        Assert.Equal(-1, RowsOf(NodesOf(RunOf(Tree, 5_900)))[12]);

    [Theory]
    [InlineData(26)]
    [InlineData(200)]
    [InlineData(1_000)]
    public void The_death_of_the_largest_branch_breaks_a_tree_of_any_size(int nodes)
    {
        var formed = Tree with { Nodes = nodes, Commands = [.. Tree.Commands.Take(2)] };
        var kill = new KillNode(RunOf(formed, 3_900).Narration.Broadcast!.Shown.Rows!.Branches[0]);
        var broken = formed with { Commands = [.. formed.Commands, new(Ms(4_000), kill), Tree.Commands[3]] };

        Assert.InRange(RunOf(broken, 4_900).Cluster.Spread.Informed, 1, 0.95 * nodes);
    }

    [Theory]
    [InlineData(2_086, false)]
    [InlineData(3_050, true)]
    [InlineData(5_130, false)]
    [InlineData(5_900, true)]
    public void Rows_are_named_by_hop_only_while_that_is_true_of_each_node_with_the_message(int timeMs, bool isNamed)
    {
        IStageSource run = RunOf(Tree, timeMs);

        Assert.Equal(isNamed, (bool?)JsonNode.Parse(run.DescribeBroadcast()!.Summary[0])!["hasRowNames"]);
    }

    [Fact]
    public void The_arrows_of_a_repair_are_marked()
    {
        Assert.DoesNotContain(NodesOf(RunOf(Tree, 3_900)), node => (int?)node[HadAsked] == 1);
        Assert.Equal(1, (int?)NodesOf(RunOf(Tree, 5_900))[20][HadAsked]);
    }

    [Fact]
    public void A_node_that_restarts_has_lost_the_message()
    {
        var restart = new RestartNode(new NodeId(12), KeepDisk: true);
        var scenario = Tree with { Commands = [.. Tree.Commands.Take(3), new(Ms(4_500), restart)] };

        var run = RunOf(scenario, 8_000);

        Assert.Equal(0, (int?)NodesOf(run)[12][Copies]);
        Assert.Equal(25, run.Cluster.Spread.Informed);
        Assert.Equal("25 of 26 nodes have message\u00A02. n12 has started since, without earlier messages.",
            run.Narrator.Describe().Sentence.Text);
    }

    [Fact]
    public void The_author_of_a_message_is_in_the_first_row_at_once()
    {
        var scenario = Tree with { Commands = [Tree.Commands[0], new(Ms(3_000), new SetValue(new NodeId(9), 2))] };

        Assert.Equal(9, RowsOf(NodesOf(RunOf(scenario, 3_001))).IndexOf(0));
    }

    [Fact]
    public void A_large_message_for_45_peers_is_45_bands_into_the_second_row()
    {
        var nodes = NodesOf(RunOf(KeyVisits.With("mesh-large-message"), 3_000));

        Assert.Equal(45, nodes[0][Uplink]![1]!.AsArray().Count);
        Assert.Equal(45, RowsOf(nodes).Count(row => row == 1));
    }

    [Fact]
    public void The_rows_of_a_large_message_are_its_hops_as_soon_as_all_have_it()
    {
        var run = RunOf(KeyVisits.With("mesh-large-message"), 3_000);

        run.RunWhile(Ms(9_000), () => !run.Cluster.Spread.IsConverged);

        var shown = run.Narration.Broadcast!.Shown;
        Assert.False(shown.IsDone);
        Assert.Equal(
            Enumerable.Range(0, 50).Select(node => shown.ReceiptOf(new(node))!.Value.Hop), RowsOf(NodesOf(run)));
    }

    [Fact]
    public void An_uplink_is_drawn_as_it_is_now_whenever_the_last_frame_was()
    {
        var scenario = KeyVisits.With("mesh-large-message");
        var watched = RunOf(scenario, 2_010);
        foreach (var timeMs in Enumerable.Range(0, 12).Select(step => 2_020 + 150 * step))
        {
            watched.RunWhile(Ms(timeMs), static () => true);

            Assert.Equal(PiecesOf(RunOf(scenario, timeMs)), PiecesOf(watched));
        }
    }

    [Fact]
    public void A_frame_has_only_the_links_that_changed()
    {
        var run = RunOf(Tree, 2_900);
        var frames = new FrameBuilder();
        frames.BuildDelta(run, default);

        var idle = TextOf(frames.BuildDelta(run, default));
        run.RunWhile(Ms(3_900), static () => true);
        var onTree = TextOf(frames.BuildDelta(run, default));

        Assert.DoesNotContain("\"nodes\"", idle, StringComparison.Ordinal);
        Assert.Contains("\"nodes\"", onTree, StringComparison.Ordinal);
        Assert.DoesNotContain("\"links\"", onTree, StringComparison.Ordinal);
        Assert.Contains("\"links\"", TextOf(frames.BuildSnapshot(run, default)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(2_050)]
    [InlineData(4_900)]
    public void Going_back_in_time_shows_the_same_picture(int timeMs)
    {
        var player = new LabPlayer(RunOf(Tree, 30_000), new Scene(Tree), LabStart.Paused);
        var run = player.Run;
        PiecesOf(run);

        player.Begin(run.History.Branch, Destination.To(Ms(timeMs)));
        player.Continue(WorkBudget.OfEvents(long.MaxValue));

        Assert.Equal(PiecesOf(RunOf(Tree, timeMs)), PiecesOf(run));
    }

    [Fact]
    public void A_round_stops_at_a_message_and_then_takes_one_hop()
    {
        var player = new LabPlayer(RunOf(Tree, 1_500), new Scene(Tree), LabStart.Paused);

        double Step()
        {
            player.Apply(new StepForward(StepKind.Round));
            player.Continue(WorkBudget.OfEvents(long.MaxValue));
            return player.Run.Cluster.Now.Milliseconds;
        }

        Assert.Equal([2_000, 2_020, 2_040], new[] { Step(), Step(), Step() });
    }

    private static Instant Ms(double milliseconds) => Instant.FromMilliseconds(milliseconds);

    private static string TextOf(byte[] frame) => Encoding.Latin1.GetString(frame);

    private static LabRun RunOf(Scenario scenario, int timeMs)
    {
        var run = new LabRun(scenario);
        run.RunWhile(Ms(timeMs), static () => true);
        return run;
    }

    private static string[] PiecesOf(IStageSource run) =>
        run.DescribeBroadcast() is var (summary, nodes, links) ? [.. summary, .. nodes, .. links] : [];

    private static List<JsonNode> NodesOf(IStageSource run) =>
        [.. run.DescribeBroadcast()!.Nodes.Select(node => JsonNode.Parse(node)!)];

    private static List<int> RowsOf(List<JsonNode> nodes) => nodes.ConvertAll(node => (int)node[Row]!);
}
