using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Tuning;

/// <summary>A figure of runs with a crash, as the sample predicts it and as the whole cluster shows it.</summary>
/// <param name="Predicted">The mean in the sample, plus what depends on the size.</param>
/// <param name="Measured">The mean in the whole cluster.</param>
/// <param name="Agrees">Whether they differ by at most a tenth, or by no more than chance explains.</param>
public sealed record ConfirmedFigure(double Predicted, double Measured, bool Agrees);

/// <summary>Compares short runs of the whole cluster with what the same runs of its sample predict.</summary>
/// <param name="Runs">Number of runs of the whole cluster.</param>
/// <param name="Detection">Seconds from the crash until every healthy node believes it.</param>
/// <param name="Bytes">Bytes sent per node and second, the news of the crash included.</param>
public sealed record FullSizeCheck(int Runs, ConfirmedFigure Detection, ConfirmedFigure Bytes)
{
    private const double Tolerance = 0.1;
    private const int MinRuns = 2;
    private const int MaxRuns = 6;

    // Changes of beliefs that the runs of one candidate may cause. A million take about ten seconds.
    private const double MaxBeliefChanges = 1_000_000;

    /// <summary>Whether both figures agree.</summary>
    public bool Agrees => Detection.Agrees && Bytes.Agrees;

    internal static FullSizeCheck Of(
        SteadyState steady, IReadOnlyList<TuningRun> ofSample, IReadOnlyList<TuningRun> ofCluster)
    {
        var seconds = steady.AddedSeconds;
        var bytes = steady.AddedBytes;
        return new(ofCluster.Count,
            Compare([.. ofSample.Select(run => Seconds(run) + seconds)], [.. ofCluster.Select(Seconds)]),
            Compare([.. ofSample.Select(run => run.DatagramBytes + bytes)],
                [.. ofCluster.Select(run => run.DatagramBytes + run.ExchangeBytes)]));
    }

    /// <summary>Returns the number of runs of the whole cluster; 0 if it is too busy to be simulated.</summary>
    internal static int AffordableRuns(TuningPlan plan, MembershipOptions options, double suspicionsPerDay)
    {
        var lasts = plan.Simulation.WarmUp(new(options, TrialKind.FullSize))
            + options.SuspicionTime(plan.Cluster.Nodes, plan.Cluster.Nodes) + 3 * options.ProbeInterval;
        var changes = 2 * plan.Cluster.Nodes * (1 + suspicionsPerDay * lasts.TotalDays);
        var runs = (int)Math.Min(MaxRuns, MaxBeliefChanges / changes);
        return runs < MinRuns ? 0 : runs * plan.Effort;
    }

    internal static double Seconds(TuningRun run) => run.ToAll?.TotalSeconds ?? double.PositiveInfinity;

    // Chance is judged by the spread of the sample, which has many more runs: three standard errors.
    private static ConfirmedFigure Compare(List<double> predicted, List<double> measured)
    {
        var expected = predicted.Average();
        var found = measured.Average();
        var variance = predicted.Average(figure => (figure - expected) * (figure - expected));
        var chance = 3 * Math.Sqrt(variance / predicted.Count + variance / measured.Count);
        return new(expected, found,
            expected.Equals(found) || Math.Abs(found - expected) <= Math.Max(Tolerance * expected, chance));
    }
}
