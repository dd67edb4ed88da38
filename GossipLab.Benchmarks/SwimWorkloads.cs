using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks;

/// <summary>Scenarios for measurements with SWIM and memberlist's LAN settings.</summary>
internal static class SwimWorkloads
{
    private static readonly TimeSpan Outage = TimeSpan.FromSeconds(60);

    public static Scenario Idle(int nodes) => new()
    {
        Nodes = nodes,
        Seed = 3,
        Node = GossipNodeOptions.Swim,
    };

    public static Scenario WithLoss(int nodes, uint percent) =>
        Idle(nodes) with { Network = new NetworkOptions { Loss = Ratio.Percent(percent) } };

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
