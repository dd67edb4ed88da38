using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Design;

/// <summary>The table of links between zones and between nodes.</summary>
public sealed partial class LinkRows : IDisposable
{
    private const int MaxRows = 200;

    private IReadOnlyList<TopologyLink> _links = [];
    private ElementReference _table;
    private string? _error;
    private string _from = "";
    private string _to = "";

    /// <summary>The scenario and the selection.</summary>
    [Parameter, EditorRequired]
    public TopologyEditor Editor { get; set; } = null!;

    private IReadOnlyList<OverlayEdge> Edges => Editor.Scenario.Overlay.Edges;

    private int HiddenCount => Math.Max(0, _links.Count - MaxRows) + Math.Max(0, Edges.Count - MaxRows);

    /// <inheritdoc/>
    public void Dispose() => ClearError();

    /// <inheritdoc/>
    protected override void OnParametersSet() => _links = TopologyLinks.Of(Editor.Scenario);

    private string NameOf(TopologyLink link)
    {
        var from = NameOf(link.Item.Source);
        var to = NameOf(link.Item.Target);
        return link.BothWays ? $"{from} – {to}" : $"{from} → {to}";
    }

    private string NameOf(TopologyItem end) => end.Kind == TopologyItemKind.Zone
        ? Editor.Scenario.Network.ZoneName(end.Index) : Editor.Scenario.NameOf(new NodeId(end.Index));

    private void Change(TopologyLink link)
    {
        _error = link.Latency == TimeSpan.Zero && link.Loss.IsZero ? DesignText.EmptyLink : null;
        if (_error is null)
        {
            Editor.Apply(Editor.Scenario.WithLink(link), [link.Item]);
        }
    }

    private async Task DeleteAsync(TopologyItem link)
    {
        Editor.Apply(Editor.Scenario.Without([link]), []);
        await _table.FocusAsync(); // The row with the focus is gone.
    }

    private void Add()
    {
        var fromError = Find(_from, out var from);
        var toError = Find(_to, out var to);
        ClearError();
        var isFilled = !string.IsNullOrWhiteSpace(_from) && !string.IsNullOrWhiteSpace(_to);
        _error = isFilled ? fromError ?? toError ?? Connect(from, to) : DesignText.NotConnected;
        if (_error is null)
        {
            _from = "";
            _to = "";
        }
        else if (isFilled)
        {
            Editor.Report(this, (fromError, toError) switch
            {
                (null, _) => new(_error, [from]),
                (_, null) => new(_error, [to]),
                _ => new(_error, []),
            });
        }
    }

    private void ClearError()
    {
        _error = null;
        Editor.Report(this, null);
    }

    private string? Connect(TopologyItem from, TopologyItem to)
    {
        if (Editor.Scenario.Connect(from, to) is not { } connected)
        {
            return DesignText.NotConnected;
        }

        Editor.Apply(connected);
        return null;
    }

    // The name of a zone or of a single node.
    private string? Find(string text, out TopologyItem item)
    {
        item = default;
        if (TopologyDraft.FindZone(Editor.Scenario.Network, text) is { } zone)
        {
            item = TopologyItem.Zone(zone);
            return null;
        }

        if (FieldText.TryFindNode(Editor.Scenario, text, out var node))
        {
            item = TopologyItem.Node(node.Index);
            return null;
        }

        return DesignText.NoEnd(text);
    }
}
