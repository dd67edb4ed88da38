using System.CommandLine;
using GossipLab.Benchmarks.Workers;
using GossipLab.Cli;
using static System.FormattableString;

namespace GossipLab.Benchmarks;

/// <summary>Measures whole processes of the command line with large logs and large clusters of Redis.</summary>
internal static class OperatorBenchmark
{
    private const int Members = 2_000;
    private const int Logs = 6;
    private const int Suspicions = 30;
    private const int FailuresPerSecond = 20;
    private const int Retries = 60_000;
    private const long BytesOfMillionLines = 73_000_000;

    private const string RedisCrash = """
        { "gossiplab": 1, "nodes": 2000, "seed": 7, "membership": { "kind": "redis" },
          "commands": [{ "atMs": 10000, "do": "kill-node", "node": 3 }] }
        """;

    // Each writes its input into a folder, and returns the arguments of gossiplab.
    private static readonly Dictionary<string, Func<string, string[]>> Cases = new()
    {
        ["diagnose: a million lines"] = folder => ["diagnose", WriteMillionLines(folder)],
        ["diagnose: six logs of 2,000 members"] = folder =>
            ["diagnose", .. Enumerable.Range(0, Logs).Select(author => WritePartition(folder, author))],
        ["diagnose: 60,000 attempts of a replica"] = folder => ["diagnose", WriteRetries(folder)],
        ["tune: 200 Redis primaries"] = folder =>
            ["tune", Write(folder, "redis.conf", "cluster-node-timeout 5000\n"), "--nodes", "200", "--pause", "8"],
        ["simulate: 45 s of 2,000 Redis primaries"] = folder =>
            ["simulate", Write(folder, "redis.gossiplab.json", RedisCrash), "--until", "45000"],
    };

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var only = new Option<string>("--only") { Description = "Text that the name of a case must contain" };
        var against = new Option<FileInfo>("--against")
        {
            Description = "Takes turns with the gossiplab.dll of another build",
            HelpName = "DLL",
        }.AcceptExistingOnly();
        var command = new Command("operators", "Measures processor time and memory of diagnose, tune and simulate "
            + "with large logs and large clusters of Redis.") { only, against };
        command.SetAction((given, _) => RunAsync(given.GetValue(only) ?? "", given.GetValue(against)));
        return command;
    }

    private static async Task RunAsync(string only, FileInfo? other)
    {
        var folder = Directory.CreateTempSubdirectory("gossiplab-operators-");
        try
        {
            Console.WriteLine("| case | build | CPU (s) | peak (MB) | exit code |\n|---|---|--:|--:|--:|");
            foreach (var name in Cases.Keys.Where(name => name.Contains(only, StringComparison.OrdinalIgnoreCase)))
            {
                var words = Cases[name](folder.FullName);
                await MeasureAsync($"{name} | this", typeof(CommandLine).Assembly.Location, words);
                if (other is not null)
                {
                    await MeasureAsync($"{name} | other", other.FullName, words);
                }
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task MeasureAsync(string label, string program, string[] words)
    {
        using var process = SweepProcess.StartOther(program, words);
        var (code, _, _) = await process.EndAsync();
        Console.WriteLine(Invariant(
            $"| {label} | {process.ProcessorTime.TotalSeconds:0.0} | {process.MaxBytes / 1_000_000} | {code} |"));
    }

    private static string WriteMillionLines(string folder)
    {
        using var file = File.Create(Path.Combine(folder, "million.log"));
        LargeLogBenchmark.Fill(file, BytesOfMillionLines);
        return file.Name;
    }

    // Redis 8.8.0 makes that many attempts within three minutes if its password is refused.
    private static string WriteRetries(string folder)
    {
        string[] attempt =
        [
            "* Reconnecting to MASTER 10.0.0.1:6379 after failure",
            "# MASTER aborted replication with an error: NOAUTH Authentication required.",
        ];
        var start = new DateTime(2026, 12, 24, 12, 0, 0, DateTimeKind.Utc);
        var messages = Enumerable.Repeat(attempt, Retries).SelectMany(one => one);
        var lines = messages.Prepend("* Cluster state changed: ok").Select((message, index) =>
            Invariant($"1:S {start.AddMilliseconds(index):dd MMM yyyy HH:mm:ss.fff} {message}"));
        return Write(folder, "replica.log", string.Join('\n', lines));
    }

    // The author lists all members. Then a partition divides even from odd ones, which is the most work to simulate.
    private static string WritePartition(string folder, int author)
    {
        var listed = Enumerable.Range(0, Members).OrderBy(member => member != author)
            .Select(member => Invariant($"2026/12/24 12:00:00 [INFO] serf: EventMemberJoin: {Describe(member)}"));
        int[] others = [.. Enumerable.Range(0, Members).Where(member => member % 2 != author % 2)];
        new Random(author).Shuffle(others);
        var suspected = others.Take(Suspicions).Select((member, second) =>
            Invariant($"{TimeOf(second)} [INFO] memberlist: Suspect m{member} has failed, no acks received"));
        var failed = others.Select((member, index) =>
            $"{TimeOf(Suspicions + index / FailuresPerSecond)} [INFO] serf: EventMemberFailed: {Describe(member)}");
        string[] lines = ["2026/12/24 12:00:00 [INFO] agent: Serf agent starting", .. listed, .. suspected, .. failed];
        return Write(folder, Invariant($"m{author}.log"), string.Join('\n', lines));
    }

    private static string Describe(int member) => Invariant($"m{member} 10.0.{member / 250}.{member % 250}");

    private static string TimeOf(int second) => Invariant($"2026/12/24 12:{5 + second / 60:00}:{second % 60:00}");

    private static string Write(string folder, string name, string text)
    {
        var path = Path.Combine(folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}
