using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using System.Web;
using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>A visitor with one page. Records all errors that a visitor should never see.</summary>
internal sealed class Visit : IAsyncDisposable
{
    private readonly Uri _server;
    private readonly Func<Visit, Task> _release;
    private readonly ConcurrentQueue<string> _errors = new();
    private readonly ConcurrentQueue<string> _addresses = new();

    public Visit(IPage page, Uri server, Func<Visit, Task> release)
    {
        (Page, _server, _release) = (page, server, release);
        page.Console += OnConsole;
        page.PageError += OnError;
        page.FrameNavigated += OnNavigated;
    }

    public IPage Page { get; }

    /// <summary>
    /// Console errors, script errors and pages of other hosts, in order of time. A request to another host is a console
    /// error, because the content security policy refuses it.
    /// </summary>
    public IReadOnlyCollection<string> Errors => _errors;

    /// <summary>The ids of the real clusters that the page has shown.</summary>
    public IEnumerable<string> Clusters => _addresses.Where(url => url.Contains("/real?", StringComparison.Ordinal))
        .Select(url => HttpUtility.ParseQueryString(new Uri(url).Query)["c"]).OfType<string>();

    public async ValueTask DisposeAsync()
    {
        Page.Console -= OnConsole;
        Page.PageError -= OnError;
        Page.FrameNavigated -= OnNavigated;
        await _release(this);
    }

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

    /// <summary>Finds a field for files once it listens. Playwright can set files earlier than a person.</summary>
    public async Task<ILocator> FindFileFieldAsync(string testId)
    {
        await Assertions.Expect(Find(testId).And(Page.Locator("[data-listening]"))).ToBeEnabledAsync();
        return Find(testId);
    }

    /// <summary>Waits for an address. It polls, because the event of a quick navigation can be missed.</summary>
    /// <param name="pattern">A regular expression for a part of the address.</param>
    public Task ReachAsync(string pattern) => Assertions.Expect(Page).ToHaveURLAsync(new Regex(pattern));

    /// <summary>Finds the tab that contains a test id.</summary>
    public ILocator FindTab(string testId) => Page.GetByRole(AriaRole.Tab).Filter(new() { Has = Find(testId) });

    /// <summary>Opens a select and clicks the option with a value.</summary>
    public async Task ChooseAsync(ILocator select, string value)
    {
        await select.ClickAsync();
        await Page.Locator($"[role=option][data-value='{value}']").ClickAsync();
    }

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

    private void OnConsole(object? page, IConsoleMessage message) =>
        Note(message.Type == "error", $"console: {message.Text}");

    private void OnError(object? page, string error) => Note(isFault: true, $"script: {error}");

    private void OnNavigated(object? page, IFrame frame)
    {
        _addresses.Enqueue(frame.Url);
        Note(IsForeign(frame.Url), $"opens another host: {frame.Url}");
    }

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
