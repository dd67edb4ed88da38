using System.Collections.Concurrent;
using System.Diagnostics;

namespace GossipLab.Tests.TestKit;

/// <summary>A program that runs during a test and whose output is kept. It is killed at the end.</summary>
internal sealed class LoggedProcess : IDisposable
{
    private readonly Process _process;
    private readonly ConcurrentQueue<string> _lines = new();
    private readonly SemaphoreSlim _heard = new(0);

    private LoggedProcess(ProcessStartInfo start)
    {
        (start.RedirectStandardOutput, start.RedirectStandardError) = (true, true);
        _process = new Process { StartInfo = ExternalProcess.WithoutTestVariables(start) };
        _process.OutputDataReceived += (_, line) => Keep(line.Data);
        _process.ErrorDataReceived += (_, line) => Keep(line.Data);
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public int Id => _process.Id;

    /// <summary>The lines that the program printed so far.</summary>
    public IReadOnlyCollection<string> Lines => _lines;

    /// <summary>Starts a program and waits until it prints a text.</summary>
    public static async Task<LoggedProcess> StartAsync(string program, string[] arguments, string ready)
    {
        var process = new LoggedProcess(new ProcessStartInfo(program, arguments));
        try
        {
            await process.UntilAsync(ready);
            return process;
        }
        catch
        {
            process.Dispose();
            throw;
        }
    }

    /// <summary>Starts the command <c>gossiplab</c> and waits until it prints a text.</summary>
    public static Task<LoggedProcess> StartCommandAsync(string[] arguments, string ready) =>
        StartAsync("dotnet", [Path.Combine(AppContext.BaseDirectory, "gossiplab.dll"), .. arguments], ready);

    /// <summary>Waits until the program has printed a text.</summary>
    public async Task UntilAsync(string text)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        try
        {
            while (!_lines.Any(line => line.Contains(text, StringComparison.Ordinal)))
            {
                await _heard.WaitAsync(patience.Token);
            }
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"The program did not print \"{text}\":\n{string.Join('\n', _lines)}");
        }
    }

    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    public void Dispose()
    {
        Kill();
        _process.Dispose();
        _heard.Dispose();
    }

    private void Keep(string? line)
    {
        if (line is not null)
        {
            _lines.Enqueue(line);
            _heard.Release();
        }
    }
}
