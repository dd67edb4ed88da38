using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>The reply to CLUSTER NODES, described at https://redis.io/docs/latest/commands/cluster-nodes/.</summary>
public sealed class RedisNodeListTests
{
    private const string Reply = """
        1111111111111111111111111111111111111111 10.0.0.1:6379@16379,one.example myself,master - 0 0 7 connected 0-99
        2222222222222222222222222222222222222222 10.0.0.2:6379@16379 master,fail? - 1700000000000 0 3 disconnected
        3333333333333333333333333333333333333333 10.0.0.3:6379@16379 slave,fail 111 0 0 2 disconnected
        4444444444444444444444444444444444444444 2001:db8::4:6379@16379 master - 0 0 4 connected 100-200
        5555555555555555555555555555555555555555 10.0.0.5:6379@16379 handshake - 0 0 0 connected
        6666666666666666666666666666666666666666 :0@0 master,noaddr,fail - 0 0 1 disconnected
        no node
        """;

    [Theory]
    [InlineData("0-8000", "8000-16383", "", false)] // Slot 8000 moves while the third node is cut off.
    [InlineData("0-99", "100-199", "99", true)] // The owner of the other slots does not answer.
    public void Only_a_slot_that_is_claimed_on_both_sides_of_a_cut_shows_a_takeover(
        string first, string second, string third, bool isTakeover)
    {
        string[] slots = [first, second, third];
        string[] flags = ["master", "master", "master,fail"];
        var cluster = new PolledCluster();
        for (var self = 0; self < 3; self++)
        {
            var lines = slots.Select((own, node) => $"{new string((char)('a' + node), 40)} 10.0.0.{node}:6379@16379 "
                + $"{(node == self ? "myself,master" : flags[node])} - 0 0 1 connected {own}");
            var answer = new RedisNodeList($"10.0.0.{self}:6379").Read(string.Join('\n', lines));
            cluster.Add(answer.Members);
            cluster.OnAnswered(self, answer, Instant.Zero);
        }

        var facts = new MemberAssessor(cluster).Read(Instant.Zero).Facts;

        Assert.Equal((isTakeover, false), (facts.HasReplacedPrimary, facts.HasRivalPrimaries));
    }

    // Seen with Redis 8.8.0: the first node loads for longer than the timeout, and the second has taken over.
    [Fact]
    public void A_primary_that_is_flagged_while_it_loads_is_not_called_cut_off()
    {
        string[] slots = ["0-8000", "0-8000", "8001-16383"];
        var cluster = new PolledCluster();
        for (var self = 0; self < 3; self++)
        {
            var lines = slots.Select((own, node) => $"{new string((char)('a' + node), 40)} 10.0.0.{node}:6379@16379 "
                + (node, self) switch
                {
                    _ when node == self => $"myself,master - 0 0 1 connected {own}",
                    (0, _) => "master,fail - 0 0 1 disconnected",
                    (1, 0) => $"slave {new string('a', 40)} 0 0 1 connected",
                    _ => $"master - 0 0 1 connected {own}",
                });
            var facts = self == 0 ? "cluster_state:fail\nloading:1" : "cluster_state:ok\nloading:0";
            var answer = new RedisNodeList($"10.0.0.{self}:6379") { Facts = facts }.Read(string.Join('\n', lines));
            cluster.Add(answer.Members);
            cluster.OnAnswered(self, answer, Instant.Zero);
        }

        var (members, clusterFacts) = new MemberAssessor(cluster).Read(Instant.Zero);
        var text = ClusterVerdict.Of(members, clusterFacts).Text;

        Assert.Contains("The others can miss aaaaaaaa until it has loaded: let it finish.", text);
        Assert.DoesNotContain("network", text);
        Assert.DoesNotContain("cut off", text);
    }

    // A primary that ends just after a failover has no slots, and is flagged only after the timeout.
    [Theory]
    [InlineData("connected", true)]
    [InlineData("disconnected", false)]
    public void Only_a_primary_without_slots_that_is_reached_can_become_the_missing_replica(string link, bool isAdvised)
    {
        var answer = new RedisNodeList("10.0.0.1:6379").Read($"""
            {new string('1', 40)} 10.0.0.1:6379@16379 myself,master - 0 0 7 connected 0-8000
            {new string('2', 40)} 10.0.0.2:6379@16379 master - 0 0 1 {link}
            {new string('3', 40)} 10.0.0.3:6379@16379 master - 0 0 2 connected 8001-16383
            {new string('4', 40)} 10.0.0.4:6379@16379 slave {new string('3', 40)} 0 0 2 connected
            """);

        Assert.Equal(isAdvised, answer.Doubt?.Contains("CLUSTER REPLICATE", StringComparison.Ordinal) == true);
    }

    [Fact]
    public void Without_its_settings_a_node_with_a_host_name_has_no_known_address_for_clients() => Assert.Null(
        new RedisNodeList("10.0.0.1:6379") { HidesSettings = true }.Read(Reply).ClientAddress);

    [Fact]
    public void The_role_of_a_primary_says_that_it_refuses_writes()
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { IsMisconfigured = true }.Read(Reply);

        Assert.EndsWith("(refuses writes) on one.example", answer.Members.Single(one => one.Name == answer.Self).Role);
    }

    [Fact]
    public void A_replica_that_may_not_take_over_is_named()
    {
        var cluster = new PolledCluster();
        var answer = new RedisNodeList("10.0.0.1:6379").Read($"""
            {new string('1', 40)} 10.0.0.1:6379@1 myself,slave,nofailover {new string('2', 40)} 0 0 1 connected
            {new string('2', 40)} 10.0.0.2:6379@1 master - 0 0 2 connected 0-16383
            """);
        cluster.Add(answer.Members);
        cluster.OnAnswered(0, answer, Instant.Zero);

        var (members, facts) = new MemberAssessor(cluster).Read(Instant.Zero);

        Assert.Contains("only by CLUSTER FAILOVER (nofailover): 11111111", ClusterVerdict.Of(members, facts).Text);
    }

    [Fact]
    public void Flags_become_beliefs_and_the_epoch_is_part_of_the_role()
    {
        var answer = new RedisNodeList("localhost:6379").Read(Reply);

        Assert.Equal("11111111", answer.Self);
        Assert.Equal(
        [
            (MemberState.Alive, "primary of 100 slots in epoch 7 on one.example"),
            (MemberState.Suspect, "primary without slots"), (MemberState.Dead, "replica of 111"),
            (MemberState.Alive, "primary of 101 slots in epoch 4"), (MemberState.Dead, "primary without slots"),
        ],
            answer.Members.OrderBy(member => member.Name).Select(member => (member.State, member.Role)));
        Assert.All(answer.Members, member => Assert.Equal(0u, member.Incarnation));
    }

    [Theory]
    [InlineData("master", "cluster_state:ok", null)]
    [InlineData("master", "cluster_state:fail\r", "cluster_state is fail.")]
    [InlineData("master,fail?", "", "it reaches only 1 of 2 primaries.")]
    [InlineData("master,fail", "", "16,284 of 16,384 slots have no working primary.")]
    [InlineData("master,noaddr", "cluster_state:ok", "16,284 of 16,384 slots have no working primary, because a node "
        + "with another id has the address of 22222222 (noaddr).")]
    public void A_node_that_cannot_serve_all_slots_reports_an_outage(string flags, string facts, string? cause) =>
        Assert.Equal(cause, ReadTwo($"{flags} - 0 0 2 connected", facts).Outage?.Split(": ")[1]);

    // Redis 8.8.0 after a cut: the flag stayed for 16 s after the repair. A ping of 0 means that none is open.
    [Theory]
    [InlineData("0 1700000000000 2 connected", true)]
    [InlineData("1700000001000 1700000000000 2 connected", false)]
    [InlineData("0 1700000000000 2 disconnected", false)]
    public void The_flag_of_a_primary_that_answers_again_clears_by_itself(string pings, bool isBack) => Assert.Equal(
        isBack, ReadTwo($"master,fail - {pings}", "cluster_state:fail").Outage?.Contains("clears by itself"));

    // Two replicas of Redis 8.8.0 that restart at each other's address stay so.
    [Fact]
    public void A_node_that_has_lost_the_address_of_a_replica_is_doubted() => Assert.StartsWith(
        "11111111 has lost the address of 22222222 (noaddr).",
        new RedisNodeList("10.0.0.1:6379").Read(
            $"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383\n"
            + $"{new string('2', 40)} :0@0 slave,noaddr {new string('1', 40)} 0 0 1 disconnected\n").Doubt);

    // Redis 8.8.0 with cluster-require-full-coverage no: a restarted primary served while the others still flagged it.
    [Fact]
    public void Without_full_coverage_a_flag_does_not_prove_that_requests_fail() => Assert.EndsWith(
        "16,284 of 16,384 slots as failed, and still sends clients there: those requests fail unless these primaries "
            + "answer.",
        ReadTwo("master,fail - 0 0 2 connected", "cluster_state:ok").Outage);

    [Theory]
    [InlineData("638355968000000000 2 connected", MemberState.Alive)]
    [InlineData("638355968000000000 2 disconnected", MemberState.Suspect)]
    [InlineData("638355967700000000 2 connected", MemberState.Suspect)]
    public void For_Garnet_a_broken_link_or_an_old_pong_is_a_suspicion(string rest, MemberState state)
    {
        var answer = ReadTwo($"master - 0 {rest}", "");

        Assert.Equal(("Garnet Cluster", state), (answer.Program, answer.Members[1].State));
    }

    [Theory]
    [InlineData("up", "replica of 22222222", false)]
    [InlineData("down", "replica of 22222222 (link down)", true)]
    public void A_replica_tells_whether_its_link_is_down(string status, string role, bool isDown)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = $"master_link_status:{status}\r\n" }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,slave {new string('2', 40)} 0 0 1 connected");

        Assert.Equal((role, isDown), (answer.Members[0].Role, answer.IsLinkDown));
    }

    [Theory]
    [InlineData("rdb_last_bgsave_status:err", true)]
    [InlineData("aof_last_write_status:err", true)]
    [InlineData("rdb_last_bgsave_status:ok", false)]
    public void A_primary_that_could_not_save_may_refuse_writes(string fact, bool isDoubtful)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = $"{fact}\r\n" }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383");

        Assert.Equal(isDoubtful, answer.Doubt is not null);
    }

    // Redis 8.8.0 and Valkey 9.1.0 keep the link "up" for a minute after it is cut.
    [Theory]
    [InlineData("slave0:ip=10.0.0.4,port=6379,state=online,offset=99,lag=30\r", true)]
    [InlineData("slave0:ip=10.0.0.4,port=6379,state=online,offset=99,lag=30,type=replica\r", true)]
    [InlineData("slave0:ip=10.0.0.4,port=6379,state=online,offset=99,lag=1\r", false)]
    [InlineData("slave0:ip=10.0.0.4,port=6379,state=wait_bgsave,offset=0,lag=30\r", false)]
    public void A_replica_that_confirms_nothing_rules_out_health(string fact, bool isDoubtful)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = $"{fact}\r\n" }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383");

        Assert.Equal(isDoubtful, answer.Doubt is not null);
    }

    [Fact]
    public void A_replaced_primary_is_not_said_to_have_a_lagging_replica()
    {
        const string Facts = "slave0:ip=10.0.0.4,port=6379,state=online,offset=99,lag=30\r\n";

        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = Facts }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,slave {new string('4', 40)} 0 0 1 connected");

        Assert.DoesNotContain("confirmed nothing", answer.Doubt ?? "");
    }

    [Fact]
    public void Each_primary_that_refuses_writes_is_named_with_its_own_reason()
    {
        string[] facts = ["min_slaves_good_slaves:0", "used_memory:9\r\nmaxmemory:8\r\nmaxmemory_policy:noeviction"];
        var answers = facts.Select((own, node) => new RedisNodeList("10.0.0.1:6379") { Facts = own }
            .Read($"{new string((char)('1' + node), 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383"));

        Assert.Matches(@"^11111111 .*\(NOREPLICAS\)\. 22222222 .*\(OOM\)\.$", PollAnswer.DescribeDoubts([.. answers]));
    }

    // The fields are those of Redis 8.8.0 and Valkey 9.1.0 while they answered OOM and NOREPLICAS.
    [Theory]
    [InlineData("used_memory:3248112 maxmemory:3226768 maxmemory_policy:noeviction", "(OOM).")]
    [InlineData("used_memory:3248112 maxmemory:3226768 maxmemory_policy:allkeys-lru db0:keys=7,expires=0", null)]
    [InlineData("used_memory:3248112 maxmemory:3226768 maxmemory_policy:allkeys-lru", "(OOM).")]
    [InlineData("used_memory:3248112 maxmemory:0 maxmemory_policy:noeviction", null)]
    [InlineData("used_memory:110 maxmemory:100 maxmemory_policy:noeviction mem_not_counted_for_evict:20", null)]
    [InlineData("used_memory:110 maxmemory:100 maxmemory_policy:volatile-lru db0:keys=7,expires=0", "(OOM).")]
    [InlineData("used_memory:110 maxmemory:100 maxmemory_policy:volatile-lru db0:keys=7,expires=3", null)]
    [InlineData("min_slaves_good_slaves:0", "(NOREPLICAS).")]
    [InlineData("min_slaves_good_slaves:1", null)]
    public void A_primary_refuses_writes_without_memory_or_without_a_required_replica(string facts, string? error)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = facts.Replace(" ", "\r\n", StringComparison.Ordinal) }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383");

        Assert.Equal(error, answer.Doubt?.Split(' ')[^1]);
    }

    // Valkey 9.1.0 reports a pause, and Redis 8.8.0 does not. With min-replicas-max-lag 0, neither counts replicas.
    [Theory]
    [InlineData("min_slaves_good_slaves:1", true)]
    [InlineData("min_slaves_good_slaves:2", false)]
    [InlineData("paused_reason:client_pause\npaused_timeout_milliseconds:5000", true)]
    [InlineData("paused_reason:client_pause\npaused_timeout_milliseconds:950", false)]
    [InlineData("paused_reason:none", false)]
    public void A_primary_takes_no_writes_with_one_of_two_required_replicas_or_in_a_pause(string fact, bool refuses)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = fact, MinReplicas = 2 }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383");

        Assert.Equal(refuses, answer.MayRefuseWrites);
    }

    // With a blocked bus port, Redis 8.8.0 and Valkey 9.1.0 keep the time of the ping and set no flag.
    [Theory]
    [InlineData(0, false)]
    [InlineData(99_000, false)]
    [InlineData(60_000, true)]
    public void A_ping_that_stays_unanswered_without_a_flag_rules_out_health(long sentAt, bool isDoubtful)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Now = 100_000 }.Read($"""
            {new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-99
            {new string('2', 40)} 10.0.0.2:6379@1 master - {sentAt} 59000 2 connected 100-16383
            """);

        Assert.Equal(isDoubtful, answer.Doubt is not null);
        Assert.Equal(isDoubtful, $"{answer.Doubt}".Contains("firewalls of 10.0.0.1:6379 and of 10.0.0.2:6379"));
    }

    [Fact]
    public void Valkey_has_its_own_name_and_version()
    {
        var answer = ReadTwo("master - 0 0 2 connected", "redis_version:7.2.4\r\nvalkey_version:9.1.0\r\n");

        Assert.Equal(("Valkey Cluster", "9.1.0"), (answer.Program, answer.Members[0].Version));
    }

    [Fact]
    public void A_node_is_asked_at_the_address_that_was_entered_and_the_others_where_they_announce()
    {
        var members = new RedisNodeList("localhost:6379").Read(Reply).Members;

        Assert.Contains(members, member => member.Address == "localhost:6379");
        Assert.Contains(members, member => member.Address == "[2001:db8::4]:6379");
    }

    [Fact]
    public void A_suspicion_is_explained_by_the_link_the_last_pong_and_the_votes()
    {
        var list = new RedisNodeList("localhost:6379")
        {
            Now = RedisNodeList.TimeOf("1700000006\n123456"),
            Votes = new Dictionary<string, string> { [new string('3', 40)] = "2" },
        };

        var notes = list.Read(
            Reply.Replace("fail 111 0 0 2", "fail 111 0 1700000000000 2", StringComparison.Ordinal)).Members;

        Assert.Equal("fail, link disconnected, last pong 6.1 s ago, failure reports: 2",
            notes.Single(member => member.Name == "33333333").Note);
        Assert.Null(notes.Single(member => member.Name == "44444444").Note);
    }

    [Fact]
    public void An_incomplete_reply_ends_the_list()
    {
        string[] replies = ["+OK", "$5\r\na\r\nbc", "*2\r\n$1\r\n7\r\n:8", "-ERR no", "$99\r\nshort"];

        Assert.Equal([("OK", false), ("a\r\nbc", false), ("7\n8", false), ("ERR no", true)],
            RedisReply.ReadAll(string.Join("\r\n", replies)).Select(reply => (reply.Text, reply.IsError)));
    }

    [Theory]
    [InlineData("-NOAUTH Authentication required.\r\n+OK\r\n", "the node needs a password")]
    [InlineData("-ERR This instance has cluster support disabled\r\n+OK\r\n", "not part of a cluster")]
    [InlineData("-NOPERM this user has no permissions to run the 'cluster|nodes' command\r\n", "+cluster|nodes")]
    [InlineData("-BUSY Valkey is busy running a script.\r\n", "FORCE on its replica before SHUTDOWN NOSAVE")]
    [InlineData("HTTP/1.1 400 Bad Request\r\n", "is not Redis")]
    [InlineData("", "is not Redis")]
    [InlineData("$2\r\nab", "is not Redis")]
    public void An_error_says_what_to_do(string reply, string text) =>
        Assert.Contains(
            text, RedisQuery.Read(RedisReply.ReadAll(reply), "127.0.0.1:6379", [], new RedisAccess()).Problem?.Text);

    [Fact]
    public void A_replica_that_could_not_save_would_refuse_writes_after_a_failover()
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = "rdb_last_bgsave_status:err\r\n" }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,slave {new string('2', 40)} 0 0 1 connected");

        Assert.EndsWith("after a failover (MISCONF).", answer.Doubt, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "", true)]
    [InlineData(null, "paused_reason:client_pause\npaused_timeout_milliseconds:5000", true)]
    [InlineData(false, "", false)]
    public void A_paused_replica_rules_out_health_and_refuses_no_writes(bool? isPaused, string facts, bool isDoubtful)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = facts, IsPaused = isPaused }
            .Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,slave {new string('2', 40)} 0 0 1 connected");

        Assert.Equal((isDoubtful, false), (answer.Doubt is not null, answer.MayRefuseWrites));
    }

    [Theory]
    [InlineData("hostname", "", true)]
    [InlineData("hostname", ",two.example", false)]
    [InlineData("ip", "", false)]
    public void A_redirect_to_a_missing_host_name_rules_out_health(string type, string host, bool isDoubtful)
    {
        var answer = new RedisNodeList("10.0.0.1:6379") { EndpointType = type }.Read($"""
            {new string('1', 40)} 10.0.0.1:6379@1,one.example myself,master - 0 0 1 connected 0-99
            {new string('2', 40)} 10.0.0.2:6379@1{host} master - 0 0 2 connected 100-16383
            """);

        Assert.Equal(isDoubtful, answer.Doubt is not null);
        Assert.Equal(type == "hostname" ? "one.example:6379" : "10.0.0.1:6379", answer.ClientAddress);
    }

    [Theory]
    [InlineData("10.0.0.1:7777@1 myself,master - 0 0 1 connected 0-16383", "10.0.0.1:7777")]
    [InlineData("10.0.0.1:7777@1 myself,slave 222 0 0 1 connected", "10.0.0.1:7777")]
    [InlineData("10.0.0.1:7777@1 myself,master - 0 0 1 connected", null)]
    [InlineData(":6379@1 myself,master - 0 0 1 connected 0-16383", null)]
    public void Clients_are_sent_to_the_announced_address_of_a_node_with_slots_or_of_a_replica(
        string line, string? expected)
    {
        var answer = new RedisNodeList("10.0.0.1:6379").Read($"{new string('1', 40)} {line}");

        Assert.Equal(expected, answer.ClientAddress);
    }

    [Theory]
    [InlineData("10.0.0.2", true)]
    [InlineData("127.0.0.1", false)]
    public void A_node_that_alone_has_a_loopback_address_as_its_own_rules_out_health(string other, bool isDoubtful)
    {
        var answer = new RedisNodeList("10.0.0.1:6379").Read($"""
            {new string('1', 40)} 127.0.0.1:6379@1 myself,master - 0 0 1 connected 0-99
            {new string('2', 40)} {other}:6380@1 master - 0 0 2 connected 100-16383
            """);

        Assert.Equal(isDoubtful, answer.Doubt?.Contains("loopback") == true);
    }

    [Theory]
    [InlineData(6379, true)]
    [InlineData(0, false)]
    public void A_client_that_reads_the_stream_of_replication_is_no_replica_that_lags(int port, bool isDoubtful)
    {
        var list = new RedisNodeList("10.0.0.1:6379")
        {
            Facts = $"slave0:ip=10.0.0.7,port={port},state=online,offset=0,lag=30",
        };

        var answer = list.Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383");

        Assert.Equal(isDoubtful, answer.Doubt is not null);
    }

    [Fact]
    public void A_slot_that_stays_open_rules_out_health()
    {
        var answer = new RedisNodeList("10.0.0.1:6379").Read($"{new string('1', 40)} 10.0.0.1:6379@1 myself,master "
            + $"- 0 0 1 connected 0-16383 [3300->-{new string('2', 40)}]");

        Assert.Contains("migrating or importing", answer.Doubt, StringComparison.Ordinal);
        Assert.Equal(1, answer.OwnShare);
    }

    [Theory]
    [InlineData('1', false)]
    [InlineData('2', true)]
    public void An_idle_primary_is_named_if_a_shard_lacks_its_replica(char followed, bool isNamed)
    {
        var answer = new RedisNodeList("10.0.0.1:6379").Read($"""
            {new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-8000
            {new string('2', 40)} 10.0.0.2:6379@1 master - 0 0 2 connected 8001-16383
            {new string('3', 40)} 10.0.0.3:6379@1 slave {new string(followed, 40)} 0 0 2 connected
            {new string('4', 40)} 10.0.0.4:6379@1 master - 0 0 0 connected
            """);

        Assert.Equal(isNamed, answer.Doubt?.Contains("44444444 is a primary", StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void A_replica_that_is_alive_protects_its_primary_only_while_it_is_connected(int connected, bool lacks)
    {
        var primary = new string('1', 40);

        var answer = new RedisNodeList("10.0.0.1:6379") { Facts = $"connected_slaves:{connected}\r\n" }
            .Read($"{primary} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-16383\n"
                + $"{new string('2', 40)} 10.0.0.2:6379@1 slave {primary} 0 0 1 connected");

        Assert.Equal(lacks, answer.LacksReplica);
    }

    private static PollAnswer ReadTwo(string second, string facts) =>
        new RedisNodeList("10.0.0.1:6379") { Facts = facts, Now = 1_700_000_001_000 }.Read(
            $"{new string('1', 40)} 10.0.0.1:6379@1 myself,master - 0 0 1 connected 0-99\n"
            + $"{new string('2', 40)} 10.0.0.2:6379@1 {second} 100-16383\n");
}
