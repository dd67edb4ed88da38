using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>The logs of real Serf agents, read over their RPC interface.</summary>
[RealTime]
public sealed class AgentLogTests : IAsyncDisposable
{
    private const string Key = "only for tests";

    private readonly RealClusterRig _rig = new();
    private readonly string _file = Path.GetTempFileName() + ".json";

    public async ValueTask DisposeAsync()
    {
        await _rig.DisposeAsync();
        File.Delete(_file);
    }

    [Fact]
    public async Task Log_lines_of_agents_name_the_accuser_of_a_dead_member()
    {
        await File.WriteAllTextAsync(_file, $$"""{"rpc_auth": "{{Key}}"}""", TestContext.Current.CancellationToken);
        using var agents = await SerfAgents.StartAsync(3, "-profile=local", $"-config-file={_file}");
        var request = new WatchRequest(WatchedProgram.Memberlist, agents.AddressOf(0));

        var refused = await _rig.AttachAsync(Asking(request, agents.ApiOf(0), "wrong"));
        var cluster = await _rig.AttachAsync(Asking(request, $"{agents.ApiOf(0)}, {agents.ApiOf(1)}", Key));
        await RealClusterRig.UntilAsync(
            cluster, view => view.ObservedNodes == 3 && view.AgentLogs.Count(log => log.Value.Agent is not null) == 2);
        agents.Kill(2);
        await RealClusterRig.UntilAsync(cluster, view => view.Problems is [{ Belief: ObservedBelief.Dead } death]
            && death.Lines.Any(line => line.Contains("Suspect n2 has failed, no acks received")));

        Assert.Equal("the RPC key is wrong", refused.View.AgentLogs[agents.ApiOf(0)].Problem);
    }

    [Theory]
    [InlineData("a b:c", "Agent logs: \"b:c\" is not a host:port")]
    public async Task An_invalid_address_is_named(string addresses, string reason)
    {
        // With the profile "local", Serf closes a connection after 1 s, which a busy machine can exceed.
        using var agents = await SerfAgents.StartAsync(1);

        var refusal = await Assert.ThrowsAsync<LabLimitException>(() => _rig.AttachAsync(
            Asking(new WatchRequest(WatchedProgram.Memberlist, agents.AddressOf(0)), addresses, "")));

        Assert.StartsWith(reason, refusal.Message, StringComparison.Ordinal);
    }

    private static WatchRequest Asking(WatchRequest request, string agents, string key) =>
        new(request.Program, request.Address) { AgentAddresses = agents, AgentKey = key };
}
