namespace GossipLab.Teaching.Classes;

/// <summary>What the phone of one student shows besides the <see cref="ClassPage"/>.</summary>
public sealed record StudentPage
{
    /// <summary>The student's own name.</summary>
    public string Name { get; init; } = "";

    /// <summary>Whether the student has no nickname and may choose one.</summary>
    public bool CanChooseName { get; init; }

    /// <summary>The time at which everything about the student is deleted.</summary>
    public DateTimeOffset EndsAt { get; init; }

    /// <summary>The student's answers to the present question, by round; null where there is none.</summary>
    public IReadOnlyList<GivenAnswer?> Answers { get; init; } = [];

    /// <summary>The assessment of the last answer; null before the result.</summary>
    public GivenVerdict? Verdict { get; init; }

    /// <summary>The student's own run; null while they follow the teacher.</summary>
    public RunPage? Run { get; init; }

    /// <summary>What the student's node knows; null if they own none.</summary>
    public NodePage? Node { get; init; }

    /// <summary>The student's place in an exercise; otherwise null.</summary>
    public ExercisePage? Exercise { get; init; }
}

/// <summary>An answer of a student: its numbers, its words, and the label of its bar in the chart.</summary>
public sealed record GivenAnswer(IReadOnlyList<double> Values, string Text, string? Bar);

/// <summary>The assessment of an answer: its style, its sentence, and the misconception behind it, if any.</summary>
public sealed record GivenVerdict(string Mark, string Text, string? Misconception);

/// <summary>A run that a student controls.</summary>
/// <param name="Stage">The words around its stage.</param>
/// <param name="IsPlaying">Whether time runs.</param>
/// <param name="StartMs">The first moment that can be shown.</param>
/// <param name="NowMs">The moment that is shown.</param>
/// <param name="EndMs">The end of an exercise's run, or the last moment that has been played.</param>
/// <param name="Nodes">Number of nodes.</param>
/// <param name="States">A letter for each node: r runs, p is paused, d is down. Empty above 64 nodes.</param>
public sealed record RunPage(
    StagePage Stage, bool IsPlaying, double StartMs, double NowMs, double EndMs, int Nodes, string States);

/// <summary>What one node knows. It says nothing about the true state of any other node.</summary>
/// <param name="Index">The number of the node.</param>
/// <param name="State">r if it runs, p if it is paused, d if it is down. A node that is down knows nothing.</param>
public sealed record NodePage(int Index, char State)
{
    /// <summary>The value, as text because it may have 64 bits.</summary>
    public string Value { get; init; } = "";

    /// <summary>The generation of the value.</summary>
    public long Generation { get; init; }

    /// <summary>The node that sent the value; null if it was set here, or the sender was not recorded.</summary>
    public int? From { get; init; }

    /// <summary>A letter for each node: a alive, s suspect, d dead, l left, - not listed.</summary>
    public string Beliefs { get; init; } = "";

    /// <summary>What the student may do now.</summary>
    public IReadOnlyList<StudentAction> Actions { get; init; } = [];

    /// <summary>Why time does not run; empty if it does.</summary>
    public string Note { get; init; } = "";
}

/// <summary>A student's place in an exercise.</summary>
/// <param name="Seed">The seed of the student's runs.</param>
/// <param name="Done">Number of questions that the student has answered.</param>
/// <param name="Count">Number of questions.</param>
public sealed record ExercisePage(ulong Seed, int Done, int Count)
{
    /// <summary>The next question; null while it is prepared, and after the last one.</summary>
    public ExerciseTask? Task { get; init; }

    /// <summary>The student's answers with those of their runs, once the teacher has ended the exercise.</summary>
    public IReadOnlyList<ExerciseResult> Results { get; init; } = [];
}

/// <summary>A question of an exercise, with the names of the runs that answer it.</summary>
public sealed record ExerciseTask(string Title, string Text, ClassQuestion Question, IReadOnlyList<string> Runs);

/// <summary>An answer in an exercise, the answer of the student's run, and the assessment.</summary>
public sealed record ExerciseResult(string Title, string Given, string Expected, string Mark);

/// <summary>What a student can do.</summary>
public enum StudentAction
{
    /// <summary>Answers a question.</summary>
    Answer,

    /// <summary>Branches off from the moment on the projector.</summary>
    Branch,

    /// <summary>Returns to the teacher's run.</summary>
    Return,

    /// <summary>Opens a run of an exercise.</summary>
    Watch,

    /// <summary>Plays or pauses the student's own run.</summary>
    Play,

    /// <summary>Jumps to a moment of the student's own run.</summary>
    Jump,

    /// <summary>Sets a value at a node.</summary>
    Set,

    /// <summary>Crashes a node.</summary>
    Crash,

    /// <summary>Pauses a node.</summary>
    Pause,

    /// <summary>Resumes a paused node.</summary>
    Resume,

    /// <summary>Restarts a crashed node.</summary>
    Restart,

    /// <summary>Chooses a nickname, after joining without one.</summary>
    Name,

    /// <summary>Leaves the class, which deletes everything about the student.</summary>
    Leave,
}

/// <summary>An action of a student. It comes from a browser and is not trusted.</summary>
/// <param name="Action">The action.</param>
public sealed record StudentRequest(StudentAction Action)
{
    /// <summary>The key of the question that is answered.</summary>
    public string? Question { get; init; }

    /// <summary>The numbers of the answer; empty for "I don't know".</summary>
    public IReadOnlyList<double>? Values { get; init; }

    /// <summary>The node in the student's own run. In the cluster of the class it is always the student's.</summary>
    public int Node { get; init; }

    /// <summary>The value to set, the moment in ms, or the index of a run.</summary>
    public long Number { get; init; }

    /// <summary>The nickname that the student chooses.</summary>
    public string? Nickname { get; init; }

    /// <summary>Whether the action goes to the student's own run, if they have one.</summary>
    internal bool IsForOwnRun => Action is StudentAction.Play or StudentAction.Jump or StudentAction.Set
        or StudentAction.Crash or StudentAction.Pause or StudentAction.Resume or StudentAction.Restart;
}
