using System.Diagnostics;
using System.Globalization;
using GossipLab.Benchmarks.RealNodes;

namespace GossipLab.Benchmarks.Trust;

/// <summary>Frame rates of many viewers of a dashboard, and the resources that were used.</summary>
internal sealed record LabFigures
{
    /// <summary>Frames per second of the slowest viewer.</summary>
    public required double Slowest { get; init; }

    /// <summary>Median of the frames per second.</summary>
    public required double Median { get; init; }

    /// <summary>Mean size of a frame, in bytes.</summary>
    public required double FrameBytes { get; init; }

    /// <summary>Share of full snapshots, which are sent when a viewer has missed too many frames.</summary>
    public required double Snapshots { get; init; }

    /// <summary>Processor cores that the dashboard used.</summary>
    public required double Cores { get; init; }

    /// <summary>Processor cores that the viewers used, on the same machine.</summary>
    public required double ViewerCores { get; init; }

    /// <summary>Resident memory of the dashboard, in bytes.</summary>
    public required long ResidentBytes { get; init; }

    /// <summary>Distinct reasons why viewers ended.</summary>
    public required IReadOnlyList<string> Errors { get; init; }

    /// <summary>Measures the frame rates of viewers.</summary>
    /// <param name="dashboard">The dashboard process.</param>
    /// <param name="viewers">Frame readers of the viewers.</param>
    /// <param name="time">Duration of the measurement.</param>
    public static async Task<LabFigures> MeasureAsync(
        DashboardProcess dashboard, IReadOnlyList<FrameReading> viewers, TimeSpan time)
    {
        // The first frames of a page can take long on a busy machine.
        await ChildNode.UntilAsync(() => Task.FromResult(viewers.All(viewer =>
            viewer.Count.Frames > 0 || viewer.Error is not null)));
        var before = viewers.Select(viewer => viewer.Count).ToList();
        var watch = Stopwatch.StartNew();
        var busy = dashboard.ProcessorTime;
        var own = Environment.CpuUsage.TotalTime;
        await Task.Delay(time);
        var seconds = watch.Elapsed.TotalSeconds;
        var got = viewers.Select((viewer, index) => viewer.Count - before[index]).ToList();
        var rates = got.Select(count => count.Frames / seconds).Order().ToList();
        var frames = Math.Max(1, got.Sum(count => count.Frames));
        return new LabFigures
        {
            Slowest = rates[0],
            Median = rates[rates.Count / 2],
            FrameBytes = (double)got.Sum(count => count.Bytes) / frames,
            Snapshots = (double)got.Sum(count => count.Snapshots) / frames,
            Cores = (dashboard.ProcessorTime - busy).TotalSeconds / seconds,
            ViewerCores = (Environment.CpuUsage.TotalTime - own).TotalSeconds / seconds,
            ResidentBytes = dashboard.ResidentBytes,
            Errors = [.. viewers.Select(viewer => viewer.Error).OfType<string>().Distinct()],
        };
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture,
        $"frames per second: slowest {Slowest:0.0}, median {Median:0.0}; {FrameBytes:N0} bytes per frame, {
            Snapshots:0.0%} snapshots; dashboard {Cores:0.00} cores and {ResidentBytes / 1_000_000:N0} MB, viewers {
            ViewerCores:0.00} cores{(Errors.Count == 0 ? "" : $"; {string.Join("; ", Errors)}")}");
}
