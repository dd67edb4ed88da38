using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>
/// The zones and nodes of a scenario as lists that can be changed. <see cref="ToScenario"/> numbers the nodes zone by
/// zone and adapts everything that refers to a node or a zone.
/// </summary>
internal sealed class TopologyDraft
{
    /// <summary>Maximum number of nodes that are drawn one by one. Larger clusters are drawn as zones.</summary>
    public const int MaxDrawnNodes = 256;

    private readonly Scenario _scenario;

    /// <summary>Reads the zones and nodes of a scenario. Positions that it does not have are chosen.</summary>
    public TopologyDraft(Scenario scenario)
    {
        _scenario = scenario;
        var network = scenario.Network;
        var layout = scenario.Layout;
        var hasAreas = layout.Zones.Count == network.Zones;
        var hasPoints = layout.Nodes.Count == scenario.Nodes;
        for (var zone = 0; zone < network.Zones; zone++)
        {
            Zones.Add(new ZoneDraft(zone, network.ZoneName(zone)) { Area = hasAreas ? layout.Zones[zone] : default });
        }

        for (var node = 0; node < scenario.Nodes; node++)
        {
            Zones[network.ZoneOf(node, scenario.Nodes)].Nodes.Add(
                new NodeDraft(node)
                {
                    Point = hasPoints ? layout.Nodes[node] : default,
                    Name = scenario.NodeNames.ElementAtOrDefault(node) ?? "",
                });
        }

        Zones.RemoveAll(zone => zone.Nodes.Count == 0);
        if (!hasAreas)
        {
            TopologyLayout.Arrange(this);
        }
        else if (!hasPoints && IsDrawn)
        {
            Zones.ForEach(TopologyLayout.ArrangeNodes);
        }
    }

    /// <summary>The zones in their order.</summary>
    public List<ZoneDraft> Zones { get; } = [];

    /// <summary>The number of nodes in all zones.</summary>
    public int NodeCount => Zones.Sum(zone => zone.Nodes.Count);

    /// <summary>Whether the cluster is small enough to draw its nodes one by one.</summary>
    public bool IsDrawn => NodeCount <= MaxDrawnNodes;

    /// <summary>All nodes in the order of their numbers.</summary>
    public IEnumerable<NodeDraft> Nodes => Zones.SelectMany(zone => zone.Nodes);

    /// <summary>Returns the zone with a name, or null.</summary>
    public static int? FindZone(NetworkOptions network, string name)
    {
        for (var zone = 0; zone < network.Zones; zone++)
        {
            if (network.ZoneName(zone).Equals(name.Trim(), StringComparison.OrdinalIgnoreCase))
            {
                return zone;
            }
        }

        return null;
    }

    /// <summary>Returns the scenario with these zones and nodes. Zones without nodes are left out.</summary>
    public Scenario ToScenario()
    {
        Zones.RemoveAll(zone => zone.Nodes.Count == 0);
        var nodes = Nodes.ToList();
        var network = _scenario.Network;
        var numbered = new NodeNumbering(_scenario.Nodes, [.. nodes.Select(node => node.Source)]).Apply(_scenario);
        return numbered with
        {
            Nodes = nodes.Count,
            NodeNames = nodes.Any(node => node.Name.Length > 0) ? [.. nodes.Select(node => node.Name)] : [],
            Network = numbered.Network with
            {
                Zones = Zones.Count,
                ZoneSizes = [.. Zones.Select(zone => zone.Nodes.Count)],
                ZoneNames = [.. Zones.Select(zone => zone.Name)],
                ZoneLatency = Reorder(network.ZoneLatency),
                ZoneLoss = Reorder(network.ZoneLoss),
            },
            Layout = new DrawnLayout
            {
                Zones = [.. Zones.Select(zone => zone.Area)],
                Nodes = IsDrawn ? [.. nodes.Select(node => node.Point)] : [],
            },
        };
    }

    /// <summary>Returns the scenario with these zones and nodes, and selects some of them.</summary>
    public TopologyChange ToChange(IEnumerable<ZoneDraft> zones, IEnumerable<NodeDraft> nodes)
    {
        var scenario = ToScenario();
        var chosenZones = zones.ToHashSet();
        var chosenNodes = nodes.ToHashSet();
        return new TopologyChange(scenario,
        [
            .. from zone in Zones.Index() where chosenZones.Contains(zone.Item) select TopologyItem.Zone(zone.Index),
            .. from node in Nodes.Index() where chosenNodes.Contains(node.Item) select TopologyItem.Node(node.Index),
        ]);
    }

    /// <summary>Returns the nodes among some items.</summary>
    public IReadOnlySet<NodeDraft> Find(IEnumerable<TopologyItem> items)
    {
        var numbers = items.Where(item => item.Kind == TopologyItemKind.Node).Select(item => item.Index).ToHashSet();
        return Nodes.Where(node => node.Source is { } number && numbers.Contains(number)).ToHashSet();
    }

    /// <summary>Returns the zones among some items.</summary>
    public IReadOnlyList<ZoneDraft> FindZones(IEnumerable<TopologyItem> items) =>
        [.. Zones.Where(zone => zone.Source is { } number && items.Contains(TopologyItem.Zone(number)))];

    // Values between zones, row by row. New zones have none.
    private IReadOnlyList<T> Reorder<T>(IReadOnlyList<T> table)
        where T : struct
    {
        if (table.Count == 0)
        {
            return table;
        }

        var before = _scenario.Network.Zones;
        T[] reordered =
        [
            .. from source in Zones
               from target in Zones
               select source.Source is { } row && target.Source is { } column ? table[row * before + column] : default,
        ];
        return TopologyLinks.Compact(reordered);
    }
}

/// <summary>A zone that can be changed.</summary>
/// <param name="source">The number of the zone in the scenario; null for a new zone.</param>
/// <param name="name">The name of the zone.</param>
internal sealed class ZoneDraft(int? source, string name)
{
    public int? Source { get; } = source;

    public string Name { get; set; } = name;

    public DrawnZone Area { get; set; }

    public List<NodeDraft> Nodes { get; } = [];
}

/// <summary>A node that can be moved.</summary>
/// <param name="source">The number of the node in the scenario; null for a new node.</param>
internal sealed class NodeDraft(int? source)
{
    public int? Source { get; } = source;

    /// <summary>The name of the node; empty for its number.</summary>
    public string Name { get; set; } = "";

    public DrawnNode Point { get; set; }
}
