using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A node of Redis 8.8.0 that is started again, and still does not take part.</summary>
public sealed class RestartedNodeTests
{
    // n1 is cut off at 04:42:09, shut down, and started at 04:42:35. The cut ends at 04:42:58.
    private const string BehindCut = "redis-restart-behind-a-repaired-cut";

    [Fact]
    public void A_restart_does_not_hide_the_cut_behind_which_it_happens() =>
        Assert.Contains(Of(BehindCut).Incidents, one => one.Kind == FaultKind.Partition);

    [Fact]
    public void Its_writes_can_be_saved_until_the_cut_is_repaired() => Assert.EndsWith(
        "copy its files, before you repair a cut that lasts.", CopiedAt(BehindCut, "04:42:57").DataWarnings[0]);

    [Fact]
    public void A_node_without_cluster_mode_is_not_said_to_hang() => Assert.Contains(
        Of("redis-replica-starts-without-cluster-mode").Causes,
        cause => cause.Title.StartsWith("n5 was started without cluster mode", StringComparison.Ordinal));

    [Fact]
    public void Of_two_nodes_with_one_id_the_later_one_is_to_be_stopped() => Assert.Contains(
        Of("redis-copy-of-a-running-replica").Causes,
        cause => cause.Advice.Contains("Then stop redis7,", StringComparison.Ordinal));

    [Fact]
    public void A_primary_that_returns_at_a_new_address_is_told_and_keeps_its_replica()
    {
        var diagnosis = Of("redis-primary-returns-at-a-new-address");

        Assert.Contains("n2 has announced the new address 10.3.0.22:6379 at 04:39:54.", diagnosis.Notes);
        Assert.Contains(diagnosis.State?.Roles ?? [], node => node.Role == "replica of n2");
    }
}
