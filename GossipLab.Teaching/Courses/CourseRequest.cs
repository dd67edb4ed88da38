using GossipLab.Core.Protocol;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Courses;

/// <summary>A request to the player of a lesson or story. One that does not fit the slide has no effect.</summary>
public abstract record CourseRequest
{
    /// <summary>Shows a step. Earlier steps of a story that were not carried out count as done.</summary>
    public sealed record GoTo(CoursePosition Position) : CourseRequest;

    /// <summary>Does what <see cref="Slide.Next"/> says, unless the course has gone on in the meantime.</summary>
    /// <param name="ActionId">The <see cref="SlideAction.Id"/> that the sender saw.</param>
    public sealed record Next(string ActionId) : CourseRequest;

    /// <summary>Returns to the start of the step. From there it goes to the previous step.</summary>
    public sealed record Back : CourseRequest;

    /// <summary>Answers the question of a waiting step, and plays its runs.</summary>
    /// <param name="Prediction">The answer; null for "I don't know".</param>
    public sealed record Answer(LessonAnswer? Prediction) : CourseRequest;

    /// <summary>Makes a waiting step be about a node, if the reader may select one and the node exists.</summary>
    public sealed record Choose(NodeId Node) : CourseRequest;

    /// <summary>Shows one of the runs of the step. It plays unless the step waits.</summary>
    /// <param name="Index">The index in <see cref="Slide.SceneNames"/>; it is limited to the existing ones.</param>
    public sealed record ChooseScene(int Index) : CourseRequest;

    /// <summary>Starts a waiting step. Otherwise pauses the run or plays it; at its end, plays it again.</summary>
    public sealed record Toggle : CourseRequest;

    /// <summary>Jumps to the end of the last run of a step that has begun.</summary>
    public sealed record Skip : CourseRequest;

    /// <summary>Asks the question of a step that is done again, for a run with another seed.</summary>
    public sealed record TryAgain : CourseRequest;
}

/// <summary>A place in a lesson or story, as addresses and class files keep it.</summary>
/// <param name="Step">The index of the step, from 0. It is limited to the existing ones.</param>
public sealed record CoursePosition(int Step)
{
    /// <summary>The <see cref="Course.Choices"/> of the reader; null to keep the present ones.</summary>
    public string? Choices { get; init; }

    /// <summary>The index of the variation of a lesson step; null for the step's own run.</summary>
    public int? Variation { get; init; }

    /// <summary>The seed of the runs of a lesson step; null for that of its file. A variation keeps its own.</summary>
    public ulong? Seed { get; init; }

    /// <summary>Whether the step has begun. Going to such a position shows the result of the step.</summary>
    public bool HasBegun { get; init; }

    /// <summary>Whether the step waits although it has no button, as in a frame that nobody looks at yet.</summary>
    public bool Waits { get; init; }
}
