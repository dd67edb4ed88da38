using GossipLab.Analysis.Models;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Analysis;

/// <summary>Compares the prediction of the model with the results of a sweep.</summary>
public sealed class SweepModelTests
{
    [Fact]
    public void The_model_is_near_the_median_of_a_sweep_without_faults()
    {
        var ledger = SweepRig.Finish(new SweepLedger(SweepRig.FanOuts(64, 60, 1, 2, 3, 4)));

        foreach (var point in Enumerable.Range(0, ledger.Plan.Points))
        {
            var model = SweepModel.Of(ledger.Plan.ScenarioOf(point, 0), ledger.Plan.Metric)!.Value;
            var median = ledger.BandOf(point, ledger.Plan.Metric)!.Median;
            Assert.InRange(model, median - 1.01, median + 1.01);
        }
    }

    [Fact]
    public void The_predicted_times_to_inform_half_most_and_all_nodes_increase()
    {
        var run = SweepRig.FanOuts(1_000, 20, 2).Scenario;

        var figures = new[] { RunMetric.RoundsToHalf, RunMetric.RoundsToMost, RunMetric.RoundsToAll }
            .Select(metric => SweepModel.Of(run, metric)!.Value).ToList();

        Assert.True(figures[0] < figures[1] && figures[1] < figures[2]);
        Assert.Equal(figures[2] * run.Node.Dissemination.Interval.TotalSeconds,
            SweepModel.Of(run, RunMetric.SecondsToAll)!.Value, 9);
    }

    [Fact]
    public void Loss_increases_the_predicted_time() => Assert.True(
        SweepModel.Of(Push with { Network = Push.Network with { Loss = Ratio.Percent(50) } }, RunMetric.RoundsToAll)
            > SweepModel.Of(Push, RunMetric.RoundsToAll));

    [Fact]
    public void The_model_has_no_prediction_for_runs_that_it_does_not_cover()
    {
        var pull = Push.Node with { Dissemination = Push.Node.Dissemination with { Mode = DisseminationMode.Pull } };

        Assert.Null(SweepModel.Of(Push, RunMetric.Messages));
        Assert.Null(SweepModel.Of(Push with { Node = pull }, RunMetric.RoundsToAll));
        Assert.Null(SweepModel.Of(Push with { Commands = [] }, RunMetric.RoundsToAll));
        Assert.Null(SweepModel.Of(
            Push with { Commands = [.. Push.Commands, new TimedCommand(new Instant(2), new KillNode(new NodeId(3)))] },
            RunMetric.RoundsToAll));
    }

    private static Scenario Push => SweepRig.FanOuts(64, 20, 2).Scenario;
}
