using GossipLab.Core.Primitives;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Expressions;

public sealed class WatchedConditionTests
{
    [Theory]
    [InlineData("share == 1", 20)]
    [InlineData("informed > 3 && holders(value(n0)) >= nodes / 2", 20)]
    [InlineData("informed == 1 || abs(informed - 8) < 3", 20)]
    [InlineData("time_to(0.5) > 0", int.MaxValue)]
    [InlineData("now > 5 && share == 1", int.MaxValue)]
    public void A_condition_is_evaluated_again_only_when_one_of_its_inputs_has_changed(string text, int maxEvaluations)
    {
        Assert.Null(Expression.Parse(text, ExpressionType.Truth, out var condition));
        var (statistics, beliefs) = (new RunStatistics(), new BeliefCensus(_ => true));
        var cluster = new SimulatedCluster(ScenarioLibrary.Find("hello")!.Scenario with { Nodes = 16 }, statistics);
        var run = new RunObservations(() => cluster, beliefs, statistics);
        var watched = new WatchedCondition(condition!, run);
        var answers = new HashSet<bool>();

        while (cluster.Now < Instant.FromMilliseconds(30_000) && cluster.Step())
        {
            statistics.OnStep(cluster);
            answers.Add(watched.Holds());
            Assert.Equal(new WatchedCondition(condition!, run).Holds(), watched.Holds());
        }

        Assert.Equal(2, answers.Count);
        Assert.InRange(watched.Evaluations, 2, maxEvaluations);
    }
}
