using System.Collections.Concurrent;
using GossipLab.Analysis.Detectors;
using GossipLab.Benchmarks.LiveClusters;
using GossipLab.Benchmarks.RealNodes;

namespace GossipLab.Benchmarks.Detectors;

/// <summary>Six real processes on the loopback network, of which one is killed or paused again and again.</summary>
public abstract class FaultedCluster : IDisposable
{
    /// <summary>Number of processes, as in the recorded measurements.</summary>
    protected const int Count = 6;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Calm = TimeSpan.FromSeconds(4);

    private readonly ChildProgram?[] _programs = new ChildProgram?[Count];
    private readonly ConcurrentDictionary<(int Observer, int Subject), DateTime> _deaths = [];

    /// <summary>Two ports for each process.</summary>
    protected IReadOnlyList<int> Ports { get; } = ChildNode.Ports.Reserve(2 * Count);

    /// <summary>
    /// The time that a detector needs to learn the rhythm of a new process; null if it learns nothing. It would learn
    /// the pauses too, so the process is restarted after each.
    /// </summary>
    protected virtual TimeSpan? LearningTime => null;

    /// <summary>The process that gets the next fault.</summary>
    protected int Victim { get; set; } = 3;

    /// <summary>Starts the processes and waits until each sees all others.</summary>
    /// <exception cref="TimeoutException">They do not form a cluster.</exception>
    public async Task StartAsync()
    {
        for (var node = 0; node < Count; node++)
        {
            Launch(node);
        }

        await FormAsync();
        await AwaitAsync(IsWholeAsync);
    }

    /// <summary>Pauses or kills one process, and waits until the cluster is whole again.</summary>
    /// <param name="pause">The length of the pause; null for a kill and a later restart.</param>
    /// <exception cref="TimeoutException">The kill is not noticed, or the cluster does not recover.</exception>
    public async Task<DetectorOutcome> TryAsync(TimeSpan? pause)
    {
        await PrepareFaultAsync();
        await Task.Delay((LearningTime ?? Calm) + Random.Shared.NextDouble() * Calm);
        _deaths.Clear();
        var victim = _programs[Victim] ?? throw new InvalidOperationException("not started");
        var start = DateTime.Now;
        if (pause is { } length)
        {
            victim.Freeze();
            await Task.Delay(length);
            victim.Resume();
            await Task.Delay(Calm);
        }
        else
        {
            victim.Kill();
            await AwaitAsync(() => Task.FromResult(_deaths.Keys.Count(pair => pair.Subject == Victim) == Count - 1));
        }

        var failover = await FindFailoverAsync(isCertain: pause is null);
        TimeSpan?[] times =
            [.. _deaths.Where(death => death.Key.Subject == Victim).Select(death => death.Value - start)];
        var outcome = new DetectorOutcome
        {
            FirstDeath = times.Min(),
            Failover = failover - start,
            LastDeath = times.Length == Count - 1 ? times.Max() : null,
            HasAccused = _deaths.Keys.Any(pair => pair.Observer == Victim),
            IsAccusationBelieved = _deaths.Keys.Any(pair => pair.Observer != Victim && pair.Subject != Victim),
        };
        if (pause is null || LearningTime is not null)
        {
            Launch(Victim);
        }

        await AwaitAsync(IsWholeAsync);
        return outcome;
    }

    public void Dispose()
    {
        Dispose(isDisposing: true);
        GC.SuppressFinalize(this);
    }

    protected virtual void Dispose(bool isDisposing) => Array.ForEach(_programs, program => program?.Dispose());

    /// <summary>Returns the command that starts a process, with the data of its last run.</summary>
    protected abstract string[] LineOf(int node);

    /// <summary>Reads a line of a process, on another thread. Returns whom it believes dead, and since when.</summary>
    protected abstract (int Subject, DateTime At)? Read(int node, string line);

    /// <summary>Introduces the started processes to each other, unless they find each other by themselves.</summary>
    protected virtual Task FormAsync() => Task.CompletedTask;

    /// <summary>Runs before the calm time that precedes a fault. It may change <see cref="Victim"/>.</summary>
    protected virtual Task PrepareFaultAsync() => Task.CompletedTask;

    /// <summary>Returns when a replica took over after the last fault; null if none did.</summary>
    /// <param name="isCertain">Whether the victim is gone for good, so that a failover is worth waiting for.</param>
    protected virtual Task<DateTime?> FindFailoverAsync(bool isCertain) => Task.FromResult<DateTime?>(null);

    /// <summary>Returns whether each process lists all others as healthy.</summary>
    protected abstract Task<bool> IsWholeAsync();

    /// <summary>Waits for a condition.</summary>
    /// <exception cref="TimeoutException">It does not hold within three minutes.</exception>
    protected async Task AwaitAsync(Func<Task<bool>> holds)
    {
        if (!await ChildProgram.UntilAsync(Patience, holds))
        {
            throw new TimeoutException($"No progress for {Patience}. The first wrote:\n{_programs[0]?.LastLines}");
        }
    }

    private void Launch(int node)
    {
        _programs[node]?.Dispose();
        _programs[node] = new ChildProgram(LineOf(node), line =>
        {
            if (Read(node, line) is var (subject, at) && subject != node)
            {
                _deaths.TryAdd((node, subject), at);
            }
        });
    }
}
