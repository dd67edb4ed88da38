using System.CommandLine;
using GossipLab.Cli;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Classes;

/// <summary>The checks of live classes as commands.</summary>
internal static class ClassBenchmark
{
    public static Command CreateCommand()
    {
        var students = CommandOptions.WholeNumber("--students", "Number of students. Default 500", 1, 500);
        var journey = new Command("journey", "A teacher and three students play the story and lesson 4 in real "
            + "browsers. One branches, one is offline for 60 s, and the server is killed. Needs a Chromium.");
        journey.SetAction((_, _) => WithBrowserAsync(async browser =>
        {
            await ClassJourney.RunAsync(browser, isShort: false, Console.Out);
            return true;
        }));
        var crowd = new Command("crowd", "Simulated students answer and follow a teacher in a real browser. Exits "
            + "with code 1 if a limit is exceeded. Needs a Chromium.") { students };
        crowd.SetAction((given, _) =>
            WithBrowserAsync(browser => ClassCrowd.RunAsync(browser, given.GetValue(students) ?? 500, Console.Out)));
        var memory = new Command("memory", "Compares the server's memory for a student and for a visit of a lab, in "
            + "turns. Exits with code 1 if a student takes more than a third.");
        memory.SetAction((_, _) => WithBrowserAsync(browser => ClassCrowd.CompareMemoryAsync(browser, Console.Out)));
        return new Command("class", "Checks live classes.") { journey, crowd, memory };
    }

    private static async Task<int> WithBrowserAsync(Func<IBrowser, Task<bool>> check)
    {
        Assertions.SetDefaultExpectTimeout(Classroom.PatienceMs);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        return await check(browser) ? 0 : 1;
    }
}
