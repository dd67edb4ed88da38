using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>What the teacher's screen shows of a class; immutable. Only <see cref="Page"/> is sent to phones.</summary>
/// <param name="Page">What the projector and all phones show.</param>
public sealed record ClassView(ClassPage Page)
{
    /// <summary>What the class does.</summary>
    public ClassContent Content { get; init; } = new(ActivityKind.Nodes);

    /// <summary>The activities that the class has left, each where it was.</summary>
    public IReadOnlyList<ClassContent> Earlier { get; init; } = [];

    /// <summary>The latest questions about moments, at most as many as a file can have, oldest first.</summary>
    public IReadOnlyList<ClassContent> Questions =>
    [
        .. Earlier.Where(one => !one.IsSameAs(Content)).Append(Content).Where(one => one.Question is not null)
            .TakeLast(MomentQuestions.MaxCount),
    ];

    /// <summary>What the teacher has decided.</summary>
    public ClassSettings Settings { get; init; } = new();

    /// <summary>The titles of the steps; empty if the activity has none.</summary>
    public IReadOnlyList<string> Steps { get; init; } = [];

    /// <summary>The button that goes on within the step; null if there is nothing left to do.</summary>
    public ClassAction? Action { get; init; }

    /// <summary>Whether the question can be asked a second time.</summary>
    public bool CanAskAgain { get; init; }

    /// <summary>The node that the teacher may replace by another one; null if there is no choice.</summary>
    public int? Chosen { get; init; }

    /// <summary>The lab on the projector; null if there is no stage.</summary>
    public Lab? Lab { get; init; }

    /// <summary>The step of the lesson or story on the projector; null for other activities.</summary>
    public Slide? Slide { get; init; }

    /// <summary>Number of students who have answered the present question, or finished the exercise.</summary>
    public int Answered { get; init; }

    /// <summary>The curves that the students drew, by round.</summary>
    public IReadOnlyList<IReadOnlyList<IReadOnlyList<double>>> Curves { get; init; } = [];

    /// <summary>Number of students who chose each node in the last round.</summary>
    public IReadOnlyDictionary<int, int> Votes { get; init; } = new Dictionary<int, int>();

    /// <summary>The progress of an exercise, by step.</summary>
    public IReadOnlyList<ExerciseRow> Exercise { get; init; } = [];

    /// <summary>The students, in the order of joining.</summary>
    public IReadOnlyList<StudentRow> Students { get; init; } = [];

    /// <summary>The student whose branch is projected; null for the teacher's run.</summary>
    public StudentRow? Projected { get; init; }

    /// <summary>Whether the teacher has brought a lab into the class.</summary>
    public bool HasLabRun { get; init; }

    /// <summary>What has happened that the teacher has not dismissed yet, oldest first.</summary>
    public IReadOnlyList<ClassNotice> Notices { get; init; } = [];

    /// <summary>A problem that the teacher should know of; null if there is none.</summary>
    public string? Problem { get; init; }
}

/// <summary>What the teacher's main button does.</summary>
/// <param name="Id">Names the action and the state that it is meant for, so that it is carried out only once.</param>
/// <param name="Label">The text of the button.</param>
public sealed record ClassAction(string Id, string Label);

/// <summary>A student as the teacher sees them.</summary>
/// <param name="Number">The position in the order of joining, from 1.</param>
/// <param name="Name">The nickname, or the number if there is none or nicknames are hidden.</param>
/// <param name="IsConnected">Whether a page of the student is connected.</param>
/// <param name="IsAway">Whether the student is in a branch.</param>
/// <param name="HasBranch">Whether the student has a branch that can be projected.</param>
public sealed record StudentRow(int Number, string Name, bool IsConnected, bool IsAway, bool HasBranch);

/// <summary>A question of an exercise, and the numbers of its answers.</summary>
/// <param name="Title">The title of the question.</param>
/// <param name="Answered">All answers.</param>
/// <param name="Right">The right and the close ones; null before the end.</param>
/// <param name="Unknown">The answers "I don't know".</param>
public sealed record ExerciseRow(string Title, int Answered, int? Right, int Unknown);

/// <summary>What all phones show. It never has a result before the projector does.</summary>
/// <param name="Kind">The activity.</param>
/// <param name="Place">The name of the lesson and the number of the step.</param>
/// <param name="Title">The heading.</param>
/// <param name="Text">The text below it.</param>
public sealed record ClassPage(ActivityKind Kind, string Place, string Title, string Text)
{
    /// <summary>The phase of the step.</summary>
    public ClassPhase Phase { get; init; }

    /// <summary>The question; null if there is none.</summary>
    public ClassQuestion? Question { get; init; }

    /// <summary>The answers of the class; null while they are hidden.</summary>
    public AnswerChart? Chart { get; init; }

    /// <summary>The answer of the run and of runs with other seeds, as pairs of label and text.</summary>
    public IReadOnlyList<LabeledText> Facts { get; init; } = [];

    /// <summary>The result of a step or its explanation; empty before it.</summary>
    public string Result { get; init; } = "";

    /// <summary>The summary after the last step; otherwise empty.</summary>
    public string KeyPoint { get; init; } = "";

    /// <summary>The stage that phones show; null for none.</summary>
    public StagePage? Stage { get; init; }

    /// <summary>Whether students may branch off now.</summary>
    public bool CanBranch { get; init; }

    /// <summary>The names of the nodes that students own; otherwise empty.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];
}

/// <summary>The words around a stage.</summary>
/// <param name="Id">Changes when the frames come from another lab.</param>
/// <param name="Sentence">The sentence of the narrator.</param>
public sealed record StagePage(string Id, PlainSentence Sentence)
{
    /// <summary>The numbers that a step is about.</summary>
    public IReadOnlyList<LabeledText> Counters { get; init; } = [];

    /// <summary>Number of places if nodes will be added; otherwise 0.</summary>
    public int Places { get; init; }

    /// <summary>Says whose run it is, or which of several; empty if that is clear.</summary>
    public string Note { get; init; } = "";

    internal static StagePage Of(Lab lab) => new(lab.WatchId, PlainSentence.Of(lab.View.Sentence));

    internal static StagePage Of(Lab lab, Slide slide) =>
        Of(lab) with { Counters = slide.Counters, Places = slide.Places, Note = slide.SceneLabel };

    // A caption or a counter can state the answer that is graded.
    internal static StagePage OfExercise(Lab lab, Slide slide) =>
        new(lab.WatchId, new PlainSentence([], ClassText.FindAnswer)) { Note = slide.SceneLabel };
}
