using System.Globalization;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Views.Links;
using GossipLab.Views.Stage;
using GossipLab.Views.Why;

namespace GossipLab.Screens.Routes;

/// <summary>A lesson or story: the slides of its player beside the stage.</summary>
internal sealed class SiteCourse : SiteScreen
{
    private readonly OpenLesson _lesson;
    private readonly IDisposable _subscription;
    private readonly WhyAnswer _why;
    private (object Key, List<PageBlock> Blocks)? _text; // Finding the terms of a text costs more than a frame.

    private SiteCourse(ScreenHost host, OpenLesson lesson, Uri address)
        : base(host)
    {
        _lesson = lesson;
        _why = new WhyAnswer(host);
        var lab = Open(lesson.Lesson.FirstScenario, LabStart.Paused);
        Player = new CoursePlayer(lesson.ToCourse(), lab, PositionIn(address)) { SceneClock = host.Time };
        _subscription = Player.Subscribe(host.NotifyAsync, host.Visitor);
    }

    public CoursePlayer Player { get; }

    protected override Lab Main => Player.Lab;

    /// <summary>Returns the step that an address names; null if it is not that of a lesson or story.</summary>
    public static CourseStep? FindStep(Uri address)
    {
        var parts = address.AbsolutePath.Split('/', StringSplitOptions.RemoveEmptyEntries);
        if (parts.Length < 2 || $"/{parts[0]}" is not (PageRoutes.Learn or PageRoutes.Story))
        {
            return null;
        }

        var hasNumber = int.TryParse(parts.ElementAtOrDefault(2), CultureInfo.InvariantCulture, out var number);
        return new CourseStep(parts[1], hasNumber ? number - 1 : 0);
    }

    public static async Task<SiteScreen> OpenAsync(ScreenHost host, OpenLesson lesson, Uri address)
    {
        var screen = new SiteCourse(host, lesson, address);
        await screen.Player.Opened;
        return screen;
    }

    public override async Task<bool> TryShowAsync(Uri address)
    {
        if (FindStep(address)?.Slug != _lesson.Lesson.Slug)
        {
            return false;
        }

        _why.Dispose();
        await Player.SendAsync(new CourseRequest.GoTo(PositionIn(address)));
        return true;
    }

    public override ValueTask DisposeAsync()
    {
        _why.Dispose();
        _subscription.Dispose();
        return base.DisposeAsync();
    }

    protected override async Task<SitePage> BuildAsync()
    {
        await Player.UpdateAsync();
        var beliefs = await ReadBeliefsAsync();
        var slide = Player.Slide;
        var address = LessonPath.AddressOf(slide, slide.Index);
        var isFinished = slide.Phase == SlidePhase.Done || slide.Story?.Step.IsOptional is true;
        var hasTime = slide.HasTimeline && Player.Session is not null && !_why.IsOpen;
        return new SitePage(PageLayout.Course, $"{slide.Title} · {slide.Lesson.Title}")
        {
            Address = address,
            Place = $"{slide.Index} {slide.Position.Variation} {slide.Position.Seed} {slide.Phase} {_why.Place}",
            Phase = $"{(slide.Story is null ? "lesson" : "story")}-{slide.Phase}".ToLowerInvariant(),
            Finished = isFinished ? new CourseStep(slide.Lesson.Slug, slide.Index) : null,
            Top = [SlideBlocks.Steps(slide)],
            Run = Blocks.Of(
                SlideBlocks.Scenes(slide), SlideBlocks.Counters(slide), SlideBlocks.Stage(Player),
                hasTime ? RunBlocks.Time(Main.View) : null),
            Side = _why.IsOpen ? _why.Describe() : Blocks.Of([.. TextOf(slide), beliefs, .. ExtrasOf(slide)]),
            Footer = _why.IsOpen ? [WhyAnswer.CloseButton] : FooterOf(slide),
        };
    }

    protected override async Task HandleAsync(SiteRequest request)
    {
        var slide = Player.Slide;
        switch (request.Action)
        {
            case SiteAction.Answer:
                await AnswerAsync(slide, request);
                break;
            case SiteAction.Why when _why.IsOpen:
                _why.Dispose();
                break;
            case SiteAction.Why when WhyQuestion.OfStory(slide) is { } question:
                await Player.SendAsync(new CourseRequest.Skip());
                await _why.AskAsync(Main.View, question);
                break;
            case SiteAction.Vary:
                Host.Navigate(AddressOfVariation(slide, (int)request.Number));
                break;
            case SiteAction.OpenLab:
                Host.Navigate(LabLinkWriter.Share(Main.View, slide.Attempt?.Step.View.Panel));
                break;
            case var _ when RequestOf(request, slide) is { } own:
                await Player.SendAsync(own);
                Warn(Player.Refusal);
                break;
            default:
                await _why.HandleAsync(request);
                await base.HandleAsync(request);
                break;
        }
    }

    private static CourseRequest? RequestOf(SiteRequest request, Slide slide)
    {
        var number = (int)request.Number;
        return request.Action switch
        {
            SiteAction.Next => new CourseRequest.Next(request.Text ?? ""),
            SiteAction.Skip => new CourseRequest.Skip(),
            SiteAction.ChooseScene => new CourseRequest.ChooseScene(number),
            SiteAction.Again => new CourseRequest.TryAgain(),
            SiteAction.Select when slide.Story is not null =>
                new CourseRequest.Choose(NodeOf(request) ?? Core.Protocol.NodeId.None),
            _ => null,
        };
    }

    // An address of its own lets the browser's "Back" return to the run before.
    private static string AddressOfVariation(Slide slide, int index)
    {
        var position = new CoursePosition(slide.Index) { Variation = index < 0 ? null : index };
        return PageRoutes.Step(slide.Lesson.Slug, slide.Index) + PageRoutes.RunQuery(position, '?');
    }

    private CoursePosition PositionIn(Uri address)
    {
        var lesson = _lesson.Lesson;
        var index = Math.Clamp(FindStep(address)?.Index ?? 0, 0, lesson.StepCount - 1);
        return LessonLink.PositionIn(address, lesson, index);
    }

    // The text names the question that the reader saw.
    private async Task AnswerAsync(Slide slide, SiteRequest request)
    {
        if (slide is not { Attempt: { } attempt, Phase: SlidePhase.Waiting } || slide.Next?.Id != request.Text)
        {
            return;
        }

        var values = request.Values ?? [];
        if (ClassQuestion.Of("", attempt).FindRefusal(values) is { } refusal)
        {
            Warn(refusal);
            return;
        }

        await Player.SendAsync(new CourseRequest.Answer(values.Count == 0 ? null : new LessonAnswer(values)));
        Warn(Player.Refusal);
    }

    private async Task<BeliefsBlock?> ReadBeliefsAsync()
    {
        var slide = Player.Slide;
        if (slide is not { Phase: not SlidePhase.Waiting, Attempt.Step.View.Panel: "matrix" }
            || Main.View.Nodes > BeliefDrawing.MaxNodes)
        {
            return null;
        }

        var beliefs = await Main.ReadBeliefsAsync();
        return ReferenceEquals(slide.Scene, Player.Slide.Scene)
            ? new BeliefsBlock(beliefs.Nodes, LessonText.Beliefs, [.. BeliefDrawing.Of(beliefs)])
            {
                Id = LessonTestIds.Matrix,
            }
            : null;
    }

    private List<PageBlock> TextOf(Slide slide)
    {
        var view = Main.View;
        object key = (slide.Attempt, slide.Position, slide.Phase, slide.Result, slide.Chosen, slide.Plot?.Run.Count,
            view.Selected?.Id);
        if (_text is not { } known || !known.Key.Equals(key))
        {
            var blocks = slide is { Attempt: { } attempt }
                ? SlideBlocks.OfLesson(slide, attempt, view)
                : SlideBlocks.OfStory(slide, slide.Lesson.Story!); // A slide without an attempt is that of a story.
            known = (key, blocks);
            _text = known;
        }

        return known.Blocks;
    }

    private List<PageBlock> ExtrasOf(Slide slide)
    {
        var embed = new CopyBlock(SiteText.Embed, LessonPath.On(PageRoutes.Embed, slide)) { FrameTitle = slide.Title };
        var inLab = Player.Session is null
            ? null : Blocks.Button(LessonTestIds.InLab, LessonText.InLab, SiteAction.OpenLab);
        return Blocks.Of(
            slide is { IsLast: true, Phase: SlidePhase.Done, Story: not null } ? LinkToNextStory() : null,
            slide is { Phase: SlidePhase.Done, Attempt: { } attempt } ? SlideBlocks.Variations(slide, attempt) : null,
            slide.Phase == SlidePhase.Waiting ? null : RunBlocks.Rule(Main.View),
            slide is { Phase: SlidePhase.Waiting, Story: null }
                ? null : Blocks.Fold(LessonTestIds.More, LessonText.More, inLab, embed));
    }

    private LinkBlock? LinkToNextStory()
    {
        if (_lesson.Stored is not { Following: { } slug, FollowingTitle: var title })
        {
            return null;
        }

        var link = Blocks.ToScreen(LessonText.Stories.NextStory(title), PageRoutes.StoryStep(slug, 0));
        return link with { Id = LessonTestIds.NextStory };
    }

    private List<PageBlock> FooterOf(Slide slide)
    {
        var isStory = slide.Story is not null;
        if (slide.Phase == SlidePhase.Waiting && !isStory)
        {
            return []; // The form has its own buttons.
        }

        var back = Blocks.ToScreen(LessonText.Back, LessonPath.AddressOf(slide, slide.Index - 1)) with
        {
            Id = isStory ? LessonTestIds.StoryBack : LessonTestIds.Back,
            Style = "button back",
        };
        var next = NextOf(slide) with
        {
            Id = isStory ? LessonTestIds.StoryNext : LessonTestIds.Next,
            Style = slide.Phase == SlidePhase.Done ? "main" : "button",
        };
        var skip = Blocks.Button(
            isStory ? LessonTestIds.StorySkip : LessonTestIds.Skip, LessonText.Skip, SiteAction.Skip);
        var again = Blocks.Button(LessonTestIds.TryAgain, LessonText.TryAgain, SiteAction.Again);
        return Blocks.Of(
            slide.Index > 0 ? back : null,
            slide.Phase == SlidePhase.Running ? skip : null,
            slide is { Phase: SlidePhase.Done, Attempt.Step.HasOtherRuns: true } ? again : null,
            isStory || slide.Phase == SlidePhase.Done ? next : null);
    }

    private LinkBlock NextOf(Slide slide) => _lesson.Stored.Following switch
    {
        _ when !slide.IsLast => Blocks.ToScreen(LessonText.Next, LessonPath.AddressOf(slide, slide.Index + 1)),
        _ when slide.Story is not null => new LinkBlock(LessonText.Stories.ToLessons, PageRoutes.Learn),
        { } other => Blocks.ToScreen(LessonText.NextLesson, PageRoutes.Step(other, 0)),
        null => new LinkBlock(LessonText.All, PageRoutes.Learn),
    };
}
