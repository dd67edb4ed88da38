using System.CommandLine;
using GossipLab.Benchmarks.Classes;
using GossipLab.Benchmarks.Detectors;
using GossipLab.Benchmarks.Inputs;
using GossipLab.Benchmarks.LiveClusters;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Benchmarks.Trust;
using GossipLab.Benchmarks.Tuning;
using GossipLab.Benchmarks.Walk;
using GossipLab.Benchmarks.Workers;
using GossipLab.Cli;

namespace GossipLab.Benchmarks;

/// <summary>
/// The benchmarks as commands. Run <c>dotnet run -c Release --project GossipLab.Benchmarks -- --help</c>.
/// </summary>
internal static class BenchmarkCommands
{
    private static readonly Option<bool> Quick =
        new("--quick") { Description = "Fewer and shorter runs, for a quick test" };

    public static Task<int> RunAsync(string[] words)
    {
        var root = new RootCommand("Measures the speed of GossipLab and checks its guarantees.")
        {
            WalkBenchmark.CreateCommand(), FirstFrameBenchmark.CreateCommand(), TuningCommands.Create(),
            Engine(), Stage(), Design(), Shots(), Models(), Metrics(), Papers(), Logs(), Nodes(), Watch(),
            Workers(), Trust(), Memory(), Growth(), LiveClusterCommands.Chaos(), LiveClusterCommands.Member(),
            LiveClusterCommands.Verdicts(), LessonBandBenchmark.CreateCommand(), ClassBenchmark.CreateCommand(),
            DetectorBenchmark.CreateCommand(), AkkaCluster.CreateNodeCommand(),
            Challenges.ChallengeBenchmark.CreateCommand(), Challenges.SeedBenchmark.CreateCommand(),
            PictureBenchmark.CreateCommand(), OperatorBenchmark.CreateCommand(),
            StaticSite.SiteBenchmark.CreateCommand(),
            StillnessBenchmark.CreateCommand(), Visitors.VisitorBenchmark.CreateCommand(),
            StoredResults.CreateCommand(), Download.DownloadBenchmark.CreateCommand(),
            Download.FirstMinuteBenchmark.CreateCommand(), Sequences.SequenceCommands.Create(),
            IdleKeyBenchmark.CreateCommand(), BroadcastBenchmark.CreateCommand(),
        };
        return root.Parse(words).InvokeAsync();
    }

    private static Command Models()
    {
        var command = new Command("models", "Compares every formula that the product shows with simulated runs.");
        command.SetAction(_ => ModelReport.Print());
        return command;
    }

    private static Command Memory()
    {
        var command = new Command("memory", "Lists the bytes per simulated node by type, for 10,000 nodes.");
        command.SetAction(_ => MemoryCensus.Run());
        return command;
    }

    private static Command Growth()
    {
        var only = new Option<string>("--only") { Description = "Part of the names", DefaultValueFactory = _ => "" };
        var command = new Command("growth", "Compares the processor time for 50 KB and 500 KB of hostile input to "
            + "/tune, /diagnose and /design. Exits with code 1 if a ratio is above 20.") { only };
        command.SetAction(given => GrowthReport.Print(given.GetRequiredValue(only), Console.Out) ? 0 : 1);
        return command;
    }

    private static Command Engine()
    {
        var only = new Option<string?>("--only")
        {
            Description = "Only workloads whose name contains the text, for example tune, sweep, simulate or lab",
        };
        var against = OtherBuildFolder();
        var command = new Command(
            "engine", "Measures runs as the product starts them. A full run writes docs/reference/BENCHMARKS.md.")
        {
            Quick, only, against,
        };
        command.SetAction(given =>
        {
            if (given.GetValue(against) is { } folder)
            {
                EngineComparison.Run(folder, given.GetValue(only), rounds: given.GetValue(Quick) ? 3 : 9);
                return;
            }

            EngineBenchmark.Run(given.GetValue(Quick), given.GetValue(only));
        });
        return command;
    }

    private static Option<string?> OtherBuildFolder()
    {
        var option = new Option<string?>("--against")
        {
            Description = "Compares the speed with another build instead: runs the same workloads with both in turns. "
                + $"The folder must contain its {OtherBuild.RequiredFile}",
            HelpName = "DIR",
        };
        option.Validators.Add(given =>
        {
            if (given.Tokens is [var folder] && !File.Exists(Path.Combine(folder.Value, OtherBuild.RequiredFile)))
            {
                given.AddError($"--against: \"{folder.Value}\" contains no {OtherBuild.RequiredFile}");
            }
        });
        return option;
    }

    private static Command Stage()
    {
        var address = Address();
        var command = new Command("stage", "Measures the browser time and network traffic of a lab. Needs a Chromium "
            + "(CHROMIUM_PATH).") { address };
        command.SetAction((given, _) => StageBenchmark.RunAsync(given.GetRequiredValue(address)));
        return command;
    }

    private static Command Design()
    {
        var address = Address();
        var command = new Command("design", "Measures the first picture and a dragged node in the topology editor. "
            + "Needs a Chromium (CHROMIUM_PATH). Exits with code 1 above the limits.") { address };
        command.SetAction((given, _) => DesignBenchmark.RunAsync(given.GetRequiredValue(address)));
        return command;
    }

    private static Command Shots()
    {
        var address = Address();
        var only = new Option<string>("--only") { Description = "Part of the names", DefaultValueFactory = _ => "" };
        var command = new Command("screenshots", "Takes the screenshots in docs/images. Needs a Chromium "
            + "(CHROMIUM_PATH), and \"convert\" of ImageMagick for the animation.") { address, only };
        command.SetAction((given, _) =>
            Screenshots.RunAsync(given.GetRequiredValue(address), given.GetRequiredValue(only)));
        return command;
    }

    private static Argument<Uri> Address() => new("address")
    {
        Description = "Address of a running dashboard, for example http://localhost:5080",
        CustomParser = given =>
        {
            if (!Uri.TryCreate(given.Tokens[0].Value, UriKind.Absolute, out var address))
            {
                given.AddError($"\"{given.Tokens[0].Value}\" is not a valid address");
            }

            return address;
        },
    };

    private static Command Metrics()
    {
        var command = new Command("metrics", "Compares the metrics of ten runs in the lab, lessons, settings searches, "
            + "sweeps and the command line. Exits with code 1 if two values differ.");
        command.SetAction(async (_, _) => await MetricReport.PrintAsync(Console.Out) ? 0 : 1);
        return command;
    }

    private static Command Papers()
    {
        var command = new Command(
            "papers", "Reproduces published tables. Writes docs/reference/PAPERS.md, except with --quick.") { Quick };
        command.SetAction(given => PaperReport.Run(isReduced: given.GetValue(Quick)));
        return command;
    }

    private static Command Logs()
    {
        var situations = new Option<string>("--situations")
        {
            Description = "Judges only the recordings with several faults in this folder; see situations/record.sh",
        };
        var repairs = new Option<string>("--repairs")
        {
            Description = "Checks only that each recording in this folder whose repair lost keys had a warning",
        };
        var command = new Command("logs", "Diagnoses recorded logs of real agents and compares the result with the "
            + "true cause. Then measures time and memory for large logs, except with --quick. Exits with code 1 if "
            + "more than one cause is wrong or a limit is exceeded.") { Quick, situations, repairs };
        command.SetAction(async (given, _) =>
        {
            var isPassed = (given.GetValue(situations), given.GetValue(repairs)) switch
            {
                ({ } folder, _) => RecordedSituation.Print(folder, Console.Out),
                (_, { } folder) => RecordedRepair.Print(folder, Console.Out),
                _ => RecordedLog.Print(Console.Out)
                    && (given.GetValue(Quick) || await LargeLogBenchmark.RunAsync(Console.Out)),
            };
            return isPassed ? 0 : 1;
        });
        return command;
    }

    private static Command Nodes()
    {
        var count = CommandOptions.WholeNumber("--count", "Number of kills (crash, default 1000), steps with faults "
            + "(history, default 30) or requests (flood, default 100000)", 1, 10_000_000);
        var seed = CommandOptions.WholeNumber("--seed", "Random seed. Default: random", 0, int.MaxValue);
        var nodes = new Command("nodes", "Runs real nodes as processes.");
        foreach (var (name, description) in new[]
        {
            ("four", "Basic scenarios with four nodes."),
            ("crash", "Kills and restarts nodes during writes."),
            ("restart", "Stops and starts each of two nodes. Exits with code 1 if they differ for more than 15 s."),
            ("history", "Checks what clients of five nodes see during faults. Exits with code 1 at a contradiction."),
            ("flood", "Sends random requests to a node."),
            ("footprint", "Measures memory, processor time at rest and start time in a cluster of 10."),
            ("throughput", "Measures requests per second. Also writes docs/reference/BENCHMARKS.md."),
        })
        {
            var command = new Command(name, description) { count, seed };
            command.SetAction((given, _) => NodesBenchmark.RunAsync(name, given.GetValue(count), given.GetValue(seed)));
            nodes.Add(command);
        }

        return nodes;
    }

    private static Command Watch()
    {
        var members = CommandOptions.WholeNumber("--members", "Number of agents. Default 50", 5, 200);
        var seconds = CommandOptions.WholeNumber("--seconds", "Duration of each measurement. Default 60", 1, 3_600);
        var command = new Command("watch", "Measures what watching a cluster of real Serf agents costs. Needs \"serf\" "
            + "and a Chromium (CHROMIUM_PATH).") { members, seconds };
        command.SetAction((given, _) =>
            WatchBenchmark.RunAsync(given.GetValue(members) ?? 50, given.GetValue(seconds) ?? 60));
        return command;
    }

    private static Command Workers()
    {
        var kills = CommandOptions.WholeNumber(
            "--kills", "Number of processes to kill. Default: compares 1 to 4 processes instead", 1, 10_000);
        var freezes = CommandOptions.WholeNumber(
            "--freezes", "Number of processes to freeze with SIGSTOP for 2 to 25 s", 1, 10_000);
        var losses = CommandOptions.WholeNumber(
            "--losses", "Number of workers to kill and to freeze, to measure how soon the others notice it", 1, 1_000);
        var cancels = CommandOptions.WholeNumber(
            "--cancels", "Number of sweeps to cancel, to measure how soon another process is idle", 1, 1_000);
        var seed = CommandOptions.WholeNumber(
            "--seed", "Random seed of the kills, freezes and cancels. Default: random", 0, int.MaxValue);
        var address = new Option<string?>("--farm")
        {
            Description = "Redis server on this machine, for example redis:localhost:6379. Default: none",
        };
        var command = new Command("workers", "Compares sweeps that several processes share with those of one process. "
            + "Exits with code 1 if a result differs, or a loss is noticed late.")
        {
            kills, freezes, losses, cancels, seed, address,
        };
        command.SetAction(async (given, _) =>
        {
            var chosen = given.GetValue(seed) ?? Random.Shared.Next();
            if (given.GetValue(cancels) is { } sweeps)
            {
                await CancelBenchmark.RunAsync(sweeps, chosen, Console.Out);
                return 0;
            }

            var farm = given.GetValue(address);
            var to = Console.Out;
            if (given.GetValue(losses) is { } lost)
            {
                return await LossBenchmark.RunAsync(lost, farm, to) ? 0 : 1;
            }

            if ((given.GetValue(kills) ?? given.GetValue(freezes)) is { } count)
            {
                var isFreeze = given.GetValue(kills) is null;
                return await WorkerBenchmark.KillAsync(count, isFreeze, chosen, farm, to) ? 0 : 1;
            }

            return await WorkerBenchmark.CompareAsync(farm, to) ? 0 : 1;
        });
        return command;
    }

    private static Command Trust()
    {
        var only = new Option<string>("--only")
        {
            Description = "Only checks whose name contains the text",
            DefaultValueFactory = _ => "",
        };
        only.Validators.Add(given =>
        {
            if (Checks(given.GetValueOrDefault<string>()).Count == 0)
            {
                given.AddError("--only: no check name contains this text; the checks are "
                    + string.Join(", ", TrustRun.All.Select(check => $"\"{check.Name}\"")));
            }
        });
        var seed = CommandOptions.WholeNumber("--seed", "Random seed. Default: random", 0, int.MaxValue);
        var command = new Command("trust", "Checks guarantees, for example that kill -9 loses no acknowledged write. "
            + "Prints a table and exits with code 1 if a check fails.") { Quick, only, seed };
        command.SetAction(async (given, _) =>
        {
            var chosen = given.GetValue(seed) ?? Random.Shared.Next();
            await Console.Out.WriteLineAsync($"seed {chosen}\n", CancellationToken.None);
            var scale = new TrustScale(given.GetValue(Quick), chosen, Console.Error);
            return await TrustRun.RunAsync(Checks(given.GetRequiredValue(only)), scale, Console.Out) ? 0 : 1;
        });
        return command;
    }

    private static List<ITrustCheck> Checks(string text) =>
        [.. TrustRun.All.Where(check => check.Name.Contains(text, StringComparison.OrdinalIgnoreCase))];
}
