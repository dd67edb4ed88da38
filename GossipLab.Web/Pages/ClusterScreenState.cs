using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Views.Faults;
using GossipLab.Web.Features.Faults;
using GossipLab.Web.Features.Keyboard;
using GossipLab.Web.Features.Stage;
using MudBlazor;

namespace GossipLab.Web.Pages;

/// <summary>The state of one visitor's cluster screen, and the actions that are the same for all clusters.</summary>
public class ClusterScreenState(
    IClusterSession session, ScreenLayout layout, IDialogService dialogs, ISnackbar snackbar)
{
    /// <summary>The options of wide dialogs.</summary>
    protected static readonly DialogOptions Wide = new()
    {
        MaxWidth = MaxWidth.Medium,
        FullWidth = true,
    };

    /// <summary>The cluster.</summary>
    public IClusterSession Session => session;

    /// <summary>The commands for nodes and for the network.</summary>
    public ClusterCommands Commands { get; } = new(session, dialogs, snackbar);

    /// <summary>The open panels.</summary>
    public ScreenLayout Layout { get; private set; } = layout;

    /// <summary>The partition that is being planned, or null.</summary>
    public PartitionDraft? Partition { get; private set; }

    /// <summary>Opens dialogs.</summary>
    protected IDialogService Dialogs => dialogs;

    /// <summary>Shows short messages.</summary>
    protected ISnackbar Snackbar => snackbar;

    /// <summary>Changes the open panels.</summary>
    public void Show(ScreenLayout layout) => Layout = layout;

    /// <summary>Opens a panel, or closes it if it is open.</summary>
    public void Toggle(PhonePanel panel) => Layout = Layout.Toggling(panel);

    /// <summary>Starts, changes or ends the planning of a partition.</summary>
    public void PlanPartition(PartitionDraft? draft) => Partition = draft;

    /// <summary>Opens the bar in which the nodes of a new partition are chosen.</summary>
    public void BeginPartition()
    {
        // A phone has no room for the bar, the stage and a panel. A wide screen keeps its panels.
        Layout = Layout.Showing(PhonePanel.None);
        PlanPartition(new PartitionDraft());
    }

    /// <summary>Selects a node and shows its panel.</summary>
    public async Task SelectAsync(NodeId node)
    {
        await session.SelectAsync(node);
        Layout = Layout.Showing(RightTab.Node);
    }

    /// <summary>Handles a click on a node: adds it to the planned partition, or selects it.</summary>
    public Task PressAsync(NodeId node)
    {
        if (Partition is null)
        {
            return SelectAsync(node);
        }

        Partition = Partition.Toggle(node);
        return Task.CompletedTask;
    }

    /// <summary>Clears the selection.</summary>
    public virtual async Task UnselectAsync() => await session.SelectAsync(null);

    /// <summary>Selects a message in flight. Only simulated clusters have them.</summary>
    public virtual Task SelectMessageAsync(long flight) => Task.CompletedTask;

    /// <summary>Selects the node or message of a requested context menu.</summary>
    public async Task PrepareMenuAsync(MenuRequest wish)
    {
        if (wish.Flight is { } flight)
        {
            await SelectMessageAsync(flight);
        }
        else if (wish.Node is { } node)
        {
            await session.SelectAsync(node);
        }
    }

    /// <summary>Switches between the true state and the view of a node.</summary>
    /// <param name="node">The observer; null for the selected node.</param>
    public async Task ToggleLensAsync(NodeId? node) =>
        await session.SetLensAsync(session.View.Lens is null ? node ?? session.View.Selected?.Id : null);

    /// <summary>Shows the list of keyboard shortcuts.</summary>
    public Task ShowKeysAsync() => dialogs.ShowAsync<ShortcutDialog>(KeyboardText.Title, Wide);
}
