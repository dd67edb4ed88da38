using GossipLab.Analysis.Detectors;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>"You are the detector", from the home page to the link for a friend. The test moves the time.</summary>
[RealTime]
public sealed class GameJourneys(BrowserFixture browser)
{
    private static readonly TimeSpan Hesitation = TimeSpan.FromSeconds(2);

    [Fact]
    public async Task On_a_phone_a_player_sees_only_silence_and_then_the_scores_and_the_truth()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/");
        await visit.Find("home-game").TapAsync();
        await visit.Find("game-start").TapAsync();
        var lab = await FindLabAsync(visit);
        var faults = new DetectorGame(lab.View.Scenario.Seed).Faults;
        await lab.SendAsync(new ShowScene(lab.View.Scene)); // A slow machine may have passed the first fault.

        foreach (var fault in faults)
        {
            await GoToAsync(lab, fault.At + Hesitation);
            await Expect(visit.Find("game-prompt")).ToHaveTextAsync($"{fault.Member} is silent. Is it dead?");
            await Expect(visit.Find("game-member-n6")).ToBeInViewportAsync(new() { Ratio = 1 });
            Assert.DoesNotMatch("(?i)kill|paused|link", await visit.Page.Locator("main").InnerHTMLAsync());
            Assert.Empty(await TouchTargets.FindSmallAsync(visit.Find("game-board")));
            await visit.Find($"game-declare-{fault.Member}").TapAsync();
            await Expect(visit.Find($"game-member-{fault.Member}")).ToContainTextAsync("You declared it dead.");
        }

        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        await GoToAsync(lab, DetectorGame.End);

        var falseDeaths = faults.Count(fault => fault.Kind != GameFaultKind.Kill);
        await Expect(visit.Find("game-score-0").Locator("td")).ToHaveTextAsync([$"{falseDeaths}", "2.0 s"]);
        await Expect(visit.Find("game-score-3")).ToContainTextAsync("Akka");
        await Expect(visit.Find("game-score-3")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(visit.Find("game-faults")).ToContainTextAsync("was killed. You declared it dead after 2.0 s.");
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        Assert.Equal(0, await visit.OverflowAsync());

        await lab.SendAsync(new JumpTo(faults[0].At));
        await visit.ReloadAsync();
        await Expect(visit.Find("game-score-0").Locator("td")).ToHaveTextAsync([$"{falseDeaths}", "2.0 s"]);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_keyboard_plays_a_game_and_the_link_gives_a_friend_the_same_faults()
    {
        var game = new DetectorGame(1);
        var cut = game.Faults.First(fault => fault.Kind == GameFaultKind.CutLink);
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/game?seed=1");
        await visit.Find("game-start").PressAsync("Enter");
        var lab = await FindLabAsync(visit);
        await lab.SendAsync(new ShowScene(lab.View.Scene));
        await Expect(visit.Page.GetByRole(AriaRole.Heading, new() { Name = "60 s left" })).ToBeFocusedAsync();

        await GoToAsync(lab, cut.At + Hesitation);
        await visit.Find($"game-ask-{cut.Member}").PressAsync("Enter");
        await Expect(visit.Find($"game-member-{cut.Member}")).ToContainTextAsync("You asked");
        await GoToAsync(lab, cut.At + Hesitation * 1.25);
        await Expect(visit.Find($"game-member-{cut.Member}")).ToContainTextAsync("It answered");
        await GoToAsync(lab, DetectorGame.End);
        await Expect(visit.Page.GetByRole(AriaRole.Heading, new() { Name = "Your result" })).ToBeFocusedAsync();
        await Expect(visit.Find("game-faults")).ToContainTextAsync("was killed. You missed it.");
        await visit.Find("game-copy").PressAsync("Enter");

        await using var friend = await browser.VisitFirstTimeAsync();
        await friend.GoAsync(new Uri(await visit.Find("game-link").InnerTextAsync()).PathAndQuery);
        await friend.Find("game-start").ClickAsync();
        Assert.Equal(game.Scenario.Commands, (await FindLabAsync(friend)).View.Scenario.Commands);

        await visit.Find("game-new").PressAsync("Enter");
        await Expect(visit.Find("game-board")).ToBeVisibleAsync();
        Faults.AssertNone(visit.Errors.Concat(friend.Errors));
    }

    [Fact]
    public async Task The_address_of_a_running_game_shows_another_visitor_only_the_rules()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/game?seed=5");
        await visit.Find("game-start").ClickAsync();
        await FindLabAsync(visit);

        await using var other = await browser.VisitFirstTimeAsync();
        await other.GoAsync(new Uri(visit.Page.Url).PathAndQuery);

        await Expect(other.Find("game-start")).ToBeVisibleAsync();
        await Expect(other.Page.GetByText("Game 5:")).ToBeVisibleAsync();
    }

    private static Task<PlaybackResult> GoToAsync(Lab lab, Instant at) =>
        lab.SendAsync(new JumpTo(at) { ExtendsBranch = true });

    private async Task<Lab> FindLabAsync(Visit visit)
    {
        await visit.ReachAsync("lab=");
        var id = QueryHelpers.ParseQuery(new Uri(visit.Page.Url).Query)["lab"].ToString();
        return browser.Server.Services.GetRequiredService<LabDirectory>().Find(id)!; // The page has just opened it.
    }
}
