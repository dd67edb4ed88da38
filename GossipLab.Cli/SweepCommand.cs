using System.CommandLine;
using System.Globalization;
using System.Runtime.ExceptionServices;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Sweeps;
using Microsoft.Extensions.Logging.Abstractions;
using Spectre.Console;

namespace GossipLab.Cli;

/// <summary>Runs a sweep and stores each finished run.</summary>
internal static class SweepCommand
{
    private const string StoreNothing = "none";

    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("file") { Description = "A sweep saved by the dashboard (*.gossipsweep.json)" };
        var workers = CommandOptions.WholeNumber(
            "--workers", "Number of parallel runs, 1 to 64. Default: one per core", 1, 64);
        var kept = new Option<string>("--kept")
        {
            Description = "File that stores finished runs, or \"none\"",
            HelpName = "FILE",
            DefaultValueFactory = _ => SweepArchive.DefaultPath,
        };
        var json = CommandOptions.OutputFile("--json", "Writes plan, engine version, bands and single results");
        var csv = CommandOptions.OutputFile("--csv", "Writes one line per point");
        var command = new Command(
            "sweep", "Runs a sweep and prints the band of each point. An interrupted sweep continues.")
        {
            file, workers, kept, json, csv,
        };
        FarmOptions.AddTo(command, isRequired: false);
        command.SetAction(async (given, interrupt) =>
        {
            var plan = Read(given.GetRequiredValue(file));
            terminal.WarnOfVersion(plan.Scenario);
            var cluster = FarmOptions.Read(given);
            using var store = new SweepArchive(
                given.GetValue(kept) is var path && path == StoreNothing ? null : path, TimeProvider.System,
                reason => terminal.Notes.WriteLine($"warning: {reason}. The sweep goes on"));
            var ledger = store.Open(plan);
            var parallel = given.GetValue(workers) ?? Math.Clamp(Environment.ProcessorCount, 1, 64);
            using var scheduler = new RunScheduler(
                new RunLimits { MaxParallel = parallel }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
            await using var machines = cluster is null ? null : await MachineReports.StartAsync(
                cluster, scheduler, terminal);
            var isComplete = await RunAsync(ledger, store, scheduler, terminal, interrupt);
            if (!isComplete)
            {
                await terminal.Notes.WriteLineAsync(
                    $"interrupted; {DescribeStored(path, store)}", CancellationToken.None);
            }

            Print(terminal, ledger); // First, so that a file that cannot be written does not cost the results.
            Write(given.GetValue(json), () => SweepExport.Json(ledger));
            Write(given.GetValue(csv), () => SweepExport.Csv(ledger));
            return isComplete ? ExitCode.Done : ExitCode.Interrupted;
        });
        return command;
    }

    private static string DescribeStored(string? path, SweepArchive store)
    {
        if (store.IsOnDisk)
        {
            return "the finished runs are stored, and the same command continues from here";
        }

        return path == StoreNothing ? "nothing was stored" : "not all finished runs are stored";
    }

    private static SweepPlan Read(string file) =>
        SweepJson.Read(InputFile.Read(file, 4L * SweepJson.MaxLength), out var error)
            ?? throw new FormatException($"{file}: {error}");

    private static async Task<bool> RunAsync(
        SweepLedger ledger, SweepArchive store, RunScheduler scheduler, Terminal terminal, CancellationToken interrupt)
    {
        if (ledger.Done > 0)
        {
            await terminal.Notes.WriteLineAsync(
                $"{ledger.Done} runs loaded from an earlier sweep", CancellationToken.None);
        }

        var id = SweepArchive.IdOf(ledger.Plan);
        var runner = new LedgerRunner<SweepLedger, RunResult>(
            ledger, TimeProvider.System, results => store.Store(id, results));
        var job = scheduler.Submit(VisitorId.New(), runner, out _)!; // It is the only job, so no limit is reached.
        job.KeepsRunning = true;
        await using var stop = interrupt.Register(job.Cancel);
        await ShowProgressAsync(runner, job.Ended, terminal);
        if (job.Failure is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }

        return runner.IsComplete;
    }

    // In a terminal the bar redraws itself; elsewhere a line is printed now and then.
    private static Task ShowProgressAsync(
        LedgerRunner<SweepLedger, RunResult> runner, Task work, Terminal terminal) => terminal.Progress()
        .Columns(new TaskDescriptionColumn(), new ProgressBarColumn(), new PercentageColumn(),
            new RemainingTimeColumn())
        .StartAsync(async context =>
        {
            var bar = context.AddTask("runs");
            do
            {
                var progress = runner.Progress;
                bar.MaxValue = Math.Max(1, progress.Needed);
                bar.Value = progress.Done;
                bar.Description = string.Create(
                    CultureInfo.InvariantCulture, $"{progress.Done} of {progress.Needed} runs");
            }
            while (await Task.WhenAny(work, Task.Delay(RefreshInterval, CancellationToken.None)) != work
                || bar.Value < runner.Progress.Done);
        });

    private static void Write(string? file, Func<string> text)
    {
        if (file is not null)
        {
            OutputFile.Write(file, text());
        }
    }

    private static void Print(Terminal terminal, SweepLedger ledger)
    {
        var plan = ledger.Plan;
        for (var point = 0; point < plan.Points; point++)
        {
            if (ledger.BandOf(point, plan.Metric) is { } band)
            {
                terminal.Out.WriteLine(string.Create(CultureInfo.InvariantCulture,
                    $"{plan.NameOf(point)}: {SweepJson.NameOf(plan.Metric)} p5 {band.Percentile5:0.###}, "
                    + $"p50 {band.Median:0.###}, p95 {band.Percentile95:0.###} of {band.Runs} runs"));
            }
        }

        terminal.Out.WriteLine($"hash {SweepExport.Hash(ledger)}");
    }
}
