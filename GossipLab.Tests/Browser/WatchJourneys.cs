using GossipLab.Tests.TestKit;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Sharing a run with viewers who cannot control it.</summary>
[RealTime]
public sealed class WatchJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task A_lab_is_watched_by_a_link_that_gives_no_control_over_it()
    {
        await using var owner = await browser.VisitAsync();
        await owner.GoAsync("/lab?s=hello&clock=manual");
        await owner.Find("lab").WaitForAsync();
        await owner.ReachAsync("lab=");
        var lab = new Uri(owner.Page.Url).Query.Split("lab=")[1].Split('&')[0];
        await owner.Find("share").ClickAsync();
        var link = await owner.Find("watch-link").InputValueAsync();
        await owner.Page.Keyboard.PressAsync("Escape");

        await using var guest = await browser.VisitAsync();
        await guest.GoAsync(new Uri(link).PathAndQuery);
        await Expect(guest.Find("watch")).ToHaveAttributeAsync("data-t", "0");
        await guest.Page.Keyboard.PressAsync("k");
        await owner.Find("step-round").ClickAsync();

        await Expect(guest.Find("watch")).Not.ToHaveAttributeAsync("data-t", "0");
        await Expect(guest.Find("watch-time")).ToHaveTextAsync("4.000 s");
        Assert.DoesNotContain(lab, await guest.Page.ContentAsync(), StringComparison.Ordinal);
        Assert.Empty(await Axe.FindBarriersAsync(guest));
        Assert.Empty(guest.Errors);
    }

    [Fact]
    public async Task A_real_cluster_is_controlled_by_its_owner_and_watched_by_others()
    {
        await using var owner = await browser.VisitAsync();
        await owner.GoAsync("/real");
        await owner.Find("real-in-process").ClickAsync();
        await owner.Find("real-start").ClickAsync();
        await Expect(owner.Find("real")).ToHaveAttributeAsync("data-heard", "5");

        await using var guest = await browser.VisitAsync();
        await guest.GoAsync(new Uri(owner.Page.Url).PathAndQuery);

        await Expect(guest.Find("watch")).ToHaveAttributeAsync("data-heard", "5");
        Assert.Equal(0, await guest.Find("real-stop").CountAsync());
        await owner.Find("real-stop").ClickAsync();
        await owner.Find("real-start").WaitForAsync();
    }

    [Fact]
    public async Task A_server_that_accepts_and_never_answers_counts_as_lost_after_ten_seconds()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.Page.Clock.InstallAsync();
        await visit.Page.GotoAsync(new Uri(browser.Server.Address, "/healthz").ToString());
        await visit.Page.RouteAsync("**/negotiate*", _ => Task.CompletedTask);
        var asked = visit.Page.WaitForRequestAsync("**/negotiate*");
        await visit.Page.EvaluateAsync("""
            async () => {
              const { connect } = await import('/js/stage/connection.mjs');
              window.states = [];
              connect('/hub/stage', 'any', () => 'ok', (state, reason) => states.push(`${state}: ${reason}`));
            }
            """);

        await asked;
        await visit.Page.Clock.RunForAsync(10_000);

        await visit.Page.WaitForFunctionAsync("() => states.includes('reconnecting: no answer')");
    }
}
