using System.Text.Json;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using Stopwatch = System.Diagnostics.Stopwatch;

namespace GossipLab.Benchmarks;

/// <summary>Measures the performance of the simulator on one core, and the cost of the other parts of a lab.</summary>
internal static class EngineBenchmark
{
    private const int WarmUps = 20;
    private const int LabLog = 20_000;

    // The JIT compiler works in the background, and on a busy machine it finishes late.
    private static readonly TimeSpan WireWarmUp = TimeSpan.FromSeconds(4);

    // The events that a lab of this size records.
    private static readonly TraceFilter LabFilter = TraceFilter.ReportsOnly with
    {
        KeepsReport = static what => what.Kind != NodeEventKind.ValueIgnored,
    };

    private static readonly (TimeSpan Settling, TimeSpan Span) Calm = Seconds(2, 30);
    private static readonly (TimeSpan Settling, TimeSpan Span) Large = Seconds(2, 5);

    // Crashed nodes return after one minute.
    private static readonly (TimeSpan Settling, TimeSpan Span) Churning = Seconds(62, 30);
    private static readonly (TimeSpan Settling, TimeSpan Span) LongChurning = Seconds(62, 6);

    // The partition starts after two seconds; then each half declares the other dead.
    private static readonly (TimeSpan Settling, TimeSpan Span) Partitioned = Seconds(2, 60);

    private static readonly JsonSerializerOptions Json = new() { WriteIndented = true };

    /// <summary>Runs the benchmarks and writes the results.</summary>
    /// <param name="quick">Whether to take fewer and shorter runs.</param>
    /// <param name="only">Text that the workload names must contain; null for all workloads.</param>
    /// <param name="file">Path of an additional JSON file with the results, or null.</param>
    public static void Run(bool quick, string? only, string? file)
    {
        var report = new EngineReport();
        EngineReport.Begin();
        foreach (var (name, measure) in Workloads(report, quick))
        {
            if (only is null || name.Contains(only, StringComparison.OrdinalIgnoreCase))
            {
                measure();
            }
        }

        if (!quick && only is null)
        {
            report.WriteDocument();
        }

        if (file is not null)
        {
            File.WriteAllText(file, JsonSerializer.Serialize(report.Figures, Json));
        }
    }

    private static IEnumerable<(string Name, Action Measure)> Workloads(EngineReport report, bool quick)
    {
        foreach (var nodes in quick ? [1_000, 10_000] : new[] { 1_000, 10_000, 100_000, 1_000_000 })
        {
            yield return ("push", () => ComparePush(report, nodes, Rounds(nodes, quick)));
        }

        yield return ("push, prefetch", () => PushWithout(
            report, "push, no prefetch", EngineOptimizations.All with { Prefetch = false }));
        yield return ("push, redundant", () => PushWithout(
            report, "push, redundant queued", EngineOptimizations.All with { SkipRedundant = false }));
        yield return ("push, recorder", () => Recorder(report, quick ? 3 : 9));
        yield return ("idle, loss, churn", WarmUpMembership);
        foreach (var nodes in quick ? [100, 1_000] : new[] { 100, 1_000, 10_000 })
        {
            var rounds = quick ? 1 : 3;
            yield return ("idle", () => Swim(report, "SWIM LAN idle", SwimWorkloads.Idle(nodes), Calm, rounds));
            yield return ("loss", () =>
                Swim(report, "SWIM LAN, 2 % loss", SwimWorkloads.WithLoss(nodes, 2), Calm, rounds));
            yield return ("churn", () => Churn(report, nodes, rounds));
        }

        if (!quick)
        {
            yield return ("churn, prefetch", () => FetchingInChurn(report, 10_000, 2));
        }

        yield return ("wire", () => OverTheWire(report, quick ? 3 : 9));
        yield return ("partition", () =>
            Swim(report, "SWIM LAN, half / half partition",
                SwimWorkloads.WithPartition(1_000), Partitioned, quick ? 1 : 3));
        if (!quick)
        {
            yield return ("idle, large", () => Swim(report, "SWIM LAN idle", SwimWorkloads.Idle(100_000), Large, 1));
        }

        yield return ("checkpoint", () => report.Add(CheckpointWorkload.Measure(1_000)));
        yield return ("jump", () => report.Add([JumpWorkload.Measure(1_000, quick ? 40 : 200)]));
        foreach (var nodes in quick ? [1_000] : new[] { 64, 1_000, 10_000 })
        {
            yield return ("frame", () => report.Add(FrameWorkload.Measure(nodes)));
        }

        if (!quick)
        {
            yield return ("memory", () => report.Add(MemoryWorkload.Measure()));
        }

        yield return ("sweep", () => report.Add([SweepWorkload.Measure(TimeSpan.FromSeconds(quick ? 2 : 10))]));
    }

    private static (TimeSpan Settling, TimeSpan Span) Seconds(int settling, int span) =>
        (TimeSpan.FromSeconds(settling), TimeSpan.FromSeconds(span));

    private static int Rounds(int nodes, bool quick) => quick ? 3 : nodes switch
    {
        <= 10_000 => 15,
        <= 100_000 => 5,
        _ => 3,
    };

    // At a million nodes a single run takes half a minute.
    private static int NaiveRounds(int nodes) => nodes <= 100_000 ? 5 : 1;

    // The first runs include the time of the JIT compiler, which is not measured. With fewer nodes, prefetching would
    // not be active.
    private static void WarmUp()
    {
        for (var round = 0; round < WarmUps; round++)
        {
            PushWorkload.Measure(8_000);
            NaiveEngine.Measure(8_000);
        }
    }

    private static void WarmUpMembership()
    {
        var (settling, span) = Churning;
        var scenario = SwimWorkloads.WithChurn(1_000, settling + span);
        for (var round = 0; round < WarmUps; round++)
        {
            SwimWorkload.Measure(scenario, settling, span, out _);
        }
    }

    // The engines alternate, so that both run under the same load of the machine.
    private static void ComparePush(EngineReport report, int nodes, int rounds)
    {
        WarmUp();
        var (own, obvious) = (new List<Run>(), new List<Run>());
        for (var round = 0; round < rounds; round++)
        {
            own.Add(PushWorkload.Measure(nodes));
            if (round < NaiveRounds(nodes))
            {
                obvious.Add(NaiveEngine.Measure(nodes));
            }
        }

        var (mine, other) = (Median(own), Median(obvious));
        report.Add(Figure.Of("push f=2 until all informed", nodes, mine,
            note: FormattableString.Invariant($"{other.Cpu / mine.Cpu:0.0}x faster than naive")));
        report.Add(Figure.Of("same run, naive engine", nodes, other));
    }

    private static void PushWithout(EngineReport report, string name, EngineOptimizations switches)
    {
        const int Nodes = 100_000;
        var (with, without) = (new List<Run>(), new List<Run>());
        for (var round = 0; round < 3; round++)
        {
            with.Add(PushWorkload.Measure(Nodes));
            without.Add(PushWorkload.Measure(Nodes, switches));
        }

        report.Add(Figure.Of(name, Nodes, Median(without),
            note: FormattableString.Invariant($"{Median(without).Cpu / Median(with).Cpu:0.00}x the default time")));
    }

    private static void FetchingInChurn(EngineReport report, int nodes, int rounds)
    {
        var (settling, span) = LongChurning;
        var what = new SwimSpan(SwimWorkloads.WithChurn(nodes, settling + span), settling, span);
        var (with, without) = (new List<Run>(), new List<Run>());
        for (var round = 0; round < rounds; round++)
        {
            with.Add(SwimWorkload.Measure(what, EngineOptimizations.All, out _));
            without.Add(SwimWorkload.Measure(what, EngineOptimizations.All with { Prefetch = false }, out _));
        }

        report.Add(Figure.Of("churn, no prefetch", nodes, Median(without),
            note: FormattableString.Invariant($"{Median(without).Cpu / Median(with).Cpu:0.00}x the default time")));
    }

    private static void Recorder(EngineReport report, int rounds)
    {
        const int Nodes = 10_000;
        var (off, on) = (new List<Run>(), new List<Run>());
        for (var round = -WarmUps; round < rounds; round++)
        {
            var without = PushWorkload.Measure(Nodes);
            var with = PushWorkload.Measure(Nodes, new Trace(LabLog, LabFilter));
            if (round >= 0)
            {
                off.Add(without);
                on.Add(with);
            }
        }

        report.Add(Figure.Of("push, recorder on", Nodes, Median(on),
            note: FormattableString.Invariant($"{Median(on).Cpu / Median(off).Cpu:0.00}x the time without")));
    }

    private static void OverTheWire(EngineReport report, int rounds)
    {
        var span = new SwimSpan(SwimWorkloads.Idle(1_000), Calm.Settling, TimeSpan.FromSeconds(10));
        var (off, on) = (new List<Run>(), new List<Run>());
        for (var started = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(started) < WireWarmUp;)
        {
            SwimWorkload.Measure(span, EngineOptimizations.All with { OverTheWire = true }, out _);
        }

        for (var round = 0; round < rounds; round++)
        {
            off.Add(SwimWorkload.Measure(span, EngineOptimizations.All, out _));
            on.Add(SwimWorkload.Measure(span, EngineOptimizations.All with { OverTheWire = true }, out _));
        }

        report.Add(Figure.Of("SWIM LAN idle, with wire codec", span.Scenario.Nodes, Median(on),
            note: FormattableString.Invariant($"{Median(on).Cpu / Median(off).Cpu:0.00}x the time without")));
    }

    private static void Churn(EngineReport report, int nodes, int rounds)
    {
        var times = nodes <= 1_000 ? Churning : LongChurning;
        var scenario = SwimWorkloads.WithChurn(nodes, times.Settling + times.Span);
        Swim(report, "SWIM LAN, 1 %/min churn", scenario, times, rounds);
    }

    private static void Swim(
        EngineReport report, string name, Scenario scenario, (TimeSpan Settling, TimeSpan Span) times, int rounds)
    {
        var runs = new List<Run>();
        var bytes = 0.0;
        for (var round = 0; round < rounds; round++)
        {
            runs.Add(SwimWorkload.Measure(scenario, times.Settling, times.Span, out bytes));
        }

        report.Add(Figure.Of(name, scenario.Nodes, Median(runs), bytes));
    }

    private static Run Median(List<Run> runs)
    {
        runs.Sort((left, right) => left.Cpu.CompareTo(right.Cpu));
        return runs[runs.Count / 2];
    }
}
