using System.Text.Encodings.Web;
using System.Text.Json;
using GossipLab.Analysis.Challenges;
using static System.FormattableString;

namespace GossipLab.Cli.Challenges;

/// <summary>The verdict on a user node, as text and as JSON.</summary>
/// <param name="Report">The check that has ended.</param>
/// <param name="Way">What ran the node.</param>
/// <param name="MaxDelay">In real time, the most that the simulator was behind the clock; null in virtual time.</param>
internal sealed record VerdictOutput(ChallengeReport Report, string Way, TimeSpan? MaxDelay)
{
    public const string Passed = "passed";

    // Beyond this, the machine was too busy for the latencies to say anything about the node.
    private static readonly TimeSpan MaxTrustedDelay = TimeSpan.FromMilliseconds(50);

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The file of the failure; null if none was written.</summary>
    public string? File { get; init; }

    /// <summary>Whether that file has the whole run.</summary>
    public bool IsFileWhole { get; init; }

    /// <summary>"passed", "failed" or "unknown".</summary>
    public string Verdict
    {
        get
        {
            if (Report.Failure?.Kind == FailureKind.Undecided || HasUnknownLatency)
            {
                return "unknown";
            }

            return Report.IsPassed ? Passed : "failed";
        }
    }

    private bool HasUnknownLatency =>
        MaxDelay > MaxTrustedDelay && Report.Failure is null or { Kind: FailureKind.MissedGoal }
        && Report.Figures.Any(figure => figure.IsTime && GoalOf(figure) is not null)
        && Report.Figures.All(figure => figure.IsTime || !(figure.Value >= GoalOf(figure)));

    public string ToJson() => JsonSerializer.Serialize(new
    {
        challenge = Report.Challenge.Name,
        verdict = Verdict,
        way = Way,
        virtualTime = MaxDelay is null,
        maxDelayMs = MaxDelay?.TotalMilliseconds,
        seeds = new { planned = Report.PlannedSeeds, passed = Report.PassedSeeds },
        operations = Report.Operations,
        traceHash = Report.TraceHash,
        difference = Report.Difference,
        figures = Report.Figures.Select(figure => new { figure.Name, figure.Value, below = GoalOf(figure) }),
        failure = Report is not { Run: { } run, Failure: { } failure } ? null : new
        {
            kind = NameOf(failure.Kind),
            text = failure.Text,
            line = failure.Crash?.Error.Line,
            seed = run.Scenario.Seed,
            found = Report.Found,
            shrunk = RunExtent.Of(run.Scenario),
            steps = Report.Steps,
            explanation = Report.Explanation?.Answer ?? [],
            file = File,
        },
        notes = Notes(),
    }, Json);

    public string ToText()
    {
        List<string> lines =
        [
            Invariant($"{Report.Challenge.Name}: {Verdict} ({Report.PassedSeeds} of {Report.PlannedSeeds} seeds ")
                + Invariant($"passed, {Report.Operations:N0} requests, {Way}, ")
                + $"{(MaxDelay is null ? "virtual" : "real")} time)",
            .. Report.Figures.Select(figure => Invariant($"  {figure.Name}: {figure.Value:0.#}")
                + (GoalOf(figure) is { } goal ? Invariant($" (goal: less than {goal})") : "")),
        ];
        if (Report is { Run: { } run, Failure: { } failure } && !HasUnknownLatency)
        {
            var size = RunExtent.Of(run.Scenario);
            lines.AddRange(["", $"{failure.Title}. {failure.Text}", "", Invariant($"Seed {run.Scenario.Seed}")
                + (size == Report.Found ? $" has {size}." : $" was shrunk from {Report.Found} to {size}.")]);
            lines.AddRange(Report.Steps.Select(step => $"  {step}"));
        }

        if (Report.Explanation is { Answer.Count: > 0 } explanation)
        {
            lines.AddRange(["", explanation.Question, .. explanation.Answer.Select(sentence => $"  {sentence}")]);
        }

        return string.Join('\n', [.. lines, "", .. Notes(), $"Trace hash of the first seed: {Report.TraceHash}"]);
    }

    private double? GoalOf(RunFigure figure) =>
        Report.Challenge.Goals.FirstOrDefault(goal => goal.Name == figure.Name)?.Below;

    private IEnumerable<string> Notes() => new[]
    {
        Report.PlannedSeeds > 1 && Report.Figures.Count > 0 ? "Each figure is the worst of all seeds." : null,
        Report.Difference is null ? null : $"The node is not repeatable, so nothing is shrunk. {Report.Difference}",
        MaxDelay is not { } delay ? null : "In real time, the same seed does not give the same run again, a failure "
            + "cannot be shrunk, and figures depend on the machine. One seed can miss a bug; use --seeds. The "
            + Invariant($"simulator was at most {delay.TotalMilliseconds:0} ms behind the clock."),
        HasUnknownLatency ? "All replies are right, but that delay is too large for a verdict on latency." : null,
        Report.Failure is null ? Report.Challenge.Maelstrom : Report.Failure.Maelstrom,
        File is null ? null : DescribeFile(),
    }.OfType<string>();

    // Scripts of users read these names, so they do not follow renames.
    private static string NameOf(FailureKind kind) => kind == FailureKind.UserCodeError
        ? "program-error"
        : JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());

    private string DescribeFile() => $"To watch the failure, open {File} on the page /build of the dashboard."
        + (IsFileWhole ? "" : " The run is too large, so the file has only its beginning.");
}
