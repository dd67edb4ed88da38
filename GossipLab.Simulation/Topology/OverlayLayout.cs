namespace GossipLab.Simulation.Topology;

/// <summary>Places the nodes of a generated overlay so that its shape is visible.</summary>
public static class OverlayLayout
{
    private const int Gap = 100;

    /// <summary>
    /// Returns the positions of the nodes: rows for a grid, the root in the center for a tree and a star, and a circle
    /// for all other shapes.
    /// </summary>
    /// <param name="overlay">The overlay.</param>
    /// <param name="nodes">The number of nodes.</param>
    public static DrawnLayout Of(OverlayOptions overlay, int nodes)
    {
        ArgumentNullException.ThrowIfNull(overlay);
        return new DrawnLayout
        {
            Nodes = overlay.Kind switch
            {
                OverlayKind.Grid => Rows(nodes, OverlayGraph.GridWidth(nodes)),
                OverlayKind.Star => Levels(nodes, Math.Max(1, nodes - 1)),
                OverlayKind.Tree => Levels(nodes, overlay.Degree - 1),
                _ => Circle(nodes),
            },
        };
    }

    private static DrawnNode[] Rows(int nodes, int width) =>
        [.. Enumerable.Range(0, nodes).Select(node => new DrawnNode(node % width * Gap, node / width * Gap))];

    private static DrawnNode[] Circle(int nodes) =>
        [.. Enumerable.Range(0, nodes).Select(node => OnCircle(node / (double)nodes, nodes / (2 * Math.PI)))];

    // Each level of a tree is a circle around the root. All leaves get the same part of the circle, and each parent
    // stands in the middle of its leaves.
    private static DrawnNode[] Levels(int nodes, int children)
    {
        var leaves = new int[nodes];
        for (var node = nodes - 1; node > 0; node--)
        {
            leaves[node] = Math.Max(1, leaves[node]);
            leaves[(node - 1) / children] += leaves[node];
        }

        var places = new DrawnNode[nodes];
        var first = new int[nodes];
        var level = new int[nodes];
        for (var node = 1; node < nodes; node++)
        {
            var parent = (node - 1) / children;
            level[node] = level[parent] + 1;
            first[node] = (node - 1) % children == 0 ? first[parent] : first[node - 1] + leaves[node - 1];
            places[node] = OnCircle((first[node] + leaves[node] / 2.0) / leaves[0], 2 * level[node]);
        }

        return places;
    }

    // A part of the circle, clockwise from the top.
    private static DrawnNode OnCircle(double part, double radius) => new(
        (int)Math.Round(Gap * radius * Math.Sin(2 * Math.PI * part)),
        (int)Math.Round(-Gap * radius * Math.Cos(2 * Math.PI * part)));
}
