using GossipLab.Simulation.Engine;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Another fault that was simulated in place of the likely cause.</summary>
/// <param name="Kind">The fault.</param>
/// <param name="IsMatch">Whether its figures fit the logs, so that these cannot tell it from the cause.</param>
public sealed record RivalCheck(FaultKind Kind, bool IsMatch)
{
    /// <summary>The fault in words.</summary>
    public string Name => Kind switch
    {
        FaultKind.FrozenProcess => IsMatch ? "a frozen process" : "a single freeze", // Only one is simulated.
        FaultKind.StoppedProcess => "a stopped process",
        FaultKind.OverloadedMember => "overload",
        FaultKind.Partition => "a partition",
        FaultKind.BlockedUdp => "blocked UDP",
        _ => "packet loss",
    };
}

/// <summary>
/// Compares simulated runs with the logs while the fault lasted: the rate of failed pings and suspicions, their rhythm,
/// and who accuses whom. It does the same for the faults that no line rules out.
/// </summary>
/// <param name="Replay">The first of the runs, scaled down if the cluster is too large to watch.</param>
/// <param name="Program">The program whose settings the runs have.</param>
/// <param name="Figures">The compared figures.</param>
public sealed record ReplayCheck(LogReplay Replay, LogProgram Program, IReadOnlyList<ReplayFigure> Figures)
{
    // A short fault causes few problems, so a single run can differ by chance.
    private const int SeedCount = 3;

    // A larger cluster is simulated as a sample whose timers are those of the whole.
    private const int SampleSize = 100;

    // So few lines of other faults cannot make a figure differ.
    private const double MaxForeignShare = 0.1;

    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(10);

    // The logs do not tell how strong these faults are, so the strength that fits best is used.
    private static readonly int[] Delays = [50, 100, 200, 300, 500, 750, 1_000, 1_500, 2_500, 4_000];
    private static readonly int[] RivalDelays = [300, 1_000, 4_000];
    private static readonly double[] RivalLosses = [0.2, 0.4, 0.6];

    /// <summary>Whether all figures match.</summary>
    public bool IsMatch => Figures.All(figure => figure.IsMatch);

    /// <summary>As <see cref="IsMatch"/>, but null if a figure matches only because it rests on few lines.</summary>
    public bool? Fits => IsMatch && Figures.Any(figure => figure.IsInconclusive) ? null : IsMatch;

    /// <summary>Whether the figures speak against the cause so clearly that it is withdrawn.</summary>
    public bool IsRefuted { get; private init; }

    /// <summary>The other faults that were simulated.</summary>
    public IReadOnlyList<RivalCheck> Rivals { get; private init; } = [];

    /// <summary>Estimated time that an overloaded member needs for a message; zero for other causes.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The result in a few sentences.</summary>
    public string Summary =>
        $"{Simulated} simulated with this fault ({Program.Name}). "
            + $"The mean of {SeedCount} runs {Comparison}"
            + Sentence(" The figures cannot tell it from ", isMatch: true)
            + Sentence(" The figures speak against ", isMatch: false);

    private bool IsStated { get; init; }

    private bool IsMixed { get; init; }

    private int MemberCount { get; init; }

    private string Simulated => MemberCount > SampleSize
        ? $"A sample of {SampleSize} of the {LogFacts.Count(MemberCount, "member")} was"
        : $"{LogFacts.Count(MemberCount, "member")} were";

    private string Comparison => Fits switch
    {
        true => "fits the logs.",
        false => $"differs from the logs in {string.Join(" and in ", Differences)}. {Result}",
        null => "neither confirms nor refutes the cause: the logs have too few problems for a comparison.",
    };

    private string Result
    {
        get
        {
            if (IsRefuted)
            {
                return "So the cause is withdrawn.";
            }

            if (IsStated)
            {
                return "The cause stands, because lines of the logs state it.";
            }

            return IsMixed
                ? "That does not refute it: the logs have other problems at that time, which the runs lack."
                : "That neither confirms nor refutes it: the logs may be a part, or the settings may differ.";
        }
    }

    private IEnumerable<string> Differences =>
        Figures.Where(figure => !figure.IsMatch).Select(figure => figure.AspectName).Distinct();

    /// <summary>Simulates the first cause of a diagnosis and its rivals.</summary>
    /// <param name="diagnosis">The diagnosis.</param>
    /// <returns>The comparison; null if there is no cause or the simulator does not know it.</returns>
    public static ReplayCheck? Run(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        if (diagnosis.Causes is not [var cause, ..] || diagnosis.Log.Events.Count == 0
            || !diagnosis.Log.Program.ReportsProbes)
        {
            return null;
        }

        var trial = new Trial(diagnosis);
        var delay = cause.Kind != FaultKind.OverloadedMember ? 0
            : Delays.MinBy(each => trial.Run(cause, each, seeds: 1)?.Figures.Max(figure => figure.Difference));
        if (trial.Run(cause, delay, SeedCount) is not { } check
            || LogReplay.Build(diagnosis, cause, check.Delay) is not { } shown)
        {
            return null;
        }

        // Rates depend on the size of the cluster, which only a log with its start shows.
        RivalCheck[] rivals = [.. cause.Rivals.Select(kind => TryRival(trial, cause, kind)).OfType<RivalCheck>()];
        var isWhole = diagnosis.Log.Events.Any(found => found.Kind == LogEventKind.Started);

        // A log that begins after the fault lacks the accusations of its member.
        var isCovered = diagnosis.Coverage is null || !diagnosis.Log.Members.Any(member => member.First > cause.To);
        return check with
        {
            Replay = shown with { Scenario = shown.Scenario with { Seed = 1 } },
            MemberCount = LogReplay.FindPresent(diagnosis, cause).Count,
            Rivals = trial.IsMixed ? Array.FindAll(rivals, rival => rival.IsMatch) : rivals,
            IsMixed = trial.IsMixed,
            IsStated = cause.IsStated,
            IsRefuted = !cause.IsStated && !check.IsMatch && !trial.IsMixed && isCovered
                && (check.Figures.Any(figure => figure is { IsMatch: false, Aspect: ReplayAspect.Direction })
                    || (isWhole && Array.Exists(rivals, rival => rival.IsMatch)
                        && check.Figures.Any(figure => figure is { IsMatch: false, Aspect: ReplayAspect.Rate }))),
        };
    }

    private static RivalCheck? TryRival(Trial trial, LikelyCause cause, FaultKind kind)
    {
        var rival = cause with { Kind = kind };
        var checks = kind switch
        {
            FaultKind.OverloadedMember => RivalDelays.Select(delay => trial.Run(rival, delay, seeds: 1)),
            FaultKind.PacketLoss => RivalLosses.Select(loss => trial.Run(rival with { Loss = loss }, 0, seeds: 1)),
            _ => [trial.Run(rival, 0, SeedCount)],
        };
        return checks.OfType<ReplayCheck>().ToList() is [_, ..] all ? new(kind, all.Exists(one => one.IsMatch)) : null;
    }

    private string Sentence(string start, bool isMatch) =>
        Rivals.Where(rival => rival.IsMatch == isMatch).Select(rival => rival.Name).ToList() is [_, ..] names
            ? $"{start}{LogFacts.List(names)}." : "";

    // The problems of the logs while the first cause lasted, to compare runs with.
    private sealed class Trial
    {
        private readonly ClusterDiagnosis _diagnosis;
        private readonly TimeSpan _duration;
        private readonly List<LogEvent> _logged;

        public Trial(ClusterDiagnosis diagnosis)
        {
            var cause = diagnosis.Causes[0];
            _diagnosis = diagnosis;

            // Updates about hundreds of members wait in queues, which a sample lacks. So only the start is compared.
            var longest = cause.Members.Count > SampleSize ? MinDuration : MaxDuration;
            _duration = TimeSpan.FromTicks(Math.Clamp((cause.To - cause.From).Ticks, MinDuration.Ticks, longest.Ticks));

            // What belongs to another incident says nothing about this one, whether or not that has a cause.
            var end = cause.From + _duration;
            var others = diagnosis.Causes.Skip(1).Concat(diagnosis.Others).ToList();
            var overlapping = others.FindAll(other =>
                !other.IsHarmless && other.Period.From <= end && !(other.Period.Until < cause.From));
            var own = cause.Problems.ToHashSet();
            var foreign = others.SelectMany(other => other.Problems).ToHashSet();
            var unexplained = overlapping.Where(other => other.Problems.Count == 0)
                .SelectMany(other => other.Members).ToHashSet();
            var lines = diagnosis.Log.Events.Where(found => found.At >= cause.From && found.At <= end && IsKept(found))
                .ToList();
            var compared = lines.FindAll(found =>
                found.Kind is LogEventKind.Suspicion or LogEventKind.FailedPing or LogEventKind.OnlyTcpAnswered);
            IsMixed = overlapping.Count > 0
                || compared.Count(found => !own.Contains(found)) > MaxForeignShare * compared.Count;
            _logged = lines.ConvertAll(found => found with { At = found.At - cause.From });

            bool IsKept(LogEvent found) => own.Contains(found) || !(foreign.Contains(found)
                || unexplained.Contains(found.Author) || unexplained.Contains(found.Subject));
        }

        // Whether a second fault can have changed the figures. The runs have one fault, so they then refute nothing.
        public bool IsMixed { get; }

        // Returns null if the fault cannot be simulated, or if no figure can be compared.
        public ReplayCheck? Run(LikelyCause cause, int delayMs, int seeds)
        {
            var delay = TimeSpan.FromMilliseconds(delayMs);
            if (LogReplay.Build(_diagnosis, cause, delay, SampleSize) is not { } replay)
            {
                return null;
            }

            var runs = Enumerable.Range(1, seeds).Select(seed => Simulate(replay, cause, seed)).ToList();
            ReplayFigure[] figures = [.. ReplayFigure.Compare(_diagnosis.Log, cause, _logged, runs, _duration)];
            return figures.Length == 0
                ? null : new ReplayCheck(replay, _diagnosis.Log.Program, figures) { Delay = delay };
        }

        private List<LogEvent> Simulate(LogReplay replay, LikelyCause cause, int seed)
        {
            var scenario = replay.Scenario with { Seed = (ulong)seed };
            var log = _diagnosis.Log;
            var present = LogReplay.FindPresent(_diagnosis, cause);
            if (scenario.Nodes < present.Count)
            {
                var membership = log.Program.Options with { AssumedMembers = present.Count };
                scenario = scenario with { Node = scenario.Node with { Membership = membership } };
            }

            var problems = new ProblemRecorder(replay, log, cause, present);
            new SimulatedCluster(scenario, problems).RunUntil(LogReplay.FaultAt + _duration);
            return problems.Events;
        }
    }
}
