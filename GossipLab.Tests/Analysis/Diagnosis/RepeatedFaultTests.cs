using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A second fault neither keeps the first going nor lends it its lines. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class RepeatedFaultTests
{
    private const string RaftBesideUdp = "consul-raft-blocked-beside-blocked-udp";

    [Theory]
    [InlineData("consul-wrong-key-at-two-clients-in-turn", FaultKind.KeyMismatch, "c1", "c2")]
    [InlineData("consul-two-members-cannot-send-in-turn", FaultKind.SendRefused, "c1", "s1")]
    [InlineData("consul-tcp-blocked-at-two-members-in-turn", FaultKind.BlockedTcp, "c1", "s1")]
    [InlineData("consul-wrong-data-center-twice", FaultKind.Rejected, "c1", "c1")]
    [InlineData("consul-new-address-twice", FaultKind.NameConflict, "c1", "c1")]
    [InlineData("consul-wrong-address-twice", FaultKind.WrongAddress, "c1", "c1")]
    [InlineData("consul-wan-blocked-at-two-servers-in-turn", FaultKind.SecondPool, "s1", "s2")]
    [InlineData("consul-wan-blocked-twice", FaultKind.SecondPool, "s1", "s1")]
    [InlineData("redis-wrong-announcements-in-turn", FaultKind.WrongAddress, "r1", "r2")]
    [InlineData("redis-wrong-password-twice", FaultKind.ReplicationBroken, "r5", "r5")]
    [InlineData("valkey-slots-deleted-twice", FaultKind.UnassignedSlots, "r1", "r2")]
    public void The_first_of_two_faults_of_one_kind_is_over_before_the_second_begins(
        string log, FaultKind kind, string first, string second)
    {
        var diagnosis = Of(log);

        var incidents = diagnosis.Incidents;
        Assert.Equal([kind, kind], incidents.Select(one => one.Kind));
        Assert.Equal([first, second], incidents.Select(one => NameOf(diagnosis, one)));
        Assert.True(incidents[0].Period.Until < incidents[1].Period.From);
        Assert.NotEqual(IncidentStatus.Over, incidents[1].Period.Status);
    }

    [Theory]
    [InlineData("redis-replica-in-a-fast-crash-loop", "r5 started 4 times without a shutdown")]
    [InlineData("consul-client-in-a-fast-crash-loop", "c1 started 5 times without a shutdown")]
    public void Starts_that_are_only_seconds_apart_each_count(string log, string title) =>
        Assert.StartsWith(title, Assert.Single(Of(log).Incidents).Title);

    [Fact]
    public void A_replica_that_is_dropped_again_and_again_is_an_incident_although_nobody_is_flagged()
    {
        var incident = Assert.Single(Of("redis-replica-buffer-overflows").Incidents);

        Assert.StartsWith("r1 dropped a replica 3 times at the limit of its output buffer.", incident.Title);
        Assert.Equal(IncidentStatus.Unknown, incident.Period.Status);
    }

    [Fact]
    public void An_old_failure_does_not_stand_for_a_later_loss_of_the_majority() => Assert.Contains(
        "They called 269de4c6 (10.61.4.1:6379) and 40583e07 (10.61.4.2:6379) \"possibly failing\"",
        Of("valkey-two-logs-of-a-freeze-and-two-kills").Summary);

    [Fact]
    public void One_server_without_a_leader_does_not_hide_the_leader_of_the_others() => Assert.Contains(
        "s1 was elected at 12:13:52, and may still lead the others. Connections of s1 to 10.61.2.3:8300 were refused",
        Of("consul-rotated-before-a-port-is-rejected").Summary);

    [Fact]
    public void An_exchange_that_fails_within_one_side_does_not_date_a_partition()
    {
        var diagnosis = Of("consul-tcp-blocked-just-before-a-partition");

        Assert.StartsWith("noticed at 12:36:52",
            diagnosis.Describe(Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.Partition)));
    }

    [Fact]
    public void A_replica_that_wakes_up_does_not_date_the_end_of_its_primary() => Assert.NotEqual(
        TimeBasis.Latest, Assert.Single(Of("redis-primary-ends-while-its-replica-is-frozen").Causes).Period.Basis);

    [Fact]
    public void Blocks_of_the_port_of_Raft_that_are_minutes_apart_each_name_their_server()
    {
        var diagnosis = Of("consul-raft-blocked-at-two-servers-in-turn");

        Assert.Equal(["s2", "s3"], diagnosis.Incidents.Select(one => NameOf(diagnosis, one)));
    }

    [Fact]
    public void A_client_without_UDP_does_not_hide_a_block_of_the_port_of_Raft()
    {
        var diagnosis = Of(RaftBesideUdp);

        var block = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.BlockedRaft);
        Assert.Equal("s3", NameOf(diagnosis, block));
    }

    [Fact]
    public void Failed_requests_are_over_when_their_agent_runs_for_minutes_without_another()
    {
        var failures = Assert.Single(Of(RaftBesideUdp).Incidents, one => one.Title.StartsWith("Requests of c2 failed"));

        Assert.Equal(IncidentStatus.Over, failures.Period.Status);
        Assert.Contains("A port can still be blocked", Assert.Single(failures.Against).Text);
    }

    [Fact]
    public void The_end_of_a_node_is_not_dated_by_the_flag_of_an_earlier_id() => Assert.EndsWith(
        "r5 is down (since 11:48:07 at the latest).", Of("valkey-replica-reset-twice-then-killed").State!.Headline);

    [Fact]
    public void A_replica_that_was_shut_down_leaves_no_slots_without_a_primary() => Assert.DoesNotContain(
        Of("valkey-replica-shut-down-as-a-primary-is-cut-off").Interruptions, one => one.Text.Contains("slots of n6"));

    [Fact]
    public void A_replica_that_was_away_until_its_primary_failed_may_lack_writes() => Assert.StartsWith(
        "Data may be lost: r4 took over at 04:46:44, but had itself been missed from 04:46:24",
        Assert.Single(Of("redis-frozen-replica-takes-over").DataWarnings));

    // s3 is shut down at 01:55:12, started at 01:55:15, killed at 01:55:17 and started at 01:55:37.
    [Fact]
    public void A_verdict_seconds_after_a_planned_restart_is_about_the_next_end()
    {
        var diagnosis = Of("consul-kill-seconds-after-a-planned-restart");

        var crash = diagnosis.Causes.Single(one => one.Kind == FaultKind.StoppedProcess);
        Assert.Equal("missed at 01:55:18, until 01:55:37, now over", diagnosis.Describe(crash));
    }

    // s3 is frozen at 01:52:10, at 01:52:48 until a kill, and at 01:53:59.
    [Fact]
    public void A_start_between_two_freezes_does_not_follow_them() => Assert.Contains(
        Of("consul-freezes-around-a-restart").Causes,
        one => one.Title.StartsWith("The process of s3 was frozen 2 times or more")
            && one.Title.EndsWith("Meanwhile s3 was started again at 01:53:15."));

    // s3 is killed at 01:52:32 and started at 01:52:44. Only that new process is frozen.
    [Fact]
    public void A_freeze_of_the_new_process_is_no_sign_that_the_old_one_hung() => Assert.DoesNotContain(
        CopiedAt("consul-freezes-around-a-restart", "01:53:13").Causes.SelectMany(one => one.Against),
        doubt => doubt.Text.Contains("may have been frozen first"));

    // s3 is killed and started at once, and frozen 3 s later.
    [Fact]
    public void A_freeze_seconds_after_a_restart_is_no_hang_before_it()
    {
        var titles = Of("consul-freeze-seconds-after-a-restart").Causes.Select(one => one.Title).ToList();

        Assert.Contains(titles, title => title.StartsWith("The process of s3 is frozen or hangs."));
        Assert.DoesNotContain(titles, title => title.Contains("after a hang"));
    }

    private static string NameOf(ClusterDiagnosis diagnosis, LikelyCause incident) =>
        diagnosis.Log.Members[Assert.Single(incident.Members)].Name;
}
