using GossipLab.Analysis.Papers;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols.HyParView;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.KeyRuns;
using static GossipLab.Tests.TestKit.OverlayRuns;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>"Why?" and "Why not?" where a node knows only a few others.</summary>
public sealed class PartialViewAnswerTests
{
    private static readonly Scenario HyParView = BuiltIn("hyparview");

    [Theory]
    [InlineData(30, "Since 6.0 s, a partition has separated n15 from all nodes that have the value.")]
    [InlineData(60, "The partition ended at 40.0 s, but no chain of links connects n15 to a node that has the value.")]
    public void A_split_is_not_put_down_to_chance(double seconds, string reason)
    {
        var scenario = (BuiltIn("cyclon") with { Commands = [] })
            .Then(6, new CreatePartition("half", [.. Enumerable.Range(10, 10).Select(N)]))
            .Then(7, new SetValue(N(0), 7)).Then(40, new HealNetwork());
        var inquiry = Play(scenario, CauseQuestion.OfNotInformed(N(15)), seconds);

        var answer = Assert.IsType<WhyNotAnswer>(inquiry.ExplainNot());
        var search = new CounterfactualSearch(inquiry, inquiry.Explain(), answer);
        search.Continue(() => true);

        Assert.Equal($"No node has sent the value to n15 yet. {reason}", answer.Text);
        Assert.Null(answer.ProbabilityOfNone);
        Assert.Contains("partition half", Assert.Single(search.Results, result => result.Flips).Change.Text);
    }

    [Theory]
    [InlineData("hyparview")]
    [InlineData("cyclon")]
    public void A_value_that_came_late_names_the_partition_that_has_ended(string name)
    {
        var scenario = (BuiltIn(name) with { Commands = [] })
            .Then(6, new CreatePartition("half", [.. Enumerable.Range(10, 6).Select(N)]))
            .Then(7, new SetValue(N(0), 7)).Then(9, new HealNetwork());

        Assert.Equal(
            "the value was set at 7.0 s; until 9.0 s, the partition at 6.0 s separated n15 from all nodes that had it",
            Assert.Single(Play(scenario, CauseQuestion.OfValue(N(15)), 20).Explain()?.Summary ?? []));
        Assert.Equal([], Play(scenario, CauseQuestion.OfValue(N(3)), 20).Explain()?.Summary);
    }

    [Fact]
    public void A_value_that_was_lost_with_the_disk_is_neither_held_nor_on_its_way()
    {
        var scenario = (HyParView with { Commands = [] }).Then(6, new SetValue(N(0), 7))
            .Then(15, new KillNode(N(9)), new RestartNode(N(9), KeepDisk: false));

        var inquiry = Play(scenario, CauseQuestion.OfNotInformed(N(9)), 15.001);

        Assert.Equal("n9 holds no value", inquiry.Explain()?.Root.Text);
        Assert.StartsWith(
            "The value had reached n9, but it restarted with a new disk at 15.0 s.", inquiry.ExplainNot()?.Text);
    }

    [Fact]
    public void The_model_in_which_all_know_all_is_not_applied_to_views()
    {
        var inquiry = Play(HyParView, CauseQuestion.OfNotInformed(N(9)), 2.3);

        var answer = Assert.IsType<WhyNotAnswer>(inquiry.ExplainNot());

        Assert.Equal("", answer.Model);
        Assert.Contains("Nodes gossip only with those in their views.", answer.Text);
        Assert.Equal("n9 holds no value", inquiry.Explain()?.Root.Text);
    }

    [Fact]
    public void A_question_about_a_belief_is_answered_with_the_last_change_of_the_view()
    {
        var question = Play(HyParView, CauseQuestion.OfBelief(N(0), N(12)), 25).FindReplacement();

        var graph = Play(HyParView, Assert.IsType<CauseQuestion>(question), 25).Explain();

        Assert.Equal(["n0 dropped n12 at 20.012 s: the connection had closed", "command at 20.0 s: kill n12"],
            graph?.Nodes.Select(cause => cause.Text));
    }

    [Fact]
    public void A_node_that_was_never_listed_is_no_false_belief()
    {
        var inquiry = Play(BuiltIn("cyclon"), CauseQuestion.OfNotDead(N(0), N(10)), 0.01);

        Assert.Null(inquiry.ExplainNot());
        Assert.Equal("n0 has never had n10 in its view, and holds no belief about it", inquiry.Explain()?.Root.Text);
    }

    [Fact]
    public void The_link_that_replaces_a_lost_one_leads_to_the_kill()
    {
        var link = OverlayRuns.EventsOf(HyParView, 23).First(entry => entry.Kind == TraceKind.Reported
            && entry.OwnRule == HyParViewProtocol.Accepted && entry.Stamp.At.Seconds > 20);

        var graph = Assert.IsType<CauseGraph>(Play(HyParView, CauseQuestion.OfEvent(link), 23).Explain());

        Assert.Contains(graph.Nodes, cause => cause.Text == "command at 20.0 s: kill n12");
        Assert.DoesNotContain(graph.Nodes, cause => cause.Text.Contains("timer"));
    }

    private static Inquiry Play(Scenario scenario, CauseQuestion question, double seconds)
    {
        var inquiry = new Inquiry(scenario, question, KeyScenario.At(seconds));
        inquiry.Play(() => true);
        return inquiry;
    }
}
