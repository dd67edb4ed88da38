using GossipLab.Core.Primitives;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.TestKit;

/// <summary>A run in which expressions are evaluated.</summary>
internal sealed class ObservedRun
{
    private readonly RunStatistics _chronicle = new();
    private readonly RunObservations _observations;

    public ObservedRun(Scenario scenario)
    {
        SimulatedCluster? cluster = null;
        var beliefs = new BeliefCensus(id => cluster!.Condition(id).IsUp);
        cluster = new SimulatedCluster(scenario, beliefs, _chronicle);
        Cluster = cluster;
        _observations = new RunObservations(() => cluster, beliefs, _chronicle);
    }

    public SimulatedCluster Cluster { get; }

    public static Expression Parse(string text)
    {
        Assert.Null(Expression.Parse(text, null, out var expression));
        return expression!;
    }

    public void RunUntil(double seconds)
    {
        var end = Instant.FromMilliseconds(seconds * 1000);
        while (Cluster.NextDue <= end)
        {
            Cluster.Step();
            _chronicle.OnStep(Cluster);
        }

        Cluster.RunUntil(end);
    }

    public ExpressionValue Answer(string text) => Parse(text).ValueIn(_observations);

    public double Number(string text) => Answer(text).Number;

    public bool IsTrue(string text) => Parse(text).HoldsIn(_observations);
}
