using System.Collections.Concurrent;
using System.Diagnostics;
using GossipLab.Core.Protocol;

namespace GossipLab.UserNodes.Commands;

/// <summary>
/// A command that starts one node, with all rights of its user. It must come from the command line, never from a page
/// or a file. Node.js and Python get virtual time through shims; other executables run in real time.
/// Thread-safe.
/// </summary>
public sealed class UserCommand : IDisposable
{
    private readonly IReadOnlyList<string> _words;
    private readonly DirectoryInfo? _shims;

    // Each with its processor time when that was last read.
    private readonly ConcurrentDictionary<CommandProcess, TimeSpan> _processes = [];

    /// <summary>Prepares a command. Nothing is started.</summary>
    /// <param name="words">The executable and its arguments.</param>
    public UserCommand(IReadOnlyList<string> words)
    {
        _words = words;
        Shim = FindShim(words[0]);
        if (Shim is not null)
        {
            _shims = Directory.CreateTempSubdirectory("gossiplab-shims-");
            File.WriteAllText(PathOf("sitecustomize.py"), ExampleNodes.Read("sitecustomize.py"));
            File.WriteAllText(
                PathOf("preload.cjs"), ExampleNodes.Read("clock.js") + ExampleNodes.Read("node-preload.js"));
        }
    }

    /// <summary>"Node.js" or "Python" if the node can run in virtual time; otherwise null.</summary>
    public string? Shim { get; }

    /// <summary>The working directory of the nodes. Default: the temporary folder of each run.</summary>
    public string? Folder { get; init; }

    /// <summary>Returns the host for one run. It has a temporary folder, because runs must not share files.</summary>
    /// <param name="clock">The clock of a run in real time; null for virtual time, which needs a shim.</param>
    public INodeHost CreateHost(RunClock? clock) => new Host(this, clock);

    /// <summary>Returns the processor time that the running nodes have used since the last call.</summary>
    public TimeSpan TakeProcessorTime()
    {
        var sum = TimeSpan.Zero;
        foreach (var (process, before) in _processes)
        {
            if (!process.IsDisposed && process.ProcessorTime is { } used && _processes.TryUpdate(process, used, before))
            {
                sum += used - before;
            }
        }

        return sum;
    }

    /// <summary>Ends all nodes that run, also in the middle of a turn.</summary>
    public void KillAll()
    {
        foreach (var process in _processes.Keys.Where(process => !process.IsDisposed))
        {
            process.Kill();
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _shims?.Delete(recursive: true);

    /// <summary>Returns whether a command is the path of a file that is no script, without arguments.</summary>
    /// <param name="words">The executable and its arguments.</param>
    public static bool IsCompiledProgram(IReadOnlyList<string> words)
    {
        if (words is not [var file] || !File.Exists(file))
        {
            return false;
        }

        using var content = File.OpenRead(file);
        return content.ReadByte() != '#';
    }

    private static string? FindShim(string code)
    {
        var start = new char[128];
        if (File.Exists(code))
        {
            using var reader = new StreamReader(code);
            reader.Read(start);
        }

        string[] names = [code, .. start is ['#', '!', ..] ? new string(start).Split('\n')[0].Split(' ') : []];
        return names.Select(name => Path.GetFileName(name.Trim('\r', '\0')) switch
        {
            "node" or "node.exe" or "nodejs" when !name.StartsWith('.') =>
                "Node.js", // ./node is the user's own executable.
            "python" or "python.exe" or "python3" => "Python",
            var file when file.StartsWith("python3.", StringComparison.Ordinal) => "Python",
            _ => null,
        }).OfType<string>().FirstOrDefault();
    }

    private string PathOf(string name) => Path.Combine(_shims?.FullName ?? "", name);

    private CommandProcess Start(uint seed, string? shim, string temporary)
    {
        foreach (var ended in _processes.Keys.Where(process => process.IsDisposed))
        {
            _processes.TryRemove(ended, out _);
        }

        var start = StartOf(seed, shim);
        start.WorkingDirectory = Folder ?? temporary;
        start.Environment[OperatingSystem.IsWindows() ? "TMP" : "TMPDIR"] = temporary;
        if (IsCompiledProgram(_words))
        {
            start.Environment["HOME"] = temporary; // Interpreters and build tools have their packages in the real one.
        }

        var process = new CommandProcess(start, hasShim: shim is not null);
        _processes[process] = TimeSpan.Zero;
        return process;
    }

    private ProcessStartInfo StartOf(uint seed, string? shim)
    {
        var start = new ProcessStartInfo(File.Exists(_words[0])
            ? Path.GetFullPath(_words[0]) : _words[0], _words.Skip(1));
        var variables = start.Environment;
        variables["GOSSIPLAB_SEED"] = $"{seed}";

        // Many containers set this. Whether output arrives must not depend on the machine that judges the node.
        variables.Remove("PYTHONUNBUFFERED");
        if (shim == "Python")
        {
            variables["PYTHONHASHSEED"] = "0";
            variables["PYTHONPATH"] = variables.TryGetValue("PYTHONPATH", out var own) && own is [_, ..]
                ? $"{PathOf("")}{Path.PathSeparator}{own}" : PathOf("");
        }
        else if (shim is not null)
        {
            variables.TryGetValue("NODE_OPTIONS", out var own);
            variables["NODE_OPTIONS"] = $"--require \"{PathOf("preload.cjs").Replace('\\', '/')}\" {own}";
        }

        return start;
    }

    private sealed class Host(UserCommand command, RunClock? clock) : INodeHost
    {
        private readonly DirectoryInfo _temporary = Directory.CreateTempSubdirectory("gossiplab-run-");

        [System.Diagnostics.CodeAnalysis.SuppressMessage("Reliability", "CA2000", Justification = "The node owns it.")]
        public IRunningNode Start(NodeId node, uint seed) => clock is null
            ? new ShimNode(command.Start(seed, command.Shim, _temporary.FullName))
            : new RealTimeNode(command.Start(seed, shim: null, _temporary.FullName), node, clock);

        public void Dispose()
        {
            try
            {
                _temporary.Delete(recursive: true);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // A child of a node still uses it. The system cleans its temporary folder.
            }
        }
    }
}
