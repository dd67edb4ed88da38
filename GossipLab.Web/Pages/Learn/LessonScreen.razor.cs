using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages.Learn;

/// <summary>The screen of a lesson: the question beside a large stage, without the controls of the lab.</summary>
public sealed partial class LessonScreen(
    Visitor visitor, LessonCatalog catalog, JobWatch watch, TimeProvider time, NavigationManager navigation)
    : IDisposable
{
    // The end of one of several runs stays in view for this time.
    private static readonly TimeSpan BetweenScenes = TimeSpan.FromSeconds(1);

    private LessonPlayer _player = null!; // Set before the first render.
    private LabView _view = null!; // Set before the first render.
    private IReadOnlyList<(string Label, string Number)> _counters = [];
    private BeliefSnapshot? _beliefs;
    private IDisposable? _subscription;
    private string? _problem;
    private int? _tried;
    private int _shown = -1;
    private bool _isSkipping;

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

    /// <summary>Raised with the index of a step when its result is shown.</summary>
    [Parameter]
    public EventCallback<int> Answered { get; set; }

    private LessonAttempt Attempt => _player.Attempt;

    private IReadOnlyList<StepLink> Links =>
    [
        .. Lesson.Steps.Select((step, index) => new StepLink(
            step.Title, PageRoutes.Step(Lesson.Slug, index),
            LessonText.StepName(index + 1, step.Title, Done.Contains(index))) { IsDone = Done.Contains(index) }),
    ];

    private IReadOnlyList<Choice<int>> Scenes =>
    [
        .. Attempt.SceneNames.Select((name, index) => new Choice<int>(index, name, LessonTestIds.ScenePrefix + index)),
    ];

    public void Dispose()
    {
        watch.Dispose(); // Each screen has its own.
        _subscription?.Dispose();
    }

    protected override Task OnParametersSetAsync()
    {
        _view = Lab.View;
        if (_shown == Index)
        {
            return Task.CompletedTask;
        }

        _shown = Index;
        var begun = BeginAsync(null);
        _subscription ??= Lab.Subscribe(() => InvokeAsync(FollowAsync), visitor);
        return begun;
    }

    private Task BeginAsync(int? variation)
    {
        var step = Lesson.Steps[Index];
        _player = new LessonPlayer(Lab, new LessonAttempt(step, step.ScenarioOf(variation)));
        (_tried, _beliefs, _counters, _isSkipping) = (variation, null, [], false);
        Attempt.FollowBand(catalog, watch, () => InvokeAsync(StateHasChanged));
        return PlayAsync(() => _player.ShowAsync(0));
    }

    private async Task PlayAsync(Func<Task> act)
    {
        try
        {
            _problem = null;
            await act();
            await RefreshAsync();
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
        }
    }

    // A shared lab cannot be fast-forwarded, and a run that the server refuses has no end to wait for.
    private async Task SkipAsync()
    {
        _isSkipping = true;
        await PlayAsync(_player.SkipAsync);
        if (Lab.IsShared || _problem is not null)
        {
            await CompareAsync();
        }
    }

    private async Task FollowAsync()
    {
        await RefreshAsync();
        var (player, scene) = (_player, _player.SceneIndex);
        if (player is not { Attempt.Phase: LessonPhase.Run, IsAtEnd: true, HasNextScene: true })
        {
            return;
        }

        await Task.Delay(BetweenScenes, time);
        if (_player == player && !_isSkipping && player.SceneIndex == scene && player.IsAtEnd)
        {
            await PlayAsync(() => player.ShowAsync(scene + 1));
        }
    }

    private async Task RefreshAsync()
    {
        var player = _player;
        var counters = await player.ReadCountersAsync();
        var beliefs = player.Attempt is { Phase: not LessonPhase.Predict, Step.View.Panel: "matrix" }
            && Lab.View.Nodes <= BeliefPicture.MaxNodes ? await Lab.ReadBeliefsAsync() : null;
        if (_player == player)
        {
            (_counters, _beliefs, _view) = (counters, beliefs, Lab.View);
            if (player is { IsAtEnd: true, HasNextScene: false })
            {
                await CompareAsync();
            }
        }

        StateHasChanged();
    }

    private Task CompareAsync()
    {
        if (Attempt.Phase != LessonPhase.Run)
        {
            return Task.CompletedTask;
        }

        Attempt.Compare();
        return Answered.InvokeAsync(Index);
    }

    private void OpenInLab() => navigation.NavigateTo(LabLinkWriter.Share(Lab.View, Attempt.Step.View.Panel));
}
