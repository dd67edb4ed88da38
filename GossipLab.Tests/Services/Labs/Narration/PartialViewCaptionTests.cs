using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Simulation.Scenarios.TimedCommand;
using static GossipLab.Tests.TestKit.KeyRuns;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>What a visitor reads about the faults of partial views.</summary>
public sealed class PartialViewCaptionTests
{
    [Fact]
    public void A_node_that_stays_alone_after_a_partition_is_told() => Assert.Equal("n10 has no link.",
        LastCaptionOf(40, AtSecond(6, new CreatePartition("one", [N(10)])), AtSecond(30, new HealNetwork())));

    [Fact]
    public void Links_across_a_partition_are_not_said_to_connect_the_nodes()
    {
        var half = new CreatePartition("half", [.. Enumerable.Range(10, 10).Select(N)]);

        var caption = LastCaptionOf(12, AtSecond(6, half), AtSecond(6.5, new JoinNode(N(1), N(2))));

        Assert.EndsWith("A partition blocks some of their links.", caption);
    }

    [Fact]
    public void A_partition_is_named_while_a_stopped_node_is_still_listed()
    {
        var half = new CreatePartition("half", [.. Enumerable.Range(10, 10).Select(N)]);

        var caption = LastCaptionOf(9, AtSecond(5, half), AtSecond(5.5, new KillNode(N(5))));

        Assert.EndsWith("n5, which has stopped. The network is partitioned.", caption);
    }

    [Fact]
    public void A_kill_within_a_split_does_not_hide_the_split_for_long()
    {
        var half = new CreatePartition("half", [.. Enumerable.Range(13, 13).Select(N)]);
        var run = new LabRun(KeyVisits.With("hyparview") with
        {
            Commands = [AtSecond(5, half), AtSecond(20, new KillNode(N(12)))],
        });
        var captions = new CaptionWriter();

        run.RunWhile(Instant.FromMilliseconds(23_000), static () => true);
        captions.Update(run.Narrator, TimeSpan.Zero, isPaused: true);

        Assert.StartsWith("There are 2 groups", captions.Sentence.Text);
    }

    [Fact]
    public void The_entry_of_a_paused_node_for_a_killed_one_does_not_hold_the_caption()
    {
        var scenario = KeyVisits.With("hyparview") with
        {
            Commands = [AtSecond(5, new PauseNode(N(3), null)), AtSecond(6, new KillNode(N(4)))],
        };
        var run = new LabRun(scenario);

        run.RunWhile(Instant.FromMilliseconds(10_000), static () => true);

        Assert.Equal(1, run.Narration.Links?.StaleEntries);
        Assert.EndsWith("Their links connect them all.", run.Narrator.Describe().Sentence.Text);
    }

    [Theory]
    [InlineData(19, "11 of 26 nodes have 8. The network is partitioned.")]
    [InlineData(60, "25 of 26 nodes have 8. Only paused nodes lack it.")]
    public void A_value_that_stops_spreading_gets_its_reason(int seconds, string caption)
    {
        var side = new CreatePartition("side", [.. Enumerable.Range(0, 12).Select(N)]);
        var run = new LabRun(KeyVisits.With("hyparview") with
        {
            Commands =
            [
                AtSecond(4, new PauseNode(N(3), null)), AtSecond(5, side), AtSecond(5, new SetValue(N(0), 8)),
                AtSecond(20, new HealNetwork()), AtSecond(21, new JoinNode(N(0), N(20))),
            ],
        });

        run.RunWhile(Instant.FromMilliseconds(1_000 * seconds), static () => true);

        Assert.Equal(caption, run.Narrator.Describe().Sentence.Text);
    }

    private static string LastCaptionOf(int seconds, params TimedCommand[] commands)
    {
        var scenario = KeyVisits.With("cyclon") with { Commands = commands };
        var scene = new Scene(scenario) { End = Instant.FromMilliseconds(1_000 * seconds), Pace = Pace.At(1) };
        var captions = KeyCaptionTests.Play(new LabPlayer(scene, new LabStart())).ToList();
        Assert.All(captions, caption => Assert.Null(caption.FalseWords));
        return captions[^1].Text;
    }
}
