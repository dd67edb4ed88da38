using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Redis 8.8.0 and Valkey 9.1.0: primaries return without their volumes, at new addresses.</summary>
public sealed class LostVolumeTests
{
    // Two of three do. Their old ids are flagged three minutes later, when takeovers have restored the majority.
    private static ClusterDiagnosis Diagnosis => Of("redis-old-ids-are-flagged-after-two-takeovers");

    [Fact]
    public void A_late_flag_on_an_old_id_is_no_further_incident() =>
        Assert.DoesNotContain(Diagnosis.Incidents, one => one.Title.Contains("No cause", StringComparison.Ordinal));

    [Fact]
    public void The_network_is_not_blamed_if_a_replica_misses_the_old_id() =>
        Assert.DoesNotContain(Diagnosis.Causes, cause => cause.Kind == FaultKind.ReplicationBroken);

    [Fact]
    public void A_replica_that_has_copied_another_shard_is_not_promoted() => Assert.DoesNotContain(
        Of("valkey-primaries-swap-addresses-and-one-loses-its-volume").Incidents,
        one => one.Advice.Contains("FAILOVER FORCE", StringComparison.Ordinal));

    [Fact]
    public void An_old_id_cannot_take_writes_behind_a_cut() => Assert.Empty(Diagnosis.DataWarnings);
}
