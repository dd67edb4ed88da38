using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Redis 8.8.0 and Valkey 9.1.0: a repair by hand can cost the last copy of a shard.</summary>
public sealed class AbandonedShardTests
{
    [Fact]
    public void The_keys_stay_missing_if_that_replica_takes_over_in_its_new_shard() => Assert.Contains(
        "n5 dropped its keys when it copied another shard at 10:39:13",
        Assert.Single(Of("redis-moved-replica-takes-over").DataWarnings));

    [Theory]
    [InlineData("redis-replica-of-a-dead-primary-is-moved", "when it copied another shard at 10:39:13")]
    [InlineData("redis-replica-of-a-dead-primary-is-reset", "when it was reset, by 10:37:40")]
    public void A_replica_that_leaves_its_dead_primary_has_dropped_the_keys(string recording, string how)
    {
        var diagnosis = Of(recording);

        Assert.Contains(
            $"n5 dropped its keys {how}, while its primary n1 refused connections.",
            Assert.Single(diagnosis.DataWarnings));
        Assert.Contains(diagnosis.Rescues, text => text.StartsWith("n6 may have the only", StringComparison.Ordinal));
    }

    [Fact]
    public void A_takeover_that_ends_the_process_is_no_reset() =>
        Assert.Empty(Of("valkey-takeover-on-a-full-disk").DataWarnings);

    [Fact]
    public void A_frozen_replica_is_cut_off_before_it_can_follow_the_new_owner_of_its_slots() => Assert.Contains(
        "cut it off from all other nodes before you wake it",
        Assert.Single(Of("redis-slots-are-given-away-beside-a-frozen-replica").Rescues));

    // The copies of both data folders had no key.
    [Fact]
    public void Nodes_that_run_behind_a_cut_save_their_keys_before_its_repair() => Assert.Contains(
        "run SAVE on each that still runs", Assert.Single(Of("redis-slots-of-a-cut-off-shard-are-given-away").Rescues));

    [Fact]
    public void Nothing_is_to_be_saved_from_forgotten_nodes_that_have_copied_the_new_owner()
    {
        var diagnosis = Of("valkey-forgotten-shard-starts-and-drops-its-keys");

        Assert.EndsWith("look for a backup.", Assert.Single(diagnosis.DataWarnings));
        Assert.DoesNotContain("may not be gone yet", diagnosis.State?.Headline);
    }

    [Fact]
    public void The_replica_that_has_followed_the_new_owner_is_named() => Assert.Contains(
        "That has happened to n5 at 10:37:38.",
        Assert.Single(Of("redis-woken-replica-follows-the-new-owner").DataWarnings));

    // The snapshot had 153,248 keys. The failover left 97,099.
    [Fact]
    public void The_final_snapshot_of_a_primary_is_preferred_to_a_replica_that_was_behind()
    {
        var rescues = string.Join(' ', Of("valkey-primary-shuts-down-beside-a-frozen-replica").Rescues);

        Assert.Contains("Its final snapshot is the newer copy", rescues);
        Assert.DoesNotContain("FAILOVER FORCE", rescues);
    }

    [Fact]
    public void A_replica_with_the_only_copy_is_not_to_catch_up_with_an_empty_primary() => Assert.Contains(
        Of("redis-forced-failover-of-a-blocked-replica-times-out").Cautions,
        text => text.EndsWith("Save its keys before it reaches its primary.", StringComparison.Ordinal));
}
