using System.CommandLine;
using System.Globalization;
using GossipLab.Workers;

namespace GossipLab.Cli;

/// <summary>Measures runs of sweeps and searches that other machines have started.</summary>
internal static class WorkCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var workers = CommandOptions.WholeNumber(
            "--workers", "Number of parallel runs, 1 to 64. Default: one per core", 1, 64);
        var command = new Command("work", "Simulates runs for the sweeps and searches of other machines, until Ctrl+C. "
            + "The dashboard or gossiplab sweep gets the same --farm options.") { workers };
        FarmOptions.AddTo(command, isRequired: true);
        command.SetAction(async (given, interrupt) =>
        {
            var cluster = FarmOptions.Read(given)!; // A required option.
            var cores = given.GetValue(workers) ?? Math.Clamp(Environment.ProcessorCount, 1, 64);
            await terminal.Notes.WriteLineAsync(string.Create(
                CultureInfo.InvariantCulture, $"simulates up to {cores} runs at the same time; Ctrl+C ends it"),
                CancellationToken.None);
            await WorkerCluster.WorkAsync(cluster, cores, terminal.Notes.WriteLine, interrupt);
            return ExitCode.Done;
        });
        return command;
    }
}
