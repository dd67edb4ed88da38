using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Sweeps;

namespace GossipLab.Benchmarks.Workers;

/// <summary>Checks that processes which share a sweep give the results of one, also if some are lost.</summary>
internal static partial class WorkerBenchmark
{
    private const int MaxProcesses = 4;

    private static readonly SweepAxis FanOuts = new("FanOut", [.. Enumerable.Range(1, 16)]);

    /// <summary>
    /// Compares the results, processor time and memory of 1 to 4 processes. The processor time is that of the last part
    /// of a sweep: until then, the processes start and compile their code.
    /// </summary>
    /// <param name="address">The server that lists the processes; null to use this machine without one.</param>
    /// <param name="to">Receives a table.</param>
    /// <returns>Whether every process completed runs, and all results are the same, byte for byte.</returns>
    public static async Task<bool> CompareAsync(string? address, TextWriter to)
    {
        await to.WriteLineAsync("| sweep | processes | results | processor time per run | of one process "
            + "| worker memory | time | shares of the runs (%) |\n|---|--:|---|--:|--:|--:|--:|---|");
        return await CompareAsync("push, 1,000 nodes", SharedSweep.Push(2_000) with { X = FanOuts }, address, to)
            & await CompareAsync("SWIM, 1,000 nodes", SharedSweep.Swim(900), address, to);
    }

    /// <summary>Kills a random process of a sweep again and again and restarts it, or freezes it for a while.</summary>
    /// <param name="kills">Number of kills or freezes.</param>
    /// <param name="isFreeze">Whether the process is frozen for 2 to 25 s instead of killed.</param>
    /// <param name="seed">Random seed for the victims and the times.</param>
    /// <param name="address">The server that lists the processes; null to use this machine without one.</param>
    /// <param name="to">Receives the progress and the result.</param>
    /// <returns>Whether no run was lost and none counted twice.</returns>
    public static async Task<bool> KillAsync(int kills, bool isFreeze, int seed, string? address, TextWriter to)
    {
        var random = new Random(seed);
        using var sweep = new SharedSweep(SharedSweep.Push(2_000), address);
        using (var alone = sweep.Start("alone", isAlone: true))
        {
            await alone.EndAsync();
        }

        var killed = new int[2];
        var begun = 0;
        var fault = isFreeze ? "frozen" : "killed";
        var isSame = true;
        while (killed.Sum() < kills)
        {
            var kept = $"kept{begun++}";
            if (isFreeze)
            {
                await FreezeDuringAsync(sweep, kept, kills, killed, random);
            }
            else
            {
                await KillDuringAsync(sweep, kept, kills, killed, random);
            }

            var runs = sweep.RunsIn(kept);
            var expected = sweep.RunsIn("alone");
            var isEqual = sweep.ResultsOf(kept) == sweep.ResultsOf("alone") && runs == expected;
            isSame &= isEqual;
            await to.WriteLineAsync(string.Create(CultureInfo.InvariantCulture,
                $"sweep {begun}: {killed[0]} workers and {killed[1]} coordinators {fault} so far, {runs:N0} of {
                    expected:N0} runs stored, {(isEqual ? "same" : "OTHER")} results"));
        }

        return isSame;
    }

    // One sweep with two workers. It ends although its processes are killed.
#pragma warning disable CA2000 // All processes have ended when the method returns.
    private static async Task KillDuringAsync(SharedSweep sweep, string kept, int kills, int[] killed, Random random)
    {
        var coordinator = sweep.Start(kept);
        var workers = new[] { sweep.Help(), sweep.Help() };
        var end = coordinator.EndAsync();
        while (!await SharedSweep.EndsWithinAsync(end, random.Next(2_000, 12_000)) && killed.Sum() < kills)
        {
            var victim = random.Next(3);
            if (victim < workers.Length)
            {
                if (await workers[victim].KillAsync())
                {
                    killed[0]++;
                }

                workers[victim] = sweep.Help();
            }
            else if (await coordinator.KillAsync())
            {
                killed[1]++;
                coordinator = sweep.Start(kept);
                end = coordinator.EndAsync();
            }
        }

        await end;
        foreach (var worker in workers)
        {
            await worker.KillAsync();
        }
    }
#pragma warning restore CA2000

    // Some freezes end before the others notice them, and some after they have declared the process dead.
    private static async Task FreezeDuringAsync(
        SharedSweep sweep, string kept, int freezes, int[] frozen, Random random)
    {
        using var coordinator = sweep.Start(kept);
        using var first = sweep.Help();
        using var second = sweep.Help();
        var end = coordinator.EndAsync();
        while (!await SharedSweep.EndsWithinAsync(end, random.Next(2_000, 12_000)) && frozen.Sum() < freezes)
        {
            var victim = new[] { first, second, coordinator }[random.Next(3)];
            frozen[victim == coordinator ? 1 : 0]++;
            victim.Freeze();
            await SharedSweep.EndsWithinAsync(end, random.Next(2_000, 25_000));
            victim.Resume();
        }

        await end;
        await Task.WhenAll(first.KillAsync(), second.KillAsync());
    }

    private static async Task<bool> CompareAsync(string name, SweepPlan plan, string? address, TextWriter to)
    {
        using var sweep = new SharedSweep(plan, address);
        var isSame = true;
        var alone = 0.0;
        for (var processes = 1; processes <= MaxProcesses; processes++)
        {
            var watch = Stopwatch.StartNew();
            var (perRun, memory, shares) = await MeasureAsync(sweep, processes);
            if (processes == 1)
            {
                alone = perRun;
            }

            var isEqual = sweep.ResultsOf($"{processes}") == sweep.ResultsOf("1");
            isSame &= isEqual && shares.Count(share => share > 0) == processes;
            await to.WriteLineAsync(string.Create(CultureInfo.InvariantCulture,
                $"| {name} | {processes} | {(isEqual ? "same" : "OTHER")} | {perRun:0.00} ms | {perRun / alone:0.00} | {
                    memory / 1e6:0} MB | {watch.Elapsed.TotalSeconds:0.0} s | {string.Join(", ", shares)} |"));
        }

        return isSame;
    }

    // Returns the processor time of all processes, the memory of the largest worker, and the shares of the runs.
    private static async Task<(double MsPerRun, long MaxBytes, int[] Shares)> MeasureAsync(
        SharedSweep sweep, int processes)
    {
        var workers = Enumerable.Range(1, processes - 1).Select(_ => sweep.Help()).ToList();
        using var coordinator = sweep.Start($"{processes}", isAlone: processes == 1);
        var end = coordinator.EndAsync();
        double UsedMs() => workers.Append(coordinator).Sum(process => process.ProcessorTime.TotalMilliseconds);
        var runsBefore = await sweep.UntilStoredAsync($"{processes}", 0.6, end);
        var usedBefore = UsedMs();
        var runs = await sweep.UntilStoredAsync($"{processes}", 0.95, end);
        var used = UsedMs();
        var (_, _, notes) = await end;
        int[] shares = processes == 1 ? [100] : [.. Shares().Matches(notes).Select(share => int.Parse(share.Value))];
        foreach (var worker in workers)
        {
            await worker.KillAsync();
        }

        return ((used - usedBefore) / (runs - runsBefore),
            workers.Select(worker => worker.MaxBytes).Append(processes == 1 ? coordinator.MaxBytes : 0).Max(),
            shares);
    }

    [GeneratedRegex(@"\d+(?= % of the runs)")]
    private static partial Regex Shares();
}
