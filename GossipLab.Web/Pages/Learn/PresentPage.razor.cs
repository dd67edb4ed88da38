using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Launch;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Presenter;
using GossipLab.Web.Features.Scenarios;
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

    // Leads to the step that is shown now, not to the first one.
    private string LeaveAddress => _presentation?.Talk switch
    {
        PresentedLesson talk => PageRoutes.Step(talk.Slug, talk.Slide.Index),
        PresentedStory talk => PageRoutes.StoryStep(talk.Slug, talk.Player.Index),
        _ => LabLinkWriter.Open(_link, _presentation?.Lab.Id ?? ""),
    };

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
        _link = _link with { Scenario = lesson?.Scenario ?? _link.Scenario, Plays = false };
        if (RendererInfo.IsInteractive)
        {
            await OpenAsync(lesson);
        }
    }

    private static string KindOf(IPresentable talk) =>
        talk switch { PresentedLesson => "lesson", PresentedStory => "story", _ => "lab" };

    private async Task OpenAsync(LessonLink? lesson)
    {
        var address = Navigation.Uri;
        try
        {
            var found = await LabBackup.FindAsync(Js, Labs, Visitor, _link);
            if (Navigation.Uri != address)
            {
                return; // The visitor has followed a link in the meantime.
            }

            var lab = found ?? Labs.Open(_link.Scenario, _link.Start, Visitor);
            var isNew = Presentations.Find(lab) is null; // A restored lesson begins with its question, too.
            _presentation = Presentations.Begin(lab, () => lesson is null ? new PresentedLab(lab)
                : lesson.Lesson.Story is null ? new PresentedLesson(lesson.Lesson, lab, Catalog, Watch, lesson.Index)
                : new PresentedStory(lesson.Lesson, lab));
            if (isNew && lesson is not null)
            {
                await (_presentation.Talk is PresentedStory story
                    ? story.Player.GoToAsync(lesson.Index) : _presentation.Talk.GoToAsync(lesson.Index));
            }
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
            return;
        }

        _subscription = _presentation.Subscribe(RefreshAsync, Visitor);
        UpdateAddress(_presentation);
    }

    // The address names the step that is shown, so that it is shown again after a restart of the server.
    private void UpdateAddress(Presentation presentation)
    {
        var id = presentation.Lab.Id;
        var step = presentation.Talk switch
        {
            PresentedLesson talk => PageRoutes.PresentLesson(talk.Slug, talk.Slide.Index),
            PresentedStory talk => PageRoutes.PresentLesson(talk.Slug, talk.Player.Index),
            _ => null,
        };
        var address = step is not null ? QueryHelpers.AddQueryString(step, LinkKeys.Lab, id)
            : _address ?? LabLinkWriter.Open(_link, id, PageRoutes.Present);
        if (address != _address)
        {
            _address = address;
            Navigation.NavigateFromAsync(Js, PageRoutes.Present, address, replace: true).Observe();
        }
    }

    private Task SelectAsync(NodeId node)
    {
        (_presentation?.Talk as PresentedStory)?.Player.Choose(node);
        return _presentation?.Lab.SelectAsync(node).AsTask() ?? Task.CompletedTask;
    }

    private Task RefreshAsync() => InvokeAsync(() =>
    {
        if (_presentation is { } presentation)
        {
            presentation.Talk.Update();
            UpdateAddress(presentation);
        }

        StateHasChanged();
    });
}
