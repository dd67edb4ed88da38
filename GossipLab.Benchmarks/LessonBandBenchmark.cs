using System.CommandLine;
using GossipLab.Labs.Scheduling;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Benchmarks;

/// <summary>Measures how long each step of the built-in lessons waits for its runs with other seeds.</summary>
internal static class LessonBandBenchmark
{
    private const int Shown = 12;
    private const int WarmUpRuns = 10;

    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(1.5);

    public static Command CreateCommand()
    {
        var command = new Command("bands", "Measures the processor time for the band of each lesson step, and prints "
            + "the slowest. Exits with code 1 if one takes more than 1.5 s.");
        command.SetAction(_ => Run(Console.Out) ? 0 : 1);
        return command;
    }

    private static bool Run(TextWriter output)
    {
        var catalog = new LessonCatalog();
        var steps = catalog.All.SelectMany(lesson => lesson.Steps.Select(
            (step, index) => (Name: $"{lesson.Slug}, step {index + 1}", Step: step))).ToList();
        steps.ForEach(one => Measure(() => LessonBand.RunsOf(one.Step, one.Step.Scenario), WarmUpRuns));
        var times = steps
            .Select(one => (one.Name, Band: Measure(
                () => catalog.RunsOf(one.Step, one.Step.Scenario), LessonBand.Seeds)))
            .Select(one => (one.Name, one.Band.Time, one.Band.Runs)).OrderByDescending(one => one.Time).ToList();
        foreach (var (name, time, runs) in times.Take(Shown))
        {
            output.WriteLine($"{time.TotalSeconds,5:0.00} s, {runs,3} seeds: {name}");
        }

        output.WriteLine($"{times.Count(one => one.Time > MaxTime)} of {times.Count} steps take more than 1.5 s.");
        return times[0].Time <= MaxTime;
    }

    private static (TimeSpan Time, int Runs) Measure(Func<RunSeries<LessonAnswer, LessonBand>> begin, int runs)
    {
        var meter = Meter.Start();
        var series = begin();
        while (series.Done < runs && series.MeasureNext(static () => false))
        {
        }

        return (meter.Cpu, series.Done);
    }
}
