using System.CommandLine;
using GossipLab.Cli;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Walk;

/// <summary>Long random walks, side by side, each with its own dashboard. Every third one uses a phone.</summary>
internal static class WalkBenchmark
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var actions = CommandOptions.WholeNumber("--actions", "Actions of each walk. Default 2000", 1, 1_000_000);
        var seed = CommandOptions.WholeNumber("--seed", "Seed of the first walk. Default 1", 0, 1_000_000_000);
        var seeds = CommandOptions.WholeNumber("--seeds", "Number of walks. Default 5", 1, 64);
        var replays = CommandOptions.WholeNumber(
            "--replays", "Maximum number of visits that shorten a violation. Default 12", 0, 1_000);
        var start = new Option<string?>("--start") { Description = "First page of all visits. Default: random" };
        var command = new Command("walk", "Uses random controls of the pages and checks the page after each action. "
            + "Needs a Chromium (CHROMIUM_PATH). Exits with code 1 after a violation.")
        {
            actions, seed, seeds, replays, start,
        };
        command.SetAction(async (given, _) => await RunAsync(
            Enumerable.Range(given.GetValue(seed) ?? 1, given.GetValue(seeds) ?? 5),
            given.GetValue(actions) ?? 2_000, given.GetValue(replays) ?? 12, given.GetValue(start)) ? 0 : 1);
        return command;
    }

    private static async Task<bool> RunAsync(IEnumerable<int> seeds, int actionCount, int maxReplays, string? start)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        var violations = await Task.WhenAll(seeds.Select(async seed =>
        {
            // A lab that a visit has left at its maximum speed would occupy a processor for 30 s.
            await using var dashboard = new LocalDashboard(
                ("labs-park-after", "00:00:03"), ("labs-request-budget", "00:00:00"));
            var (width, height) = seed % 3 == 0 ? (390, 844) : (1440, 900);
            await using var context = await browser.NewContextAsync(
                new() { ViewportSize = new() { Width = width, Height = height } });
            context.SetDefaultTimeout(4 * (float)Patience.TotalMilliseconds);
            await SlowFrames.AddToAsync(context, perSecond: 3);
            return await new RandomWalk(context, dashboard, Patience) { MaxReplays = maxReplays, Start = start }
                .WalkAsync(seed, actionCount, Console.Out);
        }));
        return violations.Sum() == 0;
    }
}
