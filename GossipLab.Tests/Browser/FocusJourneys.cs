using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Keyboard use: the focus is visible, moves into opened elements, and returns.</summary>
[RealTime]
public sealed class FocusJourneys(BrowserFixture browser)
{
    private const string Hello = "/lab?s=hello&clock=manual&t=2012";

    // MudBlazor stores the focused element when a dialog opens. On a busy machine it does so too late; this simulates
    // it.
    private const string NoteFocusLate = """
        () => {
          const note = mudElementRef.saveFocus.bind(mudElementRef);
          mudElementRef.saveFocus = async trap => {
            while (!trap.contains(document.activeElement)) await new Promise(requestAnimationFrame);
            note(trap);
          };
        }
        """;

    [Fact]
    public async Task Escape_closes_every_dialog_and_the_focus_returns_to_the_node()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(Hello);
        await visit.Page.EvaluateAsync(NoteFocusLate);
        await visit.Find("node-n5").FocusAsync();

        foreach (var (key, content) in new[]
        {
            ("w", "why"), ("s", "share-link"), ("?", "shortcuts"), ("i", "ask-field"),
        })
        {
            await visit.Page.Keyboard.PressAsync(key);
            await Expect(visit.Find(content)).ToBeFocusedAsync();
            await visit.Page.Keyboard.PressAsync("Escape");

            await Expect(visit.Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
            await Expect(visit.Find("node-n5")).ToBeFocusedAsync();
        }

        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_menu_takes_the_focus_and_returns_it_even_when_it_opens_a_dialog()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(Hello);
        await visit.Find("stage").Locator("canvas").First.WaitForAsync();
        await visit.Find("node-n5").FocusAsync();

        await visit.Page.Keyboard.PressAsync("ContextMenu");
        await Expect(visit.Find("menu-set-value")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("ask-field")).ToBeFocusedAsync();
        await Expect(visit.Page.GetByRole(AriaRole.Menu)).ToHaveCountAsync(0);
        await visit.Page.Keyboard.PressAsync("Escape");
        await Expect(visit.Find("node-n5")).ToBeFocusedAsync();

        var scenarios = visit.Find("scenario-menu").GetByRole(AriaRole.Button);
        await scenarios.ClickAsync();
        await visit.Page.Keyboard.PressAsync("ArrowDown");
        await Expect(visit.Find("scenario-hello")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Escape");
        await Expect(scenarios).ToBeFocusedAsync();

        var more = visit.Find("more").GetByRole(AriaRole.Button);
        await more.ClickAsync();
        await visit.Find("import").ClickAsync();
        await Expect(visit.Find("import-file")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Escape");
        await Expect(more).ToBeFocusedAsync();
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_drawer_takes_the_focus_and_returns_it()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/tune");
        await visit.Find("menu").FocusAsync();

        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("menu-drawer").GetByRole(AriaRole.Link).First).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Escape");

        await Expect(visit.Find("menu")).ToBeFocusedAsync();
        await Expect(visit.Find("menu-drawer").GetByRole(AriaRole.Link)).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task The_key_of_a_panel_moves_the_focus_into_it()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(Hello);

        await visit.Page.Keyboard.PressAsync("7");
        await Expect(visit.Find("messages").GetByRole(AriaRole.Button).First).ToBeVisibleAsync();
        await Expect(visit.Page.Locator("#reading-panel")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Tab");

        await Expect(visit.Find("messages").GetByRole(AriaRole.Button).First).ToBeFocusedAsync();
    }

    [Theory]
    [InlineData("tab-node", "tab-log", "tab-rules")]
    [InlineData("tab-curve", "tab-traffic", "tab-space-time")]
    public async Task Arrow_keys_and_Enter_select_tabs(string first, string second, string last)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync($"{Hello}&tab=node.curve");
        await visit.FindTab(first).FocusAsync();

        foreach (var (key, selected) in new[] { ("ArrowRight", second), ("ArrowLeft", first), ("ArrowLeft", last) })
        {
            var tab = visit.FindTab(selected);
            await visit.Page.Keyboard.PressAsync(key);
            await Expect(tab).ToBeFocusedAsync();
            await visit.Page.Keyboard.PressAsync("Enter");

            await Expect(tab).ToHaveAttributeAsync("aria-selected", "true");
            await Expect(tab).ToHaveAttributeAsync("tabindex", "0");
            var panel = visit.Page.Locator($"#{await tab.GetAttributeAsync("aria-controls")}");
            await Expect(panel).ToHaveAttributeAsync("role", "tabpanel");
        }

        Assert.Empty(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_keyboard_focus_shows_the_title_of_a_control()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync($"{Hello}&tab=timeline");

        await visit.Find("timeline-fork").FocusAsync();
        await visit.Page.Keyboard.PressAsync("Shift+Tab");
        await visit.Page.Keyboard.PressAsync("Tab");
        await Expect(visit.Page.Locator(".tooltip")).ToContainTextAsync("Create a branch here");
        await visit.Page.Keyboard.PressAsync("Escape");

        await Expect(visit.Page.Locator(".tooltip")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task The_mouse_shows_the_title_of_a_control_and_leaves_it_as_it_was()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(Hello);

        await visit.Find("step-event").HoverAsync();
        await Expect(visit.Page.Locator(".tooltip")).ToContainTextAsync("Go to the next event");
        await visit.Page.Mouse.MoveAsync(0, 0);

        await Expect(visit.Find("step-event")).ToHaveAttributeAsync("title", "Go to the next event (.)");
    }

    [Fact]
    public async Task A_touch_shows_the_title_of_a_text()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync(Hello);
        await visit.Find("sheet-more").ClickAsync();

        await visit.Page.GetByText("Live network").TapAsync();

        await Expect(visit.Page.Locator(".tooltip")).ToContainTextAsync("Changes the running network");
    }

    [Theory]
    [InlineData("/?clock=manual")]
    [InlineData("/lab?clock=manual&tab=more.curve.timeline.log")]
    [InlineData("/learn/rumour/1")]
    [InlineData("/tune")]
    [InlineData("/real")]
    public async Task Every_stop_of_the_Tab_key_is_on_the_screen_and_shows_the_focus(string address)
    {
        await using var visit = await browser.VisitAsync(new() { Height = 1800 });
        await visit.GoAsync(address);

        Faults.AssertNone(await FocusRings.FindMissingAsync(visit));
    }

    [Fact]
    public async Task A_lesson_that_loads_slowly_leaves_the_focus_where_the_visitor_has_put_it()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        var isFocused = new TaskCompletionSource();
        await visit.Page.RouteAsync("**/lab/focus*.mjs", async route =>
        {
            await isFocused.Task;
            await route.ContinueAsync();
        });
        await visit.GoAsync("/learn/rumour/1");
        var control = visit.Page.Locator("article :is(input, button):enabled").First;
        await control.FocusAsync();

        // The script begins with a search for the heading.
        await visit.Page.EvaluateAsync("""
            () => {
              const heading = document.querySelector("article [tabindex='-1']");
              document.querySelector = selector => {
                const found = Document.prototype.querySelector.call(document, selector);
                window.hasFollowed ||= found === heading;
                return found;
              };
            }
            """);
        isFocused.SetResult();
        await visit.Page.WaitForFunctionAsync("() => window.hasFollowed");

        await Expect(control).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Keys_pressed_before_the_page_is_interactive_are_not_lost()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        var learn = visit.Find("app-bar").GetByRole(AriaRole.Link, new() { Name = "Learn" });
        var isPressed = new TaskCompletionSource();
        await visit.Page.RouteAsync("**/blazor.web*.js", async route =>
        {
            await isPressed.Task;
            await route.ContinueAsync();
        });
        await visit.Page.GotoAsync(
            new Uri(browser.Server.Address, Hello).ToString(), new() { WaitUntil = WaitUntilState.Commit });
        await visit.Page.EvaluateAsync("() => import('/js/lab/keys.mjs').then(() => null)"); // The page's own module.

        await learn.FocusAsync();
        await visit.Page.Keyboard.PressAsync("r");
        await visit.Page.Keyboard.PressAsync("r");
        isPressed.SetResult();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", "7999.999");
        await Expect(learn).ToBeFocusedAsync();
    }
}
