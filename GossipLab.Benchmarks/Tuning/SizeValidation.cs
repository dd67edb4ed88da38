using System.Diagnostics;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Tuning;
using GossipLab.Web.Features.Tune;

namespace GossipLab.Benchmarks.Tuning;

/// <summary>Compares the figures of a search for a large cluster with many runs of the whole cluster.</summary>
internal static class SizeValidation
{
    private const int Nodes = 5_000;
    private const int Crashes = 60;
    private const double Tolerance = 0.05;

    private static readonly TimeSpan Steady = TimeSpan.FromSeconds(270); // One push/pull exchange of each node.

    /// <summary>Prints the figures of the given and the recommended settings.</summary>
    /// <returns>Whether all are within 5 %.</returns>
    public static bool Run(TextWriter output)
    {
        var draft = new TuneDraft { Nodes = Nodes };
        var plan = draft.Plan(draft.Configuration, out var error) ?? throw new UnreachableException(error);
        var ranked = Search.Finish(plan);
        var simulation = plan.Simulation with { Seed = Search.OtherSeed };
        output.WriteLine("| settings | figure | reported | full size | difference |\n|---|---|--:|--:|--:|");
        var isGood = true;
        foreach (var result in new[] { ranked.First(one => one.Candidate.Index == 0), ranked[0] })
        {
            var options = result.Candidate.Options;
            var detection = Band.Of([.. Enumerable.Range(0, Crashes).Select(run => FullSizeCheck.Seconds(
                simulation.Measure(new(options, TrialKind.FullSize), run, () => false)!))]); // It is not canceled.
            var steady = simulation.MeasureLong(options, 0, Steady);
            (string Name, double Reported, double Measured)[] figures =
            [
                ("detection, median (s)", result.Detection.Median, detection.Median),
                ("detection, p95 (s)", result.Detection.Percentile95, detection.Percentile95),
                ("bandwidth (B/s)", result.Bytes.Value, steady.DatagramBytes + steady.ExchangeBytes),
            ];
            foreach (var (name, reported, measured) in figures)
            {
                output.WriteLine($"| {(result.Candidate.Index == 0 ? "given" : "recommended")} | {name} "
                    + $"| {reported:N1} | {measured:N1} | {100 * (reported / measured - 1):+0.0;-0.0} % |");
                isGood &= Math.Abs(reported / measured - 1) <= Tolerance;
            }
        }

        return isGood;
    }
}
