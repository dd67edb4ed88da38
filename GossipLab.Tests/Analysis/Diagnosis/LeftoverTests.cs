using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// What an earlier state leaves in later lines: old names, addresses, flags and reports. Recorded with Consul 1.7.3,
/// Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class LeftoverTests
{
    [Theory]
    [InlineData("consul-old-entry-in-the-wan-pool")]
    [InlineData("consul-old-entry-after-a-pod-restart")]
    public void The_name_from_a_wrong_data_center_is_an_old_entry_and_no_further_server(string recording)
    {
        var incident = Assert.Single(Of(recording).Incidents, one => one.Period.Status != IncidentStatus.Over);

        Assert.Equal(FaultKind.StalePoolEntry, incident.Kind);
        Assert.StartsWith("No server is missing for it.", incident.Advice);
    }

    [Fact]
    public void Connections_to_the_old_address_of_a_server_belong_to_its_move() => Assert.All(
        Of("consul-client-takes-the-old-address-of-a-server").Incidents,
        incident => Assert.Equal(FaultKind.NameConflict, incident.Kind));

    [Fact]
    public void A_late_report_of_an_election_from_before_the_tails_does_not_make_the_leader_silent() =>
        Assert.Empty(Of("consul-tails-after-all-servers-are-wiped").State!.Absent);

    [Fact]
    public void The_report_of_its_own_election_does_not_make_a_server_silent() => Assert.DoesNotContain(
        Of("consul-log-of-new-leader-copied-early").State!.Absent, absent => absent.Kind == Absence.Silent);

    [Fact]
    public void A_server_to_which_the_leader_replicates_no_longer_misses_one() => Assert.DoesNotContain(
        Of("consul-servers-get-tls-before-the-clients").Interruptions, effect => effect.IsOngoing);

    [Fact]
    public void An_address_with_a_single_line_is_no_party_to_a_wrong_key() => Assert.StartsWith(
        "n3 has another encryption key or label than n1, n2, n4 and n5.",
        Of("consul-wrong-key-beside-a-watch").Summary);

    [Fact]
    public void Two_servers_that_were_away_together_may_have_missed_no_write() => Assert.Contains(
        "There can have been none",
        Assert.Single(Of("consul-two-servers-return-after-a-failed-recovery").DataWarnings));

    // A firewall rejects the replica first, and the primary runs on for half a minute.
    [Theory]
    [InlineData("redis-port-is-rejected-before-a-freeze", "r1 seems to be down (missed at 23:01:27)")]
    [InlineData("redis-port-is-rejected-before-a-kill", "n3 seems to be down (missed at 05:06:19)")]
    public void Refusals_long_before_the_flag_do_not_date_the_end(string recording, string words) =>
        Assert.Contains(words, Of(recording).State?.Headline);

    // The last line of n4 comes 8 s after the return of the servers, and that of n5 after 28 s.
    [Fact]
    public void Each_client_that_saw_all_servers_leave_is_told_to_join() => Assert.Contains(
        "Tell n4 and n5 to join a server", Assert.Single(Of("consul-all-servers-leave-and-two-return").Causes).Advice);

    // n2 and n3 run empty while n1 is recovered, and get its data. After a loss of power, only n1 is started.
    [Fact]
    public void Servers_that_have_got_a_vote_since_a_recovery_are_started_with_their_data() => Assert.All(
        Of("consul-power-fails-after-a-recovery").Causes,
        cause => Assert.DoesNotContain("from before the recovery", cause.Advice));

    [Fact]
    public void A_leave_that_one_member_took_for_a_failure_is_none_after_a_second_restart() =>
        Assert.Equal(Absence.NotRejoined, Assert.Single(Of("consul-two-restarts-with-a-wrong-key").State!.Absent).Kind);

    [Fact]
    public void An_old_leave_that_spreads_again_does_not_remove_a_running_server()
    {
        var diagnosis = Of("consul-old-leave-spreads-when-groups-meet");

        Assert.Contains(diagnosis.State!.Absent, absent => absent.Kind == Absence.LeftEarlier);
        Assert.DoesNotContain(diagnosis.Incidents, incident => incident.Title.Contains("by force-leave"));
    }

    [Fact]
    public void The_flag_of_a_node_that_was_reset_does_not_count() =>
        Assert.Empty(Of("redis-successor-is-reset-and-the-primary-returns").State!.Absent);

    [Fact]
    public void The_creation_of_the_cluster_in_a_quiet_log_is_no_new_id() => Assert.DoesNotContain(
        Of("redis-tails-beside-logs-with-the-creation").Notes, note => note.Contains("under a new id"));

    [Fact]
    public void A_replica_is_behind_from_the_first_of_its_failed_copies() => Assert.Contains(
        "had run without it from 20:02:33 on",
        Assert.Single(Of("valkey-replica-takes-over-after-failed-copies").DataWarnings));

    [Fact]
    public void An_election_after_a_restart_shows_that_the_port_is_open() =>
        Assert.DoesNotContain("blocked port", Of("redis-restarted-replica-wins-and-freezes").Summary);

    // Its nodes.conf was cut off after its own line. It refused commands for good.
    [Fact]
    public void A_node_that_has_not_reported_its_state_since_its_start_is_not_known_to_serve()
    {
        var state = Of("redis-primary-loses-the-other-nodes").State!;

        Assert.Contains("No line shows that n1 served commands after the start at 18:10:49", state.Headline);
        Assert.Equal("not known to serve", state.Roles[0].State);
    }

    [Fact]
    public void A_copy_in_an_unknown_format_is_an_incident_from_the_second_attempt_on() =>
        Assert.Contains("unknown format", Assert.Single(Of("valkey-replica-cannot-read-the-copy").Causes).Advice);

    // A report has several hundred lines, so the last 100 lack its start.
    [Fact]
    public void The_end_of_a_crash_report_shows_the_crash() =>
        Assert.StartsWith("n2 crashed at 20:25:01, and was started", Of("valkey-tail-of-a-crash-report").Summary);

    [Fact]
    public void A_full_buffer_is_over_when_the_replica_has_got_its_copy() => Assert.Equal(
        IncidentStatus.Over, Assert.Single(Of("redis-dropped-replica-gets-its-copy").Causes).Period.Status);

    [Fact]
    public void A_primary_that_hands_over_and_restarts_within_seconds_is_a_replica() =>
        Assert.Contains(Of("valkey-quick-rolling-restart").State!.Roles, node => node.Role == "replica of n4");

    [Fact]
    public void A_replica_that_its_primary_refuses_in_the_last_seconds_is_not_healthy() => Assert.Equal(
        FaultKind.ReplicationBroken, Assert.Single(Of("valkey-replica-is-refused-at-maxclients").Causes).Kind);

    [Fact]
    public void A_line_that_repeats_in_a_busy_loop_displaces_no_event()
    {
        const string Error = "[ERROR] agent.server.rpc: failed to accept RPC conn: error=\"accept tcp 10.5.0.2:8300: "
            + "accept4: too many open files\"\n";
        var loop = Enumerable.Repeat($"2027-01-08T20:03:00.000Z {Error}", ClusterLogReader.MaxEvents);

        var diagnosis = Diagnose($"2027-01-08T20:02:50.203Z {Error}{string.Concat(loop)}");

        Assert.Equal(0, diagnosis.Log.SkippedEvents);
        Assert.Contains("20:02:50", diagnosis.Describe(Assert.Single(diagnosis.Causes)));
    }
}
