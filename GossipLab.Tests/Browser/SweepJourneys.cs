using GossipLab.Tests.TestKit;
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
        await Expect(visit.Find("sweep-example").GetByLabel("FanOut 6: median")).ToBeAttachedAsync();

        await visit.Find("sweep-submit").ClickAsync();
        await Expect(visit.Find("sweep-progress")).ToContainTextAsync("Done: 600 runs");
        await Expect(visit.Find("sweep-hints")).ToContainTextAsync("The curve bends most");
        await Expect(visit.Find("sweep-hints")).ToContainTextAsync("Model: the mean-field curve");
        await Expect(visit.Find("sweep-model")).ToHaveAttributeAsync("href", "/about/model");
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await visit.Find("sweep-chart").GetByLabel("FanOut 2: median").PressAsync("Enter");

        await Expect(visit.Page).ToHaveURLAsync(new System.Text.RegularExpressions.Regex("/lab\\?.*&lab="));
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
}
