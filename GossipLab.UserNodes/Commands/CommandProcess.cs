using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.UserNodes.Commands;

/// <summary>The process of a command, with a limit for the time of a turn. Thread-safe.</summary>
internal sealed class CommandProcess : IDisposable
{
    private static readonly TimeSpan MaxTurn = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(2);

    // Most nodes end with their input. To kill a tree of processes, all processes of the machine must be read.
    private static readonly TimeSpan OwnEnd = TimeSpan.FromMilliseconds(30);

    private readonly Process _process;
    private readonly Timer _watchdog;
    private readonly TurnWriter _writer;
    private readonly List<Thread> _readers = [];
    private volatile bool _isStuck;
    private volatile bool _hasClosedOutput;
    private volatile bool _isDisposed;

    /// <param name="start">The command.</param>
    /// <param name="hasShim">Whether a shim tells what is in the buffers of the process.</param>
    /// <exception cref="FormatException">The node cannot be started.</exception>
    public CommandProcess(ProcessStartInfo start, bool hasShim)
    {
        _writer = new TurnWriter { MayBuffer = !hasShim };
        var encoding = new UTF8Encoding();
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        start.StandardInputEncoding = encoding;
        start.StandardOutputEncoding = encoding;
        start.StandardErrorEncoding = encoding;
        try
        {
            _process = Process.Start(start) ?? throw new Win32Exception("no process was started");
        }
        catch (Win32Exception error)
        {
            throw new FormatException(
                $"{start.FileName}: cannot be started: {new Win32Exception(error.NativeErrorCode).Message}", error);
        }

        _watchdog = new Timer(_ =>
        {
            _isStuck = true;
            Kill();
        });
        Follow(_process.StandardError, text => Log(text.Span));
    }

    public StreamReader Output => _process.StandardOutput;

    /// <summary>Whether <see cref="Follow"/> has reached the end of standard output.</summary>
    public bool HasClosedOutput => _hasClosedOutput;

    public bool IsDisposed => _isDisposed;

    /// <summary>The processor time that the process has used; null if it has ended.</summary>
    public TimeSpan? ProcessorTime
    {
        get
        {
            try
            {
                return _process.TotalProcessorTime;
            }
            catch (Exception error) when (error is InvalidOperationException or Win32Exception)
            {
                return null;
            }
        }
    }

    /// <summary>Reads a stream on a thread of its own, until it ends.</summary>
    public void Follow(StreamReader stream, Action<ReadOnlyMemory<char>> take)
    {
        var isOutput = stream == Output;
        _readers.Add(new Thread(() =>
        {
            var part = new char[1 << 14];
            try
            {
                while (stream.Read(part) is > 0 and var count)
                {
                    take(part.AsMemory(0, count));
                }
            }
            catch (Exception error) when (error is IOException or ObjectDisposedException)
            {
                // The process was ended.
            }

            if (isOutput)
            {
                _hasClosedOutput = true;
            }
        })
        { IsBackground = true });
        _readers[^1].Start();
    }

    /// <summary>Begins a turn with a line. A user node that has ended gets none; its turn will show that.</summary>
    public void Send(string line)
    {
        _watchdog.Change(MaxTurn, Timeout.InfiniteTimeSpan);
        try
        {
            _process.StandardInput.Write(line + "\n");
        }
        catch (IOException)
        {
            _process.WaitForExit(LastWords);
        }
    }

    /// <returns>Whether the output is within its limit.</returns>
    public bool Write(ReadOnlySpan<char> text)
    {
        lock (_writer)
        {
            _writer.Write(text);
            return !_writer.IsFull;
        }
    }

    public void Log(ReadOnlySpan<char> text)
    {
        lock (_writer)
        {
            _writer.Log(text);
        }
    }

    public void NoteUnflushed(string text)
    {
        lock (_writer)
        {
            _writer.NoteUnflushed(text);
        }
    }

    public void EndTurn() => _watchdog.Change(Timeout.Infinite, Timeout.Infinite);

    public TurnOutput Take(Instant wake)
    {
        lock (_writer)
        {
            return _writer.Take(wake);
        }
    }

    /// <summary>Returns the last turn of a user node that has ended.</summary>
    /// <param name="ifStuck">The reason if it was ended because a turn took too long.</param>
    public TurnOutput End(string ifStuck)
    {
        var how = _isStuck ? ifStuck : DescribeExit();
        _readers.ForEach(reader => reader.Join(LastWords));
        lock (_writer)
        {
            return _writer.End(how);
        }
    }

    private string DescribeExit() => _process.WaitForExit(LastWords)
        ? $"The node has ended with the exit code {_process.ExitCode}."
        : "The node has closed its output.";

    public void Dispose()
    {
        _isDisposed = true;
        _watchdog.Dispose();
        try
        {
            _process.StandardInput.Dispose();
        }
        catch (IOException)
        {
            // The node had not read all of its input.
        }

        if (!_process.WaitForExit(OwnEnd))
        {
            Kill();
            _process.WaitForExit(LastWords);
        }

        Output.Dispose();
        _process.StandardError.Dispose();
        _process.Dispose();
    }

    /// <summary>Ends the process and its children, also in the middle of a turn.</summary>
    public void Kill()
    {
        try
        {
            _process.Kill(entireProcessTree: true);
        }
        catch (Exception error) when (error is InvalidOperationException or Win32Exception or AggregateException)
        {
            // It has ended.
        }
    }
}
