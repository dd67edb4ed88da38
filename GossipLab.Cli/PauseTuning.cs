using System.Text.Json;
using GossipLab.Analysis.Detectors;

namespace GossipLab.Cli;

/// <summary><c>tune</c> for Redis, Valkey, Akka and Cassandra: finds the timeout that survives a pause.</summary>
/// <param name="Path">Path of the file.</param>
/// <param name="Configuration">The configuration in it.</param>
internal sealed record PauseTuning(string Path, DetectorConfiguration Configuration)
{
    public bool IsJson { get; init; }

    public bool IsCheck { get; init; }

    public bool Writes { get; init; }

    /// <summary>Number of replicas of each primary; null for the usual one.</summary>
    public int? Replicas { get; init; }

    /// <summary>Searches, prints the answer and returns the exit code.</summary>
    /// <exception cref="FormatException">The file or a number is invalid.</exception>
    public int Run(int nodes, double pauseSeconds, Terminal terminal, CancellationToken interrupt)
    {
        if (Replicas is not null && !TimeoutSearch.HasReplicas(Configuration))
        {
            throw new FormatException($"--replicas: {Configuration.Program} is simulated without replicas");
        }

        var replicas = Replicas ?? TimeoutSearch.UsualReplicas(nodes);
        if (TimeoutSearch.FindError(Configuration, nodes, pauseSeconds, replicas) is { } error)
        {
            throw new FormatException($"{Path}: {error}");
        }

        var search = new TimeoutSearch(Configuration, nodes, pauseSeconds, replicas);
        if (!search.Play(() => !interrupt.IsCancellationRequested) || search.Before is not { } before)
        {
            terminal.Notes.WriteLine("interrupted; nothing was changed");
            return ExitCode.Interrupted;
        }

        terminal.Out.WriteLine(!IsJson ? search.Answer : JsonSerializer.Serialize(new
        {
            answer = search.Answer, key = Configuration.Key, runs = search.Runs, given = JsonOf(before),
            recommended = JsonOf(search.After ?? before),
        }));
        terminal.Notes.WriteLine($"note: {string.Join(' ', Configuration.Notes)}");
        if (Writes)
        {
            terminal.Notes.WriteLine(search.After is { Deaths: 0 } after
                ? ConfigurationFile.Replace(Path, Configuration.Text, Configuration.Write(after.Node))
                : $"{Path} was not changed");
        }

        var judged = IsCheck ? before : search.After ?? before;
        return judged.Deaths == 0 ? ExitCode.Done : ExitCode.BreaksLimit;
    }

    private object JsonOf(TimeoutFigures figures) => new
    {
        value = Configuration.ValueOf(figures.Node),
        falseDeaths = figures.Deaths,
        detectionSeconds = Math.Round(figures.Detection.TotalSeconds, 2),
        failoverSeconds = figures.Failover is { } failover ? Math.Round(failover.TotalSeconds, 2) : (double?)null,
        bytesPerNodeSecond = Math.Round(figures.BytesPerNodeSecond),
    };
}
