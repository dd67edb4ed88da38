using GossipLab.Analysis.Detectors;
using GossipLab.Services.Sweeps;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Tests.Services;

/// <summary>
/// Results that the dashboard has as files. These tests compute a sample again, and <c>.ci/run</c> all of them.
/// </summary>
public sealed class StoredResultTests
{
    private const string Advice =
        "is out of date. Write it again: dotnet run --project GossipLab.Benchmarks -- stored --write";

    [Fact]
    public void The_chart_of_pauses_is_complete_at_once_and_shows_what_its_runs_give()
    {
        var series = new PauseSweep().Series;

        Assert.True(series.IsComplete, $"{StoredPauses.FileName} {Advice}");
        foreach (var (place, detector) in ComparedDetector.All.Index())
        {
            var seed = PauseCurve.Seeds - (5 * place % PauseCurve.Seeds);
            var stored = series.Summary![detector.Key].BySeed[seed - 1];
            var measured = PauseCurve.Measure(detector, (ulong)seed);
            Assert.True(
                stored.Deaths.SequenceEqual(measured.Deaths) && stored with { Deaths = measured.Deaths } == measured,
                $"{StoredPauses.FileName} {Advice}");
        }
    }

    [Fact]
    public void The_slow_band_of_lesson_1_is_complete_at_once_and_begins_with_what_its_runs_give()
    {
        const int sample = 5;
        var catalog = new LessonCatalog();
        var step = catalog.All[0].Steps[6];
        var measured = LessonBand.RunsOf(step, step.Scenario);

        var stored = catalog.RunsOf(step, step.Scenario);
        while (measured.Done < sample && measured.MeasureNext(() => false))
        {
        }

        Assert.True(stored.IsComplete);
        Assert.True(
            stored.Summary?.Planned == measured.Summary!.Planned
                && stored.Summary.Answers.Take(sample).SequenceEqual(measured.Summary.Answers),
            $"{StoredBand.FileName} {Advice}");
    }

    [Fact]
    public void A_variation_of_that_step_has_runs_of_its_own()
    {
        var catalog = new LessonCatalog();
        var step = catalog.All[0].Steps[6];

        Assert.Equal(0, catalog.RunsOf(step, step.Variations[0].Scenario).Done);
    }
}
