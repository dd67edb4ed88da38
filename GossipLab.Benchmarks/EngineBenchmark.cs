using System.Text;
using static System.FormattableString;

namespace GossipLab.Benchmarks;

/// <summary>Measures the <see cref="Workloads"/> on one thread.</summary>
internal static class EngineBenchmark
{
    private const string Document = """
        # Runs of the simulator

        Written by `dotnet run -c Release --project GossipLab.Benchmarks -- engine`. The figures are medians of runs
        with different seeds, after a warm-up. Churn means that 1 % of the nodes crash per minute.

        """;

    /// <summary>Prints one line for each workload. A full run also writes docs/reference/BENCHMARKS.md.</summary>
    /// <param name="quick">Whether to measure only one run, after one other.</param>
    /// <param name="only">Text that the workload names must contain; null for all workloads.</param>
    public static void Run(bool quick, string? only)
    {
        var text = new StringBuilder(Document);
        Add($"\nBuild {EngineComparison.OwnVersion}, .NET {Environment.Version}, {ThreadClock.Name}.\n");
        Add("| workload | time, ms | allocated, kB |\n|---|--:|--:|");
        foreach (var name in Workloads.Named(only))
        {
            Workloads.WarmUp(run => Workloads.Measure(name, run), TimeSpan.FromSeconds(quick ? 0 : 3));
            var runs = Enumerable.Range(0, quick ? 1 : 9).Select(run => Workloads.Measure(name, run))
                .OrderBy(run => run.Cpu).ToList();
            var median = runs[runs.Count / 2];
            Add(Invariant($"| {name} | {median.Cpu.TotalMilliseconds:N1} | {median.Bytes / 1e3:N0} |"));
        }

        if (!quick && only is null)
        {
            BenchmarkDocument.Replace(text.ToString());
        }

        void Add(string line)
        {
            Console.WriteLine(line);
            text.Append(line).Append('\n');
        }
    }
}
