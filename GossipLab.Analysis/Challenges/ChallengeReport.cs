using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>The verdict on a user node, or what is known of it so far.</summary>
/// <param name="Challenge">The challenge; with services if the node has asked for them.</param>
/// <param name="PlannedSeeds">Number of runs that must pass.</param>
public sealed record ChallengeReport(Challenge Challenge, int PlannedSeeds)
{
    private const int MaxSteps = 6;

    /// <summary>What the check is doing.</summary>
    public CheckPhase Phase { get; init; }

    /// <summary>The one run that is played in place of seeds; null if seeds are played.</summary>
    public Scenario? Replay { get; init; }

    /// <summary>The simulated time of the run that was being played when the check last paused.</summary>
    public Instant? Reached { get; init; }

    /// <summary>Number of runs that have passed.</summary>
    public int PassedSeeds { get; init; }

    /// <summary>Number of requests that were drawn, but not sent because all clients still waited.</summary>
    public long Unsent { get; init; }

    /// <summary>Number of runs without a wrong reply in which no request of some type succeeded.</summary>
    public int UntestedSeeds { get; init; }

    /// <summary>Whether the runs that the verdict rests on were played in real time.</summary>
    public bool IsRealTime { get; init; }

    /// <summary>Why the result of <see cref="Run"/> is no verdict, as sentences; null if it is one.</summary>
    public string? Doubt { get; init; }

    /// <summary>The failing run before it was shrunk, or else the first run; null unless it was asked for.</summary>
    public ChallengeRun? WholeRun { get; init; }

    /// <summary>Messages per operation by their <c>type</c>, in the measured run that has most.</summary>
    public IReadOnlyList<RunFigure> MessagesByType { get; init; } = [];

    /// <summary>Number of requests that were judged, in all seeds.</summary>
    public long Operations { get; init; }

    /// <summary>The worst value of each figure in the measured seeds; empty if a reply was wrong.</summary>
    public IReadOnlyList<RunFigure> Figures { get; init; } = [];

    /// <summary>The trace hash of the first seed; null before it has ended.</summary>
    public string? TraceHash { get; init; }

    /// <summary>The first line that differs in two runs of one seed; null if none does.</summary>
    public string? Difference { get; init; }

    /// <summary>The run that fails, as far as it was shrunk; null if none does.</summary>
    public ChallengeRun? Run { get; init; }

    /// <summary>The size of the failing run before it was shrunk; null if none fails.</summary>
    public RunExtent? Found { get; init; }

    /// <summary>The cause of the failure; null if it was not investigated.</summary>
    public FailureExplanation? Explanation { get; init; }

    /// <summary>What is wrong in <see cref="Run"/>; null if no run fails.</summary>
    public RunFailure? Failure => Run?.Failure;

    /// <summary>Whether a node stopped in its first turn, as after a syntax error. Nothing can be watched.</summary>
    public bool FailsAtStart => Failure?.Crash is var (error, _, _)
        && Run?.Turns.FirstOrDefault(turn => turn.Error == error) is { Previous: null };

    /// <summary>The verdict so far. A failure is one as soon as it is confirmed, before it is shrunk.</summary>
    public Verdict Verdict => Run switch
    {
        null => Phase == CheckPhase.Done && PassedSeeds == PlannedSeeds ? Verdict.Passed : Verdict.Unknown,
        { Failure.Kind: not FailureKind.Undecided } when Doubt is null => Verdict.Failed,
        _ => Verdict.Unknown,
    };

    /// <summary>Whether the check has ended and every planned run has passed.</summary>
    public bool IsPassed => Verdict == Verdict.Passed;

    /// <summary>Whether the challenge has goals, but no seed that was played has the settings for them.</summary>
    public bool SkipsGoals => IsPassed && Challenge.Goals.Count > 0 && Figures.Count == 0;

    /// <summary>The nodes, clients and network of <see cref="Run"/> as a sentence; null if no run fails.</summary>
    public string? Settings => Run is null ? null : RunSettingsText.Of(Run.Scenario);

    /// <summary>The requests and faults of the failing run as sentences; empty if it has more than six.</summary>
    public IReadOnlyList<string> Steps =>
        Run?.Scenario is not { } scenario || RunExtent.Of(scenario) is var size
            && size.Requests + size.Faults > MaxSteps
        ? [] :
        [
            .. scenario.Commands.Where(FailureShrinker.IsRequest).Select(timed => (timed.At, Text: TextOf(timed)))
                .Concat(InjectedFault.Of(scenario.Commands).Select(fault => (fault.At, Text: fault.ToString())))
                .OrderBy(step => step.At).Select(step => step.Text),
        ];

    /// <summary>Returns the run to watch, and the moment at which to pause it.</summary>
    /// <param name="script">The source code, which the scenario then contains; null for none.</param>
    /// <param name="isForStage">Whether to prefer <see cref="FailureExplanation.Observed"/>.</param>
    /// <returns>The failing run; or a short example without a pause, if no single run shows what is wrong.</returns>
    public (Scenario Scenario, Instant? PauseAt) ToScenario(string? script, bool isForStage = false)
    {
        var failed = Failure is { CanShrink: true } ? Run?.Scenario : null;
        var observed = isForStage ? Explanation?.Observed : null;
        var scenario = observed ?? failed ?? Replay ?? Challenge.DrawExample(1);
        var setup = scenario.UserCode!; // Runs of challenges have user code.
        if (script is not null)
        {
            setup = setup with { Script = script, Record = null };
        }

        // The stage knows the beliefs of a node only from its replies, and would show those of long ago.
        if (observed is null && !IsAskedOften(scenario))
        {
            setup = setup with { DetectsFailures = false };
        }

        if (Failure?.Missing is var (value, _))
        {
            scenario = scenario with
            {
                Commands = [.. scenario.Commands.Select(timed =>
                    timed.Command is SendRequest { Follows: { } other } request && other != value
                        ? timed with { Command = request with { Follows = null } } : timed)],
            };
        }

        return (UserNodeProtocol.Attach(scenario, setup), failed is null ? null : Explanation?.PauseAt ?? Instant.Zero);
    }

    private static bool IsAskedOften(Scenario scenario)
    {
        const int MinPerSecond = 4;
        var requests = scenario.Commands.Where(timed => timed.Command is SendRequest).ToList();
        return requests.Count > MaxSteps && requests.Count >= MinPerSecond * requests[^1].At.Seconds;
    }

    private static string TextOf(TimedCommand timed) => timed.Command is SendRequest request
        ? $"A client sends {NodeLine.ShortenRequest(request.Body)} to {request.Node} at {timed.At}."
        : $"At {timed.At}: {CommandText.Of(timed.Command)}.";
}

/// <summary>The result of a check.</summary>
public enum Verdict
{
    /// <summary>The runs do not show whether the node is right.</summary>
    Unknown,

    /// <summary>All runs are right.</summary>
    Passed,

    /// <summary>A run is wrong, and the node is to blame.</summary>
    Failed,
}

/// <summary>What a check is doing.</summary>
public enum CheckPhase
{
    /// <summary>It plays one seed after the other.</summary>
    Searching,

    /// <summary>It tries in real time whether a node that is not repeatable fails there too.</summary>
    Confirming,

    /// <summary>It makes a failing run smaller, and explains it.</summary>
    Shrinking,

    /// <summary>It has ended with a verdict.</summary>
    Done,
}

/// <summary>The size of a run.</summary>
/// <param name="Requests">Number of requests, without the final reads.</param>
/// <param name="Faults">Number of faults; see <see cref="InjectedFault"/>.</param>
public sealed record RunExtent(int Requests, int Faults)
{
    /// <summary>Counts the requests and faults of a run.</summary>
    /// <param name="scenario">A run of a challenge.</param>
    public static RunExtent Of(Scenario scenario) =>
        new(scenario.Commands.Count(FailureShrinker.IsRequest), InjectedFault.Of(scenario.Commands).Count);

    /// <summary>Returns both numbers in words, such as <c>1 request and 2 faults</c>.</summary>
    public override string ToString() => FormattableString.Invariant(
        $"{Requests:N0} request{(Requests == 1 ? "" : "s")} and {Faults} fault{(Faults == 1 ? "" : "s")}");
}
