namespace GossipLab.Services.Scheduling;

/// <summary>What a thread of the scheduler does.</summary>
internal enum RunThreadState
{
    /// <summary>It has no run.</summary>
    Idle,

    /// <summary>Its run has a turn, and with it one of the processors.</summary>
    Running,

    /// <summary>Its run has not reached a yield point in time. It goes on, but others get its processor.</summary>
    Overdue,

    /// <summary>Its run waits at a yield point for the next turn.</summary>
    Suspended,
}

/// <summary>A thread that measures one run at a time, in turns. Its state changes under the scheduler's lock.</summary>
#pragma warning disable CA1001 // A semaphore without a wait handle needs no disposal.
internal sealed class RunThread
#pragma warning restore CA1001
{
    private readonly SemaphoreSlim _signal = new(0);
    private readonly Thread _thread;
    private long _turnStart;

    /// <summary>Starts the thread.</summary>
    /// <param name="work">The loop of the thread.</param>
    public RunThread(Action<RunThread> work)
    {
        _thread = new Thread(() => work(this)) { IsBackground = true, Name = "runs" };
        _thread.UnsafeStart(); // It must not keep the request that needed it first.
    }

    public RunThreadState State { get; private set; }

    /// <summary>The job of its run; null while it is idle.</summary>
    public RunJob? Job { get; private set; }

    /// <summary>The timestamp at which its last turn began. Any thread may read it.</summary>
    public long TurnStart => Volatile.Read(ref _turnStart);

    /// <summary>Whether its run is in a turn, also an overdue one.</summary>
    public bool HasTurn => State is RunThreadState.Running or RunThreadState.Overdue;

    /// <summary>Lets the thread begin a run of a job, or continue the one that is suspended.</summary>
    public void BeginTurn(RunJob job, long timestamp)
    {
        Job = job;
        State = RunThreadState.Running;
        Volatile.Write(ref _turnStart, timestamp);
        _signal.Release();
    }

    public void MarkOverdue() => State = RunThreadState.Overdue;

    public void Suspend() => State = RunThreadState.Suspended;

    public void EndRun()
    {
        Job = null;
        State = RunThreadState.Idle;
    }

    /// <summary>Lets an idle thread end.</summary>
    public void Dismiss() => _signal.Release();

    /// <summary>Blocks the thread until its next turn.</summary>
    /// <returns>The job of the turn; null if the thread was dismissed.</returns>
    public RunJob? WaitForTurn()
    {
        _signal.Wait();
        return Job;
    }

    public bool Join(TimeSpan timeout) => _thread.Join(timeout);
}
