using System.Text.Encodings.Web;
using System.Text.Json;
using GossipLab.Analysis.Challenges;
using static System.FormattableString;

namespace GossipLab.Cli.Challenges;

/// <summary>The verdict on a user node, as text and as JSON.</summary>
/// <param name="Report">The check.</param>
/// <param name="Name">The challenge or workload, as the user knows it.</param>
/// <param name="Way">What ran the node.</param>
internal sealed record VerdictOutput(ChallengeReport Report, string Name, string Way)
{
    /// <summary>The format of all JSON about verdicts.</summary>
    public static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The file of the failure; null if none was written.</summary>
    public string? File { get; private init; }

    /// <summary>Sentences about the files, and others that only the caller knows.</summary>
    public IReadOnlyList<string> MoreNotes { get; init; } = [];

    /// <summary>"passed", "failed" or "unknown".</summary>
    public string Verdict => JsonNamingPolicy.CamelCase.ConvertName(Report.Verdict.ToString());

    /// <summary>The exit code of the command.</summary>
    public int Code => Report.IsPassed ? ExitCode.Done : ExitCode.NotWhole;

    // Those of a node that sends no message are all zero.
    private bool HasFigures => Report.Figures.Any(figure => figure.Value > 0 || GoalOf(figure) is not null);

    /// <summary>Writes the run that fails, if there is one, and returns the output that says where it is.</summary>
    /// <param name="path">The file.</param>
    /// <param name="script">The source code if the dashboard can run it; otherwise null.</param>
    /// <param name="shownAs">The name of the file in the text; default its path.</param>
    public VerdictOutput SaveFailure(string path, string? script, string? shownAs = null)
    {
        if (Report.Run is null)
        {
            return this;
        }

        if (FailureFile.Of(Report, script) is not { } file)
        {
            return WithNote("The run has too many requests for a file that the dashboard opens.");
        }

        try
        {
            OutputFile.Write(path, file.Text);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return WithNote($"The failure was not saved: {error.Message}");
        }

        var cut = file.IsWhole ? "" : " The run is too large, so the file has only its beginning.";
        var note = $"To watch the run, open {shownAs ?? path} on the page /build of the dashboard.{cut}";
        return WithNote(note) with { File = shownAs ?? path };
    }

    /// <summary>Returns the output with one more sentence at its end.</summary>
    public VerdictOutput WithNote(string note) => this with { MoreNotes = [.. MoreNotes, note] };

    public string ToJson() => JsonSerializer.Serialize(new
    {
        challenge = Name,
        verdict = Verdict,
        way = Way,
        virtualTime = !Report.IsRealTime,
        seeds = new { planned = Report.PlannedSeeds, passed = Report.PassedSeeds },
        operations = Report.Operations,
        traceHash = Report.TraceHash,
        difference = Report.Difference,
        doubt = Report.Doubt,
        figures = Report.Figures.Select(figure => new { figure.Name, figure.Value, below = GoalOf(figure) }),
        messagesByType = Report.MessagesByType.Select(type => new { type = type.Name, perOperation = type.Value }),
        failure = Report is not { Run: { } run, Failure: { } failure } ? null : new
        {
            kind = NameOf(failure.Kind),
            text = failure.Text,
            line = failure.Crash?.Error.Line,
            seed = run.Scenario.Seed,
            settings = Report.Settings,
            found = Report.Found,
            shrunk = RunExtent.Of(run.Scenario),
            steps = Report.Steps,
            explanation = Report.Explanation?.Answer ?? [],
            messages = (Report.Explanation?.Sequence?.Steps ?? []).Select(
                step => new { ms = step.At.Milliseconds, step.From, step.To, step.Text, step.Note }),
            file = File,
        },
        notes = Notes(),
    }, Json);

    public string ToText()
    {
        var time = Report.IsRealTime ? "real" : "virtual";
        var requests = Report.Operations == 1 ? "1 request" : Invariant($"{Report.Operations:N0} requests");
        var stop = Report.PassedSeeds + 1 < Report.PlannedSeeds ? " before the search stopped" : "";
        List<string> lines =
        [
            Invariant($"{Name}: {Verdict} ({Report.PassedSeeds} of {Report.PlannedSeeds} seeds passed{stop}, ")
                + $"{requests}, {Way}, {time} time)",
            .. HasFigures ? Report.Figures.SelectMany(LinesOf) : [],
        ];
        if (Report.Doubt is { } doubt)
        {
            lines.AddRange(["", $"No verdict. {doubt}"]);
        }

        if (Report is { Run: { } run, Failure: { } failure })
        {
            lines.AddRange(LinesOf(run, failure));
        }

        if (Report.Explanation is { Answer.Count: > 0 } explanation)
        {
            lines.AddRange(["", explanation.Question, .. explanation.Answer.Select(sentence => $"  {sentence}")]);
        }

        return string.Join('\n', [.. lines, "", .. Notes()]);
    }

    // Scripts of users read these names, so they do not follow renames.
    private static string NameOf(FailureKind kind) => kind == FailureKind.UserCodeError
        ? "program-error"
        : JsonNamingPolicy.KebabCaseLower.ConvertName(kind.ToString());

    private IEnumerable<string> LinesOf(RunFigure figure)
    {
        var goal = GoalOf(figure) is { } below ? Invariant($" (goal: less than {below})") : "";
        var value = Math.Round(figure.Value, figure.Value < 1 ? 2 : 1, MidpointRounding.AwayFromZero);
        yield return Invariant($"  {figure.Name}: {value}{goal}");
        foreach (var type in figure.Name == RunFigure.Messages ? Report.MessagesByType : [])
        {
            yield return Invariant($"    {type.Name}: {type.Value:0.##}");
        }
    }

    private IEnumerable<string> LinesOf(ChallengeRun run, RunFailure failure)
    {
        var size = RunExtent.Of(run.Scenario);
        var extent = size == Report.Found ? $"has {size}" : $"was shrunk from {Report.Found} to {size}";
        var title = Report.Doubt is null ? failure.Title : $"What was seen: {failure.Title}";
        if (run.Operations.Count == 0 && Report.Explanation?.Sequence is null)
        {
            return ["", $"{title}. {failure.Text}"]; // The node has not got as far as a request.
        }

        var name = Report.Replay is null ? Invariant($"Seed {run.Scenario.Seed}") : "The run";
        string[] head = ["", $"{title}. {failure.Text}", "", $"{name} {extent}."];
        return Report.Explanation?.Sequence is { } sequence
            ? [.. head, Report.Settings ?? "", "", .. SequenceText.Draw(sequence)]
            : [.. head, Report.Settings ?? "", .. Report.Steps.Select(step => $"  {step}")];
    }

    private double? GoalOf(RunFigure figure) =>
        Report.Challenge.Goals.FirstOrDefault(goal => goal.Name == figure.Name)?.Below;

    private IEnumerable<string> Notes()
    {
        if (Report.PlannedSeeds > 1 && HasFigures)
        {
            yield return "Each figure is the worst of the seeds that have the stated settings.";
        }

        if (Report is { IsPassed: true, UntestedSeeds: > 0 and var untested })
        {
            yield return Invariant($"In {untested} of the seeds, no request of some type succeeded.");
        }

        if (Report.SkipsGoals)
        {
            yield return "The goals were not judged, because no run had the stated settings. Seed 1 has them.";
        }

        if (Report.Failure?.Crash?.Error is { Line: not null } error && Way == UserCodeSource.Interpreter
            && !error.Message.StartsWith("SyntaxError", StringComparison.Ordinal))
        {
            yield return "If the script needs a part of Node.js that the interpreter lacks, run it as: -- node FILE";
        }

        if (Report is { IsRealTime: true, Failure: { Crash: null, DependsOnSpeed: false } })
        {
            yield return "All runs share the files that a node keeps under an absolute path, such as /tmp/data.";
        }

        if (Report.Operations > 0 && Report.Unsent > Report.Operations / 4)
        {
            yield return Invariant($"{Report.Unsent:N0} more requests were drawn and not sent. As in Maelstrom, a ")
                + "client waits for its reply, so slow replies lower the rate.";
        }

        if (Report.Difference is { } difference)
        {
            yield return $"The node reads something that virtual time does not control. {difference}";
        }

        if (Report.IsRealTime)
        {
            yield return "In real time, a seed gives the same requests and faults again, but not the same timing.";
        }

        if (Way == "WebAssembly")
        {
            yield return "WebAssembly has one thread, which hides data races. Also run the native program.";
        }

        if (Report.Failure?.Maelstrom is { } maelstrom)
        {
            yield return maelstrom;
        }

        if (Report is { IsPassed: true, SkipsGoals: false })
        {
            yield return $"For comparison: {Report.Challenge.Maelstrom}";
        }

        foreach (var note in MoreNotes)
        {
            yield return note;
        }

        if (!Report.IsRealTime && Report.TraceHash is { } hash)
        {
            yield return $"Trace hash of the first seed: {hash}";
        }
    }
}
