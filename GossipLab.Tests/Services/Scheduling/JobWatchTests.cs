using GossipLab.Labs.Scheduling;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>A page that watches a job shows its last result.</summary>
public sealed class JobWatchTests
{
    [Fact]
    public async Task A_job_that_ends_during_an_update_causes_one_more_update()
    {
        using var server = new SchedulerRig();
        var (runs, time, looks) = (new GatedRuns(1), new FakeTimeProvider(), 0);
        var isLookedAtAgain = new TaskCompletionSource();
        var job = server.Scheduler.Submit(SchedulerRig.Visitor, runs, out _)!; // The only job.
        using var watch = new JobWatch(server.Scheduler, new(), time);

        watch.Watch(runs, async () =>
        {
            if (++looks > 1)
            {
                isLookedAtAgain.TrySetResult();
                return;
            }

            runs.Release(1);
            await job.Ended;
        });
        time.Advance(TimeSpan.FromSeconds(1));

        await isLookedAtAgain.Task.WaitAsync(Patience.Max, TestContext.Current.CancellationToken);
        Assert.False(watch.IsRunning);
    }
}
