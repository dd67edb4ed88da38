using System.Globalization;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>A printable lesson: the questions on the first pages, the answers on separate pages after them.</summary>
public sealed partial class LessonHandout(IJSRuntime js)
{
    private IReadOnlyList<HandoutStep> _steps = [];

    [Parameter, EditorRequired]
    public Lesson Lesson { get; set; } = null!;

    /// <summary>The answer of each step; null while the runs are played.</summary>
    [Parameter]
    public IReadOnlyList<HandoutAnswer>? Answers { get; set; }

    protected override void OnParametersSet()
    {
        if (_steps.Count == 0)
        {
            _steps = [.. Lesson.Steps.Select(Ask)];
        }
    }

    private static HandoutStep Ask(LessonStep step)
    {
        var attempt = new LessonAttempt(step, step.Scenario);
        return new HandoutStep(step.Title, attempt.Text, attempt.QuestionText, step.Question.Unit,
            [.. step.Question.Options.Select((_, option) => attempt.OptionText(option))], attempt.Plot);
    }

    private Task PrintAsync() =>
        js.CallModuleAsync("./js/lab/print.mjs", "print");

    private sealed record HandoutStep(
        string Title, string Text, string Question, string Unit, IReadOnlyList<string> Options, LessonCurvePlot? Plot);
}

/// <summary>The result of a step's run, for the printed handout.</summary>
/// <param name="Seed">The seed of the run.</param>
/// <param name="Answer">The answer in words.</param>
/// <param name="Explanation">The explanation of the answer.</param>
public sealed record HandoutAnswer(string Seed, string Answer, string Explanation)
{
    /// <summary>Plays the run of a step and returns its answer.</summary>
    internal static HandoutAnswer Of(LessonStep step)
    {
        var attempt = new LessonAttempt(step, step.Scenario);
        attempt.Play(null);
        return new HandoutAnswer(step.Scenario.Seed.ToString(CultureInfo.InvariantCulture),
            attempt.AnswerText, attempt.Explanation);
    }
}
