using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;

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

    /// <summary>
    /// Returns the current branch of a lab from its point of view, to its end and at least 10 s past its last command.
    /// </summary>
    public static RecordingPlan Of(LabView view) => Of(view.Scenario, view.Timeline.Branch.Edge, view.Lens);

    /// <summary>Returns a run without its branches, up to a moment and at least 10 s past its last command.</summary>
    /// <param name="run">The run.</param>
    /// <param name="edge">The moment up to which it was played.</param>
    /// <param name="lens">The node whose view is shown. Default: the actual state.</param>
    public static RecordingPlan Of(Scenario run, Instant edge, NodeId? lens = null)
    {
        var scenario = run with { Branches = [] };
        var last = (scenario.Commands is [.., var command] ? command.At : Instant.Zero) + AfterLastCommand;
        var end = edge > last ? edge : last;
        var title = ScenarioLibrary.All.FirstOrDefault(entry => entry.Name == scenario.Name)?.Title ?? scenario.Name;
        var text = FormattableString.Invariant($"{Quantity.Of(scenario.Nodes, "node")}, seed {scenario.Seed}.");
        var scene = new Scene(scenario) { Start = Instant.Zero, End = end, Lens = lens };
        return new(scenario.Name, title, [new RecordingPart(title, text, scene)]);
    }

    /// <summary>Returns a story, or a lesson with its answers. Each run of a step is a part.</summary>
    /// <param name="lesson">The lesson or story.</param>
    /// <param name="choices">The <see cref="Course.Choices"/> of a story's reader; empty for the suggested run.</param>
    /// <param name="steps">The indexes of the steps to include; null for all.</param>
    /// <param name="shown">The reader's position. Its variation or seed replaces the run of its step.</param>
    public static RecordingPlan Of(
        Lesson lesson, string choices = "", IReadOnlyCollection<int>? steps = null, CoursePosition? shown = null) =>
        new(lesson.Slug, lesson.Title, SlidesOf(lesson, choices, steps, shown).Select(RecordingPart.Of))
        {
            KeyPoint = steps is null || steps.Count == lesson.StepCount ? lesson.Takeaway : "",
        };

    // Presses "next" through each step, and returns the slide at the end of each scene.
    private static IEnumerable<Slide> SlidesOf(
        Lesson lesson, string choices, IReadOnlyCollection<int>? steps, CoursePosition? shown)
    {
        var course = Course.Of(lesson);
        var cursor = new CourseCursor(course);
        course.Choices = choices;
        foreach (var step in (steps ?? Enumerable.Range(0, lesson.StepCount)).Where(step => !course.IsLeftOut(step)))
        {
            var own = shown?.Step == step ? shown : null;
            var position = new CoursePosition(step) { Variation = own?.Variation, Seed = own?.Seed };
            cursor.Apply(new CourseRequest.GoTo(position));
            while (cursor.Describe().Next is { Kind: not SlideActionKind.NextStep } next)
            {
                cursor.Apply(new CourseRequest.Next(next.Id));
                cursor.Note(cursor.Scene, hasEnded: true);
                yield return cursor.Describe();
            }
        }
    }
}

/// <summary>A part of a recording: a text and a span of a run.</summary>
/// <param name="Title">The heading of the part.</param>
/// <param name="Text">The text beside the stage.</param>
/// <param name="Scene">The run, the span of it that is shown, and the pace.</param>
public sealed record RecordingPart(string Title, string Text, Scene Scene)
{
    /// <summary>The text that appears at the end of the part; empty for none.</summary>
    public string Result { get; init; } = "";

    /// <summary>Number of places on the stage if nodes will be added; otherwise 0.</summary>
    public int Places { get; init; }

    /// <summary>Whether the part is a further run of the step of the previous part.</summary>
    public bool ContinuesStep { get; init; }

    /// <summary>Returns the part for a slide at the end of its scene.</summary>
    internal static RecordingPart Of(Slide slide)
    {
        var title = slide.SceneLabel.Length > 0 ? $"{slide.Title} · {slide.SceneLabel}" : slide.Title;
        var answer = slide.Answer.Length > 0 ? $"{slide.AnswerLabel}: {slide.Answer.TrimEnd('.')}. " : "";
        var scene = slide.Scene!; // A simulated step that has begun has a scene.
        return new RecordingPart(title, $"{slide.Text} {slide.Question}".TrimEnd(), scene)
        {
            Result = answer + slide.Result,
            Places = slide.Places,
            ContinuesStep = slide.SceneIndex > 0,
        };
    }
}
