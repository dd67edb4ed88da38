using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Design;

/// <summary>The table of nodes with their zone and behavior.</summary>
public sealed partial class NodeRows
{
    private static readonly SelectOption<NodeRole>[] Roles =
    [
        new(NodeRole.Normal, DesignText.Normal), new(NodeRole.Slow, DesignText.Slow),
        new(NodeRole.Paused, DesignText.Paused),
    ];

    private IReadOnlyDictionary<int, NodeRole> _roles = new Dictionary<int, NodeRole>();
    private ILookup<int, NodeId> _contacts = Array.Empty<NodeId>().ToLookup(node => node.Index);
    private ElementReference _table;
    private string? _error;

    /// <summary>The scenario and the selection.</summary>
    [Parameter, EditorRequired]
    public TopologyEditor Editor { get; set; } = null!;

    private NetworkOptions Network => Editor.Scenario.Network;

    private int[] Nodes =>
        [.. Editor.Selected.Where(item => item.Kind == TopologyItemKind.Node).Select(item => item.Index)];

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _roles = NodeRoles.Of(Editor.Scenario);
        _contacts = Contacts.Of(Editor.Scenario);
        _error = null;
    }

    private void Toggle(TopologyItem item) => Editor.Select(Editor.Selected.Contains(item)
        ? [.. Editor.Selected.Where(other => other != item)]
        : [.. Editor.Selected.Where(other => other.Kind == TopologyItemKind.Node), item]);

    private int Columns => HasContacts ? 4 : 3;

    private bool HasContacts => _contacts.Count > 0;

    private static string TextOf(NodeRole role) => role switch
    {
        NodeRole.Normal => "",
        NodeRole.Slow => DesignText.Slow,
        _ => DesignText.Paused,
    };

    // A node without contacts waits until another one asks it.
    private string ContactsOf(int node) => _contacts.Contains(node)
        ? string.Join(", ", _contacts[node].Select(Editor.Scenario.NameOf)) : DesignText.AsksNobody;

    private void Rename(int node, string name) => _error = Editor.Rename(TopologyItem.Node(node), name);

    private void SetContacts(string text)
    {
        IReadOnlyList<NodeId> contacts = [];
        _error = string.IsNullOrWhiteSpace(text) ? null : FieldText.ReadNodes(Editor.Scenario, text, out contacts);
        if (_error is null)
        {
            Editor.Apply(Editor.Scenario.WithContacts(Nodes, [.. contacts]));
        }
    }

    private async Task MoveToAsync(int zone)
    {
        Editor.Apply(Editor.Scenario.MoveToZone(Editor.Selected, zone));
        await _table.FocusAsync(); // The nodes are in other rows now.
    }

    private void SetRole(NodeRole role) => Editor.Apply(Editor.Scenario.WithRole(Nodes, role));

    private async Task DeleteAsync()
    {
        Editor.DeleteSelected();
        await _table.FocusAsync(); // The row with the focus is gone.
    }
}
