using System.ComponentModel;
using System.Diagnostics;
using System.IO.Pipes;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes.Scripts;

/// <summary>A running <see cref="ScriptWorker"/>. One thread talks to it; any thread may watch or end it.</summary>
internal sealed class ScriptProcess : IDisposable
{
    private static readonly TimeSpan MaxProcessorTime = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxWallTime = TimeSpan.FromSeconds(60);

    private readonly Process _process;
    private readonly AnonymousPipeServerStream _lifeline = new(PipeDirection.Out, HandleInheritability.Inheritable);
    private readonly BinaryWriter _writer;
    private readonly BinaryReader _reader;

    // Odd during a turn.
    private long _progress;
    private (long Progress, TimeSpan Processor, long Timestamp) _seen;
    private volatile bool _isTooSlow;

    /// <exception cref="Win32Exception">The process cannot be started.</exception>
    public ScriptProcess(int maxMegabytes)
    {
        var start = OwnProgram.StartOf(typeof(ScriptWorker).Assembly.Location, [_lifeline.GetClientHandleAsString()]);
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;

        // The server's environment may have secrets.
        foreach (var name in start.Environment.Keys.Where(name => name is not ("SystemRoot" or "DOTNET_ROOT"))
            .ToArray())
        {
            start.Environment.Remove(name);
        }

        start.Environment["DOTNET_GCHeapHardLimit"] = $"{(long)maxMegabytes << 20:x}";
        start.Environment["DOTNET_GCgen0size"] = "1000000";
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        try
        {
            _process = Process.Start(start) ?? throw new Win32Exception("no process was started");
        }
        catch (Win32Exception)
        {
            _lifeline.Dispose();
            throw;
        }
        finally
        {
            _lifeline.DisposeLocalCopyOfClientHandle();
        }

        _process.BeginErrorReadLine();
        _writer = new BinaryWriter(new BufferedStream(_process.StandardInput.BaseStream), Encoding);
        _reader = new BinaryReader(new BufferedStream(_process.StandardOutput.BaseStream));
    }

    /// <summary>UTF-8 that replaces half a surrogate pair instead of refusing it.</summary>
    public static Encoding Encoding { get; } = new UTF8Encoding(false, false);

    public int Id => _process.Id;

    public bool HasEnded { get; private set; }

    /// <summary>Runs one turn.</summary>
    /// <param name="script">A script to load first, in place of all nodes; null to keep the present one.</param>
    /// <param name="node">The number of the node.</param>
    /// <param name="seed">The seed with which the node starts anew; null if it runs.</param>
    /// <param name="now">The simulated time.</param>
    /// <param name="line">The input; null for none.</param>
    /// <returns>Null if the process had ended before the turn.</returns>
    public TurnOutput? Turn(string? script, int node, uint? seed, Instant now, string? line)
    {
        var isSent = false;
        Interlocked.Increment(ref _progress);
        try
        {
            Send(script, node, seed);
            _writer.Write(now.Microseconds);
            _writer.Write(line ?? "");
            _writer.Flush();
            isSent = true;
            return ScriptWorker.ReadOutput(_reader);
        }
        catch (IOException)
        {
            HasEnded = true;
            if (_isTooSlow)
            {
                return TurnOutput.Failed("The script takes more than 5 s for one message or timer.");
            }

            return isSent
                ? TurnOutput.Failed("The process of the script has ended, probably for lack of memory.")
                : null;
        }
        finally
        {
            Interlocked.Increment(ref _progress);
        }
    }

    /// <summary>Ends the process if a turn takes too long, such as one call of a built-in function.</summary>
    public void Watch(TimeProvider time) => Try(() =>
    {
        var progress = Interlocked.Read(ref _progress);
        if (progress % 2 == 0)
        {
            return;
        }

        _process.Refresh();
        var used = _process.TotalProcessorTime;
        if (progress != _seen.Progress)
        {
            _seen = (progress, used, time.GetTimestamp());
        }

        if (used - _seen.Processor > MaxProcessorTime || time.GetElapsedTime(_seen.Timestamp) > MaxWallTime)
        {
            _isTooSlow = true;
            _process.Kill();
        }
    });

    public void Dispose()
    {
        HasEnded = true;
        Try(_process.Kill);
        Try(() => _writer.Dispose());
        _reader.Dispose();
        _lifeline.Dispose();
        _process.Dispose();
    }

    private static void Try(Action action)
    {
        try
        {
            action();
        }
        catch (Exception error) when (error is InvalidOperationException or Win32Exception or IOException)
        {
            // The process has ended.
        }
    }

    private void Send(string? script, int node, uint? seed)
    {
        if (script is not null)
        {
            _writer.Write(ScriptWorker.Load);
            _writer.Write(script);
        }

        if (seed is { } first)
        {
            _writer.Write(ScriptWorker.Start);
            _writer.Write(node);
            _writer.Write(first);
        }

        _writer.Write(ScriptWorker.Turn);
        _writer.Write(node);
    }
}
