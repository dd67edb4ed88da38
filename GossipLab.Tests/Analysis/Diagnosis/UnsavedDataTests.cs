using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Repairs beside nodes that have not saved their keys. Recorded with Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class UnsavedDataTests
{
    // Both have save "". Their start emptied both shards.
    [Fact]
    public void Primaries_that_were_shut_down_without_a_save_are_started_only_after_a_failover() => Assert.Contains(
        Of("redis-two-primaries-are-shut-down-without-a-save").OngoingFirst[0].Steps,
        step => step.StartsWith("Do not start n1 and n2 yet", StringComparison.Ordinal));

    [Fact]
    public void Shards_that_are_all_known_get_no_rules_for_other_cases()
    {
        var steps = Of("redis-two-primaries-are-shut-down-without-a-save").OngoingFirst[0].Steps;

        Assert.Single(steps, step => step.Contains("CLUSTER FAILOVER TAKEOVER", StringComparison.Ordinal));
        Assert.StartsWith("Then start n1 and n2 again.", steps[4]);
    }

    // n4 has 1,143 keys in memory, and 761 on its full disk.
    [Fact]
    public void A_replica_on_which_SAVE_has_failed_is_not_to_be_promoted() => Assert.Contains(
        Of("valkey-save-fails-on-the-last-copy").Interruptions,
        effect => effect.Text.Contains("do not restart or promote it", StringComparison.Ordinal));

    // n4 ended 1 ms after its takeover, and returned as a replica of n1.
    [Fact]
    public void A_takeover_that_a_node_could_not_save_has_replaced_nobody()
    {
        var diagnosis = Of("valkey-takeover-on-a-full-disk");

        Assert.Contains("n4 was a replica of n1", diagnosis.State?.Text);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("n4 had replaced", StringComparison.Ordinal));
    }

    // n1 has lost its volume, and n4 has copied the empty node at its address.
    [Fact]
    public void A_new_node_at_the_address_of_a_primary_does_not_make_its_failover_needless() => Assert.DoesNotContain(
        Of("valkey-takeover-beside-an-emptied-primary").Incidents,
        one => one.Advice.Contains("no failover was needed", StringComparison.Ordinal));

    // n5 is cut off, and n1 freezes 10 s later. With n5 back first, 95 keys were lost; with n1 woken first, none.
    [Fact]
    public void A_primary_that_may_hang_is_woken_before_its_stale_replica_returns() => Assert.Contains(
        Of("redis-primary-freezes-after-its-replica-is-cut-off").Cautions,
        caution => caution.Contains("If n1 only hangs, wake it", StringComparison.Ordinal));

    // n5 wakes up, asks the restarted n1 for a copy, and wins the election 6 ms later. No key was lost.
    [Fact]
    public void A_replica_that_takes_over_before_its_copy_has_dropped_nothing() =>
        Assert.Empty(Of("valkey-replica-wins-after-asking-for-a-copy").DataWarnings);

    // n1 is cut off and n2 killed. After a takeover for n2, the replica of n1 won by itself, and 139 keys were lost.
    [Fact]
    public void Primaries_that_have_their_keys_are_brought_back_before_a_takeover_in_another_shard() => Assert.Matches(
        "\nBefore any takeover, bring back each primary .*\nDo not start n2 yet",
        Of("redis-one-primary-is-cut-off-and-one-killed").OngoingFirst[0].Advice);

    // The same, after that takeover. n1 still runs behind the cut.
    [Fact]
    public void A_replaced_primary_whose_log_ends_with_a_refusal_may_still_have_its_writes() => Assert.Contains(
        Of("redis-takeover-lets-a-stale-replica-win").Notes,
        note => note.Contains("If the old primary still runs", StringComparison.Ordinal));

    // The snapshot of n1 has 1,037 keys, and that of n5 has 1,095.
    [Fact]
    public void A_replica_that_saved_after_the_kill_of_its_primary_is_started_first() => Assert.Contains(
        "start n5 first", Assert.Single(Of("redis-replica-is-shut-down-after-its-primary-is-killed").Cautions));

    // A second process fails to start while n3 waits for its replica. That one takes over only 36 s later.
    [Fact]
    public void A_shutdown_in_sync_is_neither_a_crash_nor_a_loss_although_a_start_fails_during_it()
    {
        var diagnosis = Of("redis-start-fails-while-the-old-process-saves");

        Assert.Contains(diagnosis.Causes, one => one.Title.StartsWith("n3 was shut down", StringComparison.Ordinal));
        Assert.DoesNotContain(diagnosis.DataWarnings, text => text.Contains("n6 took over", StringComparison.Ordinal));
    }

    // n5 is frozen. Its primary closes the connection at the limit of the output buffer.
    [Fact]
    public void A_connection_that_a_primary_closes_for_a_full_buffer_does_not_show_an_end() => Assert.DoesNotContain(
        Of("redis-frozen-replica-fills-its-buffer").Causes, cause => cause.Kind == FaultKind.StoppedProcess);
}
