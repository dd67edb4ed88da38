using System.Diagnostics;
using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Workers;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Benchmarks.Workers;

/// <summary>Measures how a cluster recovers when one or both of two busy workers are killed or frozen.</summary>
internal static class LossBenchmark
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan NewWorkerDelay = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    // The 10 s and 20 s of WORKERS.md, and 5 s for a busy machine.
    private static readonly TimeSpan MaxNoticeTime = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxNoticeTimeOfAll = TimeSpan.FromSeconds(25);

    /// <summary>Kills and freezes workers in turn, each in a new cluster.</summary>
    /// <param name="count">Number of measurements of each fault.</param>
    /// <param name="address">The server that lists the processes; null to use this machine without one.</param>
    /// <param name="to">Receives a table.</param>
    /// <returns>
    /// Whether each loss was noticed within 15 s, that of both workers within 25 s, and no other was taken for lost.
    /// </returns>
    public static async Task<bool> RunAsync(int count, string? address, TextWriter to)
    {
        await to.WriteLineAsync("| fault | noticed after (s) | a worker joins in (s) | started 10 s after the fault "
            + "| back after SIGCONT (s) | other workers lost |\n|---|--:|--:|--:|--:|--:|");
        var isInTime = true;
        for (var loss = 0; loss < 4 * count; loss++)
        {
            isInTime &= await MeasureAsync(isFreeze: loss % 2 == 1, victims: 1 + (loss / 2 % 2), address, to);
        }

        return isInTime;
    }

    private static async Task<bool> MeasureAsync(bool isFreeze, int victims, string? address, TextWriter to)
    {
        using var sweep = new SharedSweep(SharedSweep.Swim(SweepPlan.MaxSeeds), address);
        using var scheduler = new RunScheduler(
            new RunLimits { MaxParallel = 1 }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
        using var pool = new WorkerPool(
            WorkerClusterOptions.Read(sweep.Address, secret: null, redisPassword: null, out _)!, // Valid.
            scheduler, TimeProvider.System, static _ => { });
        await pool.StartAsync(CancellationToken.None);
        using var first = sweep.Help();
        await UntilAsync(() => scheduler.Machines.Count == 2);
        using var second = sweep.Help();
        var usual = await UntilAsync(() => scheduler.Machines.Count == 3);
        var runner = new LedgerRunner<SweepLedger, RunResult>(new SweepLedger(sweep.Plan), TimeProvider.System);
        scheduler.Submit(VisitorId.New(), runner, out _)!.KeepsRunning = true; // The limits are not reached.
        await UntilAsync(() => scheduler.Machines.All(machine => machine.Runs > 0));

        var lost = new[] { first, second }[..victims];
        Array.ForEach(lost, worker => (isFreeze ? worker.Freeze : (Action)worker.Kill)());
        var notice = UntilAsync(() => scheduler.Machines.Skip(1).Take(victims).All(machine => machine.IsLost));
        await Task.Delay(NewWorkerDelay);
        using var newcomer = sweep.Help();
        var joined = await UntilAsync(() => scheduler.Machines.Count >= 4);
        var noticed = await notice;
        Array.ForEach(lost, worker => worker.Resume());
        var back = isFreeze ? await UntilAsync(() => scheduler.Machines.Count(one => !one.IsLost) >= 4) : (double?)null;
        var wronglyLost = scheduler.Machines.Count(machine => machine.IsLost) - victims;

        await pool.StopAsync(CancellationToken.None);
        await to.WriteLineAsync(string.Create(CultureInfo.InvariantCulture,
            $"| {(isFreeze ? "freeze" : "kill")} {victims} of 2 | {noticed:0.0} | {usual:0.0} | {joined:0.0} | {
                back:0.0} | {wronglyLost} |"));
        return noticed <= (victims == 1 ? MaxNoticeTime : MaxNoticeTimeOfAll).TotalSeconds && wronglyLost == 0;
    }

    // Returns the waiting time in seconds.
    private static async Task<double> UntilAsync(Func<bool> isDone)
    {
        var watch = Stopwatch.StartNew();
        while (!isDone())
        {
            await Task.Delay(watch.Elapsed < Patience ? LookInterval
                : throw new TimeoutException("The cluster did not recover within two minutes."));
        }

        return watch.Elapsed.TotalSeconds;
    }
}
