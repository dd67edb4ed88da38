using GossipLab.Analysis.Diagnosis;
using GossipLab.Cli;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What an operator asks first: whether the cluster serves, since when it has not, and what is lost.</summary>
public sealed class ServiceStateTests
{
    private const string FrozenLeader = "sequences/consul-frozen-leader-wakes-up";
    private const string NoQuorum = "sequences/consul-two-servers-killed";
    private const string EmptyShard = "sequences/redis-empty-shard-fails-over";

    [Fact]
    public void The_time_without_a_leader_counts_from_its_freeze() => Assert.Contains(
        Diagnose(Read(FrozenLeader)).Interruptions, one => one.Text.StartsWith(
            "The cluster had no leader for at least 17.6 s: s2, the leader, stood still from 05:48:27 at the latest"));

    [Fact]
    public void Without_the_log_of_a_server_the_freeze_of_the_leader_is_a_reservation() => Assert.Contains(
        Diagnose(LogsOf(FrozenLeader, name => name != "s3")).Interruptions,
        one => one.Text.Contains("a frozen leader steps down only when it wakes up. So it may have been 17.6 s"));

    [Fact]
    public void A_server_that_is_cut_off_shows_no_freeze_of_the_leader() => Assert.DoesNotContain(
        Diagnose(Read("sequences/consul-cut-off-then-partition")).Interruptions,
        one => one.Text.Contains("frozen") || one.Text.Contains("stood still"));

    [Fact]
    public void A_lost_quorum_is_the_first_sentence()
    {
        var diagnosis = Diagnose(Read(NoQuorum));

        Assert.StartsWith("The servers have lost their quorum: writes fail. At the end", diagnosis.State?.Headline);
        Assert.StartsWith("Of the servers s1, s2 and s3, 2 are missing, and s1 still", diagnosis.State?.Details);
        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing && one.Text.Contains("own view"));
    }

    [Fact]
    public void Logs_without_their_start_do_not_tell_the_number_of_servers()
    {
        var late = LinesOf(NoQuorum).Where(line => string.CompareOrdinal(line.Text.Trim(), "2026-12-30T05:27:18") > 0);

        Assert.Contains("lost their quorum, if there are only these 3", Diagnose(TextOf(late)).State?.Headline);
    }

    // s1 had begun to remove s2 from the voters. s2 is back at 05:27:54, and no election follows until 05:28:13.
    [Theory]
    [InlineData("2026-12-30T05:28:03", false)]
    [InlineData("2026-12-30T05:28:14", true)]
    public void A_removed_server_that_returns_counts_as_a_voter_only_while_an_election_can_follow(
        string end, bool isLost)
    {
        var lines = LinesOf("sequences/consul-one-of-two-servers-back")
            .Where(line => string.CompareOrdinal(line.Text.Trim(), end) < 0);

        Assert.Equal(isLost, Diagnose(TextOf(lines)).State!.HasLostQuorum);
    }

    [Theory]
    [InlineData("consul-server-killed")]
    [InlineData("consul-server-starts-cut-off")]
    [InlineData("consul-rolling-restart")]
    public void A_quorum_is_not_lost_while_most_servers_run(string log) =>
        Assert.False(Diagnose(Read($"sequences/{log}")).State!.HasLostQuorum);

    // s1 has stepped down before, and its own log has no new term. There is no log of s4.
    [Theory]
    [InlineData("s4", false)]
    [InlineData("s1", true)]
    public void A_later_election_shows_a_quorum_unless_its_winner_does_not_lead(string winner, bool hasLostQuorum)
    {
        var election = $"==> c9 <==\n2026-12-30T05:27:52.000Z [INFO]  agent: New leader elected: payload={winner}\n";

        Assert.Equal(hasLostQuorum, Diagnose(Read(NoQuorum), election).State!.HasLostQuorum);
    }

    [Fact]
    public void The_report_has_what_goes_on_before_what_is_over()
    {
        var diagnosis = Diagnose(Read("sequences/consul-wakes-outside-of-raft"));

        var lines = DiagnosisReport.Write(diagnosis).Split('\n');

        Assert.Equal(diagnosis.State?.Headline, lines[0]);
        Assert.StartsWith("Effect now: ", lines[1]);
        Assert.Contains("still going on", lines.First(line => line.StartsWith("Incident ")));
        Assert.Contains("now over", lines.Last(line => line.StartsWith("Incident ")));
    }

    [Fact]
    public void The_failover_of_an_empty_shard_loses_no_data() =>
        Assert.DoesNotContain(Diagnose(Read(EmptyShard)).Notes, note => note.Contains("INFO keyspace"));

    [Fact]
    public void An_empty_copy_from_an_unknown_primary_gets_its_time_and_no_alarm() => Assert.StartsWith(
        "n1 copied a primary that had no keys at 04:22:15. That is harmless only in a new or empty shard.",
        Diagnose(LogsOf(EmptyShard, name => name == "n1")).Notes[0]);

    // This shard was always empty. One whose empty replica has taken over leaves the same tails, and has lost all keys.
    [Fact]
    public void The_return_of_a_primary_to_an_empty_shard_gets_a_reserved_warning_in_a_tail() => Assert.Matches(
        "^Data may be lost: n2 at 14:51:08 copied .* The logs do not tell whether that shard had keys before",
        Diagnose(Read("sequences/redis-tails-of-a-returning-primary")).Notes[0]);

    [Theory]
    [InlineData("redis-tails-of-a-failover")]
    [InlineData("valkey-tails-of-a-second-failure")]
    [InlineData("redis-tails-of-an-isolated-primary")]
    [InlineData("valkey-tails-without-ids")]
    public void A_failed_id_is_the_only_log_that_neither_reports_it_nor_wins_an_election(string log)
    {
        var diagnosis = Diagnose(Read($"sequences/{log}"));

        var absent = Assert.Single(diagnosis.State!.Absent);
        Assert.Equal("n1", diagnosis.Log.Members[absent.Member].Name);
    }

    [Fact]
    public void Two_logs_that_can_have_an_id_are_both_named() =>
        Assert.Contains("It can be one of n1 and n4", WithoutElection("valkey-tails-without-ids").Summary);

    [Fact]
    public void A_log_that_can_have_a_failed_id_says_nothing_about_the_end()
    {
        var text = WithoutElection("redis-tails-of-an-isolated-primary").State?.Text;

        Assert.Contains("can be that of a failed node", text);
        Assert.DoesNotContain("regained the majority", text);
    }

    [Fact]
    public void Names_that_can_be_of_one_node_are_tied_together()
    {
        var text = Diagnose(Read("sequences/valkey-tails-of-one-node-with-three-names")).State?.Text;

        Assert.Contains("n4 has written nothing since 02:29:07, and may be down (perhaps the same as 2c46eca6)", text);
        Assert.Contains("2c46eca6 (10.202.0.4:6379) seems to be down", text);
        Assert.DoesNotContain("the primary of", text);
    }

    private static ClusterDiagnosis WithoutElection(string log) =>
        Diagnose(Read($"sequences/{log}").Replace("Failover election won", "", StringComparison.Ordinal));

    private static string LogsOf(string log, Func<string, bool> isKept) =>
        TextOf(LinesOf(log).Where(line => isKept(line.Author)));
}
