using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>What consecutive answers of a primary of Redis show.</summary>
public sealed class RedisTrendTests
{
    private readonly RedisTrend _trend = new();
    private string _role = "master - 0 0 1 connected 0-16383";

    [Theory]
    [InlineData("OOM")]
    [InlineData("NOREPLICAS")]
    [InlineData("MISCONF")]
    public void A_growing_count_of_errors_proves_refused_writes_for_some_seconds(string error)
    {
        var first = Answer(100, $"errorstat_{error}:count=7");
        var grown = Answer(101, $"errorstat_{error}:count=8");
        var soon = Answer(106, $"errorstat_{error}:count=8");
        var later = Answer(107, $"errorstat_{error}:count=8");

        Assert.Equal([false, true, true, false], new[] { first, grown, soon, later }.Select(one => one.RefusesWrites));
        Assert.Equal((true, false), (first.NeedsSecondAnswer, grown.NeedsSecondAnswer));
        Assert.EndsWith($"({error}).", grown.Doubt, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("errorstat_OOM:count=7", "a")]
    [InlineData("errorstat_OOM:count=7 errorstat_MOVED:count=99", "a")]
    [InlineData("", "a")] // CONFIG RESETSTAT.
    [InlineData("errorstat_OOM:count=9", "b")] // A restart.
    public void Old_errors_and_other_errors_prove_nothing(string facts, string run)
    {
        Answer(100, "errorstat_OOM:count=7");

        Assert.Null(Answer(101, facts, run).Doubt);
    }

    [Fact]
    public void An_error_that_the_watch_has_caused_is_not_counted()
    {
        Answer(100, "errorstat_MISCONF:count=7", pong: "-MISCONF Redis is configured to save");

        Assert.Null(Answer(101, "errorstat_MISCONF:count=8").Doubt);
    }

    [Theory]
    [InlineData(90, 50, 106, true)]
    [InlineData(90, 50, 105, false)]
    [InlineData(90, 51, 106, false)] // It is behind, and advances.
    [InlineData(50, 50, 106, false)] // It had nothing to apply until now.
    public void A_replica_that_stays_behind_at_one_offset_rules_out_health(
        int ownOffset, int laterOffset, int laterSeconds, bool isNamed)
    {
        const string Replica = "slave0:ip=10.0.0.4,port=6379,state=online,lag=0,offset=";
        Answer(100, $"master_repl_offset:{ownOffset} {Replica}50");

        var doubt = Answer(laterSeconds, $"master_repl_offset:99 {Replica}{laterOffset}").Doubt;

        Assert.Equal(isNamed ? "The replica at 10.0.0.4:6379" : null, doubt?.Split(" is behind")[0]);
    }

    [Theory]
    [InlineData(50, "The replica at 10.0.0.4:6379 is behind 11111111 by more than 10 s")]
    [InlineData(90, null)]
    public void A_replica_that_applies_writes_ever_later_rules_out_health(int bytesPerSecond, string? doubt)
    {
        var answers = Enumerable.Range(1, 30).Select(second => Answer(second, $"master_repl_offset:{100 * second} "
            + $"slave0:ip=10.0.0.4,port=6379,state=online,lag=0,offset={bytesPerSecond * second}")).ToList();

        Assert.Equal(doubt, answers[^1].Doubt?.Split(',')[0]);
    }

    // Redis 8.8.0 and Valkey 9.1.0, for about 6 s after the repair of a partition.
    [Fact]
    public void A_replaced_primary_says_nothing_about_the_replica_that_it_still_lists()
    {
        const string Facts = "master_repl_offset:99 slave0:ip=10.0.0.4,port=6379,state=online,lag=9,offset=50";
        Answer(100, Facts);
        _role = $"slave {new string('4', 40)} 0 0 2 connected";

        Assert.DoesNotContain("replica at", Answer(109, Facts).Doubt ?? "");
    }

    [Fact]
    public void A_counted_error_is_not_said_to_affect_all_writes()
    {
        Answer(100, "errorstat_OOM:count=7");

        Assert.Contains("perhaps only a large one or in a script", Answer(101, "errorstat_OOM:count=8").Doubt);
    }

    [Theory]
    [InlineData("", 1, true)]
    [InlineData("uptime_in_seconds:601", 1, false)]
    [InlineData("db0:keys=300", 1, false)]
    [InlineData("loading:1", 1, false)]
    [InlineData("", 0, false)]
    public void A_primary_that_restarts_without_its_keys_gets_a_warning(string facts, double share, bool isWarned)
    {
        var restarts = new RedisKeyLosses();
        var answer = new PollAnswer("n1", []) { OwnShare = 1 };
        var after = new RedisFacts($"run_id:b\n# Keyspace\n{facts}");
        restarts.Check(answer, new RedisFacts("run_id:a\n# Keyspace\ndb0:keys=307,expires=0"));
        restarts.Check(answer, after);

        var warning = restarts.Check(answer with { OwnShare = share }, after);

        Assert.Equal(isWarned ? true : null, warning?.Contains("n1 has restarted with none of the 307 keys"));
    }

    [Theory]
    [InlineData("keys=1000", "", "n4 has taken over with none of the 1,000 keys")]
    [InlineData("keys=1500", "keys=1000", "n4 has taken over with at most 1,000 of the 1,500 keys")]
    [InlineData("keys=1000,expires=1000,avg_ttl=3600000", "", "n4 has taken over with none of the 1,000 keys")]
    [InlineData("keys=1000,expires=1000,avg_ttl=10000", "", null)]
    [InlineData("keys=400", "keys=334", "n4 has taken over with at most 334 of the 400 keys")]
    [InlineData("keys=1000", "keys=950", null)]
    public void A_replica_that_takes_over_without_many_keys_gets_a_warning(string had, string kept, string? clause)
    {
        var losses = new RedisKeyLosses();
        var primary = new PollAnswer("n1", []) { OwnShare = 0.3, OwnSlots = 1 };
        losses.Check(primary, Keyspace("a", had));
        losses.Check(primary with { Self = "n2", OwnSlots = 2 }, Keyspace("b", "keys=9000"));
        losses.Check(new PollAnswer("n4", []), Keyspace("d", kept));

        var warning = losses.Check(primary with { Self = "n4" }, Keyspace("d", kept));

        Assert.Equal(clause is null ? null : $"the primary {clause} that were last counted in its shard", warning);
    }

    // The primary was last seen with 18 keys at offset 5,000 of stream x. A ping has 14 bytes.
    [Theory]
    [InlineData("n4", "x", 4_851, 18, "n4 has taken over without at least 150 bytes of the last writes")]
    [InlineData("n1", "x", 4_851, 18, "n1 has restarted without at least 150 bytes of the last writes")]
    [InlineData("n4", "x", 4_791, 13, "n4 has taken over without at least 210 bytes of the last writes")]
    [InlineData("n4", "x", 4_973, 18, null)]
    [InlineData("n4", "x", 4_908, 18, null)] // Four pings, and the question before a shutdown.
    [InlineData("n4", "x", 5_001, 18, null)]
    [InlineData("n4", "x", 5_100, 13, null)]
    [InlineData("n4", "y", 4_851, 18, null)]
    public void A_new_primary_that_lacks_a_few_writes_gets_a_warning(
        string node, string stream, int firstOwnOffset, int keys, string? clause)
    {
        var losses = new RedisKeyLosses();
        var primary = new PollAnswer("n1", []) { OwnShare = 0.3, OwnSlots = 1 };
        losses.Check(primary, Keyspace("a", "keys=18\nmaster_replid:x\nmaster_repl_offset:5000"));
        var after = Keyspace("d", $"keys={keys}\nmaster_replid2:{stream}\nsecond_repl_offset:{firstOwnOffset}");

        var warning = losses.Check(primary with { Self = node }, after);

        Assert.Equal(clause is null ? null : $"the primary {clause}", warning);
    }

    // n4 has taken over at offset 5,000, which is all that n1 had when it last answered.
    [Theory]
    [InlineData(7_150, 63, true)]
    [InlineData(5_028, 13, false)]
    public void A_primary_that_returns_from_a_cut_shows_the_writes_that_it_drops(int offset, int keys, bool isWarned)
    {
        var losses = new RedisKeyLosses();
        var successor = new PollAnswer("n4", []) { OwnShare = 1 };
        var promoted = Keyspace("d", "keys=13\nmaster_replid2:x\nsecond_repl_offset:5001");
        var returned = Keyspace("a", $"keys={keys}\nmaster_replid:x\nmaster_repl_offset:{offset}");
        losses.Check(successor, promoted);
        losses.Check(new PollAnswer("n1", []), returned);
        losses.Check(successor, promoted);

        var warning = losses.Check(successor, promoted);

        Assert.Equal(isWarned ? true : null, warning?.Contains("n4 has continued without at least 2,150 bytes"));
    }

    [Fact]
    public void Writes_that_are_dropped_during_a_warning_start_its_ten_minutes_again()
    {
        const string Promoted = "keys=0\nmaster_replid2:x\nsecond_repl_offset:5001";
        var losses = new RedisKeyLosses();
        var successor = new PollAnswer("n4", []) { OwnShare = 1 };
        losses.Check(successor with { Self = "n1" }, Keyspace("a", "keys=1000"));
        losses.Check(successor, Keyspace("d", Promoted));
        losses.Check(new PollAnswer("n1", []), Keyspace("a", "keys=1050\nmaster_replid:x\nmaster_repl_offset:7150"));

        int[] uptimes = [599, 1_199, 1_200];
        var warnings = uptimes.Select(uptime => losses.Check(successor, Keyspace("d", Promoted, uptime)));

        Assert.Equal([true, true, false], warnings.Select(warning => warning is not null));
    }

    [Fact]
    public void The_warning_after_a_takeover_lasts_ten_minutes_however_long_the_node_has_run()
    {
        var losses = new RedisKeyLosses();
        var successor = new PollAnswer("n4", []) { OwnShare = 1 };
        losses.Check(successor with { Self = "n1" }, Keyspace("a", "keys=1000"));

        int[] uptimes = [9_000, 9_600, 9_601, 9_602];
        var warnings = uptimes.Select(uptime => losses.Check(successor, Keyspace("d", "", uptime)));

        Assert.Equal([true, true, false, false], warnings.Select(warning => warning is not null));
    }

    [Theory]
    [InlineData(-1, true)]
    [InlineData(20, false)]
    public void A_replica_that_takes_over_without_having_had_a_link_gets_a_warning(int seconds, bool isWarned)
    {
        var losses = new RedisKeyLosses();
        var replica = new PollAnswer("n4", []);
        losses.Check(replica, Keyspace("d", $"keys=1000\nmaster_link_down_since_seconds:{seconds}"));

        var warning = losses.Check(replica with { OwnShare = 1 }, Keyspace("d", "keys=1000"));

        Assert.Equal(isWarned ? true : null, warning?.Contains("n4 has taken over without having had a link"));
    }

    // Seen with Valkey 9.1.0: a replica won its election 14 ms after its first copy.
    [Theory]
    [InlineData("saved", 493, true)]
    [InlineData("saved", 2034, false)]
    [InlineData("copied", 2034, false)]
    public void A_link_between_two_answers_shows_in_the_stream_that_the_successor_leaves(
        string stream, int nextOffset, bool isWarned)
    {
        var losses = new RedisKeyLosses();
        var replica = new PollAnswer("n5", []);
        losses.Check(replica,
            Keyspace("d", "keys=13\nmaster_link_down_since_seconds:-1\nmaster_replid:saved\nmaster_repl_offset:492"));

        var warning = losses.Check(replica with { OwnShare = 1 },
            Keyspace("d", $"keys=13\nmaster_replid2:{stream}\nsecond_repl_offset:{nextOffset}"));

        Assert.Equal(isWarned, warning is not null);
    }

    private static RedisFacts Keyspace(string run, string counts, int uptimeSeconds = 0) =>
        new($"run_id:{run}\nuptime_in_seconds:{uptimeSeconds}\n# Keyspace\ndb0:{counts}");

    private PollAnswer Answer(int uptimeSeconds, string facts, string run = "a", string pong = "+PONG")
    {
        var nodes = $"{new string('1', 40)} 10.0.0.1:6379@1 myself,{_role}";
        var lines = $"run_id:{run}\nuptime_in_seconds:{uptimeSeconds}\n# Errorstats\n{facts.Replace(' ', '\n')}";
        var replies = RedisReply.ReadAll($"+{nodes}\r\n+{lines}\r\n{pong}\r\n");
        return RedisQuery.Read(replies, "10.0.0.1:6379", ["INFO errorstats", "PING"], new(), _trend);
    }
}
