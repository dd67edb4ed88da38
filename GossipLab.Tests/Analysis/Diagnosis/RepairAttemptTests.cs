using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Restarts and takeovers by an operator, on Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class RepairAttemptTests
{
    [Fact]
    public void A_node_that_cannot_load_its_snapshot_does_not_hang() => Assert.StartsWith(
        "n5 failed to start", Assert.Single(Of("redis-snapshot-is-unreadable-after-a-kill").Incidents).Title);

    [Fact]
    public void A_failed_start_does_not_separate_a_crash_from_its_restart() =>
        Assert.Empty(Of("redis-unreadable-snapshot-is-removed").Others);

    [Fact]
    public void A_server_has_not_run_until_its_last_failed_start()
    {
        var diagnosis = Of("consul-raft-log-is-unreadable");

        Assert.StartsWith("noticed at 21:41:08", diagnosis.Describe(diagnosis.OngoingFirst[0]));
        Assert.Contains("The last start of n3 failed with an error.", diagnosis.State?.Headline);
    }

    [Fact]
    public void The_elections_of_a_rolling_restart_are_no_lasting_warning() =>
        Assert.Equal(DiagnosisVerdict.Healthy, Of("consul-each-leaves-and-returns").Verdict);

    [Fact]
    public void A_rolling_restart_names_those_that_were_taken_for_failed() => Assert.EndsWith(
        "others took n1 and n2 for failed.", Of("consul-rolling-restart-then-a-kill").Incidents[0].Title);

    [Fact]
    public void Requests_no_longer_fail_once_their_author_has_reached_that_port() =>
        Assert.DoesNotContain(Of("consul-requests-fail-until-raft-connects").Interruptions, one => one.IsOngoing);

    [Fact]
    public void Primaries_without_logs_ended_when_they_refused_and_not_at_the_takeover()
    {
        var diagnosis = Of("valkey-survivors-take-over");

        Assert.StartsWith("since 21:38:07 at the latest", diagnosis.Describe(diagnosis.OngoingFirst[0]));
    }

    [Fact]
    public void The_answer_warns_of_waking_a_replica_that_froze_before_its_primary_failed() => Assert.Collection(
        Of("redis-replica-freezes-before-its-primary-ends").Cautions,
        text => Assert.StartsWith("n5, a replica of n1, may lack its last writes", text),
        text => Assert.StartsWith("If n5 only hangs, it can take over as it wakes up", text));

    [Fact]
    public void The_answer_warns_of_restarting_a_frozen_primary_whose_replica_has_not_taken_over() => Assert.StartsWith(
        "n5 may have the only copy", Assert.Single(Of("redis-frozen-primary-is-not-replaced").Cautions));

    [Fact]
    public void A_takeover_behind_a_cut_gives_two_primaries() => Assert.Matches(
        "two primaries.*do not repair a cut", Assert.Single(Of("valkey-takeover-behind-a-cut").DataWarnings));

    [Fact]
    public void A_log_that_begins_with_an_empty_primary_gets_a_note_on_its_data() => Assert.Contains(
        Of("redis-log-begins-with-an-empty-primary").Notes, note => note.Contains("from a snapshot without keys"));

    [Fact]
    public void The_logs_of_survivors_get_the_advice_for_a_lost_majority() =>
        Assert.Contains(Of("redis-two-primaries-without-logs-refuse").Cautions, note => note.Contains("TAKEOVER"));

    [Fact]
    public void A_short_refusal_of_commands_tells_how_long_the_primary_had_been_away() => Assert.Matches(
        @"n1 had refused the connections of its replica for at least \d\d",
        Assert.Single(Of("redis-unreadable-snapshot-is-removed").Interruptions).Text);

    [Fact]
    public void A_block_of_Raft_that_is_repaired_in_turn_names_the_last_server()
    {
        var diagnosis = Of("consul-raft-is-unblocked-in-turn");

        Assert.EndsWith("involving n2.", diagnosis.State?.Headline);
        Assert.Contains("only those with n2 did. n1 reached n2 and n3 again", Assert.Single(diagnosis.Causes).Title);
    }

    [Fact]
    public void A_server_misses_no_leader_before_its_restart() =>
        Assert.Contains("no leader from 23:03:19 on", Of("consul-three-starts-behind-a-cut").State?.Text);

    [Fact]
    public void A_server_that_is_removed_with_its_verdict_is_not_listed_as_failed() =>
        Assert.Contains("n1 is no longer in the WAN pool", Of("consul-logs-begin-with-a-removal").State?.Headline);

    [Fact]
    public void The_headline_names_a_fault_that_the_restart_of_the_missing_member_would_leave() =>
        Assert.EndsWith("involving lime.", Diagnose(Read("incidents/udp-and-crash")).State?.Headline);

    [Fact]
    public void The_freeze_of_a_leader_names_its_successor() => Assert.Contains(
        Of("consul-frozen-leader-is-replaced-beside-a-kill").Causes.SelectMany(cause => cause.For),
        evidence => evidence.Text.StartsWith("It was the leader"));

    [Fact]
    public void The_state_names_a_shard_that_lacks_its_primary_and_its_replica() => Assert.Contains(
        "n5 was a replica of n1, so the two have the same shard.",
        Of("redis-replica-freezes-before-its-primary-ends").State?.Text);

    [Fact]
    public void A_removal_is_dated_by_its_first_report() => Assert.Contains(
        Of("consul-client-hears-late-of-a-removal").Notes, note => note.StartsWith("n2 was removed at 22:07:58"));

    [Fact]
    public void A_dead_server_does_not_hide_a_follower_that_rejects_all_entries() =>
        Assert.Contains("10.61.0.12:8300", Assert.Single(Of("consul-only-the-leader-beside-a-full-disk").Cautions));

    [Fact]
    public void A_recovery_of_Raft_is_told_also_after_the_other_servers_are_back() =>
        Assert.Contains(Of("consul-servers-return-after-a-recovery").Notes, note => note.Contains("peers.json"));

    [Fact]
    public void A_side_that_gets_a_majority_by_a_takeover_is_still_cut_off()
    {
        var diagnosis = Of("valkey-takeover-gives-each-side-a-majority");

        var cut = Assert.Single(diagnosis.Incidents, incident => !incident.IsHarmless);

        Assert.Equal((FaultKind.Partition, IncidentStatus.Ongoing), (cut.Kind, cut.Period.Status));
        Assert.Contains("split brain", diagnosis.State?.Headline);
        Assert.Collection(diagnosis.DataWarnings,
            warning => Assert.Contains("If n1 and n2 took writes during the cut, only they have them", warning),
            warning => Assert.Contains("n3, a primary, was cut off", warning));
    }

    [Fact]
    public void Nodes_that_such_a_side_has_flagged_did_not_stand_still() => Assert.Equal(
        [FaultKind.Partition, FaultKind.PlannedFailover],
        Of("redis-split-brain-heals").Incidents.Select(incident => incident.Kind));

    [Fact]
    public void Failed_starts_belong_to_the_crash_before_them() =>
        Assert.Single(Of("valkey-corrupted-state-is-removed").Incidents);

    [Fact]
    public void Servers_that_find_only_each_other_have_not_rejoined() => Assert.Contains(
        "n1 and n2 were started again, but have not rejoined",
        Of("consul-two-servers-find-only-each-other").State?.Text);

    [Fact]
    public void The_state_tells_which_servers_a_shutdown_leaves() =>
        Assert.Contains("Of 3 servers, that leaves s2 and s3.", Of("consul-server-just-shut-down").State?.Text);

    [Fact]
    public void A_replica_that_was_reset_has_no_copy_and_leaves_its_shard_without_one()
    {
        var diagnosis = Of("valkey-replica-is-reset-before-its-primary-ends");

        Assert.Empty(diagnosis.Cautions);
        Assert.Contains("n5 has been no replica since its reset", diagnosis.State?.Headline);
    }

    [Fact]
    public void A_memory_limit_below_the_use_rules_out_health() =>
        Assert.Equal(DiagnosisVerdict.Unclear, Of("redis-memory-limit-is-lowered").Verdict);

    [Fact]
    public void Failed_requests_of_one_member_hide_no_blocked_port_of_another() => Assert.Contains(
        Of("consul-two-firewalls-after-a-rotation").Notes, note => note.Contains("2 exchanges of state with n5"));

    [Fact]
    public void Full_disks_that_were_repaired_had_stopped_the_writes() =>
        Assert.Contains(
            Of("consul-two-full-disks-are-freed").Interruptions, one => one.Text.EndsWith("writes failed or hung."));

    [Fact]
    public void One_suspicion_at_a_quick_restart_is_too_little_to_fit_a_simulation()
    {
        var check = Of("consul-two-are-wiped-at-once").WithSimulation().Check;

        Assert.NotNull(check);
        Assert.Null(check.Fits);
        Assert.Contains("too few problems", check.Summary);
    }

    [Fact]
    public void The_start_of_a_removed_server_is_not_offered_as_the_repair_of_the_quorum()
    {
        var causes = Of("consul-server-freezes-after-a-removal").Causes;

        Assert.StartsWith("A leader has removed it", causes.Single(cause => cause.Kind == FaultKind.Shutdown).Advice);
        Assert.StartsWith("Let the server continue", causes.Single(one => one.Kind == FaultKind.FrozenProcess).Advice);
    }

    [Fact]
    public void A_service_that_is_registered_shows_that_requests_work_again() =>
        Assert.DoesNotContain(Of("consul-service-is-synced-after-a-block").Interruptions, one => one.IsOngoing);

    [Fact]
    public void A_leave_that_one_member_took_for_a_failure_keeps_its_cause_after_the_restart() =>
        Assert.Empty(Of("consul-server-returns-from-a-missed-leave").Others);

    [Fact]
    public void Refusals_just_after_the_end_of_a_primary_suggest_that_it_was_forgotten()
    {
        Assert.Contains("CLUSTER FORGET, its slots", Of("redis-primary-is-killed-and-forgotten").State?.Text);
        Assert.DoesNotContain("CLUSTER FORGET, its slots", Of("redis-removed").State?.Text);
    }

    // Redis 8.8.0 tried 14,135 times in 20 s after NOPERM. Each of the kept attempts stands for 100 here.
    [Fact]
    public void Thousands_of_failed_synchronizations_are_one_incident_also_across_another_failure()
    {
        var lines = LinesOf("sequences/redis-replication-is-denied").SelectMany(line =>
            Enumerable.Repeat(line, line.Text.Contains("replied to PING") ? 100 : 1));

        var diagnosis = Diagnose(TextOf(lines));

        var broken = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.ReplicationBroken);
        Assert.StartsWith("noticed at 23:00:21, last seen at 23:01:09", diagnosis.Describe(broken));
    }

    [Theory]
    [InlineData("redis-tail-begins-with-an-old-refusal", FaultKind.Partition)]
    [InlineData("redis-tail-begins-just-after-a-restart", FaultKind.FrozenProcess)]
    [InlineData("valkey-tails-lack-the-restart-of-a-replica", FaultKind.StoppedProcess)]
    public void Tails_turn_a_restart_into_no_other_fault(string recording, FaultKind wrong) =>
        Assert.DoesNotContain(Of(recording).Causes, cause => cause.Kind == wrong);

    [Fact]
    public void A_later_failure_is_not_dated_by_the_refusals_before_a_return()
    {
        var lines = LinesOf("sequences/valkey-survivors-take-over");
        var verdicts = Array.FindAll(lines, line => line.Text.Contains("Marking node 7d4c7211"));
        var returns = verdicts.Select(line => (line.Author,
            line.Text.Replace("Marking", "Clear FAIL state for").Replace(" as failing (quorum reached)", "")));

        var diagnosis = Diagnose(TextOf(lines.Concat(LongLogs.Shift(returns, TimeSpan.FromMinutes(1)))
            .Concat(LongLogs.Shift(verdicts, TimeSpan.FromMinutes(20)))));

        Assert.Contains(diagnosis.Incidents, one => diagnosis.Describe(one).StartsWith("noticed at 21:58:42"));
    }

    [Fact]
    public void A_cut_that_is_flagged_only_after_a_takeover_began_with_the_loss_of_the_majority()
    {
        var diagnosis = Of("redis-two-cut-off-primaries-are-taken-over");

        Assert.Equal(FaultKind.Partition, diagnosis.Incidents[0].Kind);
        Assert.Contains("n1 and n2 are not reached (noticed at 23:00:39)", diagnosis.State?.Headline);
    }

    [Fact]
    public void A_side_that_gets_new_verdicts_does_not_show_that_it_is_still_cut_off() => Assert.Equal(
        IncidentStatus.Unknown,
        Of("valkey-cut-ends-after-its-witnesses").Causes.Single(one => one.Kind == FaultKind.Partition).Period.Status);

    [Fact]
    public void Attempts_from_before_an_election_do_not_prolong_a_block() => Assert.Equal(
        IncidentStatus.Over, Assert.Single(Of("consul-old-attempts-time-out-after-a-repair").Incidents).Period.Status);

    [Fact]
    public void A_block_at_a_follower_is_dated_by_its_first_miss_of_the_leader() => Assert.StartsWith(
        "noticed at 05:30:24", Of("consul-new-server-at-an-old-address").OngoingFirst[0].Period.ToString());

    [Fact]
    public void A_shutdown_before_a_long_time_without_a_leader_gets_no_all_clear_in_rotated_logs() => Assert.StartsWith(
        "Even if you planned the shutdown", Of("consul-rotated-shutdown-then-freeze").Incidents[0].Advice);

    [Fact]
    public void A_server_that_corrects_its_data_center_is_one_author()
    {
        var diagnosis = Of("consul-server-corrects-its-data-center");

        Assert.Empty(diagnosis.Log.SetAside);
        Assert.Contains("then refused this member", diagnosis.Incidents[0].Advice);
    }

    [Fact]
    public void After_a_recovery_the_other_servers_must_not_return_with_their_old_data() => Assert.StartsWith(
        "First save the data, as the \"Data rescue\" note says.\nDo not just start a server with its old data",
        Of("consul-recovered-from-peers-json").OngoingFirst[0].Advice);

    [Fact]
    public void A_frozen_leader_is_none_until_it_is_replaced() => Assert.Contains(
        "The cluster had no leader for at least 7.4 s: n3, the leader, stood still at 21:50:06, and n2 was elected at "
            + "21:50:13.",
        Of("consul-frozen-leader-is-replaced-beside-a-kill").Interruptions.Select(one => one.Text));

    [Fact]
    public void Refused_packets_get_their_targets_and_the_reasons_of_their_own_error()
    {
        var cause = Of("consul-servers-cannot-send").Causes.Single(one => one.Kind == FaultKind.SendRefused);

        Assert.Contains("only about packets to client4, client5 and client6.", cause.Title);
        Assert.DoesNotContain("neighbor table", cause.Advice);
    }

    [Fact]
    public void A_removal_on_request_is_listed_after_a_crash() =>
        Assert.Equal(FaultKind.NodeReset, Of("redis-reset-then-crash").OngoingFirst[1].Kind);

    [Fact]
    public void The_logs_of_clients_tell_that_the_missing_members_are_servers() =>
        Assert.Contains("n2 and n3 are servers", Of("consul-clients-and-a-kill-beside-a-cut").State?.Text);

    [Fact]
    public void A_client_with_a_wrong_key_shows_itself_that_it_is_still_out() =>
        Assert.Contains("n6 is listed as failed", Of("consul-wrong-key-beside-quiet-logs").State?.Headline);

    [Fact]
    public void Failed_requests_say_if_the_first_went_to_another_server() => Assert.Contains(
        Of("consul-failed-start-and-a-blocked-client").Interruptions,
        one => one.Text.Contains("The first that failed had gone to another server", StringComparison.Ordinal));

    [Fact]
    public void A_replica_that_loses_an_election_as_a_cut_ends_tries_again() =>
        Assert.Contains("votes can get lost", Of("valkey-votes-get-lost-as-a-cut-ends").Summary);

    [Fact]
    public void A_restart_with_an_unconfirmed_address_is_not_called_harmless_beside_other_faults()
    {
        var diagnosis = Of("redis-replica-announces-a-wrong-address-before-a-failover");

        Assert.DoesNotContain("planned restart", diagnosis.Summary);
        Assert.Contains("n5 announces a new address, 10.61.0.99:6379", string.Concat(diagnosis.Notes));
    }

    [Fact]
    public void The_freeze_of_another_shard_does_not_hide_a_block_that_is_over()
    {
        var block = Of("redis-port-is-rejected-beside-a-freeze").Incidents[0];

        Assert.StartsWith("n6 could not connect to its primary at 10.61.0.12:6379 (n2)", block.Title);
        Assert.Equal("noticed at 03:02:58, until 03:03:54, now over", $"{block.Period}");
    }

    [Fact]
    public void A_wrong_announcement_is_not_also_blamed_on_a_firewall() => Assert.DoesNotContain(
        Of("redis-wrong-announcements-in-turn").Incidents, one => one.Title.Contains("could not connect to its"));

    [Fact]
    public void A_server_that_drains_after_its_leave_has_left_although_one_member_lists_it_as_failed() =>
        Assert.Contains("n1 has left", Of("consul-leave-then-freeze").State!.Headline);

    [Fact]
    public void A_time_without_a_leader_does_not_begin_with_the_line_of_a_server_that_has_left() => Assert.Contains(
        "between 03:03:21 and 03:04:14", Of("consul-leave-freeze-and-restart").Interruptions[0].Text);

    [Fact]
    public void Of_two_former_primaries_of_a_shard_the_later_one_is_to_come_back_first() => Assert.Contains(
        "n7 had replaced n1 at 02:38:57, so bring n7 back first",
        string.Concat(Of("valkey-primary-and-its-successor-are-down").Cautions));

    [Fact]
    public void A_return_is_told_although_the_failure_was_before_the_rotation() => Assert.Contains(
        "had been flagged as failed earlier, and answered again at 03:03:49",
        string.Concat(Of("valkey-rotated-just-before-two-returns").Notes));

    [Theory]
    [InlineData("consul-failed-start-and-a-blocked-client", "Correct the error with which n2 fails to start")]
    [InlineData("consul-shutdown-beside-a-missing-route", "Correct the configuration with which s4 cannot start.")]
    public void The_advice_to_start_a_server_again_follows_the_error_of_its_last_start(string log, string step) =>
        Assert.Contains(Of(log).Causes, cause => cause.Advice.StartsWith(step));

    // c3 and then s2 are frozen. Beside each a second process is started, which finds its port in use.
    [Fact]
    public void A_second_process_is_no_sign_of_life_of_a_frozen_one()
    {
        var diagnosis = Of("consul-second-process-beside-a-frozen-one");

        var freezes = diagnosis.OngoingFirst.Where(one => one.Kind == FaultKind.FrozenProcess).ToList();
        Assert.StartsWith("The process of s2 is frozen or hangs.", freezes[0].Title);
        Assert.StartsWith("A start of s2 failed at 01:32:10, because its port", freezes[0].Advice);
        Assert.Equal("The process of c3 was frozen for at least 30 seconds.", freezes[1].Title);
        Assert.DoesNotContain("still ran", diagnosis.State?.Text);
    }
}
