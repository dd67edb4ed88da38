using GossipLab.Benchmarks.RealNodes;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Real Consul agents are watched like those of Serf, on which they are built.</summary>
[RealTime]
public sealed class ConsulAgentTests
{
    private const string Key = "AAECAwQFBgcICQoLDA0ODw==";

    [Fact]
    public async Task A_crash_and_the_leader_are_seen_as_the_agents_see_them()
    {
        string[] options = [$"-encrypt={Key}", "-hcl=performance { raft_multiplier = 1 }",
            "-hcl=gossip_lan { probe_interval = \"200ms\", probe_timeout = \"100ms\", suspicion_mult = 2 }"];
        using var agents = await SerfAgents.StartConsulAsync(1, options);
        await using var watch = new PollRig(PollRig.Memberlist("", Key));
        await watch.FindAsync(agents.AddressOf(0));
        await watch.UntilAsync(() =>
            watch.Verdict.Headline == "Those that answer list no server, so their writes fail.");
        foreach (var port in ChildNode.Ports.Reserve(2))
        {
            await agents.AddAsync(
                [.. options, "-server", "-bootstrap-expect=2", $"-server-port={port}", "-serf-wan-port=-1"]);
        }

        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Alive, "n2", "n0", "n1", "n2"));
        await watch.UntilAsync(() => watch.Verdict is { Kind: VerdictKind.Healthy, Notes: [var note, ..] }
            && note.StartsWith("The leader is n", StringComparison.Ordinal));

        agents.Kill(2);
        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Dead, "n2", "n0", "n1"));
        await watch.UntilAsync(() => watch.Verdict.Notes.Contains("There is no leader according to n1."));

        Assert.Equal("Consul", watch.Program);
        Assert.Equal("1.7.3", watch.Cluster.Member(0).Version);
        Assert.Contains("failed", await agents.ListMembersAsync(0), StringComparison.Ordinal);
    }
}
