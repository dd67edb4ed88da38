using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Launch;
using GossipLab.Web.Resources;
using GossipLab.Web.Server;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Pages.Operate;

/// <summary>
/// Shows the real cluster that the address names, or starts a new one whose identifier is then added to the address.
/// </summary>
public sealed partial class RealPage(
    RealClusterDirectory clusters, ServerOptions server, Visitor visitor,
    NavigationManager navigation, ISnackbar snackbar)
{
    private RealCluster? _cluster;
    private string? _error;
    private string? _attachError;
    private FormState _state;
    private bool _isOpening;
    private ElementReference _heading;
    private CancellationTokenSource? _looking;

    // A request of a form is meant for Ready. A second one can be on its way before the browser shows another state.
    private enum FormState
    {
        Ready,
        Starting,
        Looking,
        Replaced,
    }

    /// <summary>The identifier of the cluster.</summary>
    [SupplyParameterFromQuery(Name = "c")]
    public string? ClusterId { get; set; }

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    private bool MayStart => visitor.IsTeacher && clusters.Limits.MaxClusters > 0;

    private string WhyNot => clusters.Limits.MaxClusters == 0 ? AccessText.NoReal : AccessText.RealForTeacher;

    private IReadOnlyList<RealCluster> Own => [.. clusters.All.Where(cluster => cluster.CanBeControlledBy(visitor))];

    protected override void OnParametersSet()
    {
        _cluster = clusters.Find(ClusterId);
        if (_cluster is not null)
        {
            _state = FormState.Replaced;
        }
        else if (ClusterId is not null)
        {
            _error = LaunchText.Gone;
            _state = FormState.Ready;
        }
        else if (_state == FormState.Replaced)
        {
            _state = FormState.Ready;
        }
    }

    /// <summary>
    /// Moves the focus to the cluster that was opened. Its form may have been scrolled down, and is gone.
    /// </summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_isOpening && _cluster is not null)
        {
            _isOpening = false;
            await _heading.FocusAsync();
        }
    }

    private static string AddressOf(RealCluster cluster) => PageRoutes.RealOf(cluster.Id);

    private static string Describe(RealCluster cluster) =>
        LaunchText.Title(cluster.View.Nodes, LaunchText.KindOf(cluster.Options.Kind));

    private async Task AttachAsync(WatchRequest request)
    {
        if (_state != FormState.Ready)
        {
            return;
        }

        using var looking = new CancellationTokenSource();
        _state = FormState.Looking;
        _attachError = null;
        _looking = looking;
        try
        {
            Open(await clusters.AttachAsync(request, visitor, looking.Token));
        }
        catch (LabLimitException limit)
        {
            _attachError = limit.Message;
            _state = FormState.Ready;
        }
        catch (OperationCanceledException)
        {
            _state = FormState.Ready; // The visitor canceled the search.
        }
        finally
        {
            _looking = null;
        }
    }

    private void Open(RealCluster cluster)
    {
        _isOpening = true;
        navigation.NavigateFromAsync(Js, PageRoutes.Real, AddressOf(cluster)).Observe();
    }

    private async Task StartAsync(RealClusterOptions options)
    {
        if (_state != FormState.Ready)
        {
            return;
        }

        _state = FormState.Starting;
        _error = null;
        try
        {
            Open(await clusters.OpenAsync(options, visitor));
        }
        catch (LabLimitException limit)
        {
            _error = limit.Message;
            _state = FormState.Ready;
        }
    }

    private async Task StoppedAsync()
    {
        if (_cluster is { } cluster)
        {
            await clusters.StopAsync(cluster.Id);
            snackbar.Add(
                cluster.Options.Kind == NodeKind.Watched ? AttachText.Stopped : LaunchText.Stopped, Severity.Info);
            await navigation.NavigateFromAsync(Js, PageRoutes.Real, PageRoutes.Real);
        }
    }
}
