using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Faults whose meaning depends on the fault before. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class FollowingFaultTests
{
    // n3 is killed and removed. Then the leader n2 freezes, and n3 is started 14 s before the logs end.
    [Fact]
    public void A_server_that_has_just_returned_without_its_vote_does_not_restore_the_quorum() => Assert.StartsWith(
        "The servers have lost their quorum", Of("consul-removed-server-returns-to-a-frozen-leader").State?.Headline);

    // The first connection that n4 refuses comes just after the last failed election.
    [Fact]
    public void A_server_counts_against_the_quorum_from_when_it_was_first_missed() => Assert.Contains(
        "lost their quorum", Of("consul-last-leader-is-killed-and-has-no-log").State?.Headline);

    // The lines about peers.json are cut off. n1 elects itself, and at once adds n2, which is down, without a vote.
    [Fact]
    public void A_leader_that_is_the_only_voter_forbids_a_plain_start_of_the_others() => Assert.Contains(
        "do not start them with their old data",
        Of("consul-tails-after-a-recovery-that-adds-a-dead-server").Causes[0].Advice);

    // n2, n3 and n7 are cut off. n5 follows the new leader n1, but only n4 reports its election.
    [Fact]
    public void An_election_on_its_own_side_of_a_cut_ends_the_search_of_a_server() => Assert.StartsWith(
        "n2 and n3 found no leader",
        Assert.Single(Of("consul-tails-in-which-a-server-misses-the-election").Interruptions, one => one.IsOngoing)
            .Text);

    [Fact]
    public void A_loop_of_failed_starts_is_told_with_the_kill_before_it()
    {
        var cause = Assert.Single(
            Of("redis-killed-primary-fails-to-start-five-times").Causes, one => one.Title.Contains("failed to start"));

        Assert.Contains("again and again between 21:27:34 and 21:27:42", cause.Title);
        Assert.Contains("a crash or a kill", cause.Title);
        Assert.Contains("Find out why the process ended", cause.Advice);
    }

    // n1 and the replica n5 are killed together, and their logs are gone.
    [Fact]
    public void The_address_of_a_dead_primary_is_told_although_two_ids_can_be_its_own() => Assert.Contains(
        Of("redis-host-is-lost-with-two-logs").Notes,
        note => note.StartsWith("The primary at 10.0.0.1:6379 refused its replica n4 from 21:20:52 on")
            && note.EndsWith("Its id is ba9289fc or 69d09214."));

    // The restarted n3 refutes in the same millisecond in which n4 marks it as failed.
    [Fact]
    public void A_verdict_that_a_refutation_has_overtaken_lists_nobody_as_failed() =>
        Assert.Empty(Of("consul-refutation-overtakes-a-verdict").State!.Absent);

    [Fact]
    public void New_tags_of_a_restarted_member_end_its_suspicion() => Assert.DoesNotContain(
        Of("consul-recovered-server-has-no-log").State!.Absent, one => one.Kind == Absence.Suspected);

    [Fact]
    public void Without_the_log_of_the_leader_a_new_server_may_replace_a_dead_one() => Assert.StartsWith(
        "The new server n6 has joined since.",
        Assert.Single(Of("consul-server-is-replaced-without-the-log-of-the-leader").Causes).Advice);

    // n1 loses 40 % of the packets that it should get, and is the last to suspect somebody: n3.
    [Fact]
    public void A_few_failed_probes_point_at_the_member_that_they_have_in_common() => Assert.Contains(
        "Each failed probe is from or to n1", Of("consul-leader-loses-some-packets").Summary);

    [Fact]
    public void The_rejection_of_a_member_whose_log_ends_is_only_last_seen()
    {
        var causes = Of("consul-rejected-copy-is-killed").Causes;

        var rejection = Assert.Single(causes, cause => cause.Kind == FaultKind.Rejected);
        Assert.NotNull(rejection.Period.LastSeen);
        Assert.EndsWith("so it may have ended since.", rejection.Title);
    }

    // The replica copies from the restarted primary, takes over 11 ms later, and the primary continues from there.
    [Fact]
    public void A_takeover_right_after_a_copy_loses_no_writes() => Assert.DoesNotContain(
        Of("valkey-replica-copies-just-before-its-election").Notes, note => note.Contains("are lost"));

    [Fact]
    public void A_primary_that_its_replica_reaches_after_a_restart_has_kept_its_address() => Assert.Contains(
        "10.61.0.11:6379 (n1) refuses connections", Of("valkey-primary-ends-after-four-restarts").State?.Headline);

    [Fact]
    public void A_line_four_seconds_after_its_first_refusal_shows_that_a_primary_ran() => Assert.Contains(
        "a firewall seems to reject them", Of("redis-firewall-rejects-new-connections").State?.Headline);

    [Fact]
    public void A_node_that_has_moved_without_being_met_can_give_clients_its_old_address() => Assert.Contains(
        Of("redis-primary-returns-at-a-new-address").Notes, note => note.Contains("give clients the old address"));

    // The old process of n4 is still leaving when a new one is started there, by mistake as n5.
    [Fact]
    public void A_failed_start_under_the_name_of_another_member_does_not_end_that_one() =>
        Assert.DoesNotContain("n5", Of("consul-start-under-another-name-fails").State?.Headline);

    // The file n4.log has only an agent that ran as n5 at the address of n4.
    [Fact]
    public void An_agent_with_a_wrong_name_is_the_member_whose_file_and_address_it_has() => Assert.Equal(
        Absence.Left, Assert.Single(Of("consul-host-returns-under-a-name-that-is-taken").State!.Absent).Kind);

    [Fact]
    public void Agents_that_have_failed_at_different_servers_are_each_named_with_their_own() => Assert.Contains(
        Of("consul-one-of-two-rejecting-servers-is-repaired").Interruptions,
        one => one.Text.StartsWith("Requests of n1 and n4 to n3, and of n5 to n2 failed"));

    // Started first with its own empty snapshot, n6 emptied the shard. With that of n2, all keys were back.
    [Fact]
    public void A_killed_successor_is_to_get_the_newer_snapshot_of_the_primary_that_it_replaced() => Assert.Contains(
        Of("redis-successor-is-killed-without-a-snapshot").Notes,
        note => note.Contains("the snapshot of n2 in place of its own before you start it. n6 had replaced n2"));

    [Fact]
    public void The_step_that_replaces_that_snapshot_comes_before_the_start() => Assert.Contains(
        Of("redis-successor-is-killed-without-a-snapshot").Causes,
        cause => cause.Advice.Contains("in place of its own before you start it.\nThen start what is down"));

    [Fact]
    public void The_snapshot_of_the_successor_is_moved_aside_before_it_is_replaced() => Assert.Contains(
        Of("redis-successor-is-killed-without-a-snapshot").Notes,
        note => note.Contains("move its snapshot aside, and put a copy"));

    [Fact]
    public void After_a_swap_of_addresses_a_primary_with_only_a_snapshot_also_waits_for_a_failover()
    {
        var unflagged = Of("redis-primary-is-killed-while-another-has-lost-it").Incidents
            .Single(incident => incident.Title.Contains("may never be flagged"));
        var denial = Of("redis-vote-is-denied-after-a-swap-and-a-meet").Notes
            .Single(note => note.Contains("denied a replica its vote"));

        Assert.Contains("start the primary only after a failover", unflagged.Advice);
        Assert.Contains("start the primary only after a failover", denial);
    }

    [Theory]
    [InlineData("redis-node-without-a-log-takes-an-address")]
    [InlineData("redis-primary-gets-the-address-of-another")]
    public void No_primary_waits_for_a_failover_to_a_replica_with_the_keys_of_another_shard(string recording) =>
        Assert.DoesNotContain("only after a failover",
            Assert.Single(Of(recording).Incidents, one => one.Kind == FaultKind.TakenAddress).Advice);

    // The link to n5 is cut, n1 takes 200 writes, and is shut down 6,357 bytes ahead after 41 s.
    [Fact]
    public void A_lag_that_pings_cannot_explain_shows_unconfirmed_writes()
    {
        var diagnosis = Of("redis-primary-is-shut-down-ahead-of-its-replica");

        Assert.Contains(diagnosis.Notes, note => note.Contains("had not confirmed some writes"));
        Assert.DoesNotContain("whether clients reach", diagnosis.State?.Headline);
    }

    // A firewall of n4 rejects its requests. 13 s later, the leader n1 is cut off and misses all others.
    [Fact]
    public void A_server_that_is_cut_off_does_not_hide_the_failed_requests_of_a_client() => Assert.Contains(
        Of("consul-leader-is-cut-off-beside-a-blocked-client").Incidents,
        incident => incident.Title.StartsWith("Requests of n4 failed"));

    [Fact]
    public void A_replica_with_the_keys_comes_before_a_backup_if_the_primary_has_a_damaged_file() => Assert.Contains(
        "a replica that has the keys should take over. Restore a backup only without one",
        Of("redis-damaged-file-beside-a-complete-replica").Causes[0].Advice);

    [Fact]
    public void A_dead_primary_that_has_only_an_id_is_told_with_its_address() => Assert.Contains(
        "651383ab was the primary of n5, at 10.61.0.21:6379.",
        Of("redis-moved-primary-is-killed-and-has-no-log").Notes);

    [Fact]
    public void Two_primaries_that_lose_the_majority_beside_one_kill_have_missed_each_other() => Assert.Contains(
        Of("valkey-link-cut-then-kill").Notes, note => note.Contains("which one missing primary does not explain"));

    // The start of n1 left 301 of 969 keys. After a takeover first, all were there.
    [Fact]
    public void A_replica_is_promoted_before_its_killed_primary_starts_from_a_snapshot()
    {
        var steps = Of("valkey-two-primaries-are-killed-after-a-snapshot").Causes[0].Steps;

        Assert.StartsWith("Do not start n1 and n2 yet", steps[3]);
        Assert.Contains("on n4 and n5, run CLUSTER FAILOVER TAKEOVER there", steps[3]);
        Assert.StartsWith("Then start n1 and n2 again", steps[4]);
    }

    // The start of n1, whose log is missing, emptied its replica.
    [Fact]
    public void The_step_that_starts_primaries_also_protects_one_without_a_log() => Assert.Contains(
        Of("redis-two-primaries-are-killed-and-one-has-no-log").Causes.SelectMany(cause => cause.Steps),
        step => step.StartsWith("Then ") && step.Contains("start the primary only after a failover"));

    // All servers are killed 18 s after the election of n1, which n5 reports another 13 s later.
    [Fact]
    public void A_late_report_of_an_election_does_not_forbid_the_start_of_the_servers() => Assert.StartsWith(
        "Start each server that is down, with its data",
        Assert.Single(Of("consul-client-reports-an-election-after-a-power-loss").Causes).Advice);

    [Fact]
    public void Without_its_log_a_stalled_member_can_also_be_out_of_files() => Assert.Contains(
        Of("consul-stalled-leader-has-no-log").Causes, cause => cause.Title.Contains("out of file descriptors"));

    [Fact]
    public void A_primary_with_an_append_only_file_is_not_said_to_have_only_a_snapshot() => Assert.DoesNotContain(
        "Do not start", Of("redis-damaged-file-beside-a-complete-replica").Causes[0].Advice);

    // n2, n3 and n1 leave in turn, and the first two return. The start of n1 then gave a leader within 7 s.
    [Fact]
    public void The_last_voter_is_not_removed_by_its_leave()
    {
        var advice = Of("consul-last-voter-leaves-and-has-no-log").Incidents.Select(one => one.Advice).ToList();

        Assert.DoesNotContain(advice, one => one.Contains("has removed it from the voters"));
        Assert.Contains(advice, one => one.Contains("Start each server that is down"));
    }

    // n1, n3 and n4 fail and are removed in turn. n1 and n3 return, and ask n4 for its vote by their old lists.
    [Fact]
    public void A_removed_server_is_no_voter_although_other_removed_ones_ask_it() => Assert.Contains(
        Of("consul-removed-servers-ask-a-removed-one").Incidents,
        one => one.Advice.Contains("has removed it from the voters"));

    [Fact]
    public void A_server_that_runs_as_a_client_does_not_count_for_the_quorum() => Assert.StartsWith(
        "The servers have lost their quorum", Of("consul-leader-freezes-beside-a-former-server").State?.Headline);

    [Fact]
    public void A_second_server_that_rejects_entries_is_named_without_its_log() => Assert.Contains(
        Of("consul-two-full-disks-and-one-log").Notes, note => note.Contains("also rejected by n1"));

    [Fact]
    public void A_connection_that_gets_no_socket_is_a_fault_of_the_member_that_opens_it() => Assert.StartsWith(
        "n2 ran out of file descriptors", Assert.Single(Of("consul-leader-gets-no-socket").Causes).Title);

    [Fact]
    public void A_node_that_already_refuses_commands_and_falls_silent_stood_still_or_was_cut_off() => Assert.Contains(
        Of("redis-frozen-while-it-refuses-commands").Incidents,
        incident => incident.Title.Contains("it stood still or was cut off"));

    // Each server starts with an empty folder 5 s after the one before. Only the old ID of n3 is left with a vote.
    [Fact]
    public void Restarts_without_data_that_nobody_misses_are_an_incident_if_no_leader_follows()
    {
        var first = Of("consul-fast-rolling-restart-with-empty-folders").OngoingFirst[0];

        Assert.Contains("came back without the state of Raft", first.Title);
        Assert.Contains("peers.json", first.Advice);
    }

    // Only the clients name n3 as a server. Its start brought all keys back.
    [Fact]
    public void A_server_that_is_down_can_have_the_data_that_the_others_have_lost() => Assert.StartsWith(
        "Data is lost unless it is still on n3",
        Assert.Single(Of("consul-two-servers-return-empty-beside-a-dead-one").DataWarnings));

    [Fact]
    public void The_refusals_that_a_recovery_applies_again_are_no_new_incident() => Assert.DoesNotContain(
        Of("consul-recovery-repeats-old-refusals").Causes, cause => cause.Kind == FaultKind.Rejected);

    // On the other side, n4 had replaced n3, which alone had 182 acknowledged writes.
    [Fact]
    public void A_primary_that_is_cut_off_is_saved_before_the_network_is_repaired() => Assert.StartsWith(
        "Before you repair the network, copy the data files of n3",
        Assert.Single(Of("valkey-logs-of-a-zone-that-is-cut-off").Cautions));

    // n1 was restarted 2 s after its shutdown, with which its rotated log begins.
    [Fact]
    public void A_start_seconds_after_a_shutdown_is_a_restart_also_at_the_beginning_of_a_log() => Assert.Contains(
        Of("consul-bootstrap-mode-behind-a-late-network").Causes, cause => cause.Kind == FaultKind.Shutdown);

    // n1 took three writes in the 6 s until its network came up. They were on no other server afterward.
    [Fact]
    public void A_server_that_steps_down_as_it_meets_the_others_has_led_a_cluster_of_its_own()
    {
        var diagnosis = Of("consul-bootstrap-mode-behind-a-late-network");

        Assert.Contains(diagnosis.Causes, cause => cause.Kind == FaultKind.SplitBrain);
        Assert.Contains("n1 led a cluster of its own", Assert.Single(diagnosis.DataWarnings));
    }

    // n3 led until its own restart, and n1 and n2 had the only copies afterward.
    [Fact]
    public void Emptied_servers_can_have_their_data_from_one_without_a_log_that_they_have_met()
    {
        var lines = LinesOf("sequences/consul-fast-rolling-restart-with-empty-folders");

        var diagnosis = Diagnose(TextOf(lines.Where(line => line.Author != "n3")));

        Assert.Contains("they got it from there", Assert.Single(diagnosis.DataWarnings));
    }

    // SHUTDOWN NOSAVE and a start emptied the shard. With the failover first, no key was lost.
    [Fact]
    public void A_primary_that_a_script_blocks_is_replaced_before_it_is_ended() => Assert.Contains(
        "run CLUSTER FAILOVER FORCE on its replica", Assert.Single(Of("valkey-slow-script").Causes).Steps[^1]);

    [Fact]
    public void A_primary_that_was_replaced_is_not_taken_for_a_replica_of_the_empty_node_at_its_address() =>
        Assert.DoesNotContain(Of("valkey-empty-node-replaces-a-primary-and-its-log").Notes,
            note => note.Contains("was a replica of", StringComparison.Ordinal));

    // n3 led for a moment at 13:45:38, which n1 hears of only at 13:46:15, just after it has stepped down itself.
    [Fact]
    public void The_first_report_of_a_term_that_has_ended_is_no_new_election() => Assert.Contains(
        Of("consul-moved-servers-report-an-ended-term").Interruptions,
        one => one.IsOngoing && one.Text.Contains("no election follows", StringComparison.Ordinal));

    [Fact]
    public void The_headline_says_that_an_emptied_shard_has_loaded_keys_again() => Assert.Contains(
        "Keys were loaded later", Of("redis-emptied-shard-is-restored-before-a-cold-start").State?.Headline);

    [Fact]
    public void A_cold_start_lasts_until_the_last_primary_is_back() => Assert.EndsWith(
        "The last primary, n3, was away for at least 35.5 s.",
        Of("redis-emptied-shard-is-restored-before-a-cold-start").Interruptions[0].Text);

    [Fact]
    public void The_files_of_several_replaced_primaries_are_copied_before_their_start() => Assert.Contains(
        Of("redis-two-takeovers").Causes,
        cause => cause.Advice.StartsWith("If their last writes matter", StringComparison.Ordinal));

    [Fact]
    public void Two_kills_and_a_later_loss_of_power_are_no_crash_loop() => Assert.DoesNotContain(
        Of("consul-two-kills-before-a-loss-of-power").Causes, cause => cause.Kind == FaultKind.CrashLoop);

    // The link from n1 to n5 was repaired 10 s before n1 was killed, and its file of Raft damaged.
    [Fact]
    public void The_advice_for_damaged_data_is_not_that_for_an_earlier_fault_of_the_network()
    {
        var diagnosis = Of("consul-cut-link-before-damaged-data");

        Assert.Single(diagnosis.Incidents, one => one.Advice.Contains("is damaged", StringComparison.Ordinal));
        Assert.DoesNotContain("still ran", diagnosis.State?.Text);
    }

    [Fact]
    public void A_tail_with_the_vote_of_a_new_server_says_that_the_old_one_may_be_replaced() => Assert.Contains(
        "If it replaces n3", Of("consul-tails-after-a-replacement").OngoingFirst[0].Advice);

    [Fact]
    public void A_second_failover_does_not_hide_that_the_primary_of_the_first_was_ahead() => Assert.Contains(
        "for n5 at 14:07:44. The old primary was ahead", Of("redis-second-failover-after-a-freeze").Notes[0]);

    [Fact]
    public void A_node_that_is_flagged_only_after_its_restart_has_not_hung_until_then() => Assert.DoesNotContain(
        Of("valkey-power-loss-takes-one-id").Causes.SelectMany(cause => cause.Against),
        evidence => evidence.Text.StartsWith("No known line shows that n2 had ended", StringComparison.Ordinal));

    // n2 was wiped and started in bootstrap mode. A stale read on n1 still returned 198 old keys.
    [Fact]
    public void Servers_that_have_dropped_their_whole_log_are_read_before_their_restart() => Assert.Contains(
        "can still be in the memory of n1 and n3",
        Assert.Single(Of("consul-tails-in-which-two-servers-drop-their-logs").DataWarnings));

    // n1 has no log. It wakes up, and gets its votes 10 ms before its flag is cleared.
    [Fact]
    public void The_votes_for_a_replica_that_has_just_woken_up_show_its_victory() => Assert.Contains(
        Of("valkey-woken-replica-without-a-log-takes-over").Notes,
        note => note.Contains("took over at 14:27:25", StringComparison.Ordinal));

    // The log of n5 begins with its restart, 11 s after it took over. Only n1 had the keys then.
    [Fact]
    public void The_votes_for_a_replica_whose_log_begins_later_show_its_victory() => Assert.Contains(
        "a replica took over", Assert.Single(Of("valkey-log-of-a-successor-begins-after-its-election").DataWarnings));

    // All servers return at new addresses. The client n4 misses n1 at its old one, while n1 leads.
    [Fact]
    public void A_silent_leader_that_only_a_client_misses_has_not_stood_still() => Assert.Contains(
        Of("consul-client-misses-a-leader-that-has-moved").Interruptions,
        effect => effect.Text.Contains("12.6 s: n1, the leader, stepped down", StringComparison.Ordinal));

    [Fact]
    public void The_verdicts_of_a_client_say_nothing_about_writes_through_servers() => Assert.DoesNotContain(
        "Writes through servers", Of("consul-client-misses-a-leader-that-has-moved").State?.Text);

    [Fact]
    public void A_later_election_bounds_a_time_in_which_a_member_found_no_leader() => Assert.Contains(
        Of("consul-servers-fail-one-by-one").Interruptions,
        effect => effect.Text.Contains("That was over by 16:35:35", StringComparison.Ordinal));

    [Fact]
    public void A_node_that_is_added_later_raises_no_doubt_about_its_clock() => Assert.DoesNotContain(
        Of("redis-node-is-added-to-a-quiet-cluster").Notes,
        note => note.Contains("clocks agree", StringComparison.Ordinal));

    // n3, n4 and n5 were cut off, and n3 and n4 killed before the repair. The log of n5 is missing.
    [Fact]
    public void Servers_that_ended_behind_a_cut_are_down_although_the_cut_is_over() => Assert.Matches(
        "n3 .* and n4 .* are down", Of("consul-two-servers-are-killed-before-a-cut-ends").State?.Headline);

    [Theory]
    [InlineData("consul-two-lost-servers-get-empty-successors")]
    [InlineData("consul-wiped-servers-wait-for-the-third")]
    public void Empty_servers_beside_a_lost_quorum_get_the_advice_to_copy_the_data(string recording) => Assert.Contains(
        Of(recording).Cautions,
        caution => caution.Contains(" last started with an empty data folder", StringComparison.Ordinal)
            && caution.Contains("copy all data folders", StringComparison.OrdinalIgnoreCase));

    // The machines of n2 and n3 are gone. The tails have their removal, but not their failure in the LAN pool.
    [Fact]
    public void A_server_that_was_removed_from_the_LAN_pool_is_no_fault_of_the_WAN_pool() => Assert.DoesNotContain(
        Of("consul-tails-after-two-machines-are-lost").Causes, cause => cause.Kind == FaultKind.SecondPool);

    // n1 has restarted, and applies refusals from 100 s before.
    [Fact]
    public void A_refusal_that_only_one_server_applies_is_an_old_one() => Assert.DoesNotContain(
        Of("consul-tails-in-which-a-server-repeats-old-refusals").Causes, cause => cause.Kind == FaultKind.Rejected);

    // n1 is restarted with a key. From 9 s later on, only the WAN pool sends to it.
    [Fact]
    public void A_wrong_key_goes_on_while_the_WAN_pool_reports_it() => Assert.Contains(
        Of("consul-two-servers-get-a-key-in-turn").Causes,
        cause => cause.Title.StartsWith("n1 has another encryption key", StringComparison.Ordinal));
}
