using System.Net;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Tests.TestKit;
using NodeCard = GossipLab.Operations.RealClusters.Nodes.NodeReportMapper;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>
/// Connections to nodes at addresses that a visitor entered: allowed networks, and the rate of attempts.
/// </summary>
[RealTime]
public sealed class NamedNodeTests
{
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "127.0.0.1", true)]
    [InlineData("", "127.8.9.10", true)]
    [InlineData("", "::1", true)]
    [InlineData("", "10.0.0.7", false)]
    [InlineData("", "0.0.0.0", false)]
    [InlineData("", "169.254.169.254", false)]
    [InlineData("10.0.0.0/8, fd00::/8", "10.0.0.7", true)]
    [InlineData("10.0.0.0/8, fd00::/8", "fd12::7", true)]
    [InlineData("10.0.0.0/8, fd00::/8", "11.0.0.7", false)]
    [InlineData("0.0.0.0/0, ::/0", "11.0.0.7", true)]
    [InlineData("0.0.0.0/0, ::/0", "169.254.169.254", false)]
    [InlineData("100.64.0.0/10", "100.100.100.200", false)]
    [InlineData("fd00::/8", "fd20:ce::254", false)]
    [InlineData("0.0.0.0/0, ::/0", "fe80::1", false)]
    [InlineData("0.0.0.0/0, ::/0", "fd00:ec2::254", false)]
    public void Only_the_loopback_and_listed_networks_are_allowed(string networks, string address, bool isAllowed) =>
        Assert.Equal(isAllowed, new AllowedNetworks(networks).Contains(IPAddress.Parse(address)));

    [Theory]
    [InlineData("0.0.0.0")]
    [InlineData("169.254.1.1")]
    [InlineData("[::ffff:10.0.0.7]")]
    public async Task An_address_in_another_network_is_rejected_without_a_connection(string host)
    {
        await using var rig = new RealClusterRig();

        var refusal = await Assert.ThrowsAsync<LabLimitException>(() => rig.AttachAsync($"{host}:9"));

        Assert.Contains("may not connect to that network", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Many_members_with_the_same_address_get_one_connection()
    {
        await using var server = await FalseNode.StartAsync(members: 60);
        await using var rig = new RealClusterRig();

        var cluster = await rig.AttachAsync(server.Address);
        await RealClusterRig.UntilAsync(cluster, view => view.NodeRows.Count(node => node.Problem is not null) == 59);
        await ChildNode.UntilAsync(() => Task.FromResult(server.Requests.Count > 2));

        Assert.Equal(["/v1/members", "/v1/config", "/v1/events"], server.Requests);
    }

    // A node with a secret rejects the first request, and the signed one is sent before the rejection has been read.
    [Fact]
    public async Task A_response_that_is_not_read_to_its_end_frees_the_address_at_once()
    {
        await using var server = await FalseNode.StartAsync(members: 1);
        using var connections = new GuardedConnections(new AllowedNetworks("")).CreateHandler();
        using var client = new HttpClient(connections) { DefaultRequestHeaders = { ConnectionClose = true } };
        var events = new Uri($"http://{server.Address}/v1/events");

        (await client.GetAsync(events, HttpCompletionOption.ResponseHeadersRead, Cancel)).Dispose();
        using var second = await client.GetAsync(events, HttpCompletionOption.ResponseHeadersRead, Cancel);

        Assert.Equal(HttpStatusCode.OK, second.StatusCode);
    }

    [Fact]
    public async Task A_redirect_is_not_followed()
    {
        using var elsewhere = new Listener();
        await using var server = await FalseNode.StartAsync(members: 1, redirect: $"http://{elsewhere.Address}/");
        await using var rig = new RealClusterRig();

        var refusal = await Assert.ThrowsAsync<LabLimitException>(() => rig.AttachAsync(server.Address));

        Assert.Contains("redirect", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(0, elsewhere.Connections);
    }

    [Fact]
    public async Task Pauses_between_attempts_at_one_node_grow_to_a_minute()
    {
        var time = new SkippingTime();
        using var client = new NodeClient(
            null, new NodeCard(_ => null), default, NodeReach.ForExternalNodes(new AllowedNetworks(""), time));
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        var failures = 0;

        await client.ListenAsync(
            new NodeEndpoint(new NodeId(0), Life: 0, $"127.0.0.1:{ChildNode.FreePort()}", "n0"),
            _ => ++failures == 9 ? new ValueTask(enough.CancelAsync()) : ValueTask.CompletedTask, enough.Token);

        Assert.Equal([1, 2, 4, 8, 16, 32, 60, 60], time.Waits.Select(wait => wait.TotalSeconds));
    }

    [Fact]
    public void The_rate_of_attempts_to_all_nodes_is_limited()
    {
        var time = new SkippingTime { IsStill = true };
        var pace = new AttemptPace(time, TimeSpan.FromMilliseconds(20));

        var turns = Enumerable.Range(0, 4).Select(_ => pace.WaitAsync(Cancel)).ToArray();

        Assert.True(turns[0].IsCompleted);
        Assert.Equal([20, 40, 60], time.Waits.Select(wait => wait.TotalMilliseconds));
    }

    [Fact]
    public async Task An_endless_event_closes_the_stream()
    {
        using var stream = new BoundedStream(new MemoryStream(new byte[100]), maxBytes: 50);
        var buffer = new byte[40];

        await stream.ReadExactlyAsync(buffer, Cancel);
        stream.ResetLimit();
        await stream.ReadExactlyAsync(buffer, Cancel);
        await Assert.ThrowsAsync<IOException>(async () => await stream.ReadExactlyAsync(buffer, Cancel));
    }

    [Fact]
    public async Task A_visitor_without_permission_learns_nothing_about_an_address()
    {
        using var there = new Listener();
        await using var open = new RealClusterRig();
        await using var isPublic = new RealClusterRig(RealClusterLimits.Public);
        string[] addresses = [there.Address, $"127.0.0.1:{ChildNode.FreePort()}", "10.1.2.3:80", "nowhere.invalid"];

        foreach (var (clusters, visitor) in new[]
        {
            (open.Clusters, TestVisitors.Student()), (isPublic.Clusters, TestVisitors.Teacher()),
        })
        {
            var refusals = await Task.WhenAll(addresses.Select(address =>
                Assert.ThrowsAsync<LabLimitException>(() => clusters.AttachAsync(
                    new WatchRequest(WatchedProgram.GossipLab, address), visitor, Cancel))));

            Assert.Single(refusals.Select(refusal => refusal.Message).Distinct());
        }

        Assert.Equal(0, there.Connections);
    }

    /// <summary>A clock that skips each wait and records its duration.</summary>
    private sealed class SkippingTime : TimeProvider
    {
        private readonly List<TimeSpan> _waits = [];
        private long _now;

        /// <summary>Whether waits never end.</summary>
        public bool IsStill { get; init; }

        public IReadOnlyList<TimeSpan> Waits => _waits;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => _now;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _waits.Add(dueTime);
            _now += IsStill ? 0 : dueTime.Ticks;
            return System.CreateTimer(callback, state, IsStill ? Timeout.InfiniteTimeSpan : TimeSpan.Zero, period);
        }
    }
}
