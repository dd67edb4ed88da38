using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;

namespace GossipLab.Operations.RealClusters.SimulatedBaseline;

/// <summary>A span of time in which the real cluster was outside the simulated band.</summary>
/// <param name="From">The start of the deviation, counted from the start of the event.</param>
/// <param name="To">The end of the deviation so far.</param>
/// <param name="IsAhead">True if more nodes were informed than in the band; false if fewer were.</param>
/// <param name="Real">Number of informed nodes in the real cluster at the start of the deviation.</param>
/// <param name="Band">The simulated band at the start of the deviation.</param>
public sealed record BaselineDeviation(TimeSpan From, TimeSpan To, bool IsAhead, int Real, BaselinePoint Band);

/// <summary>The deviations of the real cluster from the simulated band.</summary>
public sealed record BaselineComparison(IReadOnlyList<BaselineDeviation> Deviations, int Compared, int Inside)
{
    /// <summary>Compares the real cluster with each point of the band up to the present moment.</summary>
    /// <param name="band">The band.</param>
    /// <param name="curve">The number of informed nodes in the real cluster over time.</param>
    /// <param name="start">The moment of the event in the real cluster.</param>
    /// <param name="now">The moment up to which the state of the real cluster is known.</param>
    public static BaselineComparison Of(BaselineBand band, IReadOnlyList<CurvePoint> curve, Instant start, Instant now)
    {
        var baselineDeviations = new List<BaselineDeviation>();
        var compared = 0;
        var inside = 0;
        BaselineDeviation? open = null;
        foreach (var point in band.Points)
        {
            if (start + point.After > now)
            {
                break;
            }

            compared++;
            var real = CountAt(curve, start + point.After);

            // Reports of several nodes arrive out of order, so nodes that were informed next may count from the start.
            var isAhead = real > point.High && point.After > TimeSpan.Zero;
            var isBehind = real < point.Low;
            if (open is not null && (isAhead || isBehind) && open.IsAhead == isAhead)
            {
                open = open with { To = point.After };
                baselineDeviations[^1] = open;
                continue;
            }

            open = isAhead || isBehind ? new BaselineDeviation(point.After, point.After, isAhead, real, point) : null;
            if (open is null)
            {
                inside++;
            }

            if (open is not null)
            {
                baselineDeviations.Add(open);
            }
        }

        return new BaselineComparison(baselineDeviations, compared, inside);
    }

    private static int CountAt(IReadOnlyList<CurvePoint> curve, Instant at)
    {
        var count = 0;
        foreach (var point in curve)
        {
            if (point.At > at)
            {
                break;
            }

            count = point.Informed;
        }

        return count;
    }
}
