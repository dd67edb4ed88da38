using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks;

/// <summary>
/// One value is set at one node and pushed to two others every 2 s until all nodes have it. The latency is 10 to 100
/// ms.
/// </summary>
internal static class PushWorkload
{
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(50);

    public static Scenario Scenario(int nodes, ulong seed = 3) => new()
    {
        Nodes = nodes,
        Seed = seed,
        Network = new NetworkOptions
        {
            Latency = new LatencyOptions
            {
                Base = TimeSpan.FromMilliseconds(10),
                Spread = TimeSpan.FromMilliseconds(90),
            },
        },
        Commands = [new TimedCommand(Instant.Zero, new SetValue(new NodeId(0), 7))],
    };

    /// <summary>Measures a whole run without the creation of its nodes.</summary>
    public static Run Measure(int nodes, params IClusterObserver[] observers) =>
        Measure(nodes, EngineOptimizations.All, observers);

    public static Run Measure(int nodes, EngineOptimizations switches, params IClusterObserver[] observers)
    {
        var cluster = new SimulatedCluster(Scenario(nodes), switches, observers);
        var meter = Meter.Start();
        RunUntilAllInformed(cluster);
        return meter.Stop(cluster);
    }

    public static void RunUntilAllInformed(SimulatedCluster cluster)
    {
        do
        {
            cluster.RunUntil(cluster.Now + Slice);
        }
        while (!cluster.Census.IsConverged);
    }
}
