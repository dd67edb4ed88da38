using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Home;
using GossipLab.Web.Features.Faults;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using MudBlazor;

namespace GossipLab.Web.Pages;

/// <summary>
/// The run on the home page, for visitors who see GossipLab for the first time. All other controls are in the lab,
/// which shows the same run.
/// </summary>
public sealed partial class HomeRun(
    Visitor visitor, IDialogService dialogs, ISnackbar snackbar, VisitorRuns runs, TimeProvider time) : IDisposable
{
    private LabView _view = null!; // Set before the first render.
    private ClusterCommands _commands = null!; // Set before the first render.
    private HomeSession _session = null!; // Set before the first render.
    private IDisposable? _subscription;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>Address of the lab screen with the same run.</summary>
    [Parameter, EditorRequired]
    public string LabAddress { get; set; } = "";

    /// <summary>Whether the visitor asked for reduced motion.</summary>
    [Parameter]
    public bool IsStill { get; set; }

    private bool IsLive => _session.IsTouring || _view.IsPlaying;

    public void Dispose()
    {
        _subscription?.Dispose();
        _session.Dispose();
    }

    protected override void OnInitialized()
    {
        _view = Lab.View;
        _commands = new ClusterCommands(Lab, dialogs, snackbar);
        _session = new HomeSession(Lab, runs, time, StateHasChanged);
        _subscription = Lab.Subscribe(() => InvokeAsync(Refresh), visitor);
    }

    private void Refresh()
    {
        _view = Lab.View;
        _session.Note(_view);
        StateHasChanged();
    }

    private Task UnselectAsync() => Lab.SelectAsync(null).AsTask();

    private async Task PressAsync(KeyboardEventArgs press)
    {
        if (press.Key == "Escape")
        {
            await UnselectAsync();
        }
    }

    private async Task KillOrRestartAsync(NodeId node) => await PostAsync(await _session.KillOrRestartAsync(node));

    private Task PostAsync(ClusterCommand command) => _session.ActAsync(() => _commands.PostAsync(command));

    private async Task SetValueAsync()
    {
        await _session.EndTourAsync();
        await _commands.SetValueAsync();
        await Lab.SendAsync(new Play());
    }
}
