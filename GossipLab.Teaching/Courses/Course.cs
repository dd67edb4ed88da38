using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Courses;

/// <summary>
/// The steps of a lesson or story for one reader. It knows the texts and runs of the step that is open. A
/// <see cref="CourseCursor"/> decides which step that is and when it begins.
/// </summary>
/// <param name="lesson">The lesson or story.</param>
public abstract class Course(Lesson lesson)
{
    /// <summary>The lesson or story.</summary>
    public Lesson Lesson => lesson;

    /// <summary>
    /// What the reader of a story chose: <c>7,8n0</c> means that the optional step 7 was taken, and that step 8 is
    /// about n0. Empty for the suggested run. The setter ignores parts that do not fit the story.
    /// </summary>
    public virtual string Choices
    {
        get => "";
        set { }
    }

    /// <summary>The real processes on the stage; null if the steps are simulated, or none has started.</summary>
    public virtual IClusterSession? Cluster => null;

    /// <summary>The pages that show the course. They are notified when it changes without a request.</summary>
    protected internal ViewSubscribers Subscribers { get; } = new();

    /// <summary>The label of the button that begins the open step; null if it begins by itself.</summary>
    protected internal abstract string? Button { get; }

    /// <summary>The names of the runs of the open step if it has several; otherwise empty.</summary>
    protected internal virtual IReadOnlyList<string> SceneNames => [];

    /// <summary>The run whose end the stage shows while the open step waits; null to show its own start.</summary>
    protected internal virtual Scene? Previous => null;

    /// <summary>Returns the simulated course of a lesson or story.</summary>
    /// <param name="lesson">The lesson or story.</param>
    /// <param name="options">How a lesson is played; null for the defaults.</param>
    public static Course Of(Lesson lesson, LessonOptions? options = null) =>
        lesson.Story is null ? new LessonCourse(lesson, options ?? new()) : new SimulatedStory(lesson);

    /// <summary>Returns whether a step is optional and the reader has not taken it.</summary>
    /// <param name="index">The index of the step, from 0.</param>
    public virtual bool IsLeftOut(int index) => false;

    /// <summary>Prepares a step, which has not begun then.</summary>
    /// <param name="position">An existing step, with its variation or seed.</param>
    protected internal abstract void Open(CoursePosition position);

    /// <summary>Returns the seed with which the open step is tried again; null if it has only one run.</summary>
    protected internal virtual ulong? FindNextSeed() => null;

    /// <summary>Begins the open step.</summary>
    /// <param name="prediction">The answer to its question; null for none.</param>
    protected internal abstract void Begin(LessonAnswer? prediction);

    /// <summary>Returns a run of the open step; null if it has none to show now.</summary>
    protected internal abstract Scene? SceneAt(int index);

    /// <summary>Makes the open step be about a node, if that is possible.</summary>
    protected internal virtual void Choose(NodeId node)
    {
    }

    /// <summary>Returns the phase of the open step.</summary>
    /// <param name="shown">The phase as far as the stage tells it: waiting, running or done.</param>
    protected internal virtual SlidePhase PhaseOf(SlidePhase shown) => shown;

    /// <summary>Adds the texts of the open step to a slide that has its position, phase and scene.</summary>
    protected internal abstract Slide Describe(Slide slide);
}
