using System.Text;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using Wasmtime;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// A WebAssembly node. This class is its whole system: clock, random bytes, input and output, and no files. The
/// node has a thread only to keep its stack, and never runs at the same time as the simulator.
/// </summary>
internal sealed class WasmNode : IRunningNode
{
    // Error numbers, flags and sizes of WASI preview 1.
    private const int Again = 6, BadFile = 8, NotSupported = 58;
    private const int NonBlocking = 4, AbsoluteTime = 1, ClockEvent = 0, WriteEvent = 2;
    private const int SubscriptionBytes = 48, EventBytes = 32, StatusBytes = 24;

    private const ulong FuelPerTurn = 4_000_000_000;
    private const long MaxMemory = 256 << 20;
    private const int StackBytes = 4 << 20;
    private static readonly long EpochNanoseconds = UserNodeClock.Epoch.ToUnixTimeMilliseconds() * 1_000_000;

    // SemaphoreSlim would spin while the other thread needs the processor.
    private readonly Semaphore _go = new(0, 2);
    private readonly Semaphore _idle = new(0, 2);
    private readonly Queue<byte> _input = new();
    private readonly TurnWriter _writer = new();
    private readonly Decoder[] _decoders = [Encoding.UTF8.GetDecoder(), Encoding.UTF8.GetDecoder()];
    private readonly Store _store;
    private readonly Thread _thread;
    private Memory _memory = null!; // Set before the node makes its first call.
    private Rng _random;
    private Instant _now;
    private Instant _wake;
    private string? _end;
    private bool _isKilled;
    private bool _pollsInput;

    public WasmNode(Engine engine, Module module, uint seed)
    {
        _random = new Rng(seed);
        _store = new Store(engine);
        _store.SetLimits(memorySize: MaxMemory);
        _thread = new Thread(() => Run(engine, module), StackBytes) { IsBackground = true };
        _thread.Start();
    }

    public TurnOutput Turn(Instant now, string? line)
    {
        _now = now;
        foreach (var part in line is null ? [] : Encoding.UTF8.GetBytes(line + "\n"))
        {
            _input.Enqueue(part);
        }

        _go.Release();
        _idle.WaitOne();
        return _end is null ? _writer.Take(_wake) : _writer.End(_end);
    }

    public void Dispose()
    {
        _isKilled = true;
        _go.Release();
        _thread.Join();
        _store.Dispose();
        _go.Dispose();
        _idle.Dispose();
    }

    private void Run(Engine engine, Module module)
    {
        try
        {
            AwaitTurn();
            using var linker = new Linker(engine);
            foreach (var import in module.Imports.OfType<FunctionImport>()
                .DistinctBy(one => (one.ModuleName, one.Name)))
            {
                linker.DefineFunction(import.ModuleName, import.Name,
                    (_, given, results) => results.Fill(Call(import, given)), import.Parameters, import.Results);
            }

            var instance = linker.Instantiate(_store, module);
            const string NoCommand = "The module is no WASI command. For Go, set GOOS=wasip1 GOARCH=wasm.";
            _memory = instance.GetMemory("memory") ?? throw new OperationCanceledException(NoCommand);
            (instance.GetAction("_start") ?? throw new OperationCanceledException(NoCommand))();
            _end = "The node has ended.";
        }
        catch (Exception error) when (error is WasmtimeException or OperationCanceledException)
        {
            _end = error is TrapException { Type: TrapCode.OutOfFuel }
                ? "The node runs billions of instructions without waiting. Is this an endless loop?"
                : (error.InnerException ?? error).Message.Trim().Split('\n')[^1].Trim();
        }

        _idle.Release();
    }

    private void AwaitTurn()
    {
        _go.WaitOne();
        _store.Fuel = _isKilled ? throw new OperationCanceledException() : FuelPerTurn;
    }

    private void Sleep(Instant until)
    {
        _wake = until;
        _idle.Release();
        AwaitTurn();
    }

    private int Call(FunctionImport import, ReadOnlySpan<ValueBox> given)
    {
        Span<int> word = stackalloc int[given.Length];
        for (var place = 0; place < word.Length; place++)
        {
            word[place] = import.Parameters[place] == ValueKind.Int32 ? given[place].AsInt32() : 0;
        }

        switch (import.Name)
        {
            case "args_sizes_get" or "environ_sizes_get":
                _memory.WriteInt32(word[0], 0);
                _memory.WriteInt32(word[1], 0);
                return 0;
            case "args_get" or "environ_get" or "sched_yield" or "fd_fdstat_set_flags" or "fd_close": return 0;
            case "fd_prestat_get": return BadFile;
            case "proc_exit": throw new OperationCanceledException(
                $"The node has ended with the exit code {word[0]}.");
            case "clock_time_get": _memory.WriteInt64(word[2], EpochNanoseconds + _now.Microseconds * 1_000); return 0;
            case "random_get":
                foreach (ref var part in _memory.GetSpan(word[0], word[1]))
                {
                    part = (byte)_random.Next();
                }

                return 0;
            case "fd_fdstat_get":
                // Go asks this. If its input could block, it would wait in fd_read, and no timer would ever fire.
                _pollsInput |= word[0] == 0;
                _memory.GetSpan(word[1], StatusBytes).Clear();
                _memory.WriteInt16(word[1] + 2, (short)(word[0] == 0 ? NonBlocking : 0));
                return 0;
            case "fd_write": _memory.WriteInt32(word[3], Write(word[0], word[1], word[2])); return 0;
            case "fd_read" when _input.Count == 0 && _pollsInput: return Again;
            case "fd_read": _memory.WriteInt32(word[3], Read(word[1])); return 0;
            case "poll_oneoff": _memory.WriteInt32(word[3], Poll(word[0], word[1], word[2])); return 0;
            default: return NotSupported;
        }
    }

    private Span<byte> BufferAt(int vector) =>
        _memory.GetSpan(_memory.ReadInt32(vector), _memory.ReadInt32(vector + 4));

    private int Write(int file, int vectors, int count)
    {
        var written = 0;
        for (var place = 0; place < count; place++)
        {
            var bytes = BufferAt(vectors + 8 * place);
            var text = new char[bytes.Length + 2];
            var part = text.AsSpan(0, _decoders[file == 1 ? 0 : 1].GetChars(bytes, text, flush: false));
            _writer.Write(file == 1 ? part : []);
            _writer.Log(file == 1 ? [] : part);
            written += bytes.Length;
        }

        return _writer.IsFull ? throw new OperationCanceledException() : written;
    }

    private int Read(int vector)
    {
        while (_input.Count == 0)
        {
            Sleep(Instant.Max);
        }

        var target = BufferAt(vector);
        target = target[..Math.Min(target.Length, _input.Count)];
        foreach (ref var part in target)
        {
            part = _input.Dequeue();
        }

        return target.Length;
    }

    // Waits for input, for a time, or for both.
    private int Poll(int subscriptions, int events, int count)
    {
        for (var start = _now; ;)
        {
            var ready = 0;
            var until = Instant.Max;
            for (var at = subscriptions; at < subscriptions + SubscriptionBytes * count; at += SubscriptionBytes)
            {
                var kind = _memory.ReadByte(at + 8);
                var due = kind == ClockEvent ? DueOf(at, start) : Instant.Max;
                if (due < until)
                {
                    until = due;
                }

                if (kind == ClockEvent ? due <= _now : kind == WriteEvent || _input.Count > 0)
                {
                    var slot = events + EventBytes * ready++;
                    _memory.GetSpan(slot, EventBytes).Clear();
                    _memory.WriteInt64(slot, _memory.ReadInt64(at));
                    _memory.WriteByte(slot + 10, kind);
                }
            }

            if (ready > 0)
            {
                return ready;
            }

            Sleep(until);
        }
    }

    private Instant DueOf(int subscription, Instant start)
    {
        var microseconds = (long)(((UInt128)(ulong)_memory.ReadInt64(subscription + 24) + 999) / 1_000);
        return new Instant(microseconds
            + ((_memory.ReadInt16(subscription + 40) & AbsoluteTime) == 0
                ? start.Microseconds : -EpochNanoseconds / 1_000));
    }
}
