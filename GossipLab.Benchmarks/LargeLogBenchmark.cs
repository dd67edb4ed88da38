using System.Diagnostics;
using System.Globalization;
using System.Text;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Services.Files;

namespace GossipLab.Benchmarks;

/// <summary>Measures the time and the memory for reading, diagnosing and replaying large logs.</summary>
internal static class LargeLogBenchmark
{
    private const double MaxSecondsPer100Megabytes = 10;
    private const long MaxMemoryMegabytes = 500;

    /// <summary>Measures the largest log that the page accepts, and one above the limit of the memory.</summary>
    /// <returns>Whether time and memory are within their limits.</returns>
    public static async Task<bool> RunAsync(TextWriter output)
    {
        await output.WriteLineAsync($"\nlog (MB) | lines | s per 100 MB (limit {MaxSecondsPer100Megabytes}) | "
            + $"peak memory of the process (MB, limit {MaxMemoryMegabytes}) | named first");
        return await MeasureAsync(200, output) & await MeasureAsync(2_000, output);
    }

    private static async Task<bool> MeasureAsync(int megabytes, TextWriter output)
    {
        await using var file = File.Create(Path.GetTempFileName(), 1 << 16, FileOptions.DeleteOnClose);
        Fill(file, megabytes * 1_000_000L);
        await Task.Yield(); // So that the stack no longer holds the previous diagnosis.
        GC.Collect(2, GCCollectionMode.Aggressive, blocking: true, compacting: true);

        var watch = Stopwatch.StartNew();
        var reader = new LogFileReader();
        await reader.ReadAsync(file, advanced: null, CancellationToken.None);
        var diagnosis = ClusterDiagnosis.Of(reader.Log.Finish()).WithSimulation();
        _ = new AccusationTable(diagnosis.Log);
        var seconds = watch.Elapsed.TotalSeconds * 100 / megabytes;

        using var process = Process.GetCurrentProcess();
        var peak = process.PeakWorkingSet64 / 1_000_000;
        await output.WriteLineAsync(
            $"{megabytes} | {diagnosis.Log.Lines:N0} | {seconds:0.0} | {peak} | {RecordedLog.NameOf(diagnosis)}");
        return seconds <= MaxSecondsPer100Megabytes && peak <= MaxMemoryMegabytes;
    }

    /// <summary>Writes a log in which a recorded fault returns every day. The agents start only on the first.</summary>
    public static void Fill(FileStream file, long bytes)
    {
        var text = File.ReadAllText(Path.Combine(RecordedLog.Folder, "starved-member.log"));
        var date = text.Substring(text.IndexOf(" [INFO]", StringComparison.Ordinal) - 19, 10);
        var later = string.Join('\n', text.Split('\n').Where(line =>
            !line.Contains("starting", StringComparison.Ordinal)
            && !line.Contains("refused", StringComparison.Ordinal)));
        for (var day = new DateOnly(2000, 1, 1); file.Position < bytes; day = day.AddDays(1))
        {
            file.Write(Encoding.UTF8.GetBytes(text.Replace(
                date, day.ToString("yyyy/MM/dd", CultureInfo.InvariantCulture), StringComparison.Ordinal)));
            text = later;
        }

        file.Position = 0;
    }
}
