using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>An operator does what an answer advises, and asks again: Consul 1.7.3, Redis 8.8.0, Valkey 9.1.0.</summary>
public sealed class FollowedAdviceTests
{
    [Fact]
    public void Old_addresses_stay_the_cause_after_the_nodes_have_met_and_a_replica_can_keep_one()
    {
        var incidents = Of("redis-nodes-meet-at-new-addresses").OngoingFirst;

        Assert.Equal([FaultKind.OldAddresses, FaultKind.OldAddresses], incidents.Select(one => one.Kind));
        Assert.Equal([IncidentStatus.Ongoing, IncidentStatus.Over], incidents.Select(one => one.Period.Status));
        Assert.StartsWith("n6 still dials 10.61.0.12:6379", incidents[0].Title);
        Assert.Contains("CLUSTER REPLICATE", incidents[0].Advice);
    }

    [Fact]
    public void A_failover_in_another_shard_loses_no_writes_of_a_flagged_primary() =>
        Assert.Empty(Of("redis-nodes-meet-at-new-addresses").DataWarnings);

    [Fact]
    public void A_replica_that_is_told_to_replicate_its_own_primary_gives_up_the_old_address() => Assert.NotNull(
        Of("redis-replica-is-told-the-new-address").Causes.Single(one => one.Title.StartsWith("n6 ")).Period.Until);

    [Fact]
    public void An_address_at_which_a_node_was_met_is_not_wrong_because_that_node_dies() => Assert.DoesNotContain(
        Of("redis-flagged-primary-dies-after-a-move").Causes, cause => cause.Kind == FaultKind.WrongAddress);

    [Fact]
    public void A_primary_that_is_started_again_but_never_serves_is_an_outage() =>
        Assert.Contains(Of("redis-primary-restarts-and-never-serves").Interruptions, one => one.IsOngoing);

    [Fact]
    public void A_server_that_returns_and_deposes_the_leader_has_not_learned_of_a_new_one() => Assert.Contains(
        Of("consul-returning-server-deposes-the-leader").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("n2, the leader, stepped down"));

    [Fact]
    public void Valkey_shows_the_return_of_a_forgotten_replica_without_clearing_a_flag() =>
        Assert.DoesNotContain("n6", Of("valkey-forgotten-replica-rejoins").State!.Text);

    [Fact]
    public void A_replica_that_replicates_while_no_flag_is_cleared_may_have_been_forgotten() =>
        Assert.Contains("may instead have forgotten n4", Of("redis-forgotten-replica-is-started").State!.Text);

    [Fact]
    public void A_blocked_port_of_the_bus_is_told_from_its_first_lines_on() =>
        Assert.Equal(FaultKind.BlockedTcp, Assert.Single(Of("valkey-one-of-two-ports-is-opened").Causes).Kind);

    [Theory]
    [InlineData("redis-disk-is-freed-after-a-failed-start")]
    [InlineData("consul-servers-apply-old-refusals")]
    public void The_lines_of_a_repair_are_no_new_fault(string sample) =>
        Assert.Equal([IncidentStatus.Over], Of(sample).Incidents.Select(one => one.Period.Status).Distinct());

    [Fact]
    public void A_server_that_was_restarted_behind_a_cut_needs_a_join_after_the_repair() =>
        Assert.Contains(Of("consul-server-joins-only-itself").Notes, note => note.Contains("tell it to join"));

    [Fact]
    public void Logs_without_any_line_of_the_gossip_still_name_a_port_that_times_out() =>
        Assert.Contains(":8300 timed out", Of("consul-raft-is-blocked-after-a-rotation").Summary);

    [Fact]
    public void A_node_that_nobody_has_met_yet_has_an_incident_of_its_own() =>
        Assert.StartsWith("n6 restarted with the others", Of("redis-all-but-one-have-met").OngoingFirst[0].Title);

    [Fact]
    public void A_replica_that_is_met_late_can_keep_the_old_address_too() =>
        Assert.Contains("involving n4 and n6", Of("redis-last-node-is-met-late").State!.Text);

    [Fact]
    public void A_node_that_Valkey_flags_for_an_old_address_did_not_stand_still() => Assert.Equal(
        FaultKind.OldAddresses, Of("valkey-pod-starts-at-an-old-address").Causes.MaxBy(one => one.Period.From)!.Kind);

    [Fact]
    public void One_timeout_is_an_incident_if_the_requests_of_other_agents_fail_with_it() => Assert.Contains(
        "n1, n2, n4 and n6", Assert.Single(Of("consul-port-is-blocked-beside-a-frozen-client").Interruptions).Text);

    [Fact]
    public void Failed_requests_of_a_server_are_over_when_it_replicates_to_their_target() => Assert.Equal(
        IncidentStatus.Over, Assert.Single(Of("consul-port-of-a-follower-is-opened").Incidents).Period.Status);

    [Fact]
    public void A_time_as_a_client_stays_in_rotated_logs_after_the_repair() =>
        Assert.Contains(Of("consul-client-is-a-server-again").Causes, cause => cause.Kind == FaultKind.DemotedServer);

    [Fact]
    public void The_next_step_does_not_start_a_replica_before_its_keys_are_saved() =>
        Assert.Contains("First save the keys", Of("redis-frozen-replica-has-the-last-copy").OngoingFirst[0].Advice);

    [Fact]
    public void The_crash_of_an_agent_that_returns_under_a_new_name_is_told_once() => Assert.DoesNotContain(
        Of("consul-agent-starts-under-a-new-name").Incidents, one => one.Title.Contains("web9"));

    [Fact]
    public void A_wrong_key_does_not_hide_the_crash_before_it_and_needs_no_repair_once_it_is_over()
    {
        var incident = Of("consul-key-corrected").Causes.Single(cause => cause.Kind == FaultKind.KeyMismatch);

        Assert.Contains("It restarted at 18:33:46, with no shutdown", incident.Title);
        Assert.StartsWith("If it recurs:", incident.Advice);
    }

    [Fact]
    public void A_verdict_after_a_takeover_shows_that_the_majority_is_back() => Assert.DoesNotContain(
        Of("redis-takeover-restores-the-majority").Incidents, one => one.Advice.Contains("Without a majority"));

    [Fact]
    public void A_planned_leave_is_not_blamed_for_a_later_crash_of_the_leader() => Assert.StartsWith("The leader n2",
        Of("consul-leader-crashes-during-a-leave").Causes.Single(one => one.Kind == FaultKind.Shutdown).Advice);

    // The restore drops what the emptied shard had taken since.
    [Fact]
    public void The_warning_about_lost_data_tells_that_keys_were_loaded_later() => Assert.Collection(
        Of("redis-shard-is-restored-from-a-file").DataWarnings,
        ofWipe => Assert.Contains("n1 at 09:44:28 loaded keys again", ofWipe),
        ofRestore => Assert.Contains("n5 started at 09:44:15 from a snapshot of about 09:43:46", ofRestore));

    [Fact]
    public void Failovers_after_a_swap_of_addresses_were_needless_and_not_late() => Assert.Equal(
        [FaultKind.MassRestart, FaultKind.OldAddresses],
        Of("valkey-swap-replaces-running-primaries").Incidents.Select(one => one.Kind).Order());

    [Fact]
    public void A_verdict_of_two_named_members_lasts_until_both_have_taken_it_back()
    {
        var incident = Of("consul-two-clients-return-in-turn").Incidents.Single(one => one.Title is ['n', '1', ..]);

        Assert.Contains("by n5 and n6 for up to 53.1 s", incident.Title);
        Assert.Contains("until 09:49:03", incident.Period.ToString());
    }

    [Fact]
    public void A_node_that_is_flagged_when_the_nodes_meet_did_not_stand_still() => Assert.DoesNotContain(
        Of("redis-old-suspicions-after-a-meeting").Interruptions, one => one.Text.Contains("stood still"));

    [Fact]
    public void A_node_whose_snapshots_show_it_as_a_replica_gets_no_reservation_for_primaries() =>
        Assert.DoesNotContain("is a primary", Of("redis-frozen-replica-has-the-last-copy").OngoingFirst[0].Title);

    [Fact]
    public void A_lost_majority_does_not_date_the_first_failed_requests() => Assert.Contains(
        "may have failed earlier", Assert.Single(Of("valkey-takeover-ends-a-lost-majority").Interruptions).Text);

    [Fact]
    public void A_node_that_returns_after_a_logged_removal_is_not_just_flagged() =>
        Assert.Contains("seem to have forgotten n1", Of("valkey-forgotten-primary-is-started").State!.Headline);

    [Fact]
    public void A_cut_that_stops_Raft_is_not_repaired_by_turning_off_the_WAN_pool() => Assert.Contains("that of Raft",
        Of("consul-last-two-voters-are-cut").Causes.Single(cause => cause.Kind == FaultKind.SecondPool).Advice);

    [Fact]
    public void Logs_that_end_at_different_times_behind_a_cut_are_told_apart() => Assert.Contains(
        "n1 wrote nothing after 13:26:01", Of("valkey-primary-ends-beside-its-cut-replica").State!.Text);

    [Fact]
    public void The_time_without_a_leader_is_told_while_the_old_one_is_still_frozen() => Assert.Contains(
        Of("consul-leader-stays-frozen").Interruptions, one => one.Text.Contains("The cluster had no leader"));

    [Fact]
    public void A_leave_that_one_member_has_missed_is_no_removal_after_a_failure() =>
        Assert.Contains("n5 was started again", Of("consul-leave-is-missed-before-a-wrong-key").State!.Headline);

    [Fact]
    public void A_leader_that_is_cut_off_did_not_stand_still_until_it_stepped_down() => Assert.DoesNotContain(
        Of("consul-leader-is-missed-before-its-lease-ends").Interruptions, one => one.Text.Contains("stood still"));

    [Fact]
    public void A_log_that_ends_with_a_freeze_does_not_show_how_long_it_lasted() => Assert.DoesNotContain(
        "32 seconds", Assert.Single(Of("consul-log-ends-before-a-frozen-server-restarts").Causes).Title);

    [Fact]
    public void An_update_of_its_tags_shows_that_a_member_may_be_back_from_its_shutdown() =>
        Assert.Contains("n3 may be back", Of("consul-log-ends-before-a-quick-restart").State!.Headline);

    [Fact]
    public void A_member_that_only_may_be_back_rules_out_health()
    {
        var diagnosis = Of("consul-log-ends-before-a-quick-restart");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains("do not show that n3 takes part", diagnosis.Summary);
    }

    // After the repair of the network, the cluster still had no leader. It had one 6 s after the start of n2.
    [Fact]
    public void No_repair_of_the_network_comes_first_if_the_server_behind_it_has_no_vote()
    {
        var text = Of("consul-removed-server-behind-a-cut-and-a-kill").State!.Text;

        Assert.Contains("has no vote, which holds for n1: bring back n2 first", text);
        Assert.DoesNotContain("repair that first", text);
    }

    // One of the two primaries that were left had its port of the cluster bus blocked, and FORCE timed out.
    [Fact]
    public void A_replica_that_has_asked_for_votes_is_sent_to_the_cluster_bus()
    {
        var note = Assert.Single(Of("redis-replica-lacks-a-vote").Notes, one => one.StartsWith("The replica n4"));

        Assert.Contains("reaches their port of the cluster bus", note);
        Assert.Contains("if it cannot get them, use TAKEOVER", note);
    }

    [Fact]
    public void A_replica_without_a_route_is_not_taken_for_forgotten()
    {
        var headline = Of("valkey-restart-without-a-network").State!.Headline;

        Assert.EndsWith("check the network.", headline);
        Assert.DoesNotContain("forgotten", headline);
    }

    [Fact]
    public void A_primary_that_is_still_flagged_cannot_have_brought_the_majority_back() => Assert.Contains(
        "at least one of n2 and n3 runs again", Of("redis-two-frozen-beside-a-replaced-primary").State!.Headline);

    [Fact]
    public void A_replica_that_fails_no_longer_waits_to_take_over_but_may_still_have_the_only_copy()
    {
        var diagnosis = Of("valkey-waiting-replica-is-killed");

        var waiting = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.FailoverBlocked);
        Assert.Equal(IncidentStatus.Unknown, waiting.Period.Status);
        Assert.Contains(diagnosis.Cautions, caution => caution.Contains("the only copy", StringComparison.Ordinal));
    }

    // FORCE on the replica, which had all keys but old values, rolled back the shard of a primary that was intact.
    [Fact]
    public void A_failover_is_forced_only_if_the_data_of_the_primary_is_lost() => Assert.Contains(
        Of("redis-stale-replica-beside-an-intact-primary").Incidents,
        one => one.Advice.Contains(
            "Only for that failover, or if the data of the primary is lost for good, run CLUSTER FAILOVER FORCE"));
}
