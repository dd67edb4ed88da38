using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;

namespace GossipLab.Services.Scheduling;

/// <summary>
/// Measures runs for all visitors of the server on a fixed number of threads. The next run is selected after each
/// completed run, so no visitor waits for the whole job of another one (<see cref="RunQueue"/>). Answers, for which a
/// visitor waits, interrupt the runs of sweeps and searches. The order does not affect the results, because each run is
/// determined by its scenario. Other machines can help with sweeps and searches, see <see cref="UseAsync"/>.
/// </summary>
public sealed partial class RunScheduler : IRunScheduler, IDisposable
{
    /// <summary>The <see cref="RunJob.EmptySince"/> of a job whose source may have an open run.</summary>
    internal const long Never = -1;

    private static readonly TimeSpan MaxStop = TimeSpan.FromSeconds(2);

    private readonly RunLimits _limits;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly RunQueue _answers = new(shortJob: TimeSpan.FromMilliseconds(200));
    private readonly RunQueue _sweeps = new(shortJob: TimeSpan.FromSeconds(5));
    private readonly List<Thread> _threads = [];

    // Threads wait on this object for open runs. System.Threading.Lock does not support waiting.
    private readonly object _turn = new();
    private long _endedRuns;
    private volatile bool _hasOpenAnswers; // False if no answer can begin now. Read without the lock during runs.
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
        lock (_turn)
        {
            _isStopped = true;
            foreach (var job in Jobs)
            {
                job.Stop();
            }

            EndStoppedJobs();
        }

        _threads.TrueForAll(static thread => thread.Join(MaxStop));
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
            foreach (var job in Jobs.Where(job => job is { IsStopping: true, Measuring: 0 }))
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
        _hasOpenAnswers |= isAnswer;
        while (_threads.Count < _limits.Threads)
        {
            var thread = new Thread(Work) { IsBackground = true, Name = "runs" };
            _threads.Add(thread);
            thread.Start();
        }

        Wake();
        return job;
    }

    private void Work()
    {
        while (WaitForRun() is { } job)
        {
            Measure(job);
        }
    }

    private RunJob? WaitForRun()
    {
        lock (_turn)
        {
            while (!_isStopped)
            {
                if ((TakeAnswer() ?? _sweeps.Next(IsOpen)) is { } next)
                {
                    return next;
                }

                Monitor.Wait(_turn);
            }

            return null;
        }
    }

    private RunJob? TakeAnswer()
    {
        lock (_turn)
        {
            var next = _answers.Jobs.Sum(job => job.Measuring) < _limits.ThreadsForAnswers
                ? _answers.Next(IsOpen) : null;
            _hasOpenAnswers = next is not null;
            return next;
        }
    }

    // A source without an open run is queried again after another run was completed.
    private bool IsOpen(RunJob job) => !job.IsStopping && job.EmptySince != _endedRuns;

    private void Measure(RunJob job)
    {
        var began = _time.GetTimestamp();
        var endedRuns = Volatile.Read(ref _endedRuns);
        var interrupted = TimeSpan.Zero;
        if (!job.IsAnswer)
        {
            _own.Begin();
        }

        var isMeasured = TryMeasure(job, () =>
        {
            if (!job.IsAnswer)
            {
                interrupted += MeasureAnswers();
            }

            return job.IsStopping;
        });
        if (!job.IsAnswer)
        {
            _own.End(isMeasured && !job.IsStopping ? 1 : 0);
        }

        End(job, _time.GetElapsedTime(began) - interrupted, isMeasured ? null : endedRuns);
    }

    // Without an open run, the job is queried again after a run that ends later than "emptySince".
    private void End(RunJob job, TimeSpan took, long? emptySince)
    {
        lock (_turn)
        {
            QueueOf(job).End(job, took);
            job.EmptySince = emptySince ?? Never;
            if (emptySince is null)
            {
                _endedRuns++;
            }

            _hasOpenAnswers = _answers.Jobs.Count > 0;
            EndStoppedJobs();
        }
    }

    // Called during the run of a sweep, which continues afterwards. Two long runs would otherwise keep both processors
    // of a small server, and everybody would wait for their end.
    private TimeSpan MeasureAnswers()
    {
        if (!_hasOpenAnswers)
        {
            return TimeSpan.Zero;
        }

        var began = _time.GetTimestamp();
        while (TakeAnswer() is { } answer)
        {
            Measure(answer);
        }

        return _time.GetElapsedTime(began);
    }

    // Sources are called outside the lock, so that a slow source does not block other jobs.
    private bool TryMeasure(RunJob job, Func<bool> isCancelled)
    {
        try
        {
            var isMeasured = job.Source.MeasureNext(isCancelled);
            StopIfComplete(job.Source);
            return isMeasured;
        }
#pragma warning disable CA1031 // The top-level loop: a run that fails ends only its own job.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            LogFailure(_logger, failure);
            job.Stop(failure);
            return true;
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
