using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>What a verdict must say beside the members that it names.</summary>
public sealed class VerdictHintTests
{
    // Seen with Consul 1.7.3: n1 was restarted without -server, and the client n5 was removed with force-leave.
    [Fact]
    public void A_member_that_has_left_is_not_the_only_explanation_of_a_missing_server()
    {
        MemberReading[] members = [new("n1", MemberCondition.Healthy), new("n2", MemberCondition.Healthy)];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts { MissingServers = 1, Left = ["n5"] });

        Assert.Contains("One that was started as a client counts as missing too.", verdict.Text);
    }

    // Of two primaries, one is gone and the other has just woken up. No majority has flagged either.
    [Fact]
    public void A_dispute_does_not_hide_that_most_members_refuse_requests()
    {
        MemberReading[] members =
        [
            new("n1", MemberCondition.Silent), new("n2", MemberCondition.Disputed),
            .. Enumerable.Range(3, 4).Select(number => new MemberReading($"n{number}", MemberCondition.Healthy)),
        ];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts { Outage = "n3 cannot serve.", Refusing = 4 });

        Assert.Equal("The members disagree about 1 of 6 members. Most members refuse requests.", verdict.Headline);
    }

    [Fact]
    public void A_verdict_tells_what_fails_before_it_tells_how_to_save_the_data()
    {
        MemberReading[] members = [new("n1", MemberCondition.Down), new("n2", MemberCondition.Healthy)];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts { Outage = "n2 cannot serve.", Unlinked = ["n2"] });

        Assert.Equal("n2 cannot serve.", verdict.Notes[0]);
        Assert.StartsWith("Before you start a node", verdict.Notes[^2]);
        Assert.StartsWith("If no replica takes over", verdict.Notes[^1]);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void A_link_is_named_only_if_its_two_ends_miss_each_other(int secondDoubter, bool isNamed)
    {
        var cluster = new PolledCluster();
        PolledMember[] all =
            [.. Enumerable.Range(0, 4).Select(one => new PolledMember($"n{one}", $"h{one}:1", MemberState.Alive, 0))];
        cluster.Add(all);
        for (var observer = 0; observer < all.Length; observer++)
        {
            var view = all.ToArray();
            if (observer == 0 || observer == secondDoubter)
            {
                var missed = observer == 0 ? 1 : 0;
                view[missed] = view[missed] with { State = MemberState.Suspect };
            }

            cluster.OnAnswered(observer, new PollAnswer(null, view), default);
        }

        var (members, facts) = new MemberAssessor(cluster).Read(default);

        Assert.Equal(isNamed, ClusterVerdict.Of(members, facts).Text.Contains("n0 and n1 miss each other"));
    }
}
