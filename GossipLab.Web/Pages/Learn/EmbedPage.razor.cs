using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages.Learn;

/// <summary>
/// A run, or a step of a lesson or story, embedded in the slides of another site: the stage, a caption, play and reset.
/// It is paused at first unless its address says otherwise, because a slide is shown only when the speaker reaches it.
/// </summary>
public sealed partial class EmbedPage(
    LabDirectory labs, Visitor visitor, LessonCatalog catalog, NavigationManager navigation, TimeProvider time)
    : IDisposable
{
    private readonly PageLab _own = new(labs, visitor);
    private LabLink _link = null!; // Set before the first render.
    private LessonLink? _lesson;
    private CoursePlayer? _player;
    private IDisposable? _subscription;
    private bool _isExercise;

    private string FullAddress => _player?.Slide is { } slide
        ? LessonPath.AddressOf(slide, slide.Index) : LabLinkWriter.Share(_link) ?? PageRoutes.Lab;

    public void Dispose() => _subscription?.Dispose();

    protected override async Task OnInitializedAsync()
    {
        var address = new Uri(navigation.Uri);
        var query = QueryHelpers.ParseQuery(address.Query);
        var plays = query.GetValueOrDefault(LinkKeys.Play) == "1";
        _lesson = LessonLink.Read(address, catalog);
        _isExercise = _lesson is not null && query.GetValueOrDefault(PageRoutes.ExerciseKey) == "1";
        _link = LabLinkReader.Read(address) with { Plays = plays };
        if (!RendererInfo.IsInteractive)
        {
            return;
        }

        if (_lesson is null)
        {
            OpenLink();
        }
        else if (_own.Open(_lesson.Lesson.FirstScenario, _link.Start with { IsPlaying = false }) is { } lab)
        {
            var course = Course.Of(_lesson.Lesson, new LessonOptions { HidesResults = true });
            var player = new CoursePlayer(course, lab, _lesson.Position with { Waits = !plays })
            {
                SceneClock = _isExercise ? null : time,
            };
            _player = player;
            _subscription = player.Subscribe(() => InvokeAsync(() => RefreshAsync(player)), visitor);
            player.Opened.Observe();
            if (plays)
            {
                await player.SendAsync(new CourseRequest.Answer(null));
            }
        }
    }

    private void OpenLink() => _subscription = _own.Open(_link)?.Subscribe(() => InvokeAsync(StateHasChanged), visitor);

    private void RunScript()
    {
        if (_own.Lab is null)
        {
            _own.MayRunScript = true;
            OpenLink();
        }
    }

    private async Task RefreshAsync(CoursePlayer player)
    {
        await player.UpdateAsync();
        StateHasChanged();
    }

    private Task ToggleAsync(Lab lab) =>
        _player?.SendAsync(new CourseRequest.Toggle()) ?? lab.SendAsync(new TogglePlay());

    private Task ResetAsync(Lab lab) => _player is { } player && _lesson is { } lesson
        ? player.SendAsync(new CourseRequest.GoTo(lesson.Position with { Waits = true }))
        : lab.SendAsync(new ShowScene(_link.Scene));
}
