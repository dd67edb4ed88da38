using System.Diagnostics;
using System.Text;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>A page of a visitor. It waits within the page, because Playwright looks only every 500 ms.</summary>
/// <param name="page">The page.</param>
/// <param name="server">The address of the server.</param>
internal sealed class Tab(IPage page, Uri server)
{
    /// <summary>A visitor who has waited for this time counts as refused.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private const string Wait = """
        ([selector, text, ms]) => new Promise((resolve, reject) => {
          const end = performance.now() + ms;
          (function look() {
            if (document.querySelector(selector)?.textContent.includes(text)) resolve();
            else if (performance.now() < end) setTimeout(look, 10);
            else reject(`no ${selector} ${text} ${document.querySelector('[role=alert]')?.textContent ?? ''}`);
          })();
        })
        """;

    public IPage Page => page;

    /// <summary>Returns the selector for a test id.</summary>
    public static string Id(string testId) => $"[data-testid={testId}]";

    /// <summary>Returns the time that something takes.</summary>
    public static async Task<TimeSpan> TimeAsync(Func<Task> act)
    {
        var began = Stopwatch.GetTimestamp();
        await act();
        return Stopwatch.GetElapsedTime(began);
    }

    /// <summary>Loads a page, and waits until it is interactive.</summary>
    public async Task GoAsync(string path)
    {
        await page.GotoAsync(new Uri(server, path).ToString());
        await SeeAsync("main[data-interactive]");
    }

    /// <summary>Follows a link within the dashboard, without loading its scripts again.</summary>
    public Task FollowAsync(string path) => page.EvaluateAsync("path => Blazor.navigateTo(path)", path);

    /// <summary>Waits for an element that contains a text.</summary>
    public Task SeeAsync(string selector, string text = "") =>
        page.EvaluateAsync(Wait, new object[] { selector, text, Patience.TotalMilliseconds });

    /// <summary>Waits for an element, and clicks it.</summary>
    public async Task ClickAsync(string selector)
    {
        await SeeAsync(selector);
        await page.EvaluateAsync("selector => document.querySelector(selector).click()", selector);
    }

    /// <summary>Does something, and waits for an element that was not there before.</summary>
    public async Task RenewAsync(Func<Task> act, string selector, string text = "")
    {
        await page.EvaluateAsync("old => document.querySelector(old)?.toggleAttribute('old', true)", selector);
        await act();
        await SeeAsync($"{selector}:not([old])", text);
    }

    /// <summary>Chooses a file with a text in a field.</summary>
    public async Task UploadAsync(string testId, string name, string text)
    {
        await SeeAsync($"{Id(testId)}:enabled");
        await page.GetByTestId(testId).SetInputFilesAsync(
            new FilePayload { Name = name, MimeType = "text/plain", Buffer = Encoding.UTF8.GetBytes(text) });
    }
}
