using System.Text.Json;
using GossipLab.Cli;
using GossipLab.Labs.Playback;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;
using GossipLab.Web.Features.Design;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>Drawing a cluster and running it: by mouse, by keyboard and on a phone.</summary>
[RealTime]
public sealed class DesignJourneys(BrowserFixture browser)
{
    [Fact]
    public async Task Three_zones_are_drawn_from_empty_and_detect_a_crash_when_the_command_line_does()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/design");
        await Expect(visit.Find("design-canvas")).ToHaveAttributeAsync("data-mode", "diagram");
        await visit.Find("design-templates").ClickAsync();
        await visit.Find("design-template-my-cluster").ClickAsync();
        await Expect(visit.Page.Locator(".diagram-node")).ToHaveCountAsync(2);

        await visit.Find("design-row-zone-0").GetByLabel("Nodes").FillAsync("4");
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(Shape(visit, "node-3")).ToBeVisibleAsync();
        foreach (var (zone, across) in new[] { (1, 0.16f), (2, 0.84f) })
        {
            await DragAsync(visit, visit.Find("design-palette").GetByText("Zone"), visit.Find("design-canvas"), across);
            await DragAsync(visit, visit.Page.Locator($"[data-node-id=zone-{zone}] .connect"), Shape(visit, "zone-0"));
            await visit.Find($"design-row-zones-0-{zone}").GetByLabel("Latency (ms)").FillAsync($"{zone}20");
            await visit.Page.Keyboard.PressAsync("Enter");
            await Expect(visit.Find("design-canvas")).ToContainTextAsync($"{zone}20 ms");
        }

        await Shape(visit, "zone-2").DblClickAsync(new() { Position = new() { X = 120, Y = 15 } });
        await Expect(visit.Page.GetByLabel("New name")).ToBeFocusedAsync();
        await visit.Page.Keyboard.PressAsync("Delete");
        await visit.Page.Keyboard.TypeAsync("Far\n");
        await Expect(visit.Find("design-canvas")).ToContainTextAsync("Far");
        await DragAsync(visit, visit.Find("design-palette").GetByText("Crash"), Shape(visit, "node-1"));
        await Expect(visit.Find("design-forecast")).ToContainTextAsync("n1 crashes at 5 s");
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        await visit.Find("design-files").ClickAsync();
        var saved = await visit.Page.RunAndWaitForDownloadAsync(() => visit.Find("design-save").ClickAsync());

        var known = await SimulateAsync(await saved.PathAsync(), zone: 2);
        var far = (await visit.Find("design-forecast").InnerTextAsync()).Split("in Far after")[1].Split('(', ')')[1];
        var ends = far.Split(" to ").Select(end => double.Parse(end.TrimEnd(' ', 's'), null)).ToList();
        Assert.InRange(double.Parse(TimeText.Of(known).TrimEnd(' ', 's'), null), ends[0], ends[1]);
        await visit.Find("design-run").ClickAsync();
        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-nodes", "12");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task A_lab_is_changed_by_keyboard_survives_a_reload_and_is_left_without_a_log_entry()
    {
        using var log = new CircuitLog();
        await using var server = new LabServer(log.AddTo);
        await using var visit = await browser.VisitAsync(server.Address);
        var lab = server.Services.GetRequiredService<LabDirectory>().Open(
            TopologyTemplate.All[0].Scenario, new LabLink { Scenario = new(), IsManual = true }.Start,
            TestVisitors.Teacher());
        await visit.GoAsync($"/design?lab={lab.Id}");
        await Expect(visit.Find("design-canvas")).ToHaveAttributeAsync("data-mode", "diagram");

        await visit.Find("design-add-zone").FocusAsync();
        await visit.Page.Keyboard.PressAsync("Enter");
        await visit.Page.Keyboard.PressAsync("Enter");
        await Expect(visit.Find("design-row-zone-3")).ToBeVisibleAsync();
        await visit.Page.Keyboard.PressAsync("Control+z");
        await Expect(visit.Find("design-row-zone-3")).ToBeHiddenAsync();
        await visit.Find("design-row-zone-2").GetByLabel("Name of zone 3").FocusAsync();
        await visit.Page.Keyboard.PressAsync("Control+a");
        await visit.Page.Keyboard.TypeAsync("Tokyo");
        await visit.Page.Keyboard.PressAsync("Tab");
        await Expect(visit.Find("design-canvas")).ToContainTextAsync("Tokyo");
        await visit.GoAsync("/design");
        await visit.Find("design-add-zone").ClickAsync();
        await Expect(visit.Find("design-canvas")).ToContainTextAsync("Zone 3");
        await visit.GoAsync($"/design?lab={lab.Id}");

        await Expect(visit.Find("design-canvas")).ToContainTextAsync("Tokyo");
        Faults.AssertNone(visit.Errors);
        await Expect(visit.Find("design-continue")).ToBeVisibleAsync();
        await visit.Page.CloseAsync();
        Faults.AssertNone(await log.ReadAsync());
    }

    [Fact]
    public async Task A_member_list_becomes_a_drawing_and_a_picture()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/design");
        await Expect(visit.Find("design-canvas")).ToHaveAttributeAsync("data-mode", "diagram");

        await visit.Find("design-files").ClickAsync();
        await visit.Find("design-members").ClickAsync();
        await visit.Find("design-member-draw").ClickAsync();
        await Expect(visit.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("at least one line");
        await visit.Find("design-member-text").FillAsync("a,Oslo,0\nb,Oslo,0\nc,Lima,90");
        await visit.Find("design-member-draw").ClickAsync();
        await Expect(visit.Find("design-canvas")).ToContainTextAsync("90 ms");
        await visit.Find("design-files").ClickAsync();
        var saved = await visit.Page.RunAndWaitForDownloadAsync(() => visit.Find("design-svg").ClickAsync());

        Assert.Equal("my-cluster.svg", saved.SuggestedFilename);
        var picture = await File.ReadAllTextAsync(await saved.PathAsync(), TestContext.Current.CancellationToken);
        Assert.Contains("Lima", picture, StringComparison.Ordinal);
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task Errors_do_not_move_the_canvas()
    {
        await using var visit = await browser.VisitAsync();
        await visit.GoAsync("/design");
        var before = await visit.Find("design-canvas").BoundingBoxAsync();

        foreach (var zone in new[] { 0, 1 })
        {
            await visit.Find($"design-row-zone-{zone}").GetByLabel("Nodes").FillAsync("-1");
            await visit.Page.Keyboard.PressAsync("Enter");
        }

        await visit.Find("design-run").ClickAsync();

        await Expect(visit.Find("design-problems")).ToContainTextAsync("cannot run yet");
        Assert.Equal(before?.Y, (await visit.Find("design-canvas").BoundingBoxAsync())?.Y);
    }

    [Fact]
    public async Task On_a_phone_the_tables_are_the_editor()
    {
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/design");

        await Expect(visit.Find("design-picture")).ToBeVisibleAsync();
        await Expect(visit.Page.GetByText("Detected by all nodes")).ToBeVisibleAsync();
        await visit.Find("design-add-zone").TapAsync();
        await Expect(visit.Find("design-picture")).ToContainTextAsync("Zone 3");
        Assert.Equal(0, await visit.OverflowAsync());
        Faults.AssertNone(await Axe.FindBarriersAsync(visit));
        await visit.Find("design-run").TapAsync();

        await Expect(visit.Find("lab")).ToHaveAttributeAsync("data-nodes", "14");
        Faults.AssertNone(visit.Errors);
    }

    [Fact]
    public async Task On_a_phone_the_picture_and_the_forecast_do_not_move_the_tables()
    {
        const string top = "button => button.getBoundingClientRect().top";
        await using var visit = await browser.VisitAsync(VisitOptions.Phone);
        await visit.GoAsync("/design");
        await Expect(visit.Find("design-picture")).ToBeVisibleAsync();
        await Expect(visit.Find("design-forecast")).ToBeVisibleAsync();
        var withBoth = await visit.Find("design-add-zone").EvaluateAsync<double>(top);

        await visit.Find("design-picture").EvaluateAsync("picture => picture.remove()");
        await visit.Find("design-forecast").EvaluateAsync("forecast => forecast.remove()");

        Assert.Equal(withBoth, await visit.Find("design-add-zone").EvaluateAsync<double>(top));
    }

    [Fact]
    public async Task The_first_picture_costs_less_than_250_KB_a_move_2_KB_and_a_free_mouse_nothing()
    {
        const int moves = 50;
        await using var visit = await browser.VisitFirstTimeAsync();
        var traffic = new Traffic(visit.Page);
        await visit.GoAsync("/design");
        await Expect(visit.Find("design-canvas")).ToHaveAttributeAsync("data-mode", "diagram");
        var opened = traffic.Bytes;
        await visit.Find("design-equal-zones").Locator("summary").ClickAsync();
        await visit.Find("design-equal-zones").GetByRole(AriaRole.Button).ClickAsync();
        await visit.Find("design-tab-network").ClickAsync();
        await visit.ChooseAsync(visit.Page.GetByLabel("Who talks to whom"), "RandomRegular");
        await Expect(visit.Page.Locator(".diagram-link")).ToHaveCountAsync(128 + 6); // 6 links between 4 zones.
        await visit.Page.Locator("[data-node-id=node-20]").HoverAsync();
        await traffic.UntilBelowAsync(bytesPerSecond: 100);

        var before = traffic.Bytes;
        await visit.Page.Mouse.MoveAsync(400, 400, new() { Steps = moves });
        var free = traffic.Bytes - before;
        await visit.Page.Locator("[data-node-id=node-20]").HoverAsync();
        await visit.Page.Mouse.DownAsync();
        await visit.Page.Mouse.MoveAsync(400, 400, new() { Steps = moves });
        await visit.Page.Mouse.UpAsync();
        await Expect(visit.Find("design-undo")).ToBeEnabledAsync();

        Assert.InRange(before - opened, 10_000, 250_000); // With the forms that made it.
        Assert.InRange(free, 0, 100); // The connection is checked from time to time.
        Assert.InRange((traffic.Bytes - before) / moves, 1, 2_000);
    }

    private static ILocator Shape(Visit visit, string item) => visit.Page.Locator($"[data-node-id={item}]");

    private static async Task DragAsync(Visit visit, ILocator what, ILocator where, float across = 0.5f)
    {
        await what.HoverAsync();
        await visit.Page.Mouse.DownAsync();
        var box = await where.BoundingBoxAsync();
        var (x, y) = (box!.X + box.Width * across, box.Y + box.Height / 5); // The target is visible.
        await visit.Page.Mouse.MoveAsync(x, y, new() { Steps = 3 });
        await visit.Page.Mouse.UpAsync();
    }

    // Returns the time after which a zone knows of the crash, according to the command line.
    private static async Task<TimeSpan> SimulateAsync(string file, int zone)
    {
        await using var output = new StringWriter();
        await CommandLine.RunAsync(["simulate", file, "--until", "60000"], new Terminal(output, TextWriter.Null),
            TestContext.Current.CancellationToken);
        var zones = JsonElement.Parse($"{output}").GetProperty("firstCrash").GetProperty("zones");
        return TimeSpan.FromMilliseconds(zones[zone].GetProperty("knownAfterMs").GetDouble());
    }
}
