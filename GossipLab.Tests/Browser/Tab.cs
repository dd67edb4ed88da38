using GossipLab.Tests.TestKit;
using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>
/// A page with its own browser profile. It can serve one visit after another: with the scripts and style sheets in its
/// cache, loading the lab takes a third less processor time.
/// </summary>
internal static class Tab
{
    // Without a graphics card, a running lab takes 0.4 cores at 60 frames per second. Pages get 8, as on a slow device.
    private const string SlowFrames = """
        {
          const request = requestAnimationFrame, waiting = new Map();
          let last = 0, nextAt = 0, isPlanned = false;
          const draw = now => {
            [isPlanned, nextAt] = [false, now + 125];
            for (const [id, callback] of [...waiting]) if (waiting.delete(id)) callback(now);
          };
          window.cancelAnimationFrame = id => waiting.delete(id);
          window.requestAnimationFrame = callback => {
            if (!isPlanned) setTimeout(() => request(draw), nextAt - performance.now());
            isPlanned = true;
            waiting.set(++last, callback);
            return last;
          };
        }
        """;

    /// <summary>Opens an empty page with a new profile.</summary>
    public static async Task<IPage> OpenAsync(IBrowser browser, VisitOptions options)
    {
        var context = await browser.NewContextAsync(options.ToContext());
        context.SetDefaultTimeout(Patience.MaxMs);
        await context.AddInitScriptAsync(SlowFrames);
        return await context.NewPageAsync();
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
