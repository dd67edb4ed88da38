using System.Security.Cryptography;
using GossipLab.Core.Protocol;
using GossipLab.UserNodes;
using Wasmtime;
using Timer = System.Threading.Timer;

namespace GossipLab.Cli.Challenges;

/// <summary>A compiled WebAssembly module (WASI preview 1), from which nodes are started.</summary>
internal sealed class WasmHost : IDisposable
{
    /// <summary>The limit of a turn, 5 s. To count instructions instead would slow every node down.</summary>
    public const ulong TicksPerTurn = 20;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);

    private readonly Engine _engine;
    private readonly Module _module;

    [System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "CA2213", Justification = "Disposed with a wait handle.")]
    private readonly Timer _ticker;

    /// <summary>Compiles a module. That takes seconds, so the result is kept in the user's cache folder.</summary>
    /// <exception cref="FormatException">The file is no module.</exception>
    public WasmHost(string path)
    {
        using var config = new Config();
        _engine = new Engine(config.WithEpochInterruption(true));
        try
        {
            _module = Compile(path);
        }
        catch (WasmtimeException error)
        {
            _engine.Dispose();
            throw new FormatException($"{path}: is no WebAssembly module: {error.Message.Split('\n')[0]}", error);
        }

        _ticker = new Timer(_ => _engine.IncrementEpoch(), null, Tick, Tick);
    }

    /// <summary>Returns the host for one run.</summary>
    public INodeHost CreateHost() => new Host(this);

    public void Dispose()
    {
        // A tick that has begun still needs the engine.
        using var stopped = new ManualResetEvent(false);
        if (_ticker.Dispose(stopped))
        {
            stopped.WaitOne();
        }

        _module.Dispose();
        _engine.Dispose();
    }

    private static string HashOf(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes), 0, 12);

    // One entry for each path, so the cache does not grow with each build of a user node.
    private Module Compile(string path)
    {
        var bytes = File.ReadAllBytes(path);
        var folder = Path.Combine(FindCacheFolder(), "gossiplab", "modules",
            HashOf(System.Text.Encoding.UTF8.GetBytes(Path.GetFullPath(path))));
        var cached = Path.Combine(folder, HashOf(bytes));
        try
        {
            return Module.DeserializeFile(_engine, "node", cached);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or WasmtimeException)
        {
            var module = Module.FromBytes(_engine, "node", bytes);
            Keep(module, folder, cached);
            return module;
        }
    }

    private static string FindCacheFolder()
    {
        if (Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is [_, ..] given)
        {
            return given;
        }

        return OperatingSystem.IsLinux()
            ? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache")
            : Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData);
    }

    private static void Keep(Module module, string folder, string cached)
    {
        try
        {
            Array.ForEach(Directory.CreateDirectory(folder).GetFiles(), old => old.Delete());
            var unfinished = $"{cached}.{Environment.ProcessId}";
            File.WriteAllBytes(unfinished, module.Serialize());
            File.Move(unfinished, cached, overwrite: true);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The next check compiles it again.
        }
    }

    private sealed class Host(WasmHost compiled) : INodeHost
    {
        public IRunningNode Start(NodeId node, uint seed) => new WasmNode(compiled._engine, compiled._module, seed);

        public void Dispose()
        {
        }
    }
}
