using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Simulation;

/// <summary>A run in the memory of a finished run equals a run in new memory.</summary>
public sealed class ClusterPoolTests
{
    private readonly ClusterPool _pool = new();

    // Keeps the cluster alive, which the pool does not.
    private SimulatedCluster? _last;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Random_scenarios_give_the_same_results_after_each_other(bool isObserved)
    {
        for (ulong number = 1; number <= 300; number++)
        {
            var scenario = RandomScenarios.Of(number);
            var kind = number > 100 ? MembershipKind.Swim : scenario.Node.MembershipKind;
            scenario = scenario with { Node = scenario.Node with { MembershipKind = kind } };
            var (expected, actual) = (new TraceHash(), new TraceHash());
            var fresh = new SimulatedCluster(scenario, isObserved ? [expected] : []);

            fresh.RunUntil(Instant.FromMilliseconds(3_000 + 1_001 * (number % 60)));
            var reused = Run(scenario, fresh.Now, isObserved ? [actual] : []);

            Assert.True(
                (expected.Value, Describe(fresh)) == (actual.Value, Describe(reused)),
                $"run {number}: {ScenarioJson.Write(scenario)}");
        }
    }

    [Fact]
    public void Runs_of_a_search_give_the_same_results_with_and_without_a_pool()
    {
        var simulation = new TuningSimulation(TuningCluster.Default with { Nodes = 40, SlowNodes = 2 }, Seed: 1);
        MembershipOptions[] candidates = [MembershipOptions.Lan, MembershipOptions.Local, MembershipOptions.Wan];

        Assert.All(candidates, (options, run) => Assert.Equal(
            simulation.Measure(new(options, (TrialKind)run), run, static () => false),
            simulation.Measure(new(options, (TrialKind)run), run, static () => false, _pool)));
    }

    [Theory]
    [InlineData("static")]
    [InlineData("swim")]
    public void A_later_run_allocates_less_than_a_tenth_of_the_first(string kind)
    {
        var scenario = new Scenario
        {
            Nodes = 1_000,
            Node = new GossipNodeOptions { MembershipKind = RandomScenarios.KindOf(kind) },
            Commands = [new(Instant.Zero, new SetValue(new(0), 7)), new(Instant.Zero, new KillNode(new(1)))],
        };

        long[] bytes = [.. Enumerable.Range(1, 4).Select(seed => Allocated(scenario with { Seed = (ulong)seed }))];

        Assert.InRange(bytes[^1], 0, bytes[0] / 10);
    }

    private static string Describe(SimulatedCluster cluster) =>
        $"{cluster.EventCount} {cluster.Counters.Bytes} {cluster.Counters.Delivered} {cluster.Census.Informed} "
        + string.Concat(cluster.Scenario.FirstNodes().Select(cluster.View).Select(view =>
            $"{view} {string.Concat(view.Membership?.Members ?? [])} {string.Concat(view.Membership?.Rumors ?? [])}"));

    private long Allocated(Scenario scenario)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        Run(scenario, Instant.FromMilliseconds(20_000), []);
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private SimulatedCluster Run(Scenario scenario, Instant end, IClusterObserver[] observers)
    {
        _last = _pool.Start(scenario, observers);
        _last.RunUntil(end);
        _pool.Return(_last);
        return _last;
    }
}
