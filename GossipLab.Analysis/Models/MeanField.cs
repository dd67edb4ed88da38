using GossipLab.Core.Dissemination;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Analysis.Models;

/// <summary>
/// The expected number of informed nodes when each informed node pushes to f uniformly random others every T and a
/// message is lost with probability p. In lockstep: i' = n - (n - i) q^i with q = 1 - f(1 - p)/(n - 1), one latency
/// after each tick. With random phases, there are i/T ticks per second in total: di/dt = f(1 - p)/T i(t - L) (1 - i/n)
/// with the mean latency L. The model ignores randomness and stopped nodes.
/// </summary>
public static class MeanField
{
    /// <summary>Maximum number of rounds in a curve.</summary>
    public const int MaxRounds = 200;

    private const int StepsPerRound = 40;

    /// <summary>
    /// Returns the number of informed nodes over time since the value was set, until fewer than half a node is missing.
    /// </summary>
    /// <param name="nodes">Number of nodes; at least 1.</param>
    /// <param name="options">Dissemination settings.</param>
    /// <param name="network">Message loss (a probability) and mean latency (seconds).</param>
    /// <param name="start">Time at which the value was set, in seconds.</param>
    /// <returns>
    /// Points in the order of time. The curve ends with at most half a node missing, or after <see cref="MaxRounds"/>.
    /// </returns>
    public static IReadOnlyList<ModelPoint> Curve(
        int nodes, DisseminationOptions options, (double Loss, double Latency) network, double start)
    {
        var fanOut = EffectiveFanOut(options);
        var interval = options.Interval.TotalSeconds;
        return options.Phase == TickPhase.LockStep
            ? LockStepCurve(Rounds(nodes, fanOut, network.Loss), interval, network.Latency, start)
            : RandomPhaseCurve(nodes, fanOut * (1 - network.Loss) / interval, (interval, network.Latency), start);
    }

    /// <summary>
    /// Returns the number of informed nodes after round 0, 1, 2 … until fewer than half a node is missing.
    /// </summary>
    /// <param name="nodes">Number of nodes; at least 1.</param>
    /// <param name="fanOut">Number of nodes to which each informed node pushes per round; at least 1.</param>
    /// <param name="loss">Probability that a message is lost; 0 to 1.</param>
    /// <param name="first">Number of nodes that are informed at the beginning.</param>
    public static IReadOnlyList<double> Rounds(int nodes, int fanOut, double loss, double first = 1)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(nodes, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(fanOut, 1);
        var informed = Math.Min(first, nodes);
        var rounds = new List<double> { informed };
        var miss = nodes == 1 ? 0 : Math.Max(0, 1 - Math.Min(fanOut, nodes - 1) * (1 - loss) / (nodes - 1));
        while (informed < nodes - 0.5 && rounds.Count <= MaxRounds)
        {
            informed = nodes - (nodes - informed) * Math.Pow(miss, informed);
            rounds.Add(informed);
        }

        return rounds;
    }

    /// <summary>Returns whether the model applies to a run: push without a stop rule, to random nodes.</summary>
    /// <param name="scenario">The scenario of the run.</param>
    public static bool Covers(Scenario scenario)
    {
        return scenario.Node.Dissemination is { Mode: DisseminationMode.Push, Stop: StopRule.Never }
            && scenario.Overlay.Kind == OverlayKind.Complete && scenario.Payload is null;
    }

    /// <summary>Returns the effective fan-out: 1 if a node sends to the same peer twice.</summary>
    /// <param name="options">Dissemination settings.</param>
    public static int EffectiveFanOut(DisseminationOptions options)
    {
        return options.Peers == PeerSelection.SamePeerTwice ? 1 : options.FanOut;
    }

    /// <summary>Returns the mean latency of a message, in seconds.</summary>
    /// <param name="latency">Latency distribution.</param>
    public static double MeanSeconds(LatencyOptions latency)
    {
        var sigma = latency.SigmaPercent / 100.0;
        return latency.Base.TotalSeconds + latency.Spread.TotalSeconds * latency.Kind switch
        {
            LatencyKind.Fixed => 0,
            LatencyKind.Uniform => 0.5,
            LatencyKind.Exponential => 1,
            _ => Math.Exp(sigma * sigma / 2),
        };
    }

    private static List<ModelPoint> LockStepCurve(IReadOnlyList<double> rounds, double interval, double latency,
        double start)
    {
        var points = new List<ModelPoint> { new(start, rounds[0]) };
        var tick = (Math.Floor(start / interval) + 1) * interval;
        for (var round = 1; round < rounds.Count; round++, tick += interval)
        {
            points.Add(new ModelPoint(tick + latency, rounds[round - 1]));
            points.Add(new ModelPoint(tick + latency, rounds[round]));
        }

        return points;
    }

    // Euler's method with 40 steps per interval: the error is far smaller than the width of a plotted line.
    private static List<ModelPoint> RandomPhaseCurve(
        int nodes, double rate, (double Interval, double Latency) time, double start)
    {
        var step = time.Interval / StepsPerRound;
        var delay = (int)Math.Round(time.Latency / step);
        var points = new List<ModelPoint> { new(start, 1) };
        while (points[^1].Informed < nodes - 0.5 && points.Count <= MaxRounds * StepsPerRound)
        {
            var informed = points[^1].Informed;
            var telling = points.Count > delay ? points[points.Count - 1 - delay].Informed : 0;
            informed += step * rate * telling * (1 - informed / nodes);
            points.Add(new ModelPoint(points[^1].Second + step, informed));
        }

        return points;
    }
}

/// <summary>Prediction of the model for a time of the run.</summary>
/// <param name="Second">Seconds since the run began.</param>
/// <param name="Informed">Number of nodes that know the newest value; not a whole number.</param>
public readonly record struct ModelPoint(double Second, double Informed);
