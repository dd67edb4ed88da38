using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>For any question about any run, there is a valid answer, and asking does not change the run.</summary>
public sealed class AnyQuestionTests
{
    [Fact]
    public void Every_kind_of_question_is_answered_in_random_scenarios()
    {
        for (var number = 1UL; number <= 60; number++)
        {
            var rng = new KeyedRandom(number, 2).Draw(DrawPurpose.Scenario, Instant.Zero);
            var scenario = RandomScenarios.Of(number);
            var at = Instant.FromMilliseconds(1 + rng.Below(40_000));
            var (node, other) = (new NodeId(rng.Below(scenario.Nodes)), new NodeId(rng.Below(scenario.Nodes)));
            foreach (var question in Questions(node, other, 1 + rng.Below(400)))
            {
                ShouldBeSound(Play(scenario, question, at), $"random scenario {number}, {question}");
            }
        }
    }

    [Fact]
    public void A_question_does_not_change_the_run()
    {
        var scenario = RandomScenarios.Of(12);
        var at = Instant.FromMilliseconds(30_000);
        var inquiry = Play(scenario, CauseQuestion.OfEvent(1), at);
        var (trace, plain) = (new Trace(), new TraceHash());
        new SimulatedCluster(scenario, trace, plain).RunUntil(at);

        Assert.Equal(trace.Entries.Select(TraceText.Of), inquiry.Record.Entries.Select(TraceText.Of));
    }

    [Fact]
    public void The_record_of_one_member_gives_the_same_answer_as_a_full_record()
    {
        var scenario = ScenarioLibrary.Find("stall-false-death")!.Scenario; // The library contains it.
        var at = Instant.FromMilliseconds(11_000);
        var narrow = Play(scenario, CauseQuestion.OfBelief(new NodeId(7), new NodeId(3)), at);
        var wide = Play(scenario, CauseQuestion.OfEvent(narrow.FindEffect()!.Stamp.Id), at); // n7 believes it dead.

        Assert.True(narrow.Record.Entries.Count < wide.Record.Entries.Count);
        Assert.Equal(
            narrow.Explain()!.Nodes.Where(node => node.Form != CauseForm.Timer).Select(node => node.Text).Order(),
            wide.Explain()!.Nodes.Where(node => node.Form != CauseForm.Timer).Select(node => node.Text).Order());
    }

    private static CauseQuestion[] Questions(NodeId node, NodeId other, int number) =>
    [
        CauseQuestion.OfBelief(node, other), CauseQuestion.OfValue(node),
        CauseQuestion.OfEvent(number), CauseQuestion.OfMessage(number),
        CauseQuestion.OfNotInformed(node),
        CauseQuestion.OfNotDead(node, other), CauseQuestion.OfNotCleared(node, other),
    ];

    private static void ShouldBeSound(Inquiry inquiry, string what)
    {
        var (graph, not) = (inquiry.Explain(), inquiry.ExplainNot());
        Assert.True(not is null || not.Text.EndsWith('.'), what);
        Assert.InRange(not?.ProbabilityOfNone ?? 0, 0, 1);
        foreach (var node in graph?.Nodes ?? [])
        {
            Assert.NotEmpty(node.Text);
            Assert.All(node.Causes, cause => Assert.InRange(cause, 0, graph!.Nodes.Count - 1)); // In the same graph.
        }

        Assert.Equal(graph?.Nodes.Count ?? 0, graph?.Lines().Count(line => line.IsNew) ?? 0);
        var search = new CounterfactualSearch(inquiry, graph, not);
        Assert.All(search.Candidates, change =>
            Assert.Empty(ScenarioValidator.Validate(change.ApplyTo(inquiry.Scenario))));
    }

    private static Inquiry Play(Scenario scenario, CauseQuestion question, Instant at)
    {
        var inquiry = new Inquiry(scenario, question, at);
        inquiry.Play(() => true);
        return inquiry;
    }
}
