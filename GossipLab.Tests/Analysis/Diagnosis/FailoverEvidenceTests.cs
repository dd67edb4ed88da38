using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines that tell whether a failover has lost writes are used. Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class FailoverEvidenceTests
{
    // n1 takes 100 writes behind a cut. n4 takes over at 03:48:08, and refuses the offset of n1 at 03:48:50.
    [Fact]
    public void A_refused_offset_dates_the_loss_by_the_takeover()
    {
        var diagnosis = Of("valkey-late-refusal-of-a-cut-off-primary");

        Assert.Contains("Data may have been lost at about 03:48:08", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("whether there were", StringComparison.Ordinal));
    }

    [Fact]
    public void A_shutdown_with_a_failover_is_planned_and_loses_nothing_also_without_the_log_of_the_successor()
    {
        var diagnosis = Of("valkey-shutdown-failover-without-the-successor");

        Assert.StartsWith(
            "A failover was requested with the shutdown",
            diagnosis.Causes.Single(cause => cause.Kind == FaultKind.Shutdown).Advice);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("n1 was replaced", StringComparison.Ordinal));
    }

    // n2 ends with "1 of 1 replicas are in sync", n5 takes over at 03:54:25, and n2 starts again.
    [Fact]
    public void A_replica_was_in_sync_also_if_its_primary_has_restarted_since() => Assert.EndsWith(
        "whether the failover at 03:53:53 lost any.", Of("redis-shutdown-in-sync-and-a-later-start").State?.Headline);

    // n1 is cut off, and its successor n5 is killed. Starting n5 emptied the shard.
    [Fact]
    public void A_former_primary_that_may_not_take_over_is_named_as_the_one_with_the_keys() => Assert.Contains(
        Of("valkey-successor-is-killed-before-the-repair").Cautions,
        caution => caution.Contains("The return of the successor drops these keys", StringComparison.Ordinal));

    // n5 listens only on loopback.
    [Fact]
    public void Votes_that_were_given_point_to_the_way_back() => Assert.Contains(
        Of("redis-granted-votes-do-not-arrive").Notes,
        note => note.Contains("n2 and n3 have given theirs", StringComparison.Ordinal));

    // With cluster-require-full-coverage no, n2 and its replica are killed, and n2 is started again.
    [Fact]
    public void A_shard_that_was_down_without_a_refusal_is_still_told_afterward() => Assert.StartsWith(
        "The slots of n2 took no requests",
        Assert.Single(Of("redis-shard-is-down-without-full-coverage").Interruptions).Text);

    [Fact]
    public void A_replica_that_alone_misses_its_primary_must_not_take_over() =>
        Assert.EndsWith("a failover would lose writes.", Of("valkey-replica-misses-only-its-primary").Summary);
}
