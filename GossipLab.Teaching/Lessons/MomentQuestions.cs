using System.Globalization;
using System.Text.Json.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Teaching.Lessons;

/// <summary>A question about one moment of a run.</summary>
/// <param name="Text">The question.</param>
/// <param name="File">The text of a lesson file that has this question as its only step.</param>
public sealed record MomentQuestion(string Text, string File);

/// <summary>
/// Writes questions about what is undecided at a moment of a run: a value that spreads, a conflict, a crash that has
/// not been noticed, or a running node under suspicion. Each is an ordinary lesson, so its answer comes from the run.
/// </summary>
public sealed class MomentQuestions
{
    /// <summary>Maximum number of questions in one file: that of the steps of a lesson.</summary>
    public const int MaxCount = LessonReader.MaxSteps;

    private const int WaitSeconds = 30, WaitRounds = 30, MaxWaitSeconds = 300, MaxNodesToChoose = 64;

    private const string ValueTakeaway = "No node knows who has the value. Each only passes on what it has.";
    private const string MemberTakeaway = "No node sees a failure. Each has only silence, and the word of others.";
    private const string CommonTakeaway = "Each node acts only on the messages that it has received so far.";

    private readonly RunObservations _run;
    private readonly Scenario _scenario;

    // The class cannot know of later commands, so they are left out.
    private MomentQuestions(RunObservations run)
    {
        var played = run.Cluster.Scenario;
        _run = run;
        _scenario = played with
        {
            Commands = [.. played.Commands.Where(timed => timed.At <= run.Cluster.Now)],
            Branches = [],
        };
    }

    private double Interval => _scenario.Node.Dissemination.Interval.TotalSeconds;

    /// <summary>
    /// Returns the questions that fit the present moment of a run; none for the code of a user. The run may never
    /// answer some of them, which <see cref="LessonCatalog.Check"/> finds.
    /// </summary>
    public static IReadOnlyList<MomentQuestion> Draft(RunObservations run)
    {
        ArgumentNullException.ThrowIfNull(run);
        if (run.Cluster.Scenario.UserCode is not null)
        {
            return [];
        }

        var questions = new MomentQuestions(run);
        return
        [
            .. questions.AboutValue().Select(step => questions.ToQuestion(step, ValueTakeaway)),
            .. questions.AboutMembers().Select(step => questions.ToQuestion(step, MemberTakeaway)),
        ];
    }

    /// <summary>Returns one lesson file with a step for each question.</summary>
    /// <param name="files">1 to <see cref="MaxCount"/> of <see cref="MomentQuestion.File"/>.</param>
    public static string Join(IEnumerable<string> files) =>
        HeaderWith(CommonTakeaway)
        + string.Concat(files.Select(file => file[file.IndexOf("  - title:", StringComparison.Ordinal)..]));

    private static string HeaderWith(string takeaway) => $"""
        slug: my-questions
        number: 99
        title: Questions about a run
        goal: Predict how a run goes on.
        minutes: 5
        takeaway: {takeaway}
        steps:

        """;

    private static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    private static string Exact(double seconds) => seconds.ToString("0.######", CultureInfo.InvariantCulture);

    private static string Number(string answer, string unit, string tolerance = "0") =>
        $"kind: number, answer: {Quote(answer)}, unit: {unit}, tolerance: {Quote(tolerance)}";

    private static string YesIf(string condition) => "kind: choice, options: "
        + $"[ {{ text: 'yes', when: {Quote(condition)} }}, {{ text: 'no', when: {Quote($"!({condition})")} }} ]";

    private static string ShowOf(NodeId member) => Invariant($"subject: {member.Index}, ")
        + $"count: {{ Suspect it: 'suspecting({member})', Believe it dead: 'burying({member})' }}";

    private string After(double seconds) => $"now >= {Exact(_run.Cluster.Now.Seconds + seconds)}";

    private IEnumerable<Step> AboutValue()
    {
        const string Show = "subject: value, count: { Informed nodes: informed }";
        const string Spreads = "{informed} of {running} running nodes have the newest value.";
        if (_run.DistinctValues > 1)
        {
            yield return new("A conflict", "{distinct_values} different values have the newest generation.",
                $"Do all running nodes have the same value {WaitRounds} rounds later?", "subject: value",
                After(WaitRounds * Interval), YesIf("distinct_values == 1 && share == 1"),
                "Nodes with the newest generation: {informed} of {running}. Different values: {distinct_values}.");
        }

        if (_run.DistinctValues != 1 || _run.Informed == _run.Running)
        {
            yield break;
        }

        yield return new("One round later", Spreads,
            $"How many nodes have the value one round ({Phrase.FormatNumber(Interval)} s) later?", Show,
            After(Interval), Number("informed", "nodes", "floor(running / 16)"),
            "Now {informed} of {running} running nodes have it.");
        yield return new("Until all have it", Spreads,
            "How many rounds, counted from the set, does it take until all have the value?", Show, "share == 1",
            Number("rounds_to(1)", "rounds"), "Rounds: {rounds_to(1)}. Seconds: {time_to(1)}.");

        // With a constant latency, several nodes can be the last. Answers name nodes by their numbers.
        if (_run.Running - _run.Informed > 1 && _run.Cluster.NodeCount <= MaxNodesToChoose
            && _run.Cluster.Network.Latency.Spread > TimeSpan.Zero && _scenario.NodeNames.Count == 0)
        {
            yield return new("The last node", Spreads, "Which node gets the value last?", Show, "share == 1",
                "kind: node, answer: last_informed", "{last_informed} got it last, {time_to(1)} s after the set.");
        }
    }

    // One question of each kind, about the first member to which it applies.
    private IEnumerable<Step> AboutMembers() => !_scenario.Node.MembershipKind.DetectsFailures ? []
        : Enumerable.Range(0, _run.Cluster.NodeCount).SelectMany(index => AboutMember(new NodeId(index)))
            .DistinctBy(step => step.Title);

    private IEnumerable<Step> AboutMember(NodeId node)
    {
        var name = _scenario.NameOf(node);
        var dead = $"burying({node})";
        var show = ShowOf(node);
        var believers = $"Running nodes that believe {name} dead: {{{dead}}}.";
        var condition = _run.Cluster.Condition(node);
        var crashedAt = _run.Statistics.LastCrash(node) is { IsDown: true } crash ? crash.At.Seconds : (double?)null;
        var isDoubted = condition.IsPaused || _run.Beliefs.Suspecting(node) > 0;
        var state = condition.IsPaused ? $"{name} is paused, and {DescribePause(node)}" : $"{name} is running";
        return (condition, crashedAt, _run.Beliefs.BelievingDead(node)) switch
        {
            ({ HasLeft: true }, _, _) => [],
            (_, { } at, 0) => AboutCrash(node, at),
            (_, not null, var count) when count < _run.Running => [new("A verdict spreads",
                $"{name} has crashed. {believers}", $"How many nodes believe {name} dead 1 s later?", show, After(1),
                Number(dead, "nodes", "floor(running / 16)"), believers)],
            ({ IsUp: true }, _, 0) when isDoubted => [new("Alive, but in doubt", $"{state}. No node believes it dead.",
                $"Does any node believe {name} dead within the next {WaitSeconds} s?", show,
                $"{dead} > 0 || {After(WaitSeconds)}", YesIf($"{dead} > 0"), believers)],
            ({ IsUp: true }, _, > 0) => [new("A false death", $"{state}. {believers}",
                $"Does any running node believe {name} dead {WaitSeconds} s later?", show, After(WaitSeconds),
                YesIf($"{dead} > 0"), believers)],
            _ => [],
        };
    }

    // A pause can end without a further command, which decides the answer.
    private string DescribePause(NodeId node) =>
        _scenario.Commands.LastOrDefault(timed => timed.Command is PauseNode pause && pause.Node == node)
            is { Command: PauseNode { Duration: { } length }, At: var at }
            ? $"resumes in {{{Exact((at + length).Seconds)} - now}} s" : "stays paused";

    private IEnumerable<Step> AboutCrash(NodeId node, double crashSeconds)
    {
        var name = _scenario.NameOf(node);
        var sinceCrash = $"now - {Exact(crashSeconds)}";
        var first = $"detection_time({node})";
        var text = $"{name} crashed {{{sinceCrash}}} s ago. No node believes it dead yet.";

        // The timer of a suspicion is on the stage, and would give the answer away.
        if (_run.Beliefs.Suspecting(node) == 0)
        {
            yield return new("A crash", text,
                $"How many seconds after the crash does the first node believe {name} dead?", ShowOf(node),
                $"burying({node}) > 0", Number(first, "seconds", "1"), "Nobody is told about a crash. The others "
                + $"notice only that {name} is silent, and they wait, because it could be slow.");
        }

        if (_run.Running > 1)
        {
            yield return new("Until all know", text,
                $"One node will be the first to believe {name} dead. How many seconds later do all believe it?",
                ShowOf(node), $"burying({node}) == running", Number($"{sinceCrash} - {first}", "seconds", "0.3"),
                $"The first node believed it {{{first}}} s after the crash. The last one followed "
                + $"{{{sinceCrash} - {first}}} s later.");
        }
    }

    private MomentQuestion ToQuestion(Step step, string takeaway)
    {
        var file = JsonNode.Parse(ScenarioJson.Write(_scenario))!.AsObject(); // A scenario is written as an object.
        var settings = file.Where(member => member.Key is not ("gossiplab" or "engine"))
            .Select(member => $"      {member.Key}: {member.Value?.ToJsonString()}");
        string[] lines =
        [
            $"  - title: {Quote(step.Title)}",
            $"    text: {Quote($"{step.Text} No further command is given.")}",
            "    change:",
            .. settings,
            "    other_runs: false",
            $"    show: {{ {step.Show} }}",
            $"    from: {After(0)}",
            $"    until: {Quote(step.Until)}",
            Invariant($"    at_most: {Math.Ceiling(_run.Cluster.Now.Seconds) + MaxWaitSeconds}"),
            $"    ask: {{ text: {Quote(step.Question)}, {step.Answer} }}",
            $"    explain: {Quote(step.Explanation)}",
        ];
        return new MomentQuestion(step.Question, $"{HeaderWith(takeaway)}{string.Join('\n', lines)}\n");
    }

    // Show and Answer are the members of a YAML map.
    private sealed record Step(
        string Title, string Text, string Question, string Show, string Until, string Answer, string Explanation);
}
