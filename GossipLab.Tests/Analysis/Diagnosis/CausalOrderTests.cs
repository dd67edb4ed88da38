using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A line before its cause proves that a clock differs. Redis 8.8.0; the times were changed later.</summary>
public sealed class CausalOrderTests
{
    // The clock of n2 is 90 s ahead, so the others flag its id before it has drawn it.
    [Fact]
    public void A_likely_shift_is_applied_if_it_puts_the_lines_in_order()
    {
        var diagnosis = Of("redis-clock-of-a-frozen-primary-is-ahead");

        Assert.Contains(diagnosis.Notes, note => note.StartsWith("The clock of n2 seems", StringComparison.Ordinal));
        Assert.Contains("n2 is down", diagnosis.State?.Headline);
    }

    // The clock of n1 is 40 s behind, so it follows n4 before that one takes over.
    [Fact]
    public void Without_a_known_shift_the_log_is_set_aside()
    {
        var diagnosis = Of("redis-clock-of-a-replaced-primary-is-behind");

        Assert.Contains("Its clock is at least 16.5 s behind the others", Assert.Single(diagnosis.Log.SetAside));
        Assert.DoesNotContain("split brain", diagnosis.State?.Headline);
    }
}
