using System.Net;
using GossipLab.Core.Hosting;
using GossipLab.Node.Running;
using GossipLab.Node.Settings;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>Nodes compare their lists of voters.</summary>
[RealTime]
public sealed class VoterListTests : IAsyncDisposable
{
    private readonly NodeServers _servers = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _servers.DisposeAsync();

    [Theory]
    [InlineData("a,b,c", "a,b,c")]
    [InlineData("a", "a")]
    [InlineData("", "none")]
    public async Task A_node_refuses_sets_and_names_the_member_that_has_other_voters(string voters, string shown)
    {
        var (a, _) = await StartTwoAsync(voters, votersOfB: "a,b,d");

        using var set = await _servers.Client.GetAsync(NodeServers.AddressOf(a, "/set/7"), Cancel);

        using var ready = await _servers.Client.GetAsync(NodeServers.AddressOf(a, "/readyz"), Cancel);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, set.StatusCode);
        Assert.Equal(42, a.Host.Value?.Value);
        Assert.Contains($"these members have other --voters than this node ({shown}): b.",
            await ready.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a,b,c", "c,b,a")]
    [InlineData("a", "")]
    public async Task A_member_that_announces_another_order_or_no_voters_stops_no_set(string voters, string votersOfB)
    {
        var (a, _) = await StartTwoAsync(voters, votersOfB);

        await _servers.UntilAsync(async () => (await a.Host.SetAsync(7, cancel: Cancel)).Result == SetResult.Set);

        Assert.Empty((await a.Host.ReportAsync(Cancel)).MembersWithOtherVoters);
    }

    [Fact]
    public async Task A_node_accepts_sets_again_when_the_member_with_other_voters_has_left()
    {
        var (a, b) = await StartTwoAsync("a", votersOfB: "a,b");
        var before = await a.Host.SetAsync(7, cancel: Cancel);

        await b.LeaveAsync(Cancel);

        await _servers.UntilAsync(async () => (await a.Host.SetAsync(7, cancel: Cancel)).Result == SetResult.Set);
        Assert.Equal(SetResult.OtherVoters, before.Result);
    }

    private static NodeSettings Settings(string name, string voters) =>
        NodeServers.Quick(name) with { Voters = voters.Split(',', StringSplitOptions.RemoveEmptyEntries) };

    private async Task<(NodeServer A, NodeServer B)> StartTwoAsync(string votersOfA, string votersOfB)
    {
        var a = await _servers.StartAsync(Settings("a", votersOfA));
        var b = await _servers.StartAsync(Settings("b", votersOfB) with { Join = [a.Host.Options.Address] });
        await _servers.UntilAliveAsync(2);
        return (a, b);
    }
}
