using System.Globalization;
using GossipLab.Analysis.Detectors;

namespace GossipLab.Benchmarks.Detectors;

/// <summary>One figure of a real program beside the same figure of the simulator.</summary>
/// <param name="Name">The program, the cluster and the figure.</param>
/// <param name="Real">What was measured.</param>
/// <param name="Simulated">What the simulator gives.</param>
/// <param name="Agrees">Whether they agree; null if the real runs are too few to tell.</param>
public sealed record DetectorFigure(string Name, string Real, string Simulated, bool? Agrees)
{
    private const double MedianTolerance = 0.3;
    private const double TailTolerance = 0.5;
    private const double BytesTolerance = 0.1;

    // One table has about 70 counts. At this level a right simulator fails it once in 15 times.
    private const double Significance = 0.001;

    /// <summary>Why <see cref="Agrees"/> is null. Default "few runs".</summary>
    public string Doubt { get; init; } = "few runs";

    /// <summary>
    /// Compares the 10th, 50th and 90th percentile of a time: the median within 0.3 s, the others within 0.5 s.
    /// </summary>
    /// <param name="name">The name of the figure.</param>
    /// <param name="real">The percentiles in seconds; NaN for one that is unknown.</param>
    /// <param name="runs">Number of real runs.</param>
    /// <param name="simulated">The times of the simulated runs.</param>
    public static DetectorFigure OfTime(string name, double[] real, int runs, IEnumerable<TimeSpan?> simulated)
    {
        var times = simulated.Select(time => time?.TotalSeconds ?? double.PositiveInfinity).Order().ToArray();
        var own = PercentilesOf(times);
        double[] tolerances = [TailTolerance, MedianTolerance, TailTolerance];
        var missed = Enumerable.Range(0, 3).Where(at => Math.Abs(own[at] - real[at]) > tolerances[at]).ToArray();

        // With few runs, a percentile of the real program is itself uncertain by more than the tolerance.
        bool IsChance(int at) => IsLikely(
            Rank(runs, at) + (real[at] < own[at] ? 1 : 0), runs, times.Count(time => time < real[at]), times.Length);
        bool? isMatch = missed switch
        {
            [] => true,
            _ when Array.TrueForAll(missed, IsChance) => null,
            _ => false,
        };
        return new($"{name} (s): 10 %, median, 90 %", Invariant($"{TextOf(real)} ({runs} runs)"), TextOf(own), isMatch);
    }

    /// <summary>Compares how often something happens, by a binomial test.</summary>
    public static DetectorFigure OfCount(
        string name, int real, int runs, IReadOnlyList<DetectorOutcome> simulated, Func<DetectorOutcome, bool> holds) =>
        new(name, Invariant($"{real} of {runs}"), Invariant($"{100.0 * simulated.Count(holds) / simulated.Count:0} %"),
            IsLikely(real, runs, simulated.Count(holds), simulated.Count));

    /// <summary>Compares the bytes per node and second, within 10 %.</summary>
    public static DetectorFigure OfBytes(string name, double real, double simulated) => new(
        $"{name}: bytes per node and second", Invariant($"{real:0}"),
        Invariant($"{simulated:0} ({simulated / real - 1:+0 %;-0 %;0 %})"),
        Math.Abs(simulated / real - 1) <= BytesTolerance);

    /// <summary>Returns the 10th, 50th and 90th percentile of sorted numbers.</summary>
    public static double[] PercentilesOf(double[] sorted) =>
        [.. Enumerable.Range(0, 3).Select(at => sorted[Rank(sorted.Length, at)])];

    public override string ToString() =>
        $"| {Name} | {Real} | {Simulated} | {Agrees switch { true => "yes", false => "NO", null => Doubt }} |";

    private static int Rank(int count, int at) => Math.Min(count - 1, count * (1 + 4 * at) / 10);

    private static bool IsLikely(int count, int runs, int simulatedCount, int simulatedRuns)
    {
        var chance = (simulatedCount + 0.5) / (simulatedRuns + 1);
        var terms = new double[runs + 1];
        var ways = 1.0;
        for (var k = 0; k <= runs; k++)
        {
            terms[k] = ways * Math.Pow(chance, k) * Math.Pow(1 - chance, runs - k);
            ways = ways * (runs - k) / (k + 1);
        }

        return 2 * Math.Min(terms[..(count + 1)].Sum(), terms[count..].Sum()) >= Significance;
    }

    private static string TextOf(double[] times) =>
        string.Join(", ", times.Select(time => double.IsNaN(time) ? "-" : Invariant($"{time:0.00}")));

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
