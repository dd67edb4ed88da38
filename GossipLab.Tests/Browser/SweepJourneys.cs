using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Running a sweep and opening the run behind a point.</summary>
[RealTime]
public sealed class SweepJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task A_point_of_a_finished_sweep_opens_its_run()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/sweep");
        await Expect(FindPoint(visit.Find("sweep-example"), "FanOut 6: median")).ToBeAttachedAsync();

        await visit.Find("sweep-submit").ClickAsync();
        await Expect(visit.Find("sweep-progress")).ToContainTextAsync("Done: 600 runs");
        await Expect(visit.Find("sweep-hints")).ToContainTextAsync("The curve bends most");
        await Expect(visit.Find("sweep-hints")).ToContainTextAsync("Model: the mean-field curve");
        await Expect(visit.Find("sweep-model")).ToHaveAttributeAsync("href", "/about/model");
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await FindPoint(visit.Find("sweep-chart"), "FanOut 2: median").PressAsync("Enter");

        await Expect(visit.Page).ToHaveURLAsync(new System.Text.RegularExpressions.Regex("/lab\\?.*&lab="));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_phone_shows_all_points_of_a_chart_without_scrolling_sideways()
    {
        await using var visit = await browser.VisitAsync();
        await visit.Page.SetViewportSizeAsync(390, 844);
        await visit.GoAsync("/sweep");
        var example = visit.Find("sweep-example");
        await Expect(FindPoint(example, "FanOut 6: median")).ToBeVisibleAsync();

        var chart = example.GetByRole(AriaRole.Region);
        Assert.Equal(0, await chart.EvaluateAsync<int>("box => box.scrollWidth - box.clientWidth"));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_link_fills_the_form_and_says_what_it_could_not_use()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/sweep?x=nodes&from=16&to=64&step=16&seeds=many");

        await Expect(visit.Find("sweep-fault")).ToContainTextAsync("The link's seeds must be a whole number");
        await Expect(visit.Find("sweep-first")).ToHaveValueAsync("Nodes");
        Faults.AssertNone(visit.Errors);
    }

    // The chart is there for each width, and one of them is hidden.
    private static ILocator FindPoint(ILocator chart, string label) =>
        chart.GetByLabel(label).Filter(new() { Visible = true });
}
