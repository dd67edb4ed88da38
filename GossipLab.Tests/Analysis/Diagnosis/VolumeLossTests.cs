using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Redis 8.8.0 and Valkey 9.1.0: primaries restart without their volumes, as pods with emptyDir do.</summary>
public sealed class VolumeLossTests
{
    // Its start emptied the replica, which had all 1,005 keys.
    [Fact]
    public void The_snapshot_of_a_wiped_primary_is_no_reason_to_start_it() => Assert.DoesNotContain(
        Of("redis-wiped-primary-is-stopped-and-saves").Notes,
        text => text.Contains("in place of a failover", StringComparison.Ordinal));

    [Fact]
    public void A_shard_is_lost_if_a_primary_and_then_its_successor_are_wiped()
    {
        var diagnosis = Of("valkey-primary-and-successor-lose-their-volumes");

        Assert.Contains("That can be all keys of a shard.", diagnosis.State?.Headline);
        Assert.Contains(diagnosis.Causes, cause => cause.Advice.Contains("--cluster fix", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("redis-two-primaries-move-without-volumes")]
    [InlineData("valkey-two-primaries-end-before-any-flag")]
    public void A_forced_failover_is_not_advised_alone_while_most_primaries_are_gone(string recording)
    {
        var diagnosis = Of(recording);

        Assert.Contains(
            diagnosis.Notes.Concat(diagnosis.Causes.Select(cause => cause.Advice)),
            text => text.Contains("run CLUSTER FAILOVER TAKEOVER in its place", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("redis-two-primaries-move-without-volumes")]
    [InlineData("redis-wiped-primary-is-started-twice")]
    public void A_start_under_a_new_id_does_not_end_the_outage_of_a_shard(string recording) => Assert.DoesNotContain(
        Of(recording).Interruptions, one => one.Text.Contains("took no requests for", StringComparison.Ordinal));
}
