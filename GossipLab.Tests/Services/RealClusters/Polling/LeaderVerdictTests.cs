using System.Net;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>The verdict on the servers n0 to n2, which believe each other alive.</summary>
public sealed class LeaderVerdictTests
{
    private const string Hint = "To check only the membership, use --gossip-only. In the dashboard, choose \"Check "
        + "only the gossip\" below \"Agent logs and settings\" when you start watching.";

    private static readonly LeaderAnswer None = new();
    private static readonly LeaderAnswer Blocked = new() { Problem = "blocked" };
    private static readonly LeaderAnswer Rejected = new() { Problem = "TLS", IsRejected = true };

    private readonly PolledMember[] _members = [Server(0), Server(1), Server(2)];
    private readonly PolledCluster _cluster = new();
    private readonly Servers _servers = new();
    private readonly LeaderPoller _poller;
    private readonly MemberAssessor _assessor;
    private Instant _now;
    private bool _needsServers;

    public LeaderVerdictTests()
    {
        _poller = new LeaderPoller(_servers, _cluster);
        _assessor = new MemberAssessor(_cluster);
    }

    [Fact]
    public void Healthy_names_the_leader() => Assert.Equal(
        "Healthy: All 3 members answer and agree. Writes and stored keys were not checked. The leader is n1 "
        + "according to n0, n1, n2. "
        + "Blocked UDP shows only in the logs, since members then probe over TCP. No write is tried, so a full disk or "
        + "a firewall between members can go unnoticed.",
        Lasting(Names(1), Names(1) with { NonVoters = [] }, Names(1)));

    // With Consul 1.7.3, the stop of the next server in this time has cost the quorum.
    [Fact]
    public void A_server_that_is_back_without_its_vote_rules_out_health() => Assert.Equal(
        "Unknown: Not all servers have a vote. Stop no other server until they do. The leader is n1 according to n0, "
        + "n1, n2. Without a vote: n2.", Lasting(Names(1), Names(1) with { NonVoters = [RpcOf(2)] }, Names(1)));

    [Fact]
    public void A_peer_that_the_leader_has_not_named_yet_has_no_known_vote() => Assert.StartsWith(
        "Unknown: The Raft peers are changing.",
        Lasting(Names(1), Names(1) with { Peers = [RpcOf(0), RpcOf(1)], NonVoters = [] }, Names(1)));

    // Seen with Consul 1.7.3 after a start in bootstrap mode without data. It became a second leader behind a cut.
    [Fact]
    public void A_follower_that_lists_only_itself_as_a_peer_rules_out_health() => Assert.StartsWith(
        "Disagree: The servers list different Raft peers. The leader is n1 according to n0, n1, n2. Listing only "
        + "itself as a Raft peer: n2.", Lasting(Names(1), Names(1), Names(1) with { Peers = [RpcOf(2)] }));

    [Fact]
    public void Healthy_says_so_if_the_leader_does_not_tell_the_voters() =>
        Assert.Contains("Votes were not checked", Lasting(Names(1), Names(1), Names(1)));

    [Fact]
    public void Servers_without_a_leader_are_down_although_gossip_is_healthy() => Assert.Equal(
        "Down: The servers have no leader. Writes fail. There is no leader according to n0, n1, n2.",
        Lasting(None, None, None));

    [Fact]
    public void The_report_has_the_role_of_each_server()
    {
        After(5, None, Names(1), Names(1));
        var (members, facts) = _assessor.Read(_now);
        facts = facts with { Leaders = _poller.Read(members, _now) };

        var report = new WatchRecorder().Record(members, facts, DateTimeOffset.UnixEpoch);

        Assert.Equal(["server, has no leader", "leader", "server"], members.Select(one => report.Roles[one.Name]));
    }

    [Fact]
    public void A_server_without_a_leader_is_named() => Assert.Equal(
        "Disagree: Not all servers have a leader. There is no leader according to n0. The leader is n1 according to "
        + "n1, n2.", Lasting(None, Names(1), Names(1)));

    [Fact]
    public void Different_leaders_are_named() => Assert.Equal(
        "Disagree: The servers name different leaders. The leader is n0 according to n0. The leader is n1 according "
        + "to n1, n2.", Lasting(Names(0), Names(1), Names(1)));

    [Fact]
    public void Each_quick_election_is_unknown_and_a_single_check_waits_for_it()
    {
        for (var leader = 0; leader < 2; leader++)
        {
            var electing = After(3, None, None, None);
            var elected = After(1, Names(leader), Names(leader), Names(leader));

            Assert.Equal((VerdictKind.Unknown, true), (electing.Kind, electing.IsLeaderPending));
            Assert.Equal((VerdictKind.Healthy, false), (elected.Kind, elected.IsLeaderPending));
        }
    }

    [Fact]
    public void A_log_that_stands_still_beside_a_dead_peer_can_stop_the_writes()
    {
        _members[2] = _members[2] with { State = MemberState.Dead };

        Assert.Contains("too few store entries, and writes fail", Lasting(Stored(13), Stored(11), null));
    }

    // Consul 1.7.3 with full disks at both followers: the leader stays, and each write times out.
    [Fact]
    public void A_majority_whose_logs_stand_still_is_down_and_a_single_check_waits_for_that()
    {
        var first = After(1, Stored(13), Stored(11), Stored(11));

        Assert.Equal((VerdictKind.Unknown, true), (first.Kind, first.IsLeaderPending));
        Assert.Equal("Down: Too few servers store new Raft entries. Writes fail. The leader is n0 according to n0, n1, "
            + "n2. The Raft log of n1, n2 stays behind that of the leader, and does not grow. Check the free disk "
            + "space there, and the network from the leader. Which servers have a vote was not checked.",
            Lasting(Stored(13), Stored(11), Stored(11)));
        Assert.Equal(VerdictKind.Healthy, After(1, Stored(14), Stored(14), Stored(14)).Kind);
    }

    // Consul 1.7.3 after a recovery with peers.json: the old servers were back without a vote, and writes worked.
    [Fact]
    public void Stalled_servers_without_a_vote_are_no_outage() => Assert.StartsWith(
        "Unknown: Not all servers store new Raft entries.",
        Lasting(Stored(13) with { NonVoters = [RpcOf(1), RpcOf(2)] }, Stored(11), Stored(11)));

    // Consul 1.7.3, after a start of all servers with empty data folders.
    [Fact]
    public void A_log_that_goes_back_is_a_loss_of_data_for_ten_minutes()
    {
        After(2, Stored(31), Stored(31), Stored(31));
        After(5, None, None, None);

        Assert.StartsWith("Unknown: The servers have a leader, but have lost data. The Raft log went back from entry "
            + "31 to 14,", Lasting(Stored(14), Stored(14), Stored(14)));
        Assert.Equal(VerdictKind.Unknown, After(590, Stored(40), Stored(40), Stored(40)).Kind);
        Assert.Equal(VerdictKind.Healthy, After(10, Stored(40), Stored(40), Stored(40)).Kind);
    }

    [Fact]
    public void Entries_that_only_an_old_leader_had_are_no_loss()
    {
        After(2, Stored(40), Stored(31), Stored(31));

        var next = Names(1) with { LastIndex = 33 };
        Assert.Equal(VerdictKind.Healthy, After(5, next, next, next).Kind);
    }

    [Fact]
    public void One_server_that_returns_empty_is_no_loss()
    {
        After(2, Stored(31), Stored(31), Stored(31));

        Assert.DoesNotContain("went back", Lasting(Stored(31), Stored(0), Stored(31)));
    }

    [Fact]
    public void Stalled_servers_beyond_the_expected_number_may_have_no_vote()
    {
        for (var number = 0; number < _members.Length; number++)
        {
            _members[number] = Server(number) with { Servers = new ServerGroup("dc1", 1) };
        }

        Assert.StartsWith("Unknown: Many servers store no new Raft entries. Writes fail if these have a vote.",
            Lasting(Stored(13), Stored(11), Stored(11)));
    }

    [Theory]
    [InlineData(13, 11)]
    [InlineData(0, 0)]
    public void One_stalled_log_or_those_of_new_servers_prove_no_outage(long second, long third) => Assert.StartsWith(
        "Unknown: Not all servers store new Raft entries.", Lasting(Stored(13), Stored(second), Stored(third)));

    [Fact]
    public void Followers_that_are_always_behind_a_busy_leader_are_healthy()
    {
        After(1, Stored(15), Stored(10), Stored(10));

        for (var index = 20; index < 200; index += 10)
        {
            var verdict = After(2, Stored(index + 5), Stored(index), Stored(index));

            Assert.Equal((VerdictKind.Healthy, false), (verdict.Kind, verdict.IsLeaderPending));
        }
    }

    // Consul 1.7.3 with full disks at all servers: each leader steps down at its first failed write.
    [Fact]
    public void Leaders_that_keep_stepping_down_rule_out_health_for_two_minutes()
    {
        Lasting(Names(0), Names(0), Names(0));
        Assert.StartsWith("Healthy", Lasting(Names(1), Names(1), Names(1)));

        Assert.Equal("Unknown: The servers keep losing their leader. Writes may fail. The leader is n2 according to "
            + "n0, n1, n2. Leaders have stepped down 2 times in the last 2 minutes. Unless restarts, a freeze, failed "
            + "members or a cut explain that, check the free disk space, the load and the network of n0, n1.",
            Lasting(Names(2), Names(2), Names(2)));
        Assert.Equal(VerdictKind.Healthy, After(120, Names(2), Names(2), Names(2)).Kind);
    }

    [Fact]
    public void Leaders_that_step_down_in_a_rolling_restart_stay_healthy()
    {
        Lasting(Names(0), Names(0), Names(0));
        for (var old = 0; old < 2; old++)
        {
            var next = Names(old + 1);
            Lasting(next, next, next);
            _members[old] = _members[old] with { State = MemberState.Left };
            Lasting(next, next, next);
            _members[old] = Server(old);

            Assert.StartsWith("Healthy", Lasting(next, next, next));
        }
    }

    [Fact]
    public void An_old_answer_proves_nothing()
    {
        After(1, Names(1), Names(1), Names(1));

        Assert.StartsWith("Unknown: Not all servers have named their leader yet.", Lasting(Names(1), Names(1), null));
    }

    [Fact]
    public void A_dead_leader_is_said_not_to_answer()
    {
        After(1, Names(2), Names(2), Names(2));
        _members[2] = _members[2] with { State = MemberState.Dead };

        Assert.EndsWith("Servers that answer: 2 of 3. The leader is n2 (which does not answer) according to n0, n1.",
            Lasting(Names(2), Names(2), Names(2)));
    }

    [Fact]
    public void The_headline_says_that_writes_fail_also_beside_a_member_that_is_down()
    {
        After(1, Names(2), Names(2), Names(2));
        _members[2] = _members[2] with { State = MemberState.Dead };

        Assert.StartsWith("Down: 1 of 3 members is down or cut off. The servers have no leader. Writes fail.",
            Lasting(None, None, None));
    }

    [Fact]
    public void A_leader_that_is_no_member_is_not_healthy() => Assert.StartsWith(
        "Unknown: The servers name a leader that is no listed member.", Lasting(Names(7), Names(7), Names(7)));

    [Fact]
    public void Raft_may_use_other_addresses_than_gossip()
    {
        var answer = Names(7) with { Peers = [RpcOf(7), RpcOf(8), RpcOf(9)] };

        Assert.StartsWith(
            "Healthy: All 3 members answer and agree. Writes and stored keys were not checked. The leader is "
                + "10.0.0.7:8300 ",
            Lasting(answer, answer, answer));
    }

    [Fact]
    public void A_server_that_is_no_Raft_peer_is_named()
    {
        var answer = Names(0) with { Peers = [RpcOf(0), RpcOf(1)] };

        Assert.Equal("Disagree: Not all servers are Raft peers. The leader is n0 according to n0, n1, n2. Not among "
            + "the Raft peers: n2.", Lasting(answer, answer, answer));
    }

    [Fact]
    public void Each_datacenter_has_its_own_leader()
    {
        foreach (var (number, name) in new[] { (0, "dc1"), (1, "dc1"), (2, "dc2") })
        {
            _members[number] = _members[number] with { Servers = new ServerGroup(name, 1) };
        }

        Assert.StartsWith("Healthy", Lasting(Names(0), Names(0), Names(2)));
        Assert.StartsWith("Down: The servers in dc2 have no leader.", Lasting(Names(0), Names(0), None));
    }

    // Seen with Consul 1.7.3 after a quick restart of two servers with -datacenter=dc2. Writes through n0 worked.
    [Fact]
    public void Servers_with_another_datacenter_are_neither_missing_nor_without_their_leader()
    {
        _members[1] = _members[1] with { Servers = new ServerGroup("dc2", 3) };
        _members[2] = _members[2] with { Servers = new ServerGroup("dc2", 3) };

        var text = Lasting(Names(0), Names(0), Names(0));

        Assert.StartsWith("Unknown", text);
        Assert.Contains("The servers name different datacenters: dc1 (n0), dc2 (n1, n2).", text);
        Assert.DoesNotContain("missing", text);
        Assert.DoesNotContain("does not answer", text);
    }

    [Fact]
    public void A_minority_without_a_leader_proves_no_outage() => Assert.Equal(
        "Unknown: The servers may have no leader. There is no leader according to n0. The leader was not checked at "
        + "n1, n2. RPC to 10.0.0.1:8300 failed: blocked.", Lasting(None, Blocked, Blocked));

    [Fact]
    public void A_blocked_port_is_not_healthy_and_is_tried_again()
    {
        Assert.Equal("Unknown: GossipLab does not reach the RPC port of every server. If the members do not either, "
            + $"some or all writes fail. The leader was not checked. RPC to 10.0.0.0:8300 failed: blocked. {Hint}",
            Lasting(Blocked, Blocked, Blocked));
        Assert.Equal(VerdictKind.Unknown, After(10, Names(0), Names(0), Blocked).Kind);
        Assert.Equal(VerdictKind.Down, After(10, None, None, None).Kind);
    }

    [Fact]
    public void Servers_that_require_TLS_are_unknown_and_the_text_names_the_option() => Assert.Equal(
        "Unknown: GossipLab cannot ask every server for its leader. The leader was not checked. RPC to 10.0.0.0:8300 "
        + $"failed: TLS. {Hint}", Lasting(Rejected, Rejected, Rejected));

    [Fact]
    public void One_server_that_requires_TLS_rules_out_health() =>
        Assert.Equal(VerdictKind.Unknown, After(5, Names(0), Names(0), Rejected).Kind);

    [Fact]
    public void Servers_that_announce_no_RPC_port_are_unknown()
    {
        for (var number = 0; number < _members.Length; number++)
        {
            _members[number] = _members[number] with { Rpc = null };
        }

        Assert.Equal($"Unknown: No server tells where to ask for the leader. {Hint}", Lasting());
    }

    [Fact]
    public void One_failed_question_does_not_turn_down_into_healthy()
    {
        Lasting(None, None, None);

        Assert.Equal(VerdictKind.Unknown, After(1, Blocked, Blocked, Blocked).Kind);
    }

    [Fact]
    public void A_server_that_rejects_the_question_is_asked_again_only_after_a_restart()
    {
        After(100, Rejected, Rejected, Rejected);
        Assert.Equal(3, _servers.Questions);

        _members[2] = _members[2] with { State = MemberState.Dead };
        After(1, Rejected, Rejected, Rejected);
        _members[2] = Server(2);
        After(100, Rejected, Rejected, Rejected);

        Assert.Equal(4, _servers.Questions);
    }

    [Fact]
    public void Clients_whose_servers_have_all_left_are_down()
    {
        _needsServers = true;
        _members[0] = _members[0] with { Servers = null, Rpc = null };
        _members[1] = _members[1] with { State = MemberState.Left };
        _members[2] = _members[2] with { State = MemberState.Left };

        Assert.StartsWith("Down: Those that answer list no server, so their writes fail.", Lasting());
    }

    [Theory]
    [InlineData("consul", "vsn_max", 0, true)]
    [InlineData("node", "vsn_max", null, true)]
    [InlineData("nomad", "region", 1, false)]
    [InlineData("web", "dc", null, false)]
    public void The_tags_tell_who_is_asked_and_how(string role, string tag, int? firstByte, bool needsServers)
    {
        var tags = SerfTags.Write(("role", role), ("build", "1"), ("port", "8300"), (tag, "3"));
        var member = new ListedMember("n0", new byte[4], 1, 1, MemberState.Alive) { Meta = tags };
        var state = SerfCodec.Write(new SerfState(1, 1, 1));

        var answer = MemberlistQuery.Read(new PushPullMessage(IsJoin: false, [member], state), null);

        Assert.Equal(firstByte, answer.Members[0].Rpc?.FirstByte);
        Assert.Equal(role == "consul", answer.Members[0].Rpc is { TellsLastIndex: true });
        Assert.Equal(needsServers, answer.NeedsServers);
    }

    private static string RpcOf(int number) => $"10.0.0.{number}:8300";

    private static LeaderAnswer Names(int leader) =>
        new() { Leader = RpcOf(leader), Peers = [RpcOf(0), RpcOf(1), RpcOf(2)] };

    private static LeaderAnswer Stored(long index) => Names(0) with { LastIndex = index };

    private static PolledMember Server(int number) => new($"n{number}", $"10.0.0.{number}:8301", MemberState.Alive, 1)
    {
        Servers = new ServerGroup("dc1", 3), Rpc = new RpcPort(IPEndPoint.Parse(RpcOf(number)), 0),
    };

    private string Lasting(params LeaderAnswer?[] answers)
    {
        var verdict = After(5, answers);
        return $"{verdict.Kind}: {verdict.Text}";
    }

    // A server whose answer is null never answers.
    private ClusterVerdict After(int seconds, params LeaderAnswer?[] answers)
    {
        _servers.Answers = answers;
        _cluster.Add(_members);
        var verdict = ClusterVerdict.None;
        for (var second = 0; second < seconds; second++)
        {
            _now += TimeSpan.FromSeconds(1);
            foreach (var (number, member) in _members.Index())
            {
                _cluster.OnFailed(number, ReachProblem.Other("refused"));
                if (member.State == MemberState.Alive)
                {
                    _cluster.OnAnswered(number, new PollAnswer(null, _members) { NeedsServers = _needsServers }, _now);
                }
            }

            _poller.Poll(_now, TestContext.Current.CancellationToken);
            var (members, facts) = _assessor.Read(_now);
            verdict = ClusterVerdict.Of(members, facts with { Leaders = _poller.Read(members, _now) });
        }

        return verdict;
    }

    private sealed class Servers : IMemberQuery
    {
        public LeaderAnswer?[] Answers { get; set; } = [];

        public int Questions { get; private set; }

        public Task<PollAnswer> AskAsync(string address, CancellationToken cancel) => throw new NotSupportedException();

        public Task<LeaderAnswer> AskLeaderAsync(string address, RpcPort rpc, CancellationToken cancel)
        {
            Questions++;
            return Answers[rpc.Address.Address.GetAddressBytes()[3]] is { } answer
                ? Task.FromResult(answer) : new TaskCompletionSource<LeaderAnswer>().Task;
        }
    }
}
