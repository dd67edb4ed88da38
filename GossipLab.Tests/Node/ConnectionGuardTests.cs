using System.Net;
using GossipLab.Node.Security;
using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Node;

/// <summary>Nobody blocks a port by holding connections to it.</summary>
public sealed class ConnectionGuardTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly ConnectionGuard _guard;

    public ConnectionGuardTests() => _guard = new ConnectionGuard(4, _time);

    [Fact]
    public void A_connection_without_a_request_is_closed_after_ten_seconds()
    {
        Client[] clients = [Connect(1), Connect(1).Ask(), Connect(1).Hold()];

        _time.Advance(TimeSpan.FromSeconds(9));
        Assert.Equal([true, true, true], clients.Select(client => client.IsOpen));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal([false, true, true], clients.Select(client => client.IsOpen));
    }

    [Fact]
    public void A_full_port_gives_up_silent_connections_first_and_then_idle_ones()
    {
        Client[] clients = [Connect(1).Hold(), Connect(1).Ask(), Connect(1), Connect(1).Hold()];

        Assert.True(Connect(1).Hold().IsOpen);
        Assert.Equal([true, true, false, true], clients.Select(client => client.IsOpen));
        Assert.True(Connect(1).Hold().IsOpen);
        Assert.Equal([true, false, false, true], clients.Select(client => client.IsOpen));
        Assert.False(Connect(1).IsOpen);
    }

    [Fact]
    public void An_address_that_keeps_all_connections_busy_gives_up_half_of_them_to_another_one()
    {
        var many = Enumerable.Range(0, 4).Select(_ => Connect(1).Hold()).ToList();

        var others = Enumerable.Range(0, 3).Select(_ => Connect(2).Hold()).ToList();

        Assert.Equal([false, false, true, true], many.Select(client => client.IsOpen));
        Assert.Equal([true, true, false], others.Select(client => client.IsOpen));
    }

    [Fact]
    public void Every_web_server_of_the_product_has_the_guard()
    {
        var servers = Repository.Projects.Where(project => project is not ("GossipLab.Tests" or "GossipLab.Benchmarks"))
            .SelectMany(Repository.FilesBelow).Where(path => path.EndsWith(".cs", StringComparison.Ordinal))
            .Select(path => (Path: path, Text: Repository.Read(path)))
            .Where(file => file.Text.Contains("WebApplication.Create", StringComparison.Ordinal)).ToList();

        Assert.NotEmpty(servers);
        Assert.All(servers, server => Assert.Matches(@"\.Add(ConnectionGuard|BrowserLimits|Server)\(", server.Text));
    }

    private Client Connect(byte host)
    {
        var client = new Client { RemoteEndPoint = new IPEndPoint(new IPAddress([192, 0, 2, host]), 1) };
        client.Served = _guard.HandleAsync(client, _ => client.Closed.Task);
        return client;
    }

    private sealed class Client : DefaultConnectionContext
    {
        public TaskCompletionSource Closed { get; } = new();

        public Task Served { get; set; } = Task.CompletedTask;

        public bool IsOpen => !Closed.Task.IsCompleted;

        public override void Abort(ConnectionAbortedException abortReason) => Closed.TrySetResult();

        public Client Ask() => Request(Task.CompletedTask);

        public Client Hold() => Request(Closed.Task);

        private Client Request(Task lasts)
        {
            Served = Task.WhenAll(Served, ConnectionGuard.TrackAsync(new DefaultHttpContext(Features), _ => lasts));
            return this;
        }
    }
}
