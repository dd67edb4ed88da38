using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The last copy of some keys, also if a log is missing. Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class PartialRescueTests
{
    // n1 takes 50 writes behind a cut. Its successor n5 is killed, and would empty n1 at its next start.
    [Fact]
    public void The_rescue_of_a_warning_comes_before_the_one_in_an_advice() => Assert.StartsWith(
        "First save the data", Of("redis-old-primary-has-the-keys-of-a-killed-successor").OngoingFirst[0].Advice);

    // n1 is cut off until 19:52:52, and again from 19:53:07 on.
    [Fact]
    public void A_flag_that_outlasts_a_repair_keeps_its_cause()
    {
        var cut = Assert.Single(Of("redis-second-cut-long-after-the-return").Incidents);

        Assert.Equal(FaultKind.Partition, cut.Kind);
        Assert.Contains("lost it once more at 19:53:27", cut.Title);
    }

    // n1 is killed, and restarts at once without 200 keys.
    [Fact]
    public void A_copy_that_nothing_explains_is_not_healthy() =>
        Assert.Equal(DiagnosisVerdict.Unclear, Of("redis-quick-restart-without-the-log-of-the-primary").Verdict);

    // Only n2 has the last write. n3 is elected with the vote of the wiped n1.
    [Theory]
    [InlineData("n2")]
    [InlineData("n3")]
    public void The_server_with_the_last_write_is_named_without_its_log_or_that_of_the_winner(string missing)
    {
        var lines = LinesOf("sequences/consul-stale-server-is-elected-while-the-leader-is-down");

        var diagnosis = Diagnose(TextOf(lines.Where(line => line.Author != missing)));

        Assert.Contains("Copy the data folder of n2", Assert.Single(diagnosis.DataWarnings));
    }

    // n1 is frozen, and n2 and n3 are wiped. n2 then reports the election of n1 once more.
    [Fact]
    public void An_old_report_of_an_election_does_not_bring_the_data_back()
    {
        var diagnosis = Of("consul-old-election-of-a-frozen-server-without-a-log");

        Assert.StartsWith("Data is lost unless it is still on n1", Assert.Single(diagnosis.DataWarnings));
        Assert.DoesNotContain(diagnosis.Interruptions, one => one.Text.Contains("19:55:46"));
    }

    // All are killed at 19:52:30. The start of n2 fails at 19:53:20.
    [Fact]
    public void A_failed_start_does_not_date_the_end_before_it() =>
        Assert.DoesNotContain("noticed at 19:53:20", Of("consul-all-are-killed-and-one-start-fails").State?.Headline);

    // The primary n1 saves nothing, and its replica n5 saves 63 keys.
    [Fact]
    public void A_start_after_a_shutdown_of_all_nodes_can_empty_a_replica() => Assert.Contains(
        "Copy the data files of all first", Of("redis-all-shut-down-and-only-a-replica-saves").Interruptions[0].Text);

    // n1 restarts from an old append-only file. 18 s later n2 restarts without its keys.
    [Fact]
    public void The_loss_in_one_shard_does_not_hide_that_in_another() => Assert.Contains(
        Of("redis-two-shards-restart-with-wrong-files").DataWarnings, text => text.Contains("n1 at 20:14:41"));

    [Fact]
    public void Files_that_are_overwritten_get_no_rescue() => Assert.DoesNotContain(
        "copy its files", Assert.Single(Of("redis-forced-stale-replica-and-its-primary-is-back").DataWarnings));

    // n1 is frozen. n2 is killed, and a second later the leader n3 writes the removal of n1.
    [Fact]
    public void A_removal_counts_before_it_is_committed()
    {
        var diagnosis = Of("consul-removal-is-appended-as-the-quorum-ends");

        Assert.Contains("which holds for n1: bring back n2 first.", diagnosis.State?.Details);
        Assert.StartsWith("n2 stopped", diagnosis.OngoingFirst[0].Title);
        Assert.StartsWith("A leader has removed it", diagnosis.OngoingFirst[1].Advice);
    }

    // All servers are killed, and n1 and n2 return. The gossip of these two has never listed n3.
    [Fact]
    public void The_list_of_the_remaining_voters_shows_a_removal() => Assert.Contains(
        "which holds for n3: bring back n2 first.", Of("consul-voter-is-removed-without-a-leave").State?.Details);

    [Fact]
    public void A_wiped_server_whose_old_id_is_removed_has_no_vote()
    {
        var diagnosis = Of("consul-old-id-is-removed-without-a-majority");

        Assert.Contains("which holds for n2: bring back n3 first.", diagnosis.State?.Details);
        Assert.Contains("A leader has removed the old ID", diagnosis.Summary);
    }

    // n1 takes 20 writes behind a cut. Its successor n5 is killed before the repair.
    [Fact]
    public void A_former_primary_is_not_told_like_an_empty_replica() => Assert.Contains(
        Of("redis-former-primary-waits-for-its-dead-successor").Notes,
        note => note.StartsWith("n1 was a primary until 20:42:48") && note.Contains("still has its own keys"));

    // n3 restarts while it flags n1, whose cut is repaired. It serves again by itself 31 s later.
    [Fact]
    public void A_saved_flag_is_no_fault_of_the_network()
    {
        var text = Of("valkey-restarted-primary-keeps-a-flag").State?.Text;

        Assert.Contains("keeps the flags that it had saved", text);
        Assert.DoesNotContain("check the network", text);
    }

    [Fact]
    public void A_later_empty_copy_is_told_from_those_of_the_creation() => Assert.Contains(
        Of("redis-tails-of-a-wipe-just-after-the-creation").Notes, note => note.Contains("The last was n5."));
}
