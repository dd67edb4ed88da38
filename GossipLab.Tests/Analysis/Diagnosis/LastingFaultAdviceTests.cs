using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The last step for a fault that lasts. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class LastingFaultAdviceTests
{
    [Theory]
    [InlineData("consul-kill-beside-blocked-udp")]
    [InlineData("redis-wrong-address-then-a-killed-replica")]
    [InlineData("valkey-link-cut-then-kill")]
    public void A_killed_member_that_the_cluster_works_without_is_started_last(string recording) =>
        Assert.Single(Of(recording).Causes, cause => IsStart(cause.Steps[^1]));

    // In the first, the killed primary has writes that its successor lacks. In the second, it was forgotten.
    [Theory]
    [InlineData("redis-replica-returns-just-after-the-kill-of-its-primary")]
    [InlineData("valkey-slots-of-a-lost-shard-are-reassigned")]
    public void A_node_gets_no_plain_start_if_that_can_lose_keys_or_does_not_bring_it_back(string recording) =>
        Assert.DoesNotContain(Of(recording).Causes.SelectMany(cause => cause.Steps), IsStart);

    [Fact]
    public void A_server_that_is_rejected_uses_up_the_margin_of_the_quorum() => Assert.All(
        Of("consul-two-servers-change-their-data-center").Causes,
        cause => Assert.Contains("stop no server that still works", cause.Steps[^1]));

    private static bool IsStart(string step) => step.Contains("unless the end was intended", StringComparison.Ordinal);
}
