using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Consul 1.7.3 removes a failed server, so only its bootstrap_expect tells that one is missing.</summary>
public sealed class ExpectedMemberTests
{
    [Theory]
    [InlineData(false, VerdictKind.Healthy)]
    [InlineData(true, VerdictKind.Unknown)]
    public void The_expected_number_accepts_fewer_servers_unless_a_client_can_make_up_for_one(
        bool isClient, VerdictKind expected)
    {
        var group = new ServerGroup("dc1", Expected: 3);
        PolledMember[] members =
        [
            new("n0", "10.0.0.1:8301", MemberState.Alive, 1) { Servers = group },
            new("n1", "10.0.0.2:8301", MemberState.Alive, 1) { Servers = isClient ? null : group },
        ];
        var cluster = new PolledCluster();
        cluster.Add(members);
        cluster.OnAnswered(0, new PollAnswer("n0", members), Instant.Zero);
        cluster.OnAnswered(1, new PollAnswer("n1", members), Instant.Zero);

        var (readings, facts) = new MemberAssessor(cluster) { Expected = 2 }.Read(Instant.Zero);

        Assert.Equal(expected, ClusterVerdict.Of(readings, facts with { IsGossipOnly = true }).Kind);
    }

    [Fact]
    public void A_minority_without_a_leader_does_not_speak_for_the_servers_that_it_no_longer_lists()
    {
        var facts = new ClusterFacts
        {
            MissingServers = 2,
            Shortage = new ServerShortage(Answering: 1, Expected: 3),
            Leaders = [new LeaderFinding(VerdictKind.Down, "The servers have no leader.") { IsChecked = true }],
        };

        var verdict = ClusterVerdict.Of([new MemberReading("n0", MemberCondition.Healthy)], facts);

        Assert.Contains("were not asked, and can have a leader behind a cut", verdict.Text);
    }
}
