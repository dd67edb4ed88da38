using System.Diagnostics;
using System.Globalization;

namespace GossipLab.Benchmarks.Trust;

/// <summary>
/// Opens and closes browsers while others stay open, and compares the memory of the dashboard at the end with its
/// memory after the initial phase.
/// </summary>
internal sealed class FlatMemoryCheck : ITrustCheck
{
    private const double MaxGrowth = 1.25;
    private const int Staying = 20;

    public string Name => "Memory stays flat over 10 minutes";

    public async Task<TrustResult> RunAsync(TrustScale scale)
    {
        var time = TimeSpan.FromSeconds(scale.Of(full: 600, quick: 3));
        using var dashboard = await DashboardProcess.StartAsync("--labs-evict-after", "00:00:30");
        await using var staying = await LabCrowd.OpenAsync(
            dashboard.Address, scale.Of(full: Staying, quick: 1), static _ => "/lab?s=hello");
        var watch = Stopwatch.StartNew();
        var visits = staying.Frames.Count;
        var peaks = new List<(TimeSpan At, long Bytes)>();
        var errors = new HashSet<string>();
        while (watch.Elapsed < time)
        {
            await using (var passing = await LabCrowd.OpenAsync(
                dashboard.Address, scale.Of(full: 4, quick: 1), static _ => "/lab?s=crash-detection"))
            {
                visits += passing.Frames.Count;
                await Task.Delay(TimeSpan.FromSeconds(1));
                errors.UnionWith(passing.Errors);
            }

            peaks.Add((watch.Elapsed, dashboard.ResidentBytes));
        }

        var early = PeakOf(peaks.Where(peak => peak.At > time * 0.2 && peak.At <= time * 0.5));
        var late = PeakOf(peaks.Where(peak => peak.At > time * 0.7));
        var isFlat = scale.IsQuick || late <= MaxGrowth * early;

        // Memory would also stay flat if all browsers were disconnected.
        errors.UnionWith(staying.Errors);
        return new TrustResult(isFlat && errors.Count == 0, string.Create(CultureInfo.InvariantCulture,
            $"{visits} visits, at most {early / 1_000_000:N0} MB early and {late / 1_000_000:N0} MB at the end{
                string.Concat(errors.Select(error => $"; {error}"))}"));
    }

    private static long PeakOf(IEnumerable<(TimeSpan At, long Bytes)> peaks) =>
        peaks.Select(peak => peak.Bytes).DefaultIfEmpty().Max();
}
