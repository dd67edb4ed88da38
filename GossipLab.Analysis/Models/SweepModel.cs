using GossipLab.Analysis.Runs;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Models;

/// <summary>
/// Prediction of the mean-field model (<see cref="MeanField"/>) for the spread times that a sweep measures: when its
/// curve reaches half, 99 %, or all but half a node. The model ignores randomness and failures.
/// </summary>
public static class SweepModel
{
    private const double AllBut = 0.5;

    /// <summary>Returns the predicted value of a metric.</summary>
    /// <param name="scenario">Scenario of the run.</param>
    /// <param name="metric">The measured metric.</param>
    /// <returns>
    /// Seconds or gossip intervals, depending on the metric; null if the model does not cover the metric or the run. It
    /// covers runs with a single write, push without a stop rule, and a network that does not change.
    /// </returns>
    public static double? Of(Scenario scenario, RunMetric metric)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var spread = scenario.Node.Dissemination;
        if (ShareOf(metric) is not { } share || !MeanField.Covers(scenario)
            || scenario.Commands is not [{ Command: SetValue } write])
        {
            return null;
        }

        var nodes = scenario.Nodes;
        var start = write.At.Seconds;
        var wanted = Math.Min(nodes * share, nodes - AllBut);
        var network = (scenario.Network.Loss.Value, MeanField.MeanSeconds(scenario.Network.Latency));
        foreach (var point in MeanField.Curve(nodes, spread, network, start))
        {
            if (point.Informed >= wanted)
            {
                var seconds = point.Second - start;
                return IsInRounds(metric) ? seconds / spread.Interval.TotalSeconds : seconds;
            }
        }

        return null;
    }

    private static double? ShareOf(RunMetric metric) => metric switch
    {
        RunMetric.SecondsToHalf or RunMetric.RoundsToHalf => 0.5,
        RunMetric.SecondsToMost or RunMetric.RoundsToMost => 0.99,
        RunMetric.SecondsToAll or RunMetric.RoundsToAll => 1,
        _ => null,
    };

    private static bool IsInRounds(RunMetric metric) =>
        metric is RunMetric.RoundsToHalf or RunMetric.RoundsToMost or RunMetric.RoundsToAll;
}
