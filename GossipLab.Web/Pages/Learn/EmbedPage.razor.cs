using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages.Learn;

/// <summary>
/// A run embedded in the slides of another site: the stage, a caption, play and reset. It is paused at first unless its
/// address says otherwise, because a slide is shown only when the speaker reaches it. A lesson step stops where its
/// question is answered; playing again continues the run.
/// </summary>
public sealed partial class EmbedPage(
    LabDirectory labs, Visitor visitor, LessonCatalog catalog, NavigationManager navigation) : IDisposable
{
    private LabLink _link = null!; // Set before the first render.
    private LessonAttempt? _play;
    private string? _labId;
    private IDisposable? _subscription;
    private string _fullAddress = PageRoutes.Lab;
    private string? _problem;

    // Owned by the directory, so it is not disposed here.
    private Lab? Shown => labs.Find(_labId);

    private bool IsLive => Shown?.View.Status is LabStatus.Live or LabStatus.Parked;

    public void Dispose() => _subscription?.Dispose();

    protected override void OnInitialized()
    {
        var address = new Uri(navigation.Uri);
        var lesson = LessonLink.Read(address, catalog);
        var plays = QueryHelpers.ParseQuery(address.Query).TryGetValue(LinkKeys.Play, out var play) && play == "1";
        _link = LabLinkReader.Read(address) with { Plays = plays };
        if (lesson is { Lesson.Story: null })
        {
            _play = new LessonAttempt(lesson.Step, lesson.Step.Scenario);
            _link = _link with { Scenario = _play.Scenario, StandAt = plays ? null : lesson.BeginsAt };
        }

        _fullAddress = lesson is null ? LabLinkWriter.Share(_link) ?? PageRoutes.Lab
            : LessonPath.AddressOf(lesson.Lesson, lesson.Index);
        if (RendererInfo.IsInteractive)
        {
            Open();
        }
    }

    private void Open()
    {
        try
        {
            var lab = labs.Open(_link.Scenario, _link.Start, visitor);
            _labId = lab.Id;
            _subscription = lab.Subscribe(() => InvokeAsync(StateHasChanged), visitor);
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
        }
    }

    private async Task ToggleAsync()
    {
        if (Shown is not { } lab)
        {
            return;
        }

        await (IsLive ? lab.PauseAsync()
            : _play?.OwnScene is { } scene && lab.View.Now < scene.End ? lab.PlayToAsync(scene.End, scene.Pace)
            : lab.PlayAsync());
    }

    private async Task ResetAsync()
    {
        if (Shown is { } lab)
        {
            await lab.RestartAsync(_link.Scenario, _link.Start with { IsPlaying = false });
        }
    }
}
