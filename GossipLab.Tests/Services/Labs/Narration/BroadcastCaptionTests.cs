using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>What a visitor reads in a broadcast. broadcast-transcripts.txt has the sentences and moments.</summary>
public sealed class BroadcastCaptionTests
{
    private static readonly Scenario Tree = KeyVisits.With("plumtree-heals");

    [Fact]
    public void The_broadcasts_read_as_their_transcripts()
    {
        var transcripts = from entry in ScenarioLibrary.All
                          where entry.Scenario.Payload?.Shape == PayloadShape.Broadcast
                          let end = entry.Scenario.LastCommandAt + TimeSpan.FromSeconds(5)
                          select KeyCaptionTests.TranscriptOf(entry.Name, new Scene(entry.Scenario) { End = end });

        Rewriting.ShouldEqualFile(string.Join('\n', transcripts),
            "GossipLab.Tests", "Services", "Labs", "Narration", "broadcast-transcripts.txt");
    }

    [Theory]
    [InlineData(PaceKind.Watchable)]
    [InlineData(PaceKind.Fixed)]
    public void Messages_and_faults_in_any_order_show_true_captions(PaceKind pace) => Faults.AssertNone(
        from seed in Enumerable.Range(1, 12)
        let scenario = BroadcastVisits.Of(seed)
        let scene = new Scene(scenario) { End = EndOf(scenario), Pace = new Pace(pace, 1) }
        from caption in KeyCaptionTests.Play(new LabPlayer(scene, new LabStart()))
        where caption.FalseWords is not null
        select $"seed {seed}, {caption.At.Seconds} s: {caption.Text} [false: {caption.FalseWords}]");

    [Fact]
    public void At_full_speed_a_message_that_all_have_is_no_longer_being_sent()
    {
        var scene = new Scene(Tree) { End = Ms(2_900), Pace = new Pace(PaceKind.Fixed, 1) };

        var captions = KeyCaptionTests.Play(new LabPlayer(scene, new LabStart()));

        Assert.StartsWith("All 26 nodes have", captions.First(caption => caption.At >= Ms(2_400)).Text);
    }

    [Fact]
    public void A_message_that_reached_few_nodes_does_not_give_its_rows_to_the_next_one()
    {
        var run = new LabRun(Tree with { Commands = [new(Ms(100), new SetValue(new(0), 7)), .. Tree.Commands] });

        run.RunWhile(Ms(2_040), static () => true);

        Assert.Equal(26, run.Narration.Broadcast?.Shown.Rows?.Placed);
    }

    [Fact]
    public void Some_seconds_after_a_restart_the_caption_says_who_lacks_the_message()
    {
        var restart = new TimedCommand(Ms(12_000), new RestartNode(new(12), KeepDisk: true));
        var run = new LabRun(Tree with { Commands = [.. Tree.Commands, restart] });
        var captions = new CaptionWriter();

        run.RunWhile(Ms(22_000), static () => true);
        captions.Update(run.Narrator, TimeSpan.Zero, isPaused: true);

        Assert.StartsWith("25 of 26 nodes have", captions.Sentence.Text);
    }

    [Fact]
    public void A_broadcast_that_is_paused_at_any_moment_shows_a_true_caption() =>
        Faults.AssertNone(Enumerable.Range(101, 12).SelectMany(FalsePausedCaptionsOf));

    [Theory]
    [InlineData("All 25 running nodes have message 3.")]
    [InlineData("18 of 25 nodes have message 2.")]
    [InlineData("6 nodes are cut off from the tree.")]
    [InlineData("The eager links form a tree.")]
    [InlineData("They got 4.0 copies each.")]
    [InlineData("n1 asks n0 for the message.")]
    [InlineData("Requests have repaired the tree.")]
    [InlineData("n20 has asked n7 for it.")]
    [InlineData("The others have started since, without earlier messages.")]
    [InlineData("n1 sends message 3.")]
    public void The_judge_refuses_a_false_sentence_about_a_broadcast(string caption)
    {
        var run = new LabRun(Tree);
        run.RunWhile(Ms(4_800), static () => true);

        Assert.NotNull(new CaptionJudge(run).FindFalse(caption));
    }

    [Theory]
    [InlineData(26)]
    [InlineData(200)]
    public void Auto_speed_passes_the_joins_and_slows_for_a_flood_of_any_size(int nodes)
    {
        var times = TimesOf(Tree with { Nodes = nodes }, untilMs: 2_900);

        Assert.InRange(times.Count(time => time < 2_000), 1, 10);
        Assert.InRange(times.Count(time => time is > 2_000 and < 2_200), 35, 120);
    }

    [Fact]
    public void Auto_speed_does_not_hurry_a_message_because_loss_delays_some_of_its_copies()
    {
        TimedCommand loss = new(Ms(1_900), new SetNetwork(Ratio.Percent(40), Latency: null));

        var times = TimesOf(Tree with { Commands = [loss, Tree.Commands[0]] }, untilMs: 2_900);

        Assert.InRange(times.Count(time => time is > 2_000 and < 2_200), 35, 120);
    }

    [Fact]
    public void Auto_speed_lets_a_visitor_see_the_timers_of_the_waiting_nodes() =>
        Assert.InRange(TimesOf(Tree, untilMs: 5_000).Count(time => time > 4_650), 20, 50);

    [Fact]
    public void A_message_that_dies_with_its_author_is_said_to_be_gone()
    {
        var large = KeyVisits.With("mesh-large-message");
        var scenario = large with { Commands = [.. large.Commands, new(Ms(3_100), new KillNode(new(0)))] };

        var captions = KeyCaptionTests.Play(new LabPlayer(new Scene(scenario) { End = Ms(12_000) }, new LabStart()));

        Assert.Equal("No running node has message\u00A01.", captions.Last().Text);
    }

    [Fact]
    public void A_crash_behind_a_partition_is_not_said_to_close_its_connections()
    {
        var half = new CreatePartition("half", [.. Enumerable.Range(0, 13).Select(index => new NodeId(index))]);
        var run = new LabRun(Tree with { Commands = [new(Ms(3_000), half), new(Ms(3_500), new KillNode(new(12)))] });

        run.RunWhile(Ms(3_600), static () => true);

        Assert.Equal("n12 is killed. Behind a partition, a crash is noticed late.", run.Narrator.Remark?.Sentence.Text);
    }

    [Fact]
    public void A_message_that_has_passed_before_the_others_joined_is_said_to_have_stopped()
    {
        var run = new LabRun(Tree with { Commands = [new(Ms(300), new SetValue(new(1), 1))] });

        run.RunWhile(Ms(2_000), static () => true);

        Assert.EndsWith("No copy is on its way to the others.", run.Narrator.Describe().Sentence.Text);
    }

    [Theory]
    [InlineData(100, 9_000, "Packet loss has stalled a copy.")]
    [InlineData(30, 8_100, "of all packets are lost and must be repeated.")]
    public void A_message_that_loss_holds_up_gets_that_reason(uint percent, int atMs, string ending)
    {
        TimedCommand loss = new(Ms(7_000), new SetNetwork(Ratio.Percent(percent), Latency: null));
        TimedCommand send = new(Ms(8_000), new SetValue(new(0), 5));
        var run = new LabRun(Tree with { Commands = [.. Tree.Commands, loss, send] });

        run.RunWhile(Ms(atMs), static () => true);

        Assert.EndsWith(ending, run.Narrator.Describe().Sentence.Text);
    }

    [Fact]
    public void Halves_that_have_no_link_left_are_not_told_like_a_tree_that_can_heal()
    {
        var half = new CreatePartition("half", [.. Enumerable.Range(0, 13).Select(index => new NodeId(index))]);
        var run = new LabRun(Tree with
        {
            Commands =
            [
                new(Ms(7_000), half), new(Ms(24_000), new HealNetwork()), new(Ms(25_000), new SetValue(new(0), 5)),
            ],
        });

        run.RunWhile(Ms(26_000), static () => true);

        Assert.Contains("No link at all is left", run.Narrator.Describe().Sentence.Text);
    }

    [Fact]
    public void Nodes_that_wait_below_a_paused_one_are_said_to_wait()
    {
        var run = new LabRun(Tree with
        {
            Commands = [.. Tree.Commands.Take(2), new(Ms(4_000), new PauseNode(new(12), null)), Tree.Commands[3]],
        });

        run.RunWhile(Ms(4_900), static () => true);

        Assert.EndsWith("have heard of the message, and wait for it.", run.Narrator.Describe().Sentence.Text);
    }

    [Fact]
    public void Of_a_load_one_message_is_shown_every_two_seconds()
    {
        var load = new ApplyLoad(100, TimeSpan.FromSeconds(5), Keys: 0, Writers: 5);
        var run = new LabRun(Tree with { Commands = [new(Ms(2_000), load)] });
        var shown = new HashSet<int?>();

        run.RunWhile(Ms(9_000), () =>
        {
            shown.Add(run.Narration.Broadcast?.Shown.Number);
            return true;
        });

        Assert.Equal([0, 1, 201, 401], shown.Order());
        Assert.Equal(1, run.Narrator.Commands);
    }

    private static Instant Ms(double milliseconds) => Instant.FromMilliseconds(milliseconds);

    private static Instant EndOf(Scenario scenario) => scenario.LastCommandAt + TimeSpan.FromSeconds(8);

    // One time for each 100 ms on the screen.
    private static List<double> TimesOf(Scenario scenario, int untilMs) =>
    [
        .. KeyCaptionTests.Play(new LabPlayer(new Scene(scenario) { End = Ms(untilMs) }, new LabStart()))
            .Select(caption => caption.At.Milliseconds),
    ];

    private static IEnumerable<string> FalsePausedCaptionsOf(int seed)
    {
        var run = new LabRun(BroadcastVisits.Of(seed));
        var judge = new CaptionJudge(run);
        var captions = new CaptionWriter();
        for (var at = Instant.Zero; at < EndOf(run.Options); at += TimeSpan.FromMilliseconds(70))
        {
            run.RunWhile(at, static () => true);
            captions.Update(run.Narrator, TimeSpan.Zero, isPaused: true);
            if (judge.FindFalse(captions.Sentence.Text) is { } words)
            {
                yield return $"seed {seed}, {at.Seconds} s: {captions.Sentence.Text} [false: {words}]";
            }
        }
    }
}
