using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>The verdict on a cluster in which n0 and n1 answer, and list n2 in different ways.</summary>
public sealed class ClusterVerdictTests
{
    private static readonly PolledMember Third = Alive(2);
    private static readonly PolledMember Dead = Third with { State = MemberState.Dead };
    private static readonly PolledMember Left = Third with { State = MemberState.Left };
    private static readonly PolledMember Removed = Left with { IsRemoved = true };

    private readonly PolledCluster _cluster = new();
    private readonly WatchRecorder _recorder = new();
    private MemberAssessor _assessor;
    private PollAnswer _answer = new(null, []);
    private Instant _now;
    private bool _isGossipOnly;

    public ClusterVerdictTests() => _assessor = new MemberAssessor(_cluster);

    [Fact]
    public void Healthy_needs_a_fresh_answer_from_every_member()
    {
        Assert.Equal("Unknown: 1 of 3 members does not answer GossipLab. No answer from n2.", TextOf(Round([Third])));
        Assert.Equal("Healthy: All 3 members answer and agree.", TextOf(Round([Third], answering: Third)));

        _now += TimeSpan.FromSeconds(4);

        Assert.Equal(VerdictKind.Unknown, Read().Verdict.Kind);
    }

    [Fact]
    public void A_failure_followed_by_removal_stays_a_failure_until_the_member_returns()
    {
        Round([Third], answering: Third);

        WatchReport[] reports = [Round([Dead]), Round([Removed]), Round([])];

        Assert.All(reports, report => Assert.Equal(
            "Down: 1 of 3 members is down or cut off. The members take for failed: n2.", TextOf(report)));
        var last = Round([Third], answering: Third);
        Assert.Equal(VerdictKind.Healthy, last.Verdict.Kind);
        var failure = Assert.Single(last.History);
        Assert.Equal(("n2", EpisodeKind.Failed, TimeSpan.FromSeconds(3)),
            (failure.Member, failure.Kind, failure.To - failure.From));
    }

    [Fact]
    public void A_suspect_that_is_removed_between_two_answers_has_failed()
    {
        Round([Third with { State = MemberState.Suspect }]);

        Assert.Equal(["n2"], Round([Removed]).Verdict.Down);
    }

    [Fact]
    public void A_member_that_left_is_no_longer_expected_unless_the_operator_says_so()
    {
        Round([Third], answering: Third);

        Assert.Equal("Healthy: All 2 members answer and agree.", TextOf(Round([Left])));
        Assert.Equal([false, false, true], Round([]).Members.Select(member => member.HasLeft));
        _assessor = new MemberAssessor(_cluster) { Expected = 3 };
        Assert.Equal(
            "Down: 1 of 3 members is down or cut off. The cluster lists 1 member fewer than expected.",
            TextOf(Round([Left])));
    }

    [Fact]
    public void The_headline_counts_members_without_a_name_apart_from_those_that_it_names()
    {
        _assessor = new MemberAssessor(_cluster) { Expected = 4 };

        Assert.StartsWith(
            "Down: 1 of 4 members is down or cut off, and 1 more is missing. The members take for failed: n2.",
            TextOf(Round([Dead])));
    }

    [Fact]
    public void A_removal_before_watching_began_is_no_proof_of_a_leave_unless_the_rest_is_all_that_is_expected()
    {
        Assert.Equal("Unknown: The state of the cluster is unknown. n2 left, or failed and was removed, before "
            + "watching began; the list does not tell in which role. Look at that first. Only if the cluster is "
            + "complete as it is, give its number of members to gossiplab watch --expect.", TextOf(Round([Removed])));
        _assessor = new MemberAssessor(_cluster) { Expected = 2 };
        Assert.Equal(VerdictKind.Healthy, Round([Removed]).Verdict.Kind);
    }

    [Fact]
    public void A_member_that_only_Serf_remembers_as_failed_is_down()
    {
        _answer = _answer with { FailedNames = ["old"] };

        Assert.Equal("Down: 1 of 3 members is down or cut off. The members take for failed: old.", TextOf(Round([])));
    }

    [Fact]
    public void Servers_that_are_fewer_than_their_tags_expect_are_down()
    {
        var server = Third with { Servers = new ServerGroup("dc1", 3) };

        Assert.Equal("Down: 2 servers are missing. Servers that answer: 1 of 3. Unless Raft has removed missing "
            + "ones, that is no majority: ask for the leader. The cluster lists 2 fewer servers than its "
            + "bootstrap_expect. A server that has left counts as missing. One that was removed leaves no name in the "
            + "list: look for it in the logs. One that was started as a client counts as missing too.",
            TextOf(Round([server], answering: server)));
    }

    [Fact]
    public void A_failed_member_that_can_be_a_missing_server_is_counted_once()
    {
        var server = Third with { Servers = new ServerGroup("dc1", 3) };
        _answer = _answer with { FailedNames = ["old"] };

        Assert.Equal(
            "Down: At least 2 of 5 members are down or cut off. At least 2 servers are missing, which can be the same "
                + "fault. The members take for failed: old. Servers that answer: 1 of 3. Unless Raft has removed "
                + "missing ones, that is no majority: ask for the leader. The list does not tell the role of old. It "
                + "has fewer servers than bootstrap_expect asks for: the others can be among the failed, or no longer "
                + "be listed.",
            TextOf(Round([server], answering: server)));
    }

    [Fact]
    public void A_failed_member_that_need_not_be_the_missing_server_makes_the_count_a_lower_bound()
    {
        var server = Third with { Servers = new ServerGroup("dc1", 2) };
        _answer = _answer with { FailedNames = ["old"] };

        Assert.StartsWith("Down: At least 1 of 4 members is down or cut off. At least 1 server is missing, which",
            TextOf(Round([server], answering: server)), StringComparison.Ordinal);
    }

    [Fact]
    public void Healthy_says_that_the_leader_of_the_servers_is_not_checked()
    {
        var server = Third with { Servers = new ServerGroup("dc1", 1) };
        _isGossipOnly = true;

        Assert.EndsWith(
            "not whether the servers have a leader and can write (Raft).", TextOf(Round([server], answering: server)));
    }

    [Fact]
    public void A_member_that_answers_and_is_dead_to_others_is_disputed_also_after_they_dropped_it()
    {
        Assert.Equal(VerdictKind.Disagree, Round([Dead], answering: Third).Verdict.Kind);

        var report = Round([], answering: Third);

        Assert.Equal(("n2", 2), (Assert.Single(report.Verdict.Disputed), report.DisagreeingPairs));
    }

    [Fact]
    public void A_cluster_that_says_that_it_does_not_work_is_down()
    {
        _answer = _answer with { Outage = "No slots." };

        Assert.Equal("Down: The cluster is down. No slots.", TextOf(Round([])));
    }

    [Fact]
    public void A_member_that_does_not_answer_can_be_down_beside_one_that_is_missing()
    {
        _assessor = new MemberAssessor(_cluster) { Expected = 4 };

        Assert.StartsWith("Down: At least 1 of 4 members is down or cut off.", TextOf(Round([Third])));
    }

    [Fact]
    public void A_divided_cluster_is_down_if_all_members_answer_and_none_works()
    {
        _answer = _answer with { Outage = "No slots." };

        Assert.StartsWith("Down: The cluster is down. Its members disagree about 1 of 3.",
            TextOf(Round([Dead], answering: Third)));
        Assert.Contains("No member that answers can serve all requests.", TextOf(Round([Dead], answering: Third)));
    }

    [Fact]
    public void The_outage_of_some_members_is_not_that_of_one_that_does_not_answer()
    {
        _answer = _answer with { Outage = "No slots." };

        var report = Round([Dead, Alive(3)], answering: Third);

        Assert.Equal(VerdictKind.Disagree, report.Verdict.Kind);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(6)]
    public void A_wiped_node_of_Redis_tells_nothing_about_the_cluster(int expected)
    {
        _assessor = new MemberAssessor(_cluster) { Expected = expected };
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = "cluster_state:fail" }
            .Read($"{new string('1', 40)} :6379@16379 myself,master - 0 0 0 connected\n");
        _cluster.Add(answer.Members);
        _cluster.OnAnswered(0, answer, _now);

        Assert.Equal(
            "Unknown: The node that answers is no member of any cluster: it knows no other node and has no slots. "
                + "The state of the cluster is unknown from here. Ask another node.",
            TextOf(Read()));
    }

    [Fact]
    public void A_contact_that_the_others_have_forgotten_is_awaited_and_is_no_member()
    {
        _assessor = new MemberAssessor(_cluster) { Contact = "n2" };
        _answer = _answer with { RemovesOnlyByCommand = true, RemembersFailures = true };
        PolledMember[] both = [Alive(0), Alive(1)];
        _cluster.Add([.. both, Third]);
        _cluster.OnAnswered(0, _answer with { Members = both }, _now);
        _cluster.OnAnswered(1, _answer with { Members = both }, _now);

        Assert.True(Read().Members[2].IsPending);
        Assert.Equal(
            "Disagree: The node at the given address is no member of the cluster. Disputed: n2. "
                + "No other member lists n2.",
            TextOf(Round([], answering: Third)));
    }

    [Fact]
    public void A_failed_id_of_Redis_without_an_address_gets_the_command_that_removes_it()
    {
        _answer = _answer with { RemovesOnlyByCommand = true, RemembersFailures = true };

        Assert.DoesNotContain("FORGET", TextOf(Round([Dead])));
        Assert.EndsWith(
            "run CLUSTER FORGET with the whole id from CLUSTER NODES on every node: old.",
            TextOf(Round([Dead with { Name = "old", Address = ":0" }])));
    }

    [Fact]
    public void A_member_that_is_named_by_an_id_gets_its_address() =>
        Assert.EndsWith("take for failed: n2 (10.0.0.1:3).", TextOf(Round([Dead with { IsNamedById = true }])));

    [Fact]
    public void A_member_that_may_refuse_writes_rules_out_health()
    {
        _answer = _answer with { Doubt = "n0 could not save its data." };

        Assert.Equal("Unknown: The state of the cluster is unknown. n0 could not save its data.", TextOf(Round([])));
    }

    [Fact]
    public void A_cluster_is_not_healthy_while_replicas_have_no_link_and_these_are_named()
    {
        _answer = _answer with { IsLinkDown = true };

        Assert.Matches("^Unknown: The members agree, but a replica and its primary may have different keys. Replicas "
            + "whose link to their primary is down: n0, n1. Before .* SAVE on both.*$", TextOf(Round([])));
    }

    [Theory]
    [InlineData(MemberState.Left)]
    [InlineData(MemberState.Dead)]
    public void After_3000_names_at_one_address_the_newest_is_seen(MemberState end)
    {
        for (var run = 0; run < 3_000; run++)
        {
            var next = Third with { Name = $"run-{run}" };
            var report = Round([next, next with { Name = $"run-{run - 1}", State = end }], answering: next);

            Assert.Equal("Healthy: All 3 members answer and agree.", TextOf(report));
        }

        Assert.InRange(_cluster.Count, 4, 6);
        Assert.Equal(WatchRecorder.MaxEpisodes, Read().History.Count);
    }

    [Fact]
    public void A_running_member_takes_the_place_of_a_failed_one_if_the_list_is_full()
    {
        Round([.. Enumerable.Range(3, 1_200).Select(pod => Alive(pod) with { State = MemberState.Dead })]);

        Assert.Contains(Round([Third], answering: Third).Members, member => member is { Name: "n2", Answers: true });
        Assert.Contains("more than 1,000 members", Round([.. Enumerable.Range(3, 1_200).Select(Alive)]).Verdict.Text);
    }

    [Fact]
    public void A_dead_member_is_named_although_the_first_answers_do_not_list_it()
    {
        _cluster.Add([Alive(0), Alive(1), Dead]);
        Round([]);

        Assert.Equal(["n2"], Round([Dead]).Verdict.Down);
    }

    [Fact]
    public void Primaries_that_serve_the_same_slots_across_a_cut_are_a_split_brain()
    {
        _answer = _answer with { OwnShare = 0.5, OwnSlots = 1 };

        Assert.DoesNotContain("split brain", TextOf(Round([Third], answering: Third)));
        Assert.Contains("split brain", TextOf(Round([Dead], answering: Third)));
    }

    [Fact]
    public void A_primary_that_was_replaced_behind_a_cut_has_to_be_saved_before_the_repair()
    {
        _answer = _answer with { OwnShare = 0.5, OwnSlots = 1, Outage = "it reaches only 1 of 3 primaries" };

        Assert.Contains("A replica has taken over from a primary", TextOf(Round([Dead], answering: Third)));
    }

    [Fact]
    public void The_sides_of_a_partition_are_named()
    {
        PolledMember[] all = [.. Enumerable.Range(0, 4).Select(Alive)];
        _cluster.Add(all);
        for (var observer = 0; observer < all.Length; observer++)
        {
            var side = observer % 2;
            var view = all.Select((one, number) => number % 2 == side ? one : one with { State = MemberState.Dead });
            _cluster.OnAnswered(observer, _answer with { Members = [.. view] }, _now);
        }

        Assert.Equal("The members form 2 separate sides: n0, n2; n1, n3.", Assert.Single(Read().Verdict.Notes));
    }

    [Fact]
    public void The_headline_tells_whether_all_members_or_only_some_refuse_requests()
    {
        Round([]);
        _answer = _answer with { Outage = "No slots." };
        _cluster.OnAnswered(0, _answer with { Members = [Alive(0), Alive(1)] }, _now);

        Assert.Equal("Some members cannot serve all requests.", Read().Verdict.Headline);
        Assert.Equal("1 of 3 members is down or cut off. Requests fail.", Round([Dead]).Verdict.Headline);
    }

    [Fact]
    public void Nobody_takes_a_node_for_failed_that_all_have_forgotten()
    {
        _answer = _answer with { RemovesOnlyByCommand = true };
        Round([Dead]);

        Assert.Equal("Down: 1 of 3 members is down or cut off. If the cluster is complete without these forgotten ids, "
            + "start the watch again: n2.", TextOf(Round([])));
    }

    [Fact]
    public void Healthy_names_the_members_that_have_left_and_says_that_UDP_is_not_checked()
    {
        _isGossipOnly = true;

        Assert.Contains("left or were replaced: n2. Blocked UDP shows only in the logs",
            TextOf(Round([Left with { Servers = new ServerGroup("dc1", 0) }])));
    }

    [Fact]
    public void An_agent_that_has_left_and_returns_with_another_key_rules_out_health()
    {
        Assert.Equal(VerdictKind.Healthy, Round([Left]).Verdict.Kind);

        _cluster.OnFailed(2, new ReachProblem(ReachProblemKind.OtherKey, "other key"));

        Assert.Equal(VerdictKind.Unknown, Read().Verdict.Kind);
        Assert.Contains("At the address of n2, an agent runs whose encryption key differs.", Read().Verdict.Text);
    }

    [Fact]
    public void A_member_that_says_that_it_has_left_is_not_silent_until_the_others_know()
    {
        Round([Alive(2)], answering: Alive(2));

        Assert.Empty(Round([Alive(2)], answering: Left).Verdict.Silent);
    }

    [Fact]
    public void A_server_that_is_missing_because_it_has_left_is_named() => Assert.EndsWith(
        "unless it was replaced: n2. If you want fewer servers, lower bootstrap_expect, or give watch --expect.",
        ClusterVerdict.Of([], new ClusterFacts { MissingServers = 1, LeftServers = ["n2"] }).Text);

    [Fact]
    public void A_new_client_does_not_replace_a_failed_server()
    {
        Round([Dead with { Servers = new ServerGroup("dc1", 1) }]);

        Assert.Equal(["n2"], Round([Alive(3)], answering: Alive(3)).Verdict.Down);
    }

    [Fact]
    public void A_member_that_was_removed_after_its_failure_gets_the_way_to_clear_the_verdict()
    {
        Round([Dead]);
        _answer = _answer with { LeftNames = new HashSet<string> { "n2" } };

        Assert.Equal("Down: 1 of 3 members is down or cut off. Removed after a failure; if the cluster is complete "
            + "without them, start the watch again: n2.", TextOf(Round([])));
    }

    [Fact]
    public void A_node_that_has_forgotten_all_others_is_disputed_and_they_are_not()
    {
        Round([Third]);
        _cluster.OnAnswered(2, _answer with { Members = [Third], IsInNoCluster = true }, _now);

        Assert.Equal(["n2"], Read().Verdict.Disputed);
        Assert.Contains("as after CLUSTER RESET: n2.", Read().Verdict.Text);
    }

    [Fact]
    public void A_ping_that_waits_is_told_only_if_its_target_answers_us()
    {
        _answer = _answer with { Doubt = "Check the bus port.", DoubtedMember = "n2" };

        Assert.Empty(Round([Third]).Verdict.Notes);
        Assert.Equal(["Check the bus port."], Round([Third], answering: Third).Verdict.Notes);
    }

    [Fact]
    public void After_a_failover_the_verdict_says_that_all_slots_are_served_and_who_has_no_replica()
    {
        _answer = _answer with { OwnShare = 0.5, LacksReplica = true };

        Assert.Contains(
            "Every slot has a primary that answers. Primaries without a working replica: n0, n1. A failed node drops",
            Round([Dead]).Verdict.Text);
    }

    [Fact]
    public void Refused_writes_are_in_the_headline()
    {
        _answer = _answer with { Doubt = "n0 could not save its data.", MayRefuseWrites = true };

        Assert.Equal("A primary may refuse writes.", Round([]).Verdict.Headline);
    }

    [Fact]
    public void A_server_that_returns_as_a_client_is_named()
    {
        var server = Third with { Servers = new ServerGroup("dc1", 1) };
        Round([server], answering: server);

        Assert.Contains("No longer a server: n2.", Round([Third], answering: Third).Verdict.Notes);
    }

    [Fact]
    public void Nobody_takes_a_member_for_failed_that_was_pruned()
    {
        _answer = _answer with { RemembersFailures = true };
        Round([Dead]);

        Assert.DoesNotContain("take for failed", TextOf(Round([])));
    }

    [Fact]
    public void A_node_that_was_added_but_got_neither_slots_nor_a_primary_is_named() => Assert.Contains(
        "Primaries without slots: n2.",
        ClusterVerdict.Of([], new ClusterFacts { AreAllSlotsServed = true, Idle = ["n2"] }).Notes);

    [Fact]
    public void A_new_node_that_has_yet_to_learn_the_slots_is_no_outage()
    {
        _answer = _answer with { OwnShare = 1 };
        Round([]);
        var joining = _answer with { Outage = "No slots.", IsIdle = true, OwnShare = 0 };
        _cluster.OnAnswered(0, joining with { Members = [Alive(0), Alive(1)] }, _now);

        Assert.Equal(VerdictKind.Unknown, Read().Verdict.Kind);
    }

    private static PolledMember Alive(int number) => new($"n{number}", $"10.0.0.1:{number + 1}", MemberState.Alive, 1);

    private static string TextOf(WatchReport report) => $"{report.Verdict.Kind}: {report.Verdict.Text}";

    private WatchReport Round(PolledMember[] others, PolledMember? answering = null)
    {
        _now += TimeSpan.FromSeconds(1);
        PolledMember[] both = [Alive(0), Alive(1)];
        _cluster.Add([.. both, .. others]);
        Enumerable.Range(0, _cluster.Count).ToList()
            .ForEach(member => _cluster.OnFailed(member, ReachProblem.TimedOut));
        _cluster.OnAnswered(0, _answer with { Members = [.. both, .. others] }, _now);
        _cluster.OnAnswered(1, _answer with { Members = [.. both, .. others] }, _now);
        if (_cluster.Find(answering?.Name) is { } third)
        {
            _cluster.OnAnswered(third, _answer with { Members = [.. both, answering!] }, _now); // It was found.
        }

        return Read();
    }

    private WatchReport Read()
    {
        var (members, facts) = _assessor.Read(_now);
        facts = facts with { IsGossipOnly = _isGossipOnly };
        return _recorder.Record(members, facts, DateTimeOffset.UnixEpoch.AddSeconds(_now.Seconds));
    }
}
