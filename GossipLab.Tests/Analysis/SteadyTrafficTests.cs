using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Tests.Analysis.Tuning;

namespace GossipLab.Tests.Analysis;

/// <summary>
/// Measures the bytes per second of runs that are shorter than the time between two push/pull exchanges.
/// </summary>
public sealed class SteadyTrafficTests
{
    // Push/pull exchanges are 60 s apart.
    private static readonly Scenario Calm = ClusterRig.Swim(64);

    [Theory]
    [InlineData(20)]
    [InlineData(100)]
    public void A_short_run_measures_the_steady_state_bandwidth(int seconds)
    {
        var cluster = new SimulatedCluster(Calm);
        cluster.RunUntil(Instant.FromMilliseconds(120_000));
        var before = cluster.Counters.Bytes;
        cluster.RunUntil(Instant.FromMilliseconds(240_000));
        var settled = (cluster.Counters.Bytes - before) / 120.0 / Calm.Nodes;

        var limit = TimeSpan.FromSeconds(seconds);
        var measured = MeasuredRun.Measure(Calm, limit, static () => false, atLeast: limit)!
            .Read(RunMetric.BytesPerNodeSecond);

        Assert.InRange(measured, 0.97 * settled, 1.03 * settled);
    }

    [Fact]
    public void A_search_for_settings_measures_the_steady_state_bandwidth()
    {
        var plan = TuningRig.Plan(seconds: 30) with { Cluster = new TuningCluster { Nodes = 64 }, IsCheck = true };

        Assert.InRange(TuningRig.Finish(plan).Ranked()[0].Bytes.Value, 220, 260);
    }

    [Fact]
    public void Push_pull_is_most_of_the_traffic_of_2000_nodes() =>
        Assert.InRange(SteadyTraffic.ExchangedPerSecond(GossipNodeOptions.Swim, 2_000), 1_260, 1_270);
}
