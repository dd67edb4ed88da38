using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;
using GossipLab.Services.Visitors;
using GossipLab.Web.Features.Faults;
using GossipLab.Web.Features.Home;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Pages;

/// <summary>
/// The run on the home page, for visitors who see GossipLab for the first time. All other controls are in the lab,
/// which shows the same run.
/// </summary>
public sealed partial class HomeRun(Visitor visitor, IDialogService dialogs, ISnackbar snackbar) : IDisposable
{
    private LabView _view = null!; // Set before the first render.
    private ClusterCommands _commands = null!; // Set before the first render.
    private IDisposable? _subscription;
    private bool _isTouched;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>Address of the lab screen with the same run.</summary>
    [Parameter, EditorRequired]
    public string LabAddress { get; set; } = "";

    /// <summary>Whether the visitor asked for reduced motion.</summary>
    [Parameter]
    public bool IsStill { get; set; }

    private bool IsLive => _view.Status is LabStatus.Live or LabStatus.Parked;

    private NodeId Node =>
        _view.Selected?.Id ?? new NodeId(Math.Min(HomeCaptions.SuggestedNode.Index, _view.Nodes - 1));

    private bool IsUp => _commands.IsUp(Node);

    // The first action of the visitor ends the explanation of the first run.
    private string? Words => _isTouched ? null : HomeCaptions.CaptionOf(_view);

    public void Dispose() => _subscription?.Dispose();

    protected override void OnInitialized()
    {
        _view = Lab.View;
        _commands = new ClusterCommands(Lab, dialogs, snackbar);
        _subscription = Lab.Subscribe(() => InvokeAsync(Refresh), visitor);
    }

    private void Refresh()
    {
        _view = Lab.View;
        StateHasChanged();
    }

    private async Task SelectAsync(NodeId node)
    {
        _isTouched = true;
        await Lab.SelectAsync(node);
    }

    private Task ToggleAsync() => IsLive ? Lab.PauseAsync().AsTask() : Lab.PlayAsync().AsTask();

    private async Task KillOrRestartAsync()
    {
        _isTouched = true;
        await Lab.SelectAsync(Node);
        await _commands.KillOrRestartAsync(Node, keepsDisk: true);
        await Lab.PlayAsync();
    }

    private async Task SetValueAsync()
    {
        _isTouched = true;
        await _commands.SetValueAsync();
        await Lab.PlayAsync();
    }
}
