using System.Diagnostics;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Benchmarks;

/// <summary>
/// Records the animated picture of the README: a value spreads, then a node is killed and detected. The lab advances
/// from one changed belief to the next, so the frames do not depend on the speed of the machine.
/// </summary>
internal sealed class LabAnimation(IPage page, string folder)
{
    /// <summary>The name of the picture in docs/images, without its extension.</summary>
    public const string Name = "lab-animation";

    private const int MaxSteps = 100;
    private const int StepMs = 300;
    private const int PauseMs = 1_800;

    // The arguments of ImageMagick: each frame with its duration.
    private readonly List<string> _frames = [];

    private ILocator Lab => page.GetByTestId("lab");

    /// <summary>Records the frames and joins them with <c>convert</c> of ImageMagick.</summary>
    public static async Task RecordAsync(IBrowser browser, Uri dashboard)
    {
        var folder = Directory.CreateTempSubdirectory("gossiplab-frames-");
        try
        {
            await using var context = await browser.NewContextAsync(
                new() { ViewportSize = new() { Width = 1200, Height = 800 }, ColorScheme = ColorScheme.Light });
            var animation = new LabAnimation(await context.NewPageAsync(), folder.FullName);
            await animation.PlayAsync(dashboard);
            await animation.WriteAsync($"docs/images/{Name}.gif");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task PlayAsync(Uri dashboard)
    {
        await page.GotoAsync(new Uri(dashboard, "/lab?s=hello&clock=manual&t=500").ToString());
        await page.Locator("main[data-interactive]").WaitForAsync();
        await page.Locator("[data-shown]").WaitForAsync();
        await CaptureAsync(PauseMs);
        await StepUntilAsync(Lab, "data-informed", "16");

        var victim = page.GetByTestId("node-n3");
        await victim.FocusAsync();
        await PressAsync("k");
        await CaptureAsync(PauseMs);
        await StepUntilAsync(victim, "data-burying", "15");
    }

    private async Task StepUntilAsync(ILocator element, string attribute, string value)
    {
        for (var step = 0; step < MaxSteps; step++)
        {
            await PressAsync("b");
            var isDone = await element.GetAttributeAsync(attribute) == value;
            await CaptureAsync(isDone ? PauseMs : StepMs);
            if (isDone)
            {
                return;
            }
        }

        throw new InvalidOperationException($"{attribute} is not {value} after {MaxSteps} steps");
    }

    private async Task PressAsync(string key)
    {
        var before = await Lab.GetAttributeAsync("data-event") ?? "";
        await page.Keyboard.PressAsync(key);
        await Expect(Lab).Not.ToHaveAttributeAsync("data-event", before, new() { Timeout = 60_000 });
        await page.WaitForTimeoutAsync(500); // The frame arrives, and the caption follows.
    }

    private async Task CaptureAsync(int durationMs)
    {
        var file = Path.Combine(folder, $"{_frames.Count}.png");
        await page.ScreenshotAsync(new() { Path = file });
        _frames.AddRange(["-delay", $"{durationMs}x1000", file]);
    }

    private async Task WriteAsync(string file)
    {
        using var convert = Process.Start(
            "convert", [.. _frames, "-loop", "0", "+dither", "+remap", "-layers", "Optimize", file]);
        await convert.WaitForExitAsync();
        if (convert.ExitCode != 0)
        {
            throw new InvalidOperationException($"convert ended with code {convert.ExitCode}");
        }

        Console.WriteLine(file);
    }
}
