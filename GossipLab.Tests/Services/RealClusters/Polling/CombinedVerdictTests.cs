using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Of two problems of a watched cluster, neither hides the other.</summary>
public sealed class CombinedVerdictTests
{
    [Fact]
    public void The_warning_about_lost_keys_hides_no_other_doubt()
    {
        var facts = new ClusterFacts { DataLosses = ["n0 has no keys"], Doubt = "n1 is out of memory." };

        var verdict = ClusterVerdict.Of([new("n0", MemberCondition.Healthy)], facts);

        Assert.Equal(VerdictKind.Unknown, verdict.Kind);
        Assert.Matches("n0 has no keys.*n1 is out of memory", verdict.Text);
    }

    [Fact]
    public void The_headline_about_two_failed_servers_says_that_the_third_has_no_leader()
    {
        var leader = new LeaderFinding(VerdictKind.Unknown, "The servers may have no leader.") { IsChecked = true };
        MemberReading[] members =
            [new("n1", MemberCondition.Healthy), new("n2", MemberCondition.Down), new("n3", MemberCondition.Down)];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts { Shortage = new(1, 3), Leaders = [leader] });

        Assert.Equal("2 of 3 members are down or cut off. The servers may have no leader.", verdict.Headline);
    }
}
