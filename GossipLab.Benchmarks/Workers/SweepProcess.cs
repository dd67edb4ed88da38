using System.ComponentModel;
using System.Diagnostics;
using GossipLab.Cli;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Benchmarks.Workers;

/// <summary>A process of the command line that starts a sweep or helps with it.</summary>
internal sealed class SweepProcess : IDisposable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(50);

    private static readonly TimeSpan IdleLookInterval = TimeSpan.FromMilliseconds(5);

    private readonly Process _process;
    private readonly Task<string> _output;
    private readonly Task<string> _notes;
    private readonly Task _meter;

    private SweepProcess(string program, string[] words)
    {
        _process = Process.Start(new ProcessStartInfo("dotnet", [program, .. words])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!; // A new process is always started, so the result is not null.
        _output = _process.StandardOutput.ReadToEndAsync();
        _notes = _process.StandardError.ReadToEndAsync();
        _meter = MeasureAsync();
    }

    /// <summary>Processor time used so far, accurate to 50 ms.</summary>
    public TimeSpan ProcessorTime { get; private set; }

    /// <summary>Maximum resident memory, in bytes.</summary>
    public long MaxBytes { get; private set; }

    /// <summary>Starts a command.</summary>
    /// <param name="words">The arguments of <c>gossiplab</c>.</param>
    public static SweepProcess Start(params string[] words) => new(typeof(CommandLine).Assembly.Location, words);

    /// <summary>Starts a command of any build.</summary>
    /// <param name="program">Path of its gossiplab.dll.</param>
    /// <param name="words">The arguments of <c>gossiplab</c>.</param>
    public static SweepProcess StartOther(string program, string[] words) => new(program, words);

    /// <summary>Waits until the process has ended.</summary>
    /// <returns>The exit code, the results and the messages.</returns>
    public async Task<(int Code, string Output, string Notes)> EndAsync()
    {
        await _process.WaitForExitAsync();
        await _meter;
        return (_process.ExitCode, await _output, await _notes);
    }

    /// <summary>Waits until the process measures no run: each call has a thread of its own. Works on Linux.</summary>
    /// <returns>The time until then, accurate to 5 ms.</returns>
    public async Task<TimeSpan> UntilIdleAsync()
    {
        var watch = Stopwatch.StartNew();
        while (IsMeasuring())
        {
            await Task.Delay(IdleLookInterval);
        }

        return watch.Elapsed;
    }

    /// <summary>Kills the process with SIGKILL.</summary>
    /// <returns>Whether it was still running.</returns>
    public async Task<bool> KillAsync()
    {
        var isRunning = !_process.HasExited;
        _process.Kill();
        await EndAsync();
        return isRunning;
    }

    /// <summary>Sends SIGKILL and does not wait for the end.</summary>
    public void Kill() => _process.Kill();

    /// <summary>Stops the process with SIGSTOP. Its connections stay open, as those of a machine that hangs.</summary>
    public void Freeze() => Send(Signals.Stop);

    /// <summary>Lets a frozen process continue.</summary>
    public void Resume() => Send(Signals.Continue);

    public void Dispose()
    {
        _process.Kill();
        _process.Dispose();
    }

    // The id of a process that has ended can belong to another one.
    private void Send(Action<int> signal)
    {
        if (!_process.HasExited)
        {
            signal(_process.Id);
        }
    }

    private bool IsMeasuring()
    {
        foreach (var thread in Directory.EnumerateDirectories($"/proc/{_process.Id}/task"))
        {
            try
            {
                if (File.ReadAllText($"{thread}/comm").StartsWith(".NET Long Run", StringComparison.Ordinal))
                {
                    return true;
                }
            }
            catch (IOException)
            {
                // The thread has just ended.
            }
        }

        return false;
    }

    private async Task MeasureAsync()
    {
        while (!_process.HasExited)
        {
            try
            {
                _process.Refresh();
                ProcessorTime = _process.TotalProcessorTime;
                MaxBytes = Math.Max(MaxBytes, _process.WorkingSet64);
            }
            catch (Exception ended) when (ended is InvalidOperationException or Win32Exception)
            {
                return; // It has just ended.
            }

            await Task.Delay(LookInterval);
        }
    }
}
