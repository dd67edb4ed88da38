using System.Text;
using System.Text.Json.Nodes;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>What the stage is told about averages and partial views.</summary>
public sealed class FigureFrameTests
{
    [Theory]
    [InlineData(0.000_4, "0")]
    [InlineData(0.125, "0.125")]
    [InlineData(-50.34, "−50.3")]
    [InlineData(99.96, "100")]
    [InlineData(1_024.4, "1,024")]
    [InlineData(99_999.6, "100k")]
    [InlineData(999_600, "1M")]
    [InlineData(9.2e18, "9.2E")]
    public void An_estimate_is_written_with_three_digits(double number, string text) =>
        Assert.Equal(text, EstimateSummary.TextOf(number));

    [Fact]
    public void A_wrong_count_is_too_low_at_all_nodes_and_the_bar_shows_what_was_created()
    {
        const int TooLowInSecondStep = 5 + 2 * 16;
        var run = RunOf(KeyVisits.With("wrong-count"), 30_000);

        var fills = Enumerable.Range(0, 200).Select(node => (int)run.MarkOf(new NodeId(node)).Fill);

        Assert.Equal([TooLowInSecondStep], fills.Distinct());
        Assert.Equal("the exchanges created 0.17", (string?)PartOf(run, "balance")["change"]);
        Assert.Equal("all: 171", (string?)PartOf(run, "chart")["agreed"]);
        Assert.Equal("24 nodes as lines, all as a band", (string?)PartOf(run, "chart")["note"]);
    }

    [Fact]
    public void The_bar_says_why_a_loss_has_made_the_sum_grow()
    {
        var scenario = new LessonCatalog().Find("all-agree-and-all-are-wrong")!.Steps[3].Scenario with { Seed = 4 };

        var balance = PartOf(RunOf(scenario, 30_000), "balance");

        Assert.Equal("lost −0.317", (string?)balance["parts"]![2]![0]);
        Assert.Equal("it grew: negative amounts were lost", (string?)balance["change"]);
    }

    [Fact]
    public void The_bar_does_not_blame_the_exchanges_for_rounding()
    {
        var run = RunOf(new LessonCatalog().Find("all-agree-and-all-are-wrong")!.Steps[0].Scenario, 30_000);

        Assert.NotEqual(default, run.Cluster.Balance()!.Value.Unexplained);
        Assert.Equal("", (string?)PartOf(run, "balance")["change"]);
    }

    [Fact]
    public void A_weight_that_is_nearly_gone_is_not_rounded_to_all_of_it()
    {
        var halves = new CreatePartition("half", [.. Enumerable.Range(0, 8).Select(index => new NodeId(index))]);
        var run = RunOf(KeyVisits.With("push-sum") with { Commands = [new(Ms(0), halves)] }, 19_500);

        Assert.Matches(@"^weight left: 0\.\d+ of 16$", (string?)PartOf(run, "balance")["change"]);
    }

    [Fact]
    public void A_node_without_a_link_stands_in_no_group_and_is_counted()
    {
        var early = new TimedCommand(Ms(100), new PauseNode(new NodeId(3), null));
        var run = RunOf(KeyVisits.With("hyparview") with { Commands = [early] }, 650);
        var links = run.Narration.Links!;

        var places = PartOf(run, "places").AsArray().Select(place => (int)place!).ToList();

        Assert.True(links is { IsSplit: true, Isolated.Count: > 0 });
        Assert.Equal(links.GroupSizes, links.GroupSizes.Select((_, group) => places.Count(place => place == group)));
        Assert.Contains(" alone.", run.Narrator.Describe().Sentence.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_join_that_changes_nothing_is_not_announced_for_ever()
    {
        var join = new TimedCommand(Ms(5_000), new JoinNode(new NodeId(8), new NodeId(16)));
        var run = RunOf(KeyVisits.With("hyparview") with { Commands = [join] }, 9_000);

        Assert.DoesNotContain("join", run.Narrator.Remark?.Sentence.Text ?? "", StringComparison.Ordinal);
    }

    [Fact]
    public void A_sum_that_includes_a_stopped_node_says_of_how_many_nodes_it_is()
    {
        var scenario = KeyVisits.With("push-sum") with { Commands = [new(Ms(2_000), new KillNode(new(1)))] };

        Assert.Equal("Sum put in: 856", (string?)PartOf(RunOf(scenario, 1_900), "balance")["title"]);
        Assert.Equal("Sum of 16 nodes: 856", (string?)PartOf(RunOf(scenario, 2_100), "balance")["title"]);
    }

    [Fact]
    public void A_loss_that_leaves_the_estimates_right_is_explained_by_the_weight()
    {
        var restart = new RestartNode(new(1), KeepDisk: true);
        TimedCommand[] commands = [new(Ms(22_000), new KillNode(new(1))), new(Ms(24_000), restart)];
        var run = RunOf(KeyVisits.With("push-sum") with { Commands = [.. commands] }, 29_000);
        var captions = new CaptionWriter();

        captions.Update(run.Narrator, TimeSpan.Zero, isPaused: true);

        Assert.Matches(@"^weight lost too: [\d.]+ of 16$", (string?)PartOf(run, "balance")["change"]);
        Assert.Equal(
            "All 16 nodes agree on 53.5. The truth is 53.5. Sum and weight fell alike, and only their ratio counts.",
            captions.Sentence.Text);
        Assert.Null(new CaptionJudge(run).FindFalse(captions.Sentence.Text));
    }

    [Fact]
    public void The_chart_zooms_in_on_a_small_step_of_the_truth_and_out_again_with_the_next_epoch()
    {
        var killed = KeyVisits.With("push-sum") with { Commands = [new(Ms(17_000), new KillNode(new NodeId(8)))] };
        string RangeAt(Scenario scenario, int timeMs) =>
            PartOf(RunOf(scenario, timeMs), "chart")["range"]!.ToJsonString();

        Assert.Equal("[0,100]", RangeAt(KeyVisits.With("push-sum"), 25_000));
        Assert.Equal("[44,57]", RangeAt(killed, 25_000));
        Assert.Equal("Estimated average, zoomed in", (string?)PartOf(RunOf(killed, 25_000), "chart")["title"]);
        Assert.Equal("[0,100]", RangeAt(killed, 32_000));
    }

    [Theory]
    [InlineData(7, 1_000, 7, "Lost shares have moved the result.")]
    [InlineData(9, 9_000, 15, "A stopped node took part in this computation.")]
    public void The_caption_names_the_largest_reason_for_a_wrong_average(
        int killed, int killedAtMs, int restarted, string reason)
    {
        TimedCommand[] commands =
        [
            new(Ms(killedAtMs), new KillNode(new NodeId(killed))), new(Ms(13_000), new KillNode(new NodeId(restarted))),
            new(Ms(13_000), new RestartNode(new NodeId(restarted), KeepDisk: true)),
        ];
        var run = RunOf(KeyVisits.With("push-sum") with { Commands = [.. commands] }, 29_000);

        Assert.EndsWith(reason, run.Narrator.Describe().Sentence.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void What_waits_at_a_paused_node_is_not_in_flight()
    {
        var pause = new TimedCommand(Ms(200), new PauseNode(new NodeId(3), null));

        var parts = PartOf(RunOf(KeyVisits.With("push-sum") with { Commands = [pause] }, 20_200), "balance")["parts"]!;

        Assert.InRange((double)parts[1]![1]!, 0, 100);
        Assert.Matches(@"^queued [3-7]\d\d$", (string?)parts[3]![0]);
    }

    [Fact]
    public void The_caption_names_a_paused_node_whose_hidden_estimate_ends_the_range()
    {
        var pause = new TimedCommand(Ms(1_000), new PauseNode(new NodeId(3), null));

        var run = RunOf(KeyVisits.With("push-sum") with { Commands = [pause] }, 20_000);

        Assert.EndsWith("The range includes the paused n3.", run.Narrator.Describe().Sentence.Text);
    }

    [Theory]
    [InlineData("push-sum")]
    [InlineData("cyclon")]
    [InlineData("plumtree-heals")]
    public void Nodes_without_beliefs_have_no_view_of_their_own(string name)
    {
        var run = RunOf(KeyVisits.With(name), 1_000);

        run.Lens = new NodeId(1);

        Assert.Null(run.Lens);
    }

    [Fact]
    public void A_count_that_died_with_its_first_node_promises_no_estimate()
    {
        var kill = new TimedCommand(Ms(0.001), new KillNode(new NodeId(0)));

        var run = RunOf(KeyVisits.With("wrong-count") with { Commands = [kill] }, 25_000);

        Assert.Equal(
            "No node has an estimate. The truth is 199. Nothing of the sum is left.",
            run.Narrator.Describe().Sentence.Text);
    }

    [Fact]
    public void The_peak_after_a_set_leaves_the_chart()
    {
        var set = new TimedCommand(Ms(10_000), new SetValue(new NodeId(0), 1_000));

        var chart = PartOf(RunOf(KeyVisits.With("push-sum") with { Commands = [set] }, 29_000), "chart");

        Assert.InRange((double)chart["range"]![1]!, 200, 500);
    }

    [Fact]
    public void The_chart_keeps_the_last_40_rounds()
    {
        var run = RunOf(KeyVisits.With("push-sum"), 100_000);

        var samples = PartsOf(run).Count(part => part.Key.StartsWith("sample", StringComparison.Ordinal));

        Assert.Equal(161, samples);
        Assert.InRange((double)PartOf(run, "chart")["times"]![0]!, 59_000, 61_000);
    }

    [Fact]
    public void A_frame_has_only_the_links_that_changed()
    {
        var run = RunOf(KeyVisits.With("hyparview"), 19_900);
        var frames = new FrameBuilder();
        var span = new FrameSpan(run.Cluster.Now, run.Cluster.Now, 0, IsPlaying: false, IsJump: true);
        int CountLists(byte[] frame) => Encoding.Latin1.GetString(frame).Split("\"links").Length - 1;

        var all = CountLists(frames.BuildSnapshot(run, span));
        var idle = CountLists(frames.BuildDelta(run, span));
        run.RunWhile(Ms(20_001), static () => true);
        var afterKill = CountLists(frames.BuildDelta(run, span));

        Assert.Equal((26, 0, 1), (all, idle, afterKill));
    }

    [Fact]
    public void Of_many_links_only_those_of_the_selected_node_are_drawn()
    {
        var run = RunOf(KeyVisits.With("hyparview") with { Nodes = 200 }, 1_900);
        int CountLists() => PartsOf(run).Keys.Count(name => name.StartsWith("links", StringComparison.Ordinal));

        var before = CountLists();
        run.Selected = new NodeId(7);

        Assert.Equal(0, before);
        Assert.Equal(1 + run.Cluster.ViewLinks!.InDegreeOf(new NodeId(7)), CountLists());
    }

    [Theory]
    [InlineData(4_000, "")]
    [InlineData(94_000, "00000000000000001111111111111111")]
    [InlineData(96_000, "00000000000000001111111111111111")]
    [InlineData(101_000, "")]
    public void The_halves_stand_apart_from_the_partition_until_5_s_after_a_join(int timeMs, string places) =>
        Assert.Equal(places, string.Concat(PartOf(RunOf(KeyVisits.With("split-stays"), timeMs), "places").AsArray()));

    [Fact]
    public void The_first_view_is_not_drawn_as_an_overlay()
    {
        var run = new LabRun(KeyVisits.With("cyclon") with { Overlay = new() { Kind = OverlayKind.Grid } });

        Assert.Null(StageScene.Of(run, 1).Overlay);
        Assert.Empty(run.Layout.Nodes);
    }

    [Fact]
    public void The_arrows_of_the_value_give_way_to_the_links_at_the_next_command()
    {
        Assert.NotEqual(0, RunOf(KeyVisits.With("hyparview"), 19_000).MarkOf(new NodeId(5)).InformedBy);
        Assert.Equal(0, RunOf(KeyVisits.With("hyparview"), 20_500).MarkOf(new NodeId(5)).InformedBy);
    }

    [Theory]
    [InlineData("push-sum")]
    [InlineData("cyclon")]
    public async Task After_a_jump_back_from_a_branch_the_stage_shows_what_it_showed_at_that_moment(string name)
    {
        var scenario = KeyVisits.With(name);
        await using var lab = await LabRig.OpenAtAsync(scenario, Ms(20_000));
        await lab.ReadAsync(PartsOf);

        await lab.SendAsync(new JumpTo(Ms(10_000)), new PostCommand(new KillNode(new(1))), new JumpTo(Ms(7_300)));

        Assert.Equal(PartsOf(RunOf(scenario, 7_300)), await lab.ReadAsync(PartsOf));
    }

    private static Instant Ms(double milliseconds) => Instant.FromMilliseconds(milliseconds);

    private static LabRun RunOf(Scenario scenario, int timeMs)
    {
        var run = new LabRun(scenario);
        run.RunWhile(Ms(timeMs), static () => true);
        return run;
    }

    private static Dictionary<string, string> PartsOf(LabRun run) =>
        ((IStageSource)run).DescribeFigure()!.Where(part => part.Value != "null").ToDictionary();

    private static JsonNode PartOf(LabRun run, string name) => JsonNode.Parse(PartsOf(run)[name])!;
}
