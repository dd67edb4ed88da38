using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;

namespace GossipLab.Tests.Analysis.Tuning;

/// <summary>The rate of false deaths: estimated where they are rare, counted otherwise (TUNING.md).</summary>
public sealed class FalseDeathTests
{
    // What two minutes of the default cluster look like: the overloaded node accuses a healthy one every 8 s.
    private static readonly TuningRun Usual = new()
    {
        Counted = TimeSpan.FromMinutes(2),
        Refutations = 15,
        HeardSuspicions = 2_100,
        ConfirmedSuspicions = 200,
    };

    [Fact]
    public void A_member_of_a_large_cluster_misses_a_refutation_as_the_exponential_says()
    {
        var formulas = new GossipFormulas(TuningCluster.Default with { Nodes = 5_000 }, MembershipOptions.Lan);

        Assert.Equal(16, formulas.Copies);
        Assert.InRange(formulas.Miss() / Math.Exp(-16 * 0.98), 0.98, 1.02);
    }

    [Theory]
    [InlineData(99)]
    [InlineData(999)]
    public void One_more_digit_in_the_size_prevents_most_false_deaths(int nodes)
    {
        var (below, above) = (RateOf(TuningCluster.Default with { Nodes = nodes }, Usual),
            RateOf(TuningCluster.Default with { Nodes = nodes + 1 }, Usual));

        Assert.InRange(below.PerDay.Value / above.PerDay.Value, 30, 70); // exp(4 x 0.98) is 50.
    }

    [Fact]
    public void Rare_deaths_are_estimated_within_the_bounds_of_a_long_run()
    {
        var simulation = new TuningSimulation(TuningCluster.Default with { Nodes = 8 }, Seed: 1);
        var few = simulation.MeasureLong(MembershipOptions.Lan, 0, TimeSpan.FromMinutes(5));
        var many = Enumerable.Range(1, 8)
            .Sum(run => simulation.MeasureLong(MembershipOptions.Lan, run, TimeSpan.FromHours(1)).FalseDeaths);

        var rate = RateOf(simulation.Cluster, few);

        Assert.Equal(FalseDeathBasis.Model, rate.Basis);
        Assert.True(many >= 20, $"{many} deaths");
        Assert.InRange(3.0 * many, rate.PerDay.Low, rate.PerDay.High);
    }

    [Theory]
    [InlineData(1, FalseDeathBasis.CountDisagrees)]
    [InlineData(9, FalseDeathBasis.CountDisagrees)]
    [InlineData(10, FalseDeathBasis.Counted)]
    public void Counted_deaths_are_never_overruled(int deaths, FalseDeathBasis basis)
    {
        var rate = RateOf(TuningCluster.Default, Usual with { FalseDeaths = deaths });

        Assert.Equal(basis, rate.Basis);
        Assert.Equal(720 * deaths, rate.PerDay.Value, 0.001);
    }

    [Fact]
    public void A_count_that_fits_the_model_still_raises_the_upper_bound()
    {
        TuningRun[] runs = [Usual with { FalseDeaths = 1 }, .. Enumerable.Repeat(Usual, 15)];

        var rate = new SteadyState(TuningCluster.Default, MembershipOptions.Lan, runs).FalseDeaths();

        Assert.Equal(FalseDeathBasis.Model, rate.Basis);
        Assert.Equal(45, rate.PerDay.High, 0.001);
    }

    [Fact]
    public void A_formula_that_the_count_shows_too_low_does_not_narrow_its_upper_bound()
    {
        var fatal = Enumerable.Repeat(Usual with { FalseDeaths = 1 }, 8);
        TuningRun[] runs = [.. fatal, .. Enumerable.Repeat(Usual, 352)];

        var rate = new SteadyState(TuningCluster.Default, MembershipOptions.Lan, runs).FalseDeaths();

        Assert.Equal(FalseDeathBasis.Model, rate.Basis);
        Assert.Equal(28.9, rate.PerDay.High, 0.1); // The Poisson bound for 8 events in half a day.
    }

    [Fact]
    public void Deaths_are_counted_if_suspicions_end_before_gossip_has_spread()
    {
        var slow = MembershipOptions.Lan with { GossipInterval = TimeSpan.FromSeconds(20), SuspicionMultiplier = 2 };

        var rate = new SteadyState(TuningCluster.Default, slow, [Usual]).FalseDeaths();

        Assert.Equal(FalseDeathBasis.RefutationsAreLate, rate.Basis);
        Assert.Equal(2_157, rate.PerDay.High, 1.0); // The rule of three.
    }

    [Fact]
    public void A_congested_cluster_is_counted_and_too_busy_to_be_confirmed()
    {
        var plan = TuningRig.Plan(seconds: 60) with
        {
            Cluster = new TuningCluster { Nodes = 10_000, Loss = Ratio.Percent(15) },
        };
        var busy = Usual with { FailedProbes = 150, Refutations = 150, ToAll = TimeSpan.FromSeconds(20) };

        var result = TuningRig.ResultOf(
            plan, kind => kind == TrialKind.FullSize ? [] : [.. Enumerable.Repeat(busy, 99)]);

        Assert.Equal(FalseDeathBasis.GossipIsCongested, result.FalseDeaths.Basis);
        Assert.Equal(0, result.AffordableRuns);
        Assert.Equal(TuningVerdict.Open, result.Verdict);
    }

    [Fact]
    public void Without_loss_and_overload_nobody_is_suspected()
    {
        var quiet = new TuningRun { Counted = TimeSpan.FromMinutes(2) };

        Assert.Equal(new Estimate(0, 0, 0), RateOf(new TuningCluster(), quiet).PerDay);
    }

    // Real Serf 0.8.2 agents had 803 failed probes an hour: 8 nodes, 20 % of all packets dropped.
    [Fact]
    public void Probes_fail_as_often_as_those_of_real_agents()
    {
        var cluster = new TuningCluster { Nodes = 8, Loss = Ratio.Percent(20) };
        var formulas = new GossipFormulas(cluster, MembershipOptions.Lan);

        var run = new TuningSimulation(cluster, Seed: 1).MeasureLong(MembershipOptions.Lan, 0, TimeSpan.FromHours(1));

        Assert.InRange(run.FailedProbes, 700, 900);
        Assert.InRange(3_600 * formulas.ProbesPerSecond * formulas.ProbeFailure(cluster.MaxLatency), 700, 1_000);
    }

    private static FalseDeathRate RateOf(TuningCluster cluster, TuningRun run) =>
        new SteadyState(cluster, MembershipOptions.Lan, [run]).FalseDeaths();
}
