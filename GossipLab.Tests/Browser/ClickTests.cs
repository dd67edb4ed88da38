using System.Collections.Concurrent;
using GossipLab.Benchmarks;
using GossipLab.Operations.RealClusters;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>
/// With 100 ms of latency, a click counts once: also before the page is interactive, and also as a double click.
/// </summary>
[RealTime]
public sealed class ClickTests(BrowserFixture browser)
{
    private const string Negotiation = "**/_blazor/negotiate*";

    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(100);

    [Fact]
    public async Task On_every_page_no_early_click_is_lost_and_a_double_click_counts_once()
    {
        using var network = new DelayedNetwork(browser.Server.Address, Latency);
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.Page.AddInitScriptAsync(Repository.Read("GossipLab.Tests/Browser/click-probe.mjs"));
        var probe = new ClickProbe(visit.Page);
        var errors = new List<string>();

        foreach (var path in DashboardPages.All.SelectMany(page => page.Examples))
        {
            await visit.Page.GotoAsync(new Uri(network.Address, path).ToString());
            errors.AddRange((await probe.FindLostClicksAsync()).Select(error => $"{path}: {error}"));
            errors.AddRange((await probe.FindDoubledClicksAsync()).Select(error => $"{path}: {error}"));
        }

        Faults.AssertNone(errors);
        TestContext.Current.TestOutputHelper?.WriteLine($"{probe.EarlyClicks} early, {probe.DoubleClicks} double");
        Assert.True(probe is { EarlyClicks: > 30, DoubleClicks: > 100 }, $"{probe.EarlyClicks}, {probe.DoubleClicks}");
    }

    [Theory]
    [InlineData("/", "theme-toggle", "html[data-theme=dark]")]
    [InlineData("/class", "class-start", "[data-testid=class]")]
    [InlineData("/real", "attach-start", "[data-testid=attach-fault]")]
    public async Task A_click_before_the_page_is_interactive_takes_effect(string path, string control, string effect)
    {
        await using var server = new LabServer();
        using var network = new DelayedNetwork(server.Address, Latency);
        await using var visit = await browser.VisitAsync(network.Address);
        var connect = await HoldConnectionAsync(visit);
        await visit.Page.GotoAsync(new Uri(network.Address, path).ToString());

        await visit.Find(control).ClickAsync();
        await Expect(visit.Find(control)).ToHaveAttributeAsync("aria-busy", "true");
        connect.SetResult();

        await visit.Page.Locator(effect).WaitForAsync();
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_button_that_comes_and_goes_with_the_run_is_not_offered_before_the_page_is_interactive()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.GoAsync("/lab?s=crash-detection&t=14000");
        await Expect(visit.Find("caption-node")).ToBeVisibleAsync();
        var connect = await HoldConnectionAsync(visit);

        await visit.Page.ReloadAsync();

        await Expect(visit.Find("caption-node")).ToBeAttachedAsync();
        await Expect(visit.Find("caption-node")).ToBeHiddenAsync();
        connect.SetResult();
        await Expect(visit.Find("caption-node")).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/lab")]
    public async Task A_click_on_a_node_of_the_poster_selects_that_node(string path)
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        var connect = await HoldConnectionAsync(visit);
        await visit.Page.GotoAsync(new Uri(browser.Server.Address, path).ToString());

        await visit.Find("poster").GetByText("n3").ClickAsync();
        connect.SetResult();

        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("aria-pressed", "true");
    }

    [Fact]
    public async Task A_link_works_before_the_page_is_interactive_and_so_does_a_click_on_the_next_page()
    {
        using var network = new DelayedNetwork(browser.Server.Address, Latency);
        await using var visit = await browser.VisitAsync(network.Address);
        var connect = await HoldConnectionAsync(visit);
        await visit.Page.GotoAsync(new Uri(network.Address, "/glossary").ToString());

        await visit.Page.GetByRole(AriaRole.Link, new() { Name = "Operate" }).ClickAsync();
        await visit.Find("attach-start").ClickAsync();
        connect.SetResult();

        await visit.Find("attach-fault").WaitForAsync();
    }

    [Fact]
    public async Task A_click_counts_if_the_page_becomes_interactive_while_the_button_is_down()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        var connect = await HoldConnectionAsync(visit);
        await visit.Page.GotoAsync(new Uri(browser.Server.Address, "/glossary").ToString());
        await visit.Find("theme-toggle").HoverAsync();

        await visit.Page.Mouse.DownAsync();
        connect.SetResult();
        await visit.Page.Locator("main[data-interactive]").WaitForAsync();
        await visit.Page.Mouse.UpAsync();

        await visit.Page.Locator("html[data-theme=dark]").WaitForAsync();
    }

    /// <summary>A button that a render replaces loses the focus, and the click that has just begun.</summary>
    [Theory]
    [InlineData("/story/one-value/14")]
    [InlineData("/learn/two-truths")]
    [InlineData("/lab")]
    public async Task The_button_that_starts_a_class_outlasts_the_renders_of_its_page(string path)
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.Page.AddInitScriptAsync("""
            window.buttons = new Set();
            new MutationObserver(() => {
              for (const button of document.querySelectorAll("[data-testid=class-start]")) buttons.add(button);
            }).observe(document, { childList: true, subtree: true });
            """);

        await visit.GoAsync(path);
        await visit.Page.Locator("[data-shown]").WaitForAsync();
        await visit.Find("theme-toggle").ClickAsync();
        await visit.Page.Locator("html[data-theme=dark]").WaitForAsync(); // The circuit answers in order.

        Assert.Equal(1, await visit.Page.EvaluateAsync<int>("() => buttons.size"));
    }

    [Fact]
    public async Task A_field_takes_no_text_that_the_interactive_page_would_forget()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        var connect = await HoldConnectionAsync(visit);
        await visit.Page.GotoAsync(new Uri(browser.Server.Address, "/real").ToString());
        var before = await visit.Find("real-nodes").InputValueAsync();

        await visit.Find("real-nodes").PressSequentiallyAsync("12");

        Assert.Equal(before, await visit.Find("real-nodes").InputValueAsync());
        connect.SetResult();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Starting_nodes_twice_starts_one_cluster_and_stopping_it_leaves_none(bool isTwoClicks)
    {
        await using var server = new LabServer();
        var clusters = server.Services.GetRequiredService<RealClusterDirectory>();
        using var network = new DelayedNetwork(server.Address, Latency);
        await using var visit = await browser.VisitAsync(network.Address);
        await visit.GoAsync("/real");
        await visit.Find("real-nodes").FillAsync("1");
        await visit.Find("real-nodes").BlurAsync();

        if (isTwoClicks)
        {
            // Both requests are on their way before the server can disable the button.
            await visit.Find("real-start").EvaluateAsync("button => { button.click(); button.click(); }");
        }
        else
        {
            await visit.Find("real-start").DblClickAsync();
        }

        await visit.Find("real-stop").ClickAsync();
        await visit.Find("real-start").WaitForAsync();

        Assert.Empty(clusters.All);
    }

    [Fact]
    public async Task Asking_for_settings_twice_starts_one_search()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.GoAsync("/tune");
        await visit.Page.Locator("form[data-kept]").WaitForAsync();
        var searches = new ConcurrentDictionary<string, bool>();
        visit.Page.FrameNavigated += (_, frame) => searches.TryAdd(frame.Url, true);

        await visit.Find("tune-submit").EvaluateAsync("button => { button.click(); button.click(); }");
        await visit.ReachAsync("/tune[?]id=");
        await WaitForEffectsAsync(visit);

        Assert.Single(searches);
    }

    [Fact]
    public async Task A_double_click_on_Show_the_answers_does_not_play_the_run()
    {
        await using var server = new LabServer();
        using var network = new DelayedNetwork(server.Address, Latency);
        await using var visit = await browser.VisitAsync(network.Address);
        await visit.GoAsync("/learn/two-truths");
        await visit.Find("class-start").ClickAsync();
        await Expect(visit.Find("class-action")).ToContainTextAsync("Show the answers");

        // The second click meets the button that has taken the place of the first.
        await visit.Find("class-action").ClickAsync();
        await Expect(visit.Find("class-action")).ToContainTextAsync("Play the run");
        await visit.Find("class-action").HoverAsync();
        await ClickAgainAsync(visit);

        await Expect(visit.Find("class-action")).ToContainTextAsync("Play the run");
    }

    [Theory]
    [InlineData("/lab?s=hello&clock=manual", "scenario-menu", ".mud-popover-open")]
    [InlineData("/lab?s=hello&clock=manual", "share", ".mud-dialog")]
    [InlineData("/real", "real-tie-break", ".mud-popover-open")]
    public async Task A_double_click_does_not_close_what_it_has_opened(string path, string control, string opened)
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(path);

        await visit.Find(control).Filter(new() { Visible = true }).ClickAsync();
        await visit.Page.Locator(opened).WaitForAsync();
        await ClickAgainAsync(visit);

        Assert.Equal(1, await visit.Page.Locator(opened).CountAsync());
    }

    [Fact]
    public async Task A_button_that_a_click_renames_looks_disabled_while_it_drops_the_second_click()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/glossary");

        var opacities = await visit.Page.EvaluateAsync<string[]>("""
            async () => {
              const button = document.body.appendChild(document.createElement("button"));
              button.textContent = "Kill";
              button.dispatchEvent(new MouseEvent("click", { bubbles: true, detail: 1 }));
              const before = getComputedStyle(button).opacity;
              button.textContent = "Restart";
              await Promise.resolve();
              const [dimming] = button.getAnimations();
              const renamed = getComputedStyle(button).opacity;
              dimming?.finish();
              return [before, renamed, getComputedStyle(button).opacity];
            }
            """);

        Assert.Equal(["1", "0.4", "1"], opacities);
    }

    [Fact]
    public async Task Each_click_of_a_double_click_on_a_step_button_counts()
    {
        using var network = new DelayedNetwork(browser.Server.Address, Latency);
        await using var visit = await browser.VisitAsync(network.Address);
        await visit.GoAsync("/lab?s=hello&clock=manual");
        var times = new List<string?>();
        for (var step = 0; step < 2; step++)
        {
            times.Add(await visit.Find("lab").GetAttributeAsync("data-t"));
            await visit.Find("step-round").ClickAsync();
            await Expect(visit.Find("lab")).Not.ToHaveAttributeAsync("data-t", $"{times[^1]}");
            await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-status", "paused");
        }

        var afterTwoSteps = await visit.Find("lab").GetAttributeAsync("data-t");
        await visit.GoAsync("/lab?s=hello&clock=manual");

        await visit.Find("step-round").DblClickAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", $"{afterTwoSteps}");
    }

    // Completes a double click where the mouse is.
    private static async Task ClickAgainAsync(Visit visit)
    {
        await visit.Page.Mouse.DownAsync(new() { ClickCount = 2 });
        await visit.Page.Mouse.UpAsync(new() { ClickCount = 2 });
        await WaitForEffectsAsync(visit);
    }

    // The circuit answers calls in order, also those to a method that does not exist.
    private static async Task WaitForEffectsAsync(Visit visit)
    {
        for (var roundTrip = 0; roundTrip < 3; roundTrip++)
        {
            await visit.Page.EvaluateAsync("() => DotNet.invokeMethodAsync('none', 'none').catch(() => {})");
        }
    }

    // The page stays as the server has prerendered it, until the result is set.
    private static async Task<TaskCompletionSource> HoldConnectionAsync(Visit visit)
    {
        var connect = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await visit.Page.RouteAsync(Negotiation, async route =>
        {
            await connect.Task;
            await route.ContinueAsync();
        });
        return connect;
    }
}
