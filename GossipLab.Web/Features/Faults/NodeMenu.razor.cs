using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using MudBlazor;

namespace GossipLab.Web.Features.Faults;

/// <summary>The context menu at the pointer with the actions for a message, a node, or the cluster.</summary>
public sealed partial class NodeMenu
{
    private const string MenuPrefix = "menu-";

    private MudMenu? _menu;
    private NodeId? _node;
    private long? _flight;

    [Parameter, EditorRequired]
    public ClusterCommands Commands { get; set; } = null!;

    [Parameter, EditorRequired]
    public ClusterView View { get; set; } = null!;

    [Parameter]
    public EventCallback PartitionWanted { get; set; }

    /// <summary>Opens the menu at a position in the window.</summary>
    /// <param name="node">The node, which must be selected already; null for the cluster.</param>
    /// <param name="x">The horizontal position in CSS pixels.</param>
    /// <param name="y">The vertical position in CSS pixels.</param>
    /// <param name="flight">The message, which must be selected already; null for a node or the cluster.</param>
    public async Task OpenAsync(NodeId? node, double x, double y, long? flight = null)
    {
        _node = node;
        _flight = flight;
        StateHasChanged();
        if (_menu is null)
        {
            return;
        }

        await _menu.CloseMenuAsync();
        await _menu.OpenMenuAsync(new MouseEventArgs { ClientX = x, ClientY = y, PageX = x, PageY = y });
    }

    /// <summary>
    /// Closes the menu, then carries out an action. An open menu would wait for the dialog of the action.
    /// </summary>
    private async Task ActAsync(NodeActionKind act, NodeId node)
    {
        await (_menu?.CloseMenuAsync() ?? Task.CompletedTask);
        await Commands.ExecuteAsync(act, node);
    }
}
