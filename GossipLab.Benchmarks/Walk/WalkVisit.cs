using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Walk;

/// <summary>One visit with an empty browser profile: carries out actions, and checks the page after each.</summary>
public sealed class WalkVisit : IAsyncDisposable
{
    private const int SettledReadings = 5;
    private const int MaxMovesWhilePaused = 3; // A step and a jump can each move the clock once.

    private static readonly TimeSpan ReadingInterval = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentQueue<string> _browserErrors = new();
    private readonly List<string> _refusals = [];
    private readonly LocalDashboard _dashboard;
    private readonly PictureOracle _oracle;
    private readonly Uri _address;
    private readonly IPage _page;
    private bool _followsKey;

    private WalkVisit(IPage page, LocalDashboard dashboard, Uri address, TimeSpan patience)
    {
        _page = page;
        _dashboard = dashboard;
        _oracle = new PictureOracle(dashboard.Get<LabDirectory>(), patience);
        _address = address;
        page.PageError += (_, error) => _browserErrors.Enqueue(error);
        page.Console += (_, message) =>
        {
            // The visit begins on /healthz, which names no icon, so a browser with a window asks for the usual one.
            if (message.Type == "error" && !message.Location.Contains("/favicon.ico", StringComparison.Ordinal))
            {
                _browserErrors.Enqueue(message.Text);
            }
        };
    }

    /// <summary>Maximum time until a page must show the effect of an action.</summary>
    public TimeSpan Patience
    {
        get => _oracle.Patience;
        set => _oracle.Patience = value;
    }

    /// <summary>Number of pictures so far that agreed with their runs.</summary>
    public int Pictures => _oracle.Pictures;

    /// <summary>What the page showed after the last action; null before the first one.</summary>
    public PageReading? Reading { get; private set; }

    /// <summary>Starts a visit.</summary>
    /// <param name="context">The browser profile. Its cache is kept; its stored data is removed.</param>
    /// <param name="dashboard">The dashboard.</param>
    /// <param name="patience">Maximum time until a page must show the effect of an action.</param>
    /// <param name="network">A slow way to the dashboard. Default null: the direct one.</param>
    public static async Task<WalkVisit> StartAsync(
        IBrowserContext context, LocalDashboard dashboard, TimeSpan patience, DelayedNetwork? network = null)
    {
        var address = network?.Address ?? dashboard.Address;
        var page = await context.NewPageAsync();
        await page.AddInitScriptAsync(PageScript.Read("page-reader.mjs"));
        await page.GotoAsync(new Uri(address, "/healthz").ToString());
        await page.EvaluateAsync("() => localStorage.clear()");
        return new WalkVisit(page, dashboard, address, patience);
    }

    /// <summary>Carries out an action and checks the page.</summary>
    /// <returns>Whether the control could be used, and the violated rule or null.</returns>
    public async Task<(bool IsDone, PageError? Violation)> DoAsync(WalkAction action)
    {
        // These two are compared with what the fields showed, and a select shows a choice only after a round trip.
        var isCompared = action is { Kind: WalkActionKind.Reload } or { Control: "parameter-apply" };
        var before = isCompared ? await ReadSettledAsync() : Reading;
        if (!await ActAsync(action))
        {
            await ReadAsync();
            return (false, null);
        }

        var violation = await CheckPageAsync() ?? await CheckClicksAsync() ?? await CheckClockAsync()
            ?? await CheckFieldsAsync(before, action) ?? await CheckPictureAsync();

        // Keys work in every state, so a refusal is their right answer. It can arrive after the next action.
        // With latency, and during a step or a jump, the page still offers actions of the state before.
        var isBehind = _address != _dashboard.Address || before?.Clock?.Says == "busy";
        var isKey = action is { Kind: WalkActionKind.Key, Text: not "Enter" };
        var refusal = isKey || _followsKey || isBehind ? null : _refusals.FirstOrDefault();
        _followsKey = isKey;
        _refusals.Clear();
        return (true, FindError() ?? violation
            ?? (refusal is null ? null : new PageError("an offered action succeeds", refusal)));
    }

    /// <summary>Carries out an action of an earlier visit, whose control may take some time to appear.</summary>
    /// <param name="action">The action.</param>
    /// <param name="wait">Maximum time to wait for the control.</param>
    /// <returns>Whether the control could be used, and the violated rule or null.</returns>
    public async Task<(bool IsDone, PageError? Violation)> RepeatAsync(WalkAction action, TimeSpan wait)
    {
        var start = Stopwatch.GetTimestamp();
        var result = await DoAsync(action);
        while (!result.IsDone && Stopwatch.GetElapsedTime(start) < wait)
        {
            await Task.Delay(ReadingInterval);
            result = await DoAsync(action);
        }

        return result;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await _page.CloseAsync();

    private async Task<bool> ActAsync(WalkAction action)
    {
        switch (action.Kind)
        {
            case WalkActionKind.Open:
                await _page.GotoAsync(new Uri(_address, action.Text).ToString());
                return true;
            case WalkActionKind.Reload:
                await _page.ReloadAsync();
                return true;
            case WalkActionKind.EarlyClick:
                await ClickEarlyAsync(action);
                return true;
            case WalkActionKind.Back:
                // The first two entries are the empty page that the visit begins with, and its first page.
                return await _page.EvaluateAsync<bool>(
                    "() => navigation.currentEntry.index > 1 && (history.back(), true)");
            case WalkActionKind.Pause:
                await _oracle.PauseAsync(_page);
                return true;
            case WalkActionKind.Choose:
                return await CallAsync<bool>("choose", action);
            case WalkActionKind.Key or WalkActionKind.Type:
                return await PressAsync(action);
            default:
                return await PointAsync(action);
        }
    }

    // The page may become interactive at any moment of this.
    private async Task ClickEarlyAsync(WalkAction action)
    {
        await _page.ReloadAsync(new() { WaitUntil = WaitUntilState.DOMContentLoaded });
        if (await _page.EvaluateAsync<string?>("share => pageReader.buttonAt(share)", action.Across) is { } button)
        {
            await PointAsync(new(WalkActionKind.Click, button));
        }
    }

    private async Task<bool> PressAsync(WalkAction action)
    {
        if (action.Control.Length > 0 && !await CallAsync<bool>("focus", action))
        {
            return false;
        }

        if (action.Kind == WalkActionKind.Type)
        {
            if (action.Text.Length > 0)
            {
                await _page.Keyboard.InsertTextAsync(action.Text);
            }
            else
            {
                await _page.Keyboard.PressAsync("Delete");
            }
        }
        else if (await _page.EvaluateAsync<bool>("() => document.activeElement.matches('input, select, textarea')"))
        {
            return false; // The key would change a field without confirming it.
        }

        await _page.Keyboard.PressAsync(action.Kind == WalkActionKind.Type ? "Enter" : action.Text);
        return true;
    }

    private async Task<bool> PointAsync(WalkAction action)
    {
        if (await CallAsync<float[]?>("pointOf", action) is not [var x, var y])
        {
            return false;
        }

        if (action.Kind == WalkActionKind.DoubleClick)
        {
            await _page.Mouse.ClickAsync(x, y);
            await Task.Delay(int.Parse(action.Text, CultureInfo.InvariantCulture));
            await _page.Mouse.DownAsync(new() { ClickCount = 2 });
            await _page.Mouse.UpAsync(new() { ClickCount = 2 });
            return true;
        }

        if (action.Kind != WalkActionKind.Drag)
        {
            var button = action.Kind == WalkActionKind.Click ? MouseButton.Left : MouseButton.Right;
            await _page.Mouse.ClickAsync(x, y, new() { Button = button });
            return true;
        }

        await _page.Mouse.MoveAsync(x, y);
        await _page.Mouse.DownAsync();
        await _page.Mouse.MoveAsync(x + 120, y + 60, new() { Steps = 3 });
        await _page.Mouse.UpAsync();
        return true;
    }

    private Task<T> CallAsync<T>(string function, WalkAction action) => _page.EvaluateAsync<T>(
        $"values => pageReader.{function}(...values)", new object[] { action.Control, action.Across, action.Down });

    private Task<PageError?> CheckPageAsync() =>
        ExpectAsync("a page opens", page => page.IsReady ? null : $"{page.Path} still shows a placeholder");

    private async Task<PageError?> CheckClicksAsync()
    {
        if (Reading?.DoubledClick is { } control)
        {
            return new PageError("a double click counts once", $"its second click has reached {control}");
        }

        if (Reading?.LostClick is null)
        {
            return null;
        }

        return await ExpectAsync(
            "an early click counts", page => page.LostClick is { } button ? $"the click on {button} is lost" : null);
    }

    private Task<PageError?> CheckClockAsync()
    {
        var last = Reading?.Clock;
        var moves = 0;
        return ExpectAsync("the clock does what the play button says", page =>
        {
            var before = last;
            var now = page.Clock;
            last = now;
            if (now is null || now.Says == "busy")
            {
                return null;
            }

            if (now.Says == "playing")
            {
                return now.Ms > before?.Ms ? null : $"it says \"playing\" and stays at {now.Ms} ms";
            }

            if (now != before)
            {
                moves++;
            }

            return now == before && moves <= MaxMovesWhilePaused ? null : "it says \"paused\" and advances";
        });
    }

    // A reload shows the settings that really run, and so does the panel after "Apply".
    private Task<PageError?> CheckFieldsAsync(PageReading? before, WalkAction action)
    {
        var isReloaded = action.Kind == WalkActionKind.Reload && before is { Path: "/lab", HasDraft: false }
            && before.TraceHash is not null;
        var isApplied = action is { Kind: WalkActionKind.Click, Control: "parameter-apply" };
        return FindWrongField(Reading!) is null // Read by the checks before.
            ? Task.FromResult<PageError?>(null) : ExpectAsync("fields show what runs", FindWrongField);

        string? FindWrongField(PageReading page) => page.WrongField
            ?? (isApplied && page.HasDraft ? "the settings are not applied" : null)
            ?? (isReloaded && before!.Clock?.Says == "paused" && before.Clock != page.Clock
                ? $"the reload changed {before.Clock} to {page.Clock}" : null)
            ?? (isReloaded || isApplied ? FindChange(before!, page) : null);
    }

    private async Task<PageError?> CheckPictureAsync()
    {
        try
        {
            var found = await _oracle.FindDisagreementsIfPausedAsync(_page);
            if (found.Count == 0)
            {
                return null;
            }

            var path = Path.Combine(Path.GetTempPath(), $"gossiplab-walk-{Guid.NewGuid():N}.png");
            await _page.ScreenshotAsync(new() { Path = path });
            return new PageError("the picture agrees with the run", $"{found[0]} ({found.Count} in all, see {path})");
        }
        catch (Exception error) when (error is LabLimitException || IsOfNavigation(error))
        {
            return null; // The page has left its run.
        }
    }

    private static bool IsOfNavigation(Exception error) =>
        error is PlaywrightException && error.Message.Contains("destroyed", StringComparison.Ordinal);

    private static string? FindChange(PageReading before, PageReading after) => (
        from field in before.Settings
        let now = after.Settings.GetValueOrDefault(field.Key, field.Value)
        where now != field.Value
        select $"{field.Key} showed {field.Value}, and now shows {now}").FirstOrDefault();

    // Reads the page until a rule holds. Errors end the wait, because they explain more than their consequences.
    private async Task<PageError?> ExpectAsync(string rule, Func<PageReading, string?> findProblem)
    {
        var start = Stopwatch.GetTimestamp();
        while (true)
        {
            await Task.Delay(ReadingInterval);
            var problem = await ReadAsync() is { } page ? findProblem(page) : "the page does not load";
            if (problem is null || Reading?.HasCrashed == true || Stopwatch.GetElapsedTime(start) > Patience)
            {
                return problem is null ? null : new PageError(rule, problem);
            }
        }
    }

    // On a busy machine the effect of the last action can still be on its way. The circuit answers calls in order, also
    // those to a method that does not exist.
    private async Task<PageReading?> ReadSettledAsync()
    {
        var start = Stopwatch.GetTimestamp();
        for (var equal = 0; equal < SettledReadings && Stopwatch.GetElapsedTime(start) < Patience;)
        {
            var last = Reading;
            await _page.EvaluateAsync("() => DotNet.invokeMethodAsync('none', 'none').catch(() => {})");
            await Task.Delay(ReadingInterval);
            var now = await ReadAsync();
            var isSame = now is { IsReady: true } && now.HasDraft == last?.HasDraft
                && now.Clock?.Says == last.Clock?.Says && (now.Clock?.Says != "paused" || now.Clock == last.Clock);
            equal = isSame ? equal + 1 : 0;
        }

        return Reading;
    }

    private async Task<PageReading?> ReadAsync()
    {
        try
        {
            var json = await _page.EvaluateAsync<string>("() => pageReader.read()");
            Reading = JsonSerializer.Deserialize<PageReading>(json, JsonSerializerOptions.Web)!; // It is an object.
            _refusals.AddRange(Reading.Refusals);
            return Reading;
        }
        catch (PlaywrightException error) when (IsOfNavigation(error))
        {
            return null; // The browser is loading another document.
        }
    }

    // Blazor's Virtualize and MudBlazor's menu do not expect that their page closes during a call into the browser. The
    // server logs that minutes later, when it ends the circuit. The same error in our own code counts.
    private static bool IsOfClosedPage(string error) => !error.Contains(" at GossipLab.", StringComparison.Ordinal)
        && (error.Contains("JSDisconnectedException", StringComparison.Ordinal)
            || error.Contains("VirtualizeJsInterop.DisposeAsync", StringComparison.Ordinal));

    private PageError? FindError()
    {
        if (_dashboard.TakeErrors().FirstOrDefault(logged => !IsOfClosedPage(logged)) is { } first)
        {
            return new PageError("the server logs no error", first);
        }

        if (_browserErrors.TryDequeue(out var error))
        {
            return new PageError("the browser logs no error", error);
        }

        return Reading?.HasCrashed == true
            ? new PageError("no page crashes", $"{Reading.Path} shows an unhandled error")
            : null;
    }
}

/// <summary>A rule that a page has violated.</summary>
/// <param name="Rule">The rule, as a short sentence.</param>
/// <param name="Problem">What was seen.</param>
public sealed record PageError(string Rule, string Problem);
