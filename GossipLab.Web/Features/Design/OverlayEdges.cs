using GossipLab.Core.Dissemination;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>Reads and changes who may talk to whom.</summary>
internal static class OverlayEdges
{
    /// <summary>Returns the pairs of nodes that may talk to each other; none if all nodes may.</summary>
    public static IReadOnlyList<OverlayEdge> Of(Scenario scenario)
    {
        var overlay = scenario.Overlay;
        if (overlay.Kind == OverlayKind.Edges)
        {
            return overlay.Edges;
        }

        if (OverlayGraph.Create(overlay, scenario.Nodes, scenario.Seed) is not { } graph)
        {
            return [];
        }

        var edges = new List<OverlayEdge>();
        for (var node = 0; node < graph.NodeCount; node++)
        {
            foreach (var neighbor in graph.NeighborsOf(node))
            {
                if (neighbor > node)
                {
                    edges.Add(new OverlayEdge(node, neighbor));
                }
            }
        }

        return edges;
    }

    /// <summary>
    /// Keeps the current neighbors as single edges, which the visitor can then change. Where all nodes talk to each
    /// other, the edges form a ring.
    /// </summary>
    public static Scenario Keep(Scenario scenario)
    {
        var isComplete = scenario.Overlay.Kind == OverlayKind.Complete;
        var ring = scenario with { Overlay = new OverlayOptions { Kind = OverlayKind.Ring } };
        return scenario with
        {
            Overlay = new OverlayOptions { Kind = OverlayKind.Edges, Edges = Of(isComplete ? ring : scenario) },
        };
    }

    /// <summary>Lets two nodes talk to each other.</summary>
    public static TopologyChange Add(Scenario scenario, int from, int to)
    {
        var edge = new OverlayEdge(Math.Min(from, to), Math.Max(from, to));
        var item = new TopologyItem(TopologyItemKind.Edge, edge.From, edge.To);
        IReadOnlyList<OverlayEdge> edges = scenario.Overlay.Edges;
        return edges.Any(other => IsAt(other, item)) ? new(scenario, [item])
            : new(scenario with { Overlay = scenario.Overlay with { Edges = [.. edges, edge] } }, [item]);
    }

    /// <summary>Removes the edge between two nodes. A generated overlay becomes a drawn one.</summary>
    public static Scenario Remove(Scenario scenario, TopologyItem item) => scenario with
    {
        Overlay = new OverlayOptions
        {
            Kind = OverlayKind.Edges,
            Edges = [.. Of(scenario).Where(edge => !IsAt(edge, item))],
        },
    };

    private static bool IsAt(OverlayEdge edge, TopologyItem item) =>
        (edge.From, edge.To) == (item.Index, item.To) || (edge.To, edge.From) == (item.Index, item.To);
}
