using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using Wasmtime;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// A WebAssembly node. It has a thread only to keep its stack, and never runs at the same time as the simulator.
/// </summary>
internal sealed class WasmNode : IRunningNode
{
    /// <summary>What to do with a node that needs more than WebAssembly has.</summary>
    public const string UseNativeBuild =
        "Run the native build as a command, as in: gossiplab challenge echo -- ./my-node";

    private const string NoThreads = $"The node starts a thread, and WebAssembly has none. {UseNativeBuild}";
    private const string NoCommand = "The module is no WASI command. For Go, set GOOS=wasip1 GOARCH=wasm. For Rust, "
        + "use --target wasm32-wasip1.";

    private const long MaxMemory = 256 << 20;
    private const int StackBytes = 4 << 20;

    // SemaphoreSlim would spin while the other thread needs the processor.
    private readonly Semaphore _go = new(0, 2);
    private readonly Semaphore _idle = new(0, 2);
    private readonly WasmSystem _system;
    private readonly Store _store;
    private readonly Thread _thread;
    private Instant _wake;
    private string? _end;
    private bool _isKilled;

    public WasmNode(Engine engine, Module module, uint seed)
    {
        _system = new WasmSystem(seed, Sleep);
        _store = new Store(engine);
        _store.SetLimits(memorySize: MaxMemory);
        _thread = new Thread(() => Run(engine, module), StackBytes) { IsBackground = true };
        _thread.Start();
    }

    public TurnOutput Turn(Instant now, string? line)
    {
        _system.BeginTurn(now, line);
        _go.Release();
        _idle.WaitOne();
        if (_end is null)
        {
            return _system.Writer.Take(_wake);
        }

        var last = _system.Writer.End(_end);
        return last.Log.FirstOrDefault(NamesMissingThread) is { } words
            ? last with { Error = new UserCodeError($"{NoThreads}\nIts log says: {words}") } : last;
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

    // The libraries of Rust, Tokio and C++ fail without a call to the system. Only their last words tell why.
    private static bool NamesMissingThread(string line) =>
        line.Contains("failed to spawn thread", StringComparison.Ordinal)
        || line.Contains("can't spawn worker thread", StringComparison.Ordinal)
        || line.Contains("thread constructor failed", StringComparison.Ordinal);

    private void Run(Engine engine, Module module)
    {
        try
        {
            AwaitTurn();
            using var linker = new Linker(engine);
            foreach (var import in module.Imports.OfType<FunctionImport>()
                .DistinctBy(one => (one.ModuleName, one.Name)))
            {
                if (import is { ModuleName: "wasi", Name: "thread-spawn" })
                {
                    throw new OperationCanceledException(NoThreads);
                }

                _system.Define(linker, import);
            }

            var instance = linker.Instantiate(_store, module);
            _system.Attach(instance.GetMemory("memory") ?? throw new OperationCanceledException(NoCommand));
            (instance.GetAction("_start") ?? throw new OperationCanceledException(NoCommand))();
            _end = "The node has ended.";
        }
        catch (Exception error) when (error is WasmtimeException or OperationCanceledException)
        {
            _end = error is TrapException { Type: TrapCode.Interrupt }
                ? "The node has not waited for 5 s, so virtual time cannot go on. Is this an endless loop?"
                : (error.InnerException ?? error).Message.Trim().Split('\n')[^1].Trim();
        }

        _idle.Release();
    }

    private void AwaitTurn()
    {
        _go.WaitOne();
        if (_isKilled)
        {
            throw new OperationCanceledException();
        }

        _store.SetEpochDeadline(WasmHost.TicksPerTurn);
    }

    private void Sleep(Instant until)
    {
        _wake = until;
        _idle.Release();
        AwaitTurn();
    }
}
