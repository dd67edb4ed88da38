using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis;

public sealed class ForecasterTests
{
    private static readonly Ratio SomeLoss = Ratio.Percent(5);

    [Fact]
    public void Ninety_percent_of_the_outcomes_lie_in_the_forecast_interval()
    {
        var (held, asked) = (0, 0);
        for (var seed = 1UL; seed <= 50; seed++)
        {
            foreach (var round in (int[])[1, 2, 3])
            {
                var scenario = Spreading(seed);
                var at = Instant.Zero + scenario.Node.Dissemination.Interval * round;
                if (Ask(scenario, at) is { Rounds: { } rounds })
                {
                    var truth = RoundsFrom(scenario, at);
                    held += truth >= rounds.Percentile5 && truth <= rounds.Percentile95 ? 1 : 0;
                    asked++;
                }
            }
        }

        // 150 answers, those of one run not independent: the tolerance is three standard errors of 50 runs.
        Assert.True(asked >= 140, $"only {asked} states were forecast");
        Assert.InRange((double)held / asked, 0.77, 1.0);
        Assert.True(held < asked, "an interval that always holds is too wide");
    }

    [Fact]
    public void A_repeated_forecast_gives_the_same_result()
    {
        var at = new Instant(3_000_000);

        Assert.Equal(Ask(Spreading(7), at), Ask(Spreading(7), at));
        Assert.NotEqual(Ask(Spreading(7), at), Ask(Spreading(8), at));
    }

    [Fact]
    public void A_new_seed_does_not_change_the_past()
    {
        var scenario = Spreading(7);
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(new Instant(5_000_000));
        var (events, informed) = (cluster.EventCount, cluster.Census.Informed);
        var state = cluster.Save();

        cluster.Reseed(99);
        Assert.Equal((events, informed), (cluster.EventCount, cluster.Census.Informed));
        cluster.RunUntil(new Instant(9_000_000));
        cluster.Restore(state);
        cluster.Reseed(scenario.Seed);
        cluster.RunUntil(new Instant(60_000_000));

        var undisturbed = new SimulatedCluster(scenario);
        undisturbed.RunUntil(new Instant(60_000_000));
        Assert.Equal(undisturbed.EventCount, cluster.EventCount);
        Assert.Equal(undisturbed.Counters.Bytes, cluster.Counters.Bytes);
    }

    [Fact]
    public void A_canceled_forecast_ends_at_the_next_check()
    {
        var looks = 0;

        Assert.Null(Forecaster.Of(Spreading(1), new Instant(3_000_000), new(), () => ++looks == 3));
        Assert.Equal(3, looks);
    }

    [Theory]
    [InlineData(10, 2_000, "too long")]
    [InlineData(2_000, 2_000, "too many events")]
    [InlineData(4_000_000, 63, "64 nodes")]
    public void More_work_than_allowed_is_rejected_with_a_reason(long events, int nodes, string why)
    {
        var bounds = new EnsembleBounds { MaxEvents = events, MaxNodes = nodes };

        var forecast = Forecaster.Of(Spreading(1), new Instant(3_000_000), bounds, () => false)!;

        Assert.Null(forecast.Rounds);
        Assert.Contains(why, forecast.UnavailableReason, StringComparison.Ordinal);
    }

    [Fact]
    public void There_is_no_forecast_before_a_value_is_set_and_after_all_have_it()
    {
        Assert.Contains("no value has been", Ask(ClusterRig.Calm(8), Instant.Zero).UnavailableReason,
            StringComparison.Ordinal);
        Assert.Contains(
            "have the newest", Ask(Spreading(1), new Instant(300_000_000)).UnavailableReason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_partitioned_cluster_is_never_fully_informed()
    {
        var calm = Spreading(1);
        var scenario = calm with
        {
            Commands =
            [
                new TimedCommand(new Instant(1), new CreatePartition("w", [new NodeId(0), new NodeId(1)])),
                .. calm.Commands,
            ],
        };
        var bounds = new EnsembleBounds { Runs = 20, MaxRounds = 20 };

        var forecast = Forecaster.Of(scenario, new Instant(3_000_000), bounds, () => false)!;

        Assert.Equal(double.PositiveInfinity, forecast.MaxRounds);
        Assert.Equal(double.PositiveInfinity, forecast.Rounds!.Percentile5);
    }

    private static Forecast Ask(Scenario scenario, Instant at) =>
        Forecaster.Of(scenario, at, new EnsembleBounds(), () => false)!;

    private static double RoundsFrom(Scenario scenario, Instant at)
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(at);
        while (!cluster.Census.IsConverged)
        {
            cluster.Step();
        }

        return (cluster.Now - at) / scenario.Node.Dissemination.Interval;
    }

    private static Scenario Spreading(ulong seed)
    {
        var calm = ClusterRig.Calm(64);
        return calm with
        {
            Seed = seed,
            Network = calm.Network with { Loss = SomeLoss },
            Commands = [new TimedCommand(new Instant(2), new SetValue(new NodeId(0), 7))],
        };
    }
}
