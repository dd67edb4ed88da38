using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Clusters of other programs appear on the screen for real clusters.</summary>
[RealTime]
public sealed class PolledSourceTests : IAsyncDisposable
{
    private readonly RealClusterRig _rig = new();

    public ValueTask DisposeAsync() => _rig.DisposeAsync();

    [Fact]
    public async Task The_screen_shows_what_each_Serf_agent_believes()
    {
        using var agents = await SerfAgents.StartAsync(3, "-profile=local");

        var cluster = await _rig.AttachAsync(new WatchRequest(WatchedProgram.Memberlist, agents.AddressOf(1)));
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 3);
        agents.Kill(2);

        // On a busy machine, the others can take it for dead before it was asked again.
        var shown = await RealClusterRig.UntilAsync(
            cluster, view => view.NodeRows[2] is { BelievingDead: 2, Problem: not null });

        Assert.Equal("Serf", cluster.Options.Watched?.Program);
        Assert.Equal(("n2", agents.AddressOf(2)), (shown.NodeRows[2].Name, shown.NodeRows[2].Address));
        Assert.Contains("no program listens", shown.NodeRows[2].Problem);
        Assert.False(shown.Capabilities.CanControl);
        var beliefs = await cluster.ReadBeliefsAsync();
        Assert.Equal(ObservedBelief.Dead, beliefs.Belief(0, 2));
        Assert.Equal(ObservedBelief.Unknown, beliefs.Belief(2, 0));
    }

    [Fact]
    public async Task An_agent_that_joins_later_is_added()
    {
        using var agents = await SerfAgents.StartAsync(2, "-profile=local");
        var cluster = await _rig.AttachAsync(new WatchRequest(WatchedProgram.Memberlist, agents.AddressOf(0)));
        await RealClusterRig.UntilAsync(cluster, view => view.ObservedNodes == 2);

        await agents.AddAsync("-profile=local");

        await RealClusterRig.UntilAsync(cluster, view => view.Nodes == 3 && view.ObservedNodes == 3);
    }

    [Theory]
    [InlineData(false, "a b", "", "Address: \"a b\" is not a host or host:port")]
    [InlineData(false, "127.0.0.1", "my key", "Key: must be 16, 24 or 32 bytes in Base64")]
    [InlineData(false, "10.1.2.3", "", "10.1.2.3:7946: this server may not connect")]
    [InlineData(true, "10.1.2.3", "", "10.1.2.3:6379: this server may not connect")]
    public async Task A_cluster_that_cannot_be_watched_has_a_reason(
        bool isRedis, string address, string secret, string reason)
    {
        var program = isRedis ? WatchedProgram.Redis : WatchedProgram.Memberlist;

        var refusal = await Assert.ThrowsAsync<LabLimitException>(
            () => _rig.AttachAsync(new WatchRequest(program, address) { Secret = secret }));

        Assert.StartsWith(reason, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_closed_connection_suggests_a_missing_label()
    {
        using var listener = new Listener();

        var answers = new[]
        {
            await PollRig.Memberlist().AskAsync(listener.Address, TestContext.Current.CancellationToken),
            await PollRig.Memberlist("lab").AskAsync(listener.Address, TestContext.Current.CancellationToken),
        };

        Assert.Contains("the cluster needs a label", answers[0].Problem?.Text);
        Assert.Contains("the label is wrong", answers[1].Problem?.Text);
    }
}
