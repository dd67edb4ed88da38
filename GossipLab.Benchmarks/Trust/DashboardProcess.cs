using System.Diagnostics;
using GossipLab.Core.Hosting;
using GossipLab.Web.Shell;

namespace GossipLab.Benchmarks.Trust;

/// <summary>
/// Runs the dashboard as a separate process on a free loopback port, so that its processor time, memory and child
/// processes can be measured separately.
/// </summary>
public sealed class DashboardProcess : IDisposable
{
    private const string ListensAt = "Now listening on: ";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly Process _process;
    private readonly ServerFolder _folder;
    private readonly ErrorQueue _errors = new();

    private DashboardProcess(Process process, ServerFolder folder, Uri address)
    {
        _process = process;
        _folder = folder;
        Address = address;
        ReadLogAsync(process.StandardOutput).Observe(); // Ends with the process.
    }

    /// <summary>Address on which the dashboard listens.</summary>
    public Uri Address { get; }

    /// <summary>Id of the process.</summary>
    public int Id => _process.Id;

    /// <summary>Processor time used so far, on all cores together.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>Resident memory, in bytes.</summary>
    public long ResidentBytes
    {
        get
        {
            _process.Refresh();
            return _process.WorkingSet64;
        }
    }

    /// <summary>Starts a dashboard and waits until it listens.</summary>
    /// <param name="settings">
    /// Command-line arguments of the dashboard. By default, sweeps are kept in memory, and keys and classes in a
    /// <see cref="ServerFolder"/> of this process.
    /// </param>
    /// <exception cref="OperationCanceledException">The dashboard did not listen within two minutes.</exception>
    /// <exception cref="InvalidOperationException">
    /// The process ended during startup; the message contains the exit code.
    /// </exception>
    public static Task<DashboardProcess> StartAsync(params string[] settings) =>
        StartProgramAsync(typeof(App).Assembly.Location, settings);

    /// <summary>Starts the dashboard of another build, like <see cref="StartAsync"/>.</summary>
    /// <param name="program">The path of its GossipLab.Web.dll.</param>
    /// <param name="settings">Command-line arguments of the dashboard.</param>
    public static async Task<DashboardProcess> StartProgramAsync(string program, params string[] settings)
    {
        var folder = new ServerFolder();
        try
        {
            var dashboard = await StartInAsync(folder, program, settings);
            folder = null; // The dashboard owns it.
            return dashboard;
        }
        finally
        {
            folder?.Dispose();
        }
    }

    /// <summary>Returns the running child processes of the dashboard. Linux only.</summary>
    public IReadOnlyList<string> Children() => ProcessFamily.ChildrenOf(Id).ConvertAll(id => $"process {id}");

    /// <summary>Returns the errors logged since the last call: at most 100, each with its stack trace.</summary>
    public IReadOnlyList<string> TakeErrors() => _errors.Take();

    /// <summary>Ends the process without notice, and waits until it has ended.</summary>
    public void Kill()
    {
        _process.Kill(entireProcessTree: true);
        _process.WaitForExit();
    }

    /// <summary>Like <see cref="Kill"/>, but leaves its children alone, as <c>kill -9</c> does.</summary>
    public void KillAlone()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        End(_process);
        _folder.Dispose();
    }

    private static async Task<DashboardProcess> StartInAsync(ServerFolder folder, string program, string[] settings)
    {
        var start = new ProcessStartInfo(
            "dotnet", [program, "--urls=http://127.0.0.1:0", "--sweeps=memory", folder.Argument, .. settings])
        {
            WorkingDirectory = Path.GetDirectoryName(program),
            RedirectStandardOutput = true,
            Environment =
            {
                ["Logging__Console__FormatterName"] = "simple",
                ["Logging__Console__FormatterOptions__SingleLine"] = "true",
            },
        };
        var process = Process.Start(start)!; // A new process is always started, so the result is not null.
        try
        {
            using var patience = new CancellationTokenSource(Patience);
            while (await process.StandardOutput.ReadLineAsync(patience.Token) is { } line)
            {
                if (line.IndexOf(ListensAt, StringComparison.Ordinal) is >= 0 and var at)
                {
                    return new DashboardProcess(process, folder, new Uri(line[(at + ListensAt.Length)..]));
                }
            }

            await process.WaitForExitAsync(patience.Token);
            throw new InvalidOperationException($"the dashboard ended with code {process.ExitCode}");
        }
        catch
        {
            End(process);
            throw;
        }
    }

    // Each entry is one line that begins with its level. Blazor logs the exceptions of components as warnings.
    private async Task ReadLogAsync(StreamReader log)
    {
        while (await log.ReadLineAsync() is { } line)
        {
            if (line.Split(':')[0] is "fail" or "crit"
                || line.StartsWith("warn: Microsoft.AspNetCore.Components", StringComparison.Ordinal))
            {
                _errors.Add(line);
            }
        }
    }

    private static void End(Process process)
    {
        if (!process.HasExited)
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
        }

        process.Dispose();
    }
}
