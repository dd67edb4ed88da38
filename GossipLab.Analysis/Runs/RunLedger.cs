using GossipLab.Analysis.Sweeps;

namespace GossipLab.Analysis.Runs;

/// <summary>
/// Tracks which runs of a sweep or a search are done, in progress and open. Results can arrive in any order. Not
/// thread-safe: callers must synchronize.
/// </summary>
/// <typeparam name="TResult">The results of one run.</typeparam>
public abstract class RunLedger<TResult>
    where TResult : class
{
    private readonly List<List<TResult?>> _results = [];
    private readonly List<int> _givenOut = [];
    private readonly Queue<RunCell> _released = [];

    /// <summary>Number of finished runs that count.</summary>
    public int Done { get; private set; }

    /// <summary>Number of runs that are needed, as far as known.</summary>
    public virtual int Needed => _results.Sum(runs => runs.Count);

    /// <summary>Whether all needed runs are done.</summary>
    public virtual bool IsComplete => Done == Needed;

    /// <summary>The runs that <see cref="Next"/> has returned so far, for another process that measures them.</summary>
    public abstract RunDefinition Definition { get; }

    /// <summary>Simulates and measures a run. Several threads can do this at the same time.</summary>
    /// <param name="cell">The run to simulate.</param>
    /// <param name="isCancelled">Returns whether the result is no longer needed; called every 256 events.</param>
    /// <returns>The results, or null if the run was canceled.</returns>
    public abstract TResult? Measure(RunCell cell, Func<bool> isCancelled);

    /// <summary>Returns an open run and marks it as in progress.</summary>
    /// <returns>The run, or null if all runs are done or in progress.</returns>
    public virtual RunCell? Next()
    {
        while (_released.TryDequeue(out var released))
        {
            if (IsOpen(released))
            {
                return released;
            }
        }

        // All points grow at the same pace, so that an interrupted sweep has results for each of them.
        var least = -1;
        for (var point = 0; point < _results.Count; point++)
        {
            var runs = _results[point];
            while (_givenOut[point] < runs.Count && runs[_givenOut[point]] is not null)
            {
                _givenOut[point]++;
            }

            if (_givenOut[point] < runs.Count && (least < 0 || _givenOut[point] < _givenOut[least]))
            {
                least = point;
            }
        }

        return least < 0 ? null : new RunCell(least, _givenOut[least]++);
    }

    /// <summary>
    /// Returns an unfinished run to the open ones, for example because it was canceled or its machine was lost.
    /// </summary>
    /// <param name="cell">The unfinished run.</param>
    public void Release(RunCell cell) => _released.Enqueue(cell);

    /// <summary>Returns whether a run is needed and not done.</summary>
    /// <param name="cell">The run to look up.</param>
    public bool IsOpen(RunCell cell) => cell.Run < _results[cell.Point].Count && Result(cell) is null;

    /// <summary>Adds a result. Results that are already known or no longer needed are ignored.</summary>
    /// <param name="cell">The finished run.</param>
    /// <param name="result">The results of the run.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such run.</exception>
    public virtual void Add(RunCell cell, TResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        if (IsOpen(cell))
        {
            _results[cell.Point][cell.Run] = result;
            Done++;
        }
    }

    /// <summary>Returns the result of a run, or null if it is not done or does not count.</summary>
    /// <param name="cell">The run to look up.</param>
    public TResult? Result(RunCell cell) => _results[cell.Point].ElementAtOrDefault(cell.Run);

    /// <summary>
    /// Estimates the remaining time at the pace so far; null if no run has finished since the work began.
    /// </summary>
    /// <param name="worked">Time spent so far.</param>
    /// <param name="doneBefore">Number of runs that were done when the work began.</param>
    public TimeSpan? Forecast(TimeSpan worked, int doneBefore = 0) =>
        Done > doneBefore ? worked / (Done - doneBefore) * (Needed - Done) : null;

    /// <summary>Returns the results of a point in the order of its runs; null for those that are not done.</summary>
    /// <param name="point">Index of the point.</param>
    protected IReadOnlyList<TResult?> ResultsOf(int point) => _results[point];

    /// <summary>Adds a point without runs.</summary>
    protected void AddPoint()
    {
        _results.Add([]);
        _givenOut.Add(0);
    }

    /// <summary>Changes the number of runs that a point needs. Results beyond it are removed.</summary>
    /// <param name="point">Index of the point.</param>
    /// <param name="count">New number of runs.</param>
    protected void SetRuns(int point, int count)
    {
        var runs = _results[point];
        Done -= runs.Skip(count).Count(result => result is not null);
        runs.RemoveRange(Math.Min(count, runs.Count), Math.Max(0, runs.Count - count));
        runs.AddRange(Enumerable.Repeat<TResult?>(null, Math.Max(0, count - runs.Count)));
    }
}

/// <summary>Identifies one run of a sweep or a search.</summary>
/// <param name="Point">Index of the point of a sweep, where x varies fastest, or of the trial of a search.</param>
/// <param name="Run">Index of the run at this point; 0 for the first seed.</param>
public readonly record struct RunCell(int Point, int Run);
