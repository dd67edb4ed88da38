using GossipLab.Analysis.Papers;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Analysis.Papers.OverlayScenario;
using static GossipLab.Tests.TestKit.KeyRuns;
using static GossipLab.Tests.TestKit.OverlayRuns;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>"Why?" for the messages of a broadcast, for links and for estimates.</summary>
public sealed class BroadcastAnswerTests
{
    private static readonly Scenario Healing = BuiltIn("plumtree-heals");

    private static readonly Scenario SplitMesh = (BuiltIn("mesh-100") with { Nodes = 40, Commands = [] })
        .Then(2, new SetValue(N(0), 1)).Then(3, new CreatePartition("half", [.. Enumerable.Range(20, 20).Select(N)]));

    public static TheoryData<string> Payloads =>
        [.. ProtocolCatalog.Payloads.Where(payload => payload.Shape != PayloadShape.Keys).Select(one => one.Name)];

    [Fact]
    public void Why_a_node_was_late_leads_over_the_graft_to_the_crash()
    {
        var cluster = Healing.After(5.9);
        var late = cluster.Ids().Where(node => cluster.GotAt(node.Index, message: 3) > 5).ToList();

        Assert.NotEmpty(late);
        Assert.All(late, node =>
        {
            var (inquiry, graph) = Ask(Healing, node.Index, 5.9);
            var search = new CounterfactualSearch(inquiry, graph);
            search.Continue(() => true);

            Assert.Contains(graph.Nodes, cause => cause.Text.Contains("a graft"));
            Assert.Contains(graph.Nodes, cause => cause.Text == "command at 4.0 s: kill n12");
            Assert.Contains(search.Results, result => result.Prevents && result.Change.Text.Contains("kill n12"));
        });
    }

    [Fact]
    public void A_node_that_has_restarted_lacks_the_message_because_of_that()
    {
        var scenario = Healing.Then(7, new KillNode(N(7))).Then(8, new RestartNode(N(7), KeepDisk: true));

        var (_, graph) = Ask(scenario, 7, 9);

        Assert.Equal("n7 has lost message 4", graph.Root.Text);
        Assert.Contains(graph.Nodes, cause => cause.Text == "command at 7.0 s: kill n7");
        Assert.Contains(graph.Nodes, cause => cause.Text == "command at 8.0 s: restart n7 with its disk");
    }

    [Fact]
    public void A_node_that_is_down_since_an_earlier_epoch_is_named_as_a_cause_of_an_estimate()
    {
        var (_, graph) = Ask(BuiltIn("push-sum").Then(5, new KillNode(N(12))), 2, 45);

        Assert.Contains(graph.Nodes, cause => cause.Text == "command at 5.0 s: kill n12");
    }

    [Fact]
    public void A_second_crash_long_after_the_message_is_no_cause_of_its_lack()
    {
        var scenario = Healing.Then(7, new RestartNode(N(12), KeepDisk: true)).Then(8, new KillNode(N(12)));

        var commands = Ask(scenario, 12, 9).Graph.Nodes.Where(cause => cause.Form == CauseForm.Command);

        Assert.Equal(["command at 4.0 s: kill n12"], commands.Select(cause => cause.Text));
    }

    [Fact]
    public void A_partition_is_named_as_a_cause_of_an_estimate()
    {
        var halves = new CreatePartition("half", [.. Enumerable.Range(0, 8).Select(N)]);

        var (_, graph) = Ask(BuiltIn("push-sum").Then(2, halves), 2, 20);

        Assert.Contains(graph.Nodes, cause => cause.Text.Contains("partition half"));
    }

    [Fact]
    public void The_command_that_sends_a_message_gives_it_no_second_number() => Assert.Contains(
        Ask(Healing, 7, 7).Graph.Nodes, cause => cause.Text == "command at 6.0 s: send a message from n0");

    [Fact]
    public void A_node_that_was_not_late_is_not_blamed_on_the_crash()
    {
        var cluster = Healing.After(5.9);
        var early = cluster.Ids().Last(node => cluster.GotAt(node.Index, message: 3) < 5);

        var (_, graph) = Ask(Healing, early.Index, 5.9);

        Assert.DoesNotContain(graph.Nodes, cause => cause.Text.Contains("kill") || cause.Text.Contains("graft"));
        Assert.Equal((N(0), early), (graph.Path[0], graph.Path[^1]));
    }

    [Fact]
    public void A_large_message_is_late_because_of_the_uplink() => Assert.Contains(
        Ask(BuiltIn("mesh-large-message"), 7, 6).Graph.Summary, line => line.EndsWith("to leave the uplink of n0"));

    [Theory]
    [InlineData(3, "a copy had waited 1 s in the uplink of n0, which 45 copies shared")]
    [InlineData(6, "n0 had queued 45 copies of it at once")]
    public void Flood_publishing_and_the_uplink_are_tried_for_a_copy_that_queues(double seconds, string sentence)
    {
        var (inquiry, graph) = Ask(BuiltIn("mesh-large-message"), 7, seconds);

        Assert.Contains(sentence, graph.Summary);
        Assert.Equal(["if the uplinks had had no limit", "if \"Flood publishing\" had been off"],
            FlipsOf(inquiry, graph));
    }

    [Fact]
    public void The_command_that_has_limited_an_uplink_is_tried()
    {
        var (inquiry, graph) = Ask(Healing.Then(7, new SetUplink(N(0), 20)).Then(8, new SetValue(N(0), 5)), 7, 9);

        Assert.Equal(["without \"limit the uplink of n0 to 20 kbit/s\" at 7.0 s"], FlipsOf(inquiry, graph));
    }

    [Theory]
    [InlineData(4, 5, "copies on ways that lead to n30")]
    [InlineData(4, 11, "copies and closed links on ways that lead to n30")]
    [InlineData(12, 14, "the partition at 3.0 s had closed links on ways that lead to n30")]
    [InlineData(15.5, 16, "the partition had ended at 15.0 s, but no mesh link joined its sides at 16.0 s")]
    [InlineData(30, 31, "the partition had ended at 15.0 s, but no mesh link joined its sides at 30.")]
    public void What_a_partition_has_done_is_said_once(double sent, double asked, string words)
    {
        var scenario = SplitMesh.Then(15, new HealNetwork()).Then(sent, new SetValue(N(0), 2));
        scenario = scenario with { Commands = [.. scenario.Commands.OrderBy(timed => timed.At)] };

        var summary = Ask(scenario, 30, asked).Graph.Summary;

        Assert.InRange(summary.Count, 1, 4);
        Assert.Single(summary, line => line.StartsWith("the partition at 3.0 s"));
        Assert.Contains(summary, line => line.Contains(words));
    }

    [Fact]
    public void A_short_partition_that_has_held_a_copy_back_is_tried()
    {
        var (inquiry, graph) = Ask(SplitMesh.Then(4, new SetValue(N(0), 2)).Then(6, new HealNetwork()), 30, 8);

        Assert.Contains("partition", Assert.Single(FlipsOf(inquiry, graph)));
    }

    [Fact]
    public void Messages_that_overlap_are_named_as_the_cause_of_a_cut_tree()
    {
        var scenario = (Healing with { Commands = [] })
            .Then(2, new SetValue(N(24), 1)).Then(2, new SetValue(N(0), 2)).Then(4, new SetValue(N(0), 3));
        var cluster = scenario.After(9);
        var late = cluster.Ids().Where(node => cluster.GotAt(node.Index, message: 3) > 4.5).ToList();

        Assert.NotEmpty(late);
        Assert.All(late, node =>
        {
            var (inquiry, graph) = Ask(scenario, node.Index, 9);

            Assert.Single(graph.Summary, line => line.Contains("overlapped with"));
            Assert.Equal(["if \"A tree for each sender\" had been on"], FlipsOf(inquiry, graph));
        });
    }

    [Fact]
    public void Messages_that_follow_each_other_are_no_overlap() => Assert.DoesNotContain(
        Ask(Healing, 20, 5.9).Graph.Nodes, cause => cause.Text.Contains("overlapped"));

    [Fact]
    public void A_node_behind_a_frozen_one_lacks_the_message_because_of_the_pause()
    {
        var line = Of(3, 1, "payload.kind=flood overlay.kind=line")
            .Then(1, new PauseNode(N(1), null)).Then(2, new SetValue(N(0), 1));

        Assert.Contains(Ask(line, 2, 9).Graph.Nodes, cause => cause.Text == "command at 1.0 s: pause n1");
    }

    [Fact]
    public void A_node_lacks_a_message_because_of_a_partition_that_is_over()
    {
        var scenario = Of(2, 1, "payload.kind=flood").Then(1, new SetValue(N(0), 1))
            .Then(2, new CreatePartition("cut", [N(1)])).Then(8, new SetValue(N(0), 2)).Then(9, new HealNetwork());

        Assert.Contains(Ask(scenario, 1, 10).Graph.Nodes, cause => cause.Text.Contains("2.0 s: partition cut"));
    }

    [Theory]
    [InlineData(8.001)]
    [InlineData(8.02)]
    [InlineData(8.04)]
    public void A_partition_is_the_cause_also_before_it_has_stopped_a_copy(double seconds)
    {
        var scenario = Healing.Then(7.9, new CreatePartition("half", [.. Enumerable.Range(0, 13).Select(N)]))
            .Then(8, new SetValue(N(0), 9));

        Assert.All(Enumerable.Range(13, 13), node =>
        {
            var graph = Ask(scenario, node, seconds).Graph;

            Assert.Contains(graph.Summary, line => line.Contains("the partition at 7.9 s"));
            Assert.DoesNotContain(graph.Summary, line => line.Contains("still spreading"));
            Assert.Contains(graph.Trials ?? [], change => change.Text.Contains("partition half"));
        });
    }

    [Fact]
    public void A_message_that_died_with_its_author_has_cut_nobody_off()
    {
        var summary = Ask(BuiltIn("mesh-large-message").Then(3, new KillNode(N(0))), 30, 7).Graph.Summary;

        Assert.Equal("no running node had it", summary[0]);
        Assert.DoesNotContain(summary, line => line.Contains("cut off"));
    }

    [Fact]
    public void A_pause_beyond_a_partition_is_no_cause()
    {
        var scenario = BuiltIn("flood")
            .Then(8, new PauseNode(N(6), null), new CreatePartition("half", [.. Enumerable.Range(0, 13).Select(N)]))
            .Then(8.1, new SetValue(N(0), 9));

        var commands = Ask(scenario, 20, 9).Graph.Nodes.Where(cause => cause.Form == CauseForm.Command);

        Assert.Contains("partition half", Assert.Single(commands).Text);
    }

    [Fact]
    public void A_pause_is_named_once_however_many_copies_wait()
    {
        var scenario = Healing.Then(7.9, new PauseNode(N(1), null)).Then(8, new SetValue(N(0), 9));

        var summary = Ask(scenario, 1, 8.05).Graph.Summary;

        Assert.Equal(["n1 was paused from 7.9 s"], summary);
    }

    [Fact]
    public void The_outcome_of_a_flood_says_nothing_of_requests()
    {
        var scenario = Of(3, 1, "payload.kind=flood")
            .Then(1.9, new PauseNode(N(1), TimeSpan.FromSeconds(1))).Then(2, new SetValue(N(0), 1));
        var (inquiry, graph) = Ask(scenario, 1, 4);
        var search = new CounterfactualSearch(inquiry, graph);
        search.Continue(() => true);

        Assert.Matches(@"^n1 gets message 1 after \d+ ms$", Assert.Single(search.Results).Outcome);
    }

    [Theory]
    [InlineData("partition")]
    [InlineData("cut")]
    public void What_has_held_a_copy_back_is_named(string kind)
    {
        ClusterCommand block = kind == "cut" ? new CutLink(N(0), N(1), true) : new CreatePartition("one", [N(1)]);
        var scenario = Of(2, 1, "payload.kind=flood").Then(1.5, block).Then(2, new SetValue(N(0), 1))
            .Then(3, new HealNetwork());

        Assert.Contains(
            $"the {kind} at 1.5 s held back the copy from n0 to n1 until 3.0 s", Ask(scenario, 1, 4).Graph.Summary);
    }

    [Fact]
    public void A_paused_node_at_which_a_copy_waits_is_not_cut_off()
    {
        var scenario = Of(3, 1, "payload.kind=plumtree").Then(1, new SetValue(N(0), 1))
            .Then(2, new PauseNode(N(1), null)).Then(3, new SetValue(N(0), 2));

        Assert.Equal(["n1 was paused from 2.0 s"], Ask(scenario, 1, 5).Graph.Summary);
    }

    [Fact]
    public void A_node_that_started_after_the_message_does_not_lack_it_for_a_later_kill()
    {
        var scenario = Of(4, 1, "payload.kind=flood").Then(1, new KillNode(N(1))).Then(2, new SetValue(N(0), 1))
            .Then(3, new RestartNode(N(1), KeepDisk: true)).Then(6, new KillNode(N(2)));

        var graph = Ask(scenario, 1, 8).Graph;

        Assert.DoesNotContain(graph.Summary, line => line.Contains("cut off"));
        Assert.DoesNotContain(graph.Nodes, cause => cause.Text.Contains("kill n2"));
    }

    [Fact]
    public void A_pause_that_began_after_the_spread_and_is_over_is_no_cause()
    {
        var scenario = Of(3, 1, "payload.kind=flood").Then(1, new CreatePartition("one", [N(1)]))
            .Then(2, new SetValue(N(0), 1)).Then(3, new PauseNode(N(1), TimeSpan.FromSeconds(1)));

        Assert.DoesNotContain(Ask(scenario, 1, 5).Graph.Summary, line => line.Contains("paused"));
    }

    [Fact]
    public void A_killed_node_does_not_wait_for_a_message()
    {
        var cluster = Healing.After(5.9);
        var asker = cluster.Ids().First(cluster.Message(3).CameOnRequest);
        var wait = Assert.NotNull(cluster.Message(3).WaitOf(asker));
        var scenario = Healing with { Commands = [.. Healing.Commands.Where(timed => timed.At < wait.Since)] };

        var graph = Ask(scenario.Then(wait.Since.Seconds - 0.01, new KillNode(asker)), asker.Index, 9).Graph;

        Assert.DoesNotContain(graph.Summary, line => line.Contains("waits until"));
    }

    [Fact]
    public void The_restart_of_a_running_node_does_not_hide_the_kill_that_lost_a_message()
    {
        var scenario = Healing.Then(7, new KillNode(N(7))).Then(8, new RestartNode(N(7), KeepDisk: true))
            .Then(8.5, new RestartNode(N(7), KeepDisk: true));

        Assert.Contains("n7 was not running from 7.0 s until 8.0 s", Ask(scenario, 7, 9).Graph.Summary);
    }

    [Fact]
    public void A_wrong_count_is_explained_by_the_sum_that_the_rule_has_changed() => Assert.Contains(
        Ask(BuiltIn("wrong-count"), 7, 40).Graph.Contributions, line => line.StartsWith("exchanges that overlapped"));

    [Theory]
    [MemberData(nameof(Payloads))]
    public void Every_node_of_random_runs_has_an_answer(string name)
    {
        foreach (var scenario in Scenarios(name, 25))
        {
            var graph = Ask(scenario, scenario.Nodes - 1, 31).Graph;

            Assert.All(graph.Nodes, cause => Assert.DoesNotContain('{', cause.Text));
            Assert.True(graph.Summary.Count <= 4 || scenario.Payload?.Shape != PayloadShape.Broadcast);
        }
    }

    [Theory]
    [MemberData(nameof(Payloads))]
    public void Every_rule_has_a_cause(string name)
    {
        var unused = ProtocolCatalog.Payloads.Single(payload => payload.Name == name).Rules.ToHashSet();
        foreach (var scenario in Scenarios(name, 60).TakeWhile(_ => unused.Count > 0))
        {
            var events = OverlayRuns.EventsOf(scenario, 31)
                .Where(entry => entry.Kind == TraceKind.Reported && entry.OwnRule is { } rule && unused.Remove(rule));
            foreach (var entry in events)
            {
                var graph = Play(scenario, CauseQuestion.OfEvent(entry), 31).Explain();

                Assert.NotEmpty(Assert.IsType<CauseGraph>(graph).Root.Causes);
                Assert.DoesNotContain(graph.Nodes, cause => cause.Text.Contains("member list"));
            }
        }

        Assert.Empty(unused);
    }

    [Fact]
    public void Exactly_the_copies_that_loss_has_delayed_get_that_cause()
    {
        var scenario = Of(12, 1, "payload.kind=flood overlay.kind=line").Then(1, LossOf(20))
            .Then(2, new SetValue(N(0), 1));
        var cluster = scenario.After(20);
        var isLate = Enumerable.Range(1, 11).Select(node => cluster.GotAt(node, message: 1) > 2.001 + 0.03 * node);

        var answers = Enumerable.Range(1, 11).Select(node => Ask(scenario, node, 20)).ToList();

        Assert.Equal(isLate, answers.Select(answer => answer.Graph.Summary.Any(line => line.Contains("repeated"))));
        Assert.Contains(FlipsOf(answers[^1].Inquiry, answers[^1].Graph), change => change.Contains("loss"));
    }

    [Theory]
    [InlineData(4, "the copy from n0 to n1 was stalled by packet loss")]
    [InlineData(7, "packet loss had stalled the copy from n0 to n1 until 5.0 s")]
    public void A_copy_that_loss_has_stalled_is_named(double seconds, string cause)
    {
        var scenario = Of(2, 1, "payload.kind=flood").Then(1, LossOf(100)).Then(2, new SetValue(N(0), 1))
            .Then(5, LossOf(0));

        Assert.Contains(Ask(scenario, 1, seconds).Graph.Summary, line => IsSaid(line, cause));
    }

    [Fact]
    public void A_connection_that_loss_has_ended_is_not_blamed_on_an_earlier_partition()
    {
        var scenario = Of(2, 1, "payload.kind=flood").Then(1, new CreatePartition("one", [N(1)]))
            .Then(2, new HealNetwork()).Then(3, LossOf(100)).Then(4, new SetValue(N(0), 1));

        var summary = string.Join(". ", Ask(scenario, 1, 9.5).Graph.Summary);

        Assert.Contains("loss", summary);
        Assert.DoesNotContain("partition", summary);
    }

    [Fact]
    public void A_kill_after_a_message_was_missed_is_not_named_in_the_short_answer()
    {
        var scenario = Of(3, 1, "payload.kind=flood overlay.kind=line").Then(0.5, new SetValue(N(0), 1))
            .Then(1, LossOf(100)).Then(2, new SetValue(N(1), 2)).Then(3, new KillNode(N(1)));

        var summary = string.Join(". ", Ask(scenario, 2, 9).Graph.Summary);

        Assert.Contains("stalled by packet loss", summary);
        Assert.DoesNotContain("kill", summary);
    }

    [Fact]
    public void The_steps_of_a_slider_are_removed_together_but_not_with_an_earlier_loss()
    {
        var earlier = Of(2, 1, "payload.kind=flood").Then(0.2, LossOf(50)).Then(0.4, LossOf(0));
        var scenario = new uint[] { 98, 99, 100 }.Aggregate(earlier, (run, percent) => run.Then(1, LossOf(percent)))
            .Then(2, new SetValue(N(0), 1));

        var (inquiry, graph) = Ask(scenario, 1, 4);

        var change = Assert.Single(new CounterfactualSearch(inquiry, graph).Candidates);
        Assert.EndsWith("and 2 earlier changes of the same setting", Assert.Single(FlipsOf(inquiry, graph)));
        Assert.Contains(graph.Nodes, cause => change.Includes(cause.Removal));
    }

    [Fact]
    public void A_message_that_is_about_to_come_is_not_blamed_on_a_pause_beside_its_way()
    {
        TimedCommand pause = TimedCommand.AtSecond(3, new PauseNode(N(6), null));
        var scenario = Healing with { Commands = [Healing.Commands[0], pause, .. Healing.Commands.Skip(1)] };

        var (_, graph) = Ask(scenario, 17, 4.51);

        Assert.Equal(
            ["it was published 10 ms ago, and a copy is on its way from n0 to n1, from where links lead to n17"],
            graph.Summary);
    }

    [Fact]
    public void Two_faults_that_hide_each_other_are_also_removed_together()
    {
        var scenario = Of(3, 1, "payload.kind=flood overlay.kind=line").Then(0.5, new SetValue(N(0), 1))
            .Then(1, new KillNode(N(1))).Then(1.5, LossOf(100)).Then(2, new SetValue(N(0), 2));

        var (inquiry, graph) = Ask(scenario, 2, 3);

        Assert.Contains(graph.Summary, line => line.Contains("also loses 100"));
        Assert.Matches("kill n1.* and without .*loss", Assert.Single(FlipsOf(inquiry, graph)));
    }

    private static SetNetwork LossOf(uint percent) => new(Ratio.Percent(percent), Latency: null);

    private static bool IsSaid(string line, string words) => line.Contains(words, StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<Scenario> Scenarios(string name, int count) => Enumerable.Range(1, count)
        .Select(seed => OverlayRuns.Random((ulong)seed, ProtocolCatalog.Payloads.Single(one => one.Name == name)));

    private static List<string> FlipsOf(Inquiry inquiry, CauseGraph graph)
    {
        var search = new CounterfactualSearch(inquiry, graph);
        search.Continue(() => true);
        return [.. search.Results.Where(result => result.Flips).Select(result => result.Change.Text)];
    }

    // Asks about the value, as the lab does, and answers the question that takes its place.
    private static (Inquiry Inquiry, CauseGraph Graph) Ask(Scenario scenario, int node, double seconds)
    {
        var question = Play(scenario, CauseQuestion.OfValue(N(node)), seconds).FindReplacement();
        var inquiry = Play(scenario, Assert.IsType<CauseQuestion>(question), seconds);
        return (inquiry, Assert.IsType<CauseGraph>(inquiry.Explain()));
    }

    private static Inquiry Play(Scenario scenario, CauseQuestion question, double seconds)
    {
        var inquiry = new Inquiry(scenario, question, KeyScenario.At(seconds));
        inquiry.Play(() => true);
        return inquiry;
    }
}
