using GossipLab.Core.Hosting;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;

namespace GossipLab.Services.Scheduling;

/// <summary>
/// A visitor's request to measure a set of runs. It ends when its source is complete, when it is canceled, or <see
/// cref="RunLimits.StopAfter"/> after its last page was closed. It gets no turns while its visitor is away.
/// </summary>
#pragma warning disable CA1001 // A token source without a timer or a wait handle needs no disposal.
public sealed class RunJob : IRunJob
#pragma warning restore CA1001
{
    // A reload or a short loss of the connection takes less.
    private static readonly TimeSpan MaxAbsence = TimeSpan.FromSeconds(2);

    private readonly RunScheduler _scheduler;
    private readonly TimeProvider _time;
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ITimer _stopTimer;
    private readonly TimeSpan _stopAfter;
    private readonly CancellationTokenSource _stopping = new();

    // Pages are opened and closed on different threads.
    private readonly Lock _turn = new();
    private volatile Attendance[] _pages = [];
    private bool _keepsRunning;
    private long _attendedAt;
    private bool _isAbsent;

    internal RunJob(
        RunScheduler scheduler, VisitorId owner, IRunSource source, TimeProvider time, TimeSpan stopAfter)
    {
        _scheduler = scheduler;
        _time = time;
        _attendedAt = time.GetTimestamp();
        Owner = owner;
        Source = source;
        _stopAfter = stopAfter;
        _stopTimer = time.CreateTimer(_ => StopWithoutPage(), null, stopAfter, Timeout.InfiniteTimeSpan);
    }

    /// <inheritdoc/>
    public VisitorId Owner { get; }

    /// <summary>Whether the visitor waits for the result. Such jobs have priority over sweeps and searches.</summary>
    public bool IsAnswer { get; internal init; }

    /// <inheritdoc/>
    public IRunSource Source { get; }

    /// <inheritdoc/>
    public Task Ended => _ended.Task;

    /// <inheritdoc/>
    public bool IsRunning => !_ended.Task.IsCompleted;

    /// <inheritdoc/>
    public Exception? Failure { get; private set; }

    /// <inheritdoc/>
    public TimeSpan UsedTime { get; internal set; }

    /// <inheritdoc/>
    public int Position => _scheduler.PositionOf(this);

    /// <inheritdoc/>
    public bool KeepsRunning
    {
        get => _keepsRunning;
        set
        {
            lock (_turn)
            {
                _keepsRunning = value;
                UpdateStopTimer();
            }
        }
    }

    /// <summary>Whether a page that shows the results is open. True for answers.</summary>
    internal bool HasPage => IsAnswer || _pages.Length > 0;

    /// <summary>Whether the limits for anonymous visitors do not apply to its owner.</summary>
    internal bool IsOfTeacher => Owner.Address is null;

    /// <summary>Whether somebody waits for the results now. A teacher's sweep goes on until it is stopped.</summary>
    internal bool IsAttended => _keepsRunning || (IsOfTeacher && !IsAnswer)
        || Array.Exists(_pages, static page => page.Visitor.IsConnected);

    /// <summary>Whether the job may have turns.</summary>
    internal bool IsWanted => !IsStopping && !_isAbsent;

    /// <summary>Whether the runs of the job should stop. The job ends after its last run has stopped.</summary>
    internal bool IsStopping => _stopping.IsCancellationRequested;

    /// <summary>Canceled when the runs of the job should stop.</summary>
    internal CancellationToken Stopping => _stopping.Token;

    /// <summary>Number of runs of the job that have a turn; updated by the queue.</summary>
    internal int Measuring { get; set; }

    /// <summary>
    /// The number of completed runs on the server when the source had no open run. The scheduler queries the source
    /// again after another run was completed.
    /// </summary>
    internal long EmptySince { get; set; } = RunScheduler.Never;

    /// <inheritdoc/>
    public IDisposable RegisterPage(Visitor visitor)
    {
        var page = new Attendance(this, visitor);
        lock (_turn)
        {
            _pages = [.. _pages, page];
            UpdateStopTimer();
        }

        return page;
    }

    /// <inheritdoc/>
    public void Cancel()
    {
        Stop();
        _scheduler.EndStoppedJobs();
    }

    internal void Stop(Exception? failure = null)
    {
        Failure ??= failure;
        _stopping.CancelAsync().Observe(); // The scheduler may hold its lock.
    }

    /// <summary>Notes whether somebody waits for the results of its source. The scheduler holds its lock.</summary>
    internal void NoteAttendance(bool isAttended)
    {
        if (isAttended)
        {
            _attendedAt = _time.GetTimestamp();
        }

        _isAbsent = _time.GetElapsedTime(_attendedAt) > MaxAbsence;
    }

    internal void End()
    {
        _stopTimer.Dispose();
        _ended.TrySetResult();
    }

    private void Leave(Attendance page)
    {
        lock (_turn)
        {
            _pages = [.. _pages.Where(other => other != page)];
            UpdateStopTimer();
        }
    }

    private void UpdateStopTimer() => _stopTimer.Change(
        _pages.Length > 0 || _keepsRunning ? Timeout.InfiniteTimeSpan : _stopAfter, Timeout.InfiniteTimeSpan);

    private void StopWithoutPage()
    {
        lock (_turn)
        {
            if (_pages.Length > 0 || _keepsRunning)
            {
                return; // A page was opened while the timer fired.
            }
        }

        Cancel();
    }

    private sealed class Attendance(RunJob job, Visitor visitor) : IDisposable
    {
        private RunJob? _job = job;

        public Visitor Visitor => visitor;

        public void Dispose() => Interlocked.Exchange(ref _job, null)?.Leave(this);
    }
}
