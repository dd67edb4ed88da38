using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>Explains why a message was sent, whether it arrived, and why a node holds a value.</summary>
public sealed class MessageAnswerTests
{
    private static readonly Scenario Stall = ScenarioLibrary.Find("stall-false-death")!.Scenario; // It exists.
    private static readonly Scenario Hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.

    [Fact]
    public void A_lost_message_is_explained_with_its_random_draw()
    {
        var lost = Record(Stall, 6_000).Entries.First(entry =>
            entry is { Kind: TraceKind.Lost, Reason: LossReason.Network, Message.IsAboutValue: false });

        var graph = Explain(Stall, CauseQuestion.OfMessage(lost.Flight, lost.Message), 6_000);

        Assert.Contains(
            $"was lost on the link {lost.Flight.From} → {lost.Flight.To} (random draw 0.0", graph.Root.Text);
        Assert.Contains("below the loss probability of 0.05", graph.Root.Text);
        Assert.Empty(graph.Path);
    }

    [Fact]
    public void Every_random_loss_has_a_draw_below_its_probability()
    {
        var record = Record(Stall, 30_000);
        var draws = record.Messages.Values.Where(way => way.Lost?.Reason == LossReason.Network).Select(way => way.Draw);

        Assert.NotEmpty(draws);
        Assert.All(draws, draw => Assert.InRange(draw!.Value.Roll, 0, 0.05)); // Not null for a random loss.
    }

    [Fact]
    public void A_message_with_updates_is_explained_with_the_source_of_its_sender()
    {
        var sent = Record(Stall, 11_000).Entries.Last(entry => entry.Kind == TraceKind.Sent
            && entry.Message.Kind == MessageKind.Gossip && entry.Flight.To == new NodeId(7)
            && entry.Message.Updates.Items[0].State == MemberState.Dead);

        var graph = Explain(Stall, CauseQuestion.OfMessage(sent.Flight, sent.Message), 11_000);

        Assert.StartsWith($"{sent.Flight.From} sent n7 gossip at ", graph.Root.Text);
        Assert.Contains(graph.Nodes, node => node.Rule == Rule.SuspicionTimeout);
    }

    [Fact]
    public void A_value_leads_back_to_the_client_that_set_it()
    {
        var graph = Explain(Hello, CauseQuestion.OfValue(new NodeId(11)), 10_000);

        Assert.Equal("command at 0.4 s: set 7 at n0",
            Assert.Single(graph.Nodes, node => node.Form == CauseForm.Command).Text);
        Assert.Equal("n0", graph.Path[0].ToString());
        Assert.Equal("n11", graph.Path[^1].ToString());
        Assert.Contains(graph.Nodes, node => node.Rule == Rule.ValueSet);
    }

    [Fact]
    public void A_value_that_was_not_set_is_the_initial_value() =>
        Assert.Equal("n11 has held it since the start of the run",
            Explain(Hello, CauseQuestion.OfValue(new NodeId(11)), 300).Root.Text);

    [Fact]
    public void A_belief_that_never_changed_is_explained_with_the_actual_state()
    {
        var graph = Explain(Stall, CauseQuestion.OfBelief(new NodeId(7), new NodeId(3)), 3_500);

        Assert.Equal("n7 lists n3 as alive since the start of the run, without a change", graph.Root.Text);
        Assert.StartsWith("n3 is running but paused", graph.ActualState);
    }

    [Fact]
    public void A_rule_that_broke_is_explained_by_the_change_that_broke_it()
    {
        var death = Record(Stall, 11_000).Entries.First(entry => entry.Kind == TraceKind.Reported
            && entry.What.Rule == Rule.SuspicionTimeout);

        var graph = Explain(Stall, CauseQuestion.OfChange(death.Stamp.Id + 2), 11_000);

        Assert.Equal((Rule.SuspicionTimeout, true), (graph.Root.Rule, graph.IsFalse));
    }

    [Fact]
    public void An_event_that_never_happened_has_no_explanation()
    {
        var inquiry = new Inquiry(Hello, CauseQuestion.OfEvent(1_000_000), Instant.FromMilliseconds(2_000));
        inquiry.Play(() => true);

        Assert.Null(inquiry.Explain());
    }

    private static RunRecord Record(Scenario scenario, double milliseconds)
    {
        var inquiry = new Inquiry(scenario, CauseQuestion.OfEvent(1), Instant.FromMilliseconds(milliseconds));
        inquiry.Play(() => true);
        return inquiry.Record;
    }

    private static CauseGraph Explain(Scenario scenario, CauseQuestion question, double milliseconds)
    {
        var inquiry = new Inquiry(scenario, question, Instant.FromMilliseconds(milliseconds));
        inquiry.Play(() => true);
        return inquiry.Explain()!; // An explanation exists.
    }
}
