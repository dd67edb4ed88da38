using System.Globalization;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Home;
using GossipLab.Views.Stage;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>The main functions of the lab, from the first page to a shared run.</summary>
[RealTime]
public sealed class LabJourneys(BrowserFixture browser)
{
    private const string ManualHello = "/lab?s=hello&seed=7&clock=manual";

    /// <summary>On a slow connection, a reload can come before the address of a new run.</summary>
    [Fact]
    public async Task An_address_from_before_a_restart_is_replaced_by_that_of_the_run()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(ManualHello);
        await visit.Page.WaitForFunctionAsync("() => location.search.includes('lab=')");
        var outdated = await visit.Page.EvaluateAsync<string>("location.href");
        await visit.Find("scenario-menu").GetByRole(AriaRole.Button).ClickAsync();
        await visit.Find("scenario-push-pull-64").ClickAsync();
        await visit.Page.WaitForFunctionAsync("() => location.search.includes('s=push-pull-64')");

        await visit.GoAsync(outdated);

        await visit.Page.WaitForFunctionAsync("() => location.search.includes('s=push-pull-64')");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-seed", "5");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_the_stage_has_room_while_a_partition_is_planned()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/lab?s=plumtree-heals&t=3900&tab=more");

        await visit.Find("wall").ClickAsync();
        await visit.Find("wall-bar").WaitForAsync();

        Assert.InRange((await visit.Find("stage").BoundingBoxAsync())?.Height ?? 0, 200, 844);
    }

    [Fact]
    public async Task On_a_phone_the_actions_keep_their_places_and_no_notice_covers_them()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/lab?s=hello&t=20000");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", "20000");
        var kill = visit.Find("quick-kill");
        var before = (await kill.BoundingBoxAsync())!;

        await kill.ClickAsync();
        await Expect(visit.Find("quick-restart")).ToBeEnabledAsync();
        Assert.Equal(before.X, (await kill.BoundingBoxAsync())!.X);

        await visit.Find("moment-slider").FillAsync("75");
        await Expect(visit.Find("quick-restart")).ToBeDisabledAsync();
        await kill.ClickAsync();
        var notice = (await visit.Page.Locator(".mud-snackbar").BoundingBoxAsync())!;
        Assert.InRange(notice.Y + notice.Height, 0, before.Y);
    }

    [Fact]
    public async Task A_visitor_who_touches_nothing_sees_all_nodes_informed()
    {
        await using var visit = await browser.VisitFirstTimeAsync();

        await visit.GoAsync("/");

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "16");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_poster_and_the_clock_wait_for_the_first_frame()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.Page.AddInitScriptAsync("""
            window.moments = [];
            new MutationObserver(() => {
              if (document.readyState === "loading") return; // The browser shows the page in parts.
              const lab = document.querySelector("[data-testid=lab]");
              const frame = document.querySelector("[data-testid=stage]")?.closest("section");
              const posters = [...document.querySelectorAll("[data-testid=poster]")];
              const isPoster = posters.some(one => one.checkVisibility());
              const play = document.querySelector("[data-testid=play]")?.getAttribute("aria-label");
              if (!frame || !("shown" in frame.dataset)) moments.push([isPoster, play, lab?.dataset.t ?? "0"].join());
            }).observe(document, { subtree: true, childList: true, attributes: true });
            """);

        await visit.GoAsync("/");
        await visit.Page.Locator("[data-shown]").WaitForAsync();

        var moments = await visit.Page.EvaluateAsync<string[]>("moments.filter(one => !one.startsWith('false,,'))");
        Assert.Equal(["true,Pause,0"], moments.Distinct());
    }

    [Fact]
    public async Task A_hidden_page_causes_less_than_a_kilobyte_a_second()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        var traffic = new Traffic(visit.Page);
        await visit.GoAsync("/lab?s=hello");
        await visit.Page.Locator("[data-shown]").WaitForAsync();
        await visit.Page.WaitForFunctionAsync("() => document.querySelector('[data-testid=lab]').dataset.t > 1000");
        Assert.InRange(traffic.Bytes, 10_000, long.MaxValue); // Shows that received data is counted.

        await visit.Page.EvaluateAsync("""
            () => {
              Object.defineProperty(document, "visibilityState", { value: "hidden", configurable: true });
              document.dispatchEvent(new Event("visibilitychange"));
            }
            """);

        await traffic.UntilBelowAsync(bytesPerSecond: 1_000);
    }

    [Fact]
    public async Task One_link_opened_twice_gives_one_run_and_another_seed_gives_another()
    {
        await using var visit = await browser.VisitAsync();

        var first = await HashesOfThreeRoundsAsync(visit, ManualHello);
        var second = await HashesOfThreeRoundsAsync(visit, ManualHello);
        var other = await HashesOfThreeRoundsAsync(visit, "/lab?s=hello&seed=8&clock=manual");

        Assert.Equal(first, second);
        Assert.Empty(first.Intersect(other));
    }

    [Fact]
    public async Task A_node_killed_by_mouse_is_detected_by_all_and_returns_with_a_higher_incarnation()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(ManualHello);
        await visit.Find("stage").Locator("canvas").First.WaitForAsync();
        await visit.Find("node-n3").FocusAsync();
        await visit.Page.Keyboard.PressAsync("Enter");

        await visit.Find("node-inspector").GetByTestId("kill").ClickAsync();
        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-up", "false");
        await StepRoundsAsync(visit, 8);

        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-burying", "15");
        await visit.Find("node-inspector").GetByTestId("restart").ClickAsync();
        await StepRoundsAsync(visit, 4);
        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-up", "true");
        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-burying", "0");
        var incarnation = await visit.Find("node-n3").GetAttributeAsync("data-incarnation");
        Assert.InRange(int.Parse(incarnation ?? "", CultureInfo.InvariantCulture), 2, 9);
    }

    [Fact]
    public async Task No_text_of_the_curve_is_cut_off_after_a_crash()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync($"{ManualHello}&tab=more.curve");
        await visit.Find("node-n3").PressAsync("Enter");
        await visit.Find("node-inspector").GetByTestId("kill").ClickAsync();
        await StepRoundsAsync(visit, 2);
        await visit.Find("disagreement").WaitForAsync();

        foreach (var width in new[] { 1440, 1366, 1280, 1024 })
        {
            await visit.Page.SetViewportSizeAsync(width, 900);
            Faults.AssertNone(await visit.Page.Locator(".curve :is(header, .readings) > *").EvaluateAllAsync<string[]>(
                "all => all.filter(e => e.scrollWidth > e.clientWidth).map(e => `${innerWidth} px: ${e.innerText}`)"));
        }
    }

    [Fact]
    public async Task A_node_killed_by_keyboard_is_dead_in_the_view_of_another()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(ManualHello);
        await StepRoundsAsync(visit, 1);
        await visit.Find("stage").Locator("canvas").First.WaitForAsync();
        await visit.Find("node-n3").FocusAsync();

        await visit.Page.Keyboard.PressAsync("k");
        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-up", "false");
        await StepRoundsAsync(visit, 8);
        await visit.Find("node-n7").FocusAsync();
        await visit.Page.Keyboard.PressAsync("t");

        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-belief", "dead");
    }

    [Fact]
    public async Task Steps_move_time_and_reload_finds_the_same_run()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(ManualHello);
        await StepRoundsAsync(visit, 2);
        var hash = await visit.Find("lab").GetAttributeAsync("data-trace-hash");

        await visit.ReloadAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-trace-hash", hash!); // Set since the first step.
    }

    [Fact]
    public async Task Applied_settings_bring_the_whole_stage_back_on_a_phone()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync($"{ManualHello}&tab=more");
        await visit.Find("parameter-fan-out").FillAsync("4");
        await visit.Page.Keyboard.PressAsync("Tab");
        await visit.Page.EvaluateAsync("() => scrollTo(0, 400)");

        await visit.Find("parameter-apply").ClickAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-epoch", "2");
        await visit.Page.WaitForFunctionAsync("() => scrollY === 0");
    }

    [Theory]
    [InlineData(false, "24")]
    [InlineData(false, "0")]
    [InlineData(true, "0")]
    public async Task The_bar_with_Apply_does_not_cover_the_setting_that_was_just_edited(bool isPhone, string nodes)
    {
        await using var visit = await browser.VisitAsync(isPhone ? VisitOptions.Phone : new VisitOptions());
        await visit.GoAsync($"{ManualHello}&tab=more");
        var field = visit.Find("parameter-nodes");
        await field.FillAsync(nodes);
        await field.EvaluateAsync("field => field.scrollIntoView({ block: 'end' })");
        if (isPhone)
        {
            // The bar stands above the time controls.
            await visit.Page.EvaluateAsync("() => scrollBy(0, 104)");
        }

        await field.BlurAsync();

        await visit.Page.WaitForFunctionAsync("""
            () => document.querySelector("[data-testid=parameter-nodes]").closest(".setting").getBoundingClientRect()
                .bottom <= document.querySelector(".parameters footer")?.getBoundingClientRect().top + 1
            """);
    }

    [Fact]
    public async Task A_wrong_parameter_is_explained_in_place_and_changes_nothing()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync($"{ManualHello}&tab=more");
        var seed = visit.Find("lab");
        var hash = await seed.GetAttributeAsync("data-trace-hash");

        await visit.Find("parameter-fan-out").FillAsync("99");
        await visit.Page.Keyboard.PressAsync("Tab");

        await Expect(visit.Find("parameter-apply")).ToBeDisabledAsync();
        await Expect(visit.Find("parameter-fault-fan-out")).ToContainTextAsync("1 to 16");
        Assert.Equal(hash, await seed.GetAttributeAsync("data-trace-hash"));
    }

    [Theory]
    [InlineData("/lab?s=no-such-thing")]
    [InlineData("/lab?s=hello&n=-3")]
    [InlineData("/lab?s=hello&seed=banana")]
    [InlineData("/lab?z=garbage")]
    [InlineData("/lab?s=hello&t=99999999999999999")]
    public async Task A_bad_link_says_what_is_wrong_and_still_opens_a_lab(string link)
    {
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync(link);

        await Expect(visit.Find("link-faults")).ToBeVisibleAsync();
        await Expect(visit.Find("lab")).ToBeVisibleAsync();
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_shared_link_restores_the_run_at_its_moment()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(ManualHello);
        await StepRoundsAsync(visit, 1);
        await visit.Find("stage").Locator("canvas").First.WaitForAsync();
        await visit.Find("node-n5").FocusAsync();
        await visit.Page.Keyboard.PressAsync("k");
        await Expect(visit.Find("node-n5")).ToHaveAttributeAsync("data-up", "false");
        await StepRoundsAsync(visit, 1);
        await visit.Find("step-event").ClickAsync();
        await visit.Find("node-n3").FocusAsync();
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("aria-pressed", "true");
        await visit.Page.Keyboard.PressAsync("t");
        await Expect(visit.Find("lens-node")).ToHaveAttributeAsync("aria-checked", "true");
        await visit.Find("tab-log").ClickAsync();
        await visit.Find("toggle-lower").ClickAsync();
        await visit.Find("tab-traffic").ClickAsync();
        var hash = await visit.Find("lab").GetAttributeAsync("data-trace-hash");

        await visit.Find("share").ClickAsync();
        var link = await visit.Find("share-link").InputValueAsync();
        await using var friend = await browser.VisitAsync();
        await friend.GoAsync(new Uri(link).PathAndQuery);

        await Expect(friend.Find("lab")).ToHaveAttributeAsync("data-trace-hash", hash!); // Set since the first step.
        await Expect(friend.Find("node-n3")).ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(friend.Find("lens-node")).ToHaveAttributeAsync("aria-checked", "true");
        await Expect(friend.FindTab("tab-log")).ToHaveAttributeAsync("aria-selected", "true");
        await Expect(friend.FindTab("tab-traffic")).ToHaveAttributeAsync("aria-selected", "true");
    }

    [Theory]
    [InlineData("rumour-1000", "1000", "cloud")]
    [InlineData("rumour-10000", "10000", "grid")]
    public async Task A_large_cluster_is_drawn_while_the_value_spreads(string scenario, string nodes, string mode)
    {
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync($"/lab?s={scenario}&tab=timeline");
        await visit.Find("run-until").ClickAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-mode", mode);
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", nodes);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_phone_shows_the_lab_and_steps_by_touch()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync(ManualHello);

        await visit.Find("step-round").TapAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "3");
        Assert.Equal(0, await visit.OverflowAsync());
    }

    [Fact]
    public async Task A_first_visitor_kills_a_node_and_finds_the_same_run_in_the_lab()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/");

        await visit.Find(HomeTestIds.Kill).ClickAsync();
        await Expect(visit.Find(HomeTestIds.Kill)).ToHaveTextAsync("Restart n5");
        await visit.Find(HomeTestIds.All).ClickAsync();

        await Expect(visit.Find(StageTestIds.NodePrefix + "n5")).ToHaveAttributeAsync("data-up", "false");
        Faults.AssertNone(visit.Errors);
    }

    [Theory]
    [InlineData(320)]
    [InlineData(390)]
    public async Task A_phone_shows_the_whole_first_page(int width)
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone with { Width = width });
        await visit.GoAsync("/");

        await Expect(visit.Find(HomeTestIds.All)).ToBeInViewportAsync();

        Assert.Equal(0, await visit.OverflowAsync());
    }

    private static async Task StepRoundsAsync(Visit visit, int rounds)
    {
        for (var round = 0; round < rounds; round++)
        {
            var before = await visit.Find("lab").GetAttributeAsync("data-t");
            await visit.Find("step-round").ClickAsync();
            await Expect(visit.Find("lab")).Not.ToHaveAttributeAsync("data-t", before!); // Always set.
        }
    }

    private static async Task<List<string?>> HashesOfThreeRoundsAsync(Visit visit, string link)
    {
        await visit.GoAsync(link);
        var hashes = new List<string?>();
        for (var round = 0; round < 3; round++)
        {
            await StepRoundsAsync(visit, 1);
            hashes.Add(await visit.Find("lab").GetAttributeAsync("data-trace-hash"));
        }

        return hashes;
    }
}
