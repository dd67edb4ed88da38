using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks;

/// <summary>Measures one of the <see cref="SwimWorkloads"/> for a simulated time span after an initial phase.</summary>
internal static class SwimWorkload
{
    public static Run Measure(Scenario scenario, TimeSpan settling, TimeSpan span, out double bytesPerNode) =>
        Measure(new SwimSpan(scenario, settling, span), EngineOptimizations.All, out bytesPerNode);

    public static Run Measure(SwimSpan what, EngineOptimizations switches, out double bytesPerNode)
    {
        var (scenario, settling, span) = what;
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var cluster = new SimulatedCluster(scenario, switches);
        cluster.RunUntil(Instant.Zero + settling);
        var meter = Meter.Start(cluster);
        cluster.RunUntil(cluster.Now + span);
        var run = meter.Stop(cluster);
        bytesPerNode = (double)(GC.GetTotalMemory(forceFullCollection: true) - before) / scenario.Nodes;
        GC.KeepAlive(cluster);
        return run;
    }
}

/// <summary>A scenario with the duration of its initial phase and of the measured phase, in simulated time.</summary>
internal readonly record struct SwimSpan(Scenario Scenario, TimeSpan Settling, TimeSpan Span);
