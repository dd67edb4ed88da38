using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Teaching.Courses;

/// <summary>The phases of a step of a lesson or story.</summary>
public enum SlidePhase
{
    /// <summary>Earlier steps are being carried out on real nodes.</summary>
    Preparing,

    /// <summary>The step waits for an answer or for its button.</summary>
    Waiting,

    /// <summary>The step has begun, and the stage has not shown its end yet.</summary>
    Running,

    /// <summary>The stage has shown the end of the step. It stays done when the run is rewound.</summary>
    Done,

    /// <summary>The goal of this step of a story, or of an earlier one, was not reached.</summary>
    Failed,
}

/// <summary>The ways to go on.</summary>
public enum SlideActionKind
{
    /// <summary>Starts the waiting step.</summary>
    Begin,

    /// <summary>Jumps to the end of the run on the stage.</summary>
    SkipScene,

    /// <summary>Plays the next run of the step.</summary>
    NextScene,

    /// <summary>Shows the next step.</summary>
    NextStep,
}

/// <summary>What "next" does on a slide.</summary>
/// <param name="Kind">The action.</param>
/// <param name="Id">Names the action and the place in the course, so that it is carried out only once.</param>
/// <param name="Label">The text of its button.</param>
public sealed record SlideAction(SlideActionKind Kind, string Id, string Label);

/// <summary>A text or number with its label.</summary>
public sealed record LabeledText(string Label, string Text);

/// <summary>
/// What a lesson or story shows at one moment; immutable. The own screen, the presenter, the class, an embedded frame
/// and a recording each display a part of it.
/// </summary>
/// <param name="Lesson">The lesson or story.</param>
/// <param name="Position">The step, with the choices that lead to it.</param>
/// <param name="Phase">The phase of the step.</param>
public sealed record Slide(Lesson Lesson, CoursePosition Position, SlidePhase Phase)
{
    /// <summary>The index of the step, from 0.</summary>
    public int Index => Position.Step;

    /// <summary>Whether no step follows.</summary>
    public bool IsLast => Index + 1 == Lesson.StepCount;

    /// <summary>The index of the chapter, from 0. Each step of a lesson is a chapter.</summary>
    public int Chapter { get; init; }

    /// <summary>The title of the step, with that of its variation.</summary>
    public string Title { get; init; } = "";

    /// <summary>The introduction of the step.</summary>
    public string Text { get; init; } = "";

    /// <summary>The text of the question; empty in a story.</summary>
    public string Question { get; init; } = "";

    /// <summary>The sentences to choose from or to put in order; empty for other questions.</summary>
    public IReadOnlyList<string> Options { get; init; } = [];

    /// <summary>The curves of a question about a curve, as far as the stage has shown them; otherwise null.</summary>
    public LessonCurvePlot? Plot { get; init; }

    /// <inheritdoc cref="LessonAttempt.AnswerLabel"/>
    public string AnswerLabel => Attempt?.AnswerLabel ?? LessonText.ThisRun;

    /// <summary>The answer of this run in words; empty until the step is done, and in a story.</summary>
    public string Answer { get; init; } = "";

    /// <summary>The answers of runs with other seeds in words; empty until the step is done, and in a story.</summary>
    public string OtherAnswers { get; init; } = "";

    /// <summary>The explanation, the result or the failure of the step; empty until it has ended.</summary>
    public string Result { get; init; } = "";

    /// <summary>The same as <see cref="Result"/> with bars, if the step compares clusters; otherwise null.</summary>
    public StoryChart? Chart { get; init; }

    /// <summary>The summary to remember; empty until the last step is done.</summary>
    public string KeyPoint => Phase == SlidePhase.Done && IsLast ? Lesson.Takeaway : "";

    /// <summary>The run on the stage; null before the first node has started, and for real processes.</summary>
    public Scene? Scene { get; init; }

    /// <summary>The names of the runs if the step compares several; otherwise empty.</summary>
    public IReadOnlyList<string> SceneNames { get; init; } = [];

    /// <summary>The index of <see cref="Scene"/> in <see cref="SceneNames"/>.</summary>
    public int SceneIndex { get; init; }

    /// <summary>Says which of several runs is on the stage; empty if the step has only one.</summary>
    public string SceneLabel => SceneNames.Count > 0 ? LessonText.SceneLabel(SceneNames[SceneIndex]) : "";

    /// <summary>
    /// Whether the run may be played and rewound now. An open question must not be given away, and a step that only
    /// gives a command has nothing to play.
    /// </summary>
    public bool HasTimeline =>
        Scene?.Length > TimeSpan.FromMilliseconds(1) && (Attempt is null || Phase != SlidePhase.Waiting);

    /// <summary>Whether the stage shows the end of <see cref="Scene"/>.</summary>
    public bool HasSceneEnded { get; init; }

    /// <summary>The numbers that the step is about, at the moment on the stage; a dash for an undefined one.</summary>
    public IReadOnlyList<LabeledText> Counters { get; init; } = [];

    /// <summary>Number of places on the stage if nodes will be added; otherwise 0.</summary>
    public int Places { get; init; }

    /// <summary>The node that the step is about, while the reader may select another one; otherwise null.</summary>
    public NodeId? Chosen { get; init; }

    /// <summary>What "next" does; null at the end, and while real processes are on their way.</summary>
    public SlideAction? Next { get; init; }

    /// <summary>The work on the question, to take and to judge an answer; null in a story.</summary>
    public LessonAttempt? Attempt { get; init; }

    /// <summary>The commands and the states of the step of a story; null in a lesson.</summary>
    public StoryAction? Story { get; init; }
}
