using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;
using GossipLab.Simulation.Observers;

namespace GossipLab.Tests.Services.Labs;

/// <summary>A caption agrees with the curve and the stage beside it.</summary>
public sealed class LatestEventsTests
{
    private readonly LatestEvents _latest = new();

    [Fact]
    public void Nodes_that_learn_in_one_round_are_counted_together_although_a_caption_came_between()
    {
        Learn(node: 1, atMs: 4_021);
        _latest.Clear();
        Learn(node: 2, atMs: 4_025);
        Learn(node: 3, atMs: 4_030);

        Assert.Equal(3, _latest.Learned);
    }

    [Fact]
    public void Nodes_that_learned_in_an_earlier_round_are_not_counted()
    {
        Learn(node: 1, atMs: 2_021);
        Learn(node: 2, atMs: 4_025);

        Assert.Equal(1, _latest.Learned);
    }

    [Fact]
    public void An_important_report_does_not_hide_the_events_that_came_long_after_it()
    {
        Report(node: 5, Rule.SuspicionTimeout, atMs: 10_000);
        Report(node: 3, Rule.SelfRefuted, atMs: 24_000);

        Assert.Equal(Rule.SelfRefuted, _latest.Report?.What.Rule);
    }

    [Fact]
    public void Of_reports_within_a_second_the_most_important_one_is_kept()
    {
        Report(node: 5, Rule.SuspicionTimeout, atMs: 10_000);
        Report(node: 6, Rule.DeadAccepted, atMs: 10_100);

        Assert.Equal(Rule.SuspicionTimeout, _latest.Report?.What.Rule);
    }

    [Fact]
    public void A_failed_probe_does_not_hide_an_earlier_death()
    {
        Report(node: 5, Rule.SuspicionTimeout, atMs: 10_000);
        Report(node: 6, Rule.ProbeFailed, atMs: 14_000);

        Assert.Equal(Rule.SuspicionTimeout, _latest.Report?.What.Rule);
    }

    private void Learn(int node, int atMs) => _latest.OnReported(
        Stamp(node, atMs), NodeEvent.Of(NodeEventKind.ValueChanged, Rule.ValueAccepted, new NodeId(0)));

    private void Report(int node, Rule rule, int atMs) =>
        _latest.OnReported(Stamp(node, atMs), NodeEvent.Of(NodeEventKind.BeliefChanged, rule, new NodeId(3)));

    private static TraceStamp Stamp(int node, int atMs) =>
        new(1, Instant.FromMilliseconds(atMs), new NodeId(node), CauseKind.Message, 0, default);
}
