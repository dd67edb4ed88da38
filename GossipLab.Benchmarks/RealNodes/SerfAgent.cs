using System.Diagnostics;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>A real Serf agent on an address of its own within 127.0.0.0/8, with the times of its log lines.</summary>
internal sealed class SerfAgent : IDisposable
{
    private const int Port = 17_946;

    private readonly Process _process;
    private readonly List<(DateTime At, string Text)> _lines = [];

    private SerfAgent(Process process, int number)
    {
        _process = process;
        Name = $"n{number}";
        Address = AddressOf(number);
        Rpc = RpcOf(number);
        process.OutputDataReceived += (_, line) => Add(line.Data);
        process.BeginOutputReadLine();
    }

    public string Name { get; }

    /// <summary>The host and port at which it listens for other agents.</summary>
    public string Address { get; }

    public string Rpc { get; }

    /// <summary>Processor time used so far.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    /// <summary>Starts an agent; all others join the first one.</summary>
    public static SerfAgent Start(int number)
    {
        string[] join = number == 0 ? [] : [$"-join={AddressOf(0)}"];
        return new SerfAgent(Process.Start(new ProcessStartInfo("serf",
            ["agent", $"-node=n{number}", $"-bind={AddressOf(number)}", $"-rpc-addr={RpcOf(number)}", .. join])
        {
            RedirectStandardOutput = true,
        })!, number); // A new process is always started, so the result is not null.
    }

    /// <summary>Returns the lines that it logged since a time.</summary>
    public IReadOnlyList<(DateTime At, string Text)> LinesSince(DateTime since)
    {
        lock (_lines) // Lines arrive on another thread.
        {
            return [.. _lines.Where(line => line.At >= since)];
        }
    }

    /// <summary>Runs a command of the program at this agent and returns its output.</summary>
    public async Task<string> AskAsync(string command)
    {
        using var process = Process.Start(new ProcessStartInfo("serf", [command, $"-rpc-addr={Rpc}"])
        {
            RedirectStandardOutput = true,
        })!; // See above.
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return output;
    }

    public void Kill() => _process.Kill();

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        _process.Dispose();
    }

    private static string AddressOf(int number) => $"127.0.0.{number + 1}:{Port}";

    private static string RpcOf(int number) => $"127.0.0.{number + 1}:{Port + 1}";

    private void Add(string? line)
    {
        lock (_lines) // See above.
        {
            _lines.Add((DateTime.UtcNow, line ?? ""));
        }
    }
}
