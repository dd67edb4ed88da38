using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Engine;

namespace GossipLab.Services.Scheduling;

/// <summary>
/// Measures runs for all visitors of the server on some of its processors, in turns of 5 to 20 ms. A turn ends at a
/// <see cref="YieldPoint"/>, where a run is also ended if its job was canceled or has used up its budget. The
/// <see cref="RunQueue"/> selects the next job; answers, for which a visitor waits, precede sweeps and searches. The
/// order does not affect the results, because each run is determined by its scenario. Other machines can help with
/// sweeps and searches, see <see cref="UseAsync"/>.
/// </summary>
public sealed partial class RunScheduler : IRunScheduler, IDisposable
{
    /// <summary>The <see cref="RunJob.EmptySince"/> of a job whose source may have an open run.</summary>
    internal const long Never = -1;

    // A run that has allocated less is never stopped for lack of memory.
    private const long LargeRunBytes = 64L << 20;

    private static readonly TimeSpan MaxStop = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan WatchEvery = TimeSpan.FromMilliseconds(50);

    // An answer can be a series of short jobs, each of which waits for the turn of another visitor to end.
    private static readonly TimeSpan AnswerTurn = TimeSpan.FromMilliseconds(5);

    // Longer than a script may take for one message, with its wait for a process.
    private static readonly TimeSpan StuckAfter = TimeSpan.FromMinutes(2);

    private readonly RunLimits _limits;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly RunQueue _answers = new(shortJob: TimeSpan.FromMilliseconds(200));
    private readonly RunQueue _sweeps = new(shortJob: TimeSpan.FromSeconds(5));
    private readonly RunThreads _threads;
    private readonly ITimer _watch;
    private readonly Lock _turn = new();
    private long _endedRuns;
    private volatile bool _isAnswerWaiting; // For a processor that a sweep has. Read without the lock during runs.
    private volatile bool _isSweepWaiting; // For a processor that an answer has borrowed.
    private bool _isWatching;
    private bool _isStopped;

    /// <summary>Creates a scheduler. Its threads start with the first job.</summary>
    /// <param name="limits">The limits for threads and jobs.</param>
    /// <param name="time">
    /// The clock for measuring the used time, and for stopping jobs after their last page was closed.
    /// </param>
    /// <param name="logger">The logger for failed runs.</param>
    public RunScheduler(RunLimits limits, TimeProvider time, ILogger<RunScheduler> logger)
    {
        _limits = limits;
        _time = time;
        _logger = logger;
        _own = new Machine(Environment.MachineName, limits.Threads, time);
        _threads = new RunThreads(limits, Work);
        _watch = time.CreateTimer(_ => Watch(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <inheritdoc/>
    public TimeSpan MaxAnswerTime => _limits.MaxAnswerTime;

    /// <summary>Whether a run has not reached a yield point for 2 minutes. Only a restart can end it.</summary>
    public bool IsStuck
    {
        get
        {
            lock (_turn)
            {
                return _threads.All.Any(thread => thread.HasTurn && TimeOfTurn(thread) > StuckAfter);
            }
        }
    }

    /// <summary>The unfinished jobs: answers, then sweeps and searches, each in the order of their start.</summary>
    public IReadOnlyList<RunJob> Jobs
    {
        get
        {
            lock (_turn)
            {
                return [.. _answers.Jobs, .. _sweeps.Jobs];
            }
        }
    }

    /// <summary>
    /// Submits the runs of a sweep or a search. If several visitors submit the same source, each of them has a job, but
    /// each run is measured only once.
    /// </summary>
    /// <param name="owner">The visitor who submits the runs.</param>
    /// <param name="source">The source of the runs.</param>
    /// <param name="refusal">The message for the visitor if a limit is reached; otherwise null.</param>
    /// <returns>The job, which may have been submitted earlier; null if a limit is reached.</returns>
    public RunJob? Submit(VisitorId owner, IRunSource source, out string? refusal)
    {
        refusal = null;
        lock (_turn)
        {
            var own = _sweeps.Jobs.Where(job => job.Owner == owner && !job.IsStopping).ToList();
            if (own.Find(job => job.Source == source) is { } before)
            {
                return before;
            }

            var near = _sweeps.Jobs.Count(job => owner.SharesAddressWith(job.Owner) && !job.IsStopping);
            if (own.Count >= _limits.MaxJobsPerVisitor)
            {
                refusal = JobText.TooManyOfVisitor(own.Count);
            }
            else if (near >= _limits.MaxJobsPerAddress)
            {
                refusal = JobText.TooManyOfAddress(near);
            }
            else if (_sweeps.Jobs.Count >= _limits.MaxJobs)
            {
                refusal = JobText.TooManyOfServer(_sweeps.Jobs.Count);
            }
            else
            {
                refusal = null;
            }

            return refusal is null ? Add(owner, source, isAnswer: false) : null;
        }
    }

    /// <summary>
    /// Submits runs for which a visitor waits. They begin before those of sweeps and searches. Their number is limited
    /// by the number of open pages.
    /// </summary>
    /// <param name="owner">The visitor who waits.</param>
    /// <param name="source">The source of the runs, which several visitors can share.</param>
    /// <returns>The job, which may have been submitted earlier.</returns>
    public RunJob SubmitAnswer(VisitorId owner, IRunSource source)
    {
        lock (_turn)
        {
            return _answers.Jobs.FirstOrDefault(
                job => job.Source == source && job.Owner == owner && !job.IsStopping)
                ?? Add(owner, source, isAnswer: true);
        }
    }

    /// <summary>
    /// Returns an unfinished job for a source, preferably the visitor's own one; null if there is none.
    /// </summary>
    /// <param name="source">The source.</param>
    /// <param name="visitor">The visitor.</param>
    public RunJob? Find(IRunSource source, VisitorId visitor) => Jobs.Where(job => job.Source == source)
        .OrderByDescending(job => job.Owner == visitor).FirstOrDefault(job => !job.IsStopping);

    IRunJob IRunScheduler.SubmitAnswer(VisitorId owner, IRunSource source) => SubmitAnswer(owner, source);

    IRunJob? IRunScheduler.Find(IRunSource source, VisitorId visitor) => Find(source, visitor);

    /// <summary>Cancels all jobs and waits up to 2 s for the threads to end.</summary>
    public void Dispose()
    {
        List<RunThread> threads;
        lock (_turn)
        {
            _isStopped = true;
            _watch.Dispose();
            threads = [.. _threads.All];
            foreach (var job in Jobs)
            {
                job.Stop();
            }

            EndStoppedJobs();
        }

        threads.TrueForAll(static thread => thread.Join(MaxStop));
    }

    internal int PositionOf(RunJob job)
    {
        lock (_turn)
        {
            return QueueOf(job).PositionOf(job);
        }
    }

    internal void EndStoppedJobs()
    {
        lock (_turn)
        {
            foreach (var job in Jobs.Where(job => job is { IsStopping: true, Measuring: 0 } && !_threads.HasRun(job)))
            {
                QueueOf(job).Remove(job);
                job.End();
            }

            Wake();
        }
    }

    private RunQueue QueueOf(RunJob job) => job.IsAnswer ? _answers : _sweeps;

    private RunJob Add(VisitorId owner, IRunSource source, bool isAnswer)
    {
        ObjectDisposedException.ThrowIf(_isStopped, this);
        var job = new RunJob(this, owner, source, _time, _limits.StopAfter) { IsAnswer = isAnswer };
        QueueOf(job).Add(job);
        WatchLater();
        Wake();
        return job;
    }

    private TimeSpan TimeOfTurn(RunThread thread) => _time.GetElapsedTime(thread.TurnStart);

    // Gives the free processors to the jobs that are next. A run that has to stop needs none.
    private void Dispatch()
    {
        foreach (var thread in _threads.All)
        {
            if (thread is { State: RunThreadState.Suspended, Job: { IsStopping: true } stopping })
            {
                QueueOf(stopping).Begin(stopping);
                thread.BeginTurn(stopping, _time.GetTimestamp());
            }
        }

        while (_threads.HasProcessor && (NextAnswer() ?? _sweeps.Next(CanHaveTurn) ?? NextBorrower()) is { } job)
        {
            _threads.Choose(job).BeginTurn(job, _time.GetTimestamp());
        }

        _isAnswerWaiting = _threads.HasRoomForAnswer && _answers.Jobs.Any(CanHaveTurn);
        _isSweepWaiting = _threads.HasLentProcessor && _sweeps.Jobs.Any(CanHaveTurn);
        _threads.DismissIdle(kept: _isStopped ? 0 : _limits.Threads);
    }

    private RunJob? NextAnswer() => _threads.HasRoomForAnswer ? _answers.Next(CanHaveTurn) : null;

    private RunJob? NextBorrower() => _answers.Next(job => CanHaveTurn(job) && _threads.MayBorrowProcessor(job));

    private bool CanHaveTurn(RunJob job) => job.IsWanted && _threads.MayHaveTurn(job)
        && (_threads.FindSuspended(job) is not null || (IsOpen(job) && _threads.MayBeginRun(job)));

    // A source without an open run is queried again after another run was completed.
    private bool IsOpen(RunJob job) => job.IsWanted && job.EmptySince != _endedRuns;

    private void WatchLater()
    {
        if (!_isWatching && !_isStopped)
        {
            _isWatching = true;
            _watch.Change(WatchEvery, Timeout.InfiniteTimeSpan);
        }
    }

    // Notices what nobody reports: turns that do not end, and visitors who have gone or are back.
    private void Watch()
    {
        lock (_turn)
        {
            _isWatching = false;
            foreach (var thread in _threads.All.Where(thread => thread.HasTurn && TimeOfTurn(thread) > WatchEvery))
            {
                thread.MarkOverdue();
            }

            var jobs = Jobs;
            var attended = jobs.Where(job => job.IsAttended).Select(job => job.Source).ToHashSet();
            foreach (var job in jobs)
            {
                job.NoteAttendance(attended.Contains(job.Source)); // Visitors who share a source need all its runs.
            }

            if (jobs.Any(job => IsOpen(job) && !_threads.HasRun(job) && !_threads.MayBeginRun(job)))
            {
                StopUnwantedRuns(jobs);
            }

            EndStoppedJobs();
            if (jobs.Count > 0)
            {
                WatchLater();
            }
        }
    }

    private void StopUnwantedRuns(IEnumerable<RunJob> jobs)
    {
        foreach (var job in jobs.Where(job => !job.IsWanted && _threads.HasRun(job)))
        {
            job.Stop();
        }
    }

    private void Work(RunThread thread)
    {
        while (thread.WaitForTurn() is { } job)
        {
            Measure(thread, job);
        }
    }

    private void Measure(RunThread thread, RunJob job)
    {
        var endedRuns = Volatile.Read(ref _endedRuns);
        var allocatedBefore = GC.GetAllocatedBytesForCurrentThread();
        if (!job.IsAnswer)
        {
            _own.Begin();
        }

        var turn = job.IsAnswer ? AnswerTurn : Turn;
        var isMeasured = TryMeasure(job, () =>
        {
            var isWanted = job.IsAnswer ? _isSweepWaiting : _isAnswerWaiting;
            if (!job.IsStopping && (isWanted || TimeOfTurn(thread) >= turn))
            {
                StopIfShortOfMemory(job, GC.GetAllocatedBytesForCurrentThread() - allocatedBefore);
                Yield(thread, job);
            }

            return job.IsStopping;
        });
        if (!job.IsAnswer)
        {
            _own.End(isMeasured && !job.IsStopping ? 1 : 0);
        }

        lock (_turn)
        {
            _threads.EndRun(thread);
            EndRun(job, TimeOfTurn(thread), isMeasured ? null : endedRuns);
        }
    }

    // Returns when the run has its next turn, which may be at once.
    private void Yield(RunThread thread, RunJob job)
    {
        lock (_turn)
        {
            thread.Suspend();
            EndTurn(job, TimeOfTurn(thread));
            Dispatch();
        }

        thread.WaitForTurn();
    }

    // Without an open run, the job is queried again after a run that ends later than "emptySince".
    private void EndRun(RunJob job, TimeSpan took, long? emptySince)
    {
        lock (_turn)
        {
            EndTurn(job, took);
            job.EmptySince = emptySince ?? Never;
            if (emptySince is null)
            {
                _endedRuns++;
            }

            EndStoppedJobs();
        }
    }

    private void EndTurn(RunJob job, TimeSpan took)
    {
        QueueOf(job).End(job, took);
        if (!job.IsStopping && _limits.MaxTimeOf(job) is { } limit && job.UsedTime > limit)
        {
            job.Stop(RunLimitException.OfTime(limit));
        }
    }

    private void StopIfShortOfMemory(RunJob job, long allocatedBytes)
    {
        if (allocatedBytes > LargeRunBytes && GC.GetTotalMemory(forceFullCollection: false) > _limits.MaxBytes)
        {
            job.Stop(RunLimitException.OfMemory());
        }
    }

    // Sources are called outside the lock, so that a slow source does not block other jobs.
    private bool TryMeasure(RunJob job, Func<bool> isCancelled)
    {
        YieldPoint.SetHandler(() =>
        {
            if (isCancelled())
            {
                throw new OperationCanceledException();
            }
        });
        try
        {
            var isMeasured = job.Source.MeasureNext(isCancelled);
            StopIfComplete(job.Source);
            return isMeasured;
        }
        catch (OperationCanceledException) when (job.IsStopping)
        {
            return true;
        }
#pragma warning disable CA1031 // The top-level loop: a run that fails ends only its own job.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            LogFailure(_logger, failure);
            job.Stop(failure);
            return true;
        }
        finally
        {
            YieldPoint.SetHandler(null);
        }
    }

    private void StopIfComplete(IRunSource source)
    {
        if (source.IsComplete)
        {
            foreach (var job in Jobs.Where(job => job.Source == source))
            {
                job.Stop();
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "A run failed; its job ends")]
    private static partial void LogFailure(ILogger logger, Exception failure);
}
