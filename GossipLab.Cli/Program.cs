using System.Runtime.InteropServices;
using GossipLab.Cli.Setup;

namespace GossipLab.Cli;

/// <summary>
/// Entry point of the program. It has a namespace because the program class of the dashboard has none.
/// </summary>
internal static class Program
{
    // It is never disposed: a second signal can arrive while the program ends.
    private static readonly CancellationTokenSource Interrupt = new();

    private static async Task<int> Main(string[] words)
    {
        Console.CancelKeyPress += (_, pressed) =>
        {
            pressed.Cancel = true;
            Interrupt.Cancel();
        };
        using var termination = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal =>
        {
            signal.Cancel = true;
            Interrupt.Cancel();
        });
        var terminal = new Terminal(Console.Out, Console.Error, IsLive: !Console.IsErrorRedirected);
        var opensDashboard = words is [] or ["--port" or "--no-browser", ..] && DashboardCommand.IsIncluded;
        var command = opensDashboard ? [DashboardCommand.Name, .. words] : words;
        return await CommandLine.RunAsync(command, terminal, Interrupt.Token);
    }
}
