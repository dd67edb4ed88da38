using GossipLab.Analysis.Runs;

namespace GossipLab.Services.Scheduling;

/// <summary>
/// One processor of another machine. A call has as many runs as take about half a second: fewer would cost too much
/// communication, and more would be lost with the machine.
/// </summary>
/// <param name="machine">The machine, which counts the runs.</param>
/// <param name="measure">Measures runs there.</param>
/// <param name="time">The clock for the duration of calls.</param>
/// <param name="lost">Canceled when the machine is lost.</param>
public sealed class RemoteCore(Machine machine, MeasureRemotely measure, TimeProvider time, CancellationToken lost)
{
    private const int MaxRuns = 500;
    private static readonly TimeSpan TargetDuration = TimeSpan.FromMilliseconds(500);

    /// <summary>Number of runs for the next call; at least 1.</summary>
    public int RunsPerCall { get; private set; } = 1;

    /// <summary>Whether the last call brought results.</summary>
    public bool IsReachable { get; private set; } = true;

    /// <inheritdoc cref="MeasureRemotely"/>
    public async Task<IReadOnlyList<string>?> MeasureAsync(
        string definition, IReadOnlyList<RunCell> cells, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(cells);
        var began = time.GetTimestamp();
        machine.Begin();
        IReadOnlyList<string>? results = null;
        try
        {
            results = await measure(definition, cells, cancel);
        }
        finally
        {
            machine.End(results?.Count ?? 0);
        }

        // Canceled runs are not given back: nobody needs them.
        IsReachable = results is not null || (cancel.IsCancellationRequested && !lost.IsCancellationRequested);
        if (!IsReachable)
        {
            machine.GiveBack(cells.Count);
            RunsPerCall = 1;
            return null;
        }

        var growth = Math.Clamp(TargetDuration / time.GetElapsedTime(began), 0.25, 4);
        RunsPerCall = Math.Clamp((int)(cells.Count * growth), 1, MaxRuns);
        return results;
    }
}
