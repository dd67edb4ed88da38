using System.Diagnostics;
using System.Text.Json;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Detectors;
using GossipLab.Operations.Tuning;

namespace GossipLab.Cli;

/// <summary><c>tune</c> for programs with one timeout: finds the value that survives a pause.</summary>
/// <param name="Path">Path of the file.</param>
/// <param name="Configuration">The configuration in it.</param>
internal sealed record PauseTuning(string Path, GossipConfiguration Configuration)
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
        var reports = new List<GroupReport>();
        var searches = new List<TimeoutSearch>();
        foreach (var group in Configuration.Groups)
        {
            var search = Prepare(group.Detector ?? throw new UnreachableException(), nodes, pauseSeconds);
            if (!search.Play(() => !interrupt.IsCancellationRequested) || search.Before is not { } before)
            {
                terminal.Notes.WriteLine("interrupted; nothing was changed");
                return ExitCode.Interrupted;
            }

            reports.Add(new(group, Report(search, before), search.Verdict));
            searches.Add(search);
        }

        var code = GroupReport.Print(reports, IsJson, terminal.Out);
        var notes = searches.SelectMany(search => search.Configuration.Notes).Distinct();
        terminal.Notes.WriteLine($"note: {string.Join(' ', notes)} The runs have a calm network. A longer pause "
            + "can end in a false death: give a longer --pause than the longest that you have seen.");
        if (Writes)
        {
            terminal.Notes.WriteLine(Write(searches));
        }

        var isUnknown = (IsCheck && !Configuration.CanBeChecked) || (Writes && !searches[0].Configuration.IsComplete);
        return isUnknown ? ExitCode.InvalidInput : code;
    }

    private TimeoutSearch Prepare(DetectorConfiguration detector, int nodes, double pauseSeconds)
    {
        if (Replicas is not null && !TimeoutSearch.HasReplicas(detector))
        {
            throw new FormatException($"--replicas: {detector.Program} is simulated without replicas");
        }

        var replicas = Replicas ?? (detector.LacksReplicas ? 0 : TimeoutSearch.UsualReplicas(nodes));
        return TimeoutSearch.FindError(detector, nodes, pauseSeconds, replicas) is { } error
            ? throw new FormatException($"{Path}: {error}")
            : new(detector, nodes, pauseSeconds, replicas) { IsCheck = IsCheck };
    }

    private string Report(TimeoutSearch search, TimeoutFigures before)
    {
        var detector = search.Configuration;
        var best = search.After ?? before;
        if (IsJson)
        {
            return JsonSerializer.Serialize(new
            {
                verdict = TuningFigures.Verdict(search.Verdict),
                answer = search.Answer,
                key = detector.Key,
                runs = search.Runs,
                given = JsonOf(detector, before),
                recommended = JsonOf(detector, best),
                notes = detector.Notes,
            });
        }

        var rollOut = search.After is { IsSafe: true } ? detector.RollOut(best.Node) : null;
        var addition = best.IsSafe && !WillWrite(search) ? detector.FindAddition(best.Node) : null;
        return string.Join('\n', new[] { search.Answer, addition, rollOut }.OfType<string>());
    }

    private bool WillWrite(TimeoutSearch search) =>
        Writes && search.After is { } after && search.Configuration.Write(after.Node) is not null;

    // The longest timeout that any member needs is written for all that have a shorter one.
    private string Write(List<TimeoutSearch> searches)
    {
        var detector = searches[0].Configuration;
        if (!detector.IsComplete)
        {
            return $"{Path} was not changed, because another value than the one that was read can be in effect";
        }

        var needed = searches.Select(search => search.After).OfType<TimeoutFigures>()
            .OrderBy(figures => detector.Timeout.Get(figures.Node)).ToList();
        if (needed.Count == 0 || searches.Exists(search => (search.After ?? search.Before) is { IsSafe: false }))
        {
            return $"{Path} was not changed";
        }

        var node = needed[^1].Node;
        var text = detector.Write(node) ?? throw ConfigurationFile.Unwritable(Path, detector.FindUnwritable(node));
        return ConfigurationFile.Replace(Path, detector.Text, text);
    }

    private static object JsonOf(DetectorConfiguration detector, TimeoutFigures figures) => new
    {
        value = detector.ValueOf(figures.Node),
        falseDeaths = figures.Deaths,
        hasMargin = figures.IsSafe,
        detectionSeconds = Math.Round(figures.Detection.TotalSeconds, 2),
        failoverSeconds = figures.Failover is { } failover ? Math.Round(failover.TotalSeconds, 2) : (double?)null,
        bytesPerNodeSecond = Math.Round(figures.BytesPerNodeSecond),
    };
}
