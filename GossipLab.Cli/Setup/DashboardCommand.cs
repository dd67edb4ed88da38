using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using GossipLab.Services.Files;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Cli.Setup;

/// <summary>
/// Starts the dashboard and opens it in the browser. The dashboard is a child process, because it has other settings of
/// the runtime than the command line. It ends when its standard input is closed, so it never outlives this process.
/// </summary>
internal static class DashboardCommand
{
    /// <summary>The name of the command.</summary>
    public const string Name = "dashboard";

    private static readonly string ProgramPath = Path.Combine(AppContext.BaseDirectory, "GossipLab.Web.dll");
    private static readonly string[] AddressSettings = ["urls", "http_ports", "https_ports"];
    private static readonly TimeSpan CheckEvery = TimeSpan.FromMilliseconds(20);

    /// <summary>Whether this build contains the dashboard. The archives and the tool package do.</summary>
    public static bool IsIncluded => File.Exists(ProgramPath);

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var port = CommandOptions.WholeNumber(
            "--port", "Port on this machine. Default: 5080, or the next free one", 1, ushort.MaxValue);
        var noBrowser = new Option<bool>("--no-browser") { Description = "Only prints the address" };
        var settings = new Argument<string[]>("settings")
        {
            Description = "Settings of docs/guide/SERVER.md, such as --lessons FOLDER. With --urls, no browser opens",
        };
        var command = new Command(Name, "Starts the dashboard and opens it in the browser, until Ctrl+C. "
            + "gossiplab without arguments does the same.") { port, noBrowser, settings };
        command.SetAction(async (given, interrupt) =>
        {
            var request = new Request(given.GetValue(settings) ?? [], given.GetValue(port), !given.GetValue(noBrowser));
            return await RunAsync(request, terminal, interrupt);
        });
        return command;
    }

    private static async Task<int> RunAsync(Request request, Terminal terminal, CancellationToken interrupt)
    {
        if (!IsIncluded)
        {
            throw new FormatException("this build has no dashboard; start it with: dotnet run --project GossipLab.Web");
        }

        if (request.Port is null && NamesAddress(request.Settings))
        {
            return await ServeAsync(request.Settings, _ => Task.CompletedTask, interrupt);
        }

        // A running dashboard would ignore the settings.
        var port = await DashboardPort.FindAsync(request.Port, canReuse: request.Settings.Length == 0);
        if (port.HasDashboard)
        {
            await terminal.Out.WriteLineAsync(
                $"GossipLab is already running at {port.Address}", CancellationToken.None);
            Show(port, request, terminal);
            return ExitCode.Done;
        }

        if (request.Port is null && port.Number != DashboardPort.Usual)
        {
            await terminal.Notes.WriteLineAsync($"Port {DashboardPort.Usual} is in use. "
                + "The browser keeps your labs and progress apart for each port.", interrupt);
        }

        string[] settings =
            ["--Logging:LogLevel:Microsoft.Hosting.Lifetime=Warning", $"--urls={port.Address}", .. request.Settings];
        return await ServeAsync(settings, ended => AnnounceAsync(port, request, terminal, ended), interrupt);
    }

    private static bool NamesAddress(string[] settings) => AddressSettings.Any(name =>
        settings.Any(word => word.Split('=')[0].Equals($"--{name}", StringComparison.OrdinalIgnoreCase))
        || Environment.GetEnvironmentVariable($"ASPNETCORE_{name.ToUpperInvariant()}") is [_, ..]);

    private static async Task<int> ServeAsync(string[] settings, Func<Task, Task> announce, CancellationToken interrupt)
    {
        // The present folder may have the appsettings.json of another program, and ASP.NET Core would watch all of it.
        using var dashboard = Start([$"--contentRoot={AppContext.BaseDirectory}", .. settings]);
        await using var stop = interrupt.Register(dashboard.StandardInput.Close);
        var ended = dashboard.WaitForExitAsync(CancellationToken.None);
        await announce(ended);
        await ended;
        return dashboard.ExitCode;
    }

    private static Process Start(string[] arguments)
    {
        var start = OwnProgram.StartOf(ProgramPath, arguments);
        start.RedirectStandardInput = true;
        start.Environment[Launcher.Variable] = Launcher.Command;
        try
        {
            return Process.Start(start) ?? throw new Win32Exception("no process was started");
        }
        catch (Win32Exception error)
        {
            throw new IOException($"the dashboard cannot be started: {error.Message}", error);
        }
    }

    private static async Task AnnounceAsync(DashboardPort port, Request request, Terminal terminal, Task ended)
    {
        while (!ended.IsCompleted)
        {
            if (await port.IsListeningAsync())
            {
                await terminal.Out.WriteLineAsync($"GossipLab is running at {port.Address}");
                await terminal.Notes.WriteLineAsync(
                    $"Ctrl+C ends it. The other commands: {Launcher.Command} --help");
                Show(port, request, terminal);
                return;
            }

            await Task.Delay(CheckEvery);
        }
    }

    private static void Show(DashboardPort port, Request request, Terminal terminal)
    {
        if (request.OpensBrowser && !DefaultBrowser.TryOpen(port.Address))
        {
            terminal.Notes.WriteLine("No browser was started. Open the address yourself.");
        }
    }

    private sealed record Request(string[] Settings, int? Port, bool OpensBrowser);
}
