using GossipLab.Labs.Playback;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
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
    private (LessonAttempt? Attempt, SlidePhase Phase) _shown;

    /// <summary>A step of a lesson.</summary>
    [Parameter, EditorRequired]
    public Slide Slide { get; set; } = null!;

    /// <summary>The lab on the stage, in which a node can be selected as an answer.</summary>
    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>The next lesson; null if this is the last one.</summary>
    [Parameter]
    public Lesson? Following { get; set; }

    /// <summary>A picture of the run that is shown once the question is answered.</summary>
    [Parameter]
    public RenderFragment? Figure { get; set; }

    /// <summary>Content that is shown only while the run plays.</summary>
    [Parameter]
    public RenderFragment? WhileRunning { get; set; }

    /// <summary>Raised with what the learner asks of the player.</summary>
    [Parameter]
    public EventCallback<CourseRequest> Requested { get; set; }

    private LessonAttempt Attempt => Slide.Attempt!; // Every step of a lesson has one.

    private Dictionary<string, object> FieldParameters =>
        new() { [nameof(AnswerField.Attempt)] = Attempt, [nameof(AnswerField.Lab)] = Lab };

    protected override void OnParametersSet()
    {
        if (_shown.Attempt != Attempt)
        {
            _error = null;
        }
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_shown != (Attempt, Slide.Phase))
        {
            _shown = (Attempt, Slide.Phase);
            var next = Slide.Phase switch
            {
                SlidePhase.Waiting => HeadingId,
                SlidePhase.Running => LessonActions.SkipId,
                _ => LessonOutcome.Id,
            };
            await js.MoveFocusAsync(next, firstRender);
        }
    }

    private Task CheckAsync()
    {
        if (_field?.Instance is AnswerField { Answer: { } answer })
        {
            return Requested.InvokeAsync(new CourseRequest.Answer(answer));
        }

        _error = Attempt.Question.MissingAnswerText;
        return Task.CompletedTask;
    }

    private Task TryAsync(int? variation) =>
        Requested.InvokeAsync(new CourseRequest.GoTo(new CoursePosition(Slide.Index) { Variation = variation }));
}
