using System.Globalization;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks;

/// <summary>
/// Opens the topology editor in headless Chromium and measures the first picture and a dragged node. Times are CPU
/// times of the browser's main thread; bytes are those of the circuit in both directions, before compression. The
/// first picture is what loading the page costs more than with a single node.
/// </summary>
internal static class DesignBenchmark
{
    private const int Moves = 100;
    private const int RestMs = 1_000;

    /// <summary>Prints the figures. Returns 1 if those of 64 nodes exceed 200 KB, 8 ms or 2 KB.</summary>
    public static async Task<int> RunAsync(Uri server)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        Console.WriteLine($"{"nodes",6}{"links",7}{"page KB",9}{"first picture KB",18}{"ms/move",9}{"KB/move",9}");
        var usual = await MeasureAsync(browser, server, nodes: 64);
        await MeasureAsync(browser, server, nodes: 200);
        return usual is { FirstKb: < 200, MoveMs: < 8, MoveKb: < 2 } ? 0 : 1;
    }

    private static async Task<(double FirstKb, double MoveMs, double MoveKb)> MeasureAsync(
        IBrowser browser, Uri server, int nodes)
    {
        await using var context = await browser.NewContextAsync(
            new() { ViewportSize = new() { Width = 1440, Height = 900 } });
        var page = await context.NewPageAsync();
        long bytes = 0;
        void Count(object? sender, IWebSocketFrame frame) => Interlocked.Add(ref bytes, frame.Binary?.Length ?? 0);
        page.WebSocket += (_, socket) => socket.FrameReceived += Count;
        page.WebSocket += (_, socket) => socket.FrameSent += Count;
        async Task<double> KbUntilAsync(string selector, int count)
        {
            await page.Locator(selector).Nth(count - 1).WaitForAsync(new() { State = WaitForSelectorState.Attached });
            await page.WaitForTimeoutAsync(RestMs);
            return Interlocked.Exchange(ref bytes, 0) / 1000.0;
        }

        await page.GotoAsync(new Uri(server, "/design?n=1").ToString());
        var emptyKb = await KbUntilAsync(".diagram-node", 1);
        await page.GotoAsync(new Uri(server, $"/design?n={nodes}").ToString());
        await page.GetByTestId("design-tab-network").ClickAsync();
        await page.GetByLabel("Who talks to whom").ClickAsync();
        await page.Locator("[role=option][data-value=RandomRegular]").ClickAsync();
        await KbUntilAsync(".diagram-link", 2 * nodes);
        await page.ReloadAsync();
        var pageKb = await KbUntilAsync(".diagram-link", 2 * nodes);
        var firstKb = pageKb - emptyKb;

        var moveMs = await DragAsync(page, begun: () => Interlocked.Exchange(ref bytes, 0));
        var moveKb = Interlocked.Read(ref bytes) / 1000.0 / Moves;
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture,
            $"{nodes,6}{2 * nodes,7}{pageKb,9:0}{firstKb,18:0}{moveMs,9:0.0}{moveKb,9:0.00}"));
        return (firstKb, moveMs, moveKb);
    }

    // Each move reaches another point of the grid, and is drawn before the next one.
    private static async Task<double> DragAsync(IPage page, Action begun)
    {
        var node = page.Locator("[data-node-id=node-20]");
        await node.HoverAsync();
        await page.Mouse.DownAsync();
        await page.WaitForTimeoutAsync(RestMs);
        var start = await node.GetAttributeAsync("transform");
        var session = await page.Context.NewCDPSessionAsync(page);
        await session.SendAsync("Performance.enable", new() { ["timeDomain"] = "threadTicks" });
        var before = await StageBenchmark.TaskSecondsAsync(session);
        begun();
        for (var move = 0; move < Moves; move++)
        {
            await page.Mouse.MoveAsync(300 + 20 * Math.Abs(move % 40 - 20), 450);
            await Task.Delay(50);
        }

        await page.WaitForTimeoutAsync(RestMs);
        var seconds = await StageBenchmark.TaskSecondsAsync(session) - before;
        return await node.GetAttributeAsync("transform") == start ? double.NaN : seconds * 1000 / Moves;
    }
}
