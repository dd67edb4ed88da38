using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Why;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>The complete explanation why n7 believes n3 dead although n3 is only paused.</summary>
public sealed class StallFalseDeathTests
{
    private static readonly CauseQuestion WhyDead = CauseQuestion.OfBelief(new NodeId(7), new NodeId(3));

    private readonly CauseGraph _graph = Answer(11_000);

    [Fact]
    public void The_explanation_says_that_the_member_was_running_when_it_was_declared_dead()
    {
        Assert.Equal(Rule.DeadAccepted, _graph.Root.Rule);
        Assert.True(_graph.IsFalse);
        Assert.Equal("n3 is running but paused from 3.0 s until 12.0 s", _graph.ActualState);
        Assert.False(_graph.IsTruncated);
    }

    [Fact]
    public void The_path_of_the_update_leads_from_the_accuser_to_n7() =>
        Assert.Equal(["n4", "n30", "n9", "n7"], _graph.Path.Select(node => node.ToString()));

    [Fact]
    public void The_accuser_declared_it_dead_after_two_confirmations()
    {
        var death = Assert.Single(_graph.Nodes, node => node.Rule == Rule.SuspicionTimeout);
        var causes = CausesOf(death);

        Assert.Equal("n4", death.Node.ToString());
        Assert.Single(causes, cause => cause.Rule == Rule.SuspectAccepted);
        Assert.Equal(2, causes.Count(cause => cause.Rule == Rule.SuspectConfirmed));
        Assert.Single(causes, cause => cause.Form == CauseForm.Absence && cause.Rule == Rule.SelfRefuted);
    }

    [Fact]
    public void The_first_accuser_missed_one_direct_and_three_indirect_answers_each_for_a_reason()
    {
        var suspicion = _graph.Nodes.First(node => node.Rule == Rule.ProbeFailed);
        var misses = CausesOf(suspicion).Where(cause => cause.Form == CauseForm.Absence).ToArray();

        var direct = Assert.Single(misses, miss => miss.Text.StartsWith("no answer to the direct ping"));
        Assert.Matches(@"^no answer to the direct ping #\d+ from n\d+", direct.Text);
        Assert.Contains("n3 was paused from 3.0 s until 12.0 s", direct.Text);
        var indirect = misses.Where(miss => miss.Text.StartsWith("no answer through helper")).ToArray();
        Assert.Equal(3, indirect.Length);
        Assert.Contains(indirect, miss => miss.Text.Contains("below the loss probability of 0.05"));
        Assert.Contains(indirect, miss => miss.Text.Contains("n3 was paused"));
        Assert.All(misses, miss => Assert.NotEmpty(miss.Causes));
    }

    [Fact]
    public void The_last_cause_is_the_command_on_n3()
    {
        var command = Assert.Single(_graph.Nodes, node => node.Form == CauseForm.Command);

        Assert.Equal("command at 3.0 s: pause n3 for 9 s", command.Text);
    }

    [Fact]
    public void The_list_begins_with_the_belief_and_contains_every_cause_once()
    {
        var lines = _graph.Lines();

        Assert.Same(_graph.Root, lines[0].Node);
        Assert.Equal(_graph.Nodes.Count, lines.Count(line => line.IsNew));
    }

    [Fact]
    public void After_the_refutation_of_n3_the_explanation_mentions_it()
    {
        var inquiry = new Inquiry(Scenario(), WhyDead, Instant.FromMilliseconds(11_000));
        inquiry.Play(() => true);
        var believed = inquiry.FindEffect()!; // n7 has a belief about n3 by then.

        var later = new Inquiry(Scenario(), CauseQuestion.OfEvent(believed.Stamp.Id), Instant.FromMilliseconds(14_000));
        later.Play(() => true);

        Assert.StartsWith("n3 refuted with incarnation 2 at 12",
            later.Explain()!.LaterRefutations[0]); // The run is the same.
    }

    [Theory]
    [InlineData(3_000, false)]
    [InlineData(8_000, true)]
    public void A_kill_after_the_suspicion_began_is_not_presented_as_detected(double killedAtMs, bool isTooEarly)
    {
        var kill = new TimedCommand(Instant.FromMilliseconds(killedAtMs), new KillNode(WhyDead.Subject));
        var scenario = Scenario() with { Commands = [.. Scenario().Commands.Append(kill).OrderBy(timed => timed.At)] };
        var inquiry = new Inquiry(scenario, WhyDead, Instant.FromMilliseconds(15_000));
        inquiry.Play(() => true);

        var graph = inquiry.Explain()!; // n7 knows n3.

        Assert.False(graph.IsFalse);
        Assert.Equal(isTooEarly, WhyText.TruthOf(graph).Contains("still running", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(29_000, "The verdict was right.")]
    [InlineData(30_001, "The verdict was right. Truth at 30.001 s: n3 is running. The belief is out of date.")]
    public void A_right_verdict_is_out_of_date_once_the_member_has_restarted(double askedAtMs, string ending)
    {
        TimedCommand[] commands =
        [
            new(Instant.FromMilliseconds(1_000), new KillNode(WhyDead.Subject)),
            new(Instant.FromMilliseconds(30_000), new RestartNode(WhyDead.Subject, KeepDisk: true)),
        ];
        var scenario = Scenario() with { Commands = commands };
        var inquiry = new Inquiry(scenario, WhyDead, Instant.FromMilliseconds(askedAtMs));
        inquiry.Play(() => true);

        Assert.EndsWith(ending, WhyText.TruthOf(inquiry.Explain()!), StringComparison.Ordinal); // n7 knows n3.
    }

    private static Scenario Scenario() => ScenarioLibrary.Find("stall-false-death")!.Scenario; // It is in the library.

    private static CauseGraph Answer(double milliseconds)
    {
        var inquiry = new Inquiry(Scenario(), WhyDead, Instant.FromMilliseconds(milliseconds));
        inquiry.Play(() => true);
        return inquiry.Explain()!; // n7 knows n3.
    }

    private CauseNode[] CausesOf(CauseNode node) => [.. node.Causes.Select(cause => _graph.Nodes[cause])];
}
