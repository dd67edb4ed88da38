using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>
/// A page with its own browser profile. It can serve one visit after another: with the scripts and style sheets in its
/// cache, loading the lab takes a third less processor time.
/// </summary>
internal static class Tab
{
    /// <summary>Opens an empty page with a new profile.</summary>
    public static async Task<IPage> OpenAsync(IBrowser browser, VisitOptions options) =>
        await (await OpenProfileAsync(browser, options)).NewPageAsync();

    /// <summary>Opens a new profile without a page.</summary>
    public static async Task<IBrowserContext> OpenProfileAsync(IBrowser browser, VisitOptions options)
    {
        var context = await browser.NewContextAsync(options.ToContext());
        context.SetDefaultTimeout(Patience.MaxMs);
        await SlowFrames.AddToAsync(context);
        return context;
    }

    /// <summary>Removes everything that a visit to a server has left, except for the cache.</summary>
    public static async Task ClearAsync(IPage page, Uri server)
    {
        await page.GotoAsync(new Uri(server, "/healthz").ToString());
        await page.EvaluateAsync("() => { localStorage.clear(); sessionStorage.clear(); }");
        await page.Context.ClearCookiesAsync();
        await page.Mouse.MoveAsync(0, 0);
    }

    /// <summary>Applies the screen and the preferences of the next visitor. Touch input cannot be changed.</summary>
    public static async Task ApplyAsync(IPage page, VisitOptions options)
    {
        var wanted = options.ToContext();
        await page.SetViewportSizeAsync(options.Width, options.Height);
        await page.EmulateMediaAsync(
            new() { Media = Media.Null, ColorScheme = wanted.ColorScheme, ReducedMotion = wanted.ReducedMotion });
    }
}
