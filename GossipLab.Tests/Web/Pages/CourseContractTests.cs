using Bunit;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Routes;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Recordings;
using GossipLab.Tests.Services.Classes;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.Site;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Classes;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Presenter;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Features.Stage;
using GossipLab.Web.Pages;
using GossipLab.Web.Pages.Learn;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Pages;

/// <summary>
/// Every step of every built-in story and lesson shows the same runs and the same result in all six places: its own
/// screen, the presenter, a class, an embedded frame, a recording and the static site.
/// </summary>
public sealed class CourseContractTests : MudContext
{
    // The optional step is taken, and another node than the suggested one is killed.
    private const string OwnChoices = "7,8n6";

    private readonly NavigationManager _navigation;

    public CourseContractTests()
    {
        Services.AddLogging();
        Services.AddSingleton(TimeProvider.System);
        Services.AddSingleton<LabDirectory>();
        Services.AddSingleton(Catalog);
        Services.AddSingleton(new RealClusterLimits()).AddSingleton(Server.Scheduler).AddSingleton<NodeStarter>();
        Services.AddSingleton<RealClusterDirectory>();
        Services.AddSingleton<PresentationService>();
        Services.AddScoped<TermUse>();
        Services.AddTransient(services => services.GetRequiredService<VisitorRuns>().CreateWatch());
        ComponentFactories.AddStub<StageHost>().AddStub<StartClassButton>().AddStub<TakeHomeItems>();
        ComponentFactories.AddStub<LabBackup>().AddStub<RemoteKeys>().AddStub<LessonMenu>();
        SetRendererInfo(new("Server", isInteractive: true));
        _navigation = Services.GetRequiredService<NavigationManager>();
    }

    public static TheoryData<string, string> Courses =>
    [
        .. Catalog.Stories.Concat(Catalog.All).Select(lesson => (lesson.Slug, "")),
        (Catalog.Stories[0].Slug, OwnChoices),
    ];

    private static LessonCatalog Catalog => ClassRig.Lessons;

    [Theory]
    [MemberData(nameof(Courses))]
    public async Task All_six_places_show_the_same_runs_and_results(string slug, string choices)
    {
        var lesson = Catalog.Find(slug)!;
        var course = Course.Of(lesson);
        course.Choices = choices;
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassContent.Of(lesson) with { Choices = choices }, students: 0);
        await using var site = (SiteCourse)await SiteRig.OpenScreenAsync(LessonPath.AddressOf(lesson, 0));
        var recorded = new Queue<RecordingPart>(RecordingPlan.Of(lesson, choices).Parts);

        foreach (var step in Enumerable.Range(0, lesson.StepCount).Where(step => !course.IsLeftOut(step)))
        {
            var own = await OnOwnScreenAsync(lesson, step, choices);
            var parts = own.Runs.Select(_ => recorded.Dequeue()).ToList();

            Assert.Equal(Math.Max(1, own.Slide.SceneNames.Count), own.Runs.Count);
            AssertSame(own, await InPresenterAsync(LessonPath.On(PageRoutes.Present, own.Slide)));
            AssertSame(own, await InClassAsync(rig, step));
            AssertSame(own, await OnSiteAsync(site, PageRoutes.StoryStep(lesson.Slug, step, choices)));
            Assert.Equal(own.Runs, await EmbeddedAsync(LessonPath.On(PageRoutes.Embed, own.Slide)));
            Assert.Equal(own.Runs, parts.Select(part => EndOf(part.Scene)));
            Assert.All(parts, part => Assert.StartsWith(own.Slide.Text, part.Text, StringComparison.Ordinal));
            Assert.Single(parts, part => !part.ContinuesStep);
            Assert.EndsWith(own.Slide.Result, parts[^1].Result, StringComparison.Ordinal);
            await DisposeComponentsAsync();
        }

        Assert.Empty(recorded);
    }

    [Fact]
    public async Task The_speaker_notes_have_the_answer_of_the_variation_that_is_presented()
    {
        var lesson = Catalog.Find("rumour")!;
        await using var lab = LabRig.Open(lesson.FirstScenario);
        var player = new CoursePlayer(Course.Of(lesson), lab, new CoursePosition(2));
        var talk = new PresentedCourse(player);
        var answers = new List<string>();

        foreach (var variation in new int?[] { 0, null })
        {
            var position = new CoursePosition(2) { Variation = variation, HasBegun = true };
            await player.SendAsync(new CourseRequest.GoTo(position));
            answers.Add(player.Slide.Answer);

            Assert.Contains(new SpeakerNote(LessonText.PresenterAnswer, player.Slide.Answer), talk.Notes);
            Assert.Contains(new SpeakerNote(LessonText.PresenterWhy, player.Slide.Result), talk.Notes);
        }

        Assert.Distinct(answers);
    }

    private static void AssertSame(Shown expected, Shown actual)
    {
        static string TextOf(Slide slide) => string.Join('\n', slide.Position, slide.Phase, slide.Title, slide.Text,
            slide.Question, slide.Answer, slide.Result, slide.KeyPoint, slide.SceneLabel, slide.Places, slide.Next);

        Assert.Equal(expected.Runs, actual.Runs);
        Assert.Equal(TextOf(expected.Slide), TextOf(actual.Slide));
    }

    private static string EndOf(LabView view) => $"{view.Now} {view.TraceHash} {view.Subject} {view.Lens}";

    private static string EndOf(Scene scene)
    {
        var player = new LabPlayer(scene with { Start = scene.End }, LabStart.Paused);
        player.Continue(WorkBudget.OfEvents(long.MaxValue));
        return EndOf(new LabViewBuilder().Build(player, new(), epoch: 1, isParked: false));
    }

    // Drags the timeline to its end.
    private static async Task<string> WatchAsync(Lab lab)
    {
        await lab.SendAsync(new JumpTo(Instant.Max));
        return EndOf(lab.View);
    }

    // The runs of a step follow each other by themselves, after a second.
    private static async Task<List<string>> WatchAllAsync<T>(IRenderedComponent<T> page, Lab lab)
        where T : IComponent
    {
        var runs = new List<string>();
        while (page.FindAll("[data-phase=done]").Count == 0)
        {
            await lab.SendAsync();
            var epoch = lab.View.Epoch;
            runs.Add(await WatchAsync(lab));
            await page.WaitForStateAsync(() => lab.View.Epoch > epoch || page.FindAll("[data-phase=done]").Count > 0);
        }

        return runs.Count > 0 ? runs : [await WatchAsync(lab)];
    }

    private static async Task<Shown> InClassAsync(ClassRig rig, int step)
    {
        await rig.Live.GoToAsync(step);
        return await LeadAsync(async () => (await rig.ViewAsync()).Slide!, rig.AdvanceAsync, () => rig.Live.View!.Lab!);
    }

    private static async Task<Shown> OnSiteAsync(SiteCourse site, string address)
    {
        Assert.True(await site.TryShowAsync(ScreenRouter.AddressOf(address)));
        var player = site.Player;
        var shown = await LeadAsync(LookAsync, NextAsync, () => player.Lab);
        Assert.Contains(shown.Slide.Result, SiteRig.TextOf(await site.DescribeAsync()), StringComparison.Ordinal);
        return shown;

        Task NextAsync() => site.ActAsync(new SiteRequest(SiteAction.Next) { Text = player.Slide.Next?.Id });

        async Task<Slide> LookAsync()
        {
            await site.DescribeAsync();
            return player.Slide;
        }
    }

    // Presses "next" whenever the step waits for that, and watches each run to its end.
    private static async Task<Shown> LeadAsync(Func<Task<Slide>> look, Func<Task> next, Func<Lab> lab)
    {
        var runs = new List<string>();
        do
        {
            while ((await look()).Next?.Kind is SlideActionKind.Begin or SlideActionKind.NextScene)
            {
                await next();
            }

            runs.Add(await WatchAsync(lab()));
        }
        while ((await look()).Phase == SlidePhase.Running);
        return new Shown(await look(), runs);
    }

    private async Task<Shown> OnOwnScreenAsync(Lesson lesson, int step, string choices)
    {
        await using var lab = LabRig.Open(lesson.FirstScenario);
        _navigation.NavigateTo(PageRoutes.StoryStep(lesson.Slug, step, choices));
        var page = Render<CourseScreen>(parameters => parameters
            .Add(one => one.Lesson, lesson).Add(one => one.Index, step).Add(one => one.Lab, lab));
        await page.InvokeAsync(() => Task.WhenAll(
            page.FindAll($"[data-testid={LessonTestIds.NoIdea}], [data-testid={LessonTestIds.StoryAction}]")
                .Select(button => button.ClickAsync(new()))));

        var runs = await WatchAllAsync(page, lab);
        var slide = lesson.Story is null
            ? page.FindComponent<LessonPanel>().Instance.Slide : page.FindComponent<StoryPanel>().Instance.Slide;
        await DisposeComponentsAsync();
        return new Shown(slide, runs);
    }

    private async Task<Shown> InPresenterAsync(string address)
    {
        _navigation.NavigateTo(address);
        var page = Render<PresentPage>();
        await page.WaitForElementAsync($"[data-testid={PresenterTestIds.Next}]");
        var presentation = page.FindComponent<PresentBar>().Instance.Presentation;
        var player = ((PresentedCourse)presentation.Talk).Player;
        await player.Opened;

        var shown = await LeadAsync(LookAsync, () => presentation.DoAsync(RemoteAction.Next), () => presentation.Lab);
        await page.WaitForStateAsync(() => page.FindComponent<CourseBoard>().Instance.Slide.Phase == SlidePhase.Done);
        return shown with { Slide = page.FindComponent<CourseBoard>().Instance.Slide };

        async Task<Slide> LookAsync()
        {
            await player.UpdateAsync();
            return player.Slide;
        }
    }

    private async Task<List<string>> EmbeddedAsync(string address)
    {
        _navigation.NavigateTo(address);
        var page = Render<EmbedPage>();
        await page.WaitForElementAsync("[data-phase=waiting]");
        await page.InvokeAsync(() => Find(page, PageTestIds.EmbedPlay).ClickAsync(new()));

        await page.WaitForStateAsync(page.HasComponent<Bunit.TestDoubles.Stub<StageHost>>);
        var stage = page.FindComponent<Bunit.TestDoubles.Stub<StageHost>>().Instance.Parameters;
        return await WatchAllAsync(page, (Lab)stage.Get(host => host.Session));
    }

    private sealed record Shown(Slide Slide, List<string> Runs);
}
