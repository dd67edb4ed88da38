using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A file, an id and an address of one node of Redis do not read as several nodes.</summary>
public sealed class RedisHeadlineTests
{
    [Theory]
    [InlineData("redis-tails-of-two-killed-primaries", "10.231.0.1:6379 and 10.231.0.2:6379")]
    [InlineData("valkey-tails-of-two-killed-primaries", "10.234.0.1:6379 and 10.234.0.2:6379")]
    public void Addresses_that_the_named_nodes_can_have_share_a_clause(string log, string addresses)
    {
        var state = StateOf(log);

        Assert.Contains($"; connections to {addresses} are refused", state?.Headline);
        Assert.DoesNotContain("the primary of", state?.Headline);
        Assert.StartsWith($"{addresses} can belong to r1 and r2.", state?.Details);
    }

    [Fact]
    public void A_suspicion_from_before_the_return_of_the_majority_follows_the_headline()
    {
        var state = StateOf("valkey-tails-with-an-old-suspicion");

        Assert.DoesNotContain("e3113939", state?.Headline);
        Assert.StartsWith("10.234.0.2:6379 can belong to r2. Before the majority was back, e3113939", state?.Details);
    }

    [Fact]
    public void A_node_that_was_shut_down_can_be_the_failed_id() => Assert.Contains(
        "r3 and r4 have left or were shut down (since 10:34:31) (perhaps the same as 28318016)",
        StateOf("valkey-tails-of-two-shutdowns")?.Headline);

    private static EndState? StateOf(string log) => Diagnose(Read($"sequences/{log}")).State;
}
