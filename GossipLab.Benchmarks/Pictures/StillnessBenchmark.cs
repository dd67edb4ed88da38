using System.CommandLine;
using System.Text.Json;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Teaching.Lessons;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>
/// Plays every step of every lesson on a phone at its own pace, and measures the longest time in which nothing visible
/// changes. Time waits while a new sentence is read, so the limit applies to the idle time, which begins after that.
/// </summary>
internal static class StillnessBenchmark
{
    private const double MaxSeconds = 1.5;
    private const float PageTimeoutMs = 120_000;
    private const int PagesAtOnce = 3;
    private const string Outcome = "[data-testid=lesson-outcome]";

    private static readonly string Watch = PageScript.Read("still-watch.mjs");

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var only = new Option<string[]>("--only")
        {
            Description = "Parts of the addresses, for example /learn/rumour",
            AllowMultipleArgumentsPerToken = true,
            DefaultValueFactory = _ => [""],
        };
        var command = new Command("stillness", "Measures the longest time without a visible change in the run of each "
            + "lesson step. Needs a Chromium (CHROMIUM_PATH). Exits with code 1 above 1.5 s of idle time.") { only };
        command.SetAction(async (given, _) => await RunAsync(given.GetRequiredValue(only)) <= MaxSeconds ? 0 : 1);
        return command;
    }

    private static async Task<double> RunAsync(string[] only)
    {
        await using var dashboard = new LocalDashboard();
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        var addresses = dashboard.Get<LessonCatalog>().All
            .SelectMany(lesson => lesson.Steps.Select((_, index) => $"/learn/{lesson.Slug}/{index + 1}"))
            .Where(address => only.Any(part => address.Contains(part, StringComparison.Ordinal))).ToList();
        var steps = new Stillness[addresses.Count];
        await Parallel.ForAsync(0, addresses.Count, new ParallelOptions { MaxDegreeOfParallelism = PagesAtOnce },
            async (index, _) => steps[index] = await MeasureAsync(browser, new(dashboard.Address, addresses[index])));
        var idle = steps.Select(step => step.IdleSeconds).DefaultIfEmpty(double.NaN).Max();
        var still = steps.Select(step => step.StillSeconds).DefaultIfEmpty(double.NaN).Max();
        Console.WriteLine($"{steps.Length} steps: idle for at most {idle:0.0} s, still for at most {still:0.0} s");
        return idle;
    }

    private static async Task<Stillness> MeasureAsync(IBrowser browser, Uri address)
    {
        await using var context = await browser.NewContextAsync(
            new() { ViewportSize = new() { Width = 390, Height = 844 } });
        context.SetDefaultTimeout(PageTimeoutMs);
        await SlowFrames.AddToAsync(context);
        var page = await context.NewPageAsync();
        await page.GotoAsync(address.AbsoluteUri);
        await page.Locator("[data-shown]").WaitForAsync();
        await page.GetByTestId("lesson-no-idea").ClickAsync();
        await page.GetByTestId("lesson-skip").Or(page.Locator(Outcome)).First.WaitForAsync();
        var json = await page.EvaluateAsync<string>(
            Watch, new object[] { Outcome, CaptionWriter.ReadingTime.TotalMilliseconds });
        var still = JsonSerializer.Deserialize<Stillness>(json, JsonSerializerOptions.Web)!; // It is an object.
        Console.WriteLine($"idle {still.IdleSeconds:0.0} s, still {still.StillSeconds:0.0} s "
            + $"of {still.RunSeconds:0} s: {address.AbsolutePath} at {still.IdleAtMs / 1000:0.00} s {still.Caption}");
        return still;
    }
}

/// <summary>The run of one step on the screen, as still-watch.mjs measures it. All lengths are in seconds.</summary>
/// <param name="RunSeconds">The length of the whole run.</param>
/// <param name="StillSeconds">The longest time without a visible change.</param>
/// <param name="IdleSeconds">The longest time without a visible change, and without a new sentence to read.</param>
/// <param name="IdleAtMs">The clock of the run at the end of that idle time, in milliseconds.</param>
/// <param name="Caption">The caption during that idle time.</param>
public sealed record Stillness(
    double RunSeconds, double StillSeconds, double IdleSeconds, double IdleAtMs, string Caption);
