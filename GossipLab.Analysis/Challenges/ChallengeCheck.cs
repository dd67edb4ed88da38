using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>
/// Judges a user node: plays seeds until one fails, makes sure that the node is to blame, and shrinks and explains that
/// run. It works in slices, so that its caller can show progress, cancel it, and share a thread. In virtual time the
/// result does not depend on how many runs the player plays at once.
/// </summary>
public sealed class ChallengeCheck : IDisposable
{
    private const int MaxConfirmingSeeds = 20;

    private readonly IRunPlayer _player;
    private readonly CheckOptions _options;
    private readonly IEnumerator<RunBatch> _batches;
    private readonly List<RunFigure> _figures = [];

    // Runs in real time that the machine has disturbed. They are played again, alone.
    private readonly List<Scenario> _disturbed = [];
    private RunBatch? _current;
    private ChallengeRun? _unrepeated;
    private ChallengeRun? _failed;
    private ChallengeRun? _undecided;
    private ChallengeRun? _untested;
    private bool _needsServices;
    private int _played;

    /// <summary>Creates a check that plays one run at a time, in virtual time. It has not started.</summary>
    /// <param name="challenge">The challenge to pass.</param>
    /// <param name="open">Returns the code for one run. If it is disposable, it is disposed after that run.</param>
    /// <param name="options">Which runs to play.</param>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Reliability", "CA2000", Justification = "The check owns it.")]
    public ChallengeCheck(Challenge challenge, Func<IUserCode> open, CheckOptions options)
        : this(challenge, new SerialPlayer(open), options)
    {
    }

    /// <summary>Creates a check that has not started.</summary>
    /// <param name="challenge">The challenge to pass.</param>
    /// <param name="player">Plays the runs; disposed with the check.</param>
    /// <param name="options">Which runs to play.</param>
    public ChallengeCheck(Challenge challenge, IRunPlayer player, CheckOptions options)
    {
        _player = player;
        _options = options;
        Report = new ChallengeReport(challenge, options.Replay is null ? options.Seeds ?? challenge.Seeds : 1)
        {
            Replay = options.Replay,
            IsRealTime = options.IsRealTime,
        };
        _batches = Plan().GetEnumerator();
    }

    /// <summary>What is known so far; immutable.</summary>
    public ChallengeReport Report { get; private set; }

    /// <summary>Continues the check for a while.</summary>
    /// <param name="goesOn">Called often; the method returns when it returns false.</param>
    /// <returns>Whether <see cref="Report"/> is final.</returns>
    public bool Continue(Func<bool> goesOn)
    {
        while (_current is null || _player.PlayOn(_current, goesOn))
        {
            _current = _batches.MoveNext() ? _batches.Current : null;
            if (_current is null)
            {
                return true;
            }
        }

        Report = Report with { Reached = _player.Reached };
        return false;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _player.Dispose();
        _batches.Dispose();
    }

    private static string? FindDifference(ChallengeRun first, ChallengeRun second) =>
        first.Turns.Zip(second.Turns, (one, again) => one.FindDifference(again)).OfType<string>().FirstOrDefault();

    // The clock of a process in real time cannot be set.
    private static Scenario WithoutSkew(Scenario scenario) => scenario.UserCode is { } setup
        ? UserNodeProtocol.Attach(scenario, setup with { MaxClockSkew = TimeSpan.Zero }) : scenario;

    private RunBatch BatchOf(IEnumerable<Scenario> scenarios, Func<ChallengeRun, bool> take) =>
        new(Report.Challenge, Report.IsRealTime ? scenarios.Select(WithoutSkew) : scenarios, take)
        {
            IsRealTime = Report.IsRealTime,
        };

    private IEnumerable<RunBatch> Plan()
    {
        foreach (var batch in new[] { Search, Confirm, Investigate }.SelectMany(step => step()))
        {
            yield return batch;
        }

        Report = Report with { Phase = CheckPhase.Done };
    }

    private IEnumerable<RunBatch> Search()
    {
        do
        {
            _needsServices = false;
            yield return BatchOf(DrawFrom(_played), Take);
        }
        while (_needsServices);

        foreach (var scenario in _disturbed.TakeWhile(_ => _failed is null && _undecided is null))
        {
            yield return BatchOf([scenario], Count);
        }

        if (_options.HasTime is not null)
        {
            Report = Report with { PlannedSeeds = _played };
        }

        // With faults, a right node may serve no request in some runs.
        _failed ??= 2 * Report.UntestedSeeds > _played ? _untested : _undecided;
        if (_failed is not null && _failed == _untested)
        {
            Report = Report with { PassedSeeds = Report.PassedSeeds - Report.UntestedSeeds };
        }
    }

    private IEnumerable<Scenario> DrawFrom(int first)
    {
        var hasTime = _options.Replay is null ? _options.HasTime : null;
        for (var place = first; place == 0 || (hasTime?.Invoke() ?? place < Report.PlannedSeeds); place++)
        {
            var scenario = Report.Replay ?? Report.Challenge.Draw(_options.SeedOf(place));
            yield return scenario;
            if (place == 0 && _options is { RepeatsRuns: true, IsRealTime: false })
            {
                yield return scenario;
            }
        }
    }

    private bool Take(ChallengeRun run)
    {
        if (_unrepeated is { } first)
        {
            _unrepeated = null;
            Report = Report with { Difference = FindDifference(first, run) };
            return true;
        }

        if (run.Failure?.Crash?.Error.NeedsServices is true && run.Scenario.UserCode is { HasServices: false } setup)
        {
            var withServices = UserNodeProtocol.Attach(run.Scenario, setup with { HasServices = true });
            _needsServices = true;
            Report = Report with
            {
                Challenge = Report.Challenge with { HasServices = true },
                Replay = Report.Replay is null ? null : withServices,
            };
            return false;
        }

        _played++;
        if (_played == 1 && _options is { RepeatsRuns: true, IsRealTime: false })
        {
            _unrepeated = run;
        }

        if (run.IsInDoubt)
        {
            _disturbed.Add(run.Scenario);
            return true;
        }

        return Count(run);
    }

    // Returns whether the search goes on.
    private bool Count(ChallengeRun run)
    {
        var isPassed = false;
        switch (run.Failure?.Kind)
        {
            case FailureKind.Undecided:
            case var _ when run.IsInDoubt:
                _undecided ??= run;
                break;
            case FailureKind.NothingTested:
                _untested ??= run;
                isPassed = true;
                Report = Report with { UntestedSeeds = Report.UntestedSeeds + 1 };
                break;
            case null:
                isPassed = true;
                break;
            default:
                _failed = run;
                break;
        }

        _figures.AddRange(run.Figures);
        Report = Report with
        {
            TraceHash = Report.TraceHash ?? run.Hash,
            WholeRun = _options.KeepsWholeRun ? Report.WholeRun ?? run : null,
            PassedSeeds = Report.PassedSeeds + (isPassed ? 1 : 0),
            Operations = Report.Operations + run.Operations.Count,
            Unsent = Report.Unsent + run.CountUnsent(),
            Figures = [.. _figures.GroupBy(figure => figure.Name, (_, all) => all.OrderBy(one => one.Value).Last())],
            MessagesByType = IsCostliest(run) ? run.MessagesByType : Report.MessagesByType,
        };
        return _failed is null;
    }

    private bool IsCostliest(ChallengeRun run) => run.Figures is [var messages, ..]
        && _figures.TrueForAll(figure => figure.Name != messages.Name || figure.Value <= messages.Value);

    // A node that is not repeatable reads something that virtual time does not control, perhaps a clock.
    private IEnumerable<RunBatch> Confirm()
    {
        if (_failed is not { Failure.Kind: not FailureKind.Undecided } failed || Report.IsRealTime)
        {
            yield break;
        }

        if (_options.RepeatsRuns && Report.Difference is null && failed.Failure.Crash is null)
        {
            yield return BatchOf([failed.Scenario], again =>
            {
                Report = Report with { Difference = FindDifference(failed, again) };
                return false;
            });
        }

        if (Report.Difference is null)
        {
            yield break;
        }

        Report = Report with { Phase = CheckPhase.Confirming, IsRealTime = _options.CanUseRealTime };
        if (Report.IsRealTime)
        {
            var others = Enumerable.Range(0, Report.Replay is null ? MaxConfirmingSeeds : 0).Take(Report.PlannedSeeds)
                .Select(place => Report.Challenge.Draw(_options.SeedOf(place)));
            yield return BatchOf(others.Prepend(failed.Scenario).DistinctBy(scenario => scenario.Seed), TakeConfirming);
        }

        if (_failed == failed)
        {
            var tried = Report.IsRealTime ? "did not happen again in real time" : "was not confirmed in real time";
            var doubt = $"The node is not repeatable, and the failure {tried}.";
            Report = Report with { IsRealTime = false, Doubt = doubt };
        }
    }

    private bool TakeConfirming(ChallengeRun run)
    {
        var fails = run.Failure?.CanShrink is true || run.Failure?.Kind == _failed?.Failure?.Kind;
        var isConfirmed = fails && !run.IsInDoubt;
        if (isConfirmed)
        {
            _failed = run;
        }

        return !isConfirmed;
    }

    private IEnumerable<RunBatch> Investigate()
    {
        if (_failed is not { } failed)
        {
            yield break;
        }

        Report = Report with
        {
            Run = failed,
            WholeRun = _options.KeepsWholeRun ? failed : null,
            Found = RunExtent.Of(failed.Scenario),
            Doubt = Report.Doubt ?? failed.DescribeDisturbance(),
        };
        if (failed.Failure is { Kind: not FailureKind.MissedGoal })
        {
            Report = Report with { Figures = [], MessagesByType = [] };
        }

        if (failed.Failure is not { CanShrink: true } failure)
        {
            yield break;
        }

        if (Report.Doubt is not null)
        {
            Report = Report with { Explanation = Explain(failed, failure).Result };
            yield break;
        }

        Report = Report with { Phase = CheckPhase.Shrinking };
        var shrinker = new FailureShrinker(failed, BatchOf);
        foreach (var batch in _options.Shrinks && _options.Replay is null ? shrinker.Shrink() : [])
        {
            // A round in real time is long, so it is often interrupted.
            var early = Report.IsRealTime ? Explain(shrinker.Best, failure).Result : null;
            Report = Report with { Run = shrinker.Best, Explanation = early };
            yield return batch;
        }

        var explainer = Explain(shrinker.Best, failure);
        Report = Report with { Run = shrinker.Best, Explanation = explainer.Result };
        if (_options.Shrinks)
        {
            yield return explainer.TestCauses(BatchOf);
            foreach (var batch in explainer.Observe(BatchOf))
            {
                yield return batch;
            }
        }

        Report = Report with { Explanation = explainer.Result };
    }

    private static FailureExplainer Explain(ChallengeRun run, RunFailure first)
    {
        var explainer = new FailureExplainer(run, run.Failure ?? first);
        explainer.ReadMessages();
        return explainer;
    }
}

/// <summary>Which runs a check plays.</summary>
public sealed record CheckOptions
{
    /// <summary>Returns the seed for each place in the search, from 0. Default 1, 2, 3 and so on.</summary>
    public Func<int, ulong> SeedOf { get; init; } = static place => (ulong)place + 1;

    /// <summary>Number of seeds. Default: that of the challenge.</summary>
    public int? Seeds { get; init; }

    /// <summary>Returns whether another seed may begin, in place of a number of seeds. Default none.</summary>
    public Func<bool>? HasTime { get; init; }

    /// <summary>One run to play in place of seeds, such as an earlier failure. Default none.</summary>
    public Scenario? Replay { get; init; }

    /// <summary>Whether all runs are played in real time. Default false.</summary>
    public bool IsRealTime { get; init; }

    /// <summary>Whether the player can confirm a failure in real time. Default false.</summary>
    public bool CanUseRealTime { get; init; }

    /// <summary>Whether further runs shrink a failure and test its causes. A record has none. Default true.</summary>
    public bool Shrinks { get; init; } = true;

    /// <summary>
    /// Whether the first seed and a failing one run twice, to find a user node that reads the outside. Default false.
    /// </summary>
    public bool RepeatsRuns { get; init; }

    /// <summary>Whether the report keeps <see cref="ChallengeReport.WholeRun"/>. Default false.</summary>
    public bool KeepsWholeRun { get; init; }
}

/// <summary>Creates a batch of runs for the node that is checked; see <see cref="RunBatch"/>.</summary>
internal delegate RunBatch BatchMaker(IEnumerable<Scenario> scenarios, Func<ChallengeRun, bool> take);
