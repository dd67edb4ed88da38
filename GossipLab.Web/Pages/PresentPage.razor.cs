using GossipLab.Services.Labs;
using GossipLab.Services.Lessons;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Visitors;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Presenter;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages;

/// <summary>A lab or a lesson shown to an audience: the stage, a caption, and large buttons.</summary>
public sealed partial class PresentPage : IDisposable
{
    private LabLink _link = null!; // Set before the first render.
    private Presentation? _presentation;
    private IDisposable? _subscription;
    private bool _hearsKeys;
    private string? _problem;
    private string? _address;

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
    private string LeaveAddress => _presentation?.Talk is PresentedLesson talk
        ? PageRoutes.Step(talk.Slug, talk.Slide.Index) : LabLinkWriter.Open(_link, _presentation?.Lab.Id ?? "");

    public void Dispose() => _subscription?.Dispose();

    protected override async Task OnInitializedAsync()
    {
        var address = new Uri(Navigation.Uri);
        _link = LabLinkReader.Read(address);
        var lesson = LessonLink.Read(address, Catalog);
        _link = lesson is null ? _link with { Plays = false }
            : _link with { Scenario = lesson.Step.Scenario, StandAt = lesson.BeginsAt, Plays = false };
        if (RendererInfo.IsInteractive)
        {
            await OpenAsync(lesson);
        }
    }

    private async Task OpenAsync(LessonLink? lesson)
    {
        var address = Navigation.Uri;
        try
        {
            var found = await LabBackup.FindAsync(Js, Labs, Visitor, _link);
            if (found is not null && lesson is not null && Presentations.Find(found) is null)
            {
                await found.RestartAsync(_link.Scenario, _link.Start); // A restored lesson begins with its question.
            }

            if (Navigation.Uri != address)
            {
                return; // The visitor has followed a link in the meantime.
            }

            var lab = found ?? Labs.Open(_link.Scenario, _link.Start, Visitor);
            _presentation = Presentations.Begin(lab, () => lesson is null ? new PresentedLab(lab)
                : new PresentedLesson(lesson.Lesson, lab, Catalog, Watch, lesson.Index));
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
        var address = presentation.Talk is PresentedLesson talk
            ? QueryHelpers.AddQueryString(PageRoutes.PresentLesson(talk.Slug, talk.Slide.Index), LinkKeys.Lab, id)
            : _address ?? LabLinkWriter.Open(_link, id, PageRoutes.Present);
        if (address != _address)
        {
            _address = address;
            Navigation.NavigateFrom(PageRoutes.Present, address, replace: true);
        }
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
