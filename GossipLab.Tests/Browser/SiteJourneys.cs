using GossipLab.Benchmarks.StaticSite;
using GossipLab.Screens.Pages;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Classes;
using GossipLab.Tests.Site;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Game;
using GossipLab.Views.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>
/// The static site, from a plain file server in a subfolder. The benchmark <c>site check</c> plays all of it.
/// </summary>
[RealTime]
public sealed class SiteJourneys(BrowserFixture browser)
{
    private const string NotePlayheads = """
        () => {
          window.playheads = [];
          setInterval(() => playheads.push(document.querySelector("[data-testid=stage]").report().playheadMs), 20);
        }
        """;

    [Fact]
    public async Task The_value_spreads_before_the_engine_arrives_and_an_early_kill_takes_effect_without_a_jump_back()
    {
        await using var server = await StartAsync();
        var engine = new TaskCompletionSource();
        server.BeforeAnswer = path => path.EndsWith("engine.bin") ? engine.Task : Task.CompletedTask;
        await using var visit = await browser.VisitAsync(server.Address, VisitOptions.Phone);
        await visit.Page.GotoAsync(server.AddressOf("/"));
        await Expect(visit.Find("legend")).ToContainTextAsync("has 7");
        await visit.Page.EvaluateAsync(NotePlayheads);

        await visit.Find("home-kill").ClickAsync();
        await Expect(visit.Find("loading")).ToBeVisibleAsync();
        engine.SetResult();

        await Expect(visit.Find("home-kill")).ToHaveTextAsync("Restart n5");
        await Expect(visit.Find("legend")).ToContainTextAsync("lists n5 as alive");
        var playheads = await visit.Page.EvaluateAsync<double[]>("() => playheads");
        Assert.Equal(playheads.Order(), playheads);
        await AssertSoundAsync(visit);
    }

    [Fact]
    public async Task Runs_in_the_browser_have_the_hashes_the_texts_and_the_pictures_of_the_dashboard()
    {
        await using var server = await StartAsync();
        var options = new VisitOptions { HasReducedMotion = true, IsDark = true };
        await using var visit = await browser.VisitAsync(server.Address, options);
        var comparison = new SiteComparison(visit.Page, server, Patience.Max);

        await comparison.CompareLabAsync("/lab?s=partition-heal&t=20000");
        await comparison.CompareLabAsync("/lab?s=plumtree-heals&t=5035");
        await comparison.CompareLabAsync("/lab?s=push-sum&t=3010");
        await comparison.CompareLabAsync("/lab?s=cyclon&t=5000");
        await AssertSoundAsync(visit);
        await comparison.CompareCourseAsync(ClassRig.Lessons.Find(PublishedSite.BuiltIn)!, steps: 2);
        await AssertSoundAsync(visit);

        Faults.AssertNone(comparison.Disagreements);
        Assert.Equal((6, 12), (comparison.Hashes, comparison.Pictures));
    }

    [Fact]
    public async Task Badges_that_have_no_room_for_a_name_are_explained_above_the_stage()
    {
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address, VisitOptions.Phone);

        await visit.Page.GotoAsync(server.AddressOf("/lab?s=crash-detection&n=64&t=20000"));

        await Expect(visit.Page.GetByText("Small marks: what each node believes about n3.")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task After_one_visit_a_teachers_lesson_can_be_answered_offline_and_the_progress_stays()
    {
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address, VisitOptions.Phone);
        await visit.Page.GotoAsync(server.AddressOf("/learn"));
        await visit.Page.Locator("html[data-offline]").WaitForAsync();
        await visit.Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller");
        await server.StopAsync();

        await visit.Find($"lesson-card-{PublishedSite.Own}").ClickAsync();
        await visit.Page.GetByLabel("Your answer").FillAsync("16");
        await AssertSoundAsync(visit);
        await visit.Page.Keyboard.PressAsync("Enter");
        await visit.Find("lesson-skip").ClickAsync();
        await Expect(visit.Find("lesson-verdict")).ToHaveTextAsync("Correct.");
        await Expect(visit.Find("lesson-band")).ToHaveTextAsync("200 other random runs: always 16");
        await visit.Find("lesson-next").ClickAsync();

        await Expect(visit.Find($"lesson-card-{PublishedSite.Own}")).ToContainTextAsync("My <own> lesson");
        await Expect(visit.Find($"lesson-card-{PublishedSite.Own}")).ToContainTextAsync("1 done");
        await AssertSoundAsync(visit);
    }

    [Fact]
    public async Task A_reload_keeps_a_game_and_the_branches_of_a_lab()
    {
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address, VisitOptions.Phone);
        await visit.Page.GotoAsync(server.AddressOf("/game"));
        await visit.Find(GameTestIds.Start).ClickAsync();
        await visit.Find(GameTestIds.Pause).ClickAsync();
        await Expect(visit.Find(GameTestIds.Pause)).ToHaveTextAsync(GameText.Continue);
        var board = await visit.Find(GameTestIds.Board).TextContentAsync();

        await ReloadAsync(visit);

        await Expect(visit.Find(GameTestIds.Board)).ToHaveTextAsync(board ?? "");

        await visit.Page.GotoAsync(server.AddressOf("/lab?s=hello&t=3000"));
        await visit.Find(SiteTestIds.StepBack).ClickAsync();
        await visit.Find(SiteTestIds.Kill).ClickAsync();
        await Expect(visit.Find(SiteTestIds.Branch).Locator("option")).ToHaveCountAsync(2);
        await ReloadAsync(visit);

        await Expect(visit.Find(SiteTestIds.Branch).Locator("option")).ToHaveCountAsync(2);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_choice_in_the_story_counts_also_if_the_next_step_is_opened_at_once()
    {
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address, VisitOptions.Phone);
        await visit.Page.GotoAsync(server.AddressOf("/story/one-value/7"));
        await Expect(visit.Page.Locator("body")).ToHaveAttributeAsync("data-engine", "live");

        // As on a slow device, each time limit that the two clicks start ends before the engine has answered.
        await visit.Page.EvaluateAsync(
            """
            ids => {
              const usual = setTimeout;
              window.setTimeout = action => usual(action);
              ids.forEach(id => document.querySelector(`[data-testid=${id}]`).click());
              window.setTimeout = usual;
            }
            """,
            new[] { LessonTestIds.StoryAction, LessonTestIds.StoryNext });

        await Expect(visit.Page).ToHaveURLAsync(server.AddressOf("/story/one-value/8/?chose=7"));
    }

    [Fact]
    public async Task The_stage_is_dimmed_while_a_long_jump_passes_moments_that_nobody_asked_for()
    {
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address);

        await visit.Page.GotoAsync(server.AddressOf("/lab?s=swim-1000&t=3000000"));

        await Expect(visit.Page.Locator("[data-status=moving] > .stage-view")).Not.ToHaveCSSAsync("opacity", "1");
    }

    [Fact]
    public async Task A_main_button_keeps_its_text_readable_under_the_pointer()
    {
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address, new VisitOptions { HasReducedMotion = true });
        await visit.Page.GotoAsync(server.AddressOf("/story/one-value/1"));

        await visit.Page.Locator("button.main").HoverAsync();

        await AssertSoundAsync(visit);
    }

    [Fact]
    public async Task A_link_with_the_node_of_a_student_leads_to_the_dashboard()
    {
        var setup = new UserNodeOptions("echo", 3) { Record = RecordedCode.Write([]) };
        var scenario = UserNodeProtocol.Attach(new Scenario { Nodes = 3 }, setup);
        var link = LabLinkWriter.Share(scenario, standAt: null) ?? "";
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address, VisitOptions.Phone);

        await visit.Page.GotoAsync(server.AddressOf(link));

        await Expect(visit.Find(SiteTestIds.Notice)).ToHaveTextAsync(SiteText.HasUserCode);
        await Expect(visit.Find(SiteTestIds.InDashboard)).ToHaveAttributeAsync("href", $"http://localhost:5080{link}");
        await AssertSoundAsync(visit);
    }

    [Fact]
    public async Task An_operator_finds_a_log_message_in_the_documents()
    {
        await using var server = await StartAsync();
        await using var visit = await browser.VisitAsync(server.Address, VisitOptions.Phone with { IsDark = true });
        await visit.Page.GotoAsync(server.AddressOf("/diagnose"));
        await Expect(visit.Find("notice")).ToBeVisibleAsync();
        await visit.Page.GotoAsync(server.AddressOf("/docs"));

        await visit.Page.GetByRole(AriaRole.Searchbox).FillAsync("memberlist: Refuting a suspect message (from: a3)");
        await Expect(visit.Find("results").GetByRole(AriaRole.Link).First).ToContainTextAsync("Refuting a suspect");
        await AssertSoundAsync(visit);
        await visit.Find("results").GetByRole(AriaRole.Link).First.ClickAsync();

        await Expect(visit.Page.Locator("h3:target")).ToBeInViewportAsync();
    }

    [Fact]
    public async Task A_step_plays_in_a_frame_of_another_site()
    {
        await using var server = await StartAsync();
        await using var other = await OtherSite.StartAsync();
        await using var visit = await browser.VisitAsync(server.Address);
        await visit.Page.GotoAsync($"http://slides.example:{other.Port}/");

        await visit.Page.SetContentAsync(
            $"<iframe src='{server.AddressOf("/embed/?lesson=one-value&step=2")}' width=800 height=560></iframe>");
        var frame = visit.Page.FrameLocator("iframe");
        await frame.GetByTestId("play").ClickAsync();

        await Expect(frame.Locator("body")).ToHaveAttributeAsync("data-phase", "done");
        await Expect(frame.GetByTestId("node-n1")).ToBeAttachedAsync();
    }

    [Fact]
    public async Task An_engine_that_cannot_be_loaded_is_reported()
    {
        await using var server = await StartAsync();
        server.BeforeAnswer = path => path.EndsWith("engine.bin") ? throw new IOException("gone") : Task.CompletedTask;
        await using var visit = await browser.VisitAsync(server.Address);

        await visit.Page.GotoAsync(server.AddressOf("/game"));

        await Expect(visit.Find("alert")).ToContainTextAsync("The simulator could not be loaded.");
    }

    private static async Task<SiteServer> StartAsync() => await SiteServer.StartAsync(await PublishedSite.FindAsync());

    // The history of the browser is written a moment after a change.
    private static async Task ReloadAsync(Visit visit)
    {
        await Expect(visit.Page.Locator("body[data-unsaved]")).ToHaveCountAsync(0);
        await visit.Page.ReloadAsync();
    }

    private static async Task AssertSoundAsync(Visit visit)
    {
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        Assert.Equal(0, await visit.OverflowAsync());
        Faults.AssertNone(visit.Errors);
    }
}
