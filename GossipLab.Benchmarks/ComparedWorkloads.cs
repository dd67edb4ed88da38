using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks;

/// <summary>
/// The workloads that <see cref="EngineComparison"/> runs with two builds of the simulator. They use only public
/// members, so that older builds can run them.
/// </summary>
internal static class ComparedWorkloads
{
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);

    private static readonly TuningPlan Search = new()
    {
        Limits = new TuningLimits(),
        Cluster = new TuningCluster { Nodes = 150, Loss = Ratio.Percent(2), SlowNodes = 3 },
    };

    private static readonly Lazy<RunHistory> History = new(() =>
    {
        var history = new RunHistory(SwimWorkloads.WithChurn(1_000, TimeSpan.FromMinutes(10)), []);
        history.RunUntil(Instant.Zero + TimeSpan.FromMinutes(10));
        return history;
    });

    private static readonly Dictionary<string, Func<int, Run>> All = new()
    {
        ["settings search, 150 nodes"] = SearchRun,
        ["SWIM LAN idle, 1,000 nodes"] = _ => Swim(SwimWorkloads.Idle(1_000), Settling, 30),
        ["SWIM LAN idle, 10,000 nodes"] = _ => Swim(SwimWorkloads.Idle(10_000), Settling, 5),
        ["SWIM LAN idle, 100,000 nodes"] = _ => Swim(SwimWorkloads.Idle(100_000), Settling, 5),
        ["SWIM LAN, 1 %/min churn, 1,000 nodes"] = _ => Churn(1_000),
        ["SWIM LAN, 1 %/min churn, 10,000 nodes"] = _ => Churn(10_000),
        ["SWIM LAN, half / half partition, 1,000 nodes"] = _ => Swim(SwimWorkloads.WithPartition(1_000), Settling, 20),
        ["push to all, 10,000 nodes"] = seed => Push(10_000, seed, withCreation: false),
        ["push to all, 100,000 nodes"] = seed => Push(100_000, seed, withCreation: false),
        ["push to all, 1,000,000 nodes"] = seed => Push(1_000_000, seed, withCreation: false),
        ["push to all, 10,000 nodes, with creation"] = seed => Push(10_000, seed, withCreation: true),
        ["push to all, 1,000,000 nodes, with creation"] = seed => Push(1_000_000, seed, withCreation: true),
        ["ten jumps within 10 min of churn, 1,000 nodes"] = Jumps,
    };

    /// <summary>The names of all workloads.</summary>
    public static IReadOnlyCollection<string> Names => All.Keys;

    /// <summary>Runs a workload.</summary>
    /// <param name="name">One of <see cref="Names"/>.</param>
    /// <param name="number">The number of the run. Equal numbers give equal runs.</param>
    /// <returns>The processor time, the allocated bytes, and the number of delivered messages.</returns>
    public static (TimeSpan Cpu, long Bytes, long Delivered) Measure(string name, int number)
    {
        var run = All[name](number);
        return (run.Cpu, run.Bytes, run.Events);
    }

    private static Run SearchRun(int number)
    {
        var meter = Meter.Start();
        var result = Search.Measure(MembershipOptions.Lan, number, static () => false);
        return meter.Stop((long)(result?.BytesPerNodeSecond * 1_000 ?? 0), Instant.Zero);
    }

    // The first crashes are detected after about 15 s.
    private static Run Churn(int nodes) =>
        Swim(SwimWorkloads.WithChurn(nodes, TimeSpan.FromMinutes(1)), TimeSpan.FromSeconds(15), seconds: 5);

    private static Run Swim(Scenario scenario, TimeSpan settling, int seconds)
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(Instant.Zero + settling);
        var meter = Meter.Start();
        cluster.RunUntil(cluster.Now + TimeSpan.FromSeconds(seconds));
        return meter.Stop(cluster.Counters.Delivered, Instant.Zero);
    }

    private static Run Jumps(int seed)
    {
        var (history, rng) = (History.Value, new Rng((ulong)seed));
        var meter = Meter.Start();
        for (var jump = 0; jump < 10; jump++)
        {
            history.Travel(history.Branch, Destination.To(new Instant(rng.Below(history.Branch.Edge.At.Microseconds))));
        }

        return meter.Stop(history.Cluster.Counters.Delivered, Instant.Zero);
    }

    private static Run Push(int nodes, int seed, bool withCreation)
    {
        var meter = Meter.Start();
        var cluster = new SimulatedCluster(PushWorkload.Scenario(nodes, (ulong)seed + 1));
        meter = withCreation ? meter : Meter.Start();
        PushWorkload.RunUntilAllInformed(cluster);
        return meter.Stop(cluster.Counters.Delivered, Instant.Zero);
    }
}
