using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Web.Features.Sweep;

namespace GossipLab.Tests.Services.Sweeps;

/// <summary>A link can fill in the form of a sweep.</summary>
public sealed class SweepLinkTests
{
    [Fact]
    public void A_link_contains_the_run_the_parameters_their_ranges_and_the_metric()
    {
        var draft = SweepLink.Read(new Uri("http://here/sweep?s=hello&x=nodes&from=16&to=64&step=16&y=lossPercent"
            + "&yfrom=0&yto=20&ystep=10&metric=messages&seeds=40"), out var error);

        Assert.Null(error);
        var plan = draft.Plan(out error)!;
        Assert.Null(error);
        Assert.Equal(("Nodes", "LossPercent"), ($"{plan.X.Parameter}", $"{plan.Y!.Parameter}"));
        Assert.Equal([16, 32, 48, 64], plan.X.Values);
        Assert.Equal([0, 10, 20], plan.Y.Values);
        Assert.Equal((RunMetric.Messages, 40, "hello"), (plan.Metric, plan.Seeds, draft.Scenario));
    }

    [Theory]
    [InlineData("x=fun", "The link's x must be one of nodes, mode, fanOut, intervalMilliseconds")]
    [InlineData("metric=", "The link's metric must be one of secondsToHalf")]
    [InlineData("s=../etc", "The link's s must be one of push-64, ")]
    [InlineData("from=-1", "The link's from must be a whole number from 0 to 3,600,000.")]
    [InlineData("seeds=99999999999", "The link's seeds must be a whole number")]
    public void An_invalid_value_is_reported_and_ignored(string query, string reason)
    {
        var draft = SweepLink.Read(new Uri($"http://here/sweep?{query}"), out var error);

        Assert.StartsWith(reason, error, StringComparison.Ordinal);
        Assert.Equal(SweepJson.Write(new SweepDraft().Plan(out _)!), SweepJson.Write(draft.Plan(out _)!));
    }
}
