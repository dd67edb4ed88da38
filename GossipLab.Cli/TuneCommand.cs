using System.CommandLine;
using System.Runtime.ExceptionServices;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Programs;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Scheduling;
using Microsoft.Extensions.Logging.Abstractions;
using Spectre.Console;

namespace GossipLab.Cli;

/// <summary>Searches for settings that are within limits, or checks the given ones.</summary>
internal static class TuneCommand
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(250);

    private static readonly Argument<string> File = new("file")
    {
        Description = "Configuration of Consul, Nomad, Serf, memberlist, Loki, Mimir, Tempo, Cortex or Alertmanager; "
            + "with --pause, of Redis, Valkey, Akka, Pekko or Cassandra",
    };

    private static readonly Option<int?> Nodes = CommandOptions.WholeNumber(
        "--nodes", "Number of members, 3 to 10,000. Required; only a number of primaries has a default, 3",
        TuningCluster.MinNodes, TuningCluster.MaxNodes);

    private static readonly Option<double?> Loss =
        CommandOptions.Number("--loss", "PERCENT", "Share of lost packets. Default: 2", 0, 100);

    private static readonly Option<int?> Overloaded = CommandOptions.WholeNumber(
        "--overloaded", "Number of members that need 500 ms for each message. Default: 1", 0, TuningCluster.MaxSlow);

    private static readonly Option<int?> Zones =
        CommandOptions.WholeNumber("--zones", "Number of zones. Default: 1", 1, TuningCluster.MaxZones);

    private static readonly Option<double?> ZoneLatency =
        CommandOptions.Number("--zone-latency", "MS", "Extra latency between zones. Default: 30", 0, 60_000);

    private static readonly Option<double?> FalseDeaths =
        CommandOptions.Number("--max-false-deaths", "N", "Limit for false deaths per day. Default: 1", 0.01, 1e6);

    private static readonly Option<double?> SlowDeaths = CommandOptions.Number("--max-overloaded-deaths", "N",
        "Limit for false deaths of overloaded members per day. Default: none", 0.01, 1e6);

    private static readonly Option<double?> DetectWithin = CommandOptions.Number("--detect-within", "SECONDS",
        "Limit for the time until all members detect a crash; not with --pause. Default: by size and settings",
        0.1, 600);

    private static readonly Option<double?> Bandwidth = CommandOptions.Number("--max-bandwidth", "KB",
        "Limit for the kilobytes that a member sends per second. Default: by size and settings", 0.001, 1e6);

    private static readonly Option<int?> Effort = CommandOptions.WholeNumber(
        "--effort", "Factor for the number of runs, 1 to 16. Default: 1", 1, TuningPlan.MaxEffort);

    private static readonly Option<int?> Workers =
        CommandOptions.WholeNumber("--workers", "Number of parallel runs, 1 to 64. Default: one per core", 1, 64);

    private static readonly Option<double?> Pause = CommandOptions.Number("--pause", "SECONDS",
        "For Redis, Valkey, Akka, Pekko and Cassandra: the pause to survive", 0.1, TimeoutSearch.MaxPauseSeconds);

    private static readonly string[] ProgramKeys =
        [.. ProgramCatalog.Configurable.SelectMany(program => program.OtherKeys.Prepend(program.Key))];

    private static readonly Option<string?> Program = new("--program")
    {
        Description = $"The program that reads the file: {string.Join(", ", ProgramKeys)}. Default: recognized",
        HelpName = "NAME",
    };

    private static readonly Option<int?> Replicas = CommandOptions.WholeNumber("--replicas",
        "With --pause: replicas of each primary, 0 to 5. Default: 1, and 0 above 100 primaries", 0,
        TimeoutSearch.MaxReplicas);

    private static readonly Option<bool> Wan = new("--wan") { Description = "Uses Consul's gossip_wan" };
    private static readonly Option<bool> Json = new("--json") { Description = "Prints the result as JSON" };
    private static readonly Option<bool> Check = new("--check") { Description = "Judges only the given settings" };

    private static readonly Option<bool> Write =
        new("--write") { Description = "Changes the file, if the recommended settings are within all limits" };

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var command = new Command("tune", "Finds gossip settings with few false deaths. Exits with 3 if the "
            + "recommended or checked settings break a limit, and with 4 if that is undecided.")
        {
            File, Nodes, Loss, Overloaded, Zones, ZoneLatency, FalseDeaths, SlowDeaths, DetectWithin, Bandwidth, Wan,
            Check, Write, Json, Effort, Workers, Pause, Program, Replicas,
        };
        FarmOptions.AddTo(command, isRequired: false);
        command.SetAction((given, interrupt) => RunAsync(given, terminal, interrupt));
        return command;
    }

    private static async Task<int> RunAsync(ParseResult given, Terminal terminal, CancellationToken interrupt)
    {
        if (given.GetValue(Check) && given.GetValue(Write))
        {
            throw new FormatException("--write cannot be used with --check, which tries no other settings");
        }

        var path = given.GetRequiredValue(File);
        var read = Read(given, path);
        if (FindPauseTuning(given, path, read) is { } tuning)
        {
            var hasReplicas = read.Detector is { } detector && TimeoutSearch.HasReplicas(detector);
            int? usualNodes = hasReplicas ? TimeoutSearch.MinNodes : null;
            return (tuning with { Replicas = given.GetValue(Replicas) }).Run(
                given.GetValue(Nodes) ?? usualNodes ?? throw new FormatException("--nodes is missing: 3 to 200"),
                given.GetValue(Pause) ?? throw new FormatException("--pause is missing: 0.1 to 300 seconds"),
                terminal, interrupt);
        }

        if (given.GetValue(Replicas) is not null)
        {
            throw new FormatException("--replicas: can be used only with --pause");
        }

        var file = ConfigurationFile.Check(path, read, terminal);
        var refusesDoubt = given.GetValue(Write) || (given.GetValue(Check) && !read.CanBeChecked);
        if (read.Unread is [var unread, ..] && refusesDoubt)
        {
            throw new FormatException($"{path}:{unread.Line}: members may run with other settings than were read, so "
                + "nothing was checked or written. Without --check and --write, you get advice for those that were");
        }

        var plans = read.Groups.Select(group => PlanOf(given, group)).ToList();
        var lacksBandwidth = given.GetValue(Bandwidth) is null && read.Program?.OtherTraffic is null;
        if (given.GetValue(Check) && (given.GetValue(DetectWithin) is null || lacksBandwidth))
        {
            await terminal.Notes.WriteLineAsync("warning: where --detect-within or --max-bandwidth is missing, "
                + "these limits follow the settings in the file, so slower or more expensive settings pass",
                CancellationToken.None);
        }

        var reports = new List<GroupReport>();
        ConfigurationChange? wanted = null;
        foreach (var (group, plan) in read.Groups.Zip(plans))
        {
            var runner = new LedgerRunner<TuningLedger, TuningRun>(new TuningLedger(plan), TimeProvider.System);
            await SearchAsync(runner, given, terminal, interrupt);
            if (runner.Read(TuningPicture.Of) is not { IsComplete: true, Best: { } best } picture)
            {
                await terminal.Notes.WriteLineAsync("interrupted; nothing was changed", CancellationToken.None);
                return ExitCode.Interrupted;
            }

            var change = ConfigurationChange.Of(group, best.Candidate.Options);
            var text = given.GetValue(Json) ? TuneReport.Json(picture, change) : TuneReport.Text(picture, change, path);
            var verdict = best.AsDeployed(plan).Verdict;
            reports.Add(new GroupReport(group, text, verdict));

            // Settings are changed where they stand, also without a proof that the members get them.
            var inEffect = best.AsDeployed(plan with { HasUnreadSettings = false });
            if (change.Settings.Count > 0 && inEffect.Verdict == TuningVerdict.Holds)
            {
                wanted = change;
            }
        }

        var code = GroupReport.Print(reports, given.GetValue(Json), terminal.Out);
        if (given.GetValue(Write))
        {
            var result = wanted is null ? $"{path} was not changed" : file.Write(wanted);
            await terminal.Notes.WriteLineAsync(result, CancellationToken.None);
        }

        return code;
    }

    private static GossipConfiguration Read(ParseResult given, string path)
    {
        var read = GossipConfiguration.Read(InputFile.Read(path, GossipConfiguration.MaxLength, out var hasMark),
            given.GetValue(Wan) ? GossipPool.Wan : GossipPool.Lan, FindProgram(given),
            prefersTimeout: given.GetValue(Pause) is not null, key: given.GetValue(Program));
        if (hasMark && read.RefusesByteOrderMark)
        {
            throw new FormatException($"{path}: begins with a byte order mark (BOM), so the program cannot read it. "
                + "Save it as UTF-8 without one");
        }

        return read;
    }

    private static ProgramDefinition? FindProgram(ParseResult given)
    {
        var key = given.GetValue(Program);
        return key is null || ProgramKeys.Contains(key, StringComparer.OrdinalIgnoreCase) ? ProgramCatalog.Find(key)
            : throw new FormatException($"--program: must be one of {string.Join(", ", ProgramKeys)}");
    }

    private static PauseTuning? FindPauseTuning(ParseResult given, string path, GossipConfiguration configuration)
    {
        if (configuration.Detector is not { } detector)
        {
            return given.GetValue(Pause) is not null && configuration.Program is { } program
                ? throw new FormatException($"--pause cannot be used for {program.Title}, which {path} is read as")
                : null;
        }

        Option[] others = [Loss, Overloaded, Zones, ZoneLatency, FalseDeaths, DetectWithin, Bandwidth, Wan, Effort];
        return Array.Find(others, option => given.GetResult(option) is { Implicit: false }) is { } unused
            ? throw new FormatException($"{unused.Name} cannot be used for {detector.Program}")
            : new(path, configuration)
            {
                IsJson = given.GetValue(Json), IsCheck = given.GetValue(Check), Writes = given.GetValue(Write),
            };
    }

    private static TuningPlan PlanOf(ParseResult given, GossipConfiguration configuration)
    {
        var usual = TuningCluster.Default;
        var plan = TuningPlan.For(configuration, usual with
        {
            Nodes = given.GetValue(Nodes) ?? throw new FormatException("--nodes is missing: 3 to 10,000 members"),
            Loss = given.GetValue(Loss) is { } percent ? Ratio.FromDecimal((decimal)percent / 100) : usual.Loss,
            SlowNodes = given.GetValue(Overloaded) ?? usual.SlowNodes,
            Zones = given.GetValue(Zones) ?? usual.Zones,
            LatencyBetweenZones = given.GetValue(ZoneLatency) is { } milliseconds
                ? TimeSpan.FromMicroseconds(Math.Round(milliseconds * 1_000)) : usual.LatencyBetweenZones,
        });
        plan = plan.WithLimits(given.GetValue(FalseDeaths), given.GetValue(DetectWithin), given.GetValue(Bandwidth));
        var limits = plan.Limits;
        plan = plan with
        {
            Limits = limits with { SlowDeathsPerDay = plan.Cluster.SlowNodes > 0 ? given.GetValue(SlowDeaths) : null },
            Effort = given.GetValue(Effort) ?? plan.Effort,
            IsCheck = given.GetValue(Check),
        };
        return plan.FindError() is { } error ? throw new FormatException(error) : plan;
    }

    private static async Task SearchAsync(
        LedgerRunner<TuningLedger, TuningRun> runner, ParseResult given, Terminal terminal, CancellationToken interrupt)
    {
        var cluster = FarmOptions.Read(given);
        var parallel = given.GetValue(Workers) ?? Math.Clamp(Environment.ProcessorCount, 1, 64);
        using var scheduler = new RunScheduler(
            new RunLimits { MaxParallel = parallel }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
        await using var machines = cluster is null ? null
            : await MachineReports.StartAsync(cluster, scheduler, terminal);
        var job = scheduler.Submit(VisitorId.New(), runner, out _)!; // It is the only job, so no limit is reached.
        job.KeepsRunning = true;
        await using var stop = interrupt.Register(job.Cancel);

        // In a terminal the bar redraws itself; elsewhere a line is printed now and then.
        await terminal.Progress().AutoClear(true)
            .Columns(new ProgressBarColumn(), new PercentageColumn(),
                new TaskDescriptionColumn { Alignment = Justify.Left })
            .StartAsync(async context =>
            {
                var bar = context.AddTask("Trying settings", maxValue: 1);
                while (await Task.WhenAny(job.Ended, Task.Delay(RefreshInterval, CancellationToken.None)) != job.Ended)
                {
                    var picture = runner.Read(TuningPicture.Of);
                    bar.Description = TuningMethod.Stage(picture);
                    bar.Value = picture.Progress;
                }
            });
        if (job.Failure is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }
    }
}
