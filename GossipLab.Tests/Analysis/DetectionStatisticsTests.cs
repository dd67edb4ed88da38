using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis;

public sealed class DetectionStatisticsTests
{
    [Fact]
    public void A_crash_is_measured_until_all_nodes_have_detected_it()
    {
        var scenario = ScenarioLibrary.Find("crash-detection")!.Scenario;

        var result = MeasuredRun.Measure(scenario, TimeSpan.FromMinutes(5), () => false)!;

        Assert.NotNull(result.ToFirstDetection);
        Assert.True(result.ToAllDetections >= result.ToFirstDetection);
        Assert.Equal(0, result.FalseDeaths);
    }

    // The six pairs of nodes contain four whose nodes are in different halves; these four differ.
    [Theory]
    [InlineData(25)]
    [InlineData(100)]
    [InlineData(300)]
    public void Halves_that_do_not_know_each_other_disagree_permanently(int seconds)
    {
        var plan = SweepJson.Read(File.ReadAllText(Cases.PathOf("split-for-ever.gossipsweep.json")), out _)!;
        var lasts = TimeSpan.FromSeconds(seconds);

        var result = MeasuredRun.Measure(plan.ScenarioOf(0, 0), lasts, () => false, lasts)!;

        Assert.Equal(0.667, result.Read(plan.Metric), 3);
    }

    [Fact]
    public void A_run_lasts_at_least_its_minimum_duration()
    {
        var scenario = ScenarioLibrary.Find("false-suspicion")!.Scenario;

        var result = MeasuredRun.Measure(
            scenario, TimeSpan.FromMinutes(5), () => false, atLeast: TimeSpan.FromMinutes(2))!;

        Assert.InRange(result.Lasted, TimeSpan.FromMinutes(2), TimeSpan.FromMinutes(3));
        Assert.True(result.FalseSuspicions > 0 && result.Refutations > 0);
        Assert.Equal(
            result.FalseSuspicions / result.Lasted.TotalHours / result.Nodes,
            result.Read(RunMetric.FalseSuspicionsPerNodeHour), 9);
    }
}
