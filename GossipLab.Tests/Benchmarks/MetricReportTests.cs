using GossipLab.Analysis.Runs;
using GossipLab.Benchmarks;

namespace GossipLab.Tests.Benchmarks;

/// <summary>Each metric has the same meaning in all parts of the product that measure runs.</summary>
public sealed class MetricReportTests
{
    [Fact]
    public async Task All_metrics_of_ten_runs_agree_wherever_they_are_shown()
    {
        using var output = new StringWriter();

        var agree = await MetricReport.PrintAsync(output);

        Assert.True(agree, $"{output}");
        Assert.Equal(10, MetricReport.Runs.Count);
        Assert.All(Enum.GetValues<RunMetric>(),
            metric => Assert.Contains($"split | {metric} | sweep", $"{output}", StringComparison.Ordinal));
        Assert.Matches(@"split \| BytesPerNodeSecond \| sweep .*, lab .*, lessons .*, tune ", $"{output}");
        Assert.Matches(@"hello \| RoundsToAll \| sweep \d.*, lab .*, lessons ", $"{output}");
        Assert.Contains("split | Disagreement | sweep 0.667, command line 0.667, lab 0.667, lessons 0.667",
            $"{output}", StringComparison.Ordinal);
    }
}
