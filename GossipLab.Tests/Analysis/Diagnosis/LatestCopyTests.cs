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

    // Keys that expired during its absence gave n1 the offset 57,595. The complete snapshot of n5 has 45,161.
    [Fact]
    public void No_note_offers_a_failover_to_a_replica_that_has_missed_the_last_snapshot()
    {
        var rescues = Of("redis-stale-replica-has-the-higher-offset").Rescues;

        Assert.Contains("Bring n5 back in place of a failover", rescues[0]);
        Assert.All(rescues, rescue => Assert.DoesNotMatch("offset|FORCE", rescue));
    }

    // n5 was shut down with 200 keys. n1 was killed, restarted with 150, and saved these.
    [Fact]
    public void A_snapshot_from_after_a_crash_is_not_taken_for_newer() => Assert.DoesNotContain(
        Of("valkey-primary-saves-after-a-restart-from-a-snapshot").Rescues,
        rescue => rescue.Contains("in place of a failover", StringComparison.Ordinal));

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

        Assert.Contains("keep the empty servers stopped", Assert.Single(diagnosis.Rescues));
        Assert.StartsWith("While there is no leader, keep ", diagnosis.OngoingFirst[0].Steps[0]);
        Assert.Equal("Copy the data folders first.", diagnosis.OngoingFirst[0].Steps[1]);
    }

    // n4 and n5 were stopped as advised. The start of all five at once left 50 of 100 keys.
    [Fact]
    public void Empty_servers_that_were_stopped_are_not_started_with_the_others()
    {
        var diagnosis = Of("consul-two-empty-servers-of-five-are-stopped");
        var shutdown = Assert.Single(diagnosis.Causes, cause =>
            cause.Period.Until is null && cause.Title.StartsWith("n4 and n5 were shut down", StringComparison.Ordinal));

        Assert.StartsWith("n4 and n5 last started with an empty data folder", Assert.Single(diagnosis.Rescues));
        Assert.StartsWith("While there is no leader, keep n4 and n5 stopped", shutdown.Steps[^1]);
    }

    // n6 started empty, but has been a voter with all keys for 40 s. The log of its leader is missing.
    [Fact]
    public void A_new_server_that_has_registered_is_not_taken_for_empty() =>
        Assert.Empty(Of("consul-new-server-has-had-a-leader").Rescues);

    [Fact]
    public void The_vote_of_an_empty_server_gets_a_warning_among_five_servers_too() => Assert.Contains(
        "n1 had entries that it lacked", Assert.Single(Of("consul-empty-servers-of-five-elect").DataWarnings));

    // Two stale servers and an empty one have elected a leader. Only n1 and n2 have 40 of the 60 keys.
    [Fact]
    public void Servers_that_were_down_during_such_an_election_are_copied_before_their_start() => Assert.EndsWith(
        "Copy the data folders of n1 and n2 before they run again: they then drop them.",
        Assert.Single(Of("consul-two-of-five-servers-have-the-last-copy").Rescues));

    // n2 returns when the others are down, and only a client sees that. Then the others start empty.
    [Fact]
    public void A_return_that_only_a_client_sees_does_not_show_that_a_server_has_caught_up() => Assert.StartsWith(
        "Data may be lost: n2 had been away",
        Assert.Single(Of("consul-stale-server-returns-before-two-empty-ones").DataWarnings));

    // Keys had expired or were deleted, so the copy with more keys was the older one.
    [Theory]
    [InlineData("redis-killed-primary-has-the-newer-snapshot")]
    [InlineData("redis-two-primaries-are-shut-down-without-a-save")]
    public void Copies_of_a_shard_are_compared_by_their_last_writes_before_any_failover(string recording)
    {
        var steps = Of(recording).OngoingFirst[0].Steps;

        Assert.Contains("The newer copy is the one that got writes last", steps[1]);
        Assert.DoesNotContain(steps.Take(2), step => step.Contains("CLUSTER FAILOVER", StringComparison.Ordinal));
    }

    // The two entries that n1 drops have 50 keys.
    [Fact]
    public void Few_dropped_entries_get_a_warning_after_the_vote_of_an_empty_server() => Assert.Contains(
        "n1 had entries that it lacked, and dropped them at 20:13:11",
        Assert.Single(Of("consul-empty-server-elects-a-stale-one").DataWarnings));

    [Fact]
    public void A_stale_leader_is_found_if_its_log_begins_after_its_election() => Assert.StartsWith(
        "Data may be lost: n3 ", Assert.Single(Of("consul-tails-begin-after-a-stale-election").DataWarnings));

    // n5 has replaced n1, and n6 has replaced n2. The tails lack the first of these.
    [Fact]
    public void A_new_server_is_paired_with_the_last_one_that_went_before_it() => Assert.Contains(
        Of("consul-tails-after-two-replacements").Incidents,
        one => one.Title.EndsWith("Raft then had n6 in place of n2.", StringComparison.Ordinal));

    [Fact]
    public void The_report_labels_the_note_to_which_its_steps_refer()
    {
        var report = GossipLab.Cli.DiagnosisReport.Write(Of("consul-two-of-five-servers-have-the-last-copy"));

        Assert.Contains("\nData rescue: Data may be lost: n4 was elected", report);
        Assert.Contains("1. First save the data, as the \"Data rescue\" note says.", report);
    }

    [Fact]
    public void Servers_that_fail_to_start_count_against_the_quorum() => Assert.Contains(
        "If n1 and n2 are down, too few servers remain for a quorum",
        Of("consul-two-servers-cannot-load-their-data").State!.Headline);

    [Fact]
    public void The_steps_for_a_lost_quorum_name_a_recovery_as_the_last_resort() => Assert.StartsWith(
        "If too few can return with their data", Of("consul-two-servers-killed").OngoingFirst[0].Steps[1]);
}
