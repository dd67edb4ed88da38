using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>What a visitor gets first: a running example on a large stage, few controls, and few requests.</summary>
[RealTime]
public sealed class FirstScreenJourneys(BrowserFixture browser)
{
    private const string Controls = """
        () => [...document.querySelectorAll("a[href], button, input, select, textarea, summary, [role=slider]")]
          .filter(one => one.checkVisibility({ visibilityProperty: true })
            && !one.matches("nav *, .brand, [data-testid=skip-link], [data-node]"))
          .map(one => one.dataset.testid ?? one.ariaLabel ?? one.textContent.trim())
        """;

    private static readonly (string Toggle, string Panel)[] Panels =
    [
        ("toggle-left", "parameters"), ("toggle-timeline", "timeline"), ("toggle-lower", "curve"),
        ("toggle-right", "node-table-head"),
    ];

    [Fact]
    public async Task The_lab_opens_on_a_spreading_value_with_at_most_30_controls_and_half_of_the_window_as_stage()
    {
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync("/lab");

        await visit.Page.WaitForFunctionAsync("() => document.querySelector('[data-informed]')?.dataset.informed > 1");
        var controls = await visit.Page.EvaluateAsync<string[]>(Controls);
        var stage = await visit.Find("stage").BoundingBoxAsync();
        Assert.True(controls.Length is >= 10 and <= 30, $"{controls.Length}: {string.Join(", ", controls)}");
        Assert.InRange(stage?.Width * stage?.Height / (1440 * 900) ?? 0, 0.5, 1);
    }

    [Theory]
    [InlineData(1440, 900)]
    [InlineData(1280, 720)]
    [InlineData(390, 844)]
    public async Task The_buttons_of_the_run_on_home_are_in_view(int width, int height)
    {
        await using var visit = await browser.VisitAsync(new() { Width = width, Height = height });

        await visit.GoAsync("/");

        await Expect(visit.Find("home-kill")).ToBeInViewportAsync(new() { Ratio = 1 });
    }

    [Fact]
    public async Task Each_panel_is_one_click_away_and_stays_as_it_was_left()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/lab?s=hello&clock=manual");
        foreach (var (toggle, panel) in Panels)
        {
            await visit.Find(toggle).ClickAsync();
            await Expect(visit.Find(panel)).ToBeInViewportAsync();
        }

        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        await visit.Find("toggle-lower").ClickAsync();
        await visit.Page.WaitForFunctionAsync(
            "() => /panels=((more|timeline|node)\\.?){3}(;|$)/.test(document.cookie)");

        await visit.GoAsync("/lab?s=article&clock=manual");

        await Expect(visit.Find("parameters")).ToBeVisibleAsync();
        await Expect(visit.Find("node-table")).ToBeVisibleAsync();
        await Expect(visit.Find("curve")).ToHaveCountAsync(0);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task With_reduced_motion_the_lab_waits_for_Play()
    {
        await using var visit = await browser.VisitAsync(new() { HasReducedMotion = true });

        await visit.GoAsync("/lab");
        await visit.Page.Locator("[data-shown]").WaitForAsync();
        await visit.Find("toggle-right").ClickAsync();
        await visit.Find("node-table").WaitForAsync(); // The server has heard of the first frame before.

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-status", "paused");
    }

    [Fact]
    public async Task The_stage_is_one_script_and_uses_the_shipped_typeface()
    {
        await using var visit = await browser.VisitFirstTimeAsync();

        await visit.GoAsync("/lab");
        await visit.Page.Locator("[data-shown]").WaitForAsync();

        var files = await visit.Page.EvaluateAsync<string[]>(
            "() => performance.getEntriesByType('resource').map(file => new URL(file.name).pathname)");
        Assert.Single(files, file => file.Contains("stage", StringComparison.Ordinal) && file.EndsWith(".mjs"));
        Assert.StartsWith("Inter,", await visit.StyleAsync("[data-testid=stage]", "font-family"));
        await visit.Page.WaitForFunctionAsync("() => [...document.fonts].some(font => font.status === 'loaded')");
    }

    [Fact]
    public async Task Text_that_is_typed_faster_than_the_server_answers_is_not_lost()
    {
        const string text = "gossip_lan {\n probe_interval = \"3s\"\n}";
        using var network = new DelayedNetwork(browser.Server.Address, TimeSpan.FromMilliseconds(100));
        await using var visit = await browser.VisitAsync(network.Address);
        await visit.GoAsync("/tune");
        await visit.Page.Locator("form[data-kept]").WaitForAsync();

        await visit.Find("tune-text").FillAsync("");
        await visit.Find("tune-text").PressSequentiallyAsync(text, new() { Delay = 20 });

        await Expect(visit.Find("tune-notes")).ToContainTextAsync("probe interval 3s");
        Assert.Equal(text, await visit.Find("tune-text").InputValueAsync());
    }

    [Fact]
    public async Task The_page_for_logs_opens_with_the_result_for_an_example()
    {
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync("/diagnose");

        await Expect(visit.Find("diagnose-example-answer")).ToContainTextAsync("n4");
    }
}
