using System.CommandLine;
using System.Diagnostics;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Cli;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Download;

/// <summary>Checks an archive or a tool of a release, and compares its first start with that of a clone.</summary>
internal static class DownloadBenchmark
{
    private const double MinRatio = 20;

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var file = new Argument<FileInfo>("file")
        {
            Description = "The .tar.gz that .ci/release has packed for this machine, or an installed tool gossiplab",
        }.AcceptExistingOnly();
        var packages = new Option<string>("--from") { Description = "The source for gossiplab add" };
        var check = new Command("check", "Uses it without dotnet in the search path. Port 5080 must be free.")
        {
            file, packages,
        };
        check.SetAction((given, _) => CheckAsync(given.GetRequiredValue(file), given.GetValue(packages)));

        var rounds = CommandOptions.WholeNumber("--rounds", "Starts of each. Default 3", 1, 100);
        var start = new Command("start", "Times the first moving picture, in turns with dotnet run on a fresh clone "
            + "of this repository. Exits with code 1 if the download is not 20 times faster.") { file, rounds };
        start.SetAction((given, _) => CompareAsync(given.GetRequiredValue(file), given.GetValue(rounds) ?? 3));
        return new Command("download", "Checks a release. Needs Linux and a Chromium (CHROMIUM_PATH).")
        {
            check, start,
        };
    }

    private static async Task CheckAsync(FileInfo file, string? packages)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        using var computer = new NewComputer(file);
        await new DownloadCheck(computer, browser, packages).RunAsync();
    }

    private static async Task<int> CompareAsync(FileInfo file, int rounds)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        var ratios = new List<double>();
        while (ratios.Count < rounds)
        {
            var clone = await MeasureCloneAsync(browser);
            var download = await MeasureDownloadAsync(browser, file);
            ratios.Add(clone / download);
            Console.WriteLine(FormattableString.Invariant(
                $"clone {clone.TotalSeconds:0.0} s, download {download.TotalSeconds:0.00} s, {ratios[^1]:0.0} times"));
        }

        var median = ratios.Order().ElementAt(rounds / 2);
        Console.WriteLine(FormattableString.Invariant($"median: {median:0.0} times faster"));
        return median >= MinRatio ? 0 : 1;
    }

    private static async Task<TimeSpan> MeasureDownloadAsync(IBrowser browser, FileInfo file)
    {
        using var computer = new NewComputer(file);
        return await MeasureAsync(browser, () => computer.Start(), NewComputer.Running);
    }

    // The packages are in the cache of this machine, which a new user would also have to download.
    private static async Task<TimeSpan> MeasureCloneAsync(IBrowser browser)
    {
        var folder = Directory.CreateTempSubdirectory("gossiplab-clone-");
        try
        {
            using var git = new StartedProgram(new("git", ["clone", BenchmarkDocument.FindRoot(), folder.FullName]));
            await git.EndAsync(0);

            // A new user has no compiler running. One that is left from an earlier build saves a third of the time.
            using var shutdown = new StartedProgram(new("dotnet", ["build-server", "shutdown"]));
            await shutdown.EndAsync(0);
            using var keys = new ServerFolder();
            var address = FormattableString.Invariant($"--urls=http://localhost:{ChildNode.FreePort()}");
            string[] words = ["run", "--project", "GossipLab.Web", "--", address, keys.Argument];
            var run = new ProcessStartInfo("dotnet", words)
            {
                WorkingDirectory = folder.FullName,
                Environment = { ["MSBUILDDISABLENODEREUSE"] = "1" },
            };
            return await MeasureAsync(browser, () => new StartedProgram(run), "Now listening on: ");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    // The browser is running already, with an empty cache.
    private static async Task<TimeSpan> MeasureAsync(IBrowser browser, Func<StartedProgram> start, string beforeAddress)
    {
        await using var context = await browser.NewContextAsync(
            new() { ViewportSize = new() { Width = 1440, Height = 900 } });
        await context.AddInitScriptAsync(FirstFrameBenchmark.Watch);
        var page = await context.NewPageAsync();
        var began = Stopwatch.GetTimestamp();
        using var program = start();
        await page.GotoAsync(await program.UntilAsync(beforeAddress), new() { WaitUntil = WaitUntilState.Commit });
        await page.EvaluateAsync("() => firstFrameMs").WaitAsync(TimeSpan.FromMinutes(2));
        return Stopwatch.GetElapsedTime(began);
    }
}
