namespace GossipLab.Services.Scheduling;

/// <summary>
/// The threads of the scheduler: one for each run that has begun. Only as many have a turn as there are processors. A
/// suspended run keeps its memory, so their number is limited per visitor, address and server. Not thread-safe.
/// </summary>
/// <param name="limits">The number of processors.</param>
/// <param name="work">The loop of a thread.</param>
internal sealed class RunThreads(RunLimits limits, Action<RunThread> work)
{
    private readonly List<RunThread> _all = [];

    public IReadOnlyList<RunThread> All => _all;

    /// <summary>Whether a processor is free.</summary>
    public bool HasProcessor => _all.Count(thread => thread.State == RunThreadState.Running) < limits.Threads;

    /// <summary>Whether answers have fewer processors than they may.</summary>
    public bool HasRoomForAnswer => RunningAnswers < limits.ThreadsForAnswers;

    /// <summary>Whether answers have more processors than their share, because no sweep wanted them.</summary>
    public bool HasLentProcessor => RunningAnswers > limits.ThreadsForAnswers;

    private int RunningAnswers => _all.Count(thread => thread is { State: RunThreadState.Running, Job.IsAnswer: true });

    private int MaxRunsOfVisitor => limits.Threads + 2;

    private int MaxRunsOfAddress => 3 * MaxRunsOfVisitor;

    private int MaxRuns => 2 * MaxRunsOfAddress;

    /// <summary>Returns whether a job has a run that has begun and not ended.</summary>
    public bool HasRun(RunJob job) => _all.Exists(thread => thread.Job == job);

    /// <summary>Returns a thread with a suspended run of a job; null if there is none.</summary>
    public RunThread? FindSuspended(RunJob job) =>
        _all.Find(thread => thread.Job == job && thread.State == RunThreadState.Suspended);

    /// <summary>Returns whether the owner of a job may have another turn. Overdue turns count too.</summary>
    public bool MayHaveTurn(RunJob job) =>
        Beside(job).Count(thread => thread.HasTurn && thread.Job?.Owner == job.Owner)
        < (job.IsAnswer ? limits.ThreadsForAnswers : limits.Threads);

    /// <summary>Returns whether no answer for the address of a job has a turn, so that it may borrow one.</summary>
    public bool MayBorrowProcessor(RunJob job) => !Beside(job).Where(thread => thread.HasTurn)
        .Any(thread => thread.Job?.Owner == job.Owner || job.Owner.SharesAddressWith(thread.Job?.Owner));

    /// <summary>Returns whether another run of a job may begin.</summary>
    public bool MayBeginRun(RunJob job)
    {
        var owners = Beside(job).Select(thread => thread.Job?.Owner).ToList();
        return owners.Count < MaxRuns
            && owners.Count(job.Owner.SharesAddressWith) < MaxRunsOfAddress
            && owners.Count(owner => owner == job.Owner) < MaxRunsOfVisitor;
    }

    /// <summary>Returns the thread for the next turn of a job: with its suspended run, idle, or new.</summary>
    public RunThread Choose(RunJob job)
    {
        var thread = FindSuspended(job) ?? _all.FindLast(static thread => thread.State == RunThreadState.Idle);
        if (thread is null)
        {
            thread = new RunThread(work);
            _all.Add(thread);
        }

        return thread;
    }

    /// <summary>Notes the end of a run. Its thread is the first choice for the next one, since it is awake.</summary>
    public void EndRun(RunThread thread)
    {
        thread.EndRun();
        _all.Remove(thread);
        _all.Add(thread);
    }

    /// <summary>Lets idle threads end, except for a number of them.</summary>
    public void DismissIdle(int kept)
    {
        foreach (var thread in _all.FindAll(static thread => thread.State == RunThreadState.Idle).SkipLast(kept))
        {
            _all.Remove(thread);
            thread.Dismiss();
        }
    }

    // Answers and sweeps have separate limits, so that sweeps cannot keep an answer from beginning.
    private IEnumerable<RunThread> Beside(RunJob job) => _all.Where(thread => thread.Job?.IsAnswer == job.IsAnswer);
}
