using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Verdicts on partial views and partial outages. Seen with Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class VerdictNoteTests
{
    private static readonly MemberReading Answering = new("n4", MemberCondition.Healthy);

    [Fact]
    public void A_missing_server_can_be_among_the_names_that_Serf_remembers_as_left() => Assert.Contains(
        "have left or were removed after a failure: n1, n5.",
        ClusterVerdict.Of([Answering], new ClusterFacts { MissingServers = 1, Left = ["n5", "n1"] }).Text);

    [Fact]
    public void A_node_that_replies_with_an_error_is_not_said_to_give_no_answer()
    {
        var busy = new MemberReading("n2", MemberCondition.Silent) { Problem = ReachProblemKind.ErrorReply };

        var verdict = ClusterVerdict.Of([Answering, busy], new ClusterFacts());

        Assert.Equal("1 of 2 members replies to GossipLab with an error. Only an error from n2.", verdict.Summary);
    }

    // n1 ran with the node id of n3, which was the leader and healthy.
    [Fact]
    public void A_member_that_lacks_another_in_its_list_is_named_beside_the_disputed_one()
    {
        var copy = Answering with { Name = "n1", LacksOthers = true };
        var original = new MemberReading("n3", MemberCondition.Disputed) { Doubters = 1 };

        var verdict = ClusterVerdict.Of([copy, original, Answering], new ClusterFacts { HasServers = true });

        Assert.Contains("Not all members are listed by n1.", verdict.Text);
    }

    [Fact]
    public void A_server_in_a_wrong_datacenter_is_not_counted_again_as_a_missing_one()
    {
        var doubted = new MemberReading("n1", MemberCondition.Disputed) { Doubters = 1, Zone = "dc1" };
        var stray = Answering with { DoubtsAllOthers = true, Zone = "dc2" };

        var verdict = ClusterVerdict.Of(
            [doubted, doubted with { Name = "n2" }, stray], new ClusterFacts { HasServers = true, MissingServers = 1 });

        Assert.Equal(3, verdict.Expected);
    }

    [Fact]
    public void The_only_member_that_answers_may_be_the_one_that_is_cut_off()
    {
        var failed = new MemberReading("n2", MemberCondition.Down) { HasFailed = true };

        var verdict = ClusterVerdict.Of([Answering, failed, failed with { Name = "n3" }], new ClusterFacts());

        Assert.Contains("Only n4 answers, and may itself be cut off", verdict.Text);
    }

    // A restarted primary without a replica serves, while all others still flag it and refuse commands.
    [Fact]
    public void A_cluster_is_down_while_most_members_refuse_requests()
    {
        MemberReading[] members = [Answering, Answering with { Name = "n5" }, new("n1", MemberCondition.Disputed)];

        var verdict = ClusterVerdict.Of(members, new ClusterFacts { Outage = "No slots.", Refusing = 2 });

        Assert.Equal((VerdictKind.Down, "2 of 3 members refuse requests. They disagree about 1."),
            (verdict.Kind, verdict.Headline));
    }

    // Redis keeps the state "ok" if the old id of a wiped primary is noaddr.
    [Fact]
    public void Members_that_serve_the_other_slots_are_not_all_down() => Assert.Equal("A part of the cluster is down.",
        ClusterVerdict.Of([Answering], new ClusterFacts { Outage = "No slots.", IsOutageUnanimous = true }).Headline);

    // Two of six nodes are cut off, and the other four serve all slots.
    [Fact]
    public void A_minority_that_refuses_requests_does_not_show_that_the_cluster_is_down()
    {
        var silent = Enumerable.Range(0, 4).Select(index => new MemberReading($"n{index}", MemberCondition.Silent));
        var facts = new ClusterFacts { Outage = "No majority.", IsOutageUnanimous = true, Refusing = 2 };

        var verdict = ClusterVerdict.Of([Answering, Answering with { Name = "n5" }, .. silent], facts);

        Assert.Equal("The members that answer cannot serve all requests.", verdict.Headline);
        Assert.Contains("The others can work behind a cut", verdict.Text);
    }

    [Fact]
    public void A_failed_node_gets_the_advice_to_save_its_data_before_the_repair()
    {
        MemberReading[] members = [Answering, new("n1", MemberCondition.Down)];
        var replaced = new ClusterFacts { AreAllSlotsServed = true, Unprotected = ["n4"] };

        Assert.Contains("also if its primary has fewer or none", ClusterVerdict.Of(members, replaced).Text);
        Assert.Contains("Save the primary too", ClusterVerdict.Of(members, replaced).Text);
        Assert.Contains("copy the data files", ClusterVerdict.Of(members, new() { Outage = "No slots." }).Text);
    }

    [Fact]
    public void A_node_that_refuses_connections_gets_no_advice_on_a_cut()
    {
        MemberReading[] members = [Answering, new("n1", MemberCondition.Down) { Refusal = "no program listens" }];

        var text = ClusterVerdict.Of(members, new ClusterFacts { AreAllSlotsServed = true }).Text;

        Assert.Contains("copy its files", text);
        Assert.DoesNotContain("behind a cut", text);
    }

    // After --cluster fix, the other primaries have their replicas, and only the failed nodes have the old keys.
    [Fact]
    public void The_files_of_a_failed_node_are_to_be_copied_also_if_each_primary_has_a_replica()
    {
        var failed = new MemberReading("n2", MemberCondition.Down) { HasFailed = true };

        var verdict = ClusterVerdict.Of([Answering, failed], new ClusterFacts { AreAllSlotsServed = true });

        Assert.Contains("first copy its files", verdict.Text);
    }

    [Fact]
    public void A_replica_that_is_cut_off_is_saved_before_the_repair()
    {
        var replica = new MemberReading("n5", MemberCondition.Disputed) { HasFailed = true };
        var facts = new ClusterFacts { SlotShare = 1, Outage = "n5 reaches only 0 of 3 primaries.", Refusing = 1 };

        Assert.Contains("then run SAVE there", ClusterVerdict.Of([Answering, replica], facts).Text);
    }

    [Fact]
    public void The_data_is_to_be_saved_as_soon_as_a_primary_does_not_answer()
    {
        var primary = new MemberReading("n1", MemberCondition.Silent);

        var verdict = ClusterVerdict.Of([Answering, primary], new ClusterFacts { SlotShare = 0.5 });

        Assert.Contains("copy the data files of its shard", verdict.Text);
    }
}
