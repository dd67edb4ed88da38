namespace GossipLab.Services.Scheduling;

/// <content>Other machines that measure runs of sweeps and searches.</content>
public sealed partial class RunScheduler
{
    private const int MaxLostMachines = 20;

    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    private readonly Machine _own;
    private readonly List<Machine> _others = [];
    private TaskCompletionSource? _woken;

    /// <summary>This machine, then the others in the order in which they joined. Empty without others.</summary>
    public IReadOnlyList<MachineReport> Machines
    {
        get
        {
            lock (_turn)
            {
                return _others.Count == 0 ? [] : [_own.Report(), .. _others.Select(other => other.Report())];
            }
        }
    }

    /// <summary>
    /// Measures runs on another machine until it is lost. Its processors take part in the queue like threads of this
    /// machine, except that answers do not interrupt them.
    /// </summary>
    /// <param name="machine">The machine.</param>
    /// <param name="measure">Measures runs there.</param>
    /// <param name="lost">Canceled when the machine is lost. Its unfinished runs are measured elsewhere.</param>
    public async Task UseAsync(Machine machine, MeasureRemotely measure, CancellationToken lost)
    {
        ArgumentNullException.ThrowIfNull(machine);
        lock (_turn)
        {
            _others.Add(machine);
            _others.RemoveAll(other => _others.Count > MaxLostMachines && other.Report().IsLost);
        }

        var cores = machine.Problem is null ? machine.Cores : 0;
        await Task.WhenAll(Enumerable.Range(0, cores)
            .Select(_ => UseAsync(new RemoteCore(machine, measure, _time, lost), lost))
            .Prepend(Task.Delay(Timeout.Infinite, lost))).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        machine.Lose();
    }

    private async Task UseAsync(RemoteCore core, CancellationToken lost)
    {
        while (!lost.IsCancellationRequested)
        {
            if (TakeRemote(out var woken) is { } job)
            {
                await MeasureAsync(job, core, lost);
            }

            // A machine that cannot be reached may be lost without anybody knowing it yet.
            await (core.IsReachable ? woken : Task.Delay(LookInterval, _time, lost)).WaitAsync(lost)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    // Returns a job, or a task that completes when there may be one.
    private RunJob? TakeRemote(out Task woken)
    {
        lock (_turn)
        {
            var job = _isStopped ? null : _sweeps.Next(job => job.Source is IRemoteRunSource && IsOpen(job));
            woken = Task.CompletedTask;
            if (job is null)
            {
                _woken ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
                woken = _woken.Task;
            }

            return job;
        }
    }

    private async Task MeasureAsync(RunJob job, RemoteCore core, CancellationToken lost)
    {
        var began = _time.GetTimestamp();
        var endedRuns = Volatile.Read(ref _endedRuns);
        var isMeasured = true;
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(lost, job.Stopping);
        try
        {
            var measuring = ((IRemoteRunSource)job.Source).MeasureNextAsync(core, cancel.Token); // Chosen for that.
            while (await Task.WhenAny(measuring, Task.Delay(LookInterval, _time, CancellationToken.None)) != measuring)
            {
                LookAgain();
            }

            isMeasured = await measuring;
            StopIfComplete(job.Source);
        }
#pragma warning disable CA1031 // The top-level loop: a run that fails ends only its own job.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            LogFailure(_logger, failure);
            job.Stop(failure);
        }

        EndRun(job, _time.GetElapsedTime(began), isMeasured ? null : endedRuns);
    }

    // A run that is away for long can be measured again by somebody who has nothing else to do.
    private void LookAgain()
    {
        lock (_turn)
        {
            _endedRuns++;
            Wake();
        }
    }

    private void Wake()
    {
        Dispatch();
        _woken?.TrySetResult();
        _woken = null;
    }
}
