using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Repairs that let a stale copy win. Recorded with Redis 8.8.0 and Consul 1.7.3.</summary>
public sealed class LatestCopyTests
{
    // A forced failover left 1,012 of 13,009 keys, and 1,013 of 2,008.
    [Theory]
    [InlineData("redis-killed-primary-has-the-newer-snapshot", "n5 saved a snapshot at 20:07:41, when n1 did not")]
    [InlineData("redis-primary-saves-while-its-replica-is-down", "n1 saved a snapshot at 20:08:50, when n5 did not")]
    public void A_snapshot_from_the_absence_of_the_replica_is_the_first_rescue(string recording, string start) =>
        Assert.StartsWith(start, Of(recording).Rescues[0]);

    [Fact]
    public void A_snapshot_that_a_primary_saved_as_a_replica_is_not_taken_for_newer() => Assert.DoesNotContain(
        Of("valkey-new-replica-is-refused-by-a-dead-primary").Notes,
        note => note.Contains("saved a snapshot at 05:04:25", StringComparison.Ordinal));

    // n2 had 3,028 keys, and copied 1,006. At the same time, n5 sent a copy to its own replica.
    [Fact]
    public void A_copy_in_another_shard_does_not_hide_that_a_replaced_primary_dropped_its_keys() => Assert.Contains(
        Of("redis-two-shards-copy-at-the-same-time").Notes,
        note => note.StartsWith("n2 was replaced as primary, and dropped its keys", StringComparison.Ordinal));

    // One of the servers that are down has 100 keys, and the other 50.
    [Theory]
    [InlineData("consul-empty-server-waits-for-two-with-data")]
    [InlineData("consul-empty-server-hears-of-old-elections")]
    public void An_empty_server_is_stopped_before_those_with_data_are_started(string recording)
    {
        var diagnosis = Of(recording);

        Assert.Contains("stop the empty servers before you start one", Assert.Single(diagnosis.Rescues));
        Assert.Contains("\"Data rescue\"", diagnosis.OngoingFirst[0].Steps[0]);
    }

    // The two entries that n1 drops have 50 keys.
    [Fact]
    public void Few_dropped_entries_get_a_warning_after_the_vote_of_an_empty_server() => Assert.Contains(
        "n1 had entries that it lacked, and dropped them at 20:13:11",
        Assert.Single(Of("consul-empty-server-elects-a-stale-one").DataWarnings));

    [Fact]
    public void A_stale_leader_is_found_if_its_log_begins_after_its_election() => Assert.StartsWith(
        "Data may be lost: n3 ", Assert.Single(Of("consul-tails-begin-after-a-stale-election").DataWarnings));

    [Fact]
    public void Servers_that_fail_to_start_count_against_the_quorum() => Assert.Contains(
        "If n1 and n2 are down, too few servers remain for a quorum",
        Of("consul-two-servers-cannot-load-their-data").State!.Headline);

    [Fact]
    public void The_steps_for_a_lost_quorum_name_a_recovery_as_the_last_resort() => Assert.StartsWith(
        "If too few can return with their data", Of("consul-two-servers-killed").OngoingFirst[0].Steps[1]);
}
