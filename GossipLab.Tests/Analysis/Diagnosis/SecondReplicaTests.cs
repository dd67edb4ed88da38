using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;
using static System.StringComparison;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Shards with two replicas each. Recorded with Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class SecondReplicaTests
{
    // Another node copied n4. The start of n7 then destroyed 80 acknowledged keys.
    [Fact]
    public void A_replica_that_has_missed_a_failover_lacks_the_writes_of_its_winner()
    {
        var rescue = Assert.Single(Of("valkey-replica-misses-one-failover-and-wins-the-next").Rescues);

        Assert.Contains("n4 took over at 23:20:32, but had got no copy from n7", rescue);
        Assert.Contains("Copy its files before it runs again", rescue);
    }

    // Their snapshots had the last 209 keys of the shard.
    [Fact]
    public void The_files_of_stopped_replicas_are_copied_if_their_shard_has_changed_its_primary() => Assert.StartsWith(
        "Before you start n4 and n7, copy their data folders.",
        Of("valkey-migrated-replica-takes-over-while-two-are-stopped").OngoingFirst[0].Steps[0]);

    [Fact]
    public void A_copy_to_another_replica_does_not_show_that_the_old_primary_has_dropped_its_keys() => Assert.Contains(
        "If that was not n1, copy the data files of n1 at once",
        Assert.Single(Of("valkey-migrated-replica-takes-over-while-two-are-stopped").DataWarnings));

    // It had the highest offset and 493 keys, all of its former shard.
    [Fact]
    public void A_replica_that_has_migrated_is_no_copy_of_its_new_shard_until_it_has_synchronized()
    {
        var rescues = Of("redis-migrated-replica-waits-without-its-copy").Rescues;

        Assert.StartsWith("Do not promote n6: it has followed n1 only since 23:17:16", rescues[0]);
        Assert.StartsWith("n5 and n8 may have the only copy", rescues[1]);
    }

    // Woken only to run SAVE, n7 took over, and n4 dropped 332 keys.
    [Fact]
    public void A_frozen_replica_stays_frozen_while_a_newer_one_runs() => Assert.Contains(
        Of("valkey-frozen-replica-is-older-than-the-running-one").Rescues,
        rescue => rescue.Contains("do not wake or reconnect n7", Ordinal));

    [Fact]
    public void A_frozen_replica_is_woken_if_the_running_one_had_stopped_before_it() => Assert.Contains(
        Of("valkey-running-replica-is-older-than-the-frozen-one").Rescues,
        rescue => rescue.Contains("run SAVE on n6 if it answers", Ordinal));

    // The start of n5 from its snapshot cost 558 keys.
    [Fact]
    public void A_killed_successor_is_not_started_first_while_its_replica_runs()
    {
        var rescues = Of("valkey-two-machines-fail-one-after-the-other").Rescues;

        Assert.Contains("only in the memory of n9", rescues[^1]);
        Assert.All(rescues, rescue => Assert.DoesNotContain("back first", rescue));
    }

    [Fact]
    public void The_steps_to_repair_a_shard_stand_under_the_incident_of_its_primary() => Assert.StartsWith(
        "n2 and n5 stopped",
        Assert.Single(
            Of("valkey-two-machines-fail-one-after-the-other").Incidents,
            one => one.Advice.Contains("TAKEOVER", Ordinal)).Title);

    [Fact]
    public void The_shutdown_of_all_replicas_is_no_outage_while_their_primaries_run() => Assert.Contains(
        Of("valkey-replicas-shut-down-before-their-primaries").Interruptions,
        one => one.Text.Contains("n1, n2 and n3 ran on, the last until 20:34:55.", Ordinal));

    // A forced failover on n4 then raised the missing keys from 30 to 1,091.
    [Fact]
    public void A_replica_needs_no_forced_failover_once_another_has_taken_over()
    {
        var incidents = Of("valkey-other-replica-takes-over-from-a-blocked-one").Incidents;

        Assert.Contains(incidents, one => one.Title.EndsWith("n7 served the shard from 23:50:33 on.", Ordinal));
        Assert.All(incidents, one => Assert.DoesNotContain("FORCE", one.Advice));
    }

    [Fact]
    public void The_shutdown_of_a_replica_has_requested_no_failover() => Assert.Contains(
        "A replica serves no slots", Of("valkey-replica-stops-during-a-planned-failover").OngoingFirst[0].Advice);

    // n6 had followed n8 for 89 s.
    [Fact]
    public void A_winner_lacks_no_writes_of_a_primary_that_it_had_left() => Assert.All(
        Of("redis-takeover-from-the-successor-of-a-cut-off-primary").DataWarnings,
        warning => Assert.DoesNotContain("had run without it", warning));

    [Fact]
    public void The_restart_of_one_shard_is_no_outage_of_all_members()
    {
        var effect = Of("redis-one-shard-restarts-with-its-replicas-first").Interruptions[^1].Text;

        Assert.Contains("so the rest of the cluster may have run", effect);
        Assert.Contains("so writes to their slots failed", effect);
    }

    // It had saved 353 keys, and loaded 73. Its stopped replicas still had all.
    [Fact]
    public void A_primary_that_returns_with_an_older_snapshot_than_it_saved_has_lost_writes() => Assert.StartsWith(
        "Data may be lost: n1 started at 23:48:02 from a snapshot of about 23:47:43, although it had saved a newer one",
        Assert.Single(Of("redis-primary-returns-with-an-old-volume").Rescues));

    [Fact]
    public void A_replica_that_migrates_has_not_lost_its_primary() => Assert.All(
        Of("redis-replica-migrates-to-a-primary-without-a-log").Notes,
        note => Assert.DoesNotContain("n8 lost its primary", note));

    // INFO keyspace showed 1,063 keys of the former shard. RANDOMKEY returns none of those in Redis, and one of
    // another slot in Valkey.
    [Fact]
    public void A_replica_whose_copy_is_not_in_the_logs_is_checked_for_the_keys_of_another_shard() => Assert.Contains(
        "RANDOMKEY has to return one", Of("redis-tails-lack-the-migration-of-a-replica").Rescues[0]);
}
