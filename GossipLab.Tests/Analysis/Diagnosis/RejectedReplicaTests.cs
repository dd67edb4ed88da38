using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Redis 8.8.0: a firewall rejects the client port of r1 from 01:33:22 to 01:33:48. r1 reports the loss of the old
/// connection of r5 only at 01:33:54, after the new one. r5 is frozen at 01:33:58.
/// </summary>
public sealed class RejectedReplicaTests
{
    [Fact]
    public void A_primary_that_refuses_for_longer_than_a_verdict_takes_is_not_called_down() => Assert.Contains(
        "(r1) refuses connections, but is not flagged as failed: a firewall may reject them",
        Of("redis-port-of-a-primary-is-rejected").State!.Headline);

    [Fact]
    public void The_end_of_a_replaced_connection_is_not_the_loss_of_the_replica()
    {
        var diagnosis = Of("redis-replica-connects-again-after-a-reject");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.StartsWith("Nobody was flagged as failed, but r5 could not connect to its primary between 01:33:22 and "
            + "01:33:47", diagnosis.Summary);
    }

    [Fact]
    public void The_end_of_a_replaced_connection_does_not_make_a_later_freeze_a_crash() => Assert.Equal(
        FaultKind.StoppedOrHung, Assert.Single(Of("redis-replica-freezes-after-it-has-connected-again").Causes).Kind);
}
