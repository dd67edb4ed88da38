using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>
/// The results of the lessons match a synchronous reference model with 2,000 seeds (lessons.md section 4.3), for the
/// runs of each lesson and its variations with 200 seeds.
/// </summary>
public sealed class LessonReferenceTests
{
    private const int AsItIs = -1;
    private const double Rounding = 0.05;
    private static readonly LessonCatalog Shelf = new();

    [Theory]
    [InlineData("push-pull", 0, AsItIs, 11.15, new[] { 9, 13 })]
    [InlineData("push-pull", 0, 0, 6.68, new[] { 6, 8 })]
    [InlineData("push-pull", 0, 1, 5.16, new[] { 5, 6 })]
    [InlineData("push-pull", 1, AsItIs, 8.96, new[] { 7, 11 })]
    [InlineData("push-pull", 3, AsItIs, 5.98, new[] { 5, 7 })]
    [InlineData("loss-and-stopping", 0, AsItIs, 9.48, new[] { 7, 12 })]
    public void The_number_of_rounds_has_the_reference_mean_and_percentiles(
        string slug, int step, int change, double mean, int[] percentiles)
    {
        var band = BandOf(slug, step, change);

        AssertMean(mean, band, scale: 1);

        // A percentile of whole rounds can be on either side of a step.
        Assert.InRange(band.Range.Low, percentiles[0] - 1, percentiles[0] + 1);
        Assert.InRange(band.Range.High, percentiles[1] - 1, percentiles[1] + 1);
    }

    [Theory]
    [InlineData(AsItIs, 80.9)]
    [InlineData(0, 98.1)]
    [InlineData(1, 99.8)]
    [InlineData(2, 99.97)]
    public void A_fixed_number_of_rounds_informs_the_expected_share(int change, double percent) =>
        AssertMean(percent, BandOf("loss-and-stopping", 2, change), scale: 100.0 / 64);

    [Theory]
    [InlineData("a-budget", 0, new[] { 11.0, 7, 5, 4, 4 })]
    [InlineData("loss-and-stopping", 3, new[] { 12.0, 1, 0, 0, 0 })]
    public void Curves_over_several_runs_have_the_reference_medians(string slug, int step, double[] medians) =>
        Assert.Equal(medians, BandOf(slug, step, AsItIs).Points.Select(point => point.Median));

    [Theory]
    [InlineData("a-budget", 1, new[] { 319.0, 382, 366, 332, 612 })]
    [InlineData("push-pull", 4, new[] { 319.0, 768, 1_152 })]
    public void The_number_of_messages_until_all_are_informed_has_the_reference_median(
        string slug, int step, double[] medians)
    {
        var points = BandOf(slug, step, AsItIs).Points;

        // Messages are sent in rounds by all nodes, so the median of 200 runs can differ by a part of a round.
        Assert.All(points.Zip(medians), pair =>
            Assert.InRange(pair.First.Median, pair.Second * 0.85, pair.Second * 1.15));
    }

    [Fact]
    public void A_cluster_of_64_times_the_nodes_needs_less_than_three_times_the_rounds()
    {
        var points = BandOf("rumour", 6, AsItIs).Points;

        Assert.Equal((4.0, 7.0, 11.0), (points[0].Median, points[2].Median, points[6].Median));
    }

    private static LessonBand BandOf(string slug, int index, int change)
    {
        var step = Shelf.Find(slug)!.Steps[index];
        var scenario = change == AsItIs ? step.Scenario : step.Variations[change].Scenario;
        return SchedulerRig.Finish(LessonBand.RunsOf(step, scenario));
    }

    private static void AssertMean(double expected, LessonBand band, double scale)
    {
        Assert.InRange(band.Answers.Count, LessonBand.MinSeeds, LessonBand.Seeds);
        Assert.Equal(band.Planned, band.Answers.Count);
        var sample = new Sample();
        foreach (var answer in band.Answers)
        {
            sample.Add(answer.Value * scale);
        }

        sample.ShouldHaveMean(expected, Rounding, runs: 2_000);
    }
}
