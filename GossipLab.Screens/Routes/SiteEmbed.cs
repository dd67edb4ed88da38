using System.Globalization;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Routes;

/// <summary>
/// A run, or a step of a lesson or story, within the page or the slides of another site. It is paused at first unless
/// its address says otherwise, because a slide is shown only when the speaker reaches it.
/// </summary>
internal sealed class SiteEmbed : SiteScreen
{
    private readonly Lab _lab;
    private readonly LabLink? _link;
    private readonly CoursePlayer? _player;
    private readonly CoursePosition _start = new(0);

    public SiteEmbed(ScreenHost host, LabLink link)
        : base(host)
    {
        _link = link;
        _lab = Open(link.Scene, link.Start);
    }

    private SiteEmbed(ScreenHost host, Lesson lesson, CoursePosition position)
        : base(host)
    {
        _start = position with { Waits = true };
        _lab = Open(lesson.FirstScenario, LabStart.Paused);
        var course = Course.Of(lesson, new LessonOptions { HidesResults = true });
        _player = new CoursePlayer(course, _lab, _start) { SceneClock = host.Time };
    }

    protected override Lab Main => _lab;

    public static async Task<SiteScreen> OpenAsync(ScreenHost host, Lesson lesson, Uri address)
    {
        var query = LinkQuery.Read(address);
        var hasStep = int.TryParse(query.GetValueOrDefault(LinkKeys.Step), CultureInfo.InvariantCulture, out var step);
        var index = hasStep ? Math.Clamp(step, 1, lesson.StepCount) - 1 : 0;
        var screen = new SiteEmbed(host, lesson, LessonLink.PositionIn(address, lesson, index));
        await screen._player!.Opened; // This constructor has set it.
        if (query.GetValueOrDefault(LinkKeys.Play) == "1" && !host.PrefersStill)
        {
            await screen.ActAsync(new SiteRequest(SiteAction.Toggle));
        }

        return screen;
    }

    protected override async Task<SitePage> BuildAsync()
    {
        if (_player is not null)
        {
            await _player.UpdateAsync();
        }

        var slide = _player?.Slide;
        var view = _lab.View;
        var full = slide is null
            ? LabLinkWriter.Share(_link!) // A frame without a slide has a link.
            : LessonPath.AddressOf(slide, slide.Index);
        var title = slide?.Lesson.Chapters[slide.Chapter] ?? LibraryText.TitleOf(view.Scenario);
        var label = view.IsPlaying ? UiText.Playback.Pause : UiText.Playback.Play;
        return new SitePage(PageLayout.Embed, title)
        {
            Phase = slide?.Phase.ToString().ToLowerInvariant() ?? "",
            Run = Blocks.Of(
                new TextBlock(title) { Level = 1, Style = "spoken" },
                Blocks.Text(_link?.Errors is [var error, ..] ? error : null, "callout warning small"),
                Blocks.Text(slide?.SceneLabel, "scene-label semibold"),
                _player is null ? RunBlocks.Stage(_lab) : SlideBlocks.Stage(_player),
                Blocks.Group("actions",
                    Blocks.Button(SiteTestIds.Play, label, SiteAction.Toggle) with { Style = "main" },
                    Blocks.Button(SiteTestIds.Reset, SiteText.Reset, SiteAction.Again),
                    new LinkBlock(SiteText.OpenFull, full ?? PageRoutes.Lab) { Style = "button", OpensTab = true }) with
                {
                    Id = "actions",
                }),
        };
    }

    protected override Task HandleAsync(SiteRequest request) => (request.Action, _player, _link) switch
    {
        (SiteAction.Toggle, { } player, _) => player.SendAsync(new CourseRequest.Toggle()),
        (SiteAction.Again, { } player, _) => player.SendAsync(new CourseRequest.GoTo(_start)),
        (SiteAction.Again, _, { } link) => _lab.SendAsync(new ShowScene(link.Scene)),
        _ => base.HandleAsync(request),
    };
}
