using System.Collections.Concurrent;
using System.Diagnostics;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>A running program that can be killed, frozen and asked to end. Its last lines are kept.</summary>
internal sealed class ChildProgram : IDisposable
{
    private const int MaxLines = 20;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly Process _process;
    private readonly ConcurrentQueue<string> _lines = new();

    /// <summary>Starts a program.</summary>
    /// <param name="line">The program and its arguments.</param>
    /// <param name="read">Receives each line of its output, on another thread.</param>
    public ChildProgram(string[] line, Action<string>? read = null)
    {
        _process = new Process
        {
            StartInfo = new ProcessStartInfo(line[0], line[1..])
            {
                RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true,
            },
        };
        _process.OutputDataReceived += (_, output) => Keep(output.Data, read);
        _process.ErrorDataReceived += (_, output) => Keep(output.Data, read);
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public int Id => _process.Id;

    public string LastLines => string.Join('\n', _lines);

    /// <summary>Runs a program to its end and returns its output.</summary>
    /// <exception cref="IOException">Its exit code is not 0.</exception>
    public static async Task<string> RunAsync(params string[] line)
    {
        var output = new ConcurrentQueue<string>();
        using var program = new ChildProgram(line, output.Enqueue);
        await program.WaitForExitAsync();
        return program._process.ExitCode == 0
            ? string.Join('\n', output) : throw new IOException($"{string.Join(' ', line)}: {program.LastLines}");
    }

    /// <summary>Repeats a question every half second until the answer is yes. A failed command counts as no.</summary>
    /// <returns>False if the time is over.</returns>
    public static async Task<bool> UntilAsync(TimeSpan limit, Func<Task<bool>> holds)
    {
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < limit; await Task.Delay(500))
        {
            try
            {
                if (await holds())
                {
                    return true;
                }
            }
            catch (IOException)
            {
                // The program is not ready.
            }
        }

        return false;
    }

    public Task WriteLineAsync(string line) => _process.StandardInput.WriteLineAsync(line);

    public Task WaitForExitAsync() => _process.WaitForExitAsync().WaitAsync(Patience);

    public void Freeze() => Signals.Stop(_process.Id);

    public void Resume() => Signals.Continue(_process.Id);

    /// <summary>Sends SIGTERM and waits for the end.</summary>
    public Task StopAsync()
    {
        Signals.RequestExit(_process.Id);
        return WaitForExitAsync();
    }

    public void Kill()
    {
        _process.Kill(entireProcessTree: true);
        _process.WaitForExit();
    }

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            Kill();
        }

        _process.Dispose();
    }

    private void Keep(string? line, Action<string>? read)
    {
        if (line is not null)
        {
            read?.Invoke(line);
            _lines.Enqueue(line[..Math.Min(line.Length, 300)]);
            if (_lines.Count > MaxLines)
            {
                _lines.TryDequeue(out _);
            }
        }
    }
}
