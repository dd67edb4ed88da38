using System.CommandLine;
using GossipLab.Analysis.Detectors;
using GossipLab.Services.Sweeps;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Benchmarks;

/// <summary>Simulates all runs again whose results the dashboard has as files.</summary>
internal static class StoredResults
{
    private const string Origin = "# Written by: dotnet run --project GossipLab.Benchmarks -- stored --write";

    /// <summary>Creates the command.</summary>
    public static Command CreateCommand()
    {
        var write = new Option<bool>("--write") { Description = "Writes the files instead of comparing them" };
        var command = new Command("stored", "Computes the stored chart of /compare and the stored band of a lesson "
            + "again. Exits with code 1 if a file differs.") { write };
        command.SetAction(given =>
        {
            var writes = given.GetValue(write);
            var isChartCurrent = Check($"GossipLab.Services/Sweeps/{StoredPauses.FileName}", MeasureChart, writes);
            var isBandCurrent = Check($"GossipLab.Teaching/Lessons/{StoredBand.FileName}", MeasureBand, writes);
            return isChartCurrent && isBandCurrent ? 0 : 1;
        });
        return command;
    }

    private static bool Check(string file, Func<string[]> measure, bool writes)
    {
        var path = Path.Combine(BenchmarkDocument.FindRoot(), file);
        var before = Environment.CpuUsage.TotalTime;
        string[] lines = [Origin, .. measure()];
        var seconds = (Environment.CpuUsage.TotalTime - before).TotalSeconds;
        if (writes)
        {
            File.WriteAllText(path, string.Join('\n', lines) + "\n");
        }

        var isCurrent = File.ReadLines(path).SequenceEqual(lines);
        var verdict = isCurrent ? "is up to date" : "is out of date; run this command with --write";
        Console.WriteLine(FormattableString.Invariant($"{file} {verdict} ({seconds:0.0} s of processor time)"));
        return isCurrent;
    }

    private static string[] MeasureChart()
    {
        var runs = from detector in ComparedDetector.All
                   from seed in Enumerable.Range(1, PauseCurve.Seeds)
                   select (Detector: detector, Seed: seed);
        return
        [
            "# detector, seed, x for each pause that ends in a death, time to detect a kill, time to fail over",
            .. runs.AsParallel().AsOrdered().Select(run =>
                StoredPauses.LineOf(run.Detector.Key, run.Seed, PauseCurve.Measure(run.Detector, (ulong)run.Seed))),
        ];
    }

    private static string[] MeasureBand()
    {
        var step = StoredBand.FindStep(new LessonCatalog())
            ?? throw new InvalidOperationException("the step of the stored band is gone");
        var series = LessonBand.RunsOf(step, step.Scenario);
        while (series.MeasureNext(static () => false))
        {
        }

        var answers = series.Summary?.Answers ?? [];
        return ["# the answer of the step with each other seed", .. answers.Select(StoredBand.LineOf)];
    }
}
