using System.Diagnostics.CodeAnalysis;

namespace GossipLab.Labs.Scheduling;

/// <summary>
/// Runs that are measured one after the other, such as one scenario with other seeds, and a summary of their results.
/// The summary depends only on the number of completed runs. Several visitors can share a series.
/// </summary>
/// <typeparam name="TRun">The result of one run.</typeparam>
/// <typeparam name="TSummary">The summary of the results.</typeparam>
/// <param name="planned">Number of runs.</param>
/// <param name="measure">
/// Measures the run with an index from 0. Returns null if neither this run nor later ones can be measured.
/// </param>
/// <param name="summarize">Summarizes the results, in the order of the runs. Called when the summary is read.</param>
[UnconditionalSuppressMessage("Trimming", "IL2091", Justification = "Each Lazy gets a function, and creates nothing.")]
public sealed class RunSeries<TRun, TSummary>(
    int planned, Func<int, Func<bool>, TRun?> measure, Func<IReadOnlyList<TRun>, TSummary> summarize) : IRunSource
    where TRun : class
{
    // Held during a run. A thread that finds it taken measures something else.
    private readonly Lock _turn = new();
    private volatile TRun[] _runs = [];
    private volatile Lazy<TSummary>? _summary;
    private volatile bool _isOver;

    /// <summary>Number of completed runs.</summary>
    public int Done => _runs.Length;

    /// <summary>Number of runs for a complete summary.</summary>
    public int Planned => planned;

    /// <summary>The summary of the completed runs; null before the first one.</summary>
    public TSummary? Summary => _summary is { } summary ? summary.Value : default;

    /// <inheritdoc/>
    public bool IsComplete => _isOver || Done == planned;

    /// <inheritdoc/>
    public bool MeasureNext(Func<bool> isCancelled)
    {
        ArgumentNullException.ThrowIfNull(isCancelled);
        if (!_turn.TryEnter())
        {
            return false;
        }

        try
        {
            if (IsComplete)
            {
                return false;
            }

            var run = measure(Done, isCancelled);
            if (!isCancelled())
            {
                Add(run);
            }

            return true;
        }
        finally
        {
            _turn.Exit();
        }
    }

    private void Add(TRun? run)
    {
        if (run is null)
        {
            _isOver = true;
            return;
        }

        TRun[] runs = [.. _runs, run];
        _summary = new Lazy<TSummary>(() => summarize(runs));
        _runs = runs;
    }
}
