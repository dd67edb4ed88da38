using GossipLab.Benchmarks.RealNodes;
using GossipLab.Node.Running;
using GossipLab.Node.Settings;
using GossipLab.Node.Transport;

namespace GossipLab.Tests.TestKit;

/// <summary>Real nodes with real servers on free loopback ports, in this process.</summary>
internal sealed class NodeServers : IAsyncDisposable
{
    private readonly SocketsHttpHandler _connections = HttpTransport.Connections();
    private readonly List<NodeServer> _nodes = [];
    private readonly SemaphoreSlim _heard = new(0);

    /// <summary>The HTTP client for requests to the nodes.</summary>
    public HttpClient Client { get; } = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });

    /// <summary>Returns settings for fast tests on a free port.</summary>
    public static NodeSettings Quick(string name = "n1") => new()
    {
        Name = name,
        Port = ChildNode.FreePort(),
        Interval = TimeSpan.FromMilliseconds(20),
        Membership = MembershipPreset.Local,
        Log = LogFormat.Off,
    };

    /// <summary>Returns the URL of a node.</summary>
    public static Uri AddressOf(NodeServer node, string path) => new($"http://{node.Host.Options.Address}{path}");

    /// <summary>Starts a node.</summary>
    public async Task<NodeServer> StartAsync(NodeSettings settings, bool isOneOfMany = true, TimeProvider? time = null)
    {
        var node = await NodeServer.StartAsync(settings, new NodeServerOptions
        {
            Connections = _connections,
            IsOneOfMany = isOneOfMany,
            Time = time ?? TimeProvider.System,
        });
        node.Host.EventReported += _ => _heard.Release();
        _nodes.Add(node);
        node.Begin();
        return node;
    }

    /// <summary>Waits until a node has joined and the members have answered. The value can arrive earlier.</summary>
    public Task UntilCaughtUpAsync(NodeServer node) =>
        UntilAsync(async () => await node.Host.ReportAsync() is { IsJoining: false, IsCatchingUp: false });

    /// <summary>Waits until a condition holds. It is checked after each event of any node.</summary>
    public async Task UntilAsync(Func<Task<bool>> holds)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        while (!await holds())
        {
            await _heard.WaitAsync(patience.Token);
        }
    }

    /// <summary>Waits until all nodes know the given number of living members.</summary>
    public Task UntilAliveAsync(int members) => UntilAsync(async () =>
        (await Task.WhenAll(_nodes.Select(node => node.Host.ReportAsync()))).All(report => report.Members.Count(
            member => member.State == GossipLab.Core.Protocol.MemberState.Alive) == members));

    /// <summary>Stops a node as in a crash.</summary>
    public async Task CrashAsync(NodeServer node)
    {
        _nodes.Remove(node);
        await node.DisposeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
        {
            await node.DisposeAsync();
        }

        Client.Dispose();
        _connections.Dispose();
        _heard.Dispose();
    }
}
