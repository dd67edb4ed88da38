using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Analysis.Tuning;

public sealed class TuningPlanTests
{
    private static readonly TuningPlan Plan = TuningRig.Plan(seconds: 10);

    public static TheoryData<TuningPlan, string> Faulty => new()
    {
        { Plan with { Effort = 17 }, "effort: 17 is not within 1 to 16" },
        { Plan with { Cluster = new TuningCluster { Nodes = 2 } }, "nodes: 2 is not within 3 to 10000" },
        { Plan with { Cluster = new TuningCluster { Nodes = 10_001 } }, "nodes: 10001 is not within 3 to 10000" },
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

    [Fact]
    public void An_overloaded_node_is_declared_dead_again_and_again()
    {
        var simulation = new TuningSimulation(new TuningCluster { Nodes = 20, SlowNodes = 1 }, Seed: 1);

        Assert.True(simulation.Measure(new(Plan.Options, TrialKind.Steady), 0, () => false)!.SlowDeaths > 1);
    }

    [Fact]
    public void Settings_do_not_change_the_faults_of_a_run()
    {
        var plan = Plan with
        {
            Cluster = new TuningCluster { Nodes = 40, SlowNodes = 3, PauseDuration = TimeSpan.FromSeconds(2) },
        };

        var one = plan.Simulation.ScenarioOf(new(MembershipOptions.Lan, TrialKind.Crash), 7);
        var other = plan.Simulation.ScenarioOf(new(MembershipOptions.Lan with { GossipNodes = 5 }, TrialKind.Crash), 7);

        Assert.Equal(one.Seed, other.Seed);
        Assert.Equal(one.Commands, other.Commands);
        Assert.Empty(ScenarioValidator.Validate(one));
        Assert.Equal(3, one.Commands.Count(timed => timed.Command is SlowNode));
        Assert.Single(one.Commands, timed => timed.Command is KillNode kill && !plan.Cluster.IsSlow(kill.Node.Index));
    }

    // Nodes that start together would have their first exchange after 120 s.
    [Fact]
    public void Counting_begins_after_the_longest_suspicion_and_with_exchanges_at_their_usual_rate()
    {
        var simulation = new TuningSimulation(new(), Seed: 1);
        var trial = new TuningTrial(Plan.Options, TrialKind.Steady);

        var early = simulation.Measure(trial with { Kind = TrialKind.Crash }, 0, () => false)!;

        Assert.Equal(52.2, simulation.WarmUp(trial).TotalSeconds, 0.1);
        Assert.InRange(early.Counted.TotalSeconds, 14, 22);
        Assert.InRange(early.ExchangeBytes, 80, 240); // On average 160 bytes per node and second.
    }

    [Fact]
    public void A_steady_run_of_a_busy_cluster_ends_early()
    {
        var simulation = new TuningSimulation(new() { Loss = Ratio.Percent(20) }, Seed: 1);

        var run = simulation.Measure(new(MembershipOptions.Local, TrialKind.Steady), 0, () => false)!;

        Assert.Equal(20, run.Counted.TotalSeconds);
    }

    private static TuningCluster Stalling(double stall, double every) => new()
    {
        SlowNodes = 3,
        TimePerMessage = TimeSpan.Zero,
        PauseDuration = TimeSpan.FromMilliseconds(stall),
        PauseCycle = TimeSpan.FromMilliseconds(every),
    };
}
