using GossipLab.Core.Hosting;
using GossipLab.Core.Wire;
using GossipLab.Node.Running;
using GossipLab.Node.Settings;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Node;

/// <summary>A node with a data folder finds its cluster after a restart, also without its contacts.</summary>
[RealTime]
public sealed class RememberedMemberTests : IAsyncDisposable
{
    private readonly NodeServers _servers = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-members-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await _servers.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Nodes_that_all_left_find_each_other_and_the_newest_value_without_their_contact()
    {
        var a = await _servers.StartAsync(Settings("a"));
        var b = Settings("b") with { Join = [a.Host.Options.Address] };
        var c = Settings("c") with { Join = b.Join };
        NodeServer[] nodes = [a, await _servers.StartAsync(b), await _servers.StartAsync(c)];
        await _servers.UntilAliveAsync(3);
        await _servers.UntilCaughtUpAsync(nodes[2]);
        await LeaveAsync(nodes[0]);
        await LeaveAsync(nodes[1]);
        await nodes[2].Host.SetAsync(7, cancel: Cancel);
        await LeaveAsync(nodes[2]);

        NodeServer[] restarted = [await _servers.StartAsync(b), await _servers.StartAsync(c)];

        await _servers.UntilCaughtUpAsync(restarted[0]);
        await _servers.UntilCaughtUpAsync(restarted[1]);
        Assert.Equal(7, restarted[0].Host.Value?.Value);
    }

    [Theory]
    [InlineData("")]
    [InlineData("127.0.0.1:80")]
    [InlineData("\0\u00ff\n\n")]
    public async Task A_damaged_member_file_costs_neither_the_stored_value_nor_the_next_set(string content)
    {
        var first = await _servers.StartAsync(Settings("a"));
        await first.Host.SetAsync(7, cancel: Cancel);
        await _servers.CrashAsync(first);
        await File.WriteAllTextAsync(Path.Combine(_folder, "a", "members.txt"), content, Cancel);

        var restarted = await _servers.StartAsync(Settings("a"));

        Assert.Equal(7, restarted.Host.Value?.Value);
        Assert.Equal(SetResult.Set, (await restarted.Host.SetAsync(8, cancel: Cancel)).Result);
    }

    [Fact]
    public async Task A_first_node_waits_for_its_members_then_serves_alone_and_joins_no_other_name_at_their_address()
    {
        var time = new FakeTimeProvider(DateTimeOffset.UtcNow);
        var other = await _servers.StartAsync(NodeServers.Quick("other"));
        Directory.CreateDirectory(Path.Combine(_folder, "a"));
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "a", "members.txt"), $"{other.Host.Options.Address} b\n127.0", Cancel);
        var node = await _servers.StartAsync(Settings("a"), time: time);
        var before = await node.Host.ReportAsync(Cancel);
        using var patience = new CancellationTokenSource(Patience.Max);
        while (other.Host.Counters.RefusedFor(WireError.Misdirected) == 0)
        {
            await other.Host.ReportAsync(patience.Token);
        }

        time.Advance(NodeHostOptions.DefaultMaxCatchUp);
        var outcome = await node.Host.SetAsync(7, cancel: Cancel);

        using var ready = await _servers.Client.GetAsync(NodeServers.AddressOf(node, "/readyz"), Cancel);
        Assert.True(before.IsCatchingUp);
        Assert.Equal(SetResult.Set, outcome.Result);
        Assert.Equal("ready\n", await ready.Content.ReadAsStringAsync(Cancel));
        Assert.Single((await other.Host.ReportAsync(Cancel)).Members);
    }

    private NodeSettings Settings(string name) =>
        NodeServers.Quick(name) with { DataFolder = Path.Combine(_folder, name) };

    private async Task LeaveAsync(NodeServer node)
    {
        await node.LeaveAsync(Cancel);
        await _servers.CrashAsync(node);
    }
}
