using System.Text;
using GossipLab.Benchmarks;
using GossipLab.Benchmarks.Trust;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>A run is its scenario, and the browser keeps it: a restart of the server loses nothing.</summary>
[RealTime]
public sealed class ServerRestartJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task Teacher_viewer_and_operator_continue_under_their_links_after_the_server_was_killed()
    {
        using var folder = new ServerFolder();
        using var first = await DashboardProcess.StartAsync(folder.Argument);
        await using var teacher = await browser.VisitAsync(first.Address);
        await using var viewer = await browser.VisitAsync(first.Address);
        await using var tuner = await browser.VisitAsync(first.Address);
        await viewer.GoAsync(await BranchAndShareAsync(teacher));
        await tuner.GoAsync("/tune");
        await tuner.Page.Locator("form[data-kept]").WaitForAsync();
        await tuner.Page.GetByLabel("Nodes", new() { Exact = true }).FillAsync("77");
        var (address, before) = (teacher.Page.Url, await StateAsync(teacher));
        await teacher.Page.EvaluateAsync("document.body.dataset.old = ''");

        first.Kill();
        await tuner.Find("tune-text").FillAsync("# typed while the server was down");
        using var second = await DashboardProcess.StartAsync(folder.Argument, $"--urls={first.Address}");
        foreach (var visit in new[] { viewer, tuner })
        {
            try
            {
                await visit.ReloadAsync();
            }
            catch (PlaywrightException aborted) when (aborted.Message.Contains("ERR_ABORTED", StringComparison.Ordinal))
            {
                // The page has found the new server at the same moment, and reloads itself.
            }
        }

        await Expect(teacher.Page.Locator("body:not([data-old]) [data-status=paused][data-branch]")).ToBeVisibleAsync();
        Assert.Equal((address, before), (teacher.Page.Url, await StateAsync(teacher)));
        await Expect(viewer.Find("watch")).ToHaveAttributeAsync("data-t", before.Split('|')[0]);
        await Expect(tuner.Find("tune-text")).ToHaveValueAsync("# typed while the server was down");
        await Expect(tuner.Page.GetByLabel("Nodes", new() { Exact = true })).ToHaveValueAsync("77");
    }

    [Fact]
    public async Task A_configuration_that_is_longer_than_a_message_survives_a_reload()
    {
        var text = string.Concat(Enumerable.Repeat($"# {new string('ö', 1_000)}\n", 150));
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/tune");
        await visit.Page.Locator("form[data-kept]").WaitForAsync();
        var files = await visit.FindFileFieldAsync("tune-file");
        await files.SetInputFilesAsync(
            new FilePayload { Name = "a.hcl", MimeType = "text/plain", Buffer = Encoding.UTF8.GetBytes(text) });
        await Expect(visit.Find("tune-text")).Not.ToBeEditableAsync();

        await visit.ReloadAsync();

        await Expect(visit.Find("tune-text")).Not.ToBeEditableAsync();
        Assert.Equal(text, await visit.Find("tune-text").InputValueAsync());
    }

    [Fact]
    public async Task The_browser_keeps_the_last_20_labs_and_a_full_storage_is_reported()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/glossary");
        var kept = await visit.Page.EvaluateAsync<int>("""
            async () => {
              const labs = await import("./js/lab/saved-labs.mjs");
              for (let id = 0; id < 25; id++) labs.create("test", `${id}`, null).keep("{}", "{}");
              const count = Object.keys(localStorage).length;
              localStorage.clear();
              for (let size = 1 << 23, key = 0; size > 0;) {
                try { localStorage.setItem(`${key++}`, "x".repeat(size)); } catch { size >>= 1; }
              }
              return count;
            }
            """);

        await visit.GoAsync("/lab?s=hello");

        Assert.Equal(2 * 20, kept);
        await Expect(visit.Find("not-kept")).ToContainTextAsync("Save it as a file");
    }

    [Theory]
    [InlineData("/lab")]
    [InlineData("/present")]
    [InlineData("/embed")]
    [InlineData("/design")]
    public async Task After_an_update_of_the_engine_an_old_link_opens_with_a_warning(string page)
    {
        await using var visit = await browser.VisitAsync();

        await visit.GoAsync($"{page}?z={ScenarioPack.Pack(ScenarioLibrary.All[0].Scenario with { Engine = "1.0" })}");

        await Expect(visit.Find("version-warning")).ToContainTextAsync("made with engine 1.0");
    }

    // Steps, goes back, and kills a node there, which creates a branch.
    private static async Task<string> BranchAndShareAsync(Visit visit)
    {
        await visit.GoAsync("/lab?s=hello&play=0&tab=timeline");
        await visit.Find("run-until").ClickAsync();
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-informed", "16");
        await visit.Find("node-n3").FocusAsync();
        await visit.Page.Keyboard.PressAsync("Shift+R");
        await Expect(visit.Find("lab")).Not.ToHaveAttributeAsync("data-informed", "16");
        await visit.Page.Keyboard.PressAsync("k");
        await Expect(visit.Find("lab")).Not.ToHaveAttributeAsync("data-branch", "main");
        await visit.Page.WaitForFunctionAsync("() => Object.values(localStorage).some(text => /kill/.test(text))");
        await visit.Find("share").ClickAsync();
        return await visit.Find("watch-link").InputValueAsync();
    }

    private static Task<string> StateAsync(Visit visit) => visit.Find("lab")
        .EvaluateAsync<string>("({ dataset: lab }) => [lab.t, lab.event, lab.branch, lab.traceHash].join('|')");
}
