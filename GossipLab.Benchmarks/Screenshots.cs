using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Benchmarks;

/// <summary>Takes the screenshots of the documents, and the preview of links, from a running dashboard.</summary>
internal static class Screenshots
{
    private const string FalseDeath = "/lab?s=stall-false-death&clock=manual&t=11000&sel=n7&tab=";

    private static readonly (int Width, int Height) Phone = (390, 844);
    private static readonly LocatorAssertionsToHaveAttributeOptions Patient = new() { Timeout = 120_000 };

    private static readonly Shot[] All =
    [
        new("home-desktop-light", "/", async page => await page.WaitForFunctionAsync(
            "() => document.querySelector('[data-testid=lab]')?.dataset.informed === '15'")),
        new("link-preview", "/embed?s=hello&clock=manual&t=5000", page => page.GetByTestId("embed-play")
            .EvaluateAsync("button => button.parentElement.remove()"))
        {
            Size = (1200, 630),
            Folder = "wwwroot-assets/img",
        },
        new("race-phone", "/compare?pair=who-notices", async page =>
        {
            await page.GetByTestId("bet-swim").ClickAsync();
            await page.GetByTestId("entry-status-swim").GetByText("dead").WaitForAsync();
            await page.GetByTestId("duo-play").ClickAsync();
        }) { Size = Phone },
        new("story-light", "/story/one-value/8", async page =>
        {
            await page.GetByTestId("story-action").ClickAsync();
            await page.GetByTestId("story-skip").ClickAsync();
            await Expect(page.GetByTestId("story")).ToHaveAttributeAsync("data-phase", "done", Patient);
        }),
        new("story-real-dark", "/story/one-value/13", async page =>
        {
            await page.GetByTestId("story-real").ClickAsync();
            await Expect(page.Locator("[data-real]")).ToHaveAttributeAsync("data-phase", "done", Patient);
        }) { IsDark = true },
        new("why-desktop-light", FalseDeath + "node", AskWhyAsync),
        new("branches-light", FalseDeath + "node", async page =>
        {
            await AskWhyAsync(page);
            await page.GetByTestId("what-if-branch").First.ClickAsync();
            await Expect(page.GetByTestId("lab")).ToHaveAttributeAsync("data-t", "11000", Patient);
        }),
        new("space-time-light", FalseDeath + "space-time", async page =>
        {
            var diagram = page.GetByTestId("space-time-canvas");
            await Expect(diagram).ToHaveAttributeAsync("data-events", AnyNumber(), Patient);
            await diagram.FocusAsync();
            await page.Keyboard.PressAsync("ArrowLeft");
            await page.Keyboard.PressAsync("ArrowLeft");
            await page.GetByTestId("cone-past").ClickAsync();
        }),
        new("matrix-light", "/learn/the-wall/1", page => AnswerAsync(page, "8")),
        new("design-light", "/design", async page =>
        {
            await page.GetByRole(AriaRole.Button, new() { Name = "Templates" }).ClickAsync();
            await page.GetByRole(AriaRole.Menuitem, new() { Name = "Three regions" }).ClickAsync();
            await Expect(page.GetByTestId("design-forecast")).ToContainTextAsync(
                "21 seeds", new() { Timeout = 120_000 });
        }),
        new("sweep-light", "/sweep", async page =>
        {
            await page.GetByTestId("sweep-submit").ClickAsync();
            await Expect(page.GetByTestId("sweep-progress")).ToContainTextAsync(
                "Done:", new() { Timeout = 120_000 });
            await page.GetByTestId("sweep-chart").ScrollIntoViewIfNeededAsync();
        }),
        new("real-cluster-light", "/real", async page =>
        {
            await page.GetByTestId("real-start").ClickAsync();
            await Expect(page.GetByTestId("real")).ToHaveAttributeAsync("data-heard", "5", Patient);
            await page.GetByTestId("node-n3").FocusAsync();
            await page.Keyboard.PressAsync("k");
            await Expect(page.GetByTestId("belief-n0-n3")).ToHaveAttributeAsync("data-belief", "dead", Patient);
            await Expect(page.GetByTestId("belief-n4-n3")).ToHaveAttributeAsync("data-belief", "dead", Patient);
        }),
        new("lesson-rumour", "/learn/rumour/1", page => AnswerAsync(page, "4")),
        new("lesson-two-truths-dark", "/learn/two-truths/1", page => AnswerAsync(page, "1")) { IsDark = true },
        new("lesson-phone", "/learn/why-swim/1", page => page.GetByTestId("lesson").WaitForAsync()) { Size = Phone },
        new("lesson-curve", "/learn/rumour/6", async page =>
        {
            for (var point = 1; point < 8; point++)
            {
                await page.GetByTestId($"lesson-point-{point}").FocusAsync();
                for (var press = 0; press < point; press++)
                {
                    await page.Keyboard.PressAsync("PageUp");
                }
            }

            await AnswerAsync(page, null);
        }),
    ];

    /// <summary>Takes all screenshots.</summary>
    /// <param name="dashboard">Address of the dashboard.</param>
    /// <param name="only">Part of the names of the wanted screenshots.</param>
    public static async Task RunAsync(Uri dashboard, string only)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        foreach (var shot in All.Where(shot => shot.Name.Contains(only, StringComparison.OrdinalIgnoreCase)))
        {
            await using var context = await browser.NewContextAsync(new()
            {
                ViewportSize = new() { Width = shot.Size.Width, Height = shot.Size.Height },
                ColorScheme = shot.IsDark ? ColorScheme.Dark : ColorScheme.Light,
            });
            var page = await context.NewPageAsync();
            await page.GotoAsync(new Uri(dashboard, shot.Path).ToString());
            await page.Locator("main[data-interactive]").WaitForAsync();
            await shot.Prepare(page);
            await page.WaitForFunctionAsync("() => !document.querySelector('[data-connection]:not([data-shown])')");
            await page.WaitForTimeoutAsync(2_000); // The last frame arrives, and transitions end.
            var path = $"{shot.Folder}/{shot.Name}.png";
            await page.ScreenshotAsync(new() { Path = path });
            Console.WriteLine(path);
        }

        if (LabAnimation.Name.Contains(only, StringComparison.OrdinalIgnoreCase))
        {
            await LabAnimation.RecordAsync(browser, dashboard);
        }
    }

    private static async Task AskWhyAsync(IPage page)
    {
        await page.GetByTestId("why-ask-n3").ClickAsync();
        await Expect(page.GetByTestId("what-if")).ToHaveAttributeAsync("data-done", "true", Patient);
    }

    private static async Task AnswerAsync(IPage page, string? number)
    {
        if (number is not null)
        {
            await page.GetByTestId("lesson-number").FillAsync(number);
        }

        await page.GetByTestId("lesson-check").ClickAsync();
        await page.GetByTestId("lesson-skip").Or(page.GetByTestId("lesson-outcome")).WaitForAsync();
        await page.EvaluateAsync("() => document.querySelector('[data-testid=lesson-skip]')?.click()");
        await Expect(page.GetByTestId("lesson-outcome")).ToContainTextAsync(
            "200 other random runs", new() { Timeout = 120_000 });
    }

    private static System.Text.RegularExpressions.Regex AnyNumber() => new("^[1-9][0-9]*$");

    private sealed record Shot(string Name, string Path, Func<IPage, Task> Prepare)
    {
        public bool IsDark { get; init; }

        public (int Width, int Height) Size { get; init; } = (1440, 900);

        public string Folder { get; init; } = "docs/images";
    }
}
