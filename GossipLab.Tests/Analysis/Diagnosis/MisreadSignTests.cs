using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Usual signs of an end or a return that are none. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class MisreadSignTests
{
    private const string CutThenKill = "consul-cut-begins-before-a-client-is-back";

    [Fact]
    public void A_leader_that_writes_on_has_not_ended_although_a_firewall_refuses_its_port()
    {
        var effects = Of("consul-follower-rejects-the-port-of-raft").Interruptions.Select(one => one.Text);

        Assert.StartsWith("The cluster had no leader for at least 12.6 s: s1, the leader, stepped down at 23:02:53",
            Assert.Single(effects, text => text.Contains("the leader")));
    }

    [Fact]
    public void A_flag_that_comes_long_after_the_first_refusal_points_to_a_firewall() => Assert.Contains(
        "flagged only 38.1 s after the first refusal",
        Assert.Single(Of("redis-port-is-rejected-before-a-freeze").Causes).Title);

    [Fact]
    public void A_refusal_that_no_verdict_follows_is_no_lasting_end() =>
        Assert.Empty(Of("consul-quick-restart-without-its-log").State!.Absent);

    [Fact]
    public void A_late_report_of_a_leader_that_has_ended_is_no_election() => Assert.Contains(
        Of(CutThenKill).Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("s1, the leader, was missed by most servers from 23:03:31 on, and "
            + "had ended by 23:03:37, and no election follows"));

    [Theory]
    [InlineData("consul-old-election-arrives-after-a-repair", "stepped down at 23:26:02, and no election follows")]
    [InlineData("consul-woken-server-hears-of-a-dead-leader", "had ended by 23:21:20, and s3 was elected at 23:22:05")]
    public void A_report_of_a_term_that_is_over_does_not_end_the_time_without_a_leader(string recording, string text) =>
        Assert.Contains(Of(recording).Interruptions, one => one.Text.Contains(text));

    [Theory]
    [InlineData("consul-port-of-the-leader-is-blocked-beside-a-leave", "s2 has written a warning 31 times")]
    [InlineData("consul-client-loses-its-connection-after-restarts", "c2 has written errors that no incident")]
    public void The_fault_of_a_client_does_not_explain_the_errors_of_other_members(string recording, string text) =>
        Assert.Contains(Of(recording).Notes, note => note.StartsWith(text));

    [Fact]
    public void Incidents_that_are_over_do_not_hide_requests_that_fail_now() => Assert.Contains(
        Of("consul-requests-fail-after-three-restarts").Notes,
        note => note.StartsWith("c2 has written errors") && note.Contains("23:46:37"));

    [Fact]
    public void A_block_does_not_end_when_its_member_is_killed()
    {
        var diagnosis = Of("consul-killed-while-its-udp-is-blocked");

        var block = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.BlockedUdp);

        Assert.Contains("until 23:48:00 at the latest", diagnosis.Describe(block));
    }

    [Fact]
    public void A_slow_script_is_not_over_before_a_line_shows_that() => Assert.Equal(
        IncidentStatus.Unknown, Assert.Single(Of("valkey-slow-script").Causes).Period.Status);

    [Fact]
    public void A_report_counts_although_the_clock_of_its_author_is_two_seconds_behind()
    {
        var diagnosis = Diagnose("""
            ==> s1 <==
            2026-12-30T10:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: c1 10.0.0.4
            2026-12-30T10:00:01.000Z [INFO]  agent.server: cluster leadership acquired
            2026-12-30T10:01:00.000Z [INFO]  agent.server: cluster leadership lost
            2026-12-30T10:01:22.000Z [INFO]  agent.server: cluster leadership acquired
            ==> c1 <==
            2026-12-30T10:00:00.000Z [INFO]  agent.client.serf.lan: serf: EventMemberJoin: s1 10.0.0.1
            2026-12-30T10:01:05.000Z [ERROR] agent: Coordinate update error: error="No cluster leader"
            2026-12-30T10:01:15.000Z [ERROR] agent: Coordinate update error: error="No cluster leader"
            2026-12-30T10:01:20.000Z [INFO]  agent.client: New leader elected: payload=s1
            """);

        Assert.Contains(diagnosis.Log.Elections, found => found.Kind == LogEventKind.LeaderElected);
        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
    }

    [Fact]
    public void The_verdicts_of_an_earlier_cut_put_a_member_on_no_side() => Assert.Contains(Of(CutThenKill).Causes,
        cause => cause.Title.EndsWith(
            "s1 and s3 on the other. No known line tells the side of c2. s2 may still have no vote in Raft."));

    [Fact]
    public void A_node_that_is_quiet_after_its_restart_is_not_said_to_run()
    {
        var diagnosis = Of("valkey-primary-freezes-after-its-restart");

        Assert.Contains("r6 was back, but is still flagged", diagnosis.State?.Headline);
        Assert.Contains("r6 ran as of its last line at 23:00:15.", diagnosis.State?.Details);
    }

    [Fact]
    public void The_end_of_a_replica_keeps_its_time_once_the_replica_is_back()
    {
        var diagnosis = Of("valkey-primary-freezes-after-its-restart");

        Assert.StartsWith("since 22:58:34 at the latest", diagnosis.Describe(diagnosis.Incidents[0]));
    }

    [Fact]
    public void A_node_that_refuses_connections_is_not_told_to_save() => Assert.DoesNotContain(
        Of("valkey-primary-freezes-after-its-restart").Interruptions, one => one.Text.Contains("BGSAVE"));

    [Fact]
    public void A_return_to_the_own_side_is_no_repair() => Assert.Empty(Assert.Single(
        Of("consul-three-starts-behind-a-cut").Causes, cause => cause.Kind == FaultKind.Partition).Returned);

    [Fact]
    public void A_cut_does_not_begin_with_the_earlier_fault_of_a_third_member()
    {
        var diagnosis = Of("consul-cut-follows-a-mute-member");

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Title.Contains(": n4 on one side"));

        Assert.StartsWith("noticed at 22:55:40", diagnosis.Describe(cut));
    }

    [Fact]
    public void A_node_that_has_not_joined_since_it_was_wiped_is_not_the_one_that_took_the_majority()
    {
        var diagnosis = Of("valkey-tails-with-a-wiped-replica");

        Assert.DoesNotContain(diagnosis.Incidents, one => one.Title.StartsWith("r5 was missing"));
        Assert.Contains("0b027d0c (10.43.0.12:6379) was called", diagnosis.State!.Text);
    }

    [Theory]
    [InlineData("redis-tails-of-a-freeze-beside-a-shutdown", "n4 stopped or hung")]
    [InlineData("redis-freeze-beside-a-shutdown-without-its-log", "n2 stopped or hung")]
    public void Refusals_that_the_shutdown_of_another_node_can_explain_show_no_end(string recording, string title) =>
        Assert.Contains(Of(recording).Causes, cause => cause.Title.StartsWith(title));

    [Fact]
    public void A_member_that_half_of_the_others_never_miss_has_not_stopped() => Assert.DoesNotContain(
        Of("consul-two-cut-off-clients-miss-a-quiet-server").Causes, cause => cause.Kind == FaultKind.StoppedProcess);

    [Fact]
    public void A_member_that_runs_on_is_not_on_the_side_of_one_that_lists_it_as_failed() => Assert.DoesNotContain(
        Of("consul-clients-and-a-kill-beside-a-cut").Causes, cause => cause.Title.Contains("n5 and n6 on one side"));

    [Fact]
    public void A_member_that_has_met_nobody_since_its_last_start_rules_out_health() => Assert.Contains(
        "no known line shows that n5 saw another member", Of("consul-filtered-client-restarts-behind-a-cut").Summary);

    [Fact]
    public void A_fault_is_not_over_because_the_log_of_its_failed_member_ends() => Assert.Equal(
        IncidentStatus.Unknown, Assert.Single(Of("consul-tails-of-a-client-that-ends-while-it-cannot-send").Causes,
            cause => cause.Kind == FaultKind.SendRefused).Period.Status);

    [Fact]
    public void A_server_that_has_joined_the_WAN_pool_again_is_in_it() => Assert.DoesNotContain(
        Of("consul-tails-with-a-return-to-the-wan-pool").State!.Absent, one => one.Kind == Absence.GoneFromSecondPool);

    [Fact]
    public void An_earlier_miss_by_one_side_is_told_with_its_names() => Assert.Contains(
        "s3 is down (noticed at 02:17:59; missed since 02:17:13 by c1, c2 and c3)",
        Of("consul-leader-is-killed-while-the-clients-are-cut-off").State!.Headline);

    // TCP to n1 is blocked from 02:56:27, and the network is divided at 02:57:04.
    [Fact]
    public void An_exchange_that_times_out_before_any_probe_does_not_date_a_partition()
    {
        var diagnosis = Of("consul-blocked-tcp-before-a-partition");

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);

        Assert.Equal("02:57:06", diagnosis.Log.Times.Write(cut.Period.From));
    }

    [Fact]
    public void Refused_requests_are_quoted_for_servers_that_probably_stopped()
    {
        var ends = Of("consul-all-servers-are-killed-beside-busy-clients").Causes
            .Where(cause => cause.Kind == FaultKind.StoppedProcess).ToList();

        Assert.NotEmpty(ends);
        Assert.All(ends, cause => Assert.StartsWith("Requests were refused", cause.Against[0].Text));
    }
}
