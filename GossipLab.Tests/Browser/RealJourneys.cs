using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Starting and controlling real nodes.</summary>
[RealTime]
public sealed class RealJourneys(BrowserFixture browser)
{
    // A suspicion lasts a few seconds, which a slow browser could miss between two looks.
    private const string NoteSuspicion = """
        () => new MutationObserver(() => {
          window.isSuspected ||= document.querySelector("[data-belief=suspect]") !== null;
        }).observe(document, { subtree: true, childList: true, attributeFilter: ["data-belief"] })
        """;

    private static readonly string[] Others = ["n0", "n1", "n2", "n4"];

    [Fact]
    public async Task A_killed_process_of_five_is_suspected_declared_dead_and_returns()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/real");
        await visit.Find("real-start").ClickAsync();
        await Expect(visit.Find("real")).ToHaveAttributeAsync("data-heard", "5");
        await ExpectAllAsync(visit, "alive");

        await visit.Page.EvaluateAsync(NoteSuspicion);
        await visit.Find("node-n3").FocusAsync();
        await visit.Page.Keyboard.PressAsync("k");
        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-process", "ended");
        await ExpectAllAsync(visit, "dead");
        await visit.Page.WaitForFunctionAsync("() => window.isSuspected");
        await Expect(visit.Find("belief-n3-n0")).ToHaveAttributeAsync("data-belief", "unknown");

        await visit.Find("node-n3").FocusAsync();
        await visit.Page.Keyboard.PressAsync("k");
        await ExpectAllAsync(visit, "alive");
        await Expect(visit.Find("node-n3")).ToHaveAttributeAsync("data-starts", "2");
        await StopAsync(visit);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_value_set_by_button_reaches_all_and_is_compared_with_the_baseline()
    {
        await using var visit = await browser.VisitAsync();
        await StartInProcessAsync(visit, 8);

        await visit.Find("real-set-value").ClickAsync();
        await visit.Find("ask-field").FillAsync("77");
        await visit.Find("ask-apply").ClickAsync();

        await Expect(visit.Find("real")).ToHaveAttributeAsync("data-informed", "8");
        await Expect(visit.Find("node-n5")).ToHaveAttributeAsync("data-value", "77");
        await Expect(visit.Find("shadow-verdict")).ToContainTextAsync(new Regex("(as|than) simulated"));
        await StopAsync(visit);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_reload_finds_the_same_nodes_and_an_invalid_partition_is_explained()
    {
        await using var visit = await browser.VisitAsync();
        await StartInProcessAsync(visit, 3);
        var cluster = await visit.Find("real").GetAttributeAsync("data-cluster");

        await visit.ReloadAsync();
        await visit.Find("wall").ClickAsync();
        await visit.Find("wall-side").FillAsync("n0-n9");
        await visit.Page.Keyboard.PressAsync("Tab");

        await Expect(visit.Find("real")).ToHaveAttributeAsync("data-cluster", cluster!); // Read before the reload.
        await Expect(visit.Find("wall-bar")).ToContainTextAsync("nodes are n0 to n2");
        await StopAsync(visit);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_form_names_what_is_wrong()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/real");

        await visit.Find("real-nodes").FillAsync("51");
        await visit.Find("real-start").ClickAsync();

        await Expect(visit.Find("real-fault")).ToContainTextAsync("51 is out of range. This server allows 1 to 50");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task On_a_phone_the_page_fits_and_is_accessible(bool isDark)
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone with { IsDark = isDark });
        await visit.GoAsync("/real");
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await StartInProcessAsync(visit, 5);

        foreach (var sheet in (string[])["curve", "log", "node", "more"])
        {
            await visit.Find($"sheet-{sheet}").ClickAsync();

            Assert.Equal(0, await visit.OverflowAsync());
            Assert.Empty(await Axe.FindBarriersAsync(visit));
        }

        await StopAsync(visit);
    }

    private static async Task StartInProcessAsync(Visit visit, int nodes)
    {
        var count = nodes.ToString(System.Globalization.CultureInfo.InvariantCulture);
        await visit.GoAsync("/real");
        await visit.Find("real-in-process").ClickAsync();
        await visit.Find("real-nodes").FillAsync(count);
        await visit.Find("real-interval").FillAsync("200");
        await visit.Find("real-start").ClickAsync();
        await Expect(visit.Find("real")).ToHaveAttributeAsync("data-heard", count);
    }

    private static async Task ExpectAllAsync(Visit visit, string belief)
    {
        foreach (var other in Others)
        {
            await Expect(visit.Find($"belief-{other}-n3")).ToHaveAttributeAsync("data-belief", belief);
        }
    }

    private static async Task StopAsync(Visit visit)
    {
        await visit.Find("real-stop").ClickAsync();
        await visit.Find("real-start").WaitForAsync();
    }
}
