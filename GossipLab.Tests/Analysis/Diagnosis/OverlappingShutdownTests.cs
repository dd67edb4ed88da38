using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Valkey 9.1.0. The replica n5 is shut down at 12:39:10 and its primary n1 at 12:39:14. They start at 12:39:34 and at
/// 12:39:59. n2 is killed at 12:40:30.
/// </summary>
public sealed class OverlappingShutdownTests
{
    private readonly ClusterDiagnosis _diagnosis = Of("valkey-shard-is-shut-down-then-a-primary-is-killed");

    [Fact]
    public void Members_that_were_down_together_were_not_restarted_one_after_the_other() => Assert.Equal(
        "n1 and n5 were shut down and restarted, and others took that for a failure. They were down together from "
            + "12:39:14 to 12:39:34.",
        _diagnosis.Incidents[0].Title);

    [Fact]
    public void A_replica_that_starts_late_does_not_make_the_timeout_seem_short() =>
        Assert.Contains(_diagnosis.Incidents, incident => incident.Title == "n2 stopped.");
}
