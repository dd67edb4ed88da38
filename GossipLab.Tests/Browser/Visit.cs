using System.Collections.Concurrent;
using GossipLab.Tests.TestKit;
using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>A visitor with one page. Records all errors that a visitor should never see.</summary>
internal sealed class Visit : IAsyncDisposable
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

    private readonly IBrowserContext _context;
    private readonly Uri _server;
    private readonly ConcurrentQueue<string> _errors = new();

    private Visit(IBrowserContext context, IPage page, Uri server)
    {
        _context = context;
        _server = server;
        Page = page;
        page.SetDefaultTimeout(Patience.MaxMs);
        page.Console += (_, message) => Note(message.Type == "error", $"console: {message.Text}");
        page.PageError += (_, error) => Note(isFault: true, $"script: {error}");
        page.Request += (_, request) => Note(IsForeign(request.Url), $"asks another host: {request.Url}");
    }

    public IPage Page { get; }

    /// <summary>Console errors, script errors and requests to other hosts, in order of time.</summary>
    public IReadOnlyCollection<string> Errors => _errors;

    public static async Task<Visit> BeginAsync(IBrowser browser, Uri server, VisitOptions options)
    {
        var context = await browser.NewContextAsync(options.ToContext());
        await context.AddInitScriptAsync(SlowFrames);
        return new Visit(context, await context.NewPageAsync(), server);
    }

    public ValueTask DisposeAsync() => _context.DisposeAsync();

    /// <summary>Loads a page and waits until it is interactive.</summary>
    public async Task GoAsync(string path)
    {
        await Page.GotoAsync(new Uri(_server, path).ToString());
        await BecomeInteractiveAsync();
    }

    /// <summary>Reloads the page and waits until it is interactive.</summary>
    public async Task ReloadAsync()
    {
        await Page.ReloadAsync();
        await BecomeInteractiveAsync();
    }

    /// <summary>Finds an element by its test id.</summary>
    public ILocator Find(string testId) => Page.GetByTestId(testId);

    /// <summary>
    /// Replaces the text of a field at once. Playwright's own way blocks the page for seconds if the text has hundreds
    /// of lines, and the server disconnects a page that is silent for 30 s.
    /// </summary>
    public Task PasteAsync(string testId, string text) => Find(testId).EvaluateAsync(
        "(field, text) => { field.value = text; field.dispatchEvent(new Event('input', { bubbles: true })); }", text);

    /// <summary>Returns the computed value of a style property of an element.</summary>
    public Task<string> StyleAsync(string selector, string property) => Page.EvaluateAsync<string>(
        "([selector, property]) => getComputedStyle(document.querySelector(selector)).getPropertyValue(property)",
        new[] { selector, property });

    /// <summary>Returns by how many pixels the page is wider than the screen.</summary>
    public Task<int> OverflowAsync() => Page.EvaluateAsync<int>(
        "() => document.documentElement.scrollWidth - document.documentElement.clientWidth");

    private Task BecomeInteractiveAsync() => Page.Locator("main[data-interactive]").WaitForAsync();

    private bool IsForeign(string url) =>
        url.StartsWith("http", StringComparison.Ordinal) && new Uri(url).Authority != _server.Authority;

    private void Note(bool isFault, string what)
    {
        if (isFault)
        {
            _errors.Enqueue(what);
        }
    }
}
