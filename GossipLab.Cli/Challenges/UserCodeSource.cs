using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Commands;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Cli.Challenges;

/// <summary>The code that the command line names, and the way in which it is run.</summary>
internal sealed class UserCodeSource : IDisposable
{
    private const long MaxScriptBytes = 16 << 20;
    private const long MaxRunBytes = 4L << 30;

    private readonly Func<INodeHost> _createHost;
    private readonly ScriptHost? _script;
    private readonly WasmHost? _module;
    private readonly UserCommand? _command;

    /// <summary>Prepares a file that GossipLab runs itself.</summary>
    /// <exception cref="FormatException">The file is missing or of another kind.</exception>
    public UserCodeSource(string file)
    {
        switch (Path.GetExtension(file))
        {
            case ".js" or ".cjs":
                var source = InputFile.Read(file, MaxScriptBytes);
                Script = source.Length <= UserNodeOptions.MaxScriptLength ? source : null;
                var host = new ScriptHost(source, name => FindModule(file, name));
                _script = host;
                _createHost = () => host;
                Way = "JavaScript interpreter";
                break;
            case ".wasm":
                _module = File.Exists(file) ? new WasmHost(file) : throw new FormatException($"{file}: file not found");
                _createHost = _module.CreateHost;
                Way = "WebAssembly";
                break;
            default:
                throw new FormatException($"{file}: must be a .js or .wasm file; write any other executable after --, "
                    + "as in: gossiplab challenge echo -- python3 node.py");
        }
    }

    /// <summary>Prepares a command.</summary>
    public UserCodeSource(IReadOnlyList<string> words, bool forcesRealTime)
    {
        _command = new UserCommand(words, forcesRealTime);
        _createHost = _command.CreateHost;
        Way = _command.Shim ?? "process";
    }

    /// <summary>What runs the code, such as <c>WebAssembly</c>.</summary>
    public string Way { get; }

    /// <summary>The source if it is one file that the dashboard can run; otherwise null.</summary>
    public string? Script { get; private set; }

    /// <summary>In real time, the most that the simulator was behind the clock; null in virtual time.</summary>
    public TimeSpan? MaxDelay => _command is { Shim: null } ? _command.MaxDelay : null;

    /// <summary>Returns the code for one run.</summary>
    public IUserCode Open() => new RememberedCode(_createHost(), MaxRunBytes);

    public void Dispose()
    {
        _script?.Dispose();
        _module?.Dispose();
        _command?.Dispose();
    }

    // Only scripts in the folder of the main script and below it.
    private string? FindModule(string main, string name)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(main)) + Path.DirectorySeparatorChar;
        var path = Path.GetFullPath(name, folder);
        if (!path.StartsWith(folder, StringComparison.Ordinal) || !File.Exists(path))
        {
            return null;
        }

        Script = null;
        return InputFile.Read(path, MaxScriptBytes);
    }
}
