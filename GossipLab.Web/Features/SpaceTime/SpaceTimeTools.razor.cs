using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.SpaceTime;

/// <summary>The tools of the diagram: axis, causes and effects, zoom, export and hidden nodes.</summary>
public sealed partial class SpaceTimeTools
{
    private const string ZoomCall = "zoom";
    private const double ZoomStep = 1.5;

    private static readonly Choice<bool>[] Axes =
    [
        new(false, SpaceTimeText.TrueTime, SpaceTimeTestIds.True),
        new(true, SpaceTimeText.EventOrder, SpaceTimeTestIds.Order),
    ];

    private static readonly Choice<CausalDirection>[] Cones =
    [
        new(CausalDirection.None, SpaceTimeText.All, SpaceTimeTestIds.ConePrefix + "none"),
        new(CausalDirection.Past, SpaceTimeText.Past, SpaceTimeTestIds.ConePrefix + "past"),
        new(CausalDirection.Future, SpaceTimeText.Future, SpaceTimeTestIds.ConePrefix + "future"),
        new(CausalDirection.Both, SpaceTimeText.Both, SpaceTimeTestIds.ConePrefix + "both"),
    ];

    private CausalDirection _cone;
    private bool _isOrder;
    private string _hidden = "";
    private string? _error;

    /// <summary>The diagram; null before it is created.</summary>
    [Parameter]
    public SpaceTimeFeed? Feed { get; set; }

    /// <summary>Number of nodes in the run.</summary>
    [Parameter]
    public int Nodes { get; set; }

    private Task CallAsync(string what, params object?[] with) => Feed?.CallAsync(what, with) ?? Task.CompletedTask;

    private Task OrderAsync(bool isOrder)
    {
        _isOrder = isOrder;
        return CallAsync("setOrder", isOrder);
    }

    private Task ConeAsync(CausalDirection cone)
    {
        _cone = cone;
        return CallAsync("setCone", cone.ToString().ToLowerInvariant());
    }

    private Task SaveAsync() => CallAsync("saveSvg", "space-time.svg", SpaceTimeText.Title);

    private async Task HideAsync(string names)
    {
        _hidden = names;
        if (NodeNames.TryReadList(_hidden, Nodes, out IReadOnlyList<NodeId> nodes, out _error))
        {
            await CallAsync("setHidden", nodes.Select(node => node.Index).ToArray());
        }
    }
}

/// <summary>The events shown relative to the selected event.</summary>
public enum CausalDirection
{
    /// <summary>All events.</summary>
    None,

    /// <summary>The possible causes of the selected event.</summary>
    Past,

    /// <summary>The possible effects of the selected event.</summary>
    Future,

    /// <summary>Both causes and effects.</summary>
    Both,
}
