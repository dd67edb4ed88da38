using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks;

/// <summary>Scenarios for measurements. Those with SWIM have memberlist's LAN settings.</summary>
internal static class WorkloadScenarios
{
    private static readonly TimeSpan Outage = TimeSpan.FromSeconds(60);

    public static Scenario Idle(int nodes) => new()
    {
        Nodes = nodes,
        Seed = 3,
        Node = GossipNodeOptions.Swim,
    };

    /// <summary>One value is pushed to two nodes every 2 s, without SWIM. The latency is 10 to 100 ms.</summary>
    public static Scenario Push(int nodes) => new()
    {
        Nodes = nodes,
        Seed = 3,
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

    /// <summary>The same scenario on a network that loses 2 % of the messages.</summary>
    public static Scenario WithLoss(Scenario scenario) =>
        scenario with { Network = scenario.Network with { Loss = Ratio.Percent(2) } };

    /// <summary>
    /// One percent of the nodes crashes per minute. Each restarts after one minute with its old disk.
    /// </summary>
    public static Scenario WithChurn(int nodes, TimeSpan length)
    {
        var commands = new List<TimedCommand>();
        var apart = TimeSpan.FromMinutes(1) * 100 / nodes;
        var node = 1;
        for (var at = Instant.FromMilliseconds(100); at < Instant.Zero + length; at += apart)
        {
            // The step is coprime to every power of ten, so each node is visited once before the first one is repeated.
            node = (int)((node + 7_919L) % nodes);
            commands.Add(new TimedCommand(at, new KillNode(new NodeId(node))));
            commands.Add(new TimedCommand(at + Outage, new RestartNode(new NodeId(node), KeepDisk: true)));
        }

        return Idle(nodes) with { Commands = [.. commands.OrderBy(timed => timed.At)] };
    }

    /// <summary>A partition between the lower and the upper half of the nodes.</summary>
    public static Scenario WithPartition(int nodes) => Idle(nodes) with
    {
        Commands = [new TimedCommand(Instant.FromMilliseconds(2_000), new CreatePartition("half",
            [.. Enumerable.Range(0, nodes / 2).Select(index => new NodeId(index))]))],
    };
}
