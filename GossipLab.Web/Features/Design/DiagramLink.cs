using Blazor.Diagrams.Core.Anchors;
using Blazor.Diagrams.Core.Models;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>A link on the canvas.</summary>
/// <param name="number">A number that distinguishes the links of an item.</param>
/// <param name="source">Where the link starts.</param>
/// <param name="target">Where the link ends: an item, or the pointer that draws the link.</param>
public sealed class DiagramLink(int number, DiagramItem source, Anchor target)
    : LinkModel($"{source.Id}-{number}", new ShapeIntersectionAnchor(source), target)
{
    /// <summary>What the link looks like.</summary>
    internal DrawnLine Line { get; set; } = new(default, Label: null, IsOneWay: false);

    /// <summary>How the link is highlighted.</summary>
    internal ItemLook Look { get; set; } = ItemLook.Selected;

    /// <summary>The link as SVG.</summary>
    public string Markup => TopologyShapes.Link(From, To, Line, Look);

    /// <summary>The path of a link that is only a line, without label, arrow or highlight; otherwise null.</summary>
    public string? PlainPath =>
        Line is { Label: null, IsOneWay: false } && Look == ItemLook.None ? TopologyShapes.Path(From, To) : null;

    private DrawnZone From => ((DiagramItem)Source.Model!).Area; // Links start at items.

    private DrawnZone To
    {
        get
        {
            var end = Target.GetPlainPosition() ?? Source.GetPlainPosition()!; // An item has a position.
            return Target.Model is DiagramItem item ? item.Area : new DrawnZone((int)end.X, (int)end.Y, 0, 0);
        }
    }
}
