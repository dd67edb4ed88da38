using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults beside members that were removed before. Recorded with Redis 8.8.0 and Consul 1.7.3.</summary>
public sealed class RemovedNodeTests
{
    // n3 gives its slots away. It and n6 are removed with del-node, of which Redis writes nothing. Then n1 is killed.
    private const string ScaleIn = "redis-kill-soon-after-del-node";

    [Fact]
    public void A_replica_that_refuses_commands_as_a_primary_was_reset()
    {
        var diagnosis = CopiedAt(ScaleIn, "20:56:30");

        Assert.Equal([FaultKind.NodeReset, FaultKind.NodeReset], diagnosis.Incidents.Select(one => one.Kind));
        Assert.DoesNotContain("network", diagnosis.Summary);
    }

    [Fact]
    public void The_refusals_of_removed_nodes_do_not_make_the_others_missing()
    {
        var diagnosis = Of(ScaleIn);

        Assert.Empty(diagnosis.Others);
        Assert.StartsWith("n1 stopped", diagnosis.OngoingFirst[0].Title);
        Assert.StartsWith("since 20:56:39 at the latest", diagnosis.Describe(diagnosis.OngoingFirst[0]));
    }

    [Fact]
    public void The_advice_for_a_removed_replica_forces_no_failover() => Assert.All(
        Of(ScaleIn).Causes.Where(cause => cause.Kind == FaultKind.NodeReset),
        cause => Assert.DoesNotContain("FAILOVER", cause.Advice));

    // n4 leads with n5, and has removed the others. Its tail has lost the election.
    [Fact]
    public void A_server_that_has_just_removed_a_voter_leads() => Assert.StartsWith(
        "Start each server that is down", Assert.Single(Of("consul-tails-of-a-kill-on-the-larger-side").Causes).Advice);

    [Fact]
    public void A_server_that_joins_after_a_removal_is_a_successor_also_at_the_start_of_a_tail() => Assert.Contains(
        "n2 was replaced by a new server", Of("consul-tails-of-a-kill-after-a-replacement").State?.Headline);
}
