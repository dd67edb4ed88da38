using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Nodes;

namespace GossipLab.Analysis.Detectors;

/// <summary>What some settings do in simulated runs.</summary>
/// <param name="Node">The settings.</param>
/// <param name="Deaths">Number of runs in which the pause ended in a false death.</param>
/// <param name="Detection">Median time from a kill until the first node believes the killed one dead.</param>
/// <param name="BytesPerNodeSecond">Bytes that a node sends per second without a fault.</param>
/// <param name="Example">A run with the pause; one with a false death if there is any.</param>
public sealed record TimeoutFigures(
    GossipNodeOptions Node, int Deaths, TimeSpan Detection, double BytesPerNodeSecond, DetectorTrial Example);

/// <summary>Finds the shortest timeout with which no simulated pause of some length ends in a false death.</summary>
public sealed class TimeoutSearch
{
    /// <summary>Minimum number of nodes.</summary>
    public const int MinNodes = 3;

    /// <summary>Maximum number of nodes. The work for Redis grows with its third power.</summary>
    public const int MaxNodes = 200;

    /// <summary>Maximum length of the pause, in seconds.</summary>
    public const int MaxPauseSeconds = 300;

    private readonly DetectorTrial _trial;
    private readonly IEnumerator<int> _steps;

    /// <summary>Prepares a search. <see cref="Play"/> carries it out.</summary>
    /// <param name="configuration">The present settings.</param>
    /// <param name="nodes">Number of nodes; for Redis, of primaries.</param>
    /// <param name="pauseSeconds">The length of the pause.</param>
    /// <exception cref="ArgumentException"><see cref="FindError"/> finds an error.</exception>
    public TimeoutSearch(DetectorConfiguration configuration, int nodes, double pauseSeconds)
    {
        if (FindError(configuration, nodes, pauseSeconds) is { } error)
        {
            throw new ArgumentException(error);
        }

        Configuration = configuration;
        Runs = Math.Clamp(2_000 / nodes, 10, 100);
        _trial = new DetectorTrial(configuration.Node, TimeSpan.FromSeconds(pauseSeconds)) { Nodes = nodes };
        _steps = Search().GetEnumerator();
    }

    /// <summary>The settings that the search starts from.</summary>
    public DetectorConfiguration Configuration { get; }

    /// <summary>Number of runs with a pause for each value of the timeout: 100 up to 20 nodes, 10 for 200.</summary>
    public int Runs { get; }

    /// <summary>Number of runs that were played so far.</summary>
    public int Played { get; private set; }

    /// <summary>The figures of the present settings; null until they are measured.</summary>
    public TimeoutFigures? Before { get; private set; }

    /// <summary>The figures with the new timeout; null if the present one holds, and during the search.</summary>
    public TimeoutFigures? After { get; private set; }

    /// <summary>The result in a few sentences; null until the search is complete.</summary>
    public string? Answer { get; private set; }

    /// <summary>Returns a message that names an invalid input and its range; null if all are valid.</summary>
    /// <param name="configuration">The present settings.</param>
    /// <param name="nodes">Number of nodes.</param>
    /// <param name="pauseSeconds">The length of the pause.</param>
    public static string? FindError(DetectorConfiguration configuration, int nodes, double pauseSeconds)
    {
        if (configuration.Error is { } error)
        {
            return error;
        }

        if (nodes is < MinNodes or > MaxNodes)
        {
            return $"The number of nodes must be {MinNodes} to {MaxNodes}.";
        }

        return pauseSeconds is >= 0.1 and <= MaxPauseSeconds ? null : $"The pause must be 0.1 to {MaxPauseSeconds} s.";
    }

    /// <summary>Continues the search. Only one thread at a time may call it.</summary>
    /// <param name="goesOn">Asked after each run; false interrupts the search.</param>
    /// <returns>Whether the search is complete.</returns>
    public bool Play(Func<bool> goesOn)
    {
        while (_steps.MoveNext())
        {
            Played++;
            if (!goesOn())
            {
                return false;
            }
        }

        return true;
    }

    // Each element stands for one run. A longer timeout is never less patient, so halving the range finds the first.
    private IEnumerable<int> Search()
    {
        foreach (var run in Measure(Configuration.Node, figures => Before = figures))
        {
            yield return run;
        }

        var setting = Configuration.Timeout;
        var step = Configuration.Step;
        GossipNodeOptions At(int steps) => setting.WithNumber!(Configuration.Node, steps * step); // It is a number.
        var enough = Math.Min(setting.Max, (decimal)(_trial.Pause?.TotalMilliseconds ?? 0) + 2 * step);
        var low = (int)(setting.GetNumber!(Configuration.Node) / step);
        var high = (int)(enough / step); // The same.
        high = Math.Max(high, Math.Min(low + 1, (int)(setting.Max / step)));
        while (Before?.Deaths > 0 && high - low > 1)
        {
            var middle = (low + high) / 2;
            var hasDeath = false;
            for (var seed = 1; seed <= Runs && !hasDeath; seed++)
            {
                hasDeath = (_trial with { Node = At(middle), Seed = (ulong)seed }).FindFirstDeath() is not null;
                yield return seed;
            }

            (low, high) = hasDeath ? (middle, high) : (low, middle);
        }

        foreach (var run in Before?.Deaths > 0 && high > low ? Measure(At(high), figures => After = figures) : [])
        {
            yield return run;
        }

        Answer = Before is { } before ? Describe(before) : null;
    }

    private IEnumerable<int> Measure(GossipNodeOptions node, Action<TimeoutFigures> take)
    {
        var deaths = new List<DetectorTrial>();
        var detections = new List<double>();
        for (var seed = 1; seed <= Runs; seed++)
        {
            var trial = _trial with { Node = node, Seed = (ulong)seed };
            deaths.AddRange(trial.FindFirstDeath() is null ? [] : [trial]);
            yield return seed;
            if (seed % 2 == 1 && (trial with { Pause = null }).FindFirstDeath() is { } detection)
            {
                detections.Add(detection.TotalSeconds);
                yield return seed;
            }
        }

        var first = _trial with { Node = node };
        take(new(node, deaths.Count, TimeSpan.FromSeconds(Band.Of(detections).Median), first.MeasureIdleBytes(),
            deaths.FirstOrDefault() ?? first));
    }

    private string Describe(TimeoutFigures before)
    {
        var best = After ?? before;
        var key = Configuration.Key.Split('.')[^1];
        var value = Configuration.ValueOf(best.Node);
        var pauses = $"pauses of {Seconds(_trial.Pause.GetValueOrDefault())}";
        var size = $" This is for {_trial.Nodes} {Configuration.Members}.";
        return (before.Deaths, best.Deaths) switch
        {
            (0, _) => $"Keep {key} at {value}: none of {Runs} simulated {pauses} ended in a false death. A crash is "
                + $"noticed after {Seconds(best.Detection)}.",
            (_, 0) => $"Set {key} to {value}: false deaths in {Runs} simulated {pauses} fall from {before.Deaths} to "
                + $"0. A crash is then noticed after {Seconds(best.Detection)} instead of {Seconds(before.Detection)}.",
            _ => $"No value of {key} survives {pauses}: with {value}, the highest, {best.Deaths} of {Runs} ended in a "
                + "false death. Shorten the pauses.",
        } + size;

        static string Seconds(TimeSpan span) =>
            string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.#} s");
    }
}
