using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Excerpts of logs of Consul 1.7.3 can have only the verdicts of the side that is cut off.</summary>
public sealed class MinorityVerdictTests
{
    [Theory]
    [InlineData("consul-rotated-with-verdicts-of-one-side", "n1")]
    [InlineData("consul-rotated-with-verdicts-of-one-side", "n5")]
    [InlineData("consul-rotated-during-a-partition", "n3")]
    [InlineData("consul-one-log-of-each-side", "n5")]
    public void The_timeline_does_not_blame_a_member_of_the_larger_side(string recording, string name)
    {
        var kinds = BarsOf(recording, name).ConvertAll(bar => bar.Kind);

        Assert.Contains(OutageBarKind.OneSided, kinds);
        Assert.DoesNotContain(kinds, kind => kind is OutageBarKind.Failed or OutageBarKind.CutOff);
    }

    [Fact]
    public void The_headline_says_that_the_larger_side_is_unknown() =>
        Assert.Contains("which side of the cut is the larger one", Of("consul-one-log-of-each-side").State?.Headline);

    [Theory]
    [InlineData("consul-larger-side-is-killed-before-the-repair", "n5")]
    [InlineData("consul-tails-with-a-frozen-witness", "n2")]
    [InlineData("consul-filtered-after-two-cuts", "n2")]
    public void A_state_that_no_log_tells_is_drawn_as_unknown(string recording, string name) =>
        Assert.Equal(OutageBarKind.Unknown, BarsOf(recording, name).MaxBy(bar => (bar.To, bar.From))?.Kind);

    private static List<OutageBar> BarsOf(string recording, string name)
    {
        var diagnosis = Of(recording);
        return [.. OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == name)];
    }
}
