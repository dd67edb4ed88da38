using System.Diagnostics;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Lessons;

/// <summary>The part of a form in which a learner answers a question. There is one component for each kind.</summary>
public abstract class AnswerField : ComponentBase
{
    /// <summary>The learner's work on the step.</summary>
    [Parameter, EditorRequired]
    public LessonAttempt Attempt { get; set; } = null!;

    /// <summary>The lab beside the question, in which a node can be selected.</summary>
    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>The learner's answer; null if there is no valid answer.</summary>
    public abstract LessonAnswer? Answer { get; }

    /// <summary>Returns the component in which learners answer a question.</summary>
    public static Type TypeFor(LessonQuestion question) => question switch
    {
        NumberQuestion => typeof(GuessField),
        ChoiceQuestion => typeof(ChoiceField),
        NodeQuestion => typeof(NodeField),
        OrderQuestion => typeof(OrderField),
        CurveQuestion => typeof(CurveField),
        _ => throw new UnreachableException($"{question.GetType().Name} has no field"),
    };
}
