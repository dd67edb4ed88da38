using GossipLab.Operations.RealClusters;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Pages.Operate;

/// <summary>The screen of a real cluster. It adds the settings of the nodes and their simulated baseline.</summary>
public sealed partial class RealScreen(IDialogService dialogs, ISnackbar snackbar) : IDisposable
{
    private RealClusterView _view = null!; // Set before the first render.
    private ClusterScreenState _state = null!; // Set before the first render.
    private IDisposable? _subscription;
    private string? _replay;

    [Parameter, EditorRequired]
    public RealCluster Cluster { get; set; } = null!;

    /// <summary>Raised when the visitor wants to stop the cluster.</summary>
    [Parameter]
    public EventCallback Stopped { get; set; }

    // The age of the oldest report of a node that answers.
    private long OldestMs => _view.NodeRows.Where(node => node is { IsObserved: true, LastObservedAt: not null })
        .Select(node => (long)(_view.Now - (node.LastObservedAt ?? _view.Now)).TotalMilliseconds)
        .DefaultIfEmpty(0).Max();

    public void Dispose() => _subscription?.Dispose();

    protected override void OnInitialized()
    {
        _view = Cluster.View;
        _replay = WatchLinks.ToLab(Cluster.View);
        var layout = new ScreenLayout().Showing(PhonePanel.More).Showing(LowerTab.Curve).Showing(RightTab.Matrix);
        _state = new ClusterScreenState(Cluster, layout, dialogs, snackbar);
        _subscription = Cluster.Subscribe(() => InvokeAsync(Refresh));
    }

    private void Refresh()
    {
        if (!_view.Outages.SequenceEqual(Cluster.View.Outages))
        {
            _replay = WatchLinks.ToLab(Cluster.View);
        }

        _view = Cluster.View;
        StateHasChanged();
    }
}
