using GossipLab.Tests.Services.Files;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>From the logs of a real cluster to the cause, and on to a simulation and to better settings.</summary>
[RealTime]
public sealed class DiagnoseJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task A_visitor_opens_a_log_and_learns_the_cause()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/");
        await visit.Find("home-diagnose").ClickAsync();

        // Blazor listens to a file field one round trip after it appears, sooner than anybody can choose a file.
        await Expect(visit.Find("diagnose-files")).ToHaveJSPropertyAsync("_blazorInputFileNextFileId", 0);
        var files = await visit.FindFileFieldAsync("diagnose-files");
        await files.SetInputFilesAsync(PathOf("starved-member"));

        await Expect(visit.Find("diagnose-answer")).ToContainTextAsync("n4 is overloaded");
        await Expect(visit.Find("diagnose-check")).ToHaveAttributeAsync("data-match", "yes");
        await Expect(visit.Find("diagnose-timeline").Locator(".refutation").First).ToBeVisibleAsync();
        await Expect(visit.Find("diagnose-timeline").Locator(".gap").First).ToBeVisibleAsync();
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        await visit.Find("diagnose-tune").ClickAsync();
        await Expect(visit.Page.GetByLabel("Nodes", new() { Exact = true })).ToHaveValueAsync("8");
        await Expect(visit.Page.GetByLabel("Overloaded nodes", new() { Exact = true })).ToHaveValueAsync("1");
        await Expect(visit.Find("tune-preset")).ToHaveValueAsync("Serf agent");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_single_pasted_line_is_explained_and_leads_to_all_messages()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/diagnose");

        await visit.PasteAsync("diagnose-text", "memberlist: Refuting a suspect message (from: web-1)");
        await visit.Find("diagnose-submit").ClickAsync();

        await Expect(visit.Find("diagnose-messages")).ToContainTextAsync("Act on it. Another member got no answer");
        await visit.Find("diagnose-messages").GetByText("All known messages").ClickAsync();
        await Expect(visit.Find("diagnose-guide")).ToContainTextAsync("WriteTo failed");
        Assert.Equal(0, await visit.OverflowAsync());
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_a_long_answer_begins_below_the_app_bar()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/diagnose");
        var files = await visit.FindFileFieldAsync("diagnose-files");

        await files.SetInputFilesAsync(PathOf("sequences/consul-two-start-in-the-same-second"));

        await Expect(visit.Page.Locator(".job[tabindex]")).ToBeFocusedAsync();
        var bar = await visit.Find("app-bar").BoundingBoxAsync();
        var answer = await visit.Find("diagnose-answer").BoundingBoxAsync();
        Assert.True(answer?.Y >= bar?.Height, $"The answer begins at {answer?.Y} px.");
    }

    [Fact]
    public async Task The_times_of_the_chosen_files_tell_that_one_was_copied_before_the_others()
    {
        var folder = Directory.CreateTempSubdirectory("gossiplab-logs");
        EarlyCopyTests.Copy(folder.FullName, member => member == "n1" ? "09:57:10" : "09:57:57", TimeSpan.Zero);
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/diagnose");
        var files = await visit.FindFileFieldAsync("diagnose-files");

        await files.SetInputFilesAsync(Directory.GetFiles(folder.FullName));

        await Expect(visit.Find("diagnose-answer")).ToContainTextAsync("The log of n1 was saved 47 s before");
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task The_timeline_of_several_days_shows_the_latest_changes_and_offers_the_earlier_ones()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/diagnose");
        var files = await visit.FindFileFieldAsync("diagnose-files");
        await files.SetInputFilesAsync(PathOf("sequences/consul-four-days"));
        var timeline = visit.Find("diagnose-timeline");
        await Expect(timeline.Locator(".away")).ToHaveCountAsync(1);
        await Expect(timeline.Locator(".restart")).ToHaveCountAsync(0);

        await visit.Find("diagnose-shown-time").ClickAsync();
        await visit.Page.GetByRole(AriaRole.Option, new() { Name = "2026-12-29" }).ClickAsync();

        await Expect(timeline.Locator(".restart")).ToHaveCountAsync(1);
        await Expect(timeline.Locator(".away")).ToHaveCountAsync(0);
        Assert.Equal(0, await visit.OverflowAsync());
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task The_bar_of_a_failure_that_lasts_reaches_the_end_of_the_timeline()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/diagnose");
        var files = await visit.FindFileFieldAsync("diagnose-files");

        await files.SetInputFilesAsync(PathOf("sequences/consul-two-receive-nothing-in-turn"));

        var bars = visit.Find("diagnose-timeline").Locator("rect.cut-off title");
        await Expect(bars).ToContainTextAsync(["20:00:05 to 20:00:27 missed by", "19:59:05 to 19:59:25 missed by"]);
        await Expect(bars).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task The_timeline_of_a_partition_marks_only_the_smaller_side_and_the_member_that_froze()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/diagnose");
        var files = await visit.FindFileFieldAsync("diagnose-files");

        await files.SetInputFilesAsync(PathOf("sequences/consul-server-freezes-seconds-after-a-cut"));

        var timeline = visit.Find("diagnose-timeline");
        await Expect(timeline.Locator("tr:has(rect.cut-off) th")).ToHaveTextAsync(["n2", "n5"]);
        await Expect(timeline.Locator("tr:has(rect.failed) th")).ToHaveTextAsync(["n1"]);
        await Expect(timeline.Locator("tr:has(rect.missed-by-impaired) th")).ToHaveTextAsync(["n1", "n3", "n4", "n6"]);
        await Expect(timeline.Locator("tr:has(rect.no-leader) th")).ToHaveTextAsync(["No leader"]);
        await Expect(timeline.Locator("tr:has(rect.leader-missed) th")).ToHaveTextAsync(["Leader missed"]);
    }

    [Fact]
    public async Task A_visitor_without_logs_sees_an_example()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/diagnose");
        await visit.Find("diagnose-submit").ClickAsync();
        await Expect(visit.Find("diagnose-error")).ToContainTextAsync("Choose a log file");

        await visit.Find("diagnose-example").ClickAsync();

        await Expect(visit.Find("diagnose-answer")).ToContainTextAsync("n4 is overloaded");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task Pasted_text_of_any_length_is_diagnosed_and_replayed()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/diagnose");

        await visit.PasteAsync("diagnose-text", await File.ReadAllTextAsync(
            PathOf("halves-of-12"), TestContext.Current.CancellationToken));
        await visit.Find("diagnose-submit").ClickAsync();

        await Expect(visit.Find("diagnose-answer")).ToContainTextAsync("The network was divided");
        Assert.Equal(0, await visit.OverflowAsync());
        await visit.Find("diagnose-replay").ClickAsync();
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-t", "9000");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task An_outage_that_lasts_is_shown_before_the_incidents()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/diagnose");

        var files = await visit.FindFileFieldAsync("diagnose-files");
        await files.SetInputFilesAsync(PathOf("sequences/consul-clients-remove-the-last-server"));

        await Expect(visit.Find("diagnose-effect-now")).ToContainTextAsync("c1 and c2 knew no server");
        await Expect(visit.Page.Locator("[data-testid=diagnose-effect-now] ~ details").First).ToBeVisibleAsync();
        await Expect(visit.Find("diagnose-advice").First).ToBeVisibleAsync();
        Assert.Empty(await Axe.FindBarriersAsync(visit));
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_visitor_opens_archives_of_logs()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/diagnose");

        var files = await visit.FindFileFieldAsync("diagnose-files");
        await files.SetInputFilesAsync(
        [
            Pack("first.zip", LogArchives.Frozen[..2]), Pack("second.tgz", LogArchives.Frozen[2..4]),
            Pack("third.tar.gz", LogArchives.Frozen[4..]),
        ]);

        await Expect(visit.Find("diagnose-answer")).ToContainTextAsync("lime was frozen");
        Faults.AssertNone(visit.Errors);

        static FilePayload Pack(string name, (string, byte[])[] files) =>
            new() { Name = name, MimeType = "application/octet-stream", Buffer = LogArchives.Pack(name, files) };
    }

    private static string PathOf(string log) =>
        Repository.PathOf("GossipLab.Tests", "Assets", "logs", $"{log}.log");
}
