using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>
/// Decides what students may see now. A class asks it whenever it sends a run or a recording, not only when a student
/// opens one: what was harmless in the last step can give away the answer of this one.
/// </summary>
/// <param name="saved">The class.</param>
internal readonly struct StudentAccess(SavedClass saved)
{
    /// <summary>Whether students may open, watch and take home a branch of the teacher's run.</summary>
    public bool ShowsBranches => saved.Content.Kind is not (ActivityKind.Nodes or ActivityKind.Exercise) && !IsAsking;

    /// <summary>The teacher's lab as the text of a saved lab; null if there is none, or it is secret.</summary>
    public string? LabRun => IsAskingAboutRun ? null : saved.LabRun;

    /// <summary>The cluster of the students. It is secret while each of them is to see only their own node.</summary>
    public string? NodeRun => IsAskingAboutRun || saved.Content.Kind == ActivityKind.Nodes ? null : saved.NodeRun;

    private bool IsAsking => saved.Content.Kind == ActivityKind.Lesson
        && !(PhaseOf(ClassPoll.KeyOf(saved.Content.Slug, saved.Content.Step)) >= ClassPhase.Running);

    // A question about a moment is answered by the run that it was taken from.
    private bool IsAskingAboutRun => IsAsking && saved.Content.Question is not null;

    /// <summary>Returns whether the class has seen the result of a step, and is not about to predict it.</summary>
    public bool ShowsResult(Lesson lesson, int step)
    {
        var isPredicting = saved.Content.Kind == ActivityKind.Lesson && saved.Content.Slug == lesson.Slug;
        return PhaseOf(ClassPoll.KeyOf(lesson.Slug, step)) == ClassPhase.Result
            || (!isPredicting && PhaseOf(ClassPoll.ExerciseKeyOf(lesson)) == ClassPhase.Result);
    }

    private ClassPhase? PhaseOf(string key) => saved.Polls.GetValueOrDefault(key)?.Phase;
}
