using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis;

public sealed class SpreadEnsembleTests
{
    private static readonly Instant Set = new(2);
    private static readonly Instant Second = new(60_000_000);

    [Fact]
    public void Nine_tenths_of_other_runs_lie_in_the_band_at_each_moment()
    {
        var band = Play(Spreading(1))!;
        var (inside, asked) = (0, 0);
        for (var seed = 1_000UL; seed < 1_060; seed++)
        {
            var cluster = new SimulatedCluster(Spreading(seed));
            for (var second = 2; second <= 8; second++)
            {
                var at = new Instant(second * 1_000_000L + 500_000);
                cluster.RunUntil(at);
                var point = band.At(at);
                inside += cluster.Census.Informed >= point.Low && cluster.Census.Informed <= point.High ? 1 : 0;
                asked++;
            }
        }

        // 60 runs per point. Ties widen a band of whole nodes, so more than 90 % of the runs may lie in it.
        Assert.InRange((double)inside / asked, 0.82, 1.0);
        Assert.True(inside < asked, "a band that always holds is too wide");
    }

    [Fact]
    public void The_band_equals_the_percentiles_of_separately_measured_runs()
    {
        var band = Play(Spreading(1), new EnsembleBounds { Runs = 20 })!;

        Assert.Equal(20, band.Runs);
        Assert.Equal(0, band.Points[0].High);
        Assert.All(band.Points, point => Assert.True(point.Low <= point.Middle && point.Middle <= point.High));
        Assert.Equal(64, band.Points[^1].Low);
        Assert.Equal(new SpreadBandPoint(new Instant(1_000_000_000), 64, 64, 64), band.At(new Instant(1_000_000_000)));

        var times = band.SecondsToAll(Set).Order().ToArray();
        var reached = Instant.Zero + TimeSpan.FromSeconds(times[^1]) + (Set - Instant.Zero);
        Assert.Equal(64, band.At(reached + TimeSpan.FromSeconds(1)).Low);
        Assert.True(band.At(reached - TimeSpan.FromSeconds(1)).Low < 64);
    }

    [Fact]
    public void The_percentile_of_a_run_is_the_share_of_faster_runs()
    {
        var band = Play(Spreading(1))!;
        var times = band.SecondsToAll(Set);

        var slowest = Set + TimeSpan.FromSeconds(times.Max() + 1);
        var median = Set + TimeSpan.FromSeconds(Band.Of([.. times]).Median);
        Assert.Equal(0, band.Percentile(Set, Set));
        Assert.Equal(100, band.Percentile(Set, slowest));
        Assert.InRange(band.Percentile(Set, median)!.Value, 30, 70);
        Assert.Null(band.Percentile(new Instant(77), slowest));
    }

    [Fact]
    public void Each_write_has_its_own_times()
    {
        var once = Spreading(1);
        var later = new TimedCommand(Second, new SetValue(new NodeId(3), 8));
        var twice = once with { Commands = [.. once.Commands, later] };

        var band = Play(twice)!;

        Assert.Equal(Play(once)!.SecondsToAll(Set), band.SecondsToAll(Set));
        Assert.All(band.SecondsToAll(Second), seconds => Assert.InRange(seconds, 1, 60));
    }

    [Fact]
    public void Runs_that_differ_in_their_seed_have_one_band()
    {
        var first = Play(Spreading(1), new EnsembleBounds { Runs = 20 })!;
        var second = Play(Spreading(2), new EnsembleBounds { Runs = 20 })!;

        Assert.Equal(first.Points, second.Points);
    }

    [Fact]
    public void A_run_that_never_reaches_all_nodes_counts_as_slower()
    {
        var calm = Spreading(1);
        var walled = calm with
        {
            Commands =
            [
                new TimedCommand(new Instant(1), new CreatePartition("w", [new NodeId(0), new NodeId(1)])),
                .. calm.Commands,
            ],
        };

        var band = Play(walled, new EnsembleBounds { Runs = 20, MaxRounds = 10 })!;

        Assert.All(band.SecondsToAll(Set), seconds => Assert.Equal(double.PositiveInfinity, seconds));
        Assert.Equal(0, band.Percentile(Set, new Instant(3_000_000)));
        Assert.Equal(2, band.Points[^1].High);
    }

    [Fact]
    public void Commands_on_single_messages_are_not_applied_to_other_runs()
    {
        var calm = Spreading(1);
        var dropped = calm with { Commands = [.. calm.Commands, new TimedCommand(Second, new DropMessage(1))] };

        var band = Play(dropped, new EnsembleBounds { Runs = 20 })!;

        Assert.Equal(Play(calm, new EnsembleBounds { Runs = 20 })!.Points, band.Points);
    }

    [Fact]
    public void A_canceled_run_is_repeated_and_nothing_is_counted_twice()
    {
        var ensemble = new SpreadEnsemble(Spreading(1), new EnsembleBounds { Runs = 20 });
        var first = ensemble.Simulate(0, () => false)!; // Within the limits.

        var looks = 0;
        Assert.Null(ensemble.Simulate(1, () => ++looks == 2));
        var rest = Enumerable.Range(1, 19).Select(run => ensemble.Simulate(run, () => false)!);

        Assert.Equal(2, looks);
        Assert.Equal(
            Play(Spreading(1), new EnsembleBounds { Runs = 20 })!.Points, SpreadBand.Of([first, .. rest])!.Points);
    }

    [Theory]
    [InlineData(2_000, 2_000, "too many events")]
    [InlineData(4_000_000, 63, "64 nodes")]
    public void More_work_than_allowed_is_rejected_with_a_reason(long events, int nodes, string why)
    {
        var bounds = new EnsembleBounds { MaxEvents = events, MaxNodes = nodes };

        Assert.Null(Play(Spreading(1), bounds));
        Assert.Contains(
            why, new SpreadEnsemble(Spreading(1), bounds).UnavailableReason, StringComparison.Ordinal);
    }

    /// <summary>In the first scenario, the messages of the second round arrive between 4.02 s and 4.03 s.</summary>
    [Fact]
    public void The_band_does_not_lag_behind_the_runs_between_its_points()
    {
        var hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.
        var cutOff = new TimedCommand(Instant.FromMilliseconds(12_000), new CreatePartition("wall", [new NodeId(3)]));

        var band = Play(hello with { Commands = [.. hello.Commands, cutOff] }, new EnsembleBounds { Runs = 20 })!;

        Assert.Equal(1, band.At(Instant.FromMilliseconds(400)).Low);
        Assert.InRange(band.At(Instant.FromMilliseconds(4_031)).Middle, 6, 9);
    }

    [Fact]
    public void The_number_of_samples_of_a_long_run_is_limited()
    {
        var calm = Spreading(1);
        var late = calm with
        {
            Commands = [.. calm.Commands, new TimedCommand(new Instant(300_000_000), new SetValue(new NodeId(3), 8))],
        };

        var band = Play(late, new EnsembleBounds { Runs = 20 })!;

        Assert.InRange(band.Points.Count, 300, 960);
        Assert.Equal(64, band.At(new Instant(299_000_000)).Low);
        Assert.InRange(band.At(new Instant(300_500_000)).High, 1, 63);
    }

    private static SpreadBand? Play(Scenario scenario, EnsembleBounds? bounds = null)
    {
        bounds ??= new();
        var ensemble = new SpreadEnsemble(scenario, bounds);
        return SpreadBand.Of([.. Enumerable.Range(0, bounds.Runs)
            .Select(run => ensemble.Simulate(run, () => false)).TakeWhile(run => run is not null).OfType<SpreadRun>()]);
    }

    private static Scenario Spreading(ulong seed)
    {
        var calm = ClusterRig.Calm(64);
        return calm with { Seed = seed, Commands = [new TimedCommand(Set, new SetValue(new NodeId(0), 7))] };
    }
}
