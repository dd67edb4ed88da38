using System.Globalization;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.Storytelling;
using GossipLab.Simulation.Causes;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Views.Links;
using GossipLab.Views.Stage;
using GossipLab.Views.Why;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Pages.Learn;

/// <summary>
/// The screen of a lesson or story: the text of a slide beside a large stage, without the controls of the lab. A story
/// can also run on real processes.
/// </summary>
public sealed partial class CourseScreen(
    Visitor visitor, LessonCatalog catalog, JobWatch watch, TimeProvider time, NavigationManager navigation)
    : IAsyncDisposable
{
    // The stage marks a node again only if it gets another list.
    private static readonly IReadOnlyList<NodeId>[] Marks =
        [.. Enumerable.Range(0, Story.MaxNodes).Select(index => new[] { new NodeId(index) })];

    private static readonly Choice<bool>[] Kinds =
    [
        new(false, LessonText.Stories.Simulated, LessonTestIds.StorySimulated),
        new(true, LessonText.Stories.Real, LessonTestIds.StoryReal) { Hint = LessonText.Stories.RealHint },
    ];

    private CoursePlayer _player = null!; // Set before the first render.
    private RealStory? _real;
    private BeliefSnapshot? _beliefs;
    private IDisposable? _subscription;
    private string _path = "";
    private (string Choices, int? Variation, ulong? Seed) _written;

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

    /// <summary>Raised with the index of a step when its result is shown.</summary>
    [Parameter]
    public EventCallback<int> Finished { get; set; }

    [Inject]
    private RealClusterDirectory Clusters { get; set; } = null!;

    [Inject]
    private IDialogService Dialogs { get; set; } = null!;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    // A shared lab repeats the step's own run, so it cannot show a variation.
    private CoursePosition Linked =>
        Lab.IsShared ? new CoursePosition(Index) : LessonLink.PositionIn(new Uri(navigation.Uri), Lesson, Index);

    private string Chosen => (_player?.Slide.Position ?? Linked).Choices ?? "";

    private bool MayStartProcesses =>
        Lesson.Story is { CanRunOnProcesses: true } && visitor.IsTeacher && Clusters.Limits.MaxClusters > 0;

    private EventCallback InLab => EventCallback.Factory.Create(this, OpenInLab);

    private EventCallback Why => EventCallback.Factory.Create(this, AskWhyAsync);

    private CauseQuestion? Question => WhyQuestion.OfStory(_player.Slide);

    public ValueTask DisposeAsync()
    {
        watch.Dispose(); // Each screen has its own.
        _subscription?.Dispose();
        return _real?.DisposeAsync() ?? default;
    }

    protected override Task OnInitializedAsync() => OpenAsync(isReal: false);

    protected override async Task OnParametersSetAsync()
    {
        _path = navigation.CurrentPath();
        var linked = Linked;
        _written = (linked.Choices ?? "", linked.Variation, linked.Seed);
        if (_player.Slide.Index != Index)
        {
            await SendAsync(new CourseRequest.GoTo(linked with { Choices = null }));
        }
    }

    private List<StepLink> LinksOf(Slide slide) => [.. Lesson.Chapters.Select((title, chapter) =>
    {
        var address = LessonPath.AddressOf(slide, Lesson.FirstStepOf(chapter));
        var isDone = Done.Contains(chapter);
        return slide.Story is null
            ? new StepLink(title, address, LessonText.StepName(chapter + 1, title, isDone)) { IsDone = isDone }
            : new StepLink(title, address, $"{LessonText.ChapterName(chapter + 1)}: {title}")
            {
                TestId = LessonTestIds.StoryChapterPrefix + (chapter + 1),
            };
    })];

    private async Task SwitchAsync(bool isReal)
    {
        if (isReal != _real is not null)
        {
            await OpenAsync(isReal);
        }
    }

    private async Task OpenAsync(bool isReal)
    {
        var previous = _real;
        var options = new LessonOptions { OtherSeeds = (catalog, watch), ShowsOneRun = Lab.IsShared };
        var position = Linked with { Choices = Chosen };
        _real = isReal ? new RealStory(Lesson, Clusters, visitor, time) : null;
        _player = new CoursePlayer(_real ?? Course.Of(Lesson, options), Lab, position) { SceneClock = time };
        _subscription?.Dispose();
        _subscription = _player.Subscribe(() => InvokeAsync(RefreshAsync), visitor);
        if (previous is not null)
        {
            await previous.DisposeAsync();
        }

        await _player.Opened;
    }

    private Task SendAsync(CourseRequest request)
    {
        _beliefs = null;
        return _player.SendAsync(request);
    }

    private async Task RefreshAsync()
    {
        await _player.UpdateAsync();
        var slide = _player.Slide;
        var beliefs = slide is { Phase: not SlidePhase.Waiting, Attempt.Step.View.Panel: "matrix" }
            && Lab.View.Nodes <= BeliefDrawing.MaxNodes ? await Lab.ReadBeliefsAsync() : null;
        _beliefs = ReferenceEquals(slide.Scene, _player.Slide.Scene) ? beliefs : null;
        StateHasChanged();
        WriteAddress();
        if ((slide.Phase == SlidePhase.Done || slide.Story?.Step.IsOptional is true) && !Done.Contains(slide.Index))
        {
            await Finished.InvokeAsync(slide.Index);
        }
    }

    // The address keeps the reader's choices, variation and seed, so that a reload or a copy shows the same run.
    private void WriteAddress()
    {
        var position = _player.Slide.Position;
        var shown = (Chosen, position.Variation, position.Seed);
        if (shown == _written)
        {
            return;
        }

        _written = shown;
        var address = navigation.GetUriWithQueryParameters(new Dictionary<string, object?>
        {
            [PageRoutes.ChoicesKey] = Chosen is "" ? null : Chosen,
            [PageRoutes.VariationKey] = position.Variation + 1,
            [PageRoutes.SeedKey] = position.Seed?.ToString(CultureInfo.InvariantCulture),
        });
        navigation.NavigateFromAsync(Js, _path, address, replace: true).Observe();
    }

    // In a story a click chooses the node of the step. In a lesson it selects one, which may be the answer.
    private async Task PressAsync(NodeId? node)
    {
        if (Lesson.Story is null)
        {
            await Lab.SelectAsync(node);
        }
        else if (node is { } chosen)
        {
            await SendAsync(new CourseRequest.Choose(chosen));
        }
    }

    private async Task AskWhyAsync()
    {
        if (Question is { } question)
        {
            var why = new PageWhyDialog(Dialogs, navigation);
            await SendAsync(new CourseRequest.Skip());
            await why.ShowAsync(Lab, question);
        }
    }

    private void OpenInLab()
    {
        if (_real is { Cluster: { } cluster })
        {
            _real.KeepsCluster = true;
            navigation.NavigateTo(PageRoutes.RealOf(cluster.Id));
        }
        else
        {
            navigation.NavigateTo(LabLinkWriter.Share(Lab.View, _player.Slide.Attempt?.Step.View.Panel));
        }
    }
}
