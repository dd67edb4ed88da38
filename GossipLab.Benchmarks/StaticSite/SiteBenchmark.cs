using System.Collections.Concurrent;
using System.CommandLine;
using GossipLab.Benchmarks.Trust;
using GossipLab.Cli;
using GossipLab.Core.Primitives;
using GossipLab.Screens.Pages;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using Microsoft.Playwright;
using static System.FormattableString;

namespace GossipLab.Benchmarks.StaticSite;

/// <summary>Checks and measures a static site that was published, in Chromium.</summary>
internal static class SiteBenchmark
{
    private const float PageTimeoutMs = 180_000;
    private const double BitsPerSecond = 10_000_000;
    private const int Slowdown = 4;

    // The reader presses "Kill" as soon as the button is there.
    private const string WatchKill = """
        window.killedMs = new Promise(resolve => new MutationObserver((_, observer) => {
          const button = document.querySelector("[data-testid=home-kill]");
          if (button?.textContent.startsWith("Restart")) {
            observer.disconnect();
            resolve(performance.now());
          } else if (button && !window.isPressed) {
            window.isPressed = true;
            button.click();
          }
        }).observe(document, { subtree: true, childList: true }));
        """;

    // Draws of the stage while a step runs, and the time that it ran.
    private const string CountDraws = """
        async () => {
          const draws = () => document.querySelector("[data-testid=stage]")?.report().draws ?? 0;
          const [first, start] = [draws(), performance.now()];
          while (document.body.dataset.phase === "story-running") await new Promise(requestAnimationFrame);
          return [draws() - first, performance.now() - start];
        }
        """;

    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan AfterLastCommand = TimeSpan.FromSeconds(12);

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var folder = new Argument<DirectoryInfo>("folder") { Description = "The published site" }.AcceptExistingOnly();
        var dashboard = new Option<FileInfo>("--dashboard")
        {
            Description = "The GossipLab.Web.dll of a published dashboard. Default: this build",
        }.AcceptExistingOnly();
        var rounds = CommandOptions.WholeNumber("--rounds", "Visits of each. Default 5", 1, 100);
        var onlyLessons = new Option<bool>("--only-lessons") { Description = "Leaves out the scenarios of the lab" };
        var check = new Command("check", "Plays all scenarios, stories and lessons, and compares trace hashes, texts "
            + "and pixels with the same runs in this process. Exits with code 1 after a disagreement.")
        {
            folder, onlyLessons,
        };
        check.SetAction(async (given, _) =>
            await CheckAsync(given.GetRequiredValue(folder).FullName, !given.GetValue(onlyLessons)) ? 0 : 1);
        var speed = new Command("speed", "Measures the first motion and the first kill at 10 Mbit/s and 100 ms, in "
            + "turns with the dashboard, and the frame rate of the story on a slow processor.")
        {
            folder, dashboard, rounds,
        };
        speed.SetAction((given, _) => MeasureAsync(
            given.GetRequiredValue(folder).FullName, given.GetValue(dashboard), given.GetValue(rounds) ?? 5));
        return new Command("site", "Checks and measures the static site. Needs a Chromium (CHROMIUM_PATH).")
        {
            check, speed,
        };
    }

    private static async Task<bool> CheckAsync(string folder, bool hasScenarios)
    {
        await using var server = await SiteServer.StartAsync(folder);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        var page = await browser.NewPageAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        page.SetDefaultTimeout(PageTimeoutMs);
        var errors = WatchErrors(page, server.Address);
        var comparison = new SiteComparison(page, server, Patience);
        foreach (var (key, entry) in hasScenarios ? ScenarioMenu.Entries : [])
        {
            var last = entry.Scenario.Commands.Select(timed => timed.At).DefaultIfEmpty(Instant.Zero).Max();
            var atMs = (last + AfterLastCommand).Milliseconds;
            await comparison.CompareLabAsync(key == entry.Name ? Invariant($"{PageRoutes.Scenario(key)}&t={atMs}")
                : LabLinkWriter.Share(entry.Scenario, last + AfterLastCommand) ?? PageRoutes.Lab);
            Console.WriteLine($"{key}: {comparison.Disagreements.Count} disagreements so far");
        }

        var catalog = new LessonCatalog();
        foreach (var lesson in catalog.Stories.Concat(catalog.All))
        {
            if (await server.ReadAssetAsync(SiteLesson.PathOf(lesson.Slug)) is null)
            {
                continue;
            }

            try
            {
                await comparison.CompareCourseAsync(lesson, lesson.StepCount);
            }
            catch (TimeoutException timeout)
            {
                errors.Enqueue($"{page.Url} does not go on: {timeout.Message}");
            }

            Console.WriteLine($"{lesson.Slug}: {comparison.Disagreements.Count + errors.Count} problems so far");
        }

        List<string> problems = [.. comparison.Disagreements, .. errors];
        problems.ForEach(Console.WriteLine);
        Console.WriteLine(
            $"{comparison.Hashes} equal hashes, {comparison.Pictures} pictures, {problems.Count} problems");
        return problems.Count == 0;
    }

    private static ConcurrentQueue<string> WatchErrors(IPage page, Uri site)
    {
        var errors = new ConcurrentQueue<string>();
        page.PageError += (_, error) => errors.Enqueue($"{page.Url}: {error}");
        page.Console += (_, message) =>
        {
            if (message.Type == "error")
            {
                errors.Enqueue($"{page.Url}: {message.Text}");
            }
        };
        page.Context.Request += (_, request) =>
        {
            if (!request.Url.Contains(site.Authority, StringComparison.Ordinal))
            {
                errors.Enqueue($"{page.Url} asks for {request.Url}");
            }
        };
        return errors;
    }

    private static async Task MeasureAsync(string folder, FileInfo? program, int rounds)
    {
        await using var server = await SiteServer.StartAsync(folder);
        using var dashboard = program is null
            ? await DashboardProcess.StartAsync("--labs-park-after=00:00:01")
            : await DashboardProcess.StartProgramAsync(program.FullName, "--labs-park-after=00:00:01");
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        var visits = new List<double[]>();
        for (var round = 0; round <= rounds; round++)
        {
            visits.Add(
            [
                await MeasureMotionAsync(browser, dashboard.Address), await MeasureMotionAsync(browser, server.Address),
                .. await MeasureKillsAsync(browser, server.Address),
            ]);
        }

        // The first visit compiles the code of the servers.
        double Median(int column) => visits.Skip(1).Select(visit => visit[column]).Order().ElementAt(rounds / 2);
        Console.WriteLine(Invariant($"First motion: site {Median(1):N0} ms, dashboard {Median(0):N0} ms"));
        Console.WriteLine(Invariant($"First kill: {Median(2):N0} ms, after {Median(3) / 1e6:0.00} MB"));
        Console.WriteLine(Invariant($"First kill of a later visit: {Median(4):N0} ms"));
        await MeasureStoryAsync(browser, server);
    }

    private static async Task<double> MeasureMotionAsync(IBrowser browser, Uri home)
    {
        using var network = new DelayedNetwork(home, RoundTrip) { BitsPerSecond = BitsPerSecond };
        await using var context = await browser.NewContextAsync();
        await context.AddInitScriptAsync(FirstFrameBenchmark.Watch);
        var page = await context.NewPageAsync();
        return await VisitAsync(page, new Uri(network.Address, home.AbsolutePath), "firstFrameMs");
    }

    // Returns the time of a first visit, its bytes, and the time of a second visit.
    private static async Task<double[]> MeasureKillsAsync(IBrowser browser, Uri home)
    {
        using var network = new DelayedNetwork(home, RoundTrip) { BitsPerSecond = BitsPerSecond };
        var address = new Uri(network.Address, home.AbsolutePath);
        await using var context = await browser.NewContextAsync();
        await context.AddInitScriptAsync(WatchKill);
        var page = await context.NewPageAsync();
        var first = await VisitAsync(page, address, "killedMs");
        var bytes = network.ReceivedBytes;
        await page.Locator("html[data-offline]").WaitForAsync(new() { Timeout = PageTimeoutMs });
        await page.CloseAsync();
        return [first, bytes, await VisitAsync(await context.NewPageAsync(), address, "killedMs")];
    }

    private static async Task<double> VisitAsync(IPage page, Uri address, string promise)
    {
        await page.GotoAsync(address.ToString(), new() { WaitUntil = WaitUntilState.Commit });
        return await page.EvaluateAsync<double>($"() => {promise}").WaitAsync(TimeSpan.FromMilliseconds(PageTimeoutMs));
    }

    // Chromium slows down the page, but not its worker.
    private static async Task MeasureStoryAsync(IBrowser browser, SiteServer server)
    {
        var page = await browser.NewPageAsync(new() { ViewportSize = new() { Width = 390, Height = 844 } });
        page.SetDefaultTimeout(PageTimeoutMs);
        await page.GotoAsync(server.AddressOf(PageRoutes.Story));
        await page.Locator("html[data-offline]").WaitForAsync();
        var tools = await page.Context.NewCDPSessionAsync(page);
        await tools.SendAsync("Emulation.setCPUThrottlingRate", new() { ["rate"] = Slowdown });
        var rates = new List<double>();
        foreach (var step in new LessonCatalog().Stories[0].Story?.Steps ?? [])
        {
            await page.GetByRole(AriaRole.Heading, new() { Name = step.Title, Exact = true }).WaitForAsync();
            if (step.Button is not null)
            {
                await page.GetByTestId(LessonTestIds.StoryAction).ClickAsync();
            }

            await page.Locator("body:not([data-phase=story-waiting])").WaitForAsync();
            if (await page.EvaluateAsync<double[]>(CountDraws) is [var draws, > 1_000 and var ms])
            {
                rates.Add(1_000 * draws / ms);
            }

            await page.GetByTestId(LessonTestIds.StoryNext).ClickAsync();
        }

        Console.WriteLine(Invariant($"Draws per second in {rates.Count} steps of the story, {Slowdown} times slower: ")
            + string.Join(", ", rates.Select(rate => Invariant($"{rate:0}"))));
    }
}
