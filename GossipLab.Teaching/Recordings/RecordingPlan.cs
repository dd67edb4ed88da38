using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Teaching.Recordings;

/// <summary>What a recording shows: a run, or the steps of a story or lesson.</summary>
/// <param name="Name">The name of the file, without an ending.</param>
/// <param name="Title">The heading of the recording.</param>
/// <param name="Parts">The parts, at least one. Enumerating them may simulate runs.</param>
public sealed record RecordingPlan(string Name, string Title, IEnumerable<RecordingPart> Parts)
{
    // A run that has hardly begun still shows what its last command leads to.
    private static readonly TimeSpan AfterLastCommand = TimeSpan.FromSeconds(10);

    /// <summary>The summary that follows the last part; empty for none.</summary>
    public string KeyPoint { get; init; } = "";

    /// <summary>Returns the current branch of a lab, to its end and at least 10 s past its last command.</summary>
    public static RecordingPlan Of(LabView view) => Of(view.Scenario, view.Timeline.Branch.Edge);

    /// <summary>Returns a run without its branches, up to a moment and at least 10 s past its last command.</summary>
    public static RecordingPlan Of(Scenario run, Instant edge)
    {
        var scenario = run with { Branches = [] };
        var last = (scenario.Commands is [.., var command] ? command.At : Instant.Zero) + AfterLastCommand;
        var end = edge > last ? edge : last;
        var title = ScenarioLibrary.All.FirstOrDefault(entry => entry.Name == scenario.Name)?.Title ?? scenario.Name;
        var text = FormattableString.Invariant($"{Quantity.Of(scenario.Nodes, "node")}, seed {scenario.Seed}.");
        return new(scenario.Name, title,
            [new RecordingPart(title, text, new LessonScene(scenario, Instant.Zero, end, Pace.Watchable))]);
    }

    /// <summary>Returns a story with its suggested nodes, or a lesson with its answers.</summary>
    /// <param name="lesson">The lesson or story.</param>
    /// <param name="steps">The indexes of the steps of a lesson to include; null for all.</param>
    public static RecordingPlan Of(Lesson lesson, IReadOnlyCollection<int>? steps = null) => new(
        lesson.Slug, lesson.Title, lesson.Story is { } story ? PartsOf(story)
            : lesson.Steps.Where((_, index) => steps?.Contains(index) ?? true).Select(PartOf))
    {
        KeyPoint = steps is null || steps.Count == lesson.Steps.Count ? lesson.Takeaway : "",
    };

    private static IEnumerable<RecordingPart> PartsOf(Story story)
    {
        var (run, before) = (new StoryRun(), StoryState.Empty);
        foreach (var step in story.Steps.Where(step => !step.IsOptional))
        {
            var scene = run.Play(step, step.SuggestedNode);
            var text = (step.SuggestedNode is { } node ? before with { Node = node } : before).Fill(step.Text);
            before = scene.Outcome.State;
            yield return new RecordingPart(
                step.Title, text, new LessonScene(scene.Scenario, scene.Start, scene.End, Pace.Watchable))
            {
                Result = before.Fill(step.Result),
                Places = step.Chapter == 0 ? story.Places : 0,
            };
        }
    }

    private static RecordingPart PartOf(LessonStep step)
    {
        var attempt = new LessonAttempt(step, step.Scenario);
        attempt.Play(null);
        return new RecordingPart(step.Title, $"{attempt.Text} {attempt.QuestionText}", attempt.OwnScene)
        {
            Result = $"{LessonText.ThisRun}: {attempt.AnswerText.TrimEnd('.')}. {attempt.Explanation}",
            Subject = step.View.Subject,
        };
    }
}

/// <summary>A part of a recording: a text and a span of a run.</summary>
/// <param name="Title">The heading of the part.</param>
/// <param name="Text">The text beside the stage.</param>
/// <param name="Scene">The run, the span of it that is shown, and the pace.</param>
public sealed record RecordingPart(string Title, string Text, LessonScene Scene)
{
    /// <summary>The text that appears at the end of the part; empty for none.</summary>
    public string Result { get; init; } = "";

    /// <summary>What the stage is about; null if the subject follows the commands.</summary>
    public StageSubject? Subject { get; init; }

    /// <summary>Number of places on the stage if nodes will be added; otherwise 0.</summary>
    public int Places { get; init; }
}
