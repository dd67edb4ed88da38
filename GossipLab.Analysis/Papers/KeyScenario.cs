using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Papers;

/// <summary>Builds the runs with many keys on which the reference figures were measured.</summary>
internal static class KeyScenario
{
    /// <summary>Returns a scenario with a fixed member list and a latency of 10 to 30 ms.</summary>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="seed">The seed.</param>
    /// <param name="settings">Settings of the section <c>payload</c>, as in <c>keys=64 exchange=digest</c>.</param>
    /// <param name="payload">The payload; null for the store.</param>
    /// <exception cref="ArgumentException">A value is invalid.</exception>
    public static Scenario Of(int nodes, ulong seed, string settings, PayloadDefinition? payload = null)
    {
        payload ??= ProtocolCatalog.Payloads.Single(one => one.Name == "store");
        var node = new GossipNodeOptions { Payload = payload };
        foreach (var text in settings.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var parts = text.Split('=');
            node = SettingText.Read(payload.Settings.Single(setting => setting.Key == parts[0]), node, parts[1])
                ?? throw new ArgumentException($"{text} is invalid", nameof(settings));
        }

        var latency = new LatencyOptions
        {
            Base = TimeSpan.FromMilliseconds(10),
            Spread = TimeSpan.FromMilliseconds(20),
        };
        return new Scenario
        {
            Name = "keys",
            Seed = seed,
            Nodes = nodes,
            Node = node,
            Network = new NetworkOptions { Latency = latency },
        };
    }

    /// <summary>Returns a scenario with further commands at one time.</summary>
    public static Scenario Then(this Scenario scenario, double seconds, params IEnumerable<ClusterCommand> commands)
    {
        var added = commands.Select(command => new TimedCommand(At(seconds), command));
        return scenario with { Commands = [.. scenario.Commands, .. added] };
    }

    /// <summary>Returns the time that lies some seconds after the start of a run.</summary>
    public static Instant At(double seconds) => Instant.FromMilliseconds(1_000 * seconds);

    /// <summary>Returns commands with which each node writes the key of its own number.</summary>
    public static IEnumerable<ClusterCommand> OneKeyEach(int nodes) =>
        Enumerable.Range(0, nodes).Select(node => new PutKey(new NodeId(node), node, 1));

    /// <summary>Runs until all nodes are up to date after the last command.</summary>
    /// <returns>The seconds since that command; positive infinity if it takes more than 10 minutes.</returns>
    public static double SecondsUntilUpToDate(this SimulatedCluster cluster)
    {
        var start = cluster.Scenario.LastCommandAt;
        cluster.RunUntil(start);
        while (!cluster.Spread.IsConverged)
        {
            if (cluster.Now - start > TimeSpan.FromMinutes(10) || !cluster.Step())
            {
                return double.PositiveInfinity;
            }
        }

        return (cluster.Now - start).TotalSeconds;
    }
}
