using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>Runs the benchmarks with real node processes and prints their results.</summary>
internal static class NodesBenchmark
{
    private const int DefaultCycles = 1_000;
    private const int DefaultFaultSteps = 30;
    private const int Requests = 100_000;
    private const int Connections = 10_000;

    public static async Task<int> RunAsync(string what, int? count, int? seed)
    {
        var random = seed ?? Random.Shared.Next();
        return what switch
        {
            "four" => await FourAsync(),
            "crash" => await CrashAsync(count ?? DefaultCycles, random),
            "restart" => await GuaranteeBenchmark.RestartAsync(),
            "history" => await GuaranteeBenchmark.HistoryAsync(count ?? DefaultFaultSteps, random),
            "flood" => await FloodAsync(count ?? Requests, random),
            "footprint" => await FootprintAsync(),
            _ => await ThroughputAsync(),
        };
    }

    private static async Task<int> FourAsync()
    {
        var errors = await FourNodes.RunAsync(Console.Out, isFull: true);
        return errors.Count == 0 ? 0 : 1;
    }

    private static async Task<int> CrashAsync(int cycles, int seed)
    {
        await Console.Out.WriteLineAsync(Invariant($"seed {seed}"));
        var (acknowledged, missing) = await CrashTrial.RunAsync(cycles, seed, Console.Out);
        await Console.Out.WriteLineAsync(Invariant(
            $"{cycles} times kill -9, {acknowledged:N0} acknowledged writes, lost after {missing.Count} kills"));
        return missing.Count == 0 ? 0 : 1;
    }

    // Three floods in a row show whether the memory grows with each.
    private static async Task<int> FloodAsync(int requests, int seed)
    {
        const int Floods = 3;
        await Console.Out.WriteLineAsync(Invariant($"seed {seed}"));
        using var cluster = new ChildCluster();
        await cluster.StartAsync(2, "--preset", "fast");
        var faults = 0;
        await Console.Out.WriteLineAsync(Invariant($"memory before: {MegabytesOf(cluster.Nodes[0])} MB"));
        for (var flood = 1; flood <= Floods; flood++)
        {
            var watch = Stopwatch.StartNew();
            var result = await Flood.RunAsync(cluster.Nodes[0].Port, requests / Floods, seed + flood);
            faults += result.Faults;
            await Console.Out.WriteLineAsync(Invariant(
                $"{result.Requests:N0} requests, {result.Requests / watch.Elapsed.TotalSeconds:N0} per second"));
            await Console.Out.WriteLineAsync(Invariant(
                $"  5xx responses: {result.Faults} {result.FirstError}; closed connections: {result.Cut}"));
            await HoldOpenAsync(cluster, flood);
        }

        return faults == 0 ? 0 : 1;
    }

    private static async Task HoldOpenAsync(ChildCluster cluster, int value)
    {
        var open = await Flood.OpenAsync(cluster.Nodes[0].Port, Connections);
        var isUp = await cluster.Nodes[0].IsUpAsync();
        await cluster.Nodes[1].SetAsync(value);
        var gossip = await cluster.UntilAllHoldAsync(value.ToString(CultureInfo.InvariantCulture));
        await Console.Out.WriteLineAsync(Invariant(
            $"  {open.Count:N0} open connections, responds: {isUp}, receives a value in {gossip.TotalSeconds:0.00} s"));
        foreach (var client in open)
        {
            client.Dispose();
        }

        await Task.Delay(TimeSpan.FromSeconds(10));
        await Console.Out.WriteLineAsync(Invariant($"  memory 10 s later: {MegabytesOf(cluster.Nodes[0])} MB"));
    }

    private static async Task<int> FootprintAsync()
    {
        const int Nodes = 10;
        var rest = TimeSpan.FromSeconds(30);
        using var cluster = new ChildCluster();
        await cluster.StartAsync(Nodes);
        await Task.Delay(rest); // Frequent code is compiled again.
        var before = cluster.Nodes.Sum(ProcessorSecondsOf);
        await Task.Delay(rest);
        var load = (cluster.Nodes.Sum(ProcessorSecondsOf) - before) / Nodes / rest.TotalSeconds;
        var memory = cluster.Nodes.Average(MegabytesOf);
        var starts = new List<long>();
        foreach (var node in cluster.Nodes)
        {
            node.Kill();
            var watch = Stopwatch.StartNew();
            await node.StartAndWaitAsync();
            starts.Add(watch.ElapsedMilliseconds);
        }

        await Console.Out.WriteLineAsync(Invariant($"one of {Nodes} nodes: {memory:0} MB, at rest {
            load:0.00 %} of a core, answers {starts.Order().ElementAt(Nodes / 2)} ms after its start"));
        return 0;
    }

    private static double ProcessorSecondsOf(ChildNode node)
    {
        using var process = Process.GetProcessById(node.ProcessId);
        return process.TotalProcessorTime.TotalSeconds;
    }

    private static long MegabytesOf(ChildNode node)
    {
        using var process = Process.GetProcessById(node.ProcessId);
        return process.WorkingSet64 / 1_000_000;
    }

    private static async Task<int> ThroughputAsync()
    {
        var text = new StringBuilder("\n| nodes | preset | mean time until all nodes have the value | worst |")
            .Append(" /get per second | /set per second |\n|---|---|---|---|---|---|\n");
        foreach (var (nodes, preset) in new[]
            { (4, "usual"), (10, "usual"), (50, "usual"), (4, "fast"), (10, "fast"), (50, "fast") })
        {
            var line = await Throughput.MeasureAsync(nodes, preset, trials: preset == "fast" || nodes < 50 ? 24 : 8);
            text.Append(Invariant($"| {line.Nodes} | {line.Preset} | {line.MeanSeconds:0.00} s "));
            text.Append(Invariant($"| {line.WorstSeconds:0.00} s | {line.Gets:N0} | {line.Sets:N0} |\n"));
            await Console.Out.WriteLineAsync(text.ToString().Split('\n')[^2]);
        }

        BenchmarkDocument.WriteNodes(text.ToString());
        return 0;
    }

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
