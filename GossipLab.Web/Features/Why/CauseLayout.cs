using System.Globalization;
using System.Text;
using GossipLab.Views.Why;
using Microsoft.Msagl.Core;
using Microsoft.Msagl.Core.Geometry;
using Microsoft.Msagl.Core.Geometry.Curves;
using Microsoft.Msagl.Core.Layout;
using Microsoft.Msagl.Core.Routing;
using Microsoft.Msagl.Layout.Layered;
using Microsoft.Msagl.Miscellaneous;
using GraphNode = Microsoft.Msagl.Core.Layout.Node;
using JoinedCurve = Microsoft.Msagl.Core.Geometry.Curves.Curve;

namespace GossipLab.Web.Features.Why;

/// <summary>
/// Places the boxes of an explanation in layers, with causes on the left, and routes the lines around them. Uses the
/// Sugiyama layout of MSAGL.
/// </summary>
internal static class CauseLayout
{
    private const double Margin = 8, RowGap = 16, HeadLength = 8;

    // A label has two lines of 10.5 px, with about 6 px per letter.
    private const double LetterWidth = 6, LabelHeight = 30;

    /// <summary>Sets the positions of the boxes and the paths of the lines.</summary>
    /// <param name="boxes">The boxes.</param>
    /// <param name="edges">The lines between the boxes.</param>
    /// <param name="layerGap">The distance between two layers in pixels.</param>
    /// <returns>The size of the drawing in pixels.</returns>
    public static (double Width, double Height) Arrange(
        IReadOnlyCollection<PlotBox> boxes, IReadOnlyCollection<PlotEdge> edges, double layerGap)
    {
        var graph = new GeometryGraph();
        var nodes = new Dictionary<PlotBox, GraphNode>(ReferenceEqualityComparer.Instance);
        foreach (var box in boxes)
        {
            var shape = CurveFactory.CreateRectangle(box.Width, box.Height, new Point());
            nodes[box] = new GraphNode(shape);
            graph.Nodes.Add(nodes[box]);
        }

        var lines = new List<(PlotEdge Edge, Edge Line)>();
        foreach (var edge in edges)
        {
            var line = new Edge(nodes[edge.Cause], nodes[edge.Effect]);
            line.EdgeGeometry.TargetArrowhead = new Arrowhead { Length = HeadLength };
            if (edge.Label.Length > 0)
            {
                var letters = Math.Max(edge.Label.Length, WhyText.ToldBy.Length);
                line.Label = new Label(letters * LetterWidth, LabelHeight, line);
            }

            graph.Edges.Add(line);
            lines.Add((edge, line));
        }

        LayoutHelpers.CalculateLayout(graph, new SugiyamaLayoutSettings
        {
            Transformation = PlaneTransformation.Rotation(Math.PI / 2), // From left to right instead of top to bottom.
            NodeSeparation = RowGap,
            LayerSeparation = layerGap,
            EdgeRoutingSettings = { EdgeRoutingMode = EdgeRoutingMode.SugiyamaSplines },
        }, new CancelToken());
        graph.Translate(new Point(Margin - graph.Left, Margin - graph.Bottom));
        foreach (var (box, node) in nodes)
        {
            box.X = node.BoundingBox.Left;
            box.Y = node.BoundingBox.Bottom;
        }

        foreach (var (edge, line) in lines)
        {
            edge.Path = PathOf(line.Curve);
            edge.Head = HeadOf(line.Curve.End, line.EdgeGeometry.TargetArrowhead.TipPosition);
            (edge.LabelX, edge.LabelY) = line.Label is { } label ? (label.Center.X, label.Center.Y) : default;
        }

        return (graph.Width + 2 * Margin, graph.Height + 2 * Margin);
    }

    private static string PathOf(ICurve curve)
    {
        var path = new StringBuilder("M").Append(Text(curve.Start));
        foreach (var segment in curve is JoinedCurve whole ? whole.Segments : [curve])
        {
            path.Append(segment is CubicBezierSegment bezier
                ? $"C{Text(bezier.B(1))} {Text(bezier.B(2))} {Text(bezier.B(3))}" : $"L{Text(segment.End)}");
        }

        return path.ToString();
    }

    private static string HeadOf(Point from, Point tip)
    {
        var side = (tip - from).Rotate90Ccw() / 2;
        return $"M{Text(tip)}L{Text(from + side)}L{Text(from - side)}z";
    }

    private static string Text(Point point) =>
        string.Create(CultureInfo.InvariantCulture, $"{point.X:0.#} {point.Y:0.#}");
}
