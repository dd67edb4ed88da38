using GossipLab.Analysis.Challenges;
using GossipLab.Labs.Clusters;
using static System.FormattableString;

namespace GossipLab.Web.Features.Build;

/// <summary>The texts of the page on which visitors write a node.</summary>
internal static class BuildText
{
    public const string Challenge = "Challenge";
    public const string Task = "Task";
    public const string Code = "JavaScript of your node. Tab indents; press Escape and then Tab to leave the editor.";
    public const string Run = "Run";
    public const string RunHint = "Checks your code with many seeds (Ctrl+Enter)";
    public const string RunHard = "Run with harder faults";
    public const string Hard = "The check had harder faults: some seeds add duplicates and clock skew, and pauses and "
        + "one-way cuts where the challenge allows them.";
    public const string NoVerdict = "No verdict";
    public const string ByType = "Messages per operation by type:";
    public const string Seen = "What was seen:";
    public const string FailureNotKept = "This browser cannot keep this failure. You can run it again until you leave "
        + "the page.";
    public const string RunTooLarge = "This run is too large for a file, which holds 10,000 commands and 1 MB. Save "
        + "the code instead: its seeds give the same runs again.";
    public const string NotShrunk = "The time for this check ran out, so the run may be larger than it needs to be.";
    public const string RunAgain = "Run the same failure again";
    public const string Cancel = "Cancel";
    public const string More = "More actions";
    public const string SaveCode = "Save code as a file";
    public const string OpenRun = "Open a failure or a run";
    public const string OpenRunText = "Choose a file that gossiplab challenge wrote, or a run that was saved here.";
    public const string SaveRun = "Save this run";
    public const string CheckRun = "Judge the run on the stage, with my faults";
    public const string Reset = "Replace code with the starter";
    public const string Solution = "Replace code with a solution";
    public const string Replaced = "The code was replaced. Ctrl+Z in the editor brings yours back.";
    public const string NotKept = "This browser does not keep your code. Save it as a file before you leave.";
    public const string TooLong = "The code must be at most 65,536 bytes long.";
    public const string NoUserCode = "The nodes of this file run no user code. Open it in the lab.";
    public const string Verdict = "Verdict";
    public const string Waiting = "Press Run. Your code is checked in many runs, each with other timing and faults "
        + "from a random seed. One of them appears here.";
    public const string Canceled = "The check was canceled, so there is no verdict.";
    public const string Edited = "The code has changed. This verdict is for the code before.";
    public const string Passed = "Passed";
    public const string Fixed = "This run passes now";
    public const string FixedText = "One run is no verdict. Press Run to check all seeds.";
    public const string Worst = "Each figure is the worst of the seeds that have the stated settings.";
    public const string Example = "The stage plays a short example. Add your own faults there, and choose \"Judge the "
        + "run\" in the menu beside the challenge.";
    public const string WatchFailure = "Play this run on the stage";
    public const string WatchExample = "Show the stage";
    public const string Maelstrom = "Compared with Maelstrom, the usual checker for these challenges";
    public const string FileScript = "This run uses the script of the file, not the code in the editor.";
    public const string FileRecord = "This is the record of a user node. It can be rewound, but not changed.";
    public const string UseScript = "Copy it into the editor.";
    public const string Finished = "That was the last challenge.";

    public static string TitleOf(Challenge challenge, bool isPassed) =>
        NameOf(challenge) + (isPassed ? " (passed)" : "");

    public static string NameOf(Challenge challenge) =>
        challenge.Number is { } number ? $"{number}. {challenge.Title}" : challenge.Title;

    public static int PlaceOf(Challenge challenge) =>
        ChallengeCatalog.All.TakeWhile(other => other.Name != challenge.Name).Count();

    public static string Hint(int number, int count) => Invariant($"Show hint {number} of {count}");

    public static string Next(Challenge next) => $"Next: {next.Title}";

    public static string GoTo(int line) => Invariant($"Go to line {line}");

    public static string Progress(ChallengeReport report) => report.Run is { } run
        ? $"A run fails. Removing what the failure does not need: {RunExtent.Of(run.Scenario)}."
        : Invariant($"Checking run {Math.Min(report.PassedSeeds + 1, report.PlannedSeeds)} of {report.PlannedSeeds}, ")
            + Invariant($"at {report.Reached?.Seconds ?? 0:0} s. Nothing has failed so far.");

    public static string Evidence(ChallengeReport report) =>
        Invariant($"All {report.PassedSeeds} seeds are right, with {report.Operations:N0} requests.");

    public static string Untested(int seeds) =>
        Invariant($"In {seeds} of the seeds, no request of some type succeeded.");

    public static string Types(IEnumerable<RunFigure> types) =>
        string.Join(", ", types.Select(type => Invariant($"{type.Name} {type.Value:#,0.##}")));

    public static string Sequence(MessageSequence sequence) =>
        $"Sequence diagram ({Quantity.Of(sequence.Steps.Count, "step")})";

    public static string Route(MessageStep step) => $"{step.From} to {step.To}:";

    public static string Omitted(int count) =>
        count == 1 ? "1 other message is not shown." : Invariant($"{count:N0} other messages are not shown.");

    public static string Extent(ChallengeReport report, ChallengeRun run)
    {
        var size = RunExtent.Of(run.Scenario);
        var name = report.Replay is null ? Invariant($"Seed {run.Scenario.Seed}") : "This run";
        return size == report.Found ? $"{name} has {size}." : $"{name} had {report.Found}. Shrunk to {size}.";
    }

    public static string Figure(RunFigure figure, FigureGoal? goal)
    {
        if (goal is null)
        {
            return Invariant($"{figure.Value:#,0.#}");
        }

        var missed = figure.Value < goal.Below ? "" : ", missed";
        return Invariant($"{figure.Value:#,0.#} (goal: below {goal.Below:N0}{missed})");
    }

    public static string Unknown(string name) => $"There is no challenge \"{name}\". This is the first one.";
}

/// <summary>The test ids of that page.</summary>
internal static class BuildTestIds
{
    public const string Challenge = "build-challenge";
    public const string Editor = "build-editor";
    public const string Hint = "build-hint";
    public const string Run = "build-run";
    public const string RunHard = "build-run-hard";
    public const string Sequence = "build-sequence";
    public const string RunAgain = "build-run-again";
    public const string Cancel = "build-cancel";
    public const string More = "build-more";
    public const string SaveCode = "build-save-code";
    public const string CheckRun = "build-check-run";
    public const string OpenRun = "build-open-run";
    public const string Solution = "build-solution";
    public const string Verdict = "build-verdict";
    public const string Watch = "build-watch";
    public const string Next = "build-next";
}
