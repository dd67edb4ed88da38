using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Beside silent or disputed members, the number of those that are down is a lower bound.</summary>
public sealed class DownCountTests
{
    [Theory]
    [InlineData(false, "")]
    [InlineData(true, " Requests fail.")]
    public void A_silent_member_makes_the_count_of_failed_ones_a_lower_bound(bool isOutage, string effect)
    {
        MemberReading[] members =
            [new("n0", MemberCondition.Healthy), new("n1", MemberCondition.Silent), new("n2", MemberCondition.Down)];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts { IsOutageUnanimous = isOutage });

        Assert.Equal($"At least 1 of 3 members is down or cut off.{effect}", verdict.Headline);
    }

    [Fact]
    public void Clients_without_a_server_that_answers_are_told_that_writes_fail()
    {
        MemberReading[] members = [new("n0", MemberCondition.Healthy), new("n1", MemberCondition.Down)];
        var facts = new ClusterFacts { Failed = ["n2"], Shortage = new ServerShortage(0, 2) };

        var verdict = ClusterVerdict.Of(members, facts);

        Assert.Equal("Servers that answer: 0 of 2. Without a server, writes fail.", Assert.Single(verdict.Notes));
    }

    // Seen with Consul 1.7.3: n2 was started as a client, and n1 was killed.
    [Fact]
    public void A_missing_server_is_no_further_member_as_it_can_run_as_a_client()
    {
        MemberReading[] members =
            [new("n0", MemberCondition.Healthy), new("n1", MemberCondition.Down), new("n2", MemberCondition.Healthy)];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts { MissingServers = 1 });

        Assert.Equal("1 of 3 members is down or cut off. Besides, 1 server is missing.", verdict.Headline);
    }

    [Fact]
    public void A_member_that_all_doubt_is_told_from_those_that_only_it_doubts()
    {
        MemberReading[] members =
        [
            new("n0", MemberCondition.Disputed) { Doubters = 1 }, new("n1", MemberCondition.Disputed) { Doubters = 1 },
            new("n2", MemberCondition.Disputed) { Doubters = 2 }, new("n3", MemberCondition.Down),
        ];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts());

        Assert.Equal("At least 1 of 4 members is down or cut off.", verdict.Headline);
        Assert.StartsWith("Only n2 is doubted by all others that answer", Assert.Single(verdict.Notes));
    }

    [Fact]
    public void Such_a_member_is_told_to_be_of_another_datacenter()
    {
        var member = new MemberReading("n0", MemberCondition.Disputed) { Doubters = 1, Zone = "dc1" };
        var stranger = member with { Name = "n2", Doubters = 2, Zone = "dc2" };

        var verdict = ClusterVerdict.Of([member, member with { Name = "n1" }, stranger], new ClusterFacts());

        Assert.Contains("It announces dc2 as its datacenter or zone, and they dc1.", verdict.Text);
    }

    // Seen with Consul 1.7.3, after the restart of one server with -datacenter dc2.
    [Fact]
    public void A_server_with_a_wrong_datacenter_is_no_datacenter_that_lacks_servers()
    {
        var cluster = new PolledCluster();
        PolledMember[] home = [ServerOf(0, "dc1"), ServerOf(1, "dc1")];
        var stray = ServerOf(2, "dc2");
        cluster.Add([.. home, stray]);
        cluster.OnAnswered(0, new PollAnswer(null, home), default);
        cluster.OnAnswered(1, new PollAnswer(null, home), default);
        cluster.OnAnswered(2, new PollAnswer(null, [stray]), default);

        var (members, facts) = new MemberAssessor(cluster).Read(default);

        Assert.Matches(
            "^1 server is missing.*announces dc2.*Servers that answer: 2 of 3", ClusterVerdict.Of(members, facts).Text);
    }

    // After a quick restart, the others still list it as alive.
    [Fact]
    public void Nor_is_one_that_the_others_have_not_missed()
    {
        var member = new MemberReading("n0", MemberCondition.Disputed) { Doubters = 1, Zone = "dc1" };
        var stray = new MemberReading("n2", MemberCondition.Healthy) { Zone = "dc2", DoubtsAllOthers = true };
        MemberReading[] members = [member, member with { Name = "n1" }, stray];

        Assert.Equal([0, 1], LoneMembers.WithoutStray(members).Select(one => one.Index));
        Assert.Contains(
            "Only n2 doubts the others. It announces dc2", ClusterVerdict.Of(members, new ClusterFacts()).Text);
    }

    [Fact]
    public void The_only_member_that_doubts_the_others_is_named()
    {
        PolledMember[] all = [ServerOf(0, "dc1"), ServerOf(1, "dc1"), ServerOf(2, "dc1")];

        Assert.Contains("Only n2 doubts the others. Look", VerdictOn(all, all, [all[2]]));
    }

    [Fact]
    public void A_third_member_is_not_blamed_for_two_that_doubt_each_other()
    {
        PolledMember[] all = [ServerOf(0, "dc1"), ServerOf(1, "dc1"), ServerOf(2, "dc1")];
        PolledMember[] first = [all[0], all[1] with { State = MemberState.Suspect }, all[2]];
        PolledMember[] second = [all[0] with { State = MemberState.Suspect }, all[1], all[2]];

        var text = VerdictOn(first, second, all);

        Assert.Contains("Disputed: n0, n1", text);
        Assert.DoesNotContain("Only n2", text);
    }

    private static string VerdictOn(params PolledMember[][] lists)
    {
        var cluster = new PolledCluster();
        cluster.Add(lists[0]);
        foreach (var (number, list) in lists.Index())
        {
            cluster.OnAnswered(number, new PollAnswer(null, list), default);
        }

        var (members, facts) = new MemberAssessor(cluster).Read(default);
        return ClusterVerdict.Of(members, facts).Text;
    }

    private static PolledMember ServerOf(int number, string zone) =>
        new($"n{number}", $"10.0.0.1:{number + 1}", MemberState.Alive, 1) { Zone = zone, Servers = new(zone, 3) };
}
