using System.Diagnostics;
using System.Threading.Channels;

namespace GossipLab.Benchmarks.Download;

/// <summary>A process whose output and errors are read together. It is killed with its children at the end.</summary>
internal sealed class StartedProgram : IDisposable
{
    private const int MaxUnreadLines = 10_000;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    private readonly Process _process;
    private readonly List<string> _read = [];
    private readonly Channel<string?> _lines = Channel.CreateBounded<string?>(
        new BoundedChannelOptions(MaxUnreadLines) { FullMode = BoundedChannelFullMode.DropOldest });

    private int _openStreams = 2;

    public StartedProgram(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        _process = new Process { StartInfo = start };
        _process.OutputDataReceived += (_, line) => _lines.Writer.TryWrite(line.Data);
        _process.ErrorDataReceived += (_, line) => _lines.Writer.TryWrite(line.Data);
        _process.Start();
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public int Id => _process.Id;

    private string Output => string.Join('\n', _read);

    /// <summary>Waits for a line with a text, and returns what follows the text in it.</summary>
    /// <exception cref="InvalidOperationException">The program has ended without it.</exception>
    public async Task<string> UntilAsync(string text)
    {
        while (await ReadAsync() is { } line)
        {
            if (line.Split(text, 2) is [_, var rest])
            {
                return rest;
            }
        }

        throw new InvalidOperationException($"the program ended without \"{text}\":\n{Output}");
    }

    /// <summary>Waits for the end, and returns all that the program has printed.</summary>
    /// <exception cref="InvalidOperationException">It has another exit code.</exception>
    public async Task<string> EndAsync(int code)
    {
        while (await ReadAsync() is not null)
        {
        }

        await _process.WaitForExitAsync().WaitAsync(Patience);
        return _process.ExitCode == code
            ? Output : throw new InvalidOperationException($"exit code {_process.ExitCode}, not {code}:\n{Output}");
    }

    /// <summary>Sends a signal, such as TERM, to this process alone.</summary>
    public async Task SignalAsync(string name)
    {
        using var kill = Process.Start("/bin/sh", ["-c", FormattableString.Invariant($"kill -{name} {Id}")]);
        await kill.WaitForExitAsync();
    }

    public void Dispose()
    {
        _process.Kill(entireProcessTree: true);
        _process.WaitForExit(Patience);
        _process.Dispose();
    }

    private async Task<string?> ReadAsync()
    {
        while (_openStreams > 0)
        {
            if (await _lines.Reader.ReadAsync().AsTask().WaitAsync(Patience) is { } line)
            {
                _read.Add(line);
                return line;
            }

            _openStreams--;
        }

        return null;
    }
}
