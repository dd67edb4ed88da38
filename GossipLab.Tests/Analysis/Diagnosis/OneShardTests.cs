using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The logs of one or two nodes of Redis lack most of what the cluster has done.</summary>
public sealed class OneShardTests
{
    [Fact]
    public void Slots_are_not_called_unserved_if_a_witness_has_seen_the_cluster_recover() =>
        Assert.DoesNotContain("not served", Of("redis-takeover-outside-the-logs").State?.Text);

    [Fact]
    public void A_failover_can_be_in_a_log_that_is_missing() =>
        Assert.Contains("unless a replica whose log is missing has taken over",
            Of("valkey-promotion-of-a-node-without-a-log").State?.Text);

    [Fact]
    public void A_freeze_ends_with_the_next_line_of_its_node_and_not_with_the_restart_of_its_witness()
    {
        var diagnosis = Of("redis-flag-cleared-by-a-restarted-witness");

        var freeze = diagnosis.Causes.Single(cause => cause.Kind == FaultKind.FrozenProcess);
        Assert.Contains("until 14:08:16", diagnosis.Describe(freeze));
        Assert.DoesNotContain(freeze.For, evidence => evidence.Text.Contains("for 55 s"));
    }

    [Theory]
    [InlineData("redis-frozen-beside-a-refusing-primary", "n2 probably stopped")]
    [InlineData("redis-woken-up-beside-a-refusing-primary", "r2 stopped or hung")]
    public void A_refusal_at_another_host_tells_nothing_about_a_silent_node(string log, string claim) =>
        Assert.DoesNotContain(claim, Of(log).Summary);

    [Fact]
    public void A_freeze_that_only_the_lost_majority_shows_can_have_ended_before_that_was_back() =>
        Assert.Contains(Of("redis-majority-back-after-a-freeze").Causes,
            cause => cause.Title.StartsWith("r2 stood still") && cause.Period.MayEndEarlier);

    [Fact]
    public void A_node_that_was_called_possibly_failing_has_been_suspected() =>
        Assert.DoesNotContain("shows a suspicion", Of("valkey-only-log-of-a-cut-link").Summary);

    // Only n4 requires full coverage. The others flag n3 too, and serve on; the tail of n6 has no line about its state.
    [Fact]
    public void Tails_of_one_node_that_requires_full_coverage_show_no_outage_of_the_cluster() => Assert.DoesNotContain(
        Of("valkey-tails-of-one-node-with-full-coverage").Interruptions,
        one => one.Text.Contains("The cluster is unavailable"));
}
