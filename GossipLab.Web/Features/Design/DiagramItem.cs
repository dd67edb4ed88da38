using Blazor.Diagrams.Models;
using GossipLab.Simulation.Topology;
using DiagramPoint = Blazor.Diagrams.Core.Geometry.Point;
using DiagramSize = Blazor.Diagrams.Core.Geometry.Size;

namespace GossipLab.Web.Features.Design;

/// <summary>A zone or node on the canvas.</summary>
public sealed class DiagramItem : SvgNodeModel
{
    /// <summary>Creates the model of a zone or node.</summary>
    public DiagramItem(TopologyItem item)
        : base(item.ToString())
    {
        Item = item;
        ControlledSize = true;
    }

    /// <summary>The zone or node.</summary>
    public TopologyItem Item { get; }

    /// <summary>The shape as SVG.</summary>
    public string Markup { get; set; } = "";

    /// <summary>The nodes of a zone. They move with it.</summary>
    internal List<DiagramItem> Content { get; } = [];

    /// <summary>The place of the item on the canvas.</summary>
    internal DrawnZone Area
    {
        get => new((int)Math.Round(Position.X), (int)Math.Round(Position.Y),
            (int)(Size?.Width ?? 0), (int)(Size?.Height ?? 0));
        set
        {
            Size = new DiagramSize(value.Width, value.Height);
            Position = new DiagramPoint(value.X, value.Y);
        }
    }

    /// <summary>Moves the item. The selected nodes of a zone are dragged themselves.</summary>
    public override void SetPosition(double x, double y)
    {
        var right = x - Position.X;
        var down = y - Position.Y;
        if (right == 0 && down == 0)
        {
            return;
        }

        base.SetPosition(x, y);
        foreach (var node in Content.Where(node => !node.Selected))
        {
            node.SetPosition(node.Position.X + right, node.Position.Y + down);
        }
    }
}
