using GossipLab.Workers;

namespace GossipLab.Services.Scheduling;

/// <summary>Lets the workers of a cluster help with the sweeps and searches of this process.</summary>
/// <param name="options">How the processes of the cluster find and trust each other.</param>
/// <param name="scheduler">The scheduler whose runs they measure.</param>
/// <param name="time">The clock for the speed of the machines.</param>
/// <param name="report">Receives messages for the person who started the process.</param>
public sealed class WorkerPool(
    WorkerClusterOptions options, RunScheduler scheduler, TimeProvider time, Action<string> report)
    : BackgroundService
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxAnswerTime = TimeSpan.FromSeconds(5);

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        WorkerCluster.UseAsync(options, UseAsync, report, stoppingToken);

    private async Task UseAsync(Worker worker, CancellationToken lost)
    {
        var machine = new Machine($"{worker.Machine} ({worker.Address})", worker.Cores, time)
        {
            Problem = worker.Problem,
        };
        var use = scheduler.UseAsync(machine, worker.MeasureAsync, lost);
        while (!lost.IsCancellationRequested)
        {
            if (await worker.IsAliveAsync(MaxAnswerTime, lost))
            {
                machine.Hear();
            }

            await Task.Delay(CheckInterval, time, lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await use;
    }
}
