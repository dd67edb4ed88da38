using GossipLab.Analysis.Challenges;
using GossipLab.Cli.Setup;
using GossipLab.Services.Files;
using GossipLab.Simulation.UserNodes;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Commands;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Cli.Challenges;

/// <summary>The code that the command line names, and the ways in which it can run. Thread-safe.</summary>
internal sealed class UserCodeSource : IDisposable
{
    /// <summary>The <see cref="Way"/> of a script that GossipLab runs itself.</summary>
    public const string Interpreter = "JavaScript interpreter";

    private const long MaxScriptBytes = 16 << 20;
    private const long MaxRunBytes = 4L << 30;

    private readonly Func<RunClock?, INodeHost> _createHost;
    private readonly ScriptHost? _script;
    private readonly WasmHost? _module;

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
                _createHost = _ => host;
                Way = Interpreter;
                break;
            case ".wasm":
                AddCommand.Require(OptionalPart.Wasm, file);
                _module = File.Exists(file) ? new WasmHost(file) : throw new FormatException($"{file}: file not found");
                _createHost = _ => _module.CreateHost();
                Way = "WebAssembly";
                break;
            case ".mjs" or ".ts" or ".mts":
                throw new FormatException(
                    $"{file}: needs Node.js; write it after --, as in: gossiplab challenge echo -- node {file}");
            default:
                throw new FormatException($"{file}: must be a .js or .wasm file; write any other executable after --, "
                    + "as in: gossiplab challenge echo -- python3 node.py");
        }
    }

    /// <summary>Prepares a command.</summary>
    /// <param name="words">The executable and its arguments.</param>
    /// <param name="forcesRealTime">Whether Node.js and Python also run in real time.</param>
    /// <param name="folder">The working directory of the nodes; null for an empty one in each run.</param>
    public UserCodeSource(IReadOnlyList<string> words, bool forcesRealTime, string? folder)
    {
        Command = new UserCommand(words) { Folder = folder };
        _createHost = Command.CreateHost;
        IsRealTime = forcesRealTime || Command.Shim is null;
        Way = IsRealTime ? "process" : Command.Shim ?? "";
    }

    /// <summary>What runs the code, such as <c>WebAssembly</c>.</summary>
    public string Way { get; }

    /// <summary>The source if it is one file that the dashboard can run; otherwise null.</summary>
    public string? Script { get; private set; }

    /// <summary>The command; null for a file that GossipLab runs itself.</summary>
    public UserCommand? Command { get; }

    /// <summary>Whether all runs are played in real time.</summary>
    public bool IsRealTime { get; }

    /// <summary>
    /// Returns the working directory for a command: null for a compiled program without arguments, which Maelstrom
    /// also starts elsewhere. Other commands may name files in the present one.
    /// </summary>
    public static string? FolderFor(IReadOnlyList<string> words) =>
        UserCommand.IsCompiledProgram(words) ? null : Environment.CurrentDirectory;

    /// <summary>Adds to the options of a check what this code allows. Only a process reads the outside.</summary>
    public CheckOptions Complete(CheckOptions options) => options with
    {
        IsRealTime = IsRealTime,
        CanUseRealTime = Command is not null,
        RepeatsRuns = Command is not null,
    };

    /// <summary>Returns the code for one run.</summary>
    /// <param name="clock">The clock of a run in real time; null for virtual time.</param>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Reliability", "CA2000", Justification = "The result owns it.")]
    public RememberedCode Open(RunClock? clock) => new(_createHost(clock), MaxRunBytes);

    public void Dispose()
    {
        _script?.Dispose();
        _module?.Dispose();
        Command?.Dispose();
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
