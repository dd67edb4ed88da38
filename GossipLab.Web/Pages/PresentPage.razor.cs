using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Presenter;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Labs;
using GossipLab.Web.Lessons;
using GossipLab.Web.Resources;
using GossipLab.Web.Scheduling;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages;

/// <summary>A lab or a lesson shown to an audience: the stage, a caption, and large buttons.</summary>
public sealed partial class PresentPage : IDisposable
{
    private LabLink _link = null!; // Set before the first render.
    private Presentation? _presentation;
    private IDisposable? _subscription;
    private bool _hearsKeys;
    private string? _problem;

    [Inject]
    private LabDirectory Labs { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private Visitor Visitor { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private LessonCatalog Catalog { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private JobWatch Watch { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private PresentationService Presentations { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private NavigationManager Navigation { get; set; } = null!; // Set by dependency injection.

    private string NotesAddress => QueryHelpers.AddQueryString(
        PageRoutes.Notes, LinkKeys.Lab, _presentation?.Lab.Id ?? "");

    // Leads to the step that is shown now, not to the first one.
    private string LeaveAddress => _presentation?.Talk is PresentedLesson talk
        ? PageRoutes.Step(talk.Slug, talk.Slide.Index) : LabLinkWriter.Open(_link, _presentation?.Lab.Id ?? "");

    public void Dispose() => _subscription?.Dispose();

    protected override void OnInitialized()
    {
        var address = new Uri(Navigation.Uri);
        _link = LabLinkReader.Read(address);
        var lesson = LessonLink.Read(address, Catalog);
        _link = lesson is null ? _link with { Plays = false }
            : _link with { Scenario = lesson.Step.Scenario, StandAt = lesson.BeginsAt, Plays = false };
        if (RendererInfo.IsInteractive)
        {
            Open(lesson);
        }
    }

    private void Open(LessonLink? lesson)
    {
        try
        {
            var lab = Labs.Find(_link.LabId) ?? Labs.Open(_link.Scenario, _link.Start, Visitor);
            _presentation = Presentations.Begin(lab, () => lesson is null ? new PresentedLab(lab)
                : new PresentedLesson(lesson.Lesson, lab, Catalog, Watch, lesson.Index));
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
            return;
        }

        _subscription = _presentation.Subscribe(RefreshAsync, Visitor);
        var id = _presentation.Lab.Id;
        Navigation.NavigateTo(lesson is null ? LabLinkWriter.Open(_link, id, PageRoutes.Present)
            : QueryHelpers.AddQueryString(PageRoutes.PresentLesson(lesson.Lesson.Slug, lesson.Index),
                LinkKeys.Lab, id), replace: true);
    }

    private Task RefreshAsync() => InvokeAsync(() =>
    {
        _presentation?.Talk.Update();
        StateHasChanged();
    });
}
