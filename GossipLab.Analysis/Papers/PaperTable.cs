using GossipLab.Analysis.Runs;

namespace GossipLab.Analysis.Papers;

/// <summary>A reproduction of a published table or curve.</summary>
/// <param name="Title">Title of the table.</param>
/// <param name="Source">Authors, title, year and place in the paper.</param>
/// <param name="Setup">The simulated setup, in enough detail to repeat it.</param>
/// <param name="Cases">Name of the parameter that differs between the lines.</param>
/// <param name="Quantities">The measured quantities, with units.</param>
/// <param name="Lines">The lines of the table.</param>
/// <param name="Runs">Number of runs per line.</param>
/// <param name="Differences">
/// Differences from the published table and their reasons, including data that was not available.
/// </param>
public sealed record PaperTable(
    string Title, string Source, string Setup, string Cases, IReadOnlyList<string> Quantities,
    IReadOnlyList<PaperLine> Lines, int Runs, string Differences)
{
    /// <summary>Main result of the table. By default the number of printed values that were reproduced.</summary>
    public string Summary { get; init; } = Met(Lines);

    // Printed numbers are rounded, so the limits of the band are widened by 0.5 %.
    private static string Met(IReadOnlyList<PaperLine> lines)
    {
        var printed = lines.SelectMany(line => line.Figures).Where(figure => figure.Published is not null).ToList();
        var met = printed.Count(figure =>
            figure.Published >= 0.995 * figure.Percentile5 && figure.Published <= 1.005 * figure.Percentile95);
        return FormattableString.Invariant(
            $"{met} of {printed.Count} printed numbers lie within the bands of the runs.");
    }
}

/// <summary>A line of a reproduced table.</summary>
/// <param name="Case">The simulated case, in the terms of the paper.</param>
/// <param name="Figures">One figure per quantity of the table, in the same order.</param>
public sealed record PaperLine(string Case, IReadOnlyList<PaperFigure> Figures);

/// <summary>A published number and the results of simulated runs for the same quantity.</summary>
/// <param name="Published">The number in the paper; null if the paper has none or it was not available.</param>
/// <param name="Mean">Mean of the runs.</param>
/// <param name="Percentile5">5th percentile of the runs.</param>
/// <param name="Percentile95">95th percentile of the runs.</param>
public sealed record PaperFigure(double? Published, double Mean, double Percentile5, double Percentile95)
{
    /// <summary>Computes the figure from the results of the runs.</summary>
    /// <param name="published">The number in the paper; see <see cref="Published"/>.</param>
    /// <param name="runs">One result per run; at least one.</param>
    /// <exception cref="ArgumentOutOfRangeException">The list of runs is empty.</exception>
    public static PaperFigure Of(double? published, IReadOnlyList<double> runs)
    {
        ArgumentNullException.ThrowIfNull(runs);
        var band = Band.Of(runs);
        return new PaperFigure(published, runs.Average(), band.Percentile5, band.Percentile95);
    }

    /// <summary>Computes how often a condition was true, in percent, with a 90 % confidence interval.</summary>
    /// <param name="published">The number in the paper; see <see cref="Published"/>.</param>
    /// <param name="runs">One result per run; at least one.</param>
    /// <param name="isSo">Returns whether the condition is true for a result.</param>
    internal static PaperFigure Share(double? published, IReadOnlyList<double> runs, Func<double, bool> isSo)
    {
        const double NineOfTen = 1.645; // standard deviations to either side
        var share = (double)runs.Count(isSo) / runs.Count;
        var spread = NineOfTen * Math.Sqrt(share * (1 - share) / runs.Count);
        return new PaperFigure(
            published, 100 * share, 100 * Math.Max(0, share - spread), 100 * Math.Min(1, share + spread));
    }
}
