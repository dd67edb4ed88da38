using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>Changes the positions of zones and nodes.</summary>
internal static class TopologyMoves
{
    /// <summary>
    /// Applies the positions after a drag. A node that was dropped on another zone belongs to it from then on;
    /// otherwise its own zone grows.
    /// </summary>
    /// <param name="scenario">The scenario before the drag.</param>
    /// <param name="selected">The selected items.</param>
    /// <param name="places">The new places of moved items: corners of zones and centers of nodes.</param>
    public static TopologyChange Move(
        this Scenario scenario, IReadOnlyCollection<TopologyItem> selected,
        IReadOnlyDictionary<TopologyItem, DrawnNode> places)
    {
        var draft = new TopologyDraft(scenario);
        var zones = draft.FindZones(selected);
        var nodes = draft.Find(selected);
        foreach (var (index, zone) in draft.Zones.Index())
        {
            if (places.TryGetValue(TopologyItem.Zone(index), out var corner))
            {
                TopologyLayout.MoveTo(zone, corner.X, corner.Y);
            }
        }

        foreach (var (index, node) in draft.Nodes.Index().ToList())
        {
            if (places.TryGetValue(TopologyItem.Node(index), out var center))
            {
                node.Point = center;
                Drop(draft, node);
            }
        }

        draft.Zones.ForEach(zone => TopologyLayout.Grow(zone, draft.IsDrawn));
        return draft.ToChange(zones, nodes);
    }

    /// <summary>Moves the selected items by a distance.</summary>
    public static TopologyChange Nudge(
        this Scenario scenario, IReadOnlyCollection<TopologyItem> selected, int right, int down) =>
        scenario.Move(selected, PlacesOf(scenario, selected).ToDictionary(
            pair => pair.Key, pair => new DrawnNode(pair.Value.X + right, pair.Value.Y + down)));

    /// <summary>Puts the selected nodes on one horizontal or vertical line through their middle.</summary>
    public static TopologyChange Align(
        this Scenario scenario, IReadOnlyCollection<TopologyItem> selected, bool isHorizontal)
    {
        var draft = new TopologyDraft(scenario);
        var nodes = draft.Find(selected);
        if (nodes.Count < 2)
        {
            return new(scenario, selected);
        }

        TopologyLayout.Align(nodes, isHorizontal);
        draft.Zones.ForEach(zone => TopologyLayout.Grow(zone, draft.IsDrawn));
        return new(draft.ToScenario(), selected);
    }

    private static void Drop(TopologyDraft draft, NodeDraft node)
    {
        var zone = draft.Zones.First(zone => zone.Nodes.Contains(node));
        if (!TopologyLayout.Contains(zone.Area, node.Point)
            && draft.Zones.LastOrDefault(other => TopologyLayout.Contains(other.Area, node.Point)) is { } target)
        {
            zone.Nodes.Remove(node);
            target.Nodes.Add(node);
            TopologyLayout.PlaceBeside(target, node);
        }
    }

    // Nodes of a selected zone move with it already.
    private static Dictionary<TopologyItem, DrawnNode> PlacesOf(
        Scenario scenario, IReadOnlyCollection<TopologyItem> items)
    {
        var draft = new TopologyDraft(scenario);
        var places = new Dictionary<TopologyItem, DrawnNode>();
        foreach (var (index, zone) in draft.Zones.Index())
        {
            if (items.Contains(TopologyItem.Zone(index)))
            {
                places.Add(TopologyItem.Zone(index), new DrawnNode(zone.Area.X, zone.Area.Y));
                continue;
            }

            foreach (var node in zone.Nodes.Where(draft.Find(items).Contains))
            {
                places.Add(TopologyItem.Node(node.Source!.Value), node.Point); // All nodes come from the scenario.
            }
        }

        return places;
    }
}
