using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Closeness in time, a relayed verdict and a lone suspicion prove little if faults overlap.</summary>
public sealed class WeakEvidenceTests
{
    // The link between r1 and r5 is cut, r6 is killed, and r3 is frozen.
    private const string CutLink = "redis-freeze-beside-a-cut-link";

    // s3 restarts at 10:28:33. At 10:28:43 it is killed, and s2 is frozen.
    private const string Kill = "consul-kill-soon-after-a-restart";

    [Theory]
    [InlineData("no line")]
    [InlineData("timedout")]
    [InlineData("IP address for")]
    public void A_connection_with_another_address_or_a_timeout_shows_no_end(string missing)
    {
        var frozen = IncidentOf(Diagnose(Without(CutLink, missing)), "r3");

        Assert.StartsWith("r3 stopped or hung", frozen.Title);
        Assert.DoesNotContain(frozen.For.SelectMany(one => one.Lines), line => line.Contains("10.235.0.5"));
    }

    [Fact]
    public void A_closed_connection_with_the_address_of_a_node_shows_its_end() =>
        Assert.Equal("r6 stopped.", IncidentOf(Of(CutLink), "r6").Title);

    [Fact]
    public void A_closed_connection_that_only_its_time_ties_to_a_node_gives_a_reserved_answer()
    {
        var diagnosis = Diagnose(Without(CutLink, "IP address for| 10:33:"));

        Assert.Equal("r6 probably stopped.", IncidentOf(diagnosis, "r6").Title);
    }

    [Fact]
    public void A_replication_that_timed_out_is_told_beside_other_faults()
    {
        var diagnosis = Of(CutLink);

        Assert.Contains("r5 to its primary at 10.235.0.1:6379 has timed out", diagnosis.State?.Headline);
        var timeout = Assert.Single(diagnosis.Others, one => one.Title.Contains("from r1 to r5 timed out"));
        Assert.StartsWith("noticed at 10:33:10", diagnosis.Describe(timeout));
    }

    [Fact]
    public void A_relayed_verdict_is_not_counted_as_a_second_freeze() =>
        Assert.StartsWith("r3 stood still, and", IncidentOf(Of("redis-late-verdict-after-a-cut-link"), "r3").Title);

    [Theory]
    [InlineData("", "no line")]
    [InlineData("", "EventMemberUpdate")]
    [InlineData("s1", "no line")]
    [InlineData("s1", "EventMemberUpdate")]
    public void A_failure_is_not_dated_back_to_a_suspicion_at_a_restart(string only, string missing)
    {
        var logs = Regex.Split(Without(Kill, missing), @"(?m)^(?===> \w+ <==)");

        var diagnosis = Diagnose(logs.Where(log => log.StartsWith($"==> {only}")));

        Assert.DoesNotContain("10:28:33", diagnosis.State?.Text);
        Assert.DoesNotContain("10:28:33", $"{IncidentOf(diagnosis, "s3").Period}");
    }

    [Fact]
    public void A_filter_can_hide_a_return_so_only_the_last_accusations_date_a_failure()
    {
        const string Earlier = "2026-12-30T10:28:35.000Z [INFO]  agent.server.serf.lan: serf: EventMemberFailed: s3\n";
        var lines = Read($"sequences/{Kill}").Split('\n')
            .Where(line => Regex.IsMatch(line, @"^==> \w+ <==|(?i)10:28:[345].*fail"));

        var diagnosis = Diagnose(Regex.Replace(string.Join('\n', lines), @"==> (c\d|s1) <==\n", $"$0{Earlier}"));

        Assert.Contains("may be filtered", diagnosis.State?.Text);
        Assert.DoesNotContain("10:28:33", diagnosis.State?.Text);
    }

    [Theory]
    [InlineData("consul-tails-of-a-kill-soon-after-a-restart", "10:41:46", "is")]
    [InlineData("consul-leader-sees-a-restart-and-a-kill", "10:41:47", "seems to be")]
    public void New_tags_of_a_member_end_what_was_reported_before(string log, string earlier, string verb)
    {
        var state = Of(log).State?.Text;

        Assert.Contains($"{verb} down (noticed at 10:41:5", state);
        Assert.DoesNotContain($"(since {earlier}", state);
    }

    [Fact]
    public void A_partition_is_not_dated_by_the_accusation_of_a_member_that_had_ended_long_before()
    {
        var causes = Of("consul-tails-of-a-cut-long-after-a-kill").Causes;

        Assert.Contains("10:43:", $"{Assert.Single(causes, cause => cause.Kind == FaultKind.Partition).Period.Start}");
    }

    [Fact]
    public void A_suspicion_that_may_last_rules_out_health() =>
        Assert.StartsWith("n6 missed n2 at 10:41:29", Of("valkey-cut-link").Summary);

    [Fact]
    public void A_server_that_is_killed_after_its_restart_counts_toward_a_lost_quorum() =>
        Assert.True(Of(Kill).State?.HasLostQuorum);

    [Fact]
    public void The_only_log_of_a_node_that_misses_all_others_does_not_speak_for_the_cluster()
    {
        var effect = Of("valkey-only-log-of-an-isolated-node").Interruptions[0].Text;

        Assert.StartsWith("r1 has been unable to serve commands", effect);
        Assert.Contains("it may be the one that is cut off", effect);
    }

    [Fact]
    public void A_primary_whose_address_is_in_the_verdicts_is_named_once()
    {
        var state = Of("valkey-primary-ends-with-its-replica").State?.Text;

        Assert.DoesNotContain("the primary of r5", state);
        Assert.DoesNotContain("earlier verdict", state);
    }

    [Fact]
    public void A_join_that_waits_for_its_second_attempt_is_no_problem() =>
        Assert.StartsWith("No fault was found, but c3 has not joined", Of("consul-start-with-a-pending-join").Summary);

    private static string Without(string log, string pattern) =>
        string.Join('\n', Read($"sequences/{log}").Split('\n').Where(line => !Regex.IsMatch(line, pattern)));

    private static LikelyCause IncidentOf(ClusterDiagnosis diagnosis, string name) =>
        diagnosis.Incidents.Last(one => one.Members.Any(member => diagnosis.Log.Members[member].Name == name));
}
