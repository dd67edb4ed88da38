using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;

namespace GossipLab.Tests.Analysis.Tuning;

/// <summary>Clusters that are larger than the sample on which settings are compared.</summary>
public sealed class LargeClusterTests
{
    private static readonly TuningPlan Plan = TuningRig.Plan(seconds: 30) with { Cluster = new() { Nodes = 5_000 } };

    [Fact]
    public void The_sample_detects_a_crash_with_the_timeout_of_the_whole_cluster()
    {
        var trial = new TuningTrial(MembershipOptions.Lan, TrialKind.Crash);

        var run = Plan.Simulation.Measure(trial, 0, () => false)!;

        Assert.Equal(150, Plan.Simulation.ScenarioOf(trial, 0).Nodes);
        Assert.InRange(run.ToAll!.Value.TotalSeconds, 15.8, 21); // 4 x log10(5000) is 14.8, and the probe takes 1 s.
    }

    [Fact]
    public void The_given_and_the_recommended_settings_are_confirmed_at_full_size()
    {
        var configuration = GossipConfiguration.Read("gossip_lan {}");
        var plan = TuningPlan.For(configuration, TuningCluster.Default with { Nodes = 200 });

        var ranked = TuningRig.Finish(plan).Ranked();

        Assert.Equal(TuningVerdict.Holds, ranked[0].Verdict);
        Assert.Equal(new("retransmit_mult", "4", "5"),
            Assert.Single(configuration.ChangesTo(ranked[0].Candidate.Options)));
        Assert.Equal((0, TuningVerdict.Breaks), (ranked[1].Candidate.Index, ranked[1].FalseDeathsVerdict));
        Assert.All(ranked.Take(2), result => Assert.True(result.FullSize?.Agrees));
        Assert.All(ranked.Skip(2), result => Assert.Null(result.FullSize));
    }

    [Theory]
    [InlineData(17, TuningVerdict.Holds)]
    [InlineData(25, TuningVerdict.Open)]
    [InlineData(35, TuningVerdict.Breaks)]
    public void Runs_at_full_size_overrule_the_sample(double seconds, TuningVerdict verdict)
    {
        var small = new TuningRun { Counted = TimeSpan.FromMinutes(2), ToAll = TimeSpan.FromSeconds(17) };
        var full = small with { ToAll = TimeSpan.FromSeconds(seconds), ExchangeBytes = 2_480 };

        var result = TuningRig.ResultOf(Plan, kind => kind == TrialKind.FullSize
            ? [.. Enumerable.Repeat(full, 6)] : [.. Enumerable.Repeat(small, 59)]);

        Assert.Equal(verdict, result.Verdict);
        Assert.Equal(seconds, result.Detection.Median, 0.3);
    }

    [Fact]
    public void Deaths_at_full_size_overrule_the_estimate()
    {
        var small = new TuningRun { Counted = TimeSpan.FromMinutes(1), ToAll = TimeSpan.FromSeconds(17) };

        var result = TuningRig.ResultOf(
            Plan, kind => [kind == TrialKind.FullSize ? small with { FalseDeaths = 1 } : small]);

        Assert.Equal(1_440, result.FalseDeaths.PerDay.Value, 0.001);
    }

    [Theory]
    [InlineData(150, 20, 2_000)]
    [InlineData(3, 15, 2_000)]
    [InlineData(10_000, 30, 6_000)]
    public void The_default_limits_allow_for_the_size(int nodes, double seconds, double bytes) => Assert.Equal(
        new() { FalseDeathsPerDay = 1, DetectWithin = TimeSpan.FromSeconds(seconds), BytesPerNodeSecond = bytes },
        TuningLimits.Default(MembershipOptions.Lan, nodes));
}
