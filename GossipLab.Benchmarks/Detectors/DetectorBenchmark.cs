using System.CommandLine;
using System.ComponentModel;
using GossipLab.Analysis.Detectors;
using GossipLab.Cli;
using GossipLab.Simulation.Protocols.Redis;

namespace GossipLab.Benchmarks.Detectors;

/// <summary>Compares the simulated failure detectors with recorded and new measurements of real programs.</summary>
internal static class DetectorBenchmark
{
    private const string Header = "\n| figure | real | simulated | agrees |\n|---|---|---|---|";

    private static readonly string[] Parts = ["recorded", "speed", "redis", "valkey", "akka", "failover"];
    private static readonly string[] RecordedPrograms =
        ["redis_cluster", "redis_replicas", "valkey_replicas", "akka_cluster", "serf", "cassandra", "real_cassandra"];

    private static readonly RecordedDetectors Simulator = new(seeds: 400);

    public static Command CreateCommand()
    {
        var only = new Option<string[]>("--only")
        {
            Description = "Only these parts. Default: all", AllowMultipleArgumentsPerToken = true,
        }.AcceptOnlyFromAmong(Parts);
        var kills = CommandOptions.WholeNumber("--kills", "Kills per real cluster. Default 30", 4, 1_000);
        var command = new Command("detectors", "Compares the simulated Redis Cluster, Akka and Cassandra with recorded "
            + "measurements, and with real clusters of Redis, Valkey and Akka. Takes an hour. Needs Linux or macOS, "
            + "\"redis-server\" and \"valkey-server\". Exits with code 1 if a figure differs.") { only, kills };
        command.SetAction(async (given, _) =>
        {
            var parts = given.GetValue(only) is [_, ..] names ? names : Parts;
            try
            {
                return await RunAsync(parts, given.GetValue(kills) ?? 30) ? 0 : 1;
            }
            catch (Win32Exception missing)
            {
                await Console.Error.WriteLineAsync(
                    $"{missing.Message}\nInstall it, or leave it out with --only.", CancellationToken.None);
                return 2;
            }
        });
        return command;
    }

    private static async Task<bool> RunAsync(string[] parts, int kills)
    {
        var agrees = !parts.Contains("recorded") || Print(RecordedPrograms.SelectMany(Simulator.Compare));
        if (parts.Contains("speed"))
        {
            PrintSpeed();
        }

        var clusters = parts.SelectMany(part => part switch
        {
            "redis" or "valkey" =>
            [
                MeasureAsync(
                    part, new RedisCluster($"{part}-server", 5_000), ComparedDetector.Redis5, kills, [6, 7, 8]),
                MeasureAsync(part, new RedisCluster($"{part}-server", 15_000), ComparedDetector.Redis15, kills, []),
            ],
            "failover" =>
            [
                MeasureFailoverAsync("redis", ComparedDetector.Redis33, kills),
                MeasureFailoverAsync("valkey", ComparedDetector.Valkey33, kills),
            ],
            "akka" => [MeasureAsync("Akka.NET", new AkkaCluster(), ComparedDetector.Akka, kills, [3, 4, 4.5, 10])],
            _ => Array.Empty<Task<List<DetectorFigure>>>(),
        });
        var figures = (await Task.WhenAll(clusters)).SelectMany(cluster => cluster).ToList();
        return (figures.Count == 0 || Print(figures)) && agrees;
    }

    private static bool Print(IEnumerable<DetectorFigure> figures)
    {
        Console.WriteLine(Header);
        var agrees = true;
        foreach (var figure in figures)
        {
            Console.WriteLine(figure);
            agrees &= figure.Agrees != false;
        }

        return agrees;
    }

    private static void PrintSpeed()
    {
        Console.WriteLine($"\n| a crash, times faster than real time ({ThreadClock.Name}) | 100 nodes | 300 nodes |");
        Console.WriteLine("|---|---|---|");
        foreach (var detector in ComparedDetector.All)
        {
            _ = SpeedOf(detector, 100); // Compiles the code.
            Console.WriteLine($"| {detector.Name} | {SpeedOf(detector, 100):0} | {SpeedOf(detector, 300):0} |");
        }

        static double SpeedOf(ComparedDetector detector, int nodes)
        {
            var start = ThreadClock.Now;
            return new DetectorTrial(detector.Node, Pause: null) { Nodes = nodes }.Run().End.Seconds
                / (ThreadClock.Now - start).TotalSeconds;
        }
    }

    private static async Task<List<DetectorFigure>> MeasureFailoverAsync(
        string program, ComparedDetector detector, int kills)
    {
        using var cluster = new RedisCluster($"{program}-server", 15_000) { HasReplicas = true };
        await cluster.StartAsync();
        var real = new List<DetectorOutcome>();
        while (real.Count < kills)
        {
            real.Add(await cluster.TryAsync(pause: null));
            await Console.Error.WriteLineAsync(
                $"{detector.Name}, kill {real.Count} of {kills}: replaced after {real[^1].Failover}");
        }

        var simulated = Simulator.Play(new DetectorTrial(detector.Node, Pause: null));
        return [Time("dead for one", run => run.FirstDeath), Time("writes work again", run => run.Failover)];

        DetectorFigure Time(string what, Func<DetectorOutcome, TimeSpan?> of) => DetectorFigure.OfTime(
            $"{detector.Name}, killed: {what}",
            DetectorFigure.PercentilesOf([.. real.Select(run => of(run)?.TotalSeconds ?? double.NaN).Order()]),
            real.Count, simulated.Select(of));
    }

    private static async Task<List<DetectorFigure>> MeasureAsync(
        string program, FaultedCluster cluster, ComparedDetector detector, int kills, double[] pauses)
    {
        using var owned = cluster;
        var name = $"{program} as \"{detector.Name}\"";
        await cluster.StartAsync();
        var node = program == "valkey" ? RedisProtocol.AsValkey.With(detector.Node, true) : detector.Node;
        var trial = new DetectorTrial(node, Pause: null);
        var real = await RepeatAsync(trial, kills);
        var simulated = Simulator.Play(trial);
        List<DetectorFigure> figures =
            [Time("killed: dead for one", run => run.FirstDeath), Time("killed: dead for all", run => run.LastDeath)];
        if (program == "valkey")
        {
            // Only Valkey tells a kill from a freeze: see findings/valkey-notices-kill-later.sh.
            trial = trial with { Pause = TimeSpan.FromSeconds(25) };
            real = await RepeatAsync(trial, kills / 2);
            simulated = Simulator.Play(trial);
            figures.Add(Time("frozen: dead for one", run => run.FirstDeath));
        }

        if (cluster is RedisCluster redis)
        {
            var bytes = await redis.MeasureIdleBytesAsync(TimeSpan.FromSeconds(30));
            figures.Add(DetectorFigure.OfBytes(name, bytes, trial.MeasureIdleBytes()));
        }

        foreach (var seconds in pauses)
        {
            trial = trial with { Pause = TimeSpan.FromSeconds(seconds) };
            real = await RepeatAsync(trial, kills / 4);
            simulated = Simulator.Play(trial);
            figures.Add(Count($"{seconds} s: dead", run => run.FirstDeath is not null));
            figures.Add(Count($"{seconds} s: accuses others", run => run.HasAccused));
            figures.Add(Count($"{seconds} s: is believed", run => run.IsAccusationBelieved));
        }

        return figures;

        DetectorFigure Time(string what, Func<DetectorOutcome, TimeSpan?> of) => DetectorFigure.OfTime(
            $"{name}, {what}",
            DetectorFigure.PercentilesOf([.. real.Select(run => of(run)?.TotalSeconds ?? double.NaN).Order()]),
            real.Count, simulated.Select(of));

        DetectorFigure Count(string what, Func<DetectorOutcome, bool> holds) =>
            DetectorFigure.OfCount($"{name}, paused {what}", real.Count(holds), real.Count, simulated, holds);

        async Task<List<DetectorOutcome>> RepeatAsync(DetectorTrial fault, int times)
        {
            var outcomes = new List<DetectorOutcome>();
            while (outcomes.Count < times)
            {
                outcomes.Add(await cluster.TryAsync(fault.Pause));
                await Console.Error.WriteLineAsync($"{name}, {(fault.Pause is null ? "kill" : $"pause {fault.Pause}")} "
                    + $"{outcomes.Count} of {times}: dead after {outcomes[^1].FirstDeath?.ToString() ?? "never"}");
            }

            return outcomes;
        }
    }
}
