using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>Changes the zones and nodes of a scenario. Each change returns a new scenario.</summary>
internal static class TopologyEdits
{
    /// <summary>Maximum number of nodes in all zones together.</summary>
    public const int MaxNodes = 20_000;

    /// <summary>Maximum length of the name of a zone or a node.</summary>
    public const int MaxNameLength = 40;

    /// <summary>Number of nodes in a zone that the visitor adds.</summary>
    public const int NodesOfNewZone = 4;

    /// <summary>Adds a zone beside the existing zones and selects it.</summary>
    public static TopologyChange AddZone(this Scenario scenario, int nodes)
    {
        var draft = new TopologyDraft(scenario);
        return draft.ToChange([AddZone(draft, nodes)], []);
    }

    /// <summary>Adds a zone around a point and selects it. The other zones stay in their places.</summary>
    public static TopologyChange AddZoneAt(this Scenario scenario, int nodes, DrawnNode center)
    {
        var draft = new TopologyDraft(scenario);
        if (draft.Zones.Count == NetworkOptions.MaxZones || draft.NodeCount + nodes > MaxNodes)
        {
            return new(scenario, []);
        }

        var zone = new ZoneDraft(null, FreeName(draft));
        zone.Nodes.AddRange(Enumerable.Range(0, nodes).Select(_ => new NodeDraft(null)));
        TopologyLayout.PlaceNew(draft, zone, center);
        draft.Zones.Add(zone);
        return draft.ToChange([zone], []);
    }

    /// <summary>Adds a node at a point and selects it. Outside of all zones, it gets a new zone.</summary>
    public static TopologyChange AddNodeAt(this Scenario scenario, DrawnNode point)
    {
        var draft = new TopologyDraft(scenario);
        if (draft.Zones.FindLast(one => TopologyLayout.Contains(one.Area, point)) is not { } zone)
        {
            return scenario.AddZoneAt(1, point);
        }

        if (draft.NodeCount >= TopologyDraft.MaxDrawnNodes)
        {
            return draft.ToChange([], AddNodes(draft, zone, 1));
        }

        var node = new NodeDraft(null) { Point = TopologyLayout.SnapNode(point) };
        zone.Nodes.Add(node);
        TopologyLayout.PlaceBeside(zone, node);
        TopologyLayout.Grow(zone, isDrawn: true);
        return draft.ToChange([], [node]);
    }

    /// <summary>Adds nodes to a zone and selects them.</summary>
    public static TopologyChange AddNodes(this Scenario scenario, int zone, int count)
    {
        var draft = new TopologyDraft(scenario);
        return draft.ToChange([], AddNodes(draft, draft.Zones[zone], count));
    }

    /// <summary>Adds nodes at the end of a zone, or removes the last ones.</summary>
    public static Scenario WithNodeCount(this Scenario scenario, int zone, int count)
    {
        var draft = new TopologyDraft(scenario);
        var nodes = draft.Zones[zone].Nodes;
        if (count < nodes.Count)
        {
            nodes.RemoveRange(Math.Max(1, count), nodes.Count - Math.Max(1, count));
        }
        else
        {
            AddNodes(draft, draft.Zones[zone], count - nodes.Count);
        }

        return draft.ToScenario();
    }

    /// <summary>Gives a zone another name.</summary>
    public static Scenario WithZoneName(this Scenario scenario, int zone, string name)
    {
        var draft = new TopologyDraft(scenario);
        draft.Zones[zone].Name = name;
        return draft.ToScenario();
    }

    /// <summary>Gives a node another name; an empty one for its number.</summary>
    public static Scenario WithNodeName(this Scenario scenario, int node, string name)
    {
        string[] names = [.. scenario.FirstNodes().Select(id => scenario.NodeNames.ElementAtOrDefault(id.Index) ?? "")];
        names[node] = name;
        return scenario with { NodeNames = names.All(string.IsNullOrEmpty) ? [] : names };
    }

    /// <summary>Moves the selected nodes into a zone.</summary>
    public static TopologyChange MoveToZone(
        this Scenario scenario, IReadOnlyCollection<TopologyItem> selected, int zone)
    {
        var draft = new TopologyDraft(scenario);
        var target = draft.Zones[zone];
        var nodes = draft.Find(selected);
        foreach (var node in nodes.Except(target.Nodes).ToList())
        {
            draft.Zones.ForEach(other => other.Nodes.Remove(node));
            target.Nodes.Add(node);
            TopologyLayout.PlaceNew(target, node);
        }

        return draft.ToChange([], nodes);
    }

    /// <summary>Deletes items. At least one node remains.</summary>
    public static Scenario Without(this Scenario scenario, IReadOnlyCollection<TopologyItem> items)
    {
        var kept = items.Where(item => item.IsLink).Aggregate(scenario, TopologyLinks.Remove);
        var draft = new TopologyDraft(kept);
        var nodes = draft.Find(items);
        draft.Zones.RemoveAll(zone => zone.Source is { } number && items.Contains(TopologyItem.Zone(number)));
        draft.Zones.ForEach(zone => zone.Nodes.RemoveAll(nodes.Contains));
        if (draft.NodeCount == 0)
        {
            return scenario;
        }

        return items.All(item => item.IsLink) ? kept : draft.ToScenario();
    }

    /// <summary>Adds copies of zones and nodes with their behavior, and selects them.</summary>
    /// <param name="scenario">The scenario that gets the copies.</param>
    /// <param name="copied">The originals, in the version from which they were copied.</param>
    public static TopologyChange Paste(this Scenario scenario, TopologyChange copied)
    {
        var draft = new TopologyDraft(scenario);
        var source = new TopologyDraft(copied.Scenario);
        var selected = source.Find(copied.Selected);
        List<ZoneDraft> zones = [];
        List<(NodeDraft Copy, NodeDraft Original)> pairs = [];
        foreach (var (index, zone) in source.Zones.Index())
        {
            if (copied.Selected.Contains(TopologyItem.Zone(index)))
            {
                zones.Add(AddZone(draft, zone.Nodes.Count));
                pairs.AddRange(zones[^1].Nodes.Zip(zone.Nodes));
            }
            else if (zone.Nodes.FindAll(selected.Contains) is { Count: > 0 } originals)
            {
                var target = draft.Zones.Find(one => one.Name == zone.Name) ?? draft.Zones[^1];
                pairs.AddRange(AddNodes(draft, target, originals.Count).Zip(originals));
            }
        }

        if (pairs.Count == 0)
        {
            return new(scenario, []);
        }

        var known = NodeRoles.Of(copied.Scenario);
        var roles = pairs.ToDictionary(pair => pair.Copy, pair => known.GetValueOrDefault(pair.Original.Source ?? -1));
        var change = draft.ToChange(zones, roles.Keys.Except(zones.SelectMany(zone => zone.Nodes)));
        return change with
        {
            Scenario = draft.Nodes.Index().GroupBy(node => roles.GetValueOrDefault(node.Item), node => node.Index)
                .Where(role => role.Key != NodeRole.Normal)
                .Aggregate(change.Scenario, (changed, role) => changed.WithRole([.. role], role.Key)),
        };
    }

    /// <summary>Places all zones and nodes anew, without overlaps.</summary>
    public static Scenario Arrange(this Scenario scenario)
    {
        var draft = new TopologyDraft(scenario);
        TopologyLayout.Arrange(draft);
        return draft.ToScenario();
    }

    // Nothing is added beyond the maximum; an empty zone is left out of the scenario.
    private static ZoneDraft AddZone(TopologyDraft draft, int count)
    {
        var zone = new ZoneDraft(null, FreeName(draft));
        if (draft.Zones.Count < NetworkOptions.MaxZones)
        {
            draft.Zones.Add(zone);
            AddNodes(draft, zone, count);
            TopologyLayout.SpreadZones(draft);
        }

        return zone;
    }

    private static List<NodeDraft> AddNodes(TopologyDraft draft, ZoneDraft zone, int count)
    {
        var room = Math.Max(0, MaxNodes - draft.NodeCount);
        List<NodeDraft> added = [.. Enumerable.Range(0, Math.Min(count, room)).Select(_ => new NodeDraft(null))];
        zone.Nodes.AddRange(added);
        if (draft.IsDrawn && zone.Nodes.Count == added.Count)
        {
            TopologyLayout.ArrangeNodes(zone);
        }
        else if (draft.IsDrawn)
        {
            added.ForEach(node => TopologyLayout.PlaceNew(zone, node));
        }

        TopologyLayout.Grow(zone, draft.IsDrawn);
        if (added.Count > 0 && TopologyLayout.HasOverlap(draft))
        {
            TopologyLayout.SpreadZones(draft);
        }

        return added;
    }

    private static string FreeName(TopologyDraft draft)
    {
        var number = draft.Zones.Count + 1;
        while (draft.Zones.Any(zone => zone.Name == DesignText.ZoneName(number)))
        {
            number++;
        }

        return DesignText.ZoneName(number);
    }
}

/// <summary>A changed scenario with the items to select in it.</summary>
/// <param name="Scenario">The scenario after the change.</param>
/// <param name="Selected">The items to select.</param>
public sealed record TopologyChange(Scenario Scenario, IReadOnlyCollection<TopologyItem> Selected);
