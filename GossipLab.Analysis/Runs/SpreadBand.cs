using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Runs;

/// <summary>Spread of a value over time, in several runs of a scenario that differ only in their seeds.</summary>
public sealed record SpreadBand
{
    private readonly IReadOnlyList<SpreadRun> _runs;

    private SpreadBand(IReadOnlyList<SpreadRun> runs) => _runs = runs;

    /// <summary>Number of runs; at least 1.</summary>
    public int Runs => _runs.Count;

    /// <summary>
    /// Evenly spaced points in time, from the start of the run until the last run was finished; at most 960.
    /// </summary>
    public required IReadOnlyList<SpreadBandPoint> Points { get; init; }

    /// <summary>
    /// Returns the band at a time. The band is a step function; its last step holds for all later times.
    /// </summary>
    /// <param name="at">Simulated time.</param>
    public SpreadBandPoint At(Instant at)
    {
        var place = Points.Count - 1;
        while (place > 0 && Points[place].At > at)
        {
            place--;
        }

        return Points[place];
    }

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

        var stride = runs.Max(run => run.Stride);
        var moments = runs.Max(run => run.Count * run.Stride / stride + 1);
        var points = new SpreadBandPoint[moments];
        var counts = new int[runs.Count];
        for (var moment = 0; moment < moments; moment++)
        {
            for (var run = 0; run < counts.Length; run++)
            {
                counts[run] = runs[run].At(moment * stride);
            }

            Array.Sort(counts);
            var at = Instant.Zero + runs[0].Unit * ((long)moment * stride);
            points[moment] = new SpreadBandPoint(at, Rank(counts, 5), Rank(counts, 50), Rank(counts, 95));
        }

        return new SpreadBand(runs) { Points = points };
    }

    private static int Rank(int[] ascending, int percent) => ascending[(ascending.Length * percent + 99) / 100 - 1];
}

/// <summary>Number of informed nodes at one time in several runs, by nearest rank.</summary>
/// <param name="At">Simulated time.</param>
/// <param name="Low">The 5th percentile, in nodes.</param>
/// <param name="Middle">The median, in nodes.</param>
/// <param name="High">The 95th percentile, in nodes.</param>
public readonly record struct SpreadBandPoint(Instant At, int Low, int Middle, int High);
