using System.CommandLine;
using GossipLab.Benchmarks.LiveClusters;
using GossipLab.Cli;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>The commands that test the diagnosis on real clusters under random faults.</summary>
internal static class SequenceCommands
{
    private static readonly Argument<string> Folder = new("folder") { Description = "Folder of the recordings" };

    public static Command Create() =>
        new("sequences", "Tests the diagnosis on real clusters under random faults.") { Record(), Judge(), Logs() };

    private static Command Record()
    {
        var program = new Argument<string>("program").AcceptOnlyFromAmong(
            [.. RecordedProgram.All.Select(one => one.Name)]);
        var seed = CommandOptions.WholeNumber("--seed", "First seed. Default: random", 0, 1_000_000);
        var count = CommandOptions.WholeNumber("--count", "Number of recordings. Default 24", 1, 200);
        var atOnce = CommandOptions.WholeNumber("--at-once", "Clusters at the same time. Default 4", 1, 24);
        var opening = new Option<SequenceOpening>("--opening")
        {
            Description = "The first steps: a cut around two members that is never repaired, a cut of one link, or a "
                + "restart and a kill soon after it. Default: none",
        };
        var command = new Command("record", "Kills, freezes, restarts and cuts off six members, and saves their logs. "
            + "Needs Linux, \"ip\", \"unshare\", and in PATH \"consul\", or \"redis-cli\" and the server.")
        {
            program, Folder, seed, count, atOnce, opening,
        };
        command.SetAction((given, stop) => ProgramNetwork.RunIsolatedAsync(() => SequenceBenchmark.RecordAsync(
            RecordedProgram.All.Single(one => one.Name == given.GetRequiredValue(program)),
            Enumerable.Range(given.GetValue(seed) ?? Random.Shared.Next(1_000_000), given.GetValue(count) ?? 24)
                .Select(one => new SequencePlan(one, given.GetValue(opening))),
            given.GetValue(atOnce) ?? 4, given.GetRequiredValue(Folder), Console.Out), stop));
        return command;
    }

    private static Command Judge()
    {
        var strict = new Option<bool>("--strict")
        {
            Description = "Judges the whole answer to each pair of logs. Default: only its state at the end",
        };
        var command = new Command("judge", "Diagnoses about 300 excerpts of each recording, and compares the answers "
            + "with the faults. Exits with code 1 if one is wrong.") { Folder, strict };
        command.SetAction(given =>
            SequenceBenchmark.Judge(given.GetRequiredValue(Folder), Console.Out, given.GetValue(strict)) ? 0 : 1);
        return command;
    }

    private static Command Logs()
    {
        var name = new Argument<string>("excerpt") { Description = "As \"judge\" names it: \"redis-7 until-3\"" };
        var command = new Command("logs", "Prints the logs of an excerpt, for \"gossiplab diagnose\".")
        {
            Folder, name,
        };
        command.SetAction(given =>
        {
            var text = SequenceBenchmark.Extract(given.GetRequiredValue(Folder), given.GetRequiredValue(name));
            var output = text is null ? Console.Error : Console.Out;
            output.Write(text ?? $"The folder has no such excerpt.{Environment.NewLine}");
            return text is null ? 1 : 0;
        });
        return command;
    }
}
