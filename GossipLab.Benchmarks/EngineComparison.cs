using System.Diagnostics;
using System.Globalization;
using System.Text;
using GossipLab.Simulation.Engine;

namespace GossipLab.Benchmarks;

/// <summary>
/// Compares the speed of two builds of the simulator. They run the same workloads in turns in one process, so that both
/// see the same load of the machine: the ratio is reliable even if the times are not.
/// </summary>
internal static class EngineComparison
{
    private const int MinRounds = 3;

    private const string Document = """
        # Comparison of two builds of the simulator

        Written by `dotnet run -c Release --project GossipLab.Benchmarks -- engine --against DIR`. Both builds run the
        same workloads in turns in one process. The times are medians of thread CPU time; "faster" is the median of the
        ratios of each pair of runs. "Allocated" is the memory allocated in a run. The last column compares a result of
        the runs, such as the number of messages.

        """;

    // The JIT compiler optimizes in the background while a workload repeats.
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(3);

    // Long workloads get fewer rounds.
    private static readonly TimeSpan MaxPerWorkload = TimeSpan.FromSeconds(20);

    /// <summary>The version of this build, with its commit.</summary>
    public static string OwnVersion => VersionOf(typeof(SimulatedCluster).Assembly.Location);

    /// <summary>
    /// Prints one line for each workload. A run of all workloads also writes docs/reference/BENCHMARKS.md.
    /// </summary>
    /// <param name="folder">The folder of the other build.</param>
    /// <param name="only">Text that the workload names must contain; null for all workloads.</param>
    /// <param name="rounds">Maximum number of runs of each workload with each build; at least 3.</param>
    public static void Run(string folder, string? only, int rounds)
    {
        var other = OtherBuild.Measure(folder);
        var before = VersionOf(Path.Combine(folder, OtherBuild.RequiredFile));
        var text = new StringBuilder(Document);
        Add($"\nThe other build is {before}, this build is {OwnVersion}.\n");
        Add("| workload | other build, ms | this build, ms | faster | allocated, kB | results |");
        Add("|---|--:|--:|--:|--:|---|");
        foreach (var name in Workloads.Named(only))
        {
            Add(Compare(name, other, rounds));
        }

        if (only is null)
        {
            BenchmarkDocument.Replace(text.ToString());
        }

        void Add(string line)
        {
            Console.WriteLine(line);
            text.Append(line).Append('\n');
        }
    }

    private static string Compare(
        string name, Func<string, int, (TimeSpan Cpu, long Bytes, long Result)> other, int rounds)
    {
        Workloads.WarmUp(run => other(name, run), WarmUp);
        Workloads.WarmUp(run => Workloads.Measure(name, run), WarmUp);
        var before = new List<double>();
        var now = new List<double>();
        var ratios = new List<double>();
        var areEqual = true;
        var bytes = (Before: 0L, Now: 0L);
        var used = TimeSpan.Zero;
        for (var round = 0; round < MinRounds || (round < rounds && used < MaxPerWorkload); round++)
        {
            // The order alternates, because the first run of a pair can find the caches in another state.
            var first = round % 2 == 0 ? Workloads.Measure(name, round) : default;
            var old = other(name, round);
            var own = round % 2 == 0 ? first : Workloads.Measure(name, round);
            before.Add(old.Cpu.TotalMilliseconds);
            now.Add(own.Cpu.TotalMilliseconds);
            ratios.Add(old.Cpu / own.Cpu);
            areEqual &= old.Result == own.Result;
            bytes = (old.Bytes, own.Bytes);
            used += old.Cpu + own.Cpu;
        }

        return string.Create(CultureInfo.InvariantCulture,
            $"| {name} | {Median(before):0.00} | {Median(now):0.00} | {Median(ratios):0.00}x | "
            + $"{bytes.Before / 1e3:0} → {bytes.Now / 1e3:0} | {(areEqual ? "equal" : "different")} |");
    }

    // For example "1.0.0+dc6fe32", with the commit of the build.
    private static string VersionOf(string file)
    {
        var version = FileVersionInfo.GetVersionInfo(file).ProductVersion ?? "unknown";
        var commit = version.IndexOf('+', StringComparison.Ordinal);
        return commit < 0 ? version : version[..Math.Min(version.Length, commit + 8)];
    }

    private static double Median(List<double> values)
    {
        values.Sort();
        return values[values.Count / 2];
    }
}
