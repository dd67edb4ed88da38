using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Comparing two protocols: the first difference and the measured results.</summary>
[RealTime]
public sealed class CompareJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task Two_protocols_differ_at_the_stated_time_and_are_measured()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/compare?pair=suspicion");
        await ReadyAsync(visit);
        await Expect(visit.Find("divergence")).ToContainTextAsync("believes n3 dead");
        await Expect(visit.Find("outcomes")).ToContainTextAsync("Running nodes believed dead");

        await visit.Find("divergence-go").ClickAsync();

        var at = await visit.Find("divergence").GetAttributeAsync("data-at");
        await Expect(visit.Find("duo-first")).ToHaveAttributeAsync("data-t", at!); // Set once it was found.
        await Expect(visit.Find("duo-second")).ToHaveAttributeAsync("data-t", at!);
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task Three_exchanges_race_and_a_reload_keeps_the_chosen_writes()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/compare?pair=exchanges");
        await ReadyAsync(visit);

        await visit.Find("race-case-writers").ClickAsync();
        await Expect(visit.Page).ToHaveURLAsync(new Regex("case=writers"));
        await visit.Page.ReloadAsync();
        await ReadyAsync(visit);
        await visit.Find("duo-track").PressAsync("End");

        await Expect(visit.Find("compare-three")).ToHaveAttributeAsync("data-case", "writers");
        await Expect(visit.Find("race-chart")).Not.ToContainTextAsync("so far");
        await Expect(visit.Find("race-chart")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task Flood_tree_and_mesh_show_their_three_numbers_at_the_end()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/compare?pair=broadcasts");
        await ReadyAsync(visit);

        await visit.Find("duo-track").PressAsync("End");

        await Expect(visit.Find("race-chart")).ToHaveCountAsync(3);
        await Expect(visit.Find("race-chart").Last).Not.ToContainTextAsync("…");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_new_address_leads_from_a_pair_to_the_failure_detectors_and_back()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/compare");
        await ReadyAsync(visit);

        await visit.Page.EvaluateAsync("Blazor.navigateTo('/compare?pair=who-notices')");
        await visit.Find("see-chart").ClickAsync();
        await Expect(visit.Find("pause-chart")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(visit.Find("outcome-akka")).ToContainTextAsync("\"unreachable\" after");
        await visit.Page.EvaluateAsync("Blazor.navigateTo('/compare?pair=suspicion')");

        await Expect(visit.Find("divergence")).ToContainTextAsync("believes n3 dead");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_the_race_waits_for_a_bet_fits_the_screen_and_gives_its_results_afterwards()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/compare?pair=who-notices");
        await ReadyAsync(visit);
        foreach (var part in new[] { "stopwatch", "entry-swim", "entry-cassandra", "race-verdict", "duo-play" })
        {
            await Expect(visit.Find(part)).ToBeInViewportAsync(new() { Ratio = 1 });
        }

        await Expect(visit.Find("stopwatch")).ToHaveTextAsync("0.0 s n3 will be killed");
        await Expect(visit.Find("entry-status-akka")).ToBeEmptyAsync();
        await Expect(visit.Find("pause-chart")).ToHaveCountAsync(0);
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));

        await visit.Find("bet-akka").TapAsync();
        await Expect(visit.Find("entry-akka")).ToContainTextAsync("your bet");
        await Expect(visit.Find("bet-swim")).ToHaveCountAsync(0);
        await visit.Find("duo-speed-quick").TapAsync();

        await Expect(visit.Find("race-verdict"))
            .ToHaveTextAsync("You win: in this run Akka was first, with \"unreachable\".");
        await Expect(visit.Find("entry-status-cassandra")).ToContainTextAsync("all at");
        await Expect(visit.Find("outcome-cassandra")).ToContainTextAsync("\"DOWN\" after");
        Assert.Equal(0, await visit.OverflowAsync());
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task An_operator_reads_what_a_pause_does_to_Redis_by_keyboard_and_gets_a_timeout()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/compare?pair=who-notices&pause=9.5&clusters=redis5,akka&seed=x");
        await Expect(visit.Find("detectors-error")).ToContainTextAsync("\"seed\" must be a whole number");
        await ReadyAsync(visit);

        await visit.Find("pause-length").PressAsync("ArrowLeft");
        await Expect(visit.Find("outcome-redis5")).ToContainTextAsync("Pause of 9 s");
        await Expect(visit.Find("outcome-redis5")).ToContainTextAsync("Writes refused for 1");
        await Expect(visit.Find("reading-redis15")).ToContainTextAsync("dead in 0 of");
        await visit.Find("pause-table-toggle").PressAsync("Enter");
        await Expect(visit.Find("pause-table")).ToContainTextAsync("real: 8 of 13");
        Assert.Empty(await Axe.FindBarriersAsync(visit));

        await visit.Page.GetByText("find the timeout for your cluster").ClickAsync();
        await Expect(visit.Find("pause-seconds")).ToHaveValueAsync("9");
        await visit.Find("pause-nodes").FillAsync("6");
        await Expect(visit.Find("pause-replicas")).ToHaveValueAsync("1");
        await visit.Find("pause-replicas").FillAsync("0");
        await visit.Find("pause-seconds").FillAsync("8");
        await visit.Find("pause-submit").ClickAsync();
        await Expect(visit.Find("pause-answer")).ToContainTextAsync("Set cluster-node-timeout to 8500");
        await Expect(visit.Find("tune-diff").Locator("ins")).ToHaveTextAsync("+cluster-node-timeout 8500");
        Assert.Empty(await Axe.FindBarriersAsync(visit));

        await visit.Find("pause-answer").GetByRole(AriaRole.Link).First.ClickAsync();
        await visit.ReachAsync("&lab=");
        await visit.Page.GoBackAsync();
        await Expect(visit.Find("pause-nodes")).ToHaveValueAsync("6");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task Both_runs_play_at_once_with_both_curves_and_pause_at_the_same_time()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/compare");
        await ReadyAsync(visit);

        await Expect(visit.Find("duo-play")).ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(visit.Find("compare-curves").Locator("path:is(.line, .drawn)[d*=V]")).ToHaveCountAsync(2);
        await Expect(visit.Find("compare-curves").GetByRole(AriaRole.Img)).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(visit.Find("duo-first")).Not.ToHaveAttributeAsync("data-t", "0");
        await visit.Find("duo-play").ClickAsync();
        await Expect(visit.Find("duo-play")).ToHaveAttributeAsync("aria-pressed", "false");
        await visit.Page.WaitForFunctionAsync("""
            () => {
              const [first, second] = ["first", "second"].map(one =>
                document.querySelector(`[data-testid=duo-${one}]`).dataset.t);
              return first === second;
            }
            """);

        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_the_two_runs_are_stacked()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/compare?pair=lifeguard");
        await ReadyAsync(visit);

        await visit.ChooseAsync(visit.Find("compare-pair"), "article");
        await Expect(visit.Find("compare")).ToHaveAttributeAsync("data-pair", "article");
        await ReadyAsync(visit);

        Assert.Equal(0, await visit.OverflowAsync());
    }

    private static Task ReadyAsync(Visit visit) =>
        Expect(visit.Find("shared-timeline")).ToHaveAttributeAsync("data-ready", "true");
}
