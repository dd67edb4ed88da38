using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines of separate faults, or of old ones, must not make a larger fault. From Consul and Valkey.</summary>
public sealed class OverstatedFaultTests
{
    // For a minute each: port 8300 is blocked for n4, n5 loses half of its packets, the link from n1 to n2 is cut.
    [Fact]
    public void Three_faults_in_turn_are_no_partition()
    {
        var diagnosis = Of("consul-blocked-port-then-losses-then-a-cut-link");

        Assert.Empty(diagnosis.Causes);
        Assert.EndsWith("involving n1 and n2.", diagnosis.State?.Headline);
        Assert.Contains(diagnosis.Incidents, one => one.Title.Contains("Probes between n5"));
    }

    // n2 starts, lists n1, and then hears an old verdict on it for half a second.
    [Fact]
    public void A_first_join_and_one_return_are_no_flapping() =>
        Assert.DoesNotContain("again and again", Of("consul-tails-of-one-stale-verdict").Summary);

    // All are shut down at 13:41:03, n3 just before its replica n4. All but n4 start again 13 s later.
    [Theory]
    [InlineData(10)]
    [InlineData(20)]
    public void A_primary_can_be_back_in_a_tail_that_lacks_its_start(int lines) => Assert.EndsWith(
        "n4 is down (since 13:41:03).", TailsOf("valkey-all-but-one-return-after-a-shutdown", lines).State?.Headline);
}
