using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Analysis.Tuning;

public sealed class TuningPlanTests
{
    private static readonly TuningPlan Plan = TuningRig.Plan(seconds: 10);

    public static TheoryData<TuningPlan, string> Faulty => new()
    {
        { Plan with { Runs = 239 }, "runs: 239 is not within 240 to 20000" },
        { Plan with { Cluster = new TuningCluster { Nodes = 3 } }, "nodes: 3 is not within 4 to 2000" },
        { Plan with { Cluster = new TuningCluster { Nodes = 2_001 } }, "nodes: 2001 is not within 4 to 2000" },
        { Plan with { Cluster = new TuningCluster { Nodes = 8, SlowNodes = 3 } }, "nodes: 3 is not within 0 to 2" },
        { Plan with { Cluster = new TuningCluster { Zones = 9 } }, "zones: 9 is not within 1 to 8" },
        { Plan with { Limits = new TuningLimits() }, "limits: set at least one" },
        { Plan with { Limits = new TuningLimits { DetectWithin = TimeSpan.FromSeconds(601) } }, "detection time" },
        { Plan with { Limits = new TuningLimits { FalseDeathsPerDay = 0 } }, "false deaths per day" },
        { Plan with { Limits = new TuningLimits { SlowDeathsPerDay = 1e7 } }, "false deaths of overloaded nodes" },
        { Plan with { Limits = new TuningLimits { BytesPerNodeSecond = double.NaN } }, "bytes per second and node" },
        {
            Plan with { Options = MembershipOptions.Lan with { SuspicionMultiplier = 99 } },
            "SuspicionMultiplier: 99 is not within 1 to 32"
        },
        { Plan with { Cluster = Stalling(20, 20) }, "the pause must be" },
        { Plan with { Cluster = Stalling(10, 20) }, "more than 10000" },
        { Plan with { Cluster = Stalling(0, 0) }, "set the time per message" },
    };

    [Theory]
    [MemberData(nameof(Faulty))]
    public void An_error_is_reported_with_the_valid_range(TuningPlan plan, string problem)
    {
        Assert.Contains(problem, plan.FindError(), StringComparison.Ordinal);
        Assert.Throws<ArgumentException>(() => new TuningLedger(plan));
    }

    // The last belief of the crashed node (that the overloaded one is dead) must not hide that others declare it dead
    // again.
    [Fact]
    public void An_overloaded_node_is_declared_dead_again_after_the_crash()
    {
        var plan = Plan with { Cluster = new TuningCluster { Nodes = 20, SlowNodes = 1 } };

        var runs = Enumerable.Range(0, 4).Select(run => plan.Measure(plan.Options, run, () => false)!);

        Assert.All(runs, run => Assert.True(run.SlowDeaths > 0));
    }

    [Fact]
    public void Settings_do_not_change_the_faults_of_a_run()
    {
        var plan = Plan with
        {
            Cluster = new TuningCluster { Nodes = 40, SlowNodes = 3, PauseDuration = TimeSpan.FromSeconds(2) },
        };

        var one = plan.ScenarioOf(MembershipOptions.Lan, 7);
        var other = plan.ScenarioOf(MembershipOptions.Lan with { GossipNodes = 5 }, 7);

        Assert.Equal(one.Seed, other.Seed);
        Assert.Equal(one.Commands, other.Commands);
        Assert.Empty(ScenarioValidator.Validate(one));
        Assert.Equal(3, one.Commands.Count(timed => timed.Command is SlowNode));
        Assert.Single(one.Commands, timed => timed.Command is KillNode kill && !plan.Cluster.IsSlow(kill.Node.Index));
    }

    [Fact]
    public void A_run_is_long_enough_for_the_longest_suspicion_and_twice_the_limit()
    {
        var plan = TuningRig.Plan(seconds: 100);

        Assert.Equal(24, plan.Suspicions(MembershipOptions.Lan).Max.TotalSeconds);
        Assert.Equal(24, plan.CountingStart(MembershipOptions.Lan).TotalSeconds);
        Assert.Equal(224, plan.DurationOf(MembershipOptions.Lan).TotalSeconds);
        Assert.Equal(120, plan.CountingStart(MembershipOptions.Wan).TotalSeconds);
    }

    private static TuningCluster Stalling(double stall, double every) => new()
    {
        SlowNodes = 3,
        TimePerMessage = TimeSpan.Zero,
        PauseDuration = TimeSpan.FromMilliseconds(stall),
        PauseCycle = TimeSpan.FromMilliseconds(every),
    };
}
