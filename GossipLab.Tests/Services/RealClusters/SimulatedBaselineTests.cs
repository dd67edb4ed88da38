using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.SimulatedBaseline;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Tests.Services.Scheduling;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The simulated percentile band beside a real cluster.</summary>
public sealed class SimulatedBaselineTests
{
    private static readonly BaselinePlan Five =
        new(new RealClusterOptions { Nodes = 5 }, 5, 0, 0, TimeSpan.Zero, 0, IsDeath: false);

    [Fact]
    public void The_band_shows_how_a_value_spreads_to_all_nodes()
    {
        var band = SchedulerRig.Finish(Five.CreateRuns())!; // There are enough runs for a band.

        Assert.Equal(200, band.Runs);
        Assert.Equal(new BaselinePoint(TimeSpan.Zero, 1, 1, 1), band.Points[0]);
        Assert.Equal((5, 5, 5), (band.Points[^1].Low, band.Points[^1].Median, band.Points[^1].High));
    }

    [Fact]
    public void All_other_nodes_detect_a_simulated_crash()
    {
        var band = SchedulerRig.Finish((Five with { IsDeath = true }).CreateRuns())!; // As above.

        Assert.Equal(0, band.Points.Last(point => point.After < Seconds(4)).High);
        Assert.Equal((4, 4), (band.Points[^1].Low, band.Points[^1].High));
        Assert.InRange(band.Points[^1].After.TotalSeconds, 4, 30);
    }

    [Fact]
    public async Task A_canceled_simulation_keeps_its_results_and_can_be_resumed()
    {
        using var server = new SchedulerRig(threads: 1, new FakeTimeProvider());
        var (others, baseline) = (new GatedRuns(1), new BaselineService(server.Scheduler, SchedulerRig.Visitor));
        server.Scheduler.SubmitAnswer(new("Ben"), others);
        await others.BegunAsync();

        baseline.Follow(Five);
        Assert.True(baseline.AddResults(new(), Instant.Zero).IsBusy);
        baseline.Cancel();
        baseline.Follow(Five);
        Assert.False(baseline.AddResults(new(), Instant.Zero).IsBusy);

        others.Release(1);
        baseline.Resume();
        await server.IdleAsync();
        Assert.Equal(200, baseline.AddResults(new(), Instant.Zero).CompletedRuns);
    }

    [Fact]
    public void With_a_partition_the_simulation_waits_for_one_side_only()
    {
        var band = SchedulerRig.Finish((Five with { PartitionSide = 2 }).CreateRuns())!; // As above.

        Assert.Equal((3, 3), (band.Points[^1].Low, band.Points[^1].High));
    }

    [Fact]
    public void A_count_outside_of_the_band_is_a_deviation()
    {
        var band = Band(index => new BaselinePoint(Seconds(index), index, index + 1, index + 2));
        CurvePoint[] curve = [At(10, 1), At(11, 4), At(12, 5), At(13, 5), At(14, 2)];

        var found = BaselineComparison.Of(band, curve, curve[0].At, curve[^1].At);

        Assert.Equal((5, 2), (found.Compared, found.Inside));
        Assert.Equal(
            [(Seconds(1), Seconds(2), true, 4), (Seconds(4), Seconds(4), false, 2)],
            found.Deviations.Select(one => (one.From, one.To, one.IsAhead, one.Real)));
    }

    [Fact]
    public void The_future_is_not_compared()
    {
        var band = Band(index => new BaselinePoint(Seconds(index), 5, 5, 5));

        var found = BaselineComparison.Of(band, [At(0, 5)], Instant.Zero, Instant.FromMilliseconds(2_500));

        Assert.Equal((3, 3), (found.Compared, found.Inside));
    }

    [Fact]
    public void A_plan_counts_the_running_nodes()
    {
        var cluster = new ObservedCluster(5);
        for (var index = 0; index < 4; index++)
        {
            cluster.SetProcessState(new NodeId(index), ProcessState.Running);
        }

        cluster.SetProcessState(new NodeId(1), ProcessState.Paused);

        var plan = BaselinePlan.Of(cluster, Five.Options, isDeath: false);

        Assert.Equal(Five with { Running = 4, Paused = 1 }, plan);
        Assert.Equal(3, plan!.CreateEnsemble().Target);
    }

    [Fact]
    public void The_simulated_crash_does_not_affect_a_paused_node()
    {
        var band = SchedulerRig.Finish((Five with { IsDeath = true, Paused = 1 }).CreateRuns())!; // As above.

        Assert.Equal(0, band.Points.Last(point => point.After < Seconds(1)).High);
        Assert.Equal(3, band.Points[^1].Low);
    }

    [Fact]
    public void A_single_node_has_no_baseline()
    {
        var cluster = new ObservedCluster(5);
        cluster.SetProcessState(new NodeId(0), ProcessState.Running);

        Assert.Null(BaselinePlan.Of(cluster, Five.Options, isDeath: false));
    }

    private static BaselineBand Band(Func<int, BaselinePoint> point) =>
        new([.. Enumerable.Range(0, 5).Select(point)], 20);

    private static TimeSpan Seconds(int count) => TimeSpan.FromSeconds(count);

    private static CurvePoint At(int second, int informed) =>
        new(Instant.FromMilliseconds(second * 1000), informed, 5);
}
