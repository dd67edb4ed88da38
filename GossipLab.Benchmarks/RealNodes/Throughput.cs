using System.Diagnostics;
using System.Globalization;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>
/// Measures the number of requests that a node answers, and the time until all nodes hold a new value.
/// </summary>
public static class Throughput
{
    private const int Clients = 16;

    private static readonly TimeSpan Span = TimeSpan.FromSeconds(3);

    /// <summary>Results of one cluster.</summary>
    public sealed record Line(
        int Nodes, string Preset, double MeanSeconds, double WorstSeconds, double Gets, double Sets);

    /// <summary>Measures a cluster of node processes.</summary>
    /// <param name="nodes">Number of nodes.</param>
    /// <param name="preset">Preset of the nodes.</param>
    /// <param name="trials">Number of writes for which the time until all nodes hold the value is measured.</param>
    public static async Task<Line> MeasureAsync(int nodes, string preset, int trials)
    {
        using var cluster = new ChildCluster();
        await cluster.StartAsync(nodes, "--preset", preset, "--membership", "lan");
        var took = new List<TimeSpan>();
        for (var trial = 1; trial <= trials; trial++)
        {
            await cluster.Nodes[trial % nodes].SetAsync(trial);
            took.Add(await cluster.UntilAllHoldAsync(trial.ToString(CultureInfo.InvariantCulture)));
        }

        var gets = await RateAsync(async () => (await cluster.Nodes[0].GetAsync()).Length > 0);
        var sets = await RateAsync(() => cluster.Nodes[0].SetAsync(1));
        return new Line(
            nodes, preset, took.Average(each => each.TotalSeconds), took.Max().TotalSeconds, gets, sets);
    }

    private static async Task<double> RateAsync(Func<Task<bool>> ask)
    {
        var watch = Stopwatch.StartNew();
        var counts = await Task.WhenAll(Enumerable.Range(0, Clients).Select(async _ =>
        {
            var count = 0;
            while (watch.Elapsed < Span)
            {
                if (await ask())
                {
                    count++;
                }
            }

            return count;
        }));
        return counts.Sum() / watch.Elapsed.TotalSeconds;
    }
}
