using System.Text.Json;
using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Scheduling;
using GossipLab.Screens.Pages;
using GossipLab.Services.Sweeps;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Race;

namespace GossipLab.Site.Files;

/// <summary>
/// The results of many runs, which a browser would need minutes for: the other seeds of each lesson step, and the chart
/// of pauses. They come from the same series as in the dashboard.
/// </summary>
internal static class StoredRuns
{
    /// <summary>Adds a file for each lesson and story, and one for the chart.</summary>
    public static void Add(SiteFiles assets, LessonCatalog catalog, List<Lesson> lessons, CancellationToken cancel)
    {
        foreach (var lesson in lessons)
        {
            var following = lessons.SkipWhile(other => other != lesson).Skip(1)
                .FirstOrDefault(other => other.Story is null == lesson.Story is null);
            var stored = new SiteLesson(lesson.File, following?.Slug, BandsOf(catalog, lesson, cancel))
            {
                FollowingTitle = following?.Title ?? "",
            };
            assets.Add(SiteLesson.PathOf(lesson.Slug), JsonSerializer.Serialize(stored, SiteJson.Default.SiteLesson));
        }

        var curves = Complete(new PauseSweep().Series, cancel)!; // A complete series has all curves.
        List<SitePauses> pauses = [.. ComparedDetector.All.Select(one => PausesOf(one, curves[one.Key]))];
        assets.Add(SitePauses.FileName, JsonSerializer.Serialize(pauses, SiteJson.Default.Pauses));
    }

    private static List<SiteBand> BandsOf(LessonCatalog catalog, Lesson lesson, CancellationToken cancel)
    {
        var runs = from step in lesson.Steps.Index()
                   where step.Item.HasOtherRuns
                   from variation in Enumerable.Range(0, step.Item.Variations.Count).Cast<int?>().Prepend(null)
                   let scenario = variation is { } index ? step.Item.Variations[index].Scenario : step.Item.Scenario
                   select (Step: step.Index, Variation: variation, Series: catalog.RunsOf(step.Item, scenario));
        return
        [
            .. from run in runs.ToList().AsParallel().AsOrdered()
               let answers = Complete(run.Series, cancel)?.Answers ?? []
               select new SiteBand(run.Step, run.Variation, [.. answers.Select(answer => answer.Values)]),
        ];
    }

    private static TSummary? Complete<TRun, TSummary>(RunSeries<TRun, TSummary> series, CancellationToken cancel)
        where TRun : class
    {
        while (!series.IsComplete)
        {
            cancel.ThrowIfCancellationRequested();
            series.MeasureNext(() => cancel.IsCancellationRequested);
        }

        return series.Summary;
    }

    private static SitePauses PausesOf(ComparedDetector detector, PauseCurve curve)
    {
        var simulated = PauseCurve.Lengths.Select(
            (seconds, place) => new PausePoint(seconds, (double)curve.DeathsAt(place) / curve.BySeed.Count));
        var real = detector.Pauses.Select(pause => new PausePoint(pause.Seconds, (double)pause.Deaths / pause.Runs));
        var readings = Enumerable.Range(0, PauseCurve.Lengths.Count + 1).Select(at => DetectorText.Reading(curve, at));
        return new SitePauses(new PauseLine(detector.Key, [.. simulated], [.. real]), [.. readings]);
    }
}
