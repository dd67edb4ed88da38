using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>
/// Clusters that were started elsewhere are found through one of their nodes and can only be watched.
/// </summary>
[RealTime]
public sealed class AttachTests : IAsyncDisposable
{
    private readonly NodeServers _servers = new();
    private readonly RealClusterRig _rig = new();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _rig.DisposeAsync();
        await _servers.DisposeAsync();
    }

    [Fact]
    public async Task All_members_are_found_through_one_and_observed()
    {
        var nodes = await StartAsync(3);

        var cluster = await _rig.AttachAsync(nodes[2].Host.Options.Address);
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 3);
        await nodes[1].Host.SetAsync(7, cancel: Cancel);
        var view = await RealClusterRig.UntilAsync(cluster, shown => shown.Informed == 3);

        Assert.Equal(["n0", "n1", "n2"], view.NodeRows.Select(node => node.Name));
        Assert.All(view.NodeRows, node => Assert.Equal(ProcessState.Running, node.Process));
        Assert.All(view.NodeRows, node => Assert.Equal(7, node.Value?.Value));
        Assert.Equal(TimeSpan.FromMilliseconds(20), cluster.Options.Interval);
    }

    [Fact]
    public async Task Watched_nodes_cannot_be_controlled()
    {
        var nodes = await StartAsync(2);
        var cluster = await _rig.AttachAsync(nodes[0].Host.Options.Address);

        Assert.Contains("only be watched", (await cluster.PostAsync(new SetValue(new NodeId(0), 9)))?.Text);
        Assert.Contains("only be watched", (await cluster.PostAsync(new KillNode(new NodeId(0))))?.Text);
        Assert.Contains("only be watched", (await cluster.PostAsync(new HealNetwork()))?.Text);

        await _rig.Clusters.StopAsync(cluster.Id);
        Assert.All(nodes, node => Assert.Equal(42, node.Host.Value?.Value));
    }

    [Fact]
    public async Task A_member_that_does_not_reply_is_shown_with_the_reason_only()
    {
        var nodes = await StartAsync(2);
        await _servers.CrashAsync(nodes[1]);

        var cluster = await _rig.AttachAsync(nodes[0].Host.Options.Address);
        var view = await RealClusterRig.UntilAsync(cluster, shown => shown.NodeRows[1].Problem is not null);

        Assert.Equal(ProcessState.Unknown, view.NodeRows[1].Process);
        Assert.Contains("connection refused", view.NodeRows[1].Problem);
        Assert.Null(view.NodeRows[1].Value);
    }

    [Fact]
    public async Task Without_the_secret_each_member_shows_that_it_is_needed()
    {
        var node = await _servers.StartAsync(NodeServers.Quick("n0") with
        {
            Secret = "sixteen letters.", Bind = System.Net.IPAddress.Loopback,
        });

        var without = await _rig.AttachAsync(node.Host.Options.Address);
        var with = await _rig.AttachAsync(node.Host.Options.Address, "sixteen letters.");

        var refused = await RealClusterRig.UntilAsync(without, view => view.NodeRows[0].Problem is not null);
        Assert.Contains("secret", refused.NodeRows[0].Problem);
        await RealClusterRig.UntilAsync(with, view => view.ObservedNodes == 1);
    }

    [Fact]
    public async Task A_clock_difference_is_not_reported_as_a_wrong_secret()
    {
        var node = await _servers.StartAsync(
            NodeServers.Quick("n0") with { Secret = "sixteen letters." }, time: new ShiftedTime(TimeSpan.FromHours(1)));

        var cluster = await _rig.AttachAsync(node.Host.Options.Address, "sixteen letters.");
        var view = await RealClusterRig.UntilAsync(cluster, shown => shown.NodeRows[0].Problem is not null);

        Assert.Contains("clock differs", view.NodeRows[0].Problem);
    }

    [Theory]
    [InlineData("", "Address: \"\" is not a host or host:port")]
    [InlineData("a b", "Address: \"a b\" is not a host or host:port")]
    [InlineData("127.0.0.1:99999", "is not a host or host:port")]
    [InlineData("no-such-host.invalid", "the host name is unknown (DNS)")]
    [InlineData("127.0.0.1:{free}", "no program listens on this port")]
    public async Task An_unreachable_address_has_a_reason(string address, string error)
    {
        var port = FormattableString.Invariant($"{ChildNode.FreePort()}");

        var thrown = await Assert.ThrowsAsync<LabLimitException>(() => _rig.AttachAsync(
            address.Replace("{free}", port, StringComparison.Ordinal)));

        Assert.Contains(error, thrown.Message);
    }

    private async Task<GossipLab.Node.Running.NodeServer[]> StartAsync(int count)
    {
        var nodes = new List<GossipLab.Node.Running.NodeServer>();
        for (var index = 0; index < count; index++)
        {
            nodes.Add(await _servers.StartAsync(NodeServers.Quick($"n{index}") with
            {
                Join = index == 0 ? [] : [nodes[0].Host.Options.Address],
            }));
        }

        await _servers.UntilAliveAsync(count);
        return [.. nodes];
    }
}
