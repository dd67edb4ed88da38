using System.Diagnostics;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Tests.TestKit;

/// <summary>Real Redis servers on the loopback interface that form a Redis Cluster.</summary>
internal sealed class RedisNodes : IDisposable
{
    private const string NodeTimeoutMs = "1000";

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-redis").FullName;
    private readonly List<(LoggedProcess Process, string Address)> _nodes = [];

    private RedisNodes()
    {
    }

    /// <summary>Starts primary nodes without replicas.</summary>
    /// <param name="count">The number of nodes; at least 3.</param>
    /// <param name="options">More options of redis-server.</param>
    public static async Task<RedisNodes> StartAsync(int count, params string[] options)
    {
        var program = await RequiredProgram.RedisServer.FindOrSkipAsync();
        var nodes = new RedisNodes();
        try
        {
            for (var index = 0; index < count; index++)
            {
                nodes._nodes.Add(await nodes.LaunchAsync(program, index, options));
            }

            await nodes.JoinAsync();
            return nodes;
        }
        catch
        {
            nodes.Dispose();
            throw;
        }
    }

    /// <summary>Starts one node that accepts only TLS, and only clients with a certificate.</summary>
    /// <param name="pem">A certificate with its key, which is its own authority and also that of the clients.</param>
    public static async Task<RedisNodes> StartSecureAsync(string pem)
    {
        var program = await RequiredProgram.RedisServer.FindOrSkipAsync();
        var nodes = new RedisNodes();
        var file = Path.Combine(nodes._folder, "node.pem");
        await File.WriteAllTextAsync(file, pem, TestContext.Current.CancellationToken);
        try
        {
            nodes._nodes.Add(await nodes.LaunchAsync(program, 0,
                ["--tls-cert-file", file, "--tls-key-file", file, "--tls-ca-cert-file", file], "--tls-port"));
            return nodes;
        }
        catch
        {
            nodes.Dispose();
            throw;
        }
    }

    /// <summary>Starts one node that needs a password and lists a second node, which nobody has started.</summary>
    /// <param name="listed">The IP address and port of the second node.</param>
    /// <param name="password">The password.</param>
    public static async Task<RedisNodes> StartListingAsync(string listed, string password)
    {
        var program = await RequiredProgram.RedisServer.FindOrSkipAsync();
        var nodes = new RedisNodes();
        var folder = Directory.CreateDirectory(Path.Combine(nodes._folder, "0")).FullName;
        await File.WriteAllLinesAsync(Path.Combine(folder, "nodes.conf"),
        [
            $"{new string('a', 40)} :0@0 myself,master - 0 0 0 connected",
            $"{new string('b', 40)} {listed}@1 master - 0 0 1 connected",
        ], TestContext.Current.CancellationToken);
        try
        {
            nodes._nodes.Add(await nodes.LaunchAsync(program, 0, ["--requirepass", password]));
            return nodes;
        }
        catch
        {
            nodes.Dispose();
            throw;
        }
    }

    public string AddressOf(int node) => _nodes[node].Address;

    /// <summary>Runs a command at a node, and returns its reply.</summary>
    public Task<string> RunAsync(int node, params string[] command) =>
        RunAsync(["-p", _nodes[node].Address.Split(':')[1], .. command]);

    /// <summary>Kills a node, and starts it with its data at other ports.</summary>
    public async Task MoveAsync(int node)
    {
        var old = _nodes[node].Process;
        old.Kill();
        _nodes[node] = await LaunchAsync(await RequiredProgram.RedisServer.FindOrSkipAsync(), node, []);
        old.Dispose();
    }

    public void Kill(int node) => _nodes[node].Process.Kill();

    public void Pause(int node) => Signals.Stop(_nodes[node].Process.Id);

    public void Resume(int node) => Signals.Continue(_nodes[node].Process.Id);

    public void Dispose()
    {
        foreach (var (process, _) in _nodes)
        {
            process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private async Task<(LoggedProcess, string)> LaunchAsync(
        string program, int node, string[] options, string portOption = "--port")
    {
        // Nodes talk to each other at a second port.
        var ports = ChildNode.Ports.Reserve(2);
        var folder = Directory.CreateDirectory(Path.Combine(_folder, $"{node}")).FullName;
        var process = await LoggedProcess.StartAsync(program,
        [
            .. portOption == "--port" ? Array.Empty<string>() : ["--port", "0"], portOption, $"{ports[0]}",
            "--cluster-port", $"{ports[1]}", "--bind", "127.0.0.1", "--dir", folder,
            "--cluster-enabled", "yes", "--cluster-node-timeout", NodeTimeoutMs, "--save", "", .. options,
        ], ready: "Ready to accept connections");
        return (process, $"127.0.0.1:{ports[0]}");
    }

    private Task<string> JoinAsync() =>
        RunAsync(["--cluster", "create", .. _nodes.Select(node => node.Address), "--cluster-yes"]);

    private static async Task<string> RunAsync(string[] arguments)
    {
        var client = await RequiredProgram.RedisCli.FindOrSkipAsync();
        var (code, output) = await ExternalProcess.RunAsync(new ProcessStartInfo(client, arguments),
            Patience.Max, TestContext.Current.CancellationToken);
        Assert.True(code == 0, output);
        return output;
    }
}
