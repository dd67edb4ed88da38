using System.Globalization;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Analysis.Detectors;

/// <summary>What some settings do in simulated runs.</summary>
/// <param name="Node">The settings.</param>
/// <param name="Deaths">Number of runs in which the pause ended in a false death.</param>
/// <param name="Detection">Median time from a kill until the first node believes the killed one dead.</param>
/// <param name="BytesPerNodeSecond">Bytes that a node sends per second without a fault.</param>
/// <param name="Example">A run with the pause; one with a false death if there is any.</param>
public sealed record TimeoutFigures(
    GossipNodeOptions Node, int Deaths, TimeSpan Detection, double BytesPerNodeSecond, DetectorTrial Example)
{
    /// <summary>Median time from a kill until a replica has taken over; null if none does.</summary>
    public TimeSpan? Failover { get; init; }

    /// <summary>Whether no pause ended in a false death, and the timeout has a margin beyond that.</summary>
    public bool IsSafe { get; init; }
}

/// <summary>Finds the shortest timeout that survives pauses of some length with a margin.</summary>
/// <remarks>
/// Runs without a false death do not rule out a rare one, and real machines are less regular. So a timeout must be a
/// step longer than the pause. A threshold, which is no duration, must also survive pauses that are a tenth longer.
/// </remarks>
public sealed class TimeoutSearch
{
    /// <summary>Minimum number of nodes.</summary>
    public const int MinNodes = 3;

    /// <summary>Maximum number of nodes, replicas included. The work for Redis grows with its third power.</summary>
    public const int MaxNodes = 200;

    /// <summary>Maximum length of the pause, in seconds.</summary>
    public const int MaxPauseSeconds = 300;

    /// <summary>Maximum number of replicas of each primary.</summary>
    public const int MaxReplicas = 5;

    private const double LongerPause = 1.1;

    private readonly DetectorTrial _trial;
    private readonly TimeSpan _pause;
    private readonly int _replicas;
    private readonly IEnumerator<int> _steps;

    /// <summary>Prepares a search. <see cref="Play"/> carries it out.</summary>
    /// <param name="configuration">The present settings.</param>
    /// <param name="nodes">Number of nodes; for Redis, of primaries.</param>
    /// <param name="pauseSeconds">The length of the pause.</param>
    /// <param name="replicas">Number of replicas of each primary; ignored if the protocol has none.</param>
    /// <exception cref="ArgumentException"><see cref="FindError"/> finds an error.</exception>
    public TimeoutSearch(DetectorConfiguration configuration, int nodes, double pauseSeconds, int replicas = 0)
    {
        if (FindError(configuration, nodes, pauseSeconds, replicas) is { } error)
        {
            throw new ArgumentException(error);
        }

        Configuration = configuration;
        _replicas = HasReplicas(configuration) ? replicas : 0;
        var all = nodes * (1 + _replicas);
        Runs = Math.Clamp(2_000 / all, 10, 100);
        _pause = TimeSpan.FromSeconds(pauseSeconds);
        _trial = new DetectorTrial(configuration.Node, _pause) { Nodes = all };
        _steps = Search().GetEnumerator();
    }

    /// <summary>The settings that the search starts from.</summary>
    public DetectorConfiguration Configuration { get; }

    /// <summary>Number of runs with a pause for each value of the timeout: 100 up to 20 nodes, 10 for 200.</summary>
    public int Runs { get; }

    /// <summary>Whether only the present settings are judged, and no other value is tried.</summary>
    public bool IsCheck { get; init; }

    /// <summary>Number of runs that were played so far.</summary>
    public int Played { get; private set; }

    /// <summary>The figures of the present settings; null until they are measured.</summary>
    public TimeoutFigures? Before { get; private set; }

    /// <summary>The figures with the new timeout; null if the present one holds, and during the search.</summary>
    public TimeoutFigures? After { get; private set; }

    /// <summary>The verdict on the best timeout so far. One that members may not run with proves nothing.</summary>
    public TuningVerdict Verdict => (After ?? Before) switch
    {
        { Deaths: > 0 } => TuningVerdict.Breaks,
        { IsSafe: true } when Configuration is
        { IsComplete: true, IsVariable: false, IsTurnedOff: false, Proof.IsGiven: true } => TuningVerdict.Holds,
        _ => TuningVerdict.Open,
    };

    /// <summary>The verdict that fits the headline: open if that is a warning, although the timeout holds.</summary>
    public TuningVerdict HeadlineVerdict =>
        Verdict == TuningVerdict.Holds && Caveats.Any() ? TuningVerdict.Open : Verdict;

    /// <summary>The advice, or the first doubt that can make it false; null until the search is complete.</summary>
    public string? Headline { get; private set; }

    /// <summary>The rest of the answer, with a line for each paragraph; null until the search is complete.</summary>
    public string? Details { get; private set; }

    /// <summary>The headline and the details as one text; null until the search is complete.</summary>
    public string? Answer => Headline is null ? null : $"{Headline} {Details}".Replace('\n', ' ');

    private IEnumerable<string> Caveats =>
        Configuration.Caveats.Append(Configuration.FindWriteObstacle(_replicas)).OfType<string>();

    private bool IsDuration => Configuration.Timeout.Unit != SettingUnit.None;

    // The lowest value with a margin, as far as that is known without runs.
    private decimal MinValue => IsDuration ? SettingNumber.Milliseconds(_pause) + Configuration.Step : 0;

    // The pause that a value with a margin survives.
    private TimeSpan SafePause => IsDuration ? _pause : LongerPause * _pause;

    /// <summary>Returns whether the protocol of a configuration can have replicas.</summary>
    /// <param name="configuration">The present settings.</param>
    public static bool HasReplicas(DetectorConfiguration configuration) =>
        ReplicaModel.Of(configuration.Node) is not null;

    /// <summary>Returns the usual number of replicas of each primary: 1, or 0 if that makes too many nodes.</summary>
    /// <param name="primaries">Number of primaries.</param>
    public static int UsualReplicas(int primaries) => 2 * primaries <= MaxNodes ? 1 : 0;

    /// <summary>Returns a message that names an invalid input and its range; null if all are valid.</summary>
    /// <param name="configuration">The present settings.</param>
    /// <param name="nodes">Number of nodes.</param>
    /// <param name="pauseSeconds">The length of the pause.</param>
    /// <param name="replicas">Number of replicas of each primary.</param>
    public static string? FindError(
        DetectorConfiguration configuration, int nodes, double pauseSeconds, int replicas = 0)
    {
        if (configuration.Error is { } error)
        {
            return error;
        }

        if (nodes is < MinNodes or > MaxNodes)
        {
            return $"The number of nodes must be {MinNodes} to {MaxNodes}.";
        }

        var mostReplicas = Math.Min(MaxReplicas, MaxNodes / nodes - 1);
        if (HasReplicas(configuration) && (replicas < 0 || replicas > mostReplicas))
        {
            return $"With {nodes} primaries, the number of replicas of each must be 0 to {mostReplicas}.";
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
        foreach (var run in Measure(Configuration.Node, isSurvived: false, figures => Before = figures))
        {
            yield return run;
        }

        var setting = Configuration.Timeout;
        var step = Configuration.Step;
        GossipNodeOptions At(int steps) => setting.WithNumber!(Configuration.Node, steps * step); // It is a number.
        var max = (int)(setting.Max / step);
        var given = (int)(NumberOf(Configuration.Node) / step);
        var low = Math.Max(given, (int)Math.Ceiling(MinValue / step) - 1);
        var high = IsDuration ? Math.Min(low + 2, max) : max;
        var isSurvived = false;
        var isWanted = Before is { IsSafe: false } && !IsCheck;
        while (isWanted && high - low > 1)
        {
            var middle = (low + high) / 2;
            var hasDeath = false;
            foreach (var run in TryMargin(At(middle), () => hasDeath = true))
            {
                yield return run;
            }

            (low, high) = hasDeath ? (middle, high) : (low, middle);
            isSurvived |= !hasDeath;
        }

        var isNeeded = isWanted && high > given;
        foreach (var run in isNeeded ? Measure(At(high), isSurvived, figures => After = figures) : [])
        {
            yield return run;
        }

        if (Before is { } before)
        {
            (Headline, Details) = Describe(before);
        }
    }

    private decimal NumberOf(GossipNodeOptions node) => Configuration.Timeout.GetNumber!(node); // It is a number.

    // Ends with the first run that has a false death.
    private IEnumerable<int> TryMargin(GossipNodeOptions node, Action noteDeath)
    {
        for (var seed = 1; seed <= Runs; seed++)
        {
            var death = (TrialOf(node, seed) with { Pause = SafePause }).FindFirstDeath();
            yield return seed;
            if (death is not null)
            {
                noteDeath();
                yield break;
            }
        }
    }

    private DetectorTrial TrialOf(GossipNodeOptions node, int seed) =>
        _trial with { Node = ReplicaModel.With(node, _replicas), Seed = (ulong)seed };

    // If the search has seen these settings survive all pauses, the same runs need not be played again.
    private IEnumerable<int> Measure(GossipNodeOptions node, bool isSurvived, Action<TimeoutFigures> take)
    {
        var deaths = new List<DetectorTrial>();
        var kills = new List<DetectorOutcome>();
        for (var seed = 1; seed <= Runs; seed++)
        {
            var trial = TrialOf(node, seed);
            var hasKill = seed % 2 == 1;

            // A pause and a kill count for different figures, so they can share their warm-up.
            var play = hasKill && !isSurvived ? trial.Prepare() : null;
            if (!isSurvived)
            {
                var death = play is null ? trial.FindFirstDeath() : play(trial.Pause).FirstDeath;
                deaths.AddRange(death is null ? [] : [trial]);
                yield return seed;
            }

            if (hasKill)
            {
                kills.Add(play?.Invoke(null) ?? trial.Kill());
                yield return seed;
            }
        }

        var isSafe = deaths.Count == 0 && NumberOf(node) >= MinValue;
        var isUntried = isSafe && !isSurvived && SafePause > _pause;
        foreach (var run in isUntried ? TryMargin(node, () => isSafe = false) : [])
        {
            yield return run;
        }

        var first = TrialOf(node, seed: 1);
        var detection = DetectorOutcome.MedianOf(kills.Select(kill => kill.FirstDeath)) ?? TimeSpan.MaxValue;
        take(new(node, deaths.Count, detection, first.MeasureIdleBytes(), deaths.FirstOrDefault() ?? first)
        {
            IsSafe = isSafe,
            Failover = Configuration.AllowsFailover && Configuration.FindWriteObstacle(_replicas) is null
                ? DetectorOutcome.MedianOf(kills.Select(kill => kill.Failover)) : null,
        });
    }

    private (string Headline, string Details) Describe(TimeoutFigures before)
    {
        var best = After ?? before;
        var key = Configuration.Key.Split('.')[^1];
        var given = Configuration.ValueOf(before.Node);
        var value = Configuration.ValueOf(best.Node);
        var pauses = $"pauses of {Seconds(_pause)}";
        var replicas = _replicas switch
        {
            0 => HasReplicas(Configuration) ? " without replicas" : "",
            1 => " with 1 replica each",
            _ => $" with {_replicas} replicas each",
        };
        var origin = _replicas > 0 && Configuration.LacksReplicas ? ", as set for this search" : "";
        if (Configuration.NamedReplicas.FirstOrDefault(count => count != _replicas) is > 0 and var named)
        {
            origin = $", but the text gives each {named}: search again with that number of replicas";
        }

        var size = Configuration.IsReplication ? $"The runs simulate a cluster of {_trial.Nodes} nodes instead."
            : $"This is for {_trial.Nodes / (1 + _replicas)} {Configuration.Members}{replicas}{origin}.";
        var time = Seconds(best.Failover ?? best.Detection);
        var oldTime = Seconds(before.Failover ?? before.Detection);
        var hasFailover = best.Failover is not null;
        var crash = hasFailover ? "When a primary crashes, writes work again" : "A crash is noticed";
        var laterCrash = hasFailover ? "When a primary crashes, writes then work again" : "A crash is then noticed";
        var survived = $"none of {Runs} simulated {pauses} ended in a false death";
        var change = $"{laterCrash} after a median of {time} instead of {oldTime}.";
        var (advice, reason) = (before, best) switch
        {
            ({ IsSafe: true }, _) => ($"Keep {key} at {value}: {survived}.", $"{crash} after a median of {time}. "),
            ({ Deaths: > 0 }, _) when IsCheck => (
                $"{key} is too low at {value}: {before.Deaths} of {Runs} simulated {pauses} ended in a false death.",
                ""),
            _ when IsCheck => ($"{key} has no margin at {value}: {survived}, but {DescribeLack()}.", ""),
            ({ Deaths: 0 }, { IsSafe: true }) => ($"Set {key} to {value} for a margin.",
                $"With {given}, {survived}, but {DescribeLack()}. {change} "),
            (_, { IsSafe: true }) => (
                $"Set {key} to {value}: false deaths in {Runs} simulated {pauses} fall from {before.Deaths} to 0.",
                $"{DescribeMargin()} {change} "),
            (_, { Deaths: 0 }) => (
                $"No value of {key} has a margin: with {value}, the highest, {survived}, but {DescribeLack()}.",
                "Shorten the pauses. "),
            _ => ($"No value of {key} survives {pauses}: with {value}, the highest, {best.Deaths} of {Runs} ended in a "
                + "false death.", "Shorten the pauses. "),
        };
        var details = $"{reason}{size}".TrimEnd();
        string[] parts = Configuration switch
        {
            { IsComplete: false } =>
                ["The timeout in effect is unknown.", .. Caveats, $"\nOnly if it is {given}: {advice}", details],
            { Proof: { IsGiven: false } proof } =>
                [.. Caveats, SettingsProof.Headline, proof.Text, $"\n{SettingsProof.Condition} {advice}", details],
            _ => [.. Caveats, advice, details, Configuration.Proof.Scope],
        };
        var rest = string.Join(' ', parts[1..]);
        var paragraphs = rest.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return (parts[0], string.Join('\n', paragraphs));
    }

    private string DescribeMargin() => IsDuration ? "For a margin, the value is above the pause."
        : $"For a margin, the value also survives pauses of {Seconds(SafePause)}.";

    private string DescribeLack() => IsDuration
        ? $"a real one may, unless the value is {Seconds(TimeSpan.FromMilliseconds((double)Configuration.Step))} above "
            + "the pause"
        : $"one of {Seconds(SafePause)} did";

    private static string Seconds(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.#} s");
}
