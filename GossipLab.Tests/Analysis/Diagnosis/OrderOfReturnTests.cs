using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A replica is lost before its primary. Recorded with Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class OrderOfReturnTests
{
    // Repairing the cuts in the order of their start cost 189 acknowledged keys.
    [Fact]
    public void The_cut_of_the_primary_is_repaired_before_that_of_its_replica() => Assert.Contains(
        "Repair the way to n1 first. Bring n4 back only when",
        Assert.Single(Of("redis-replica-and-then-its-primary-are-cut-off").Rescues));

    // The replica won 7 s after the start of its primary, which then dropped 222 keys.
    [Fact]
    public void The_warning_lasts_while_a_primary_that_runs_again_is_still_flagged() => Assert.EndsWith(
        "Bring n4 back only when CLUSTER NODES on the other primaries no longer flags n1 as failed.",
        Assert.Single(Of("valkey-restarted-primary-is-flagged-while-its-replica-is-cut-off").Rescues));

    // It had never saved, so there were no files to copy.
    [Fact]
    public void A_replaced_primary_that_may_hang_is_saved_from_its_memory() => Assert.Contains(
        "cut it off from all other nodes before you wake it",
        Of("valkey-primary-freezes-after-a-blocked-replication").OngoingFirst[0].Advice);

    // n1 lost the majority 4 s before n4, which it had flagged, took over.
    [Fact]
    public void A_refusal_before_a_takeover_is_no_result_of_it() => Assert.Equal(
        FaultKind.Partition,
        Of("valkey-primary-is-cut-off-while-its-replica-is-frozen").Incidents[1].Kind);
}
