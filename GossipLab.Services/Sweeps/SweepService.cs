using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;

namespace GossipLab.Services.Sweeps;

/// <summary>The sweeps of this server. Finished and unfinished sweeps are stored on disk.</summary>
public sealed partial class SweepService(
    IConfiguration settings, RunScheduler scheduler, TimeProvider time, ILogger<SweepService> logger) : IDisposable
{
    /// <summary>Maximum number of runs in a sweep.</summary>
    public const int MaxRuns = 100_000;

    /// <summary>Maximum number of nodes in the clusters of a sweep.</summary>
    public const int MaxNodes = 10_000;

    private const int MaxLoaded = 8;

    // Circuits share the service. They hold the lock only briefly, or while one sweep is read from disk.
    private readonly Lock _turn = new();
    private readonly List<SweepRun> _runs = [];
    private SweepArchive? _archive;

    /// <summary>Whether the sweeps survive a restart of the server.</summary>
    public bool IsOnDisk => Archive.IsOnDisk;

    // Opened on first use, so that a server without sweeps does not create a file.
    private SweepArchive Archive
    {
        get
        {
            lock (_turn)
            {
                _archive ??= OpenArchive();
                return _archive;
            }
        }
    }

    /// <summary>Returns the stored sweeps, the newest first.</summary>
    public IReadOnlyList<KeptSweep> Stored() => Archive.List();

    /// <summary>Starts or continues a sweep. Visitors with the same plan share its runs.</summary>
    /// <param name="plan">The plan of the sweep.</param>
    /// <param name="owner">The visitor who starts the sweep.</param>
    /// <param name="refusal">The reason why the sweep cannot be started; otherwise null.</param>
    public SweepRun? Start(SweepPlan plan, VisitorId owner, out string? refusal)
    {
        ArgumentNullException.ThrowIfNull(plan);
        refusal = ErrorOf(plan);
        if (refusal is not null)
        {
            return null;
        }

        lock (_turn)
        {
            var run = Load(plan);
            return run.Runner.IsComplete || scheduler.Submit(owner, run.Runner, out refusal) is not null ? run : null;
        }
    }

    /// <summary>Returns a sweep from memory or from disk, or null.</summary>
    /// <param name="id">The id of the sweep.</param>
    public SweepRun? Find(string? id)
    {
        if (id is null)
        {
            return null;
        }

        lock (_turn)
        {
            return _runs.Find(run => run.Id == id) ?? (Archive.Find(id) is { } plan ? Load(plan) : null);
        }
    }

    /// <summary>Returns the unfinished sweeps that a visitor started, in the order of their start.</summary>
    /// <param name="owner">The visitor.</param>
    public IReadOnlyList<(SweepRun Run, RunJob Job)> JobsOf(VisitorId owner)
    {
        lock (_turn)
        {
            return [.. from job in scheduler.Jobs
                       where job.Owner == owner
                       from run in _runs
                       where run.Runner == job.Source
                       select (run, job)];
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        var jobs = scheduler.Jobs.Where(job => job.Source is LedgerRunner<SweepLedger, RunResult>).ToList();
        jobs.ForEach(job => job.Cancel());
        Task.WaitAll([.. jobs.Select(job => job.Ended)], TimeSpan.FromSeconds(2));
        _archive?.Dispose();
    }

    private static string? ErrorOf(SweepPlan plan)
    {
        if (plan.FindError() is { } error)
        {
            return error;
        }

        if ((long)plan.Points * plan.Seeds > MaxRuns)
        {
            return SweepChartText.TooMuch(MaxRuns);
        }

        var nodes = Enumerable.Range(0, plan.Points).Max(point => plan.ScenarioOf(point, 0).Nodes);
        return nodes > MaxNodes ? SweepChartText.TooLarge(MaxNodes) : null;
    }

    private SweepRun Load(SweepPlan plan)
    {
        var id = SweepArchive.IdOf(plan);
        if (_runs.Find(held => held.Id == id) is { } found)
        {
            return found;
        }

        var measured = scheduler.Jobs.Select(job => job.Source).ToHashSet();
        if (_runs.Count >= MaxLoaded && _runs.Find(held => !measured.Contains(held.Runner)) is { } oldest)
        {
            _runs.Remove(oldest);
        }

        var archive = Archive;
        var run = new SweepRun(
            id, new(archive.Open(plan), time, findings => archive.Store(id, findings)));
        _runs.Add(run);
        return run;
    }

    private SweepArchive OpenArchive()
    {
        try
        {
            var path = settings["sweeps"] ?? SweepArchive.DefaultPath;
            return new SweepArchive(path == "memory" ? null : path, time, reason => LogUnkept(logger, reason));
        }
        catch (IOException unkept)
        {
            LogUnkept(logger, unkept.Message);
            return new SweepArchive(null, time);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Results may be lost at a restart, because {Reason}")]
    private static partial void LogUnkept(ILogger logger, string reason);
}

/// <summary>A finished or unfinished sweep in the memory of the server.</summary>
/// <param name="Id">The id of the sweep in URLs; equal for equal plans.</param>
/// <param name="Runner">The runs of the sweep.</param>
public sealed record SweepRun(string Id, LedgerRunner<SweepLedger, RunResult> Runner)
{
    /// <summary>The plan of the sweep.</summary>
    public SweepPlan Plan { get; } = Runner.Read(static ledger => ledger.Plan);
}
