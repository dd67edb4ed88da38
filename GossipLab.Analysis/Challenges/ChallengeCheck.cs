using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>
/// Judges a user node: plays seed after seed until one fails, then shrinks and explains that run. It works in slices,
/// so that its caller can show progress, cancel it, and share a thread.
/// </summary>
public sealed class ChallengeCheck : IDisposable
{
    private readonly Func<IUserCode> _open;
    private readonly CheckOptions _options;
    private readonly IEnumerator<ChallengeRun> _runs;
    private readonly List<IReadOnlyList<RunFigure>> _figures = [];
    private Challenge _challenge;
    private ChallengeRun? _current;
    private IUserCode? _code;

    /// <summary>Creates a check that has not started.</summary>
    /// <param name="challenge">The challenge to pass.</param>
    /// <param name="open">Returns the code for one run. If it is disposable, it is disposed after that run.</param>
    /// <param name="options">Which runs to play.</param>
    public ChallengeCheck(Challenge challenge, Func<IUserCode> open, CheckOptions options)
    {
        _challenge = challenge;
        _open = open;
        _options = options;
        Report = new ChallengeReport(challenge, options.Replay is null ? options.Seeds ?? challenge.Seeds : 1)
        {
            Replay = options.Replay,
        };
        _runs = Plan().GetEnumerator();
    }

    /// <summary>What is known so far; immutable.</summary>
    public ChallengeReport Report { get; private set; }

    /// <summary>Continues the check for a while.</summary>
    /// <param name="goesOn">Called before each event; the method returns when it returns false.</param>
    /// <returns>Whether <see cref="Report"/> is final.</returns>
    public bool Continue(Func<bool> goesOn)
    {
        while (_current?.Continue(goesOn) is not false)
        {
            CloseCode();
            if (!_runs.MoveNext())
            {
                return true;
            }

            _current = _runs.Current;
        }

        return false;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        CloseCode();
        _runs.Dispose();
    }

    private static string? FindDifference(ChallengeRun first, ChallengeRun second) =>
        first.Turns.Zip(second.Turns, (one, again) => one.FindDifference(again)).OfType<string>().FirstOrDefault();

    private void CloseCode()
    {
        (_code as IDisposable)?.Dispose();
        _code = null;
        _current = null;
    }

    private ChallengeRun Start(Scenario scenario)
    {
        _code = _open();
        return new ChallengeRun(_challenge, scenario, _code);
    }

    private IEnumerable<ChallengeRun> Plan()
    {
        while (Report.PassedSeeds < Report.PlannedSeeds && Report.Failure is null)
        {
            var run = Start(Report.Replay ?? _challenge.Draw(_options.FirstSeed + (ulong)Report.PassedSeeds));
            yield return run;
            if (run.Failure?.Crash?.Error.NeedsServices is true
            && run.Scenario.UserCode is { HasServices: false } setup)
            {
                _challenge = _challenge with { HasServices = true };
                Report = Report with
                {
                    Replay = Report.Replay is null ? null
                        : UserNodeProtocol.Attach(run.Scenario, setup with { HasServices = true }),
                };
                continue;
            }

            if (Report.TraceHash is null && _options is { IsExact: true, RepeatsFirstSeed: true }
                && run.Failure?.Crash is null)
            {
                var again = Start(run.Scenario);
                yield return again;
                Report = Report with { Difference = FindDifference(run, again) };
            }

            Take(run);
        }

        var rest = Report is { Run: { } failed, Failure: { CanShrink: true } failure }
            ? Investigate(failed, failure) : [];
        foreach (var run in rest)
        {
            yield return run;
        }

        Report = Report with { Phase = CheckPhase.Done };
    }

    private void Take(ChallengeRun run)
    {
        if (run.Failure is null or { Kind: FailureKind.MissedGoal })
        {
            _figures.Add(run.Figures);
        }

        Report = Report with
        {
            Challenge = _challenge,
            TraceHash = Report.TraceHash ?? run.Hash,
            PassedSeeds = Report.PassedSeeds + (run.Failure is null ? 1 : 0),
            Operations = Report.Operations + run.Operations.Count,
            Figures = run.Failure is { Kind: not FailureKind.MissedGoal } ? [] :
            [
                .. from figure in _figures.SelectMany(figures => figures)
                   group figure.Value by figure.Name into values
                   select new RunFigure(values.Key, values.Max()),
            ],
            Run = run.Failure is null ? null : run,
            Found = run.Failure is null ? null : RunExtent.Of(run.Scenario),
        };
    }

    private IEnumerable<ChallengeRun> Investigate(ChallengeRun failed, RunFailure failure)
    {
        var shrinker = new FailureShrinker(failed, Start);
        var isRepeatable = _options.IsExact && Report.Difference is null;
        Report = Report with { Phase = CheckPhase.Shrinking };
        foreach (var run in isRepeatable && _options.Replay is null ? shrinker.Shrink() : [])
        {
            Report = Report with { Run = shrinker.Best };
            yield return run;
        }

        var explainer = new FailureExplainer(shrinker.Best, shrinker.Best.Failure ?? failure, isRepeatable
            ? Start : null);
        foreach (var run in explainer.Explain())
        {
            yield return run;
        }

        Report = Report with { Run = shrinker.Best, Explanation = explainer.Result };
    }
}

/// <summary>Which runs a check plays.</summary>
public sealed record CheckOptions
{
    /// <summary>The first seed; the others follow it. Default 1.</summary>
    public ulong FirstSeed { get; init; } = 1;

    /// <summary>Number of seeds. Default: that of the challenge.</summary>
    public int? Seeds { get; init; }

    /// <summary>One run to play in place of seeds, such as an earlier failure. Default none.</summary>
    public Scenario? Replay { get; init; }

    /// <summary>
    /// Whether the node runs in virtual time. Otherwise nothing is repeated or shrunk. Default true.
    /// </summary>
    public bool IsExact { get; init; } = true;

    /// <summary>Whether the first seed runs twice, to find a user node that reads the outside. Default true.</summary>
    public bool RepeatsFirstSeed { get; init; } = true;
}
