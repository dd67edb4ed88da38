namespace GossipLab.Analysis.Tuning;

/// <summary>An estimated value with a lower and an upper bound, each with 95 % confidence.</summary>
/// <param name="Value">The measured value.</param>
/// <param name="Low">Lower bound with 95 % confidence.</param>
/// <param name="High">Upper bound with 95 % confidence.</param>
public sealed record Estimate(double Value, double Low, double High)
{
    internal const double Normal = 1.6449; // 95 % quantile of the normal distribution.

    /// <summary>
    /// Estimates the rate of rare events with the Poisson distribution (Byar's approximation). Without any event the
    /// upper bound is 3.0 events (rule of three). Clustered events carry less information: the counts are divided by
    /// the ratio of their variance to their mean.
    /// </summary>
    /// <param name="counts">Number of events in each run.</param>
    /// <param name="exposure">Total observed time of all runs; more than 0.</param>
    public static Estimate OfRate(IReadOnlyList<int> counts, double exposure)
    {
        ArgumentNullException.ThrowIfNull(counts);
        var sum = counts.Sum();
        if (sum == 0)
        {
            return new Estimate(0, 0, -Math.Log(0.05) / exposure);
        }

        var mean = (double)sum / counts.Count;
        var variance = counts.Count > 1
            ? counts.Sum(count => (count - mean) * (count - mean)) / (counts.Count - 1) : mean;
        var clustering = Math.Max(1, variance / mean);
        var events = sum / clustering;
        return new Estimate(
            sum / exposure,
            clustering * events * Cube(1 - 1 / (9 * events) - Normal / (3 * Math.Sqrt(events))) / exposure,
            clustering * (events + 1) * Cube(1 - 1 / (9 * (events + 1)) + Normal / (3 * Math.Sqrt(events + 1)))
                / exposure);
    }

    /// <summary>Estimates a share of runs with the binomial distribution (Clopper and Pearson).</summary>
    /// <param name="hits">Number of runs with the event; 0 to <paramref name="runs"/>.</param>
    /// <param name="runs">Total number of runs; at least 1.</param>
    public static Estimate OfShare(int hits, int runs) => new(
        (double)hits / runs,
        hits == 0 ? 0 : Solve(share => AtMost(hits - 1, runs, share) > 0.95),
        hits == runs ? 1 : Solve(share => AtMost(hits, runs, share) > 0.05));

    /// <summary>Estimates the mean of approximately normally distributed results.</summary>
    /// <param name="figures">One result per run; at least one.</param>
    public static Estimate OfMean(IReadOnlyList<double> figures)
    {
        ArgumentNullException.ThrowIfNull(figures);
        var mean = figures.Average();
        var variance = figures.Count > 1
            ? figures.Sum(figure => (figure - mean) * (figure - mean)) / (figures.Count - 1) : 0;
        var off = Normal * Math.Sqrt(variance / figures.Count);
        return new Estimate(mean, mean - off, mean + off);
    }

    /// <summary>Returns the estimate multiplied by a number.</summary>
    /// <param name="factor">At least 0.</param>
    public Estimate Times(double factor) => new(Value * factor, Low * factor, High * factor);

    /// <summary>Returns the sum of two estimates. Their bounds are added, which errs on the safe side.</summary>
    internal Estimate Plus(Estimate other) => new(Value + other.Value, Low + other.Low, High + other.High);

    /// <summary>
    /// Returns the estimate with a further, independent error. The logarithms of both errors add like the sides of a
    /// right triangle.
    /// </summary>
    /// <param name="factor">Factor by which the value may be too high or too low; more than 1.</param>
    internal Estimate Widen(double factor) => Value == 0 ? new(0, 0, High * factor) : new(Value,
        Value / Math.Exp(double.Hypot(Math.Log(Value / Low), Math.Log(factor))),
        Value * Math.Exp(double.Hypot(Math.Log(High / Value), Math.Log(factor))));

    // Returns the probability of at most a number of hits.
    private static double AtMost(int hits, int runs, double share)
    {
        var log = runs * Math.Log(1 - share);
        var odds = Math.Log(share) - Math.Log(1 - share);
        var sum = 0.0;
        for (var count = 0; count <= hits; count++)
        {
            sum += Math.Exp(log);
            log += odds + Math.Log((double)(runs - count) / (count + 1));
        }

        return sum;
    }

    // Returns the largest share for which the condition holds, by bisection. The condition must hold only below some
    // share.
    private static double Solve(Func<double, bool> isStill)
    {
        var low = 0.0;
        var high = 1.0;
        for (var step = 0; step < 50; step++)
        {
            var middle = (low + high) / 2;
            (low, high) = isStill(middle) ? (middle, high) : (low, middle);
        }

        return low;
    }

    private static double Cube(double value) => value <= 0 ? 0 : value * value * value;
}
