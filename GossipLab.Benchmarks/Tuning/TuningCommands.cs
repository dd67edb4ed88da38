using System.CommandLine;
using GossipLab.Benchmarks.LiveClusters;
using GossipLab.Cli;

namespace GossipLab.Benchmarks.Tuning;

/// <summary>The commands that measure the search for settings, and compare its figures with the truth.</summary>
internal static class TuningCommands
{
    public static Command Create()
    {
        var tune = new Command("tune", "Measures the default search of /tune for 150 to 10,000 members. Exits with "
            + "code 1 if no settings hold, a search takes more than 6 times that of 150, or memory exceeds 500 MB.")
        {
            Estimates(), Size(), Serf(),
        };
        tune.SetAction(async (_, _) => await TuneBenchmark.RunAsync(Console.Out) ? 0 : 1);
        return tune;
    }

    private static Command Estimates()
    {
        var command = new Command("estimates", "Compares estimates of false deaths with long runs. Exits with code 1 "
            + "if more than a tenth are off by more than 2.5 times, or an upper bound is clearly too low.");
        command.SetAction(_ => EstimateValidation.Run(Console.Out) ? 0 : 1);
        return command;
    }

    private static Command Size()
    {
        var command = new Command("size", "Compares the search for 5,000 members with many runs of that size. Exits "
            + "with code 1 if detection time or bandwidth differ by more than 5 %.");
        command.SetAction(_ => SizeValidation.Run(Console.Out) ? 0 : 1);
        return command;
    }

    private static Command Serf()
    {
        var minutes = CommandOptions.WholeNumber("--minutes", "Duration. Default 30", 1, 1_440);
        var command = new Command("serf", "Compares false deaths of real Serf agents under packet loss with the "
            + "simulation. Needs Linux, \"serf\", \"ip\", \"iptables\" and \"unshare\". Exits with code 1 if a rate "
            + "clearly differs by more than 2 times.") { minutes };
        command.SetAction((given, stop) => ProgramNetwork.RunIsolatedAsync(
            () => SerfComparison.RunAsync(TimeSpan.FromMinutes(given.GetValue(minutes) ?? 30), Console.Out), stop));
        return command;
    }
}
