using GossipLab.Analysis.Models;
using GossipLab.Tests.TestKit;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>The page about the formulas and their measured errors.</summary>
[RealTime]
public sealed class ModelJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task Every_model_is_listed_with_its_error_and_the_page_is_accessible()
    {
        foreach (var options in new[] { new VisitOptions(), VisitOptions.Phone with { IsDark = true } })
        {
            await using var visit = await browser.VisitAsync(options);
            await visit.GoAsync("/learn");
            await visit.Find("learn-model").ClickAsync();

            await Expect(visit.Find("model-row")).ToHaveCountAsync(ModelChecks.All.Count);
            Faults.AssertNone(await Axe.FindBarriersAsync(visit));
            Assert.Equal(0, await visit.OverflowAsync());
            Faults.AssertNone(visit.Errors);
        }
    }
}
