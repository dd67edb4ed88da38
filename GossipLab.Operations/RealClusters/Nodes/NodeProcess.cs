using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using GossipLab.Core.Hosting;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// A node in its own process. The node exits when its standard input is closed, so it never outlives this process. The
/// last lines of its output are kept.
/// </summary>
internal sealed class NodeProcess : INodeRunner
{
    private const int MaxLines = 20;

    private readonly Process _process;
    private readonly TaskCompletionSource<NodeEnd> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lock = new();
    private readonly Queue<string> _output = new();
    private OrphanProcessGuard? _guard;
    private bool _hasExited;

    private NodeProcess(Process process)
    {
        _process = process;
        ProcessId = process.Id;
        FollowAsync().Observe();
    }

    public int? ProcessId { get; }

    public Task<NodeEnd> Ended => _ended.Task;

    /// <summary>Starts a node process.</summary>
    /// <param name="start">The program, its arguments and its environment.</param>
    /// <exception cref="InvalidOperationException">The program could not be started; the message says why.</exception>
    public static NodeProcess Start(ProcessStartInfo start)
    {
        start.UseShellExecute = false;
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        try
        {
            return new NodeProcess(
                Process.Start(start) ?? throw new InvalidOperationException("no process was started"));
        }
        catch (System.ComponentModel.Win32Exception fault)
        {
            throw new InvalidOperationException($"{start.FileName} could not be started: {fault.Message}", fault);
        }
    }

    public void Kill() => Act(() => _process.Kill());

    public string? Pause()
    {
        if (!Signals.AreSupported)
        {
            return "this operating system cannot pause a process";
        }

        Act(() =>
        {
            _guard ??= new OrphanProcessGuard(_process.Id);
            Signals.Stop(_process.Id);
        });
        return null;
    }

    public void Resume() => Act(() =>
    {
        Signals.Continue(_process.Id);
        _guard?.Dispose();
        _guard = null;
    });

    public void Leave() => Act(() =>
    {
        if (Signals.AreSupported)
        {
            Signals.RequestExit(_process.Id);
        }
        else
        {
            _process.StandardInput.Close();
        }
    });

    public async ValueTask DisposeAsync()
    {
        Kill();
        await _ended.Task.ConfigureAwait(false);
        _process.Dispose();
    }

    // The lock prevents a signal to a process that has already been reaped, because its id may belong to another
    // process by now.
    private void Act(Action act)
    {
        lock (_lock)
        {
            if (!_hasExited)
            {
                act();
            }
        }
    }

    private async Task FollowAsync()
    {
        var words = Task.WhenAll(ReadOutputAsync(_process.StandardOutput), ReadOutputAsync(_process.StandardError));
        await _process.WaitForExitAsync().ConfigureAwait(false);
        lock (_lock)
        {
            _hasExited = true;
            _guard?.Dispose();
            _guard = null;
        }

        await words.ConfigureAwait(false);
        lock (_lock)
        {
            _ended.TrySetResult(new NodeEnd(_process.ExitCode, _output.Count == 0 ? "" : _output.Last()));
        }
    }

    private async Task ReadOutputAsync(StreamReader reader)
    {
        while (await reader.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            lock (_lock)
            {
                _output.Enqueue(line);
                if (_output.Count > MaxLines)
                {
                    _output.Dequeue();
                }
            }
        }
    }
}

/// <summary>
/// Kills a paused process when this process ends. A running node notices that its standard input was closed and exits.
/// A paused node does not, so a shell waits in its place: the shell's input is closed when this process ends, for any
/// reason.
/// </summary>
internal sealed class OrphanProcessGuard : IDisposable
{
    private readonly Process _shell;

    /// <summary>Starts the guard for a process.</summary>
    public OrphanProcessGuard(int process)
    {
        var id = process.ToString(CultureInfo.InvariantCulture);
        _shell = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", $"read _; kill -9 {id}"])
        {
            RedirectStandardInput = true,
            UseShellExecute = false,
        }) ?? throw new InvalidOperationException("no shell could be started");
    }

    /// <summary>Ends the guard: the process was resumed or has ended.</summary>
    public void Dispose()
    {
        // The shell is killed before its input is closed, because it would otherwise kill the process.
        _shell.Kill();
        _shell.WaitForExit();
        _shell.Dispose();
    }
}

/// <summary>Sends POSIX signals to processes.</summary>
internal static class Signals
{
    private const int Terminate = 15;

    /// <summary>Whether the operating system supports these signals.</summary>
    public static bool AreSupported => OperatingSystem.IsLinux() || OperatingSystem.IsMacOS();

    // The signal numbers differ between Linux and BSD systems such as macOS.
    private static int StopNumber => OperatingSystem.IsLinux() ? 19 : 17;

    private static int ContinueNumber => OperatingSystem.IsLinux() ? 18 : 19;

    /// <summary>Sends SIGSTOP, which pauses a process. The process cannot ignore it.</summary>
    public static void Stop(int process) => Send(process, StopNumber);

    /// <summary>Sends SIGCONT, which resumes a paused process.</summary>
    public static void Continue(int process) => Send(process, ContinueNumber);

    /// <summary>Sends SIGTERM, which asks a process to clean up and exit.</summary>
    public static void RequestExit(int process) => Send(process, Terminate);

    // A missing process is not an error: it has already ended, and its owner will be notified.
    private static void Send(int process, int signal)
    {
        const int NoSuchProcess = 3;
        if (kill(process, signal) != 0 && Marshal.GetLastPInvokeError() is not NoSuchProcess and var error)
        {
            throw new Win32Exception(error);
        }
    }

#pragma warning disable IDE1006, SYSLIB1054 // The name comes from libc; two integers need no generated marshaling.
    [DllImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int kill(int process, int signal);
#pragma warning restore IDE1006, SYSLIB1054
}
