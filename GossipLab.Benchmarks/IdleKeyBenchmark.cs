using System.CommandLine;
using GossipLab.Analysis.Papers;
using GossipLab.Analysis.Runs;

namespace GossipLab.Benchmarks;

/// <summary>Checks that a round without a difference costs nothing per key.</summary>
internal static class IdleKeyBenchmark
{
    private const int Nodes = 100;
    private const int Rounds = 9;
    private const double MaxRatio = 2;

    // The time limit of a sweep.
    private static readonly TimeSpan Duration = TimeSpan.FromMinutes(10);

    public static Command CreateCommand()
    {
        var command = new Command("keys", "Compares the processor time of 100 idle nodes with 100 and with 10,000 "
            + "keys, including their creation. Exits with code 1 if a ratio is above 2.");
        command.SetAction(_ => Print("digest") & Print("merkle-tree") ? 0 : 1);
        return command;
    }

    private static bool Print(string exchange)
    {
        Workloads.WarmUp(number => Measure(exchange, 10_000, number), TimeSpan.FromSeconds(3));
        var pairs = Enumerable.Range(1, Rounds)
            .Select(number => (Few: Measure(exchange, 100, number), Many: Measure(exchange, 10_000, number)))
            .OrderBy(pair => pair.Many / pair.Few).ToList();
        var (few, many) = pairs[Rounds / 2];
        Console.WriteLine(FormattableString.Invariant(
            $"{exchange}: 100 keys {few:0} ms, 10,000 keys {many:0} ms, ratio {many / few:0.00}"));
        return many / few <= MaxRatio;
    }

    // Returns the processor time in milliseconds.
    private static double Measure(string exchange, int keys, int seed)
    {
        var scenario = KeyScenario.Of(Nodes, (ulong)seed, $"exchange={exchange} keys={keys}");
        var meter = Meter.Start();
        MeasuredRun.Measure(scenario, Duration, static () => false, Duration);
        return meter.Cpu.TotalMilliseconds;
    }
}
