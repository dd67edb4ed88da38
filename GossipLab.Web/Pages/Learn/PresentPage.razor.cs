using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Launch;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Presenter;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Learn;

/// <summary>A lab, a lesson, a story or a real cluster shown to an audience, with large text and buttons.</summary>
public sealed partial class PresentPage : IDisposable
{
    private LabLink _link = null!; // Set before the first render.
    private Presentation? _presentation;
    private IDisposable? _subscription;
    private bool _hearsKeys;
    private string? _problem;
    private string? _address;

    /// <summary>The id of the real cluster to present; null for a simulation.</summary>
    [SupplyParameterFromQuery(Name = "c")]
    public string? ClusterId { get; set; }

    [Inject]
    private RealClusterDirectory Clusters { get; set; } = null!;

    [Inject]
    private LabDirectory Labs { get; set; } = null!;

    [Inject]
    private Visitor Visitor { get; set; } = null!;

    [Inject]
    private LessonCatalog Catalog { get; set; } = null!;

    [Inject]
    private JobWatch Watch { get; set; } = null!;

    [Inject]
    private PresentationService Presentations { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    private string NotesAddress => QueryHelpers.AddQueryString(
        PageRoutes.Notes, LinkKeys.Lab, _presentation?.Lab.Id ?? "");

    private CoursePlayer? Player => (_presentation?.Talk as PresentedCourse)?.Player;

    private string Kind => Player?.Slide switch
    {
        null => "lab",
        { Story: null } => "lesson",
        _ => "story",
    };

    // Leads to the step that is shown now, not to the first one.
    private string LeaveAddress => Player?.Slide is { } slide
        ? LessonPath.AddressOf(slide, slide.Index) : LabLinkWriter.Open(_link, _presentation?.Lab.Id ?? "");

    private RealCluster? Cluster =>
        Clusters.Find(ClusterId) is { } found && found.CanBeControlledBy(Visitor) ? found : null;

    public void Dispose() => _subscription?.Dispose();

    protected override async Task OnInitializedAsync()
    {
        if (ClusterId is not null)
        {
            _problem = LaunchText.Gone; // Shown only if there is no such cluster.
            _subscription = Cluster?.Subscribe(() => InvokeAsync(StateHasChanged), Visitor);
            return;
        }

        var address = new Uri(Navigation.Uri);
        _link = LabLinkReader.Read(address);
        var lesson = LessonLink.Read(address, Catalog);
        _link = _link with { Scenario = lesson?.Lesson.FirstScenario ?? _link.Scenario, Plays = false };
        if (RendererInfo.IsInteractive)
        {
            await OpenAsync(lesson);
        }
    }

    private async Task OpenAsync(LessonLink? lesson)
    {
        var address = Navigation.Uri;
        var own = new PageLab(Labs, Visitor);
        if (await own.RestoreAsync(_link, Js, () => Navigation.Uri == address) is not { } lab)
        {
            _problem = own.Problem;
            return;
        }

        var presentation = Presentations.Begin(lab, () => TalkOf(lesson, lab));
        _presentation = presentation;
        _subscription = presentation.Subscribe(() => InvokeAsync(() => RefreshAsync(presentation)), Visitor);
        await RefreshAsync(presentation);
        Player?.Opened.Observe();
    }

    private IPresentable TalkOf(LessonLink? link, Lab lab)
    {
        if (link is null)
        {
            return new PresentedLab(lab);
        }

        var course = Course.Of(link.Lesson, new LessonOptions { OtherSeeds = (Catalog, Watch) });
        return new PresentedCourse(new CoursePlayer(course, lab, link.Position));
    }

    private async Task SelectAsync(Presentation presentation, NodeId node)
    {
        if (Player is { } player)
        {
            await player.SendAsync(new CourseRequest.Choose(node));
        }

        await presentation.Lab.SelectAsync(node);
    }

    private async Task RefreshAsync(Presentation presentation)
    {
        await presentation.Talk.UpdateAsync();
        StateHasChanged();

        // The address names the step that is shown, so that it is shown again after a restart of the server.
        var id = presentation.Lab.Id;
        var address = Player?.Slide is { } slide
            ? QueryHelpers.AddQueryString(LessonPath.On(PageRoutes.Present, slide), LinkKeys.Lab, id)
            : _address ?? LabLinkWriter.Open(_link, id, PageRoutes.Present);
        if (address != _address)
        {
            _address = address;
            Navigation.NavigateFromAsync(Js, PageRoutes.Present, address, replace: true).Observe();
        }
    }
}
