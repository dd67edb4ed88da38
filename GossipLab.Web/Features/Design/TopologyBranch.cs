using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>
/// Expresses the changes of a drawing as commands, so that a run can go on with them. What no command can change needs
/// a new run.
/// </summary>
internal static class TopologyBranch
{
    // A cluster of this size has 4,032 links, and a run at most 10,000 commands.
    private const int MaxNodes = 64;

    /// <summary>Returns the commands that turn one drawing into another.</summary>
    /// <param name="before">The drawing that the run started with.</param>
    /// <param name="after">The changed drawing; it must be valid.</param>
    /// <param name="error">Why a new run is needed; null if the commands are complete.</param>
    public static IReadOnlyList<ClusterCommand> Find(Scenario before, Scenario after, out string? error)
    {
        error = HasSameNodes(before, after) && HasSameSettings(before, after) ? null : DesignText.NeedsNewRun;
        if (error is not null)
        {
            return [];
        }

        var commands = new List<ClusterCommand>();
        for (var node = before.Nodes; node < after.Nodes; node++)
        {
            commands.Add(new AddNode(new NodeId(0)));
        }

        if (before.Network.Loss != after.Network.Loss || before.Network.Latency != after.Network.Latency)
        {
            commands.Add(new SetNetwork(after.Network.Loss, after.Network.Latency));
        }

        if (!TopologyLinks.Of(before).SequenceEqual(TopologyLinks.Of(after)))
        {
            error = after.Nodes > MaxNodes ? DesignText.NeedsNewRun : AddLinks(before, after, commands);
        }

        return error is null ? commands : [];
    }

    // New nodes join the last zone during a run.
    private static bool HasSameNodes(Scenario before, Scenario after) => after.Nodes >= before.Nodes
        && after.Network.Zones == before.Network.Zones
        && after.FirstNodes().All(node => after.Network.ZoneOf(node.Index, after.Nodes)
            == before.Network.ZoneOf(node.Index, before.Nodes));

    private static bool HasSameSettings(Scenario before, Scenario after) => ScenarioJson.Write(before with
    {
        Nodes = after.Nodes,
        NodeNames = after.NodeNames,
        Network = after.Network,
        Layout = after.Layout,
        Commands = after.Commands,
        Branches = after.Branches,
    }) == ScenarioJson.Write(after);

    private static string? AddLinks(Scenario before, Scenario after, List<ClusterCommand> commands)
    {
        var old = new LinkTable(before);
        var changed = new LinkTable(after);
        foreach (var from in after.FirstNodes())
        {
            foreach (var to in after.FirstNodes().Where(to => to != from))
            {
                // A command changes the link itself; the values between the zones stay as they were.
                var zone = old.BetweenZones(from, to);
                var own = old.Own(from, to);
                var wanted = changed.Total(from, to);
                var latency = wanted.Latency - zone.Latency;
                var loss = Without(zone.Loss, wanted.Loss);
                if (latency < TimeSpan.Zero || loss < 0)
                {
                    return DesignText.NotFaster;
                }

                if (latency != own.Latency || Ratio.FromDecimal(loss) != Ratio.FromDecimal(own.Loss))
                {
                    commands.Add(new SetLink(from, to, BothWays: false, Ratio.FromDecimal(loss), latency));
                }
            }
        }

        return null;
    }

    // The loss that has to be added to one loss to get another one.
    private static decimal Without(decimal part, decimal total) =>
        part >= 1 ? 0 : Math.Round((total - part) / (1 - part), 6);

    /// <summary>Latency and loss of the links of a drawing, beside those of the network.</summary>
    private sealed class LinkTable(Scenario scenario)
    {
        private readonly NetworkOptions _routed = ZoneRoutes.Complete(scenario.Network);

        private readonly Dictionary<(NodeId From, NodeId To), SetLink> _own = scenario.Network.Links
            .SelectMany(link => link.BothWays ? new[] { (link.From, link.To), (link.To, link.From) }
                : [(link.From, link.To)], (link, ends) => (Ends: ends, Link: link))
            .GroupBy(pair => pair.Ends).ToDictionary(group => group.Key, group => group.Last().Link);

        public (TimeSpan Latency, decimal Loss) Own(NodeId from, NodeId to) =>
            _own.TryGetValue((from, to), out var link)
                ? (link.ExtraLatency ?? TimeSpan.Zero, (link.Loss ?? Ratio.Zero).ToDecimal()) : default;

        public (TimeSpan Latency, decimal Loss) BetweenZones(NodeId from, NodeId to)
        {
            var network = _routed;
            var place = network.ZoneOf(from.Index, scenario.Nodes) * network.Zones
                + network.ZoneOf(to.Index, scenario.Nodes);
            return (network.ZoneLatency.ElementAtOrDefault(place),
                network.ZoneLoss.ElementAtOrDefault(place).ToDecimal());
        }

        public (TimeSpan Latency, decimal Loss) Total(NodeId from, NodeId to)
        {
            var own = Own(from, to);
            var zone = BetweenZones(from, to);
            return (own.Latency + zone.Latency, 1 - (1 - own.Loss) * (1 - zone.Loss));
        }
    }
}
