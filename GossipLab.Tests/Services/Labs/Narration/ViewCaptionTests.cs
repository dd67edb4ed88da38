using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>Captions and moments for nodes whose views differ.</summary>
public sealed class ViewCaptionTests
{
    private static readonly Scenario Wall = new LessonCatalog().Find("the-wall")!.FirstScenario; // In the library.

    [Fact]
    public void A_view_without_the_other_side_of_a_partition_does_not_read_as_healthy() => Assert.Equal(
        "n0 lists 7 of 15 others as alive. 8 running nodes are not in its list.", CaptionOf(Wall, seconds: 130));

    [Fact]
    public void A_member_that_its_accusers_have_removed_is_not_marked_as_cleared()
    {
        var run = new LabRun(Wall);

        run.RunWhile(At(130), static () => true);

        var labels = run.Narration.Moments.Select(moment => moment.Label).ToList();
        Assert.DoesNotContain(labels, label => label.EndsWith("cleared", StringComparison.Ordinal));
        Assert.Contains("not listed", labels);
    }

    // Levels such as phi grow with the silence, so the stage does change.
    [Fact]
    public void The_view_of_a_paused_node_is_not_said_to_stand_still()
    {
        var paused = Wall with { Commands = [new TimedCommand(At(1), new PauseNode(new NodeId(0), null))] };

        Assert.Equal("n0 lists all 15 others as alive. n0 is paused, so it decides nothing.", CaptionOf(paused, 3));
    }

    [Fact]
    public void The_view_of_a_killed_node_is_said_to_be_its_last()
    {
        var killed = Wall with { Commands = [new TimedCommand(At(1), new KillNode(new NodeId(0)))] };

        Assert.Equal("n0 is not running. This was its last view.", CaptionOf(killed, 3));
    }

    [Fact]
    public void Each_late_answer_has_its_own_moment_and_its_arrows_do_not_stay()
    {
        var run = new LabRun(new LessonCatalog().Find("ask-a-friend")!.Steps[3].Scenario); // From the catalog.

        run.RunWhile(At(3), static () => true);
        var first = run.Narrator.PastMessages.ToList();
        run.RunWhile(At(20), static () => true);
        var between = run.Narrator.PastMessages.ToList();
        run.RunWhile(At(100), static () => true);

        Assert.Equal((7, 0), (first.Count, between.Count));
        Assert.Equal(3, run.Narration.Moments.Count(moment => moment.Label == "ping lost"));
    }

    [Fact]
    public void The_arrows_of_a_probe_end_at_a_partition_and_a_helper_behind_it_sends_no_ping()
    {
        NodeId[] half = [.. Enumerable.Range(0, 8).Select(index => new NodeId(index))];
        var seen = new List<PastMessage[]>();
        foreach (var member in half)
        {
            var run = new LabRun(ScenarioLibrary.Find("hello")!.Scenario with // It exists.
            {
                Commands = [new(At(12), new CreatePartition("p1", half)), new(At(12), new KillNode(member))],
            });
            for (var ms = 12_100; ms < 16_000; ms += 100)
            {
                run.RunWhile(Instant.FromMilliseconds(ms), static () => true);
                seen.Add([.. run.Narrator.PastMessages]);
            }
        }

        Assert.Contains(seen, arrows => arrows is [{ IsLost: true }, _, ..]);
        Assert.Contains(seen, arrows => arrows.Any(arrow => arrow.Text is ""));
        Assert.All(seen.SelectMany(arrows => arrows),
            arrow => Assert.Equal(arrow.From < half.Length != arrow.To < half.Length, arrow.IsLost));
        Assert.All(seen, arrows => Assert.DoesNotContain(
            arrows, ping => ping.Text is "" && arrows.Any(request => request.IsLost && request.To == ping.From)));
    }

    [Fact]
    public void The_probe_on_the_stage_is_that_of_the_node_that_suspects()
    {
        NodeId[] half = [.. Enumerable.Range(0, 8).Select(index => new NodeId(index))];
        foreach (var member in Enumerable.Range(0, 16).Select(index => new NodeId(index)))
        {
            var run = new LabRun(ScenarioLibrary.Find("hello")!.Scenario with // It exists.
            {
                Commands = [new(At(12), new CreatePartition("p1", half)), new(At(14), new KillNode(member))],
            });
            run.RunWhile(At(14), static () => true);
            var wasSuspected = run.Beliefs.Suspecting(member) > 0;

            for (var ms = 14_010; ms < 40_000 && run.Beliefs.Suspecting(member) == 0; ms += 10)
            {
                run.RunWhile(Instant.FromMilliseconds(ms), static () => true);
            }

            var pings = run.Narrator.PastMessages.Where(arrow => arrow.IsDirect && !wasSuspected);
            Assert.All(pings, ping => Assert.True(
                run.Narration.BeliefOf(new NodeId(ping.From), member) == ObservedBelief.Suspect,
                $"{member} is suspected by {run.Beliefs.Suspecting(member)} at {run.Cluster.Now}"));
        }
    }

    [Fact]
    public void The_arrow_of_a_join_that_a_partition_stops_is_lost()
    {
        var member = new NodeId(8);
        var run = new LabRun(ScenarioLibrary.Find("hello")!.Scenario with // It exists.
        {
            Commands =
            [
                new(At(1), new KillNode(member)), new(At(1), new CreatePartition("p1", [member])),
                new(At(2), new RestartNode(member, KeepDisk: true)),
            ],
        });

        run.RunWhile(Instant.FromMilliseconds(2_100), static () => true);

        Assert.True(Assert.Single(run.Narrator.PastMessages, arrow => arrow.Text == "join").IsLost);
        run.RunWhile(At(13), static () => true);
        Assert.DoesNotContain(run.Narrator.PastMessages, arrow => arrow.Text == "join");
    }

    [Fact]
    public void A_new_incarnation_does_not_seem_to_cross_a_partition()
    {
        var member = new NodeId(5);
        var scenario = ScenarioLibrary.Find("hello")!.Scenario with // It exists.
        {
            Commands =
            [
                new(At(12), new KillNode(member)),
                new(At(12), new CreatePartition("p1", [.. Enumerable.Range(0, 8).Select(index => new NodeId(index))])),
                new(At(12), new RestartNode(member, KeepDisk: true)),
            ],
        };
        var run = new LabRun(scenario);

        run.RunWhile(Instant.FromMilliseconds(12_300), static () => true);

        Assert.Equal(
            "All 15 list n5 as alive. Behind the partition, that belief may be outdated.",
            run.Narrator.Log.Last?.Sentence.Text);
    }

    [Fact]
    public void A_false_verdict_from_before_a_crash_is_not_called_knowledge()
    {
        var said = SaidAfterKillInPartition(killAt: 50);

        Assert.Contains(said, text => text.Contains("believe that n4 is dead", StringComparison.Ordinal));
        Assert.DoesNotContain(said, text => text.Contains("know that n4 is dead", StringComparison.Ordinal));
    }

    [Fact]
    public void A_partition_does_not_keep_from_anybody_that_a_killed_node_is_alive()
    {
        var said = SaidAfterKillInPartition(killAt: 110);

        Assert.Contains("7 of 15 list n4 as alive. But n4 is not running.", said);
    }

    [Fact]
    public void An_attempt_to_reconnect_across_a_partition_is_said_to_be_stopped()
    {
        var member = new NodeId(13);
        var run = new LabRun(ScenarioLibrary.Find("hello")!.Scenario with // It exists.
        {
            Commands =
            [
                new(At(12), new CreatePartition("p1", [.. Enumerable.Range(0, 8).Select(index => new NodeId(index))])),
                new(At(12), new KillNode(member)), new(Instant.FromMilliseconds(27_300), new RestartNode(member, true)),
            ],
        });
        HashSet<string> said = [];

        for (var second = 28; second < 120; second++)
        {
            run.RunWhile(At(second), static () => true);
            said.UnionWith(run.Narrator.Log.Remarks.Select(remark => remark.Sentence.Text));
        }

        var attempts = said.Where(text => text.Contains("tries to reconnect to n13", StringComparison.Ordinal))
            .ToLookup(text => int.Parse(text.Split(' ')[0][1..], CultureInfo.InvariantCulture) < 8);
        Assert.NotEmpty(attempts[true]);
        Assert.All(attempts[true], text => Assert.EndsWith("A partition stops that.", text, StringComparison.Ordinal));
        Assert.All(attempts[false], text => Assert.DoesNotContain("partition", text, StringComparison.Ordinal));
    }

    // The remarks, and the states of n4, after it is killed in one half of 16 nodes.
    private static HashSet<string> SaidAfterKillInPartition(int killAt)
    {
        var member = new NodeId(4);
        var run = new LabRun(ScenarioLibrary.Find("hello")!.Scenario with // It exists.
        {
            Commands =
            [
                new(At(12), new CreatePartition("p1", [.. Enumerable.Range(0, 8).Select(index => new NodeId(index))])),
                new(At(killAt), new KillNode(member)),
            ],
        });
        HashSet<string> said = [];
        for (var tenths = 10 * killAt + 1; tenths < 10 * (killAt + 30); tenths++)
        {
            run.RunWhile(Instant.FromMilliseconds(100 * tenths), static () => true);
            var remarks = run.Narrator.Log.Remarks.Where(remark => remark.At >= At(killAt));
            var state = new BeliefTally(run.Narration, member).Describe(MemberWords.Default, MemberState.Alive);
            said.UnionWith(remarks.Select(remark => remark.Sentence.Text).Append(state.Sentence.Text));
        }

        return said;
    }

    private static string CaptionOf(Scenario scenario, int seconds)
    {
        var run = new LabRun(scenario) { Lens = new NodeId(0) };
        run.RunWhile(At(seconds), static () => true);
        run.Narrator.Choose(StageSubject.Of(new NodeId(15)));
        return run.Narrator.Describe().Sentence.Text;
    }

    private static Instant At(int seconds) => Instant.Zero + TimeSpan.FromSeconds(seconds);
}
