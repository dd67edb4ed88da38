using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>
/// The text of a lesson step beside the stage. It shows one phase at a time: the question, the prediction during the
/// run, or the result with its explanation.
/// </summary>
public sealed partial class LessonPanel(IJSRuntime js)
{
    private const string HeadingId = "lesson-step";
    private const string FormId = "lesson-answer";

    private DynamicComponent? _field;
    private string? _error;
    private (LessonAttempt?, LessonPhase) _shown;

    [Parameter, EditorRequired]
    public Lesson Lesson { get; set; } = null!;

    /// <summary>Index of the step, from 0.</summary>
    [Parameter, EditorRequired]
    public int Index { get; set; }

    [Parameter, EditorRequired]
    public LessonPlayer Player { get; set; } = null!;

    /// <summary>The next lesson; null if this is the last one.</summary>
    [Parameter]
    public Lesson? Following { get; set; }

    /// <summary>The index of the variation that is shown; null for the step's own run.</summary>
    [Parameter]
    public int? Tried { get; set; }

    /// <summary>A picture of the run that is shown once the question is answered.</summary>
    [Parameter]
    public RenderFragment? Figure { get; set; }

    /// <summary>Content that is shown only while the run plays.</summary>
    [Parameter]
    public RenderFragment? WhileRunning { get; set; }

    /// <summary>Raised with the learner's answer, or with null for "I don't know".</summary>
    [Parameter]
    public EventCallback<LessonAnswer?> Answered { get; set; }

    [Parameter]
    public EventCallback SkipWanted { get; set; }

    /// <summary>Raised with the index of a variation, or with null for the step's own run.</summary>
    [Parameter]
    public EventCallback<int?> TryWanted { get; set; }

    private LessonAttempt Attempt => Player.Attempt;

    private string Title =>
        Tried is { } index ? $"{Attempt.Step.Title}: {Attempt.Step.Variations[index].Text}" : Attempt.Step.Title;

    private Dictionary<string, object> FieldParameters =>
        new() { [nameof(AnswerField.Attempt)] = Attempt, [nameof(AnswerField.Lab)] = Player.Lab };

    protected override void OnParametersSet() => _error = _shown.Item1 == Attempt ? _error : null;

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_shown != (Attempt, Attempt.Phase))
        {
            _shown = (Attempt, Attempt.Phase);
            await js.MoveFocusAsync(Attempt.Phase switch
            {
                LessonPhase.Predict => HeadingId,
                LessonPhase.Run => LessonActions.SkipId,
                _ => LessonOutcome.Id,
            });
        }
    }

    private Task CheckAsync()
    {
        if (_field?.Instance is AnswerField { Answer: { } answer })
        {
            return AnswerAsync(answer);
        }

        _error = Attempt.Question.MissingAnswerText;
        return Task.CompletedTask;
    }

    // A second click can arrive before the buttons have been replaced.
    private Task AnswerAsync(LessonAnswer? answer) =>
        Attempt.Phase == LessonPhase.Predict ? Answered.InvokeAsync(answer) : Task.CompletedTask;
}
