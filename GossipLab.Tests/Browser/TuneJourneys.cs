using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Searching for settings with a configuration file.</summary>
[RealTime]
public sealed class TuneJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task A_configuration_is_corrected_and_searched_and_leads_to_a_run()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/tune");
        await visit.Find("tune-text").FillAsync("gossip_lan {\n  probe_timeout = \"soon\"\n}");
        await Expect(visit.Find("tune-notes")).ToContainTextAsync("line 2");
        await visit.Find("tune-submit").ClickAsync();
        await Expect(visit.Find("tune-fault")).ToBeVisibleAsync();

        await visit.Find("tune-text").FillAsync("# ours\ngossip_lan {\n  probe_interval = \"2s\"\n}");
        await visit.Page.GetByLabel("Nodes", new() { Exact = true }).FillAsync("8");
        await visit.Page.GetByLabel("Overloaded nodes", new() { Exact = true }).FillAsync("0");
        await visit.Find("tune-limits").ClickAsync();
        await visit.Page.GetByLabel("Detect crashes within (s)").FillAsync("6.5");
        await visit.Find("tune-submit").ClickAsync();

        await Expect(visit.Find("tune-progress")).ToContainTextAsync("runs measured");
        await Expect(visit.Find("tune-sentence")).ToContainTextAsync("crashes are detected within");
        await Expect(visit.Find("tune-diff").Locator("del")).ToContainTextAsync(["\"2s\""]);
        await Expect(visit.Find("tune-comparison")).ToBeInViewportAsync(new() { Ratio = 1 });
        await visit.Find("tune-method").Locator("summary").ClickAsync();
        await Expect(visit.Page.GetByText("Compression is not included")).ToBeVisibleAsync();
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await visit.Page.SetViewportSizeAsync(390, 844);
        await visit.Find("tune-chart").Locator("summary").ClickAsync();
        var chart = visit.Find("tune-chart").GetByRole(AriaRole.Region, new() { Name = "Trade-off" });
        await Expect(chart.GetByText("yours").Filter(new() { Visible = true })).ToBeVisibleAsync();
        Assert.Equal(0, await chart.EvaluateAsync<int>("box => box.scrollWidth - box.clientWidth"));
        await visit.Find("tune-comparison").GetByRole(AriaRole.Link).First.ClickAsync();

        await Expect(visit.Page).ToHaveURLAsync(new System.Text.RegularExpressions.Regex("/lab\\?.*&lab="));
        Faults.AssertNone(visit.Errors);
    }
}
