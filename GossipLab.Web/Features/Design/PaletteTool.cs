using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using Outlined = MudBlazor.Icons.Material.Outlined;

namespace GossipLab.Web.Features.Design;

/// <summary>An entry of the palette. It is dragged onto the canvas, or pressed.</summary>
/// <param name="Name">The label.</param>
/// <param name="Hint">What the tool does.</param>
/// <param name="Icon">The icon as SVG.</param>
/// <param name="Apply">Applies the tool to the selection. Returns null, or why that is not possible.</param>
/// <param name="AddAt">Adds an item at a point; null for a tool that changes existing nodes.</param>
internal sealed record PaletteTool(
    string Name, string Hint, string Icon, Func<TopologyEditor, string?> Apply,
    Func<Scenario, DrawnNode, TopologyChange>? AddAt = null)
{
    /// <summary>All tools.</summary>
    public static IReadOnlyList<PaletteTool> All { get; } =
    [
        new(DesignText.ZoneLabel, DesignText.ZoneToolHint, Outlined.AddBox, Always(editor => editor.AddZone()),
            (scenario, point) => scenario.AddZoneAt(TopologyEdits.NodesOfNewZone, point)),
        new(DesignText.NodeLabel, DesignText.NodeToolHint, Outlined.AddCircleOutline,
            Always(editor => editor.AddNode()), TopologyEdits.AddNodeAt),
        new(DesignText.CrashTool, DesignText.CrashToolHint, Outlined.HighlightOff, Crash),
        new(DesignText.SlowTool, DesignText.SlowToolHint, Outlined.HourglassEmpty, Giving(NodeRole.Slow)),
        new(DesignText.PauseTool, DesignText.PauseToolHint, Outlined.PauseCircle, Giving(NodeRole.Paused)),
    ];

    private static string? Crash(TopologyEditor editor)
    {
        var plan = new FaultPlan(PlannedFault.Kill, editor.SelectedNodes, Instant.FromMilliseconds(5_000));
        var error = plan.FindError(editor.Scenario);
        if (error is null)
        {
            editor.Apply(plan.AddTo(editor.Scenario));
        }

        return error;
    }

    private static Func<TopologyEditor, string?> Giving(NodeRole role) => Always(editor =>
        editor.Apply(editor.Scenario.WithRole([.. editor.SelectedNodes.Select(node => node.Index)], role)));

    private static Func<TopologyEditor, string?> Always(Action<TopologyEditor> apply) => editor =>
    {
        apply(editor);
        return null;
    };
}
