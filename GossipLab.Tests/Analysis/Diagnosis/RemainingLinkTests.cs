using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// In Redis 8.8.0, n1 and n5 are cut off, and all links but that between n1 and n6 are repaired. n6 then keeps its flag
/// on the primary n1, refuses commands, and writes nothing about that.
/// </summary>
public sealed class RemainingLinkTests
{
    // A minute after the repair, n3 is killed, and n4 takes over.
    private const string WithFailover = "redis-failover-beside-a-cut-link";

    [Fact]
    public void A_node_whose_log_lacks_only_the_return_of_another_may_be_cut_off_from_that_one() => Assert.EndsWith(
        "n6 has written nothing since 03:42:35, and may be down, or cut off from n1, whose return the others report.",
        Of("redis-one-link-stays-cut").State?.Headline);

    [Fact]
    public void A_node_that_runs_on_with_a_flag_that_the_others_have_cleared_is_named() => Assert.Contains(
        "Most nodes had cleared the flag of n1 by 03:37:53, but not n6: check the network from there to n1.",
        Of(WithFailover).State?.Details);

    [Fact]
    public void Its_refusal_does_not_join_two_outages_of_the_other_nodes() => Assert.Contains(
        Of(WithFailover).Interruptions, one => one.Text.StartsWith(
            "The cluster was unavailable: n1, n2, n4 and n5 could not serve commands for 1.2 s, from 03:39:05"));

    [Fact]
    public void Its_refusal_is_no_reason_to_force_the_failover_of_a_primary_that_has_been_replaced() =>
        Assert.DoesNotContain(Of(WithFailover).Causes, cause => cause.Advice.Contains("FAILOVER FORCE"));
}
