using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Sweeps;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>The scheduler of a server with its sweeps and searches; everything ends with the test.</summary>
internal sealed class SchedulerRig : IDisposable
{
    /// <summary>Creates the services of a server.</summary>
    /// <param name="threads">Number of threads; 0 for one per processor.</param>
    /// <param name="time">The scheduler's clock. If it stands still, no turn ends. Default: the system's.</param>
    public SchedulerRig(int threads = 0, TimeProvider? time = null)
    {
        var settings = new ConfigurationBuilder()
            .AddInMemoryCollection([new KeyValuePair<string, string?>("sweeps", "memory")]).Build();
        var limits = new RunLimits { MaxParallel = threads, StopAfter = TimeSpan.FromHours(1) };
        Scheduler = new RunScheduler(limits, time ?? TimeProvider.System, NullLogger<RunScheduler>.Instance);
        Sweeps = new SweepService(settings, Scheduler, TimeProvider.System, NullLogger<SweepService>.Instance);
        Searches = new TuningService(Scheduler, TimeProvider.System);
        Runs = new VisitorRuns(Scheduler, TestVisitors.Teacher(), TimeProvider.System);
    }

    public static VisitorId Visitor { get; } = new("Ann");

    public RunScheduler Scheduler { get; }

    public SweepService Sweeps { get; }

    public TuningService Searches { get; }

    /// <summary>Measures runs for which a visitor waits.</summary>
    public VisitorRuns Runs { get; }

    /// <summary>Measures all runs of a series on this thread.</summary>
    public static TSummary Finish<TRun, TSummary>(RunSeries<TRun, TSummary> series)
        where TRun : class
    {
        while (series.MeasureNext(static () => false))
        {
        }

        return series.Summary!; // A series has at least one run.
    }

    /// <summary>Completes when all present jobs have ended.</summary>
    public Task IdleAsync() => Task.WhenAll(Scheduler.Jobs.Select(job => job.Ended));

    /// <summary>Completes when no visitor has a job for a source.</summary>
    public Task EndedAsync(IRunSource source) => Task.WhenAll(
        Scheduler.Jobs.Where(job => job.Source == source).Select(job => job.Ended));

    public void Dispose()
    {
        Sweeps.Dispose();
        Scheduler.Dispose();
    }
}
