using GossipLab.Benchmarks;
using GossipLab.Benchmarks.Walk;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static GossipLab.Benchmarks.Walk.WalkActionKind;

namespace GossipLab.Tests.Browser;

/// <summary>
/// A short random walk through the pages with the clock running, and the actions with which long walks found errors.
/// <c>GossipLab.Benchmarks -- walk</c> runs a long one.
/// </summary>
[RealTime]
public sealed class RandomWalkTests(BrowserFixture browser) : IAsyncDisposable
{
    private static readonly WalkAction Hello = new(Open, Text: "/lab?s=hello");

    // The errors of its server belong to one test.
    private readonly LocalDashboard _dashboard = new();

    public ValueTask DisposeAsync() => _dashboard.DisposeAsync();

    [Fact]
    public async Task No_random_action_violates_a_rule()
    {
        await using var context = await browser.NewProfileAsync();
        await using var output = new StringWriter();

        var walk = new RandomWalk(context, _dashboard, Patience.Max) { MaxReplays = 3 };

        var violations = await walk.WalkAsync(seed: 1, actionCount: 80, output);

        Assert.True(violations == 0, $"{output}");
    }

    [Fact]
    public Task The_clock_runs_after_new_settings_a_new_seed_and_another_scenario() => ReplayAsync(
        Hello, new(Click, "toggle-left"), new(Click, "preset-wan"), new(Click, "parameter-mode"), new(Click, "pull"),
        new(Click, "parameter-apply"), new(Click, "seed-dice"), new(WalkActionKind.Type, "seed", "12"),
        new(Click, "scenario-menu"), new(Click, "scenario-random-64"));

    [Fact]
    public Task Home_sets_a_value_after_it_has_killed_a_node() => ReplayAsync(
        new(Open, Text: "/"), new(Click, "home-kill"), new(Click, "home-set"), new(Click, "ask-apply"));

    [Fact]
    public Task A_link_to_the_lab_and_the_way_back_show_the_run_of_the_address() => ReplayAsync(
        new(Open, Text: "/lab?s=hello&seed=5&play=0"), new(Click, "Lab"), new(Reload), new(Back), new(Reload));

    [Theory]
    [InlineData("/lab", "/learn")]
    [InlineData("/learn", "/glossary")]
    public async Task The_browser_takes_a_late_address_only_on_the_page_that_asked_for_it(string asked, string shown)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/learn");

        await visit.Page.EvaluateAsync("""
            async path => {
              (await import("./js/lab/navigation.mjs")).navigateFrom(path, "/glossary", true);
              await DotNet.invokeMethodAsync("none", "none").catch(() => {}); // The circuit answers in order.
            }
            """, asked);

        await Assertions.Expect(visit.Page).ToHaveURLAsync(new Uri(new Uri(visit.Page.Url), shown).ToString());
    }

    [Theory]
    [InlineData("s=hello", "play", "setInterval(() => lab().dataset.t++, 10)", "says \"paused\" and advances")]
    [InlineData("s=hello", "toggle-right", "setInterval(() => console.error('broken'), 10)", "broken")]
    [InlineData("s=hello&play=0", "toggle-left", "setInterval(() => lab().dataset.seed = 1, 10)", "the run has 1")]
    [InlineData("s=hello&play=0&t=3000", "toggle-left", "setInterval(erase, 10)", "n0 is drawn as")]
    [InlineData("s=hello&play=0&t=3000", "toggle-left", "setInterval(miscount, 10)", "is false: 15 of 16")]
    public async Task A_page_that_misbehaves_is_reported(string query, string control, string script, string problem)
    {
        await using var context = await browser.NewProfileAsync();
        await using var visit = await WalkVisit.StartAsync(context, _dashboard, Patience.Max);
        await visit.DoAsync(new(Open, Text: $"/lab?{query}"));
        await visit.DoAsync(new(Click, control));
        await context.Pages[0].EvaluateAsync($$"""
            lab = () => document.querySelector("[data-testid=lab]");
            erase = () => document.querySelector("[data-layer=nodes]").getContext("2d").reset();
            miscount = () => [...document.querySelector(".caption b").childNodes]
              .find(node => node.nodeType === Node.TEXT_NODE).data = "15 of 16 nodes have 7.";
            {{script}}
            """);
        visit.Patience = TimeSpan.FromSeconds(1);

        var (_, violation) = await visit.DoAsync(new(Key, Text: "Escape"));

        Assert.Contains(problem, violation?.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_error_that_the_server_logs_is_reported()
    {
        await using var context = await browser.NewProfileAsync();
        await using var visit = await WalkVisit.StartAsync(context, _dashboard, Patience.Max);
        await visit.DoAsync(new(Open, Text: "/glossary"));
        await context.Pages[0].EvaluateAsync("() => { matchMedia = () => { throw new Error('no media'); }; }");

        // The server's call into the browser fails. Its log can arrive after the page has shown the crash.
        var (_, violation) = await visit.DoAsync(new(Click, "theme-toggle"));
        for (var readings = 0; readings < 300 && violation?.Rule != "the server logs no error"; readings++)
        {
            (_, violation) = await visit.DoAsync(new(Key, Text: "Escape"));
        }

        Assert.Equal("the server logs no error", violation?.Rule);
        Assert.Contains("no media", violation?.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("main.removeAttribute('data-interactive'); click(1); main.dataset.interactive = ''", "is lost")]
    [InlineData("click(2)", "its second click has reached theme-toggle")]
    public async Task A_click_that_does_not_count_once_is_reported(string script, string problem)
    {
        await using var context = await browser.NewProfileAsync();
        await using var visit = await WalkVisit.StartAsync(context, _dashboard, Patience.Max);
        var page = context.Pages[0];
        await page.AddInitScriptAsync("""
            // Turns off the page's script for clicks. The script of the walk has run before.
            const listen = addEventListener;
            window.addEventListener = (type, ...rest) => type === "click" || listen(type, ...rest);
            """);
        await visit.DoAsync(new(Open, Text: "/glossary"));
        await page.EvaluateAsync($$"""
            () => {
              const main = document.querySelector("main");
              const button = document.querySelector("[data-testid=theme-toggle]");
              const click = (detail) => button.dispatchEvent(new MouseEvent("click", { detail }));
              {{script}};
            }
            """);
        visit.Patience = TimeSpan.FromSeconds(1);

        var (_, violation) = await visit.DoAsync(new(Key, Text: "Escape"));

        Assert.Contains(problem, violation?.Problem, StringComparison.Ordinal);
    }

    private async Task ReplayAsync(params WalkAction[] actions)
    {
        await using var context = await browser.NewProfileAsync();
        await using var visit = await WalkVisit.StartAsync(context, _dashboard, Patience.Max);
        foreach (var action in actions)
        {
            var (isDone, violation) = await visit.RepeatAsync(action, Patience.Max);

            Assert.Equal((action, true, null), (action, isDone, violation));
        }
    }
}
