using System.Text.Json.Serialization;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// Everything about a class that outlasts a restart. Only its <see cref="LiveClass"/> changes it. What JSON ignores has
/// lines of its own in the <see cref="ClassJournal"/>.
/// </summary>
/// <param name="Code">The first code of the class, which names its file.</param>
/// <param name="Teacher">The id of the visitor who teaches.</param>
/// <param name="EndsAt">The time at which the class is deleted.</param>
internal sealed record SavedClass(string Code, string Teacher, DateTimeOffset EndsAt)
{
    /// <summary>The codes that the class was given later. Only the last one lets students join.</summary>
    public IReadOnlyList<string> NewCodes { get; set; } = [];

    public ClassSettings Settings { get; set; } = new();

    public ClassContent Content { get; set; } = new(ActivityKind.Nodes);

    /// <summary>The activities that the class has left, each where it was.</summary>
    public List<ClassContent> Earlier { get; init; } = [];

    /// <summary>Number of students who have ever joined.</summary>
    public int Joined { get; set; }

    [JsonIgnore]
    public List<Student> Students { get; init; } = [];

    /// <summary>How far each question has got, by the key of its step.</summary>
    public Dictionary<string, ClassPoll> Polls { get; init; } = [];

    /// <summary>The lab that the teacher brought, as the text of a saved lab.</summary>
    [JsonIgnore]
    public string? LabRun { get; set; }

    /// <summary>The cluster of the students, as the text of a saved lab.</summary>
    [JsonIgnore]
    public string? NodeRun { get; set; }

    /// <summary>The numbers of the students who own its nodes, by node.</summary>
    public List<int> NodeOwners { get; init; } = [];

    /// <summary>The number of the student whose branch is projected.</summary>
    public int? Projected { get; set; }
}

/// <summary>What the teacher has decided for a class.</summary>
public sealed record ClassSettings
{
    /// <summary>Whether phones reach the class through the port for the local network. Default false.</summary>
    public bool IsOnNetwork { get; init; }

    /// <summary>Whether nobody else can join. Default false.</summary>
    public bool IsLocked { get; init; }

    /// <summary>
    /// Whether many students share one IP address, so that the limits per address do not apply. Default false.
    /// </summary>
    public bool SharesAddress { get; init; }

    /// <summary>Whether screens show numbers instead of nicknames. Default false.</summary>
    public bool HidesNicknames { get; init; }

    /// <summary>What students may do with their nodes. Default: nothing.</summary>
    public NodePermissions Allowed { get; init; }
}

/// <summary>What students may do with their nodes.</summary>
[Flags]
public enum NodePermissions
{
    /// <summary>Only watch.</summary>
    None = 0,

    /// <summary>Set a value.</summary>
    Set = 1,

    /// <summary>Crash the node.</summary>
    Crash = 2,

    /// <summary>Pause the node. A paused node can always be resumed.</summary>
    Pause = 4,

    /// <summary>Restart a crashed node.</summary>
    Restart = 8,
}

/// <summary>The things that a class can do.</summary>
public enum ActivityKind
{
    /// <summary>Follow a story.</summary>
    Story,

    /// <summary>Predict the runs of a lesson together.</summary>
    Lesson,

    /// <summary>Answer the questions of a lesson, each student for a seed of their own.</summary>
    Exercise,

    /// <summary>Follow a lab of the teacher.</summary>
    Lab,

    /// <summary>Be the nodes of a cluster.</summary>
    Nodes,
}

/// <summary>What a class does at present.</summary>
/// <param name="Kind">The activity.</param>
/// <param name="Slug">The slug of its lesson or story; empty if it has none.</param>
/// <param name="Step">The index of the step, from 0.</param>
public sealed record ClassContent(ActivityKind Kind, string Slug = "", int Step = 0)
{
    /// <summary>The nodes and optional steps that were chosen in a story.</summary>
    public string Choices { get; init; } = "";

    /// <summary>Whether the step of a story has been carried out.</summary>
    public bool HasActed { get; init; }

    /// <summary>The file of an imported lesson, which the server forgets at a restart; otherwise null.</summary>
    public string? File { get; init; }

    /// <summary>The question, if the lesson is a <see cref="MomentQuestion"/>; otherwise null.</summary>
    public string? Question { get; init; }

    /// <summary>Returns whether another content is the same activity, at any step.</summary>
    public bool IsSameAs(ClassContent other) => (Kind, Slug) == (other.Kind, other.Slug);

    /// <summary>Returns a step of a lesson or story.</summary>
    public static ClassContent Of(Lesson lesson, int step = 0) =>
        new(lesson.Story is null ? ActivityKind.Lesson : ActivityKind.Story, lesson.Slug, step)
        {
            File = lesson.Slug.StartsWith(ImportedLessons.Prefix, StringComparison.Ordinal) ? lesson.File : null,
        };
}

/// <summary>The phases of a step in a class.</summary>
public enum ClassPhase
{
    /// <summary>Nothing has happened yet, or the activity has no phases.</summary>
    Waiting,

    /// <summary>Students answer.</summary>
    Asking,

    /// <summary>The answers are shown, but not the result.</summary>
    Answers,

    /// <summary>The run is on its way to the result.</summary>
    Running,

    /// <summary>The result is shown.</summary>
    Result,
}

/// <summary>How far a question has got.</summary>
/// <param name="Phase">The phase.</param>
/// <param name="Round">1, or 2 after the teacher has asked again.</param>
internal sealed record ClassPoll(ClassPhase Phase = ClassPhase.Asking, int Round = 1)
{
    public static string KeyOf(string slug, int step) => FormattableString.Invariant($"{slug}/{step + 1}");

    public static string ExerciseKeyOf(Lesson lesson) => $"{lesson.Slug}/exercise";
}

/// <summary>A student of a class.</summary>
/// <param name="Number">The position in the order of joining, from 1.</param>
/// <param name="Nickname">The nickname; empty for none.</param>
/// <param name="TokenHash">The SHA-256 hash of the secret that the student's browser keeps.</param>
internal sealed record Student(int Number, string Nickname, string TokenHash)
{
    public string Nickname { get; set; } = Nickname;

    public List<StudentAnswer> Answers { get; init; } = [];

    /// <summary>The student's last branch, as the text of a saved lab.</summary>
    public string? Branch { get; set; }

    /// <summary>Whether the student looks at that branch instead of the teacher's run.</summary>
    public bool IsAway { get; set; }

    public StudentAnswer? Find(string lesson, int step, int round) =>
        Answers.Find(answer => answer.Step == step && answer.Round == round && answer.Lesson == lesson);

    /// <summary>Stores an answer in place of an earlier one to the same question.</summary>
    public void Keep(StudentAnswer answer)
    {
        Answers.RemoveAll(
            other => (other.Lesson, other.Step, other.Round) == (answer.Lesson, answer.Step, answer.Round));
        Answers.Add(answer);
    }
}

/// <summary>An answer of a student.</summary>
/// <param name="Lesson">The slug of the lesson.</param>
/// <param name="Step">The index of the step, from 0.</param>
/// <param name="Round">The round of a prediction, from 1; 0 in an exercise.</param>
/// <param name="Seed">The seed of the run that answers the question.</param>
/// <param name="Values">The numbers of the answer; empty for "I don't know".</param>
/// <param name="Text">The answer in words.</param>
internal sealed record StudentAnswer(
    string Lesson, int Step, int Round, ulong Seed, IReadOnlyList<double> Values, string Text)
{
    /// <summary>The answer of the run in words; empty until it is known.</summary>
    public string Expected { get; set; } = "";

    /// <summary>The assessment: right, close, wrong, or empty for none.</summary>
    public string Mark { get; set; } = "";
}
