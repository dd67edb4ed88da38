using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Asking why a node holds a false belief, and opening a branch without its cause.</summary>
[RealTime]
public sealed class WhyJourneys(BrowserFixture browser)
{
    private const string Stall = "/lab?s=stall-false-death&clock=manual&t=11000&sel=n7&tab=node";

    [Fact]
    public async Task A_false_death_is_explained_and_undone_in_a_branch()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(Stall);
        await visit.Find("why-ask-n3").ClickAsync();

        await Expect(visit.Find("why")).ToHaveAttributeAsync("data-stage", "answered");
        await Expect(visit.Find("why-path")).ToContainTextAsync("n4 → n30 → n9 → n7");
        await Expect(visit.Find("why-truth")).ToContainTextAsync("The verdict was wrong.");
        await Expect(visit.Find("why-lines")).ToContainTextAsync("n3 was paused from 3.0 s until 12.0 s");
        await Expect(visit.Find("why-lines")).ToContainTextAsync("Swim.Suspicion.Timeout");
        await Expect(visit.Find("why-graph")).ToBeVisibleAsync();
        await Expect(visit.Find("what-if")).ToHaveAttributeAsync("data-done", "true");
        await Expect(visit.Find("what-if-flip").First).ToContainTextAsync("verified by re-run");
        Assert.Empty(await Axe.FindBarriersAsync(visit));

        await visit.Find("what-if-branch").First.ClickAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-branch", "without \"pause n3 for 9 s\" at 3.0 s");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", "11000");
        await Expect(visit.Find("view-n3")).ToHaveAttributeAsync("data-state", "alive");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_deleted_key_that_came_back_is_explained_and_stays_deleted_in_a_branch()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/lab?s=keys-deleted-returns&clock=manual&t=70000&sel=n0&tab=node");
        await visit.Find("why-ask-k-Item").ClickAsync();

        await Expect(visit.Find("why-summary")).ToContainTextAsync("a partition separated n7");
        await Expect(visit.Find("what-if")).ToHaveAttributeAsync("data-done", "true");
        await Expect(visit.Find("what-if")).ToContainTextAsync("If \"Grace time\" had been 300 s");
        Assert.Empty(await Axe.FindBarriersAsync(visit));

        await visit.Find("what-if-branch").First.ClickAsync();
        await Expect(visit.Find("why")).ToBeHiddenAsync();
        await visit.Find("why-ask-k-Item").ClickAsync();

        await Expect(visit.Find("why-lines")).ToContainTextAsync("n0 purged the tombstone of k");
        await Expect(visit.Find("why-summary")).Not.ToContainTextAsync("came back");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_keyboard_asks_about_the_focused_row_and_closes_the_answer()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync(Stall);
        await visit.Find("view-n5").FocusAsync();

        await visit.Page.Keyboard.PressAsync("w");

        await Expect(visit.Page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("Why does n7 believe this about n5?");
        await Expect(visit.Find("why")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Escape");
        await Expect(visit.Page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
        await Expect(visit.Find("view-n5")).ToBeFocusedAsync();
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_the_graph_of_an_estimate_needs_no_scrolling()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/lab?s=wrong-count&clock=manual&t=12000&sel=n2");

        await visit.Page.Keyboard.PressAsync("w");

        await Expect(visit.Find("why-contributions")).ToBeVisibleAsync();
        await Expect(visit.Find("why-graph")).ToContainTextAsync("epoch 0 began");
        Assert.Equal(0, await visit.Find("why-graph")
            .EvaluateAsync<int>("graph => graph.parentNode.scrollWidth - graph.parentNode.clientWidth"));
        Assert.Empty(await Axe.FindBarriersAsync(visit));
    }

    [Fact]
    public async Task On_a_phone_the_answer_fits_the_screen()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync(Stall);
        await visit.Find("sheet-node").ClickAsync();

        await visit.Find("why-ask-n3").ClickAsync();

        await Expect(visit.Find("why-lines")).ToBeVisibleAsync();
        Assert.Equal(0, await visit.OverflowAsync());
    }
}
