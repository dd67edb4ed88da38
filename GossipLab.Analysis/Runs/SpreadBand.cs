using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Runs;

/// <summary>Spread of a value over time, in several runs of a scenario that differ only in their seeds.</summary>
public sealed record SpreadBand
{
    private const int MaxPoints = 960;

    private readonly IReadOnlyList<SpreadRun> _runs;

    private SpreadBand(IReadOnlyList<SpreadRun> runs) => _runs = runs;

    /// <summary>Number of runs; at least 1.</summary>
    public int Runs => _runs.Count;

    /// <summary>
    /// Evenly spaced points in time, from the start of the run until the last change in any run; at most 960.
    /// </summary>
    public required IReadOnlyList<SpreadBandPoint> Points { get; init; }

    /// <summary>Returns the band at any time, also between its points and after the last one.</summary>
    /// <param name="at">Simulated time.</param>
    public SpreadBandPoint At(Instant at) => PointOf(_runs, at);

    /// <summary>
    /// Returns the rank of a run by the time until all running nodes had a value: the share of runs that were faster,
    /// counting equally fast runs as half. Runs that never reached all nodes count as slower.
    /// </summary>
    /// <param name="written">Simulated time at which the value was set.</param>
    /// <param name="reached">Simulated time at which all running nodes had the value.</param>
    /// <returns>0 (faster than all) to 100 (slower than all); null if no run set a value at that time.</returns>
    public int? Percentile(Instant written, Instant reached)
    {
        var sooner = 0;
        var equal = 0;
        var asked = 0;
        foreach (var run in _runs)
        {
            if (run.Wrote(written))
            {
                var other = run.Reached(written);
                if (other < reached)
                {
                    sooner++;
                }

                if (other == reached)
                {
                    equal++;
                }

                asked++;
            }
        }

        return asked == 0 ? null
            : (int)Math.Round((sooner + equal / 2.0) / asked * 100, MidpointRounding.AwayFromZero);
    }

    /// <summary>
    /// Returns the seconds from a write until all running nodes had its value, for each run that contains the write.
    /// </summary>
    /// <param name="written">Simulated time at which the value was set.</param>
    /// <returns>In the order of the runs; positive infinity for a run in which not all nodes got the value.</returns>
    public IReadOnlyList<double> SecondsToAll(Instant written) =>
        [.. _runs.Where(run => run.Wrote(written)).Select(run => run.Reached(written) is { } reached
            ? (reached - written).TotalSeconds : double.PositiveInfinity)];

    /// <summary>Returns the band of runs; null for fewer than 20 runs.</summary>
    /// <param name="runs">Runs of one <see cref="SpreadEnsemble"/>.</param>
    public static SpreadBand? Of(IReadOnlyList<SpreadRun> runs)
    {
        ArgumentNullException.ThrowIfNull(runs);
        if (runs.Count < EnsembleBounds.MinRuns)
        {
            return null;
        }

        var span = runs.Max(run => run.LastChange) - Instant.Zero;
        var distance = runs[0].Unit;
        while (span > distance * (MaxPoints - 2))
        {
            distance *= 2;
        }

        var count = (int)(span / distance) + 2;
        return new SpreadBand(runs)
        {
            Points = [.. Enumerable.Range(0, count).Select(place => PointOf(runs, Instant.Zero + distance * place))],
        };
    }

    private static SpreadBandPoint PointOf(IReadOnlyList<SpreadRun> runs, Instant at)
    {
        int[] counts = [.. runs.Select(run => run.At(at)).Order()];
        return new SpreadBandPoint(at, Rank(counts, 5), Rank(counts, 50), Rank(counts, 95));
    }

    private static int Rank(int[] ascending, int percent) => ascending[(ascending.Length * percent + 99) / 100 - 1];
}

/// <summary>Number of informed nodes at one time in several runs, by nearest rank.</summary>
/// <param name="At">Simulated time.</param>
/// <param name="Low">The 5th percentile, in nodes.</param>
/// <param name="Middle">The median, in nodes.</param>
/// <param name="High">The 95th percentile, in nodes.</param>
public readonly record struct SpreadBandPoint(Instant At, int Low, int Middle, int High);
