using Blazor.Diagrams;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Design;

/// <summary>Renames a zone or node on the canvas. The field has the same size at every zoom.</summary>
public sealed partial class NameField
{
    private const int Height = 44;

    private ElementReference _input;

    /// <summary>The diagram below the field.</summary>
    [Parameter, EditorRequired]
    public BlazorDiagram Diagram { get; set; } = null!;

    /// <summary>The drawn cluster.</summary>
    [Parameter, EditorRequired]
    public Scenario Scenario { get; set; } = null!;

    /// <summary>The zone or node.</summary>
    [Parameter, EditorRequired]
    public TopologyItem Item { get; set; }

    /// <summary>The place of the item in the drawing.</summary>
    [Parameter, EditorRequired]
    public DrawnZone Area { get; set; }

    /// <summary>Raised with the new name.</summary>
    [Parameter]
    public EventCallback<string> Entered { get; set; }

    /// <summary>Raised when the field loses the focus.</summary>
    [Parameter]
    public EventCallback Closed { get; set; }

    private bool IsZone => Item.Kind == TopologyItemKind.Zone;

    private int Width => IsZone ? 150 : 104;

    private string? Name =>
        IsZone ? Scenario.Network.ZoneName(Item.Index) : Scenario.NodeNames.ElementAtOrDefault(Item.Index);

    private DrawnNode Corner => IsZone
        ? OnCanvas(new DrawnNode(Area.X, Area.Y), 0, 0) : OnCanvas(TopologyShapes.PointOf(Area), Width / 2, Height / 2);

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _input.FocusAsync(preventScroll: true);
        }
    }

    private DrawnNode OnCanvas(DrawnNode point, int left, int up) => new(
        Math.Max(0, (int)(point.X * Diagram.Zoom + Diagram.Pan.X) - left),
        Math.Max(0, (int)(point.Y * Diagram.Zoom + Diagram.Pan.Y) - up));
}
