using System.CommandLine;
using GossipLab.Cli;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>The commands that run clusters of other programs.</summary>
internal static class LiveClusterCommands
{
    public static Command Chaos()
    {
        var minutes = CommandOptions.WholeNumber("--minutes", "Duration. Default 30", 1, 1_440);
        var names = CommandOptions.WholeNumber("--names", "Names that come and go. Default 50000", 0, 100_000);
        var seed = CommandOptions.WholeNumber("--seed", "Random seed. Default: random", 0, int.MaxValue);
        var command = new Command("chaos", "Kills, freezes and cuts off five members of the library and five Serf "
            + "agents, rotates their key and sends events. Needs Linux, \"serf\", \"ip\" and \"unshare\". Exits with "
            + "code 1 if lists differ, an event is lost or doubled, memory grows or the health check is wrong.")
        {
            minutes, names, seed,
        };
        command.SetAction((given, stop) => ProgramNetwork.RunIsolatedAsync(
            () => ChaosRun.RunAsync(TimeSpan.FromMinutes(given.GetValue(minutes) ?? 30),
                given.GetValue(names) ?? 50_000, given.GetValue(seed) ?? Random.Shared.Next(), Console.Out), stop));
        return command;
    }

    public static Command Verdicts()
    {
        var only = new Option<string[]>("--only")
        {
            Description = "Only these programs. Default: all", AllowMultipleArgumentsPerToken = true,
        }.AcceptOnlyFromAmong([.. ProgramCluster.Names]);
        var command = new Command("verdicts", "Watches real programs during faults and prints the table of verdicts. "
            + "Needs Linux, \"ip\", \"unshare\", \"redis-cli\" and the programs in PATH. Exits with code 1 if a "
            + "verdict is wrong.") { only };
        command.SetAction((given, stop) => ProgramNetwork.RunIsolatedAsync(
            () => PrintVerdictsAsync(given.GetValue(only) is [_, ..] names ? names : ProgramCluster.Names), stop));
        return command;
    }

    public static Command Member()
    {
        var words = new Argument<string[]>("words");
        var command = new Command("chaos-member", "A process of \"chaos\".") { words };
        command.Hidden = true;
        command.SetAction((given, _) => ChaosMember.RunAsync(given.GetRequiredValue(words)));
        return command;
    }

    private static async Task<bool> PrintVerdictsAsync(IReadOnlyList<string> programs)
    {
        var rows = await Task.WhenAll(programs.Select(async program => await VerdictTable.RunAsync(
            new ProgramSetup(program, await ProgramNetwork.CreateAsync(ProgramCluster.Addresses)),
            VerdictTable.Faults, Console.Error)));
        Console.WriteLine($"| | {string.Join(" | ", VerdictTable.Faults)} |");
        Console.WriteLine($"|---{string.Concat(VerdictTable.Faults.Select(_ => "|---"))}|");
        foreach (var (program, cells) in programs.Zip(rows))
        {
            Console.WriteLine($"| {program} | {string.Join(" | ", cells.Select(cell => cell.Text))} |");
        }

        return rows.All(cells => cells.All(cell => cell.IsRight));
    }
}
