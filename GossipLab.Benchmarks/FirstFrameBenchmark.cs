using System.CommandLine;
using GossipLab.Benchmarks.Trust;
using GossipLab.Cli;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks;

/// <summary>
/// Measures the time from the request of a page until its stage has drawn a frame and its clock has moved, with an
/// empty cache and 100 ms per round trip. Two builds are measured in turns, so that both meet the same load.
/// </summary>
internal static class FirstFrameBenchmark
{
    /// <summary>A script for a page that defines the promise <c>firstFrameMs</c>.</summary>
    public const string Watch = """
        window.firstFrameMs = new Promise(resolve => new MutationObserver((_, observer) => {
          if (!document.querySelector("[data-shown]") || !(document.querySelector("[data-t]")?.dataset.t > 0)) return;
          observer.disconnect();
          resolve(performance.now());
        }).observe(document, { subtree: true, childList: true, attributeFilter: ["data-shown", "data-t"] }));
        """;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly string[] Paths = ["/", "/lab?s=hello"];

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var rounds = CommandOptions.WholeNumber("--rounds", "Visits of each page. Default 7", 1, 100);
        var latency = CommandOptions.WholeNumber("--latency", "Milliseconds per round trip. Default 100", 1, 3_000);
        var against = new Option<FileInfo>("--against")
        {
            Description = "The GossipLab.Web.dll of another build, to measure in turns with this one",
        }.AcceptExistingOnly();
        var command = new Command("first-frame", "Measures the time to the first moving frame with 100 ms of latency. "
            + "Needs a Chromium (CHROMIUM_PATH).") { rounds, latency, against };
        command.SetAction((given, _) => RunAsync(
            given.GetValue(against), given.GetValue(rounds) ?? 7,
            TimeSpan.FromMilliseconds(given.GetValue(latency) ?? 100)));
        return command;
    }

    private static async Task RunAsync(FileInfo? other, int rounds, TimeSpan roundTrip)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        using var own = await DashboardProcess.StartAsync("--labs-park-after=00:00:01");
        using var theirs = other is null ? null
            : await DashboardProcess.StartProgramAsync(other.FullName, "--labs-park-after=00:00:01");
        Uri[] servers = theirs is null ? [own.Address] : [own.Address, theirs.Address];
        foreach (var path in Paths)
        {
            var times = servers.ToDictionary(server => server, _ => new List<double>());
            for (var round = 0; round <= rounds; round++)
            {
                foreach (var server in servers)
                {
                    times[server].Add(await MeasureAsync(browser, server, path, roundTrip));
                }
            }

            // The first visit compiles the server's code.
            var medians = servers.Select(server => times[server].Skip(1).Order().ElementAt(rounds / 2)).ToList();
            Console.WriteLine(medians is [var mine, var before]
                ? FormattableString.Invariant($"{path}: {mine:N0} ms, other build {before:N0} ms, {mine / before:0.00}")
                : FormattableString.Invariant($"{path}: {medians[0]:N0} ms"));
        }
    }

    private static async Task<double> MeasureAsync(IBrowser browser, Uri server, string path, TimeSpan roundTrip)
    {
        using var network = new DelayedNetwork(server, roundTrip);
        await using var context = await browser.NewContextAsync(
            new() { ViewportSize = new() { Width = 1440, Height = 900 } });
        await context.AddInitScriptAsync(Watch);
        var page = await context.NewPageAsync();
        await page.GotoAsync(new Uri(network.Address, path).ToString(), new() { WaitUntil = WaitUntilState.Commit });
        return await page.EvaluateAsync<double>("() => firstFrameMs").WaitAsync(Patience);
    }
}
