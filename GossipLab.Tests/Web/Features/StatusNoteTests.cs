using GossipLab.Analysis.Detectors;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Views.Stage;

namespace GossipLab.Tests.Web.Features;

/// <summary>The notes that explain why a run does not progress, tested with real runs.</summary>
public sealed class StatusNoteTests
{
    private static readonly Instant Set = Instant.FromMilliseconds(400);

    [Fact]
    public async Task A_caption_says_when_a_restarted_node_learned_the_value_if_that_was_long_ago()
    {
        var node = new NodeId(2);
        var scenario = ScenarioLibrary.All[0].Scenario with
        {
            Nodes = 4,
            Commands =
            [
                new(Instant.FromMilliseconds(100), new SetValue(new NodeId(0), 7)),
                new(Instant.FromMilliseconds(5_000), new KillNode(node)),
                new(Instant.FromMilliseconds(20_000), new RestartNode(node, KeepDisk: false)),
            ],
        };

        await using var lab = await LabRig.OpenAtAsync(scenario, Instant.FromMilliseconds(35_000));

        Assert.StartsWith("n2 learns 7", lab.View.Caption, StringComparison.Ordinal);
        Assert.StartsWith("At 2", CaptionText.TimeOf(lab.View), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_older_value_is_not_written_in_the_color_of_the_newest()
    {
        var scenario = ScenarioLibrary.All[0].Scenario with
        {
            Nodes = 4,
            Commands =
            [
                new(Instant.FromMilliseconds(100), new SetValue(new NodeId(0), 7)),
                new(Instant.FromMilliseconds(9_000), new CreatePartition("p1", [new NodeId(3)])),
                new(Instant.FromMilliseconds(9_100), new SetValue(new NodeId(3), 9)),
                new(Instant.FromMilliseconds(30_000), new KillNode(new NodeId(2))),
                new(Instant.FromMilliseconds(50_000), new RestartNode(new NodeId(2), KeepDisk: false)),
            ],
        };

        await using var lab = await LabRig.OpenAtAsync(scenario, Instant.FromMilliseconds(60_000));

        Assert.StartsWith("n2 learns 7", lab.View.Caption, StringComparison.Ordinal);
        Assert.Equal(Tone.Plain, lab.View.Sentence.Lead[0].Tone);
    }

    [Fact]
    public async Task With_a_membership_protocol_no_value_is_needed()
    {
        var view = await ViewAfter(new Scenario { Node = GossipNodeOptions.Swim }, rounds: 1);

        Assert.Null(StatusNote.Of(view));
    }

    [Fact]
    public async Task A_value_can_die_with_its_only_holder()
    {
        var script = LabRig.Rumour() with
        {
            Commands = [new(Set, new SetValue(new NodeId(0), 7)), new(Set, new KillNode(new NodeId(0)))],
        };

        var view = await ViewAfter(script, rounds: 2);

        Assert.StartsWith(
            "No running node has the value that was set at n0.", StatusNote.Of(view), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_partition_that_blocks_the_value_is_named()
    {
        var script = LabRig.Rumour() with
        {
            Commands =
            [
                new(Instant.Zero, new CreatePartition("w1", [new(0), new(1), new(2), new(3)])),
                new(Set, new SetValue(new NodeId(0), 7)),
            ],
        };

        var view = await ViewAfter(script, rounds: 60);

        Assert.Equal("A partition separates 12 nodes from all that have 7.", StatusNote.Of(view));
    }

    [Fact]
    public async Task Two_partitions_that_block_the_value_are_named_too()
    {
        var script = LabRig.Rumour() with
        {
            Commands =
            [
                new(Instant.Zero, new CreatePartition("w1", [new(4), new(5)])),
                new(Instant.Zero, new CreatePartition("w2", [new(10), new(11), new(12)])),
                new(Set, new SetValue(new NodeId(0), 7)),
            ],
        };

        var view = await ViewAfter(script, rounds: 60);
        var suspected = view with { Sentence = new StageSentence("1 of 15 suspects n3.", Tone.Suspect) };

        Assert.Equal("A partition separates 5 nodes from all that have 7.", StatusNote.Of(view));
        Assert.Null(StatusNote.Of(suspected));
    }

    [Fact]
    public async Task A_value_that_spreads_in_a_large_cluster_is_not_said_to_be_held_up_by_a_partition()
    {
        var view = await ViewAfter(LabRig.Rumour() with { Nodes = 65 }, rounds: 2);

        Assert.InRange(view.Informed, 1, 64);
        Assert.Null(StatusNote.Of(view));
    }

    [Fact]
    public async Task A_rumor_that_stopped_early_leaves_a_residue()
    {
        var script = LabRig.Rumour() with
        {
            Node = new GossipNodeOptions
            {
                Dissemination = new DisseminationOptions { FanOut = 1, Stop = StopRule.AfterRounds, StopAfter = 1 },
            },
        };

        var view = await ViewAfter(script, rounds: 40);

        Assert.Contains("All have stopped sending 7", StatusNote.Of(view), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rumor_whose_messages_are_lost_has_not_stopped()
    {
        var rumor = LabRig.Rumour(nodes: 4);
        var stopping = rumor.Node.Dissemination with { Stop = StopRule.AfterRounds, StopAfter = 64 };
        var script = rumor with
        {
            Node = rumor.Node with { Dissemination = stopping },
            Commands = [new(Set, new SetNodeLoss(new NodeId(3), new Ratio(1, 1))), .. rumor.Commands],
        };

        var view = await ViewAfter(script, rounds: 20);

        Assert.Equal(3, view.Informed);
        Assert.Null(StatusNote.Of(view));
    }

    [Fact]
    public async Task A_value_that_was_only_in_memory_does_not_return_with_a_restart()
    {
        var restart = Instant.FromMilliseconds(30_000);
        var killed = Instant.FromMilliseconds(2_000);
        var script = new Scenario
        {
            Name = "redis",
            Nodes = 6,
            Node = ReplicaModel.With(ComparedDetector.Redis15.Node, 1),
            Commands =
            [
                new(Instant.FromMilliseconds(1_000), new SetValue(new NodeId(1), 7)),
                new(killed, new KillNode(new NodeId(0))), new(killed, new KillNode(new NodeId(1))),
                new(restart, new RestartNode(new NodeId(1), KeepDisk: true)),
            ],
        };

        await using var lab = await LabRig.OpenAtAsync(script, restart + TimeSpan.FromMilliseconds(1));

        Assert.Equal("No running node has the value that was set at n1.", StatusNote.Of(lab.View));
        Assert.Equal("n1 restarts. Its data was only in memory.", lab.View.Sentence.Text);
        var run = new LabRun(script);
        run.RunWhile(lab.View.Now, static () => true);
        Assert.Equal(0u, NodeMark.Of(run, new NodeId(1), lens: null, cue: null).Incarnation);
    }

    [Fact]
    public async Task A_progressing_run_needs_no_note()
    {
        var view = await ViewAfter(LabRig.Rumour(), rounds: 2);

        Assert.Null(StatusNote.Of(view));
    }

    private static async Task<LabView> ViewAfter(Scenario scenario, int rounds)
    {
        await using var lab = LabRig.Open(scenario);
        for (var round = 0; round < rounds; round++)
        {
            await lab.SendAsync(new StepForward(StepKind.Round));
        }

        return lab.View;
    }
}
