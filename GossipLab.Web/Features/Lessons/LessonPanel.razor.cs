using GossipLab.Services.Labs;
using GossipLab.Services.Lessons;
using GossipLab.Services.Lessons.Questions;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Visitors;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>
/// The lesson beside a live lab: the question, the run, the comparison of the answers, and the explanation.
/// </summary>
public sealed partial class LessonPanel(
    Visitor visitor, LessonCatalog catalog, JobWatch watch, IJSRuntime js) : IDisposable
{
    private const string HeadingId = "lesson-step";
    private const string FormId = "lesson-answer";

    private LessonAttempt _attempt = null!; // Set before the first render.
    private IDisposable? _subscription;
    private DynamicComponent? _field;
    private string? _error;
    private int? _tried;
    private int _shown = -1;
    private string? _focusTarget;

    [Parameter, EditorRequired]
    public Lesson Lesson { get; set; } = null!;

    /// <summary>Index of the step, from 0.</summary>
    [Parameter, EditorRequired]
    public int Index { get; set; }

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>Indexes of the steps that the learner has answered, from 0.</summary>
    [Parameter]
    public IReadOnlyCollection<int> Done { get; set; } = [];

    /// <summary>The next lesson; null if this is the last one.</summary>
    [Parameter]
    public Lesson? Following { get; set; }

    /// <summary>Raised when a step was answered.</summary>
    [Parameter]
    public EventCallback<int> Answered { get; set; }

    private Dictionary<string, object> FieldParameters =>
        new() { [nameof(AnswerField.Attempt)] = _attempt, [nameof(AnswerField.Lab)] = Lab };

    private bool HasOtherRun => Lab.View.Scenario.Commands.Count != _attempt.Scenario.Commands.Count;

    public void Dispose()
    {
        watch.Dispose(); // Each panel has its own.
        _subscription?.Dispose();
    }

    protected override void OnInitialized() =>
        _subscription = Lab.Subscribe(() => InvokeAsync(FollowAsync), visitor);

    protected override async Task OnParametersSetAsync()
    {
        if (_shown == Index)
        {
            return;
        }

        _shown = Index;
        _tried = null;
        await BeginAsync(new LessonAttempt(Lesson.Steps[Index], Lesson.Steps[Index].Scenario));
        await _attempt.ApplyViewAsync(Lab);
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_focusTarget is { } id)
        {
            _focusTarget = null;
            await js.MoveFocusAsync(id);
        }
    }

    private async Task BeginAsync(LessonAttempt attempt)
    {
        _attempt = attempt;
        _error = null;
        _focusTarget = HeadingId;
        attempt.FollowBand(catalog, watch, () => InvokeAsync(StateHasChanged));
        await Lab.RestartAsync(attempt.Scenario, attempt.LabStart);
    }

    private Task CheckAsync()
    {
        _error = null;
        if (_field?.Instance is AnswerField { Answer: { } answer })
        {
            return RunAsync(answer);
        }

        _error = _attempt.Question.MissingAnswerText;
        return Task.CompletedTask;
    }

    private async Task RunAsync(LessonAnswer? prediction)
    {
        _attempt.Play(prediction);
        _focusTarget = LessonActions.SkipId;
        await Lab.PlayToAsync(_attempt.EndsAt, _attempt.Pace);
    }

    private async Task SkipAsync()
    {
        await Lab.PlayToAsync(_attempt.EndsAt, Pace.Max);
        await FollowAsync(Lab.IsShared || Lab.View.Now >= _attempt.EndsAt); // A shared lab cannot be fast-forwarded.
    }

    private async Task TryAsync(int? index)
    {
        _tried = index;
        await BeginAsync(new LessonAttempt(_attempt.Step, _attempt.Step.ScenarioOf(index)));
        await _attempt.ApplyViewAsync(Lab);
    }

    private Task FollowAsync() => FollowAsync(Lab.View.Now >= _attempt.EndsAt);

    private async Task FollowAsync(bool isAtEnd)
    {
        if (_attempt.Phase == LessonPhase.Run && isAtEnd)
        {
            _attempt.Compare();
            _focusTarget = LessonOutcome.Id;
            await Answered.InvokeAsync(Index);
        }

        StateHasChanged();
    }
}
