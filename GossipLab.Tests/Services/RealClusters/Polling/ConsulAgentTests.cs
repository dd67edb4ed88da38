using GossipLab.Labs.Clusters;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Real Consul agents are watched like those of Serf, on which they are built.</summary>
[RealTime]
public sealed class ConsulAgentTests
{
    private const string Key = "AAECAwQFBgcICQoLDA0ODw==";

    [Fact]
    public async Task A_crash_is_seen_as_the_agents_see_it()
    {
        using var agents = await SerfAgents.StartConsulAsync(3, $"-encrypt={Key}",
            "-hcl=gossip_lan { probe_interval = \"200ms\", probe_timeout = \"100ms\", suspicion_mult = 2 }");
        await using var watch = new PollRig(PollRig.Memberlist("", Key));
        await watch.FindAsync(agents.AddressOf(0));
        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Alive, "n2", "n0", "n1", "n2"));

        agents.Kill(2);
        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Dead, "n2", "n0", "n1"));

        Assert.Equal("Consul", watch.Program);
        Assert.Equal("1.7.3", watch.Cluster.Member(0).Version);
        Assert.Contains("failed", await agents.ListMembersAsync(0), StringComparison.Ordinal);
    }
}
