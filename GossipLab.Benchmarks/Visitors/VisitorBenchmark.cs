using System.CommandLine;
using System.Diagnostics;
using GossipLab.Benchmarks.Trust;
using GossipLab.Web.Shell;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>
/// Lets one hostile and one honest visitor share each surface of a public server. The server, the browsers and both
/// visitors share this machine. Linux only.
/// </summary>
/// <param name="browsers">The browsers of the visitors.</param>
/// <param name="startServer">Starts a new dashboard.</param>
/// <param name="to">Receives the table.</param>
internal sealed class VisitorBenchmark(
    VisitorBrowsers browsers, Func<Task<DashboardProcess>> startServer, TextWriter to)
{
    private const string KillCheck = "kill -9";

    public static Command CreateCommand()
    {
        var only = new Option<string[]>("--only") { Description = "Part of the names; can be repeated" };
        string[] names = [.. Surface.CreateAll().Select(surface => surface.Name), KillCheck];
        only.Validators.Add(given =>
        {
            if (given.Tokens.Any(part => !names.Any(name => IsChosen(name, [part.Value]))))
            {
                given.AddError($"--only: no name contains this text; the names are {string.Join(", ", names)}");
            }
        });
        var program = new Option<FileInfo>("--program")
        {
            Description = "Measures the dashboard of another build: the path of its GossipLab.Web.dll",
            HelpName = "DLL",
        }.AcceptExistingOnly();
        var command = new Command("visitors", "Lets a hostile and an honest visitor share each surface. Exits with "
            + "code 1 if the honest one is refused or waits more than 3 times as long as alone, or if work outlasts "
            + "the hostile one or the server by 5 s. Needs Linux and a Chromium (CHROMIUM_PATH).") { only, program };
        command.SetAction((given, _) =>
            RunAsync(given.GetValue(program)?.FullName ?? typeof(App).Assembly.Location, given.GetValue(only) ?? []));
        return command;
    }

    private static bool IsChosen(string name, string[] parts) =>
        parts.Length == 0 || parts.Any(part => name.Contains(part, StringComparison.OrdinalIgnoreCase));

    private static async Task<int> RunAsync(string program, string[] only)
    {
        using var folder = new ServerFolder();
        var password = Path.Combine(folder.Path, "password");
        await File.WriteAllTextAsync(password, Venue.Password);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await StageBenchmark.LaunchAsync(playwright);
        using var secondDriver = await Playwright.CreateAsync();
        await using var hostile = await StageBenchmark.LaunchAsync(secondDriver);
        var benchmark = new VisitorBenchmark(new(browser, hostile), () => DashboardProcess.StartProgramAsync(
            program, "--public=true", $"--teacher-password-file={password}"), Console.Out);

        var holds = await benchmark.PrintTableAsync(Surface.CreateAll().Where(one => IsChosen(one.Name, only)));
        if (IsChosen(KillCheck, only))
        {
            holds &= await benchmark.CheckKillAsync();
        }

        return holds ? 0 : 1;
    }

    // The surfaces share a server whose code is compiled already, unless one of them leaves it busy.
    private async Task<bool> PrintTableAsync(IEnumerable<Surface> surfaces)
    {
        await to.WriteLineAsync(SurfaceResult.Heading);
        var holds = true;
        DashboardProcess? server = null;
        try
        {
            foreach (var (index, surface) in surfaces.Index())
            {
                server ??= await startServer();
                var result = await MeasureAsync(surface, server, (byte)index);
                await to.WriteLineAsync(result.ToString());
                holds &= result.Holds;
                foreach (var error in server.TakeErrors().Take(1))
                {
                    await Console.Error.WriteLineAsync(error);
                }

                if (!result.IsIdle)
                {
                    server.Dispose();
                    server = null;
                }
            }
        }
        finally
        {
            server?.Dispose();
        }

        return holds;
    }

    private async Task<SurfaceResult> MeasureAsync(Surface surface, DashboardProcess server, byte network)
    {
        await using var venue = new Venue(browsers, server, network);
        try
        {
            return await new SurfaceTrial(surface, venue).RunAsync();
        }
        catch (Exception error) when (Guest.IsRefusal(error))
        {
            return new SurfaceResult(surface.Name) { Refusal = $"not measured: {error.Message.Split('\n')[0]}" };
        }
    }

    private async Task<bool> CheckKillAsync()
    {
        using var server = await startServer();
        await using var venue = new Venue(browsers, server, network: 0);
        await new EmbedSurface().AttackAsync(venue.InviteHostile(venue.Dashboard));
        var children = ProcessFamily.ChildrenOf(server.Id);

        server.KillAlone();
        await Task.Delay(SurfaceTrial.Grace);

        var left = children.FindAll(ProcessFamily.IsRunning);
        foreach (var id in left)
        {
            using var orphan = Process.GetProcessById(id);
            orphan.Kill();
        }

        var holds = children.Count > 0 && left.Count == 0;
        await to.WriteLineAsync($"\n5 s after {KillCheck} of the server, {left.Count} of its {children.Count} script "
            + $"processes are left: {(holds ? "ok" : "MISS")}");
        return holds;
    }
}
