using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Workers;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Benchmarks.Workers;

/// <summary>Measures how long another process continues with the runs of a sweep after it was canceled.</summary>
internal static class CancelBenchmark
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Cancels sweeps of 1,000 nodes with SWIM at random moments.</summary>
    /// <param name="cancels">Number of sweeps to cancel.</param>
    /// <param name="seed">Random seed for the moments.</param>
    /// <param name="to">Receives the results.</param>
    public static async Task RunAsync(int cancels, int seed, TextWriter to)
    {
        var random = new Random(seed);
        using var sweep = new SharedSweep(SharedSweep.Swim(SweepPlan.MaxSeeds), address: null);
        using var worker = sweep.Help();
        using var scheduler = new RunScheduler(
            new RunLimits { MaxParallel = 1 }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
        using var pool = new WorkerPool(
            WorkerClusterOptions.Read(sweep.Address, secret: null, redisPassword: null, out _)!, // Valid.
            scheduler, TimeProvider.System, static _ => { });
        await pool.StartAsync(CancellationToken.None);
        var times = new List<double>();
        for (var count = 0; count < cancels; count++)
        {
            var runner = new LedgerRunner<SweepLedger, RunResult>(new SweepLedger(sweep.Plan), TimeProvider.System);
            var job = scheduler.Submit(VisitorId.New(), runner, out _)!; // The limits are not reached.
            job.KeepsRunning = true;
            var before = RunsOf(scheduler);
            while (RunsOf(scheduler) == before)
            {
                await Task.Delay(LookInterval);
            }

            await Task.Delay(random.Next(1_000));
            job.Cancel();
            times.Add((await worker.UntilIdleAsync()).TotalMilliseconds);
        }

        await pool.StopAsync(CancellationToken.None);
        times.Sort();
        await to.WriteLineAsync(string.Create(CultureInfo.InvariantCulture,
            $"{cancels} sweeps canceled: the worker was idle after {times[cancels / 2]:0} ms (median), {
                times[^1]:0} ms (maximum)"));
    }

    private static long RunsOf(RunScheduler scheduler) => scheduler.Machines.Skip(1).Sum(machine => machine.Runs);
}
