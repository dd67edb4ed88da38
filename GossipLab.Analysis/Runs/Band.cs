namespace GossipLab.Analysis.Runs;

/// <summary>
/// The middle 90 % of the results of several runs, by nearest rank, so that each number is the result of an actual run.
/// </summary>
/// <param name="Runs">Number of runs.</param>
/// <param name="Percentile5">The 5th percentile.</param>
/// <param name="Median">The 50th percentile.</param>
/// <param name="Percentile95">The 95th percentile; infinite if that run did not reach the goal.</param>
/// <param name="MedianRun">Index of the run with the median result; the first one if several have it.</param>
public sealed record Band(int Runs, double Percentile5, double Median, double Percentile95, int MedianRun)
{
    /// <summary>Computes the band of several results.</summary>
    /// <param name="figures">One result per run, in the order of the runs; at least one.</param>
    /// <exception cref="ArgumentException">The list is empty.</exception>
    public static Band Of(IReadOnlyList<double> figures)
    {
        ArgumentOutOfRangeException.ThrowIfZero(figures.Count);
        var order = Enumerable.Range(0, figures.Count).OrderBy(run => figures[run]).ThenBy(run => run).ToArray();
        var middle = figures[At(50)];
        var medianRun = Enumerable.Range(0, figures.Count).First(run => figures[run].Equals(middle));
        return new Band(figures.Count, figures[At(5)], middle, figures[At(95)], medianRun);

        int At(int percent) => order[(figures.Count * percent + 99) / 100 - 1];
    }

    /// <summary>
    /// Difference between the 95th and the 5th percentile; <see cref="double.NaN"/> if both are infinite.
    /// </summary>
    public double Width => Percentile95 - Percentile5;
}
