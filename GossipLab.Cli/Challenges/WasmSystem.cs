using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.UserNodes;
using Wasmtime;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// The whole system of a WebAssembly node (WASI preview 1): clock, random bytes, input, output, environment and files.
/// A call ends the node with an <see cref="OperationCanceledException"/>.
/// </summary>
/// <param name="seed">The seed of the random bytes.</param>
/// <param name="sleep">Ends the turn with the time of the next timer, and returns when the next turn begins.</param>
internal sealed class WasmSystem(uint seed, Action<Instant> sleep)
{
    // Flags, types and sizes of WASI preview 1.
    private const byte NonBlocking = 4, AbsoluteTime = 1, ClockEvent = 0, WriteEvent = 2, WallClock = 0;
    private const int SubscriptionBytes = 48, EventBytes = 32, DescriptorBytes = 24, StatusBytes = 64;

    private const int MaxYields = 100_000;
    private static readonly long EpochNanoseconds = UserNodeClock.Epoch.ToUnixTimeMilliseconds() * 1_000_000;
    private static readonly string[] Arguments = ["node.wasm"];
    private static readonly string[] Variables = ["HOME=/", "PWD=/", "TMPDIR=/tmp", "USER=node", "LANG=C.UTF-8"];

    private readonly Queue<ReadOnlyMemory<byte>> _lines = new();
    private readonly Decoder _outputDecoder = Encoding.UTF8.GetDecoder();
    private readonly Decoder _logDecoder = Encoding.UTF8.GetDecoder();
    private readonly char[] _text = new char[4_096];
    private readonly WasmFolder _folder = new();
    private Memory? _memory;
    private ReadOnlyMemory<byte> _unread;
    private Rng _random = new(seed);
    private Instant _now;
    private long _lastWallTime;
    private int _yields;
    private bool _pollsInput;

    /// <summary>What the node has written. Lines of its files are part of its log.</summary>
    public TurnWriter Writer { get; } = new() { MayBuffer = true };

    private bool HasInput => !_unread.IsEmpty || _lines.Count > 0;

    private WasmMemory View => new(_memory
        ?? throw new OperationCanceledException("The module calls the system before its function _start."));

    /// <summary>Sets the clock, and adds a line to standard input unless it is null.</summary>
    public void BeginTurn(Instant now, string? line)
    {
        _now = now;
        _yields = 0;
        if (line is not null)
        {
            _lines.Enqueue(Encoding.UTF8.GetBytes(line + "\n"));
        }
    }

    public void Attach(Memory memory) => _memory = memory;

    /// <summary>Gives a module a function. The frequent ones have types, which makes a call cheaper.</summary>
    public void Define(Linker linker, FunctionImport import)
    {
        var module = import.ModuleName;
        switch (import.Name)
        {
            case "clock_time_get":
                linker.DefineFunction(module, import.Name, (int clock, long _, int result) => ReadClock(clock, result));
                break;
            case "fd_write":
                linker.DefineFunction<int, int, int, int, int>(module, import.Name, Write);
                break;
            case "fd_read":
                linker.DefineFunction<int, int, int, int, int>(module, import.Name, Read);
                break;
            case "poll_oneoff":
                linker.DefineFunction<int, int, int, int, int>(module, import.Name, Poll);
                break;
            default:
                linker.DefineFunction(module, import.Name,
                    (_, given, results) => results.Fill((int)Call(import, given)), import.Parameters, import.Results);
                break;
        }
    }

    private static int WordOf(ValueKind kind, ValueBox value) => kind switch
    {
        ValueKind.Int32 => value.AsInt32(),
        ValueKind.Int64 => int.CreateSaturating(value.AsInt64()),
        _ => 0,
    };

    private WasiError Call(FunctionImport import, ReadOnlySpan<ValueBox> given)
    {
        var word = new int[given.Length];
        for (var place = 0; place < word.Length; place++)
        {
            word[place] = WordOf(import.Parameters[place], given[place]);
        }

        switch (import.Name)
        {
            case "args_sizes_get": return Measure(Arguments, word[0], word[1]);
            case "args_get": return Copy(Arguments, word[0], word[1]);
            case "environ_sizes_get": return Measure(Variables, word[0], word[1]);
            case "environ_get": return Copy(Variables, word[0], word[1]);
            case "sched_yield": return Yield();
            case "proc_exit": throw new OperationCanceledException($"The node has ended with the exit code {word[0]}.");
            case "clock_res_get":
                View.WriteInt64(word[1], 1_000);
                return WasiError.None;
            case "random_get":
                foreach (ref var part in View.Slice(word[0], word[1]))
                {
                    part = (byte)_random.Next();
                }

                return WasiError.None;
            case var name when name.Split('_')[0] is "fd" or "path":
                return word[0] < WasmFolder.Root ? CallStream(name, word) : _folder.Call(name, word, View);
            default: return WasiError.NotSupported;
        }
    }

    private WasiError CallStream(string name, int[] word)
    {
        switch (name)
        {
            case "fd_fdstat_get":
                // Go asks this. If its input could block, it would wait in fd_read, and no timer would ever fire.
                _pollsInput |= word[0] == 0;
                View.Slice(word[1], DescriptorBytes).Clear();
                View.WriteByte(word[1] + 2, word[0] == 0 ? NonBlocking : default);
                return WasiError.None;
            case "fd_filestat_get":
                View.Slice(word[1], StatusBytes).Clear();
                return WasiError.None;
            case "fd_fdstat_set_flags" or "fd_close" or "fd_sync": return WasiError.None;
            default: return WasiError.NotSupported;
        }
    }

    private WasiError Yield()
    {
        _yields++;
        return _yields <= MaxYields ? WasiError.None : throw new OperationCanceledException(
            "The node waits for another thread or for a signal, and WebAssembly has neither. In Go, signal.Notify "
            + $"does that. {WasmNode.UseNativeBuild}");
    }

    private WasiError Measure(string[] texts, int count, int bytes)
    {
        View.WriteInt32(count, texts.Length);
        View.WriteInt32(bytes, texts.Sum(text => text.Length + 1));
        return WasiError.None;
    }

    private WasiError Copy(string[] texts, int addresses, int target)
    {
        foreach (var (place, text) in texts.Index())
        {
            View.WriteInt32(addresses + 4 * place, target);
            target += Encoding.ASCII.GetBytes(text + '\0', View.Slice(target, text.Length + 1));
        }

        return WasiError.None;
    }

    private int ReadClock(int clock, int result)
    {
        var time = EpochNanoseconds + _now.Microseconds * 1_000;
        if (clock == WallClock)
        {
            // A real clock moves between two requests, and ids are made of its nanoseconds.
            time = Math.Max(time, _lastWallTime + 1);
            _lastWallTime = time;
        }

        View.WriteInt64(result, time);
        return 0;
    }

    private int Write(int file, int vectors, int count, int result)
    {
        var memory = View;
        var written = 0;
        for (var place = 0; place < count; place++)
        {
            var bytes = memory.BufferAt(vectors, place);
            if (file >= WasmFolder.Root && _folder.Write(file, bytes) is not WasiError.None and var error)
            {
                return (int)error;
            }

            Print(bytes, isOutput: file == 1);
            written += bytes.Length;
        }

        memory.WriteInt32(result, written);
        return Writer.IsFull ? throw new OperationCanceledException() : 0;
    }

    private void Print(ReadOnlySpan<byte> bytes, bool isOutput)
    {
        var decoder = isOutput ? _outputDecoder : _logDecoder;
        while (!bytes.IsEmpty)
        {
            decoder.Convert(bytes, _text, flush: false, out var used, out var length, out _);
            bytes = bytes[used..];
            if (isOutput)
            {
                Writer.Write(_text.AsSpan(0, length));
            }
            else
            {
                Writer.Log(_text.AsSpan(0, length));
            }
        }
    }

    private int Read(int file, int vectors, int count, int result)
    {
        while (file == 0 && !HasInput)
        {
            if (_pollsInput)
            {
                return (int)WasiError.Again;
            }

            sleep(Instant.Max);
        }

        var memory = View;
        var sum = 0;
        for (var place = 0; place < count; place++)
        {
            var target = memory.BufferAt(vectors, place);
            if ((file == 0 ? ReadInput(target) : _folder.Read(file, target)) is not { } read)
            {
                return (int)WasiError.BadFile;
            }

            sum += read;
        }

        memory.WriteInt32(result, sum);
        return 0;
    }

    private int ReadInput(Span<byte> target)
    {
        if (_unread.IsEmpty)
        {
            _lines.TryDequeue(out _unread);
        }

        var count = Math.Min(target.Length, _unread.Length);
        _unread.Span[..count].CopyTo(target);
        _unread = _unread[count..];
        return count;
    }

    // Waits for input, for a time, or for both.
    private int Poll(int subscriptions, int events, int count, int result)
    {
        var memory = View;
        for (var start = _now; ;)
        {
            var ready = 0;
            var until = Instant.Max;
            for (var at = subscriptions; at < subscriptions + SubscriptionBytes * count; at += SubscriptionBytes)
            {
                var kind = memory.ReadByte(at + 8);
                var due = kind == ClockEvent ? DueOf(memory, at, start) : Instant.Max;
                if (due < until)
                {
                    until = due;
                }

                if (kind == ClockEvent ? due <= _now : kind == WriteEvent || memory.ReadInt32(at + 16) != 0 || HasInput)
                {
                    var slot = events + EventBytes * ready++;
                    memory.Slice(slot, EventBytes).Clear();
                    memory.WriteInt64(slot, memory.ReadInt64(at));
                    memory.WriteByte(slot + 10, kind);
                }
            }

            if (ready > 0)
            {
                memory.WriteInt32(result, ready);
                return 0;
            }

            sleep(until);
        }
    }

    private static Instant DueOf(WasmMemory memory, int subscription, Instant start)
    {
        var microseconds = (long)(((UInt128)(ulong)memory.ReadInt64(subscription + 24) + 999) / 1_000);
        var isAbsolute = (memory.ReadByte(subscription + 40) & AbsoluteTime) != 0;
        return new Instant(microseconds + (isAbsolute ? -EpochNanoseconds / 1_000 : start.Microseconds));
    }
}
