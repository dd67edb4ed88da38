using GossipLab.Analysis.Challenges;
using GossipLab.Simulation.UserNodes;
using GossipLab.Tests.TestKit;
using GossipLab.UserNodes;
using GossipLab.Views.Links;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>A visitor writes a node, sees it fail, and repairs it.</summary>
[RealTime]
public sealed class BuildJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task A_visitor_finds_an_endless_loop_keeps_the_code_and_passes()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/");
        await visit.Find("home-build").ClickAsync();
        await visit.ReachAsync("/build/echo$");

        await TypeAsync(visit, "\n\nwhile (true) {}");
        await visit.Page.Keyboard.PressAsync("Control+Enter");

        await Expect(visit.Find("build-verdict")).ToContainTextAsync("Line 3: The script runs more than");
        await Expect(visit.Page.Locator(".cm-lintRange-error").First).ToBeVisibleAsync();
        await TypeAsync(visit, "//" + new string('x', UserNodeOptions.MaxScriptLength));
        await visit.Find("build-run").ClickAsync();
        await Expect(visit.Page.Locator(".mud-snackbar")).ToBeVisibleAsync();
        await Expect(visit.Page.GetByText("This verdict is for the code before.")).ToBeVisibleAsync();
        await TypeAsync(visit, ExampleNodes.SolutionOf("echo"));
        await visit.ReloadAsync();
        await visit.Find("build-run").ClickAsync();
        await Expect(visit.Find("build-next")).ToContainTextAsync("Unique ids");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_second_tab_follows_the_code_so_that_it_cannot_replace_it_with_an_older_one()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.GoAsync("/build/echo");
        var other = await visit.Page.Context.NewPageAsync();
        await other.GotoAsync(visit.Page.Url);
        await other.Locator(".cm-content").WaitForAsync();

        await TypeAsync(visit, "// mine");

        await Expect(other.Locator(".cm-content")).ToHaveTextAsync("// mine");
        await other.CloseAsync();
    }

    [Fact]
    public async Task A_lost_value_opens_in_the_lab_and_the_same_failure_passes_after_an_edit_and_a_reload()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/build/3c");

        await visit.Find("build-run").ClickAsync();

        await Expect(visit.Find("build-verdict")).ToContainTextAsync("No node sent 7001 to n0 again.");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", "200.999");
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-status", "paused");
        await visit.Find("build-sequence").Locator("summary").ClickAsync();
        await Expect(visit.Find("build-sequence").Locator("[data-mark=lost]").First)
            .ToContainTextAsync("gossip {message: 7001} lost in the partition");
        await Expect(visit.Find("build-sequence").Locator("[data-mark=evidence]")).ToBeVisibleAsync();
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await TypeAsync(visit, ExampleNodes.SolutionOf("3c"));
        await Expect(visit.Page.GetByText("This verdict is for the code before.")).ToBeVisibleAsync();
        await visit.ReloadAsync();
        await visit.Find("build-run-again").ClickAsync();
        await Expect(visit.Find("build-verdict")).ToContainTextAsync("This run passes now");
        await visit.Find("build-run-again").ClickAsync();
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-epoch", "2");
        await visit.Find("quick-kill").ClickAsync();
        await Expect(visit.Find("lab").GetByText("is killed.").First).ToBeAttachedAsync();
        await visit.Find("build-more").ClickAsync();
        await visit.Find("build-check-run").ClickAsync();
        await Expect(visit.Find("build-verdict")).ToHaveAttributeAsync("data-verdict", "unknown");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_page_that_gets_the_focus_after_a_redirect_stays_at_its_top()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.Page.SetViewportSizeAsync(390, 844);

        await visit.GoAsync("/build");

        await Expect(visit.Page.Locator("main")).ToBeFocusedAsync();
        Assert.Equal(0, await visit.Page.EvaluateAsync<int>("scrollY"));
    }

    [Fact]
    public async Task On_a_phone_the_code_wraps_and_a_button_leads_from_the_verdict_to_the_playing_stage()
    {
        await using var visit = await browser.VisitFirstTimeAsync();
        await visit.Page.SetViewportSizeAsync(390, 844);
        await visit.GoAsync("/build/echo");

        await visit.Find("build-run").ClickAsync();
        await Expect(visit.Find("build-sequence").GetByText("wrong reply")).ToBeVisibleAsync();
        await visit.Find("build-watch").ClickAsync();

        await Expect(visit.Page.Locator(".stage-area")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Expect(visit.Page.Locator("button.play")).ToBeInViewportAsync();
        await Expect(visit.Find("lab")).Not.ToHaveAttributeAsync("data-t", "200.999");
        await Expect(visit.Find("lab")).Not.ToContainTextAsync("No change of values");
        Assert.Equal(0, await visit.Page.Locator(".cm-scroller").EvaluateAsync<int>(
            "box => box.scrollWidth - box.clientWidth"));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_server_that_hides_solutions_continues_with_the_code_of_the_visitor()
    {
        await using var server = new LabServer(
            builder => builder.UseSetting("public", "true").UseSetting("hide-solutions", "true"));
        await using var visit = await browser.VisitAsync(server.Address);

        await visit.GoAsync("/build/3b");
        await visit.Find("build-more").ClickAsync();
        await Expect(visit.Find("build-run-hard")).ToBeVisibleAsync();
        await Expect(visit.Find("build-solution")).ToHaveCountAsync(0);
        await Expect(visit.Page.Locator(".cm-content")).ToContainTextAsync("createNode");
        await Expect(visit.Page.Locator(".cm-content")).Not.ToContainTextAsync("values.add");
        await visit.GoAsync("/build/3a");
        await TypeAsync(visit, "// my own code");
        await visit.GoAsync("/build/3c");

        await Expect(visit.Page.Locator(".cm-content")).ToHaveTextAsync("// my own code");
        Faults.AssertNone(visit.Errors);
    }

    [Theory]
    [InlineData("/lab", "lab")]
    [InlineData("/embed", "embed")]
    public async Task The_script_of_a_link_runs_only_after_a_click(string route, string screen)
    {
        var drawn = ChallengeCatalog.Find("echo")!.DrawExample(1); // It is built in, and has user code.
        var code = drawn.UserCode! with { Script = "console.error('started');" }; // A link holds few lines.
        var scenario = UserNodeProtocol.Attach(drawn with { Commands = [.. drawn.Commands.Take(2)] }, code);
        var link = LabLinkWriter.Share(scenario, standAt: null) ?? "";
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync(route + link["/lab".Length..]);

        await visit.Find("script-question").WaitForAsync();
        await Expect(visit.Find(screen)).ToHaveCountAsync(0);
        await visit.Find("run-script").ClickAsync();
        await visit.Find(screen).WaitForAsync();
        Faults.AssertNone(visit.Errors);
    }

    private static async Task TypeAsync(Visit visit, string code)
    {
        await visit.Page.Locator(".cm-content").ClickAsync();
        await visit.Page.Keyboard.PressAsync("ControlOrMeta+a");
        await visit.Page.Keyboard.InsertTextAsync(code);
    }
}
