using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Planned work on Redis 8.8.0 while the link between n1 and its replica n4 is cut.</summary>
public sealed class HandoverTests
{
    [Fact]
    public void A_requested_failover_that_times_out_rules_out_health()
    {
        var diagnosis = Of("redis-manual-failover-times-out");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains("If its primary runs, do not stop that", Assert.Single(diagnosis.Cautions));
    }

    // In the recording, n4 lacked 309 of 409 keys.
    [Fact]
    public void A_replica_that_lagged_at_the_shutdown_of_its_primary_loses_data() => Assert.StartsWith(
        "Data may be lost: n4 took over at 18:17:44, but was behind n1",
        Assert.Single(Of("redis-lagging-replica-takes-over").DataWarnings));
}
