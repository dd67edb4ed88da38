using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Logs of Redis 8.8.0 that lack their past, as those of restarted pods do, or those of other nodes.</summary>
public sealed class NewLogFileTests
{
    // All six are killed. There were 600 keys before, and 300 after.
    [Fact]
    public void Primaries_that_all_start_from_a_snapshot_may_have_lost_writes() => Assert.Contains(
        Of("redis-new-logs-after-a-power-failure").Notes,
        note => note.StartsWith("n1, n2 and n3 restarted from a snapshot at 03:58:18", StringComparison.Ordinal));

    // All six are killed and started, and n2 cannot load its snapshot.
    [Fact]
    public void A_restart_of_all_is_not_told_as_one_of_the_last_node() => Assert.Contains(
        Of("redis-new-logs-with-a-damaged-snapshot").Incidents, one => one.Members.Count >= 5);

    [Fact]
    public void An_empty_copy_is_told_also_if_no_line_shows_a_cluster() => Assert.StartsWith(
        "n4 at 03:46:41 copied a primary that had no keys", Of("redis-tails-with-only-an-empty-copy").Notes[0]);

    // A primary and its replica are killed, with cluster-require-full-coverage no.
    [Fact]
    public void Two_failed_nodes_without_a_failover_can_be_a_shard() => Assert.Contains(
        "If one is a primary with slots, requests to these fail",
        Of("redis-survivors-without-full-coverage").State?.Text);
}
