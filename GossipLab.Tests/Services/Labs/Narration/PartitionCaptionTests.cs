using GossipLab.Analysis.Detectors;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Stage;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>What a visitor reads who kills, restarts and sets during a partition.</summary>
public sealed class PartitionCaptionTests
{
    [Fact]
    public void The_node_that_is_cut_off_is_the_subject_and_not_one_that_it_accuses()
    {
        var said = SaidBetween(FaultyVisits.OneCutOff, 12, 39);

        Assert.Contains("All 15 believe that n5 is dead. But it runs behind the partition.", said);
        Assert.DoesNotContain(said, text => text.StartsWith("n5 suspects", StringComparison.Ordinal));
    }

    [Fact]
    public void The_node_that_was_cut_off_stays_the_subject_until_it_is_back() => Assert.Contains(
        "All 15 list n5 as alive. The higher incarnation won.", SaidBetween(FaultyVisits.OneCutOff, 40, 80));

    [Fact]
    public void An_accusation_across_a_partition_names_the_partition_as_its_reason() => Assert.Contains(
        SaidBetween(FaultyVisits.OneCutOff, 12, 20),
        text => text.EndsWith("suspects n5: a partition separates them.", StringComparison.Ordinal));

    [Fact]
    public void Nodes_behind_a_partition_are_not_said_to_know_of_a_crash()
    {
        var said = SaidBetween(FaultyVisits.KillInHalf, 13, 34);

        Assert.Contains("All 15 believe that n3 is dead. 8 of them could not reach it anyway.", said);
        Assert.DoesNotContain(said, text => text.Contains("know that", StringComparison.Ordinal));
    }

    [Fact]
    public void A_count_of_suspicions_does_not_hide_the_nodes_that_believe_the_member_dead() => Assert.Contains(
        SaidBetween(FaultyVisits.LateKill, 40, 50),
        text => text.EndsWith("suspect n3. And 8 believe that it is dead.", StringComparison.Ordinal));

    [Fact]
    public void A_request_to_join_that_a_partition_stops_is_told_and_then_gives_way_to_the_beliefs()
    {
        var said = SaidBetween(FaultyVisits.RestartBehindPartition, 35, 59);

        Assert.Contains("n12 restarts with an empty disk. A partition stops its request to join n0.", said);
        Assert.Contains(said, text => text.EndsWith("But n12 is running.", StringComparison.Ordinal));
    }

    [Fact]
    public void The_time_of_a_partition_does_not_count_as_the_time_that_gossip_takes()
    {
        var said = SaidBetween(FaultyVisits.SetInHalf, 60, 90).Union(SaidBetween(FaultyVisits.KillInHalf, 60, 90));

        var endings = said.Where(text => text.Contains("That took", StringComparison.Ordinal)).ToList();
        Assert.Equal(2, endings.Count);
        Assert.All(endings, text => Assert.EndsWith("after the network healed.", text, StringComparison.Ordinal));
    }

    [Fact]
    public void A_value_that_only_one_shard_stores_is_not_described_as_half_spread()
    {
        var replicated = new Scenario
        {
            Nodes = 6,
            Node = ComparedDetector.All.Single(one => one.Key == "redis33").Node,
            Commands = [new(Instant.FromMilliseconds(1_000), new SetValue(new NodeId(1), 7))],
        };

        var said = SaidBetween(replicated, 1, 9);

        Assert.Contains("2 of 6 nodes have 7. Only the nodes of one shard store it.", said);
    }

    [Fact]
    public async Task The_end_of_a_spread_does_not_stay_the_caption_of_a_stage_about_a_member()
    {
        var hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.
        var kill = new TimedCommand(Instant.FromMilliseconds(500), new KillNode(new NodeId(9)));
        var slow = hello.Node.Dissemination with { Interval = TimeSpan.FromSeconds(4) };
        var node = hello.Node with { Dissemination = slow };
        var scenario = hello with { Node = node, Commands = [.. hello.Commands, kill] };

        await using var lab = await LabRig.OpenAtAsync(scenario, Instant.FromMilliseconds(32_000));

        Assert.Equal(lab.View.Running, lab.View.Informed);
        Assert.Contains("n9 is dead", lab.View.Sentence.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_running_member_that_some_still_believe_dead_becomes_the_caption_when_nothing_else_happens()
    {
        var hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.
        TimedCommand[] commands =
        [
            new(Instant.FromMilliseconds(13_000), new KillNode(new NodeId(3))),
            new(Instant.FromMilliseconds(40_000), new CreatePartition("cut", [new NodeId(15)])),
            new(Instant.FromMilliseconds(40_100), new RestartNode(new NodeId(3), KeepDisk: false)),
        ];

        var said = SaidBetween(hello with { Commands = [.. hello.Commands, .. commands] }, 58, 63);

        Assert.Equal(["14 of 15 list n3 as alive. A partition keeps that from some nodes."], said);
    }

    [Fact]
    public async Task Nodes_that_keep_both_values_show_both_on_their_discs_in_the_legend_and_in_the_caption()
    {
        var sets = ScenarioLibrary.Find("simultaneous-sets")!.Scenario; // It exists.
        var scenario = sets with { Node = sets.Node with { Value = new() { TieBreak = TieBreak.KeepBoth } } };

        var said = SaidBetween(scenario, 0, 30);
        await using var lab = await LabRig.OpenAtAsync(scenario, Instant.FromMilliseconds(30_000));

        Assert.Contains(said, text => text.StartsWith("All 16 nodes have 7 and 5.", StringComparison.Ordinal));
        Assert.Contains(LegendEntries.Of(lab.View), entry => entry.Text == "has 7 and 5");
        Assert.Equal(["7&5"], (await lab.ReadAsync(run => StageScene.Of(run, epoch: 1))).Siblings.Distinct());
    }

    // The remarks of a run, and its captions if it is paused every 50 ms. Each of these must be true.
    private static HashSet<string> SaidBetween(Scenario scenario, int fromSecond, int untilSecond)
    {
        var run = new LabRun(scenario);
        var judge = new CaptionJudge(run);
        var captions = new CaptionWriter();
        HashSet<string> said = [];
        HashSet<string> faults = [];
        for (var timeMs = 1_000 * fromSecond + 10; timeMs < 1_000 * untilSecond; timeMs += 50)
        {
            run.RunWhile(Instant.FromMilliseconds(timeMs), static () => true);
            captions.Update(run.Narrator, TimeSpan.Zero, isPaused: true);
            var remarks = run.Narrator.Log.Remarks.Where(remark => remark.At.Seconds >= fromSecond);
            said.UnionWith(remarks.Select(remark => remark.Sentence.Text).Append(captions.Sentence.Text));
            if (judge.FindFalse(captions.Sentence.Text) is { } words)
            {
                faults.Add($"{captions.Sentence.Text} [false: {words}]");
            }
        }

        Faults.AssertNone(faults);
        return said;
    }
}
