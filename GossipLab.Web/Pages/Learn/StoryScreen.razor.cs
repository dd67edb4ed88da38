using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.Storytelling;
using GossipLab.Simulation.Causes;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Teaching.Storytelling;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Features.Why;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Pages.Learn;

/// <summary>The screen of a story, on simulated nodes or on real processes.</summary>
public sealed partial class StoryScreen(
    Visitor visitor, RealClusterDirectory clusters, TimeProvider time, NavigationManager navigation,
    IDialogService dialogs) : IAsyncDisposable
{
    // A step that only gives a command has nothing to play.
    private static readonly TimeSpan ShortestToPlay = TimeSpan.FromMilliseconds(1);

    // The stage marks a node again only if it gets another list.
    private static readonly IReadOnlyList<NodeId>[] Marks =
        [.. Enumerable.Range(0, Story.MaxNodes).Select(index => new[] { new NodeId(index) })];

    private static readonly Choice<bool>[] Kinds =
    [
        new(false, LessonText.Stories.Simulated, LessonTestIds.StorySimulated),
        new(true, LessonText.Stories.Real, LessonTestIds.StoryReal) { Hint = LessonText.Stories.RealHint },
    ];

    private StoryPlayer _player = null!; // Set before the first render.
    private IDisposable? _subscription;
    private string? _problem;
    private int _shown = -1;

    /// <summary>A lesson with a story.</summary>
    [Parameter, EditorRequired]
    public Lesson Lesson { get; set; } = null!;

    /// <summary>Index of the step, from 0.</summary>
    [Parameter, EditorRequired]
    public int Index { get; set; }

    /// <summary>The lab for the simulated nodes.</summary>
    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>Indexes of the steps that the reader has finished, from 0.</summary>
    [Parameter]
    public IReadOnlyCollection<int> Done { get; set; } = [];

    /// <summary>Raised with the index of a step when it has reached its goal.</summary>
    [Parameter]
    public EventCallback<int> Finished { get; set; }

    /// <inheritdoc cref="StoryPlayer.Choices"/>
    [SupplyParameterFromQuery(Name = PageRoutes.ChoicesKey)]
    public string? Choices { get; set; }

    private Story Story => Lesson.Story!; // The page shows this screen only for a story.

    private bool IsReal => _player is RealStoryPlayer;

    private bool MayStartProcesses => visitor.IsTeacher && clusters.Limits.MaxClusters > 0;

    private EventCallback InLab => EventCallback.Factory.Create(this, OpenInLab);

    private EventCallback Why => EventCallback.Factory.Create(this, AskWhyAsync);

    private IReadOnlyList<StepLink> Chapters =>
    [
        .. Story.Chapters.Select((title, index) => new StepLink(
            title, PageRoutes.StoryStep(Lesson.Slug, Story.FirstStepOf(index), _player.Choices),
            $"{LessonText.ChapterName(index + 1)}: {title}")
        {
            TestId = LessonTestIds.StoryChapterPrefix + (index + 1),
        }),
    ];

    // Only a simulation knows the causes of an event.
    private CauseQuestion? Question => _player is SimulatedStoryPlayer { Outcome.State: var state, Step.Goal: var goal }
        && state.Running.Where(index => index != state.Node.Index).ToList() is [.., var other]
        && goal == StoryGoal.Dead ? CauseQuestion.OfBelief(new NodeId(other), state.Node) : null;

    public ValueTask DisposeAsync()
    {
        _subscription?.Dispose();
        return _player?.DisposeAsync() ?? default;
    }

    protected override Task OnParametersSetAsync()
    {
        if (_shown == Index)
        {
            return Task.CompletedTask;
        }

        var isFirst = _shown < 0;
        _shown = Index;
        return isFirst ? BeginAsync(isReal: false) : PlayAsync(() => _player.GoToAsync(Index));
    }

    private async Task BeginAsync(bool isReal)
    {
        StoryPlayer? previous = _player;
        _player = isReal ? new RealStoryPlayer(Story, clusters, visitor, time) : new SimulatedStoryPlayer(Story, Lab);
        _subscription ??= Lab.Subscribe(() => InvokeAsync(RefreshAsync), visitor);
        _player.Changed = () => InvokeAsync(RefreshAsync);
        _player.Choices = previous?.Choices ?? Choices ?? "";
        await PlayAsync(() => _player.GoToAsync(Index)); // First, so that no render shows the player's first step.
        if (isReal)
        {
            await PlayAsync(() => Lab.PauseAsync().AsTask());
        }

        await (previous?.DisposeAsync() ?? default);
    }

    private async Task PlayAsync(Func<Task> act)
    {
        try
        {
            _problem = null;
            await act();
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
        }
    }

    private async Task RefreshAsync()
    {
        StateHasChanged();
        if ((_player.Phase == StoryPhase.Done || _player.Step.IsOptional) && !Done.Contains(_player.Index))
        {
            await Finished.InvokeAsync(_player.Index);
        }
    }

    private Task SkipAsync() => (_player as SimulatedStoryPlayer)?.SkipAsync() ?? Task.CompletedTask;

    private async Task AskWhyAsync()
    {
        if (_player is SimulatedStoryPlayer player && Question is { } question)
        {
            await player.SkipAsync();
            await WhyDialog.ShowAsync(dialogs, Lab, question, (scenario, at) => LabLinkWriter.Share(scenario, at));
        }
    }

    private void OpenInLab()
    {
        if (_player is RealStoryPlayer { Cluster: { } cluster } real)
        {
            real.KeepsCluster = true;
            navigation.NavigateTo(PageRoutes.RealOf(cluster.Id));
        }
        else
        {
            navigation.NavigateTo(LabLinkWriter.Share(Lab.View, tab: null));
        }
    }
}
