using GossipLab.Analysis.Runs;

namespace GossipLab.Services.Scheduling;

/// <summary>Provides the runs of a sweep or a search to the <see cref="RunScheduler"/>, on several threads.</summary>
/// <typeparam name="TLedger">The type of the ledger.</typeparam>
/// <typeparam name="TResult">The results of one run.</typeparam>
/// <param name="ledger">The completed and open runs. Only the runner may access the ledger from now on.</param>
/// <param name="time">The clock for the forecast.</param>
/// <param name="keep">Stores results, several at a time and never in parallel; null to store nothing.</param>
public sealed partial class LedgerRunner<TLedger, TResult>(
    TLedger ledger, TimeProvider time, Action<IReadOnlyList<(RunCell Cell, TResult Result)>>? keep = null)
    : IRemoteRunSource
    where TLedger : RunLedger<TResult>
    where TResult : class
{
    // Several threads share the ledger. They hold the lock only briefly; the runs are measured outside of it.
    private readonly Lock _turn = new();
    private readonly int _doneBefore = ledger.Done;
    private readonly WorkClock _clock = new(time);
    private List<(RunCell Cell, TResult Result)> _unsaved = [];
    private bool _isKeeping;

    /// <inheritdoc/>
    public bool IsComplete => Read(static ledger => ledger.IsComplete);

    /// <summary>The progress of the work.</summary>
    public RunProgress Progress => Read(ledger =>
        new RunProgress(ledger.Done, ledger.Needed, ledger.Forecast(_clock.Worked, _doneBefore)));

    /// <summary>Reads from the ledger while it is locked.</summary>
    /// <param name="read">Reads the data. It blocks the threads that measure the runs.</param>
    public T Read<T>(Func<TLedger, T> read)
    {
        ArgumentNullException.ThrowIfNull(read);
        lock (_turn)
        {
            return read(ledger);
        }
    }

    /// <inheritdoc/>
    public bool MeasureNext(Func<bool> isCancelled)
    {
        if (Begin() is not { } cell)
        {
            return false;
        }

        TResult? result = null;
        try
        {
            // Another machine may have had the run for long, and still answer.
            result = ledger.Measure(cell, () => isCancelled() || !Read(ledger => ledger.IsOpen(cell)));
        }
        finally
        {
            Complete([cell], result is null ? null : [result]);
        }

        Store();
        return true;
    }

    private RunCell? Begin()
    {
        lock (_turn)
        {
            var cell = ledger.Next() ?? NextOverdue();
            if (cell is not null)
            {
                _clock.Begin();
            }

            return cell;
        }
    }

    private void Complete(List<RunCell> cells, IReadOnlyList<TResult>? results)
    {
        lock (_turn)
        {
            _clock.End();
            for (var index = 0; index < cells.Count; index++)
            {
                Complete(cells[index], results?[index]);
            }
        }
    }

    private void Complete(RunCell cell, TResult? result)
    {
        if (result is null)
        {
            ledger.Release(cell);
        }
        else if (ledger.IsOpen(cell))
        {
            ledger.Add(cell, result);
            if (keep is not null)
            {
                _unsaved.Add((cell, result));
            }
        }
    }

    // One thread at a time stores all results that are available, while the others continue measuring.
    private void Store()
    {
        while (TakeUnsaved() is { } found)
        {
            try
            {
                keep?.Invoke(found);
            }
            finally
            {
                lock (_turn)
                {
                    _isKeeping = false;
                }
            }
        }
    }

    private List<(RunCell Cell, TResult Result)>? TakeUnsaved()
    {
        lock (_turn)
        {
            if (_isKeeping || _unsaved.Count == 0)
            {
                return null;
            }

            _isKeeping = true;
            var found = _unsaved;
            _unsaved = [];
            return found;
        }
    }
}

/// <summary>The progress of a sweep or a search.</summary>
/// <param name="Done">Number of completed runs that are needed.</param>
/// <param name="Needed">
/// Number of needed runs, as far as known. It decreases when the band of a point is narrow enough.
/// </param>
/// <param name="Left">Estimated remaining time; null before the first run is complete.</param>
public sealed record RunProgress(int Done, int Needed, TimeSpan? Left)
{
    /// <summary>Whether all needed runs are complete.</summary>
    public bool IsComplete => Done == Needed;
}
