using GossipLab.Analysis.Models;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Services.Sweeps;

/// <summary>The data that a page shows of a sweep at one moment.</summary>
/// <param name="Plan">The plan of the sweep.</param>
/// <param name="Bands">The percentile band of each point; null until a run of the point is complete.</param>
/// <param name="Bytes">The median of the bytes per second and node, for each point.</param>
public sealed record SweepPicture(SweepPlan Plan, IReadOnlyList<Band?> Bands, IReadOnlyList<double> Bytes)
{
    /// <summary>
    /// The value that the analytical model predicts at each point; null if it makes no prediction. Empty for two
    /// parameters.
    /// </summary>
    public IReadOnlyList<double?> Model { get; internal init; } = [];

    /// <summary>
    /// The largest relative deviation of the model from the measured median, and its point; null if they cannot be
    /// compared.
    /// </summary>
    public (double Share, int Point)? ModelError
    {
        get
        {
            (double Share, int Point)? worst = null;
            foreach (var (point, model) in Model.Index())
            {
                if (model is { } expected && Bands[point] is { } band && band.Median > 0 && double.IsFinite(band.Median)
                    && Math.Abs(expected - band.Median) / band.Median is var share && !(share <= worst?.Share))
                {
                    worst = (share, point);
                }
            }

            return worst;
        }
    }

    /// <summary>Whether the last median is lower than the first.</summary>
    public bool IsDecreasing => Bands is [{ } first, .., { } last] && last.Median < first.Median;

    /// <summary>Returns the picture of a ledger.</summary>
    public static SweepPicture Of(SweepLedger ledger)
    {
        ArgumentNullException.ThrowIfNull(ledger);
        var points = Enumerable.Range(0, ledger.Plan.Points).ToList();
        return new(
            ledger.Plan,
            [.. points.Select(point => ledger.BandOf(point, ledger.Plan.Metric))],
            [.. points.Select(point => ledger.BandOf(point, RunMetric.BytesPerNodeSecond)?.Median ?? 0)])
        {
            Model = ledger.Plan.Y is not null ? []
                : [.. points.Select(point => SweepModel.Of(ledger.Plan.ScenarioOf(point, 0), ledger.Plan.Metric))],
        };
    }

    /// <summary>
    /// Returns the scenario of the run with the median of a point; null until a run of the point is complete.
    /// </summary>
    /// <param name="point">The point.</param>
    public Scenario? MedianRun(int point) =>
        Bands[point] is { } band ? Plan.ScenarioOf(point, band.MedianRun) : null;

    /// <summary>
    /// Returns the index of the x value at the knee of the curve: the median with the largest distance from the
    /// straight line between the first and the last one, relative to their difference (Satopää et al. 2011). Null if
    /// there are fewer than 4 points, if a median is missing or not finite, if the largest distance is at most a tenth,
    /// or if the medians both rise and fall; such a curve is noisy or has no knee. The same holds for words.
    /// </summary>
    public int? Knee()
    {
        if (Plan.Y is not null || Plan.X.HasWords || Bands.Count < 4
            || Bands.Any(band => band is null || !double.IsFinite(band.Median)))
        {
            return null;
        }

        var medians = Bands.Select(band => band!.Median).ToArray(); // Null bands were excluded above.
        var steps = medians.Zip(medians.Skip(1), (before, after) => Math.Sign(after - before)).ToHashSet();
        if (steps.Contains(1) && steps.Contains(-1))
        {
            return null;
        }

        var first = medians[0];
        var last = medians[^1];
        var start = Plan.X.Values[0];
        var length = (double)(Plan.X.Values[^1] - Plan.X.Values[0]);
        double Distance(int index) => first.Equals(last) ? 0 : Math.Abs(
            (medians[index] - first) / (last - first) - (Plan.X.Values[index] - start) / length);
        var knee = Enumerable.Range(0, medians.Length).MaxBy(Distance);
        return Distance(knee) > 0.1 ? knee : null;
    }
}
