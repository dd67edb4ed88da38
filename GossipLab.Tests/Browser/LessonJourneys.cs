using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Working through lessons.</summary>
[RealTime]
public sealed class LessonJourneys(BrowserFixture browser)
{
    // The field and key for each kind of question. For a question about an order, the initial order is submitted.
    private static readonly (string Field, string Key)[] Fields =
        [("lesson-number", "8"), ("node-n0", "Enter"), ("lesson-option-0", "Space"), ("lesson-point-0", "ArrowUp")];

    [Fact]
    public async Task Two_clicks_lead_into_the_first_lesson_and_the_keyboard_through_it()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/");
        await visit.Page.Locator("main a[href='/learn']").First.ClickAsync();
        await visit.Find("lesson-card-rumour").ClickAsync();

        await WalkAsync(visit, steps: 7);

        await Expect(visit.Find("lesson-card-rumour")).ToContainTextAsync("all 7 steps done");
        Faults.AssertNone(visit.Errors);
    }

    [Theory]
    [InlineData("two-truths", 6, false)]
    [InlineData("refutation", 7, true)]
    public async Task The_keyboard_leads_through_a_lesson_of_choices_and_orders(string slug, int steps, bool isPhone)
    {
        await using var visit = await browser.VisitAsync(isPhone ? VisitOptions.Phone with { IsDark = true } : null);
        await visit.GoAsync($"/learn/{slug}/1");

        await WalkAsync(visit, steps);

        await Expect(visit.Find($"lesson-card-{slug}")).ToContainTextAsync($"all {steps} steps done");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_a_step_is_tried_again_and_a_reload_keeps_its_seed()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/learn/rumour/2");
        await visit.Find("lesson-no-idea").TapAsync();
        await visit.SkipAsync();

        await Expect(visit.Find("lesson-again")).ToBeInViewportAsync(new() { Ratio = 1 });
        await visit.Find("lesson-again").TapAsync();
        await Expect(visit.Find("lesson")).ToHaveAttributeAsync("data-phase", "waiting");
        await visit.ReachAsync("seed=");
        var seed = visit.Page.Url.Split("seed=")[1];
        await visit.ReloadAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-seed", seed);
        await Expect(visit.Page.Locator("#lesson-step")).ToContainTextAsync($"seed {seed}");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_a_moment_is_answered_by_touching_the_timeline()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/learn/killed-is-not-frozen/1");
        await Expect(visit.Find("lesson-timeline")).ToBeInViewportAsync(new() { Ratio = 1 });

        await visit.Find("lesson-timeline").TapAsync();
        await Expect(visit.Find("lesson-number")).ToHaveValueAsync("10");
        await visit.Find("lesson-number").FillAsync("7");
        await Expect(visit.Find("lesson-timeline")).ToHaveValueAsync("7");
        await visit.Find("lesson-timeline").PressAsync("ArrowRight");
        await Expect(visit.Find("lesson-number")).ToHaveValueAsync("7.2");
        await visit.Find("lesson-check").TapAsync();
        await visit.SkipAsync();

        await Expect(visit.Find("lesson-outcome")).ToContainTextAsync("7.2 seconds");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_click_on_the_label_at_the_end_of_the_timeline_leads_to_its_moment()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn/rumour/3");
        await visit.Find("lesson-no-idea").ClickAsync();
        await visit.SkipAsync();
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "16");
        await visit.Find("moment-slider").PressAsync("Home");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "7");

        await visit.Find("moment-label").GetByText("all have 7").ClickAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "16");
    }

    [Fact]
    public async Task The_GC_pause_is_found_by_name_from_the_lesson_and_in_the_scenario_menu()
    {
        await using var visit = await browser.VisitAsync(new() { Width = 1440, Height = 900 });
        await visit.GoAsync("/learn/refutation/1");
        var menu = visit.Find("scenario-menu").GetByRole(AriaRole.Button);

        await visit.Find("lesson-more").GetByRole(AriaRole.Button).ClickAsync();
        await visit.Page.GetByText("GC pause").ClickAsync();
        await Expect(menu).ToHaveTextAsync("False death after a GC pause");
        await menu.ClickAsync();

        await Expect(visit.Find("scenario-stall-false-death")).ToContainTextAsync("GC pause");
        Assert.Equal(0, await menu.GetByText("GC pause").EvaluateAsync<int>("it => it.scrollWidth - it.clientWidth"));
    }

    [Fact]
    public async Task The_lesson_on_simultaneous_sets_shows_two_values_after_a_prediction_of_one()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn/two-truths/1");

        await visit.Find("lesson-number").FillAsync("1");
        await visit.Find("lesson-check").ClickAsync();
        await visit.SkipAsync();

        await Expect(visit.Find("lesson-given")).ToHaveTextAsync("1 value");
        await Expect(visit.Find("lesson-answer")).ToHaveTextAsync("2 values");
        await Expect(visit.Find("lesson-band")).ToHaveTextAsync("always 2");
        await Expect(visit.Find("lesson-outcome")).ToContainTextAsync("200 other random runs");
        await Expect(visit.Find("lesson-outcome")).Not.ToContainTextAsync("Value.Tie.Lost");
        await Expect(visit.Find("lesson-counters")).ToContainTextAsync("Nodes with 5");
        await Expect(visit.Page.GetByLabel("Lesson steps")).Not.ToContainTextAsync("✓");
    }

    [Theory]
    [InlineData("/learn/rumour/1")]
    [InlineData("/learn/the-wall/1")]
    [InlineData("/story/one-value/5")]
    public async Task The_first_screen_has_a_large_stage_and_few_controls(string address)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(address);
        await visit.Page.Locator("[data-shown]").WaitForAsync();

        var stage = (await visit.Find("stage").BoundingBoxAsync())!;
        var controls = await visit.Page.Locator("main :is(a, button, input, select):not([data-node], nav *):visible")
            .CountAsync();

        Assert.InRange(stage.Width * stage.Height / (1440 * 900), 0.55, 1);
        Assert.InRange(controls, 4, 14);
    }

    [Fact]
    public async Task No_control_plays_the_run_before_the_answer_and_the_lab_continues_it_afterwards()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn/rumour/1");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "1");
        await Expect(visit.Find("moment-bar")).ToHaveCountAsync(0);

        await visit.Find("lesson-no-idea").ClickAsync();
        await visit.Find("lesson-verdict").WaitForAsync();
        await visit.Find("lesson-in-lab").ClickAsync();

        await Expect(visit.Find("lesson")).ToHaveCountAsync(0);
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "3");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_variation_stays_after_a_reload_and_after_presenting_it()
    {
        await using var visit = await browser.VisitAsync();
        var title = visit.Find("lesson").Locator("h1");
        await visit.GoAsync("/learn/rumour/3");
        await visit.Find("lesson-no-idea").ClickAsync();
        await visit.SkipAsync();

        await visit.Find("lesson-try-0").ClickAsync();
        await visit.ReachAsync("/3[?]try=1$");
        await visit.Page.ReloadAsync();
        await Expect(title).ToContainTextAsync("fan-out 1");

        await visit.GoAsync("/present?lesson=rumour&step=3&try=1");
        await Expect(visit.Find("present-leave")).ToHaveAttributeAsync("href", "/learn/rumour/3?try=1");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_curve_is_drawn_in_one_stroke_and_compared_with_the_runs()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/learn/rumour/6");
        await visit.Find("lesson-check").ClickAsync();
        await Expect(visit.Find("lesson")).ToContainTextAsync("Draw your curve");

        await StrokeAsync(visit, 8);
        await Expect(visit.Find("lesson-point-7")).ToHaveAttributeAsync("aria-valuetext", "128 nodes");
        await visit.Find("lesson-check").ClickAsync();
        await visit.SkipAsync();

        await Expect(visit.Find("lesson-answer")).ToContainTextAsync("3 · 9 · ");
        await Expect(visit.Find("lesson-verdict")).ToContainTextAsync("of your 8 points");
        Assert.Equal(0, await visit.OverflowAsync());
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Theory]
    [InlineData("/learn")]
    [InlineData("/learn/rumour/1")]
    [InlineData("/learn/rumour/6")]
    [InlineData("/learn/two-truths/2")]
    [InlineData("/lab?s=simultaneous-sets&tab=rules&t=3000")]
    public async Task Pages_have_no_accessibility_violations(string address)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(address);
        await visit.Find(address == "/learn" ? "lesson-card-rumour" : "lab").WaitForAsync();

        Assert.Empty(await Axe.FindBarriersAsync(visit));
    }

    [Theory]
    [InlineData(320, 568)]
    [InlineData(844, 390)]
    [InlineData(1024, 768)]
    public async Task A_lesson_fits_the_width_of_every_screen(int width, int height)
    {
        await using var visit = await browser.VisitAsync(new() { Width = width, Height = height });
        await visit.GoAsync("/learn/two-truths/2");

        await visit.Find("lesson-option-0").ClickAsync();
        await visit.Find("lesson-check").ClickAsync();
        await visit.SkipAsync();

        await Expect(visit.Find("lesson-answer")).ToContainTextAsync("accept only a greater generation");
        await Expect(visit.Find("lesson-given")).ToHaveTextAsync("the same");
        Assert.Equal(0, await visit.OverflowAsync());
    }

    // Goes from the first question to the list of lessons, using only the keyboard.
    private static async Task WalkAsync(Visit visit, int steps)
    {
        for (var step = 1; step <= steps; step++)
        {
            await Expect(visit.Find("lesson")).ToHaveAttributeAsync("data-step", $"{step}");
            await Expect(visit.Find("lesson")).ToHaveAttributeAsync("data-phase", "waiting");
            await Expect(visit.Page.Locator("#lesson-step")).ToBeFocusedAsync();
            await AnswerAsync(visit);
            await Expect(visit.Page.Locator("#lesson-skip:focus, #lesson-outcome:focus")).ToBeVisibleAsync();
            await visit.Page.Keyboard.PressAsync("Enter");
            await Expect(visit.Find("lesson-verdict")).ToBeVisibleAsync();
            await Expect(visit.Find("lesson-verdict")).ToBeFocusedAsync();
            Assert.Equal(0, await visit.OverflowAsync());
            await (step < steps ? visit.PressAsync("lesson-next") : Task.CompletedTask);
        }

        await Expect(visit.Find("lesson-takeaway")).ToBeInViewportAsync();
        await visit.PressAsync("lesson-all");
    }

    // Draws from the lower left to the upper right corner with the mouse button held down.
    private static async Task StrokeAsync(Visit visit, int points)
    {
        var (first, last) = (visit.Find("lesson-point-0"), visit.Find($"lesson-point-{points - 1}"));
        await first.EvaluateAsync("slider => slider.scrollIntoView({ block: 'nearest', behavior: 'instant' })");
        await Expect(visit.Page.Locator("[data-drawable]")).ToHaveCountAsync(1);
        var from = (await first.BoundingBoxAsync())!; // Scrolled into view above.
        var to = (await last.BoundingBoxAsync())!;
        await visit.Page.Mouse.MoveAsync(from.X + from.Width / 2, from.Y + from.Height - 2);
        await visit.Page.Mouse.DownAsync();
        await visit.Page.Mouse.MoveAsync(to.X + to.Width / 2, to.Y + 2, new() { Steps = points });
        await visit.Page.Mouse.UpAsync();
    }

    private static async Task AnswerAsync(Visit visit)
    {
        foreach (var (field, key) in Fields)
        {
            if (await visit.Find(field == "node-n0" ? "lesson-node" : field).CountAsync() > 0)
            {
                await visit.PressAsync(field, key);
            }
        }

        var isOnStage = await visit.Find("lesson-node").CountAsync() > 0;
        await visit.PressAsync("lesson-check", tab: isOnStage ? "Shift+Tab" : "Tab");
    }
}
