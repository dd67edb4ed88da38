using System.Collections.Concurrent;
using GossipLab.Operations.RealClusters;
using GossipLab.Tests.Browser;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

[assembly: AssemblyFixture(typeof(BrowserFixture))]

namespace GossipLab.Tests.Browser;

/// <summary>
/// One server and one browser for all browser tests, started by the first test that needs them. Every visit has its own
/// profile without cookies or stored data, so that tests can run in parallel.
/// </summary>
public sealed class BrowserFixture : IAsyncDisposable
{
    private readonly Lazy<LabServer> _server = new();
    private readonly Lazy<Task<(IPlaywright Playwright, IBrowser Browser)>> _browser = new(LaunchAsync);
    private readonly ConcurrentStack<IPage> _freeWithMouse = new();
    private readonly ConcurrentStack<IPage> _freeWithTouch = new();

    /// <summary>The server that tests use unless they start their own.</summary>
    public LabServer Server => _server.Value;

    public async ValueTask DisposeAsync()
    {
        // If the browser did not start, the tests that needed it have said why.
        if (_browser is { IsValueCreated: true, Value.IsFaulted: false })
        {
            var (playwright, browser) = await _browser.Value;
            await browser.DisposeAsync();
            playwright.Dispose();
        }

        if (_server.IsValueCreated)
        {
            await Server.DisposeAsync();
        }
    }

    /// <summary>Opens an empty page, whose cache may be filled.</summary>
    internal async Task<Visit> VisitAsync(VisitOptions? options = null)
    {
        options ??= new();
        var free = options.HasTouch ? _freeWithTouch : _freeWithMouse;
        if (free.TryPop(out var page))
        {
            await Tab.ApplyAsync(page, options);
        }

        page ??= await Tab.OpenAsync((await _browser.Value).Browser, options);
        return new Visit(page, Server.Address, visit => ReleaseAsync(visit, free));
    }

    /// <summary>
    /// Opens an empty page with a new profile: for tests of the first load, and for tests that change the page in ways
    /// that outlast the visit, such as routes, clocks and scripts.
    /// </summary>
    internal Task<Visit> VisitFirstTimeAsync(VisitOptions? options = null) => VisitAsync(Server.Address, options);

    /// <summary>Opens an empty page with a new profile, for another server.</summary>
    internal async Task<Visit> VisitAsync(Uri server, VisitOptions? options = null) => new(
        await Tab.OpenAsync((await _browser.Value).Browser, options ?? new()), server,
        static visit => visit.Page.Context.CloseAsync());

    /// <summary>Opens a new profile without a page.</summary>
    internal async Task<IBrowserContext> NewProfileAsync() =>
        await Tab.OpenProfileAsync((await _browser.Value).Browser, new());

    /// <summary>Starts a second browser with additional flags.</summary>
    internal async Task<IBrowser> LaunchOtherAsync(params string[] flags) =>
        await Chromium.LaunchAsync((await _browser.Value).Playwright, flags);

    private async Task ReleaseAsync(Visit visit, ConcurrentStack<IPage> free)
    {
        // The server keeps a real cluster for a visitor who returns, and has places for only a few.
        await Task.WhenAll(visit.Clusters.Select(Server.Services.GetRequiredService<RealClusterDirectory>().StopAsync));
        var page = visit.Page;
        if (page.Context.Pages is not [var only] || only != page)
        {
            await page.Context.CloseAsync();
            return;
        }

        await Tab.ClearAsync(page, Server.Address);
        free.Push(page);
    }

    private static async Task<(IPlaywright Playwright, IBrowser Browser)> LaunchAsync()
    {
        Assertions.SetDefaultExpectTimeout(Patience.MaxMs);
        var playwright = await Playwright.CreateAsync();
        return (playwright, await Chromium.LaunchAsync(playwright, "--host-resolver-rules=MAP *.example 127.0.0.1"));
    }
}
