using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Why;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>
/// Explains why something has not happened yet: the opportunities so far, and how likely their failure was.
/// </summary>
public sealed class WhyNotTests
{
    private static readonly NodeId N3 = new(3);
    private static readonly NodeId N7 = new(7);

    [Fact]
    public void An_uninformed_node_gets_the_probability_of_being_uninformed()
    {
        var cluster = new SimulatedCluster(Find("hello"));
        cluster.RunUntil(Instant.FromMilliseconds(3_000));
        var ignorant = Enumerable.Range(0, 16).Select(index => new NodeId(index))
            .First(node => cluster.Node(node).Store.Current.Generation == Generation.Zero);

        var answer = Ask(Find("hello"), CauseQuestion.OfNotInformed(ignorant), 3_000);

        Assert.StartsWith($"No node has sent the value to {ignorant} yet", answer.Text);
        Assert.Equal(0, answer.OpportunityCount);

        // One round to two of fifteen others.
        Assert.Equal(Math.Pow(13.0 / 15, 1), answer.ProbabilityOfNone!.Value, 1e-9);
        Assert.Contains("95 % of the uninformed nodes would know it by", answer.Model);
    }

    [Fact]
    public void Lost_offers_are_listed_with_their_reason_and_restoring_one_is_tried()
    {
        var lossy = ClusterRig.Calm(2) with
        {
            Network = ClusterRig.Fixed(10) with { Loss = Ratio.One },
            Commands = [new(Instant.FromMilliseconds(100), new SetValue(new NodeId(0), 7))],
        };
        var inquiry = Play(lossy, CauseQuestion.OfNotInformed(new NodeId(1)), 3_500);
        var answer = inquiry.ExplainNot()!; // Not null for this kind of question.

        Assert.Equal(3, answer.OpportunityCount);
        Assert.All(answer.Opportunities, one => Assert.Contains("which loses everything", one.Result));
        var search = new CounterfactualSearch(inquiry, inquiry.Explain(), answer);
        search.Continue(() => true);
        Assert.Equal(3, search.Results.Count(result => result.Outcome == "n1 holds 7, generation 1"));
        Assert.All(search.Results, result => Assert.Equal(result.Change.Node is null, result.Flips));
    }

    [Fact]
    public void An_informed_node_is_reported_as_informed()
    {
        var answer = Ask(Find("hello"), CauseQuestion.OfNotInformed(new NodeId(0)), 3_000);

        Assert.Equal("n0 holds the newest generation, 1.", answer.Text);
    }

    [Fact]
    public void A_node_that_was_killed_is_not_said_to_hold_a_value()
    {
        var hello = Find("hello");
        var kill = new TimedCommand(Instant.FromMilliseconds(3_000), new KillNode(new NodeId(0)));

        var answer = Ask(
            hello with { Commands = [.. hello.Commands, kill] }, CauseQuestion.OfNotInformed(new NodeId(0)), 3_500);

        Assert.StartsWith("n0 is down.", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_suspect_is_not_dead_yet_as_it_has_time_to_refute()
    {
        var answer = Ask(Find("stall-false-death"), CauseQuestion.OfNotDead(N7, N3), 8_000);

        Assert.StartsWith("n7 suspects n3 and waits for a refutation until ", answer.Text);
        Assert.EndsWith("n3 is running but paused from 3.0 s until 12.0 s.", answer.Text);
        Assert.NotEmpty(answer.Opportunities);
    }

    [Fact]
    public void A_node_that_was_just_paused_has_not_been_probed_and_gets_the_probability_of_that()
    {
        var answer = Ask(Find("stall-false-death"), CauseQuestion.OfNotDead(N7, N3), 3_200);

        Assert.StartsWith("n7 lists n3 as alive: no accusation has reached n7", answer.Text);

        // 31 nodes, a fifth of a period.
        Assert.Equal(Math.Pow(30.0 / 31, 31 * 0.2), answer.ProbabilityOfNone!.Value, 1e-6);
        Assert.StartsWith("The chance that no probe of n", WhyText.NoneSoFar(answer), StringComparison.Ordinal);
    }

    [Fact]
    public void A_missing_refutation_is_explained()
    {
        var answer = Ask(Find("stall-false-death"), CauseQuestion.OfNotCleared(N7, N3), 11_000);

        Assert.StartsWith("n3 has not refuted: n3 is running but paused", answer.Text);
        Assert.Contains(answer.Opportunities, one => one.Result.Contains("n3 was paused"));
    }

    [Fact]
    public void An_accepted_refutation_is_reported_as_accepted()
    {
        var answer = Ask(Find("stall-false-death"), CauseQuestion.OfNotCleared(N7, N3), 20_000);

        Assert.Equal("n7 has accepted the refutation: it lists n3 as alive.", answer.Text);
        Assert.InRange(answer.Opportunities.Count, 1, WhyNotAnswer.MaxOpportunities);
    }

    [Fact]
    public void The_stop_rule_is_tried_for_a_node_that_it_left_uninformed()
    {
        var brief = ClusterRig.Calm(2, new DisseminationOptions { Stop = StopRule.AfterRounds, StopAfter = 1 }) with
        {
            Commands =
            [
                new(Instant.FromMilliseconds(100), new CreatePartition("p", [new NodeId(0)])),
                new(Instant.FromMilliseconds(200), new SetValue(new NodeId(0), 7)),
                new(Instant.FromMilliseconds(1_500), new RemovePartition("p")),
            ],
        };

        var inquiry = Play(brief, CauseQuestion.OfNotInformed(new NodeId(1)), 5_000);

        Assert.Equal(["if the stop rule had been \"never\"", "if k of the stop rule had been 2"],
            TrySettings(inquiry).Where(result => result.Flips).Select(result => result.Change.Text));
        Assert.EndsWith("because of the stop rule, it may never arrive", inquiry.ExplainNot()?.Model);
    }

    [Fact]
    public void Only_the_tie_break_is_tried_for_a_writer_that_refused_another_value()
    {
        var inquiry = Play(Find("simultaneous-sets"), CauseQuestion.OfValue(new NodeId(0)), 30_000);

        var results = TrySettings(inquiry);

        Assert.All(results, result => Assert.StartsWith("if the tie-break had been", result.Change.Text));
        Assert.Contains(results, result => result.Flips);
    }

    private static Counterfactual[] TrySettings(Inquiry inquiry)
    {
        var search = new CounterfactualSearch(inquiry, inquiry.Explain(), inquiry.ExplainNot());
        search.Continue(() => true);
        return [.. search.Results.Where(result => result.Change.Node is not null)];
    }

    private static Scenario Find(string name) => ScenarioLibrary.Find(name)!.Scenario; // It is in the library.

    private static WhyNotAnswer Ask(Scenario scenario, CauseQuestion question, double milliseconds) =>
        Play(scenario, question, milliseconds).ExplainNot()!; // Not null for this kind of question.

    private static Inquiry Play(Scenario scenario, CauseQuestion question, double milliseconds)
    {
        var inquiry = new Inquiry(scenario, question, Instant.FromMilliseconds(milliseconds));
        inquiry.Play(() => true);
        return inquiry;
    }
}
