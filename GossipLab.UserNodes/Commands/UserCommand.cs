using System.Diagnostics;
using GossipLab.Core.Protocol;

namespace GossipLab.UserNodes.Commands;

/// <summary>
/// A command that starts one node, with all rights of its user. It must come from the command line, never from a page
/// or a file. Node.js and Python get virtual time through shims; other executables run in real time.
/// </summary>
public sealed class UserCommand : IDisposable
{
    private readonly IReadOnlyList<string> _words;
    private readonly DirectoryInfo? _shims;

    /// <summary>Prepares a command. Nothing is started.</summary>
    /// <param name="words">The executable and its arguments.</param>
    /// <param name="forcesRealTime">Whether Node.js and Python also run in real time.</param>
    public UserCommand(IReadOnlyList<string> words, bool forcesRealTime)
    {
        _words = words;
        Shim = forcesRealTime ? null : FindShim(words[0]);
        if (Shim is not null)
        {
            _shims = Directory.CreateTempSubdirectory("gossiplab-shims-");
            File.WriteAllText(PathOf("sitecustomize.py"), ExampleNodes.Read("sitecustomize.py"));
            File.WriteAllText(
                PathOf("preload.cjs"), ExampleNodes.Read("clock.js") + ExampleNodes.Read("node-preload.js"));
        }
    }

    /// <summary>"Node.js" or "Python" if the node runs in virtual time; otherwise null.</summary>
    public string? Shim { get; }

    /// <summary>In real time, the most that the simulator has been behind the clock in any run.</summary>
    public TimeSpan MaxDelay { get; internal set; }

    /// <summary>Returns the host for one run.</summary>
    public INodeHost CreateHost() => new Host(this, new Stopwatch());

    /// <inheritdoc/>
    public void Dispose() => _shims?.Delete(recursive: true);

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

    private ProcessStartInfo StartOf(uint seed)
    {
        var start = new ProcessStartInfo(File.Exists(_words[0])
            ? Path.GetFullPath(_words[0]) : _words[0], _words.Skip(1));
        var variables = start.Environment;
        variables["GOSSIPLAB_SEED"] = $"{seed}";
        if (Shim == "Python")
        {
            variables["PYTHONHASHSEED"] = "0";
            variables["PYTHONPATH"] = variables.TryGetValue("PYTHONPATH", out var own) && own is [_, ..]
                ? $"{PathOf("")}{Path.PathSeparator}{own}" : PathOf("");
        }
        else if (Shim is not null)
        {
            variables.TryGetValue("NODE_OPTIONS", out var own);
            variables["NODE_OPTIONS"] = $"--require \"{PathOf("preload.cjs").Replace('\\', '/')}\" {own}";
        }

        return start;
    }

    private sealed class Host(UserCommand command, Stopwatch clock) : INodeHost
    {
        public IRunningNode Start(NodeId node, uint seed) => command.Shim is null
            ? new RealTimeNode(command.StartOf(seed), node, clock, command) : new ShimNode(command.StartOf(seed));

        public void Dispose()
        {
        }
    }
}
