using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The end of the logs is told as far as their lines show it. Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class EndOfLogsTests
{
    // n3 and n4 are cut off, and n4 is killed there. After the repair n3 stays out, and n5 is frozen.
    private const string RepairedCut = "consul-client-is-killed-behind-a-repaired-cut";

    // The last connection of n4 fails at 20:40:40, and a request on an open one at 20:41:03.
    [Fact]
    public void The_last_failed_connection_is_not_told_as_the_last_failed_request() => Assert.Contains(
        Of("consul-request-fails-after-the-last-connection").Interruptions,
        one => one.Text.Contains("Requests on open connections can have failed later.", StringComparison.Ordinal));

    // n1 leaves at 21:06:08 and starts at 21:06:21. n3 learns of the leave only at 21:06:47.
    [Fact]
    public void A_late_report_of_a_leave_does_not_outrank_the_lines_of_the_member() => Assert.Contains(
        "n1 may be back after a leave", TailsOf("consul-old-leave-reaches-a-restarted-server", 30).State?.Headline);

    [Fact]
    public void Members_that_reach_a_frozen_one_are_not_doubted_for_the_verdict_of_a_dead_witness() =>
        Assert.DoesNotContain("state of n1", TailsOf(RepairedCut, 15).State?.Headline);

    [Fact]
    public void A_member_that_runs_after_a_repair_is_drawn_as_not_rejoined()
    {
        var diagnosis = Of(RepairedCut);

        var last = OutageBar.Of(diagnosis).Last(bar => diagnosis.Log.Members[bar.Member].Name == "n3");

        Assert.Equal(OutageBarKind.Away, last.Kind);
    }

    // With cluster-require-full-coverage no, the primary n1 is killed, and its replica n5 restarts without keys.
    [Fact]
    public void A_replica_that_alone_refuses_commands_does_not_hide_that_its_shard_is_down() => Assert.Contains(
        Of("redis-only-the-empty-replica-refuses-commands").Interruptions,
        one => one.IsOngoing && one.Text.Contains("requests to that shard fail", StringComparison.Ordinal));

    [Fact]
    public void Whole_logs_with_a_shutdown_are_not_called_too_few() => Assert.Contains(
        "no known line shows a start after the shutdown of n1",
        Of("redis-requested-failover-then-shutdown").Summary);

    // n2 is back after 30 ms. n3 restarts 15 s later, and then lists all members.
    [Fact]
    public void A_probe_that_fails_just_after_a_return_does_not_prolong_the_failure() => Assert.DoesNotContain(
        "stayed listed as failed", Of("consul-probe-fails-just-after-a-return").Incidents[0].Title);

    // n1 and n4 are cut off from 22:27:30 to 22:28:20, and n4 is killed there. n2 is frozen at 22:29:05.
    [Fact]
    public void A_freeze_is_not_dated_by_the_verdict_of_a_side_that_was_cut_off() => Assert.Contains(
        "n2 is listed as failed (noticed at 22:29:06)",
        Of("consul-server-without-a-log-freezes-after-a-cut").State?.Headline);

    [Fact]
    public void An_old_cut_and_its_dead_witness_do_not_stand_for_a_later_freeze()
    {
        var headline = Of("consul-tails-of-a-freeze-long-after-a-cut").State?.Headline;

        Assert.Contains("n2 is listed as failed by n5 (", headline);
        Assert.Contains("missed each other until 22:27:51", headline);
    }

    // One client has a wrong key, and the other a wrong data center.
    [Fact]
    public void Rejected_clients_cast_no_doubt_on_the_leader() =>
        Assert.DoesNotContain(
            TimelineEndings.FindMisses(Of("consul-rejected-clients-after-a-blocked-port")), gap => gap.IsOngoing);

    // n2 and n3 are killed, and n2 starts without its data. Its log is missing.
    [Fact]
    public void The_log_of_a_leader_shows_that_it_was_elected_by_a_server_without_a_state() => Assert.Contains(
        "Copy the data folder of n3", Assert.Single(Of("consul-wiped-voter-without-a-log").DataWarnings));

    // n3 restarts at 23:04:24, and one probe fails at 23:04:27. All servers are killed at 23:04:36.
    [Fact]
    public void One_suspicion_after_a_restart_does_not_date_a_later_end() => Assert.StartsWith(
        "3 members probably stopped at about the same time",
        Of("consul-all-servers-are-killed-after-a-rolling-restart").OngoingFirst[0].Title);

    // A connection to n2 is refused 5 s before the first suspicion.
    [Fact]
    public void A_refused_connection_before_the_first_suspicion_is_not_denied() => Assert.DoesNotContain(
        Of("consul-all-servers-are-killed-after-a-blocked-port").Incidents.SelectMany(one => one.Against),
        doubt => doubt.Text.StartsWith("No refused connection", StringComparison.Ordinal));

    // n1 is frozen while n5 is down, and wakes up after n5 has replaced it.
    [Fact]
    public void The_old_suspicion_of_a_node_that_wakes_up_is_no_new_fault() => Assert.Contains(
        Of("redis-woken-primary-flags-its-successor").Incidents,
        one => one.Title.EndsWith("and no new fault.", StringComparison.Ordinal));
}
