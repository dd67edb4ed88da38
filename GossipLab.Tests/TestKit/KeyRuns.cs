using GossipLab.Analysis.Papers;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.Store;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.TestKit;

/// <summary>Runs with many keys, and what their nodes hold.</summary>
internal static class KeyRuns
{
    public static NodeId N(int index) => new(index);

    /// <summary>Returns the cluster of a scenario after some seconds.</summary>
    public static SimulatedCluster After(this Scenario scenario, double seconds) =>
        new SimulatedCluster(scenario).After(seconds);

    /// <summary>Continues a cluster until some seconds after its start.</summary>
    public static SimulatedCluster After(this SimulatedCluster cluster, double seconds)
    {
        cluster.RunUntil(KeyScenario.At(seconds));
        return cluster;
    }

    public static ItemCensus Keys(this SimulatedCluster cluster) => Assert.IsType<ItemCensus>(cluster.Items);

    public static int Holders(this SimulatedCluster cluster, int key) =>
        cluster.Keys().CountNodes(key, holding => holding.Values.Count > 0);

    public static int Tombstones(this SimulatedCluster cluster, int key) =>
        cluster.Keys().CountNodes(key, holding => holding.IsTombstone);

    /// <summary>Returns the different things that clients read from the nodes, such as <c>7 | 9</c>.</summary>
    public static string[] Reads(this SimulatedCluster cluster, int key) =>
        [.. cluster.Ids().Select(node => cluster.Keys().Of(node, key).Text).Distinct().Order()];

    public static IEnumerable<NodeId> Ids(this SimulatedCluster cluster) =>
        Enumerable.Range(0, cluster.NodeCount).Select(N);

    /// <summary>Returns what a node of the store itself holds.</summary>
    public static Replica ReplicaOf(this SimulatedCluster cluster, NodeId node) =>
        Assert.IsType<StoreDisk>(cluster.Node(node).Payload?.Stored).Replica;

    /// <summary>
    /// Returns a scenario of <see cref="RandomScenarios"/> with a payload, random settings of it, and random writes.
    /// </summary>
    public static Scenario Random(ulong number, PayloadDefinition payload)
    {
        var rng = new Rng(number);
        var scenario = RandomScenarios.Of(number);
        var node = scenario.Node with { Payload = payload };
        foreach (var setting in payload.Settings.Where(setting => setting.Choices.Count > 0))
        {
            node = setting.With(node, setting.Choices[rng.Below(setting.Choices.Count)].Value);
        }

        node = WithNumber(node, payload, "graceMs", 4_000 * rng.Below(2));
        node = WithNumber(node, payload, "packetBytes", 100 << rng.Below(4));
        node = WithNumber(node, payload, "initialWriters", 2 * rng.Below(3));
        var writes = new List<TimedCommand>();
        for (var count = 0; count < 30; count++)
        {
            writes.Add(new(new Instant(rng.Below(30_000_000)), Write(ref rng, scenario.Nodes)));
        }

        return scenario with { Node = node, Commands = [.. scenario.Commands.Concat(writes).OrderBy(one => one.At)] };
    }

    private static GossipNodeOptions WithNumber(
        GossipNodeOptions node, PayloadDefinition payload, string key, int number) =>
        payload.Settings.FirstOrDefault(setting => setting.Key == key)?.WithNumber?.Invoke(node, number) ?? node;

    private static ClusterCommand Write(ref Rng rng, int nodes)
    {
        var node = N(rng.Below(nodes));
        var key = rng.Below(5);
        return rng.Below(12) switch
        {
            0 => new SetClock(node, TimeSpan.FromMilliseconds(rng.Below(10_000) - 5_000)),
            1 => new ApplyLoad(10, TimeSpan.FromSeconds(1), 16, nodes),
            2 or 3 or 4 => new DeleteKey(node, key),
            5 or 6 => new AddToKey(node, key, rng.Below(10)),
            _ => new PutKey(node, key, rng.Below(100)),
        };
    }
}
