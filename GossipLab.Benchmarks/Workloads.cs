using System.Diagnostics;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Benchmarks.WorkloadScenarios;

namespace GossipLab.Benchmarks;

/// <summary>
/// The workloads of the command <c>engine</c>. Each calls what the product calls, with the same observers and including
/// the creation of the nodes.
/// </summary>
internal static class Workloads
{
    private const int FramesPerSecond = 30;
    private const int FirstWarmUpRun = 1_000;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly ClusterPool Pool = new();

    private static readonly TuningSimulation Search = new(TuningCluster.Default with { SlowNodes = 3 }, Seed: 1);

    private static readonly Lazy<LabRun> PlayedLab = new(() =>
    {
        var lab = new LabRun(WithLoss(WithChurn(1_000, 2 * Minute)));
        lab.RunWhile(Instant.Zero + 2 * Minute, static () => true);
        return lab;
    });

    // Each takes the number of the run, and returns a figure that shows whether two builds simulated the same.
    private static readonly Dictionary<string, Func<int, long>> All = new()
    {
        ["tune: one run, 150 nodes, 2 % loss, 3 overloaded"] = Tune,
        ["sweep: push to 1,000 nodes, 2 % loss"] = seed => Sweep(WithLoss(Push(1_000)), seed, TimeSpan.Zero),
        ["sweep: push to 10,000 nodes, 2 % loss"] = seed => Sweep(WithLoss(Push(10_000)), seed, TimeSpan.Zero),
        ["sweep: 1 min of SWIM, 1,000 nodes, 2 % loss, churn"] =
            seed => Sweep(WithLoss(WithChurn(1_000, Minute)), seed, Minute),
        ["sweep: 1 min of SWIM, 1,000 nodes, partition"] = seed => Sweep(WithPartition(1_000), seed, Minute),
        ["simulate: 10 s of SWIM, 10,000 nodes, 2 % loss"] = seed => Simulate(WithLoss(Idle(10_000)), seed),
        ["lab: 10 s with frames, 64 nodes, 2 % loss"] = seed => Play(WithLoss(Idle(64)), seed),
        ["lab: 10 s with frames, 1,000 nodes, 2 % loss"] = seed => Play(WithLoss(Idle(1_000)), seed),
        ["lab: jump within 2 min, 1,000 nodes, 2 % loss, churn"] = Jump,
    };

    /// <summary>Returns the names of the workloads that contain a text, or all for null.</summary>
    public static IEnumerable<string> Named(string? only) =>
        All.Keys.Where(name => name.Contains(only ?? "", StringComparison.OrdinalIgnoreCase));

    /// <summary>Runs a workload.</summary>
    /// <param name="name">Name of the workload.</param>
    /// <param name="number">The number of the run. Equal numbers give equal runs.</param>
    /// <returns>The processor time, the allocated bytes, and a figure that depends on the events of the run.</returns>
    public static (TimeSpan Cpu, long Bytes, long Result) Measure(string name, int number)
    {
        var meter = Meter.Start();
        var result = All[name](number);
        return (meter.Cpu, meter.Bytes, result);
    }

    /// <summary>Repeats a workload, at least once, while the JIT compiler optimizes it in the background.</summary>
    /// <param name="measure">Runs the workload with a number. The numbers are not those of measured runs.</param>
    /// <param name="duration">Minimum processor time.</param>
    public static void WarmUp(Action<int> measure, TimeSpan duration)
    {
        var meter = Meter.Start();
        var run = FirstWarmUpRun;
        do
        {
            measure(run++);
        }
        while (meter.Cpu < duration);
    }

    private static long Tune(int number) => (long)(1_000 * (Search.Measure(
        new(MembershipOptions.Lan, TrialKind.Steady), number, static () => false, Pool)
        ?? throw new UnreachableException()).DatagramBytes);

    private static long Sweep(Scenario scenario, int seed, TimeSpan atLeast) => (MeasuredRun.Measure(
        scenario with { Seed = (ulong)seed }, Minute, static () => false, atLeast, Pool)
        ?? throw new UnreachableException()).Messages;

    private static long Simulate(Scenario scenario, int seed)
    {
        var end = Instant.Zero + TimeSpan.FromSeconds(10);
        var run = new MeasuredRun(scenario with { Seed = (ulong)seed }, new TraceHash());
        run.Play(end, static () => true);
        return run.Read(end).Messages;
    }

    private static long Play(Scenario scenario, int seed)
    {
        var lab = new LabRun(scenario with { Seed = (ulong)seed });
        var frames = new FrameBuilder();
        for (var frame = 1; frame <= 10 * FramesPerSecond; frame++)
        {
            var end = Instant.FromMilliseconds(1_000 * frame / FramesPerSecond);
            var span = new FrameSpan(lab.Cluster.Now, end, 1, IsPlaying: true, IsJump: false);
            lab.Flights.Clear();
            lab.RunWhile(end, static () => true);
            frames.BuildDelta(lab, span);
        }

        return lab.Cluster.Counters.Sent;
    }

    // The first call, which is part of the warm-up, plays the run.
    private static long Jump(int seed)
    {
        var history = PlayedLab.Value.History;
        var to = new Instant(new Rng((ulong)seed).Below(history.Branch.Edge.At.Microseconds));
        history.JumpTo(history.Branch, Destination.To(to));
        return history.Cluster.Counters.Sent;
    }
}
