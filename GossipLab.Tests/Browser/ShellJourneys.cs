using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Requirements for every page.</summary>
[RealTime]
public sealed class ShellJourneys(BrowserFixture browser)
{
    private const string LightPage = "rgb(246, 248, 250)";
    private const string DarkPage = "rgb(14, 19, 25)";

    [Theory]
    [InlineData("/", false)]
    [InlineData("/", true)]
    [InlineData("/lab", false)]
    [InlineData("/lab", true)]
    public async Task A_page_is_accessible_has_no_errors_and_contacts_no_other_host(string path, bool isDark)
    {
        await using var visit = await browser.VisitFirstTimeAsync(new() { IsDark = isDark });

        await visit.GoAsync(path);

        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_page_checks_report_a_request_to_another_host_and_a_missing_alt_text()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/glossary");

        await visit.Page.EvaluateAsync("""
            () => new Promise(onerror => document.querySelector("main").append(
              Object.assign(new Image(20, 20), { onerror, src: "http://other.example/a.png" }))).then(() => {})
            """);

        Assert.Contains("image-alt", Assert.Single(await Axe.FindBarriersAsync(visit)));
        Assert.Contains(visit.Errors, error => error.Contains("other.example/a.png", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("white", "black", 0)]
    [InlineData("black", "silver", 1)]
    public async Task The_page_checks_judge_the_colors_in_which_a_transition_ends(string from, string to, int barriers)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/glossary");

        await visit.Page.EvaluateAsync("""
            ([from, to]) => {
              const { style } = document.querySelector("h1");
              Object.assign(style, { color: "white", backgroundColor: from });
              document.body.getBoundingClientRect(); // A transition begins only from a style that has been computed.
              Object.assign(style, { transition: "background-color 1000s", backgroundColor: to });
            }
            """, new[] { from, to });

        Assert.Equal(barriers, (await Axe.FindBarriersAsync(visit)).Count);
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/lab")]
    public async Task A_page_fits_the_smallest_phone(string path)
    {
        await using var visit = await browser.VisitAsync(new() { Width = 320, Height = 640, HasTouch = true });

        await visit.GoAsync(path);

        Assert.Equal(0, await visit.OverflowAsync());
        Assert.Equal("16px", await visit.StyleAsync(".brand", "font-size"));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/lab?s=stall-false-death&clock=manual&t=11000")]
    [InlineData("/compare")]
    [InlineData("/embed?s=hello")]
    public async Task Touch_targets_are_large_enough(string path)
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync(path);
        await visit.Find("legend").First.WaitForAsync();

        // Links within a sentence have the height of its line.
        var small = await visit.Page.EvaluateAsync<string[]>("""
            () => [...document.querySelectorAll("a, button, input, select, summary, [role=slider]")]
              .filter(one => one.checkVisibility({ visibilityProperty: true }) && !one.closest("[data-keys=stage]")
                && getComputedStyle(one).display !== "inline")
              .map(one => ({ one, box: (one.closest("label") ?? one).getBoundingClientRect() }))
              .filter(({ box }) => box.width < 43.5 || box.height < 43.5)
              .map(({ one, box }) => `${one.textContent.trim()} ${one.dataset.testid}: ${box.width} x ${box.height}`)
            """);

        Faults.AssertNone(small);
    }

    [Fact]
    public async Task The_chosen_theme_overrides_the_system_theme_and_is_stored()
    {
        await using var visit = await browser.VisitAsync(new() { IsDark = true });
        await visit.GoAsync("/lab");
        Assert.Equal(DarkPage, await visit.StyleAsync("body", "background-color"));

        await visit.Find("theme-toggle").ClickAsync();
        await Expect(visit.Page.Locator("body")).ToHaveCSSAsync("background-color", LightPage);
        await visit.ReloadAsync();

        Assert.Equal(LightPage, await visit.StyleAsync("body", "background-color"));
    }

    [Fact]
    public async Task The_theme_changes_also_if_its_script_arrives_after_the_click()
    {
        await using var visit = await browser.VisitFirstTimeAsync(VisitOptions.Phone);
        var isHandled = new TaskCompletionSource();
        await visit.Page.RouteAsync("**/theme*.mjs", async route =>
        {
            await isHandled.Task;
            await route.ContinueAsync();
        });
        await visit.GoAsync("/learn");

        await visit.Find("theme-toggle").ClickAsync();
        await visit.Find("menu").ClickAsync();
        await Expect(visit.Find("menu-drawer")).ToBeInViewportAsync(); // The server handles the clicks in order.
        isHandled.SetResult();

        await Expect(visit.Page.Locator("body")).ToHaveCSSAsync("background-color", DarkPage);
    }

    [Fact]
    public async Task A_page_is_painted_dark_before_any_script_ran()
    {
        await using var visit = await browser.VisitFirstTimeAsync(new() { IsDark = true });
        await visit.Page.RouteAsync("**/*.{js,mjs}*", route => route.AbortAsync());

        await visit.Page.GotoAsync(new Uri(browser.Server.Address, "/lab").ToString());

        Assert.Equal(DarkPage, await visit.StyleAsync("body", "background-color"));
    }

    [Fact]
    public async Task The_phones_menu_leads_to_the_lab_and_closes()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/");

        await visit.Find("menu").ClickAsync();
        await visit.Find("menu-drawer").GetByRole(AriaRole.Link, new() { Name = "Simulate" }).ClickAsync();

        await Expect(visit.Page).ToHaveURLAsync(new Regex("/lab[?]"));
        await Expect(visit.Find("menu-drawer")).Not.ToBeInViewportAsync();
    }

    [Fact]
    public async Task The_first_tab_offers_to_skip_to_the_content()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/lab");

        await visit.Page.Keyboard.PressAsync("Tab");
        await Expect(visit.Find("skip-link")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Enter");

        await Expect(visit.Page.Locator("main")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task A_lost_connection_shows_a_bar_that_leaves_the_page_usable()
    {
        var server = new LabServer();
        await using var visit = await browser.VisitAsync(server.Address);
        await visit.GoAsync("/lab");

        await server.DisposeAsync();

        await Expect(visit.Find("reconnect-bar")).ToContainTextAsync("Reconnecting");
        var bar = await visit.Find("reconnect-bar").BoundingBoxAsync();
        Assert.True(bar?.Height < 80, "The bar is small.");
        await visit.Find("step-round").ClickAsync(new() { Trial = true }); // Nothing covers it.
    }
}
