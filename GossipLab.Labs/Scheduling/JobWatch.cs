using GossipLab.Core.Hosting;
using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Scheduling;

/// <summary>
/// Watches the job that produces the results on a page. This keeps the job running, and the page refreshes its results
/// every 400 ms.
/// </summary>
/// <param name="scheduler">The scheduler that runs the jobs.</param>
/// <param name="visitor">The visitor on the page.</param>
/// <param name="time">The clock for the time between two refreshes.</param>
public sealed class JobWatch(IRunScheduler scheduler, Visitor visitor, TimeProvider time) : IDisposable
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(400);

    private CancellationTokenSource? _watching;

    /// <summary>The watched job: the visitor's own, or else another visitor's. Null if there was none.</summary>
    public IRunJob? Job { get; private set; }

    /// <summary>Whether the job is unfinished.</summary>
    public bool IsRunning => Job?.IsRunning == true;

    /// <summary>
    /// Whether runs are being simulated now; false while the job waits in the queue and after it has ended.
    /// </summary>
    public bool IsMeasured => Job is { IsRunning: true, Position: 0 };

    /// <summary>Starts or continues runs for which the visitor waits, and watches them.</summary>
    /// <inheritdoc cref="Watch" path="/param"/>
    public void Start(IRunSource source, Func<Task> look)
    {
        ArgumentNullException.ThrowIfNull(source);
        Dispose();
        if (!source.IsComplete)
        {
            scheduler.SubmitAnswer(visitor.Id, source);
        }

        Watch(source, look);
    }

    /// <summary>Watches the job of a source and stops watching the previous one.</summary>
    /// <param name="source">The source; null for none.</param>
    /// <param name="look">Refreshes the page: called every 400 ms while the job runs, and once after it has
    /// ended.</param>
    public void Watch(IRunSource? source, Func<Task> look)
    {
        Dispose();
        Job = null;
        if (source is not null)
        {
            _watching = new CancellationTokenSource();
            FollowAsync(source, look, _watching.Token).Observe();
        }
    }

    /// <summary>Stops watching.</summary>
    public void Dispose()
    {
        _watching?.Cancel();
        _watching?.Dispose();
        _watching = null;
    }

    // Ends with an exception only when the visitor leaves the page.
    private async Task FollowAsync(IRunSource source, Func<Task> look, CancellationToken left)
    {
        try
        {
            // After one visitor cancels a job, the job of another visitor for the same source may continue.
            while (scheduler.Find(source, visitor.Id) is { } job)
            {
                Job = job;
                using var attendance = job.RegisterPage(visitor);
                while (job.IsRunning)
                {
                    await Task.WhenAny(job.Ended, Task.Delay(RefreshInterval, time, left));
                    left.ThrowIfCancellationRequested();
                    await look();
                }
            }

            // The job may have ended during the last refresh, or before the first.
            left.ThrowIfCancellationRequested();
            await look();
        }
        catch (Exception leaving) when (leaving is OperationCanceledException or ObjectDisposedException)
        {
            // The page shows another source, or it was closed.
        }
    }
}
