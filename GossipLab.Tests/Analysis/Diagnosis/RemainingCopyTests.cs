using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What is lost, and where it may be. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class RemainingCopyTests
{
    [Theory]
    [InlineData("valkey-slots-of-a-lost-shard-are-reassigned", "only on n2 and its replicas")]
    [InlineData("valkey-restarts-undo-a-change-of-appendonly", "n2 at 06:20:49 restarted from an append-only file")]
    [InlineData("consul-rotated-before-all-servers-are-wiped", "each came back without the state of Raft")]
    [InlineData("consul-two-wiped-servers-and-a-killed-one", "unless it is still on n3")]
    public void A_repair_that_loses_data_is_no_all_clear(string recording, string warning) =>
        Assert.Contains(Of(recording).DataWarnings, text => text.Contains(warning));

    [Theory]
    [InlineData("valkey-restarts-undo-a-change-of-appendonly", "Copy appendonlydir of n1 now")]
    [InlineData("valkey-restarts-undo-a-change-of-appendonly", "Copy dump.rdb of n2 now")]
    [InlineData("valkey-takeover-seen-from-the-other-side", "n1 was replaced as primary, and dropped its keys")]
    [InlineData("consul-restore-of-a-snapshot", "n3 restored a snapshot on request")]
    [InlineData("consul-bootstrap-mode-without-an-election", "n1 started as the only voter")]
    public void A_note_tells_what_a_command_or_a_start_does_to_the_data(string recording, string start) =>
        Assert.Contains(Of(recording).Notes, text => text.StartsWith(start));

    [Fact]
    public void Keys_that_can_be_in_an_append_only_file_are_not_called_lost() => Assert.DoesNotContain(
        Of("valkey-restarts-undo-a-change-of-appendonly").DataWarnings, text => text.StartsWith("Data is lost"));

    [Fact]
    public void A_replica_that_was_removed_has_no_copy() => Assert.DoesNotContain(
        Of("redis-removed-replica-and-two-ended-primaries").Notes, text => text.Contains("files of n5"));

    [Fact]
    public void The_primary_to_start_is_the_one_that_was_not_replaced()
    {
        var causes = Of("redis-removed-replica-and-two-ended-primaries").Causes;

        Assert.StartsWith("n2 ", Assert.Single(causes, one => one.Advice.StartsWith("First copy the data")).Title);
    }

    [Fact]
    public void The_last_old_server_is_not_to_be_started_with_its_data_after_a_recovery() => Assert.StartsWith(
        "Do not just start", Of("consul-recovery-with-one-server-still-away").OngoingFirst[0].Advice);

    [Fact]
    public void A_takeover_may_be_a_split_brain_if_the_logs_of_the_flagged_nodes_are_missing() =>
        Assert.Contains("both sides may take writes", Of("valkey-takeover-seen-from-its-side").State?.Headline);

    [Fact]
    public void Empty_logs_of_the_flagged_nodes_do_not_rule_out_a_split_brain() => Assert.Contains(
        "both sides may take writes", Of("redis-split-brain-with-empty-logs-of-one-side").State?.Headline);

    [Fact]
    public void All_primaries_of_a_split_brain_are_to_be_saved_if_their_shards_are_unknown() => Assert.Contains(
        Of("redis-tails-of-a-split-brain").DataWarnings, text => text.Contains("every primary of both sides"));

    [Fact]
    public void Primaries_that_refuse_commands_make_no_split_brain() =>
        Assert.DoesNotContain("both sides", Of("redis-two-cut-off-primaries-are-taken-over").State?.Headline);

    [Fact]
    public void A_replica_that_is_back_before_its_dead_primary_is_flagged_can_lack_writes() => Assert.StartsWith(
        "Data may be lost: n4 took over at 09:11:31, but had itself been missed",
        Assert.Single(Of("redis-replica-returns-just-after-the-kill-of-its-primary").DataWarnings));

    [Fact]
    public void Nothing_is_lost_if_the_old_primary_needs_no_new_copy() =>
        Assert.Empty(Of("valkey-frozen-then-killed").DataWarnings);

    [Fact]
    public void A_replaced_primary_that_restarts_behind_its_cut_takes_writes_again() => Assert.Contains(
        Of("redis-replaced-primary-restarts-behind-a-cut").DataWarnings,
        text => text.Contains("served as a primary between 09:11:19 and 09:11:25"));

    [Theory]
    [InlineData("valkey-rotated-before-a-shard-restarts-empty", "n1 at 09:42:42")]
    [InlineData("valkey-tails-after-a-shard-restarts-empty", "n1 at 09:42:42")]
    [InlineData("redis-tails-after-an-empty-replica-takes-over", "n1 at 10:07:19")]
    public void An_empty_copy_in_a_cluster_that_is_not_new_gets_a_warning(string recording, string copy) =>
        Assert.Contains($"{copy} copied a primary that had no keys", Assert.Single(Of(recording).DataWarnings));

    [Fact]
    public void A_side_that_refuses_commands_is_not_said_to_take_writes() => Assert.Contains(
        "some slots have two primaries", Of("redis-takeover-beside-primaries-without-a-majority").State?.Headline);

    [Fact]
    public void An_empty_file_that_a_node_loads_at_its_start_is_no_copy() =>
        Assert.DoesNotContain(Of("redis-restart-with-an-empty-base-file").Notes, text => text.Contains("had no keys"));

    [Fact]
    public void A_planned_restart_that_empties_a_shard_is_not_called_harmless() => Assert.EndsWith(
        "Data may have been lost meanwhile: see the warning.",
        Assert.Single(Of("valkey-planned-restart-without-snapshots").Incidents).Title);

    [Fact]
    public void The_files_of_a_replaced_primary_are_to_be_copied_before_its_start() => Assert.Contains(
        "copy its files before it runs again",
        Assert.Single(Of("valkey-cut-without-a-verdict-beside-a-kill").Causes).Advice);

    [Fact]
    public void A_start_that_ends_the_refusals_of_a_replica_is_a_restart() => Assert.Contains(
        Of("redis-logs-begin-just-before-a-primary-restarts").Notes,
        text => text.StartsWith("n4 restarted from a snapshot at 10:36:18"));

    // n1 is shut down with a snapshot of 100 keys. n4 takes over, is killed, and returns empty.
    [Fact]
    public void The_files_of_a_former_primary_can_have_what_its_successor_has_lost() => Assert.Contains(
        Of("redis-successor-restarts-empty").DataWarnings,
        text => text.StartsWith("The data from before the restart of n4 may still be on n1."));

    // All nodes are killed 50 writes after a snapshot. n2 starts last, and n5 then replaces it.
    [Fact]
    public void A_failover_saves_no_writes_if_both_nodes_had_restarted() => Assert.Contains(
        Of("redis-failover-after-a-loss-of-power").DataWarnings,
        text => text.StartsWith("Data may be lost: n2 and its replica n5 had both restarted"));

    // n1 is back without keys, and the frozen n4 has the only copy. To wait has lost all keys.
    [Fact]
    public void A_primary_that_runs_is_not_to_be_started_before_its_replica() => Assert.DoesNotContain(
        Of("redis-flagged-primary-is-back-before-its-replica").Notes, text => text.Contains("before you bring n4"));

    // n5 is frozen, with 50 keys that are in no file. Its replica has restarted empty.
    [Fact]
    public void A_primary_that_may_hang_is_not_simply_to_be_started_again()
    {
        var diagnosis = Of("redis-frozen-primary-has-the-only-copy");

        Assert.Contains(diagnosis.Cautions, text => text.Contains("stop the replica and wake the primary instead"));
        Assert.Contains(diagnosis.Causes, one => one.Advice.Contains("a kill loses the keys that it has only in"));
    }

    [Fact]
    public void A_replica_that_has_copied_a_wiped_primary_has_no_keys_to_save() => Assert.Contains(
        Of("redis-primary-wiped-at-once").Causes, one => one.Advice.StartsWith("A replica has already copied it"));

    [Fact]
    public void A_start_from_an_old_snapshot_is_not_told_as_a_failover() => Assert.Contains(
        "not in the snapshot from which that one had restarted",
        Assert.Single(Of("redis-shutdown-without-saving").DataWarnings));

    // n2 and its replica are killed. --cluster fix gives their slots to the others, and both are started again.
    [Fact]
    public void The_warning_of_slots_that_were_given_away_outlasts_the_return_of_their_primary() => Assert.Contains(
        "n2 dropped them with the copy that it got at 09:09:24",
        Assert.Single(Of("redis-shard-returns-after-its-slots-were-given-away").DataWarnings));

    // The same with cluster-require-full-coverage no. Only the replica n6 is started, before the fix.
    [Fact]
    public void A_replica_that_leaves_its_failed_primary_shows_that_the_slots_may_be_given_away() => Assert.Contains(
        "n6 left its failed primary n2 for another at 09:06:40",
        Assert.Single(Of("redis-slots-are-given-away-without-full-coverage").DataWarnings));
}
