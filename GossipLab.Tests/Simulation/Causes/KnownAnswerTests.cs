using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>
/// Runs with a known cause: the explanation ends at this cause, and a run without it shows that it was necessary.
/// </summary>
public sealed class KnownAnswerTests
{
    [Fact]
    public void A_member_that_a_paused_node_brought_back_leads_to_the_pause()
    {
        var (graph, search) = Ask("paused-brings-back-left", observer: 0, subject: 2, seconds: 71.5);

        Assert.StartsWith("n0 added n2 again at 71", graph.Root.Text);
        Assert.Contains("as reported by", graph.Root.Text);
        Assert.True(graph.IsFalse);
        Assert.Contains(graph.Nodes, node => node.Text.StartsWith("n3 had missed that n2 left")
            && node.Text.Contains("n3 was paused from 1.0"));
        Assert.Contains(graph.Nodes, node => node.Form == CauseForm.Command && node.Text.Contains("pause n3"));
        Assert.Contains(search.Results, result => result.Prevents && result.Change.Text.Contains("\"pause n3"));
    }

    [Fact]
    public void A_death_on_a_link_that_loses_all_leads_to_the_command_that_set_the_loss()
    {
        var (graph, search) = Ask("link-loses-all", observer: 0, subject: 1, seconds: 7);

        Assert.Contains(graph.Nodes, node => node.Form == CauseForm.Command && node.Text.Contains("loss 100 %"));
        var without = Assert.Single(search.Results, result => result.Change.Text.StartsWith("without \"link n0 - n1"));
        Assert.True(without.Prevents);
        Assert.Equal("n0 lists n1 as alive", without.Outcome);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_loss_of_the_network_and_of_a_node_lead_to_their_commands(bool isOfNetwork)
    {
        var scenario = Cases.Find("link-loses-all");
        ClusterCommand loss = isOfNetwork ? new SetNetwork(Ratio.One, null) : new SetNodeLoss(new NodeId(1), Ratio.One);

        var (graph, search) = Ask(
            scenario with { Commands = [scenario.Commands[0] with { Command = loss }] }, 0, 1, seconds: 7);

        Assert.Single(graph.Nodes, node => node.Form == CauseForm.Command);
        Assert.Contains(search.Results, result => result.Prevents && result.Change.Removed.Count == 1);
    }

    [Fact]
    public void A_longer_suspicion_only_delays_a_death()
    {
        var (_, search) = Ask("link-loses-all", observer: 0, subject: 1, seconds: 7);

        var longer = Assert.Single(search.Results, result => result.Change.Text.StartsWith("if \"Suspicion mult"));
        Assert.True(longer.Flips);
        Assert.False(longer.Prevents);
        Assert.InRange(longer.Recurrences[0].Seconds, 7, 20);
        var stream = Assert.Single(search.Results, result => result.Change.Text == "if \"Stream pings\" had been on");
        Assert.Equal("never", stream.Recurrence(Instant.FromMilliseconds(7_000)));
    }

    [Fact]
    public void After_a_healed_partition_no_node_reconnects_and_reconnecting_would_have_helped()
    {
        var (graph, search) = Ask("split-for-ever", observer: 0, subject: 2, seconds: 200);

        Assert.StartsWith("n0 removed n2 from its member list at ", graph.Root.Text);
        Assert.Contains(graph.Nodes, node => node.Text.StartsWith("n2 has been running and reachable since 120.0 s")
            && node.Text.EndsWith("no node tries to reconnect"));
        Assert.Contains(graph.Nodes, node => node.Text.StartsWith("ReconnectInterval is 0"));
        var reconnect = Assert.Single(
            search.Results, result => result.Change.Text.StartsWith("if \"Reconnect interval\""));
        Assert.Equal("n0 lists n2 as alive", reconnect.Outcome);
    }

    [Fact]
    public void Only_settings_of_the_rules_in_the_answer_are_tried()
    {
        var question = CauseQuestion.OfBelief(new NodeId(0), new NodeId(1));
        string[] For(params Rule[] rules) =>
            [.. SettingChanges.Of(question, rules, Cases.Find("link-loses-all").Node).Select(change => change.Text)];

        Assert.Equal(["if \"Suspicion multiplier\" had been 6"], For(Rule.SuspicionTimeout));
        Assert.Equal(["if \"Gossip to the dead\" had been 120 s"], For(Rule.MemberReaped));
        Assert.Empty(For(Rule.LeftAccepted));
    }

    [Theory]
    [InlineData("never")]
    [InlineData("only later (at 13 s)", 13)]
    [InlineData("only earlier (at 5 s)", 5)]
    [InlineData("again every 30 s, first at 13 s", 13, 43, 73)]
    [InlineData("3 times, first at 13 s", 13, 20, 74)]
    public void The_recurrence_of_an_effect_is_described_in_words(string words, params int[] seconds)
    {
        var result = new Counterfactual(new RunChange("if"), "", Flips: true)
        {
            Recurrences = [.. seconds.Select(second => Instant.FromMilliseconds(1_000 * second))],
        };

        Assert.Equal(words, result.Recurrence(asked: Instant.FromMilliseconds(7_000)));
    }

    private static (CauseGraph Graph, CounterfactualSearch Search) Ask(
        string name, int observer, int subject, double seconds) => Ask(Cases.Find(name), observer, subject, seconds);

    private static (CauseGraph Graph, CounterfactualSearch Search) Ask(
        Scenario scenario, int observer, int subject, double seconds)
    {
        var question = CauseQuestion.OfBelief(new NodeId(observer), new NodeId(subject));
        var inquiry = new Inquiry(scenario, question, Instant.FromMilliseconds(1_000 * seconds));
        inquiry.Play(() => true);
        var graph = inquiry.Explain()!; // An explanation exists.
        var search = new CounterfactualSearch(inquiry, graph);
        search.Continue(() => true);
        return (graph, search);
    }
}
