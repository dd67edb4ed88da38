using System.CommandLine;
using GossipLab.Benchmarks.Trust;
using GossipLab.Benchmarks.Visitors;
using GossipLab.Cli;
using GossipLab.Web.Shell;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Download;

/// <summary>
/// Measures the processor time of a new dashboard for a first tour and for searches after it, with and without
/// profile-guided optimization (<c>TieredPGO</c>), in turns.
/// </summary>
internal static class FirstMinuteBenchmark
{
    private const int Searches = 3;

    private static readonly TimeSpan Stay = TimeSpan.FromSeconds(4);
    private static readonly string[] Settings = ["1", "0"];
    private static readonly string[] Tour =
    [
        "/", "/story", "/learn", "/learn/rumour/1", "/lab?s=hello", "/lab?s=stall-false-death",
        "/compare?pair=who-notices", "/build", "/diagnose",
    ];

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var rounds = CommandOptions.WholeNumber("--rounds", "Starts with each setting. Default 3", 1, 100);
        var program = new Option<FileInfo>("--program")
        {
            Description = "The GossipLab.Web.dll of another build, such as a published one",
        }.AcceptExistingOnly();
        var command = new Command("first-minute", "Measures the processor time of a first tour and of three searches, "
            + "with and without TieredPGO. Needs a Chromium (CHROMIUM_PATH).") { rounds, program };
        command.SetAction((given, _) => RunAsync(
            given.GetValue(program)?.FullName ?? typeof(App).Assembly.Location, given.GetValue(rounds) ?? 3));
        return command;
    }

    private static async Task RunAsync(string program, int rounds)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        foreach (var setting in Enumerable.Repeat(Settings, rounds).SelectMany(pair => pair))
        {
            Console.WriteLine(await MeasureAsync(browser, program, setting));
        }
    }

    private static async Task<string> MeasureAsync(IBrowser browser, string program, string setting)
    {
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", setting);
        using var dashboard = await DashboardProcess.StartProgramAsync(program);
        await using var context = await browser.NewContextAsync();
        var tab = new Tab(await context.NewPageAsync(), dashboard.Address);
        foreach (var path in Tour)
        {
            await tab.GoAsync(path);
            await Task.Delay(Stay);
        }

        var line = FormattableString.Invariant(
            $"TieredPGO={setting}: tour {dashboard.ProcessorTime.TotalSeconds:0.0} s, searches");
        for (var search = 0; search < Searches; search++)
        {
            var before = dashboard.ProcessorTime;
            await SearchAsync(tab, nodes: 150 + search);
            line += FormattableString.Invariant($" {(dashboard.ProcessorTime - before).TotalSeconds:0.0} s");
        }

        return line;
    }

    private static async Task SearchAsync(Tab tab, int nodes)
    {
        await tab.GoAsync("/tune");
        await tab.Page.FillAsync("[name=Nodes]", FormattableString.Invariant($"{nodes}"));
        await tab.Page.Keyboard.PressAsync("Tab");
        await tab.ClickAsync(Tab.Id("tune-submit"));
        await tab.SeeAsync(Tab.Id("tune-progress"));
        await tab.Page.WaitForSelectorAsync(
            $"{Tab.Id("tune")}[data-state=standing] {Tab.Id("tune-sentence")}", new() { Timeout = 600_000 });
    }
}
