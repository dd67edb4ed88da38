using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Faults;
using GossipLab.Web.Features.Home;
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
    /// <summary>The index of the node that the page suggests to kill.</summary>
    internal const int Suggested = 5;

    private LabView _view = null!; // Set before the first render.
    private ClusterCommands _commands = null!; // Set before the first render.
    private IDisposable? _subscription;
    private CancellationTokenSource? _tour;
    private Pace _pace = Pace.Watchable;
    private DeathBelief? _death;
    private NodeId _target;
    private string? _words;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>Address of the lab screen with the same run.</summary>
    [Parameter, EditorRequired]
    public string LabAddress { get; set; } = "";

    /// <summary>Whether the visitor asked for reduced motion.</summary>
    [Parameter]
    public bool IsStill { get; set; }

    private bool IsLive => _tour is not null || _view.IsPlaying;

    private long NextValue => _commands.ProposedValue();

    public void Dispose()
    {
        _subscription?.Dispose();
        if (_tour is not null)
        {
            _tour.Cancel();
            _tour.Dispose();
            _tour = null;
            Lab.SendAsync(new Pause(), new SetPace(_pace)).Observe(); // The lab screen must not get the tour's pace.
        }
    }

    protected override void OnInitialized()
    {
        _view = Lab.View;
        _target = new NodeId(Math.Min(Suggested, _view.Nodes - 1));
        _commands = new ClusterCommands(Lab, dialogs, snackbar);
        _subscription = Lab.Subscribe(() => InvokeAsync(Refresh), visitor);
    }

    private void Refresh()
    {
        _view = Lab.View;
        if (_tour is null && _view.Subject.Member != _death?.Member)
        {
            _death = null;
        }

        if (_death is null && !Lab.IsShared
            && _view is { RunningRule: { Tone: Tone.Dead } rule, Subject.Member: { } member })
        {
            _death = new DeathBelief(rule.Node, member, _view.Now);
        }

        if (_tour is null && _death is { } death && IsCleared(death.Member))
        {
            _death = null;
        }

        StateHasChanged();
    }

    private bool IsCleared(NodeId member) =>
        _view.NodeRows.ElementAtOrDefault(member.Index) is { IsUp: true, BelievingDead: 0 };

    private string KillText(NodeId node) => _commands.IsUp(node) ? HomeText.Kill(node) : HomeText.Restart(node);

    private async Task SelectAsync(NodeId node)
    {
        await EndTourAsync();
        await Lab.SelectAsync(node);
    }

    private Task UnselectAsync() => Lab.SelectAsync(null).AsTask();

    private async Task PressAsync(KeyboardEventArgs press)
    {
        if (press.Key == "Escape")
        {
            await UnselectAsync();
        }
    }

    private async Task ToggleAsync()
    {
        if (_tour is null)
        {
            await Lab.SendAsync(new TogglePlay());
            return;
        }

        await EndTourAsync();
        await Lab.SendAsync(new Pause());
    }

    private async Task KillOrRestartAsync(NodeId node)
    {
        await EndTourAsync();
        _target = node;
        await PostAsync(_commands.IsUp(node) ? new KillNode(node) : new RestartNode(node, KeepDisk: true));
    }

    private async Task PostAsync(ClusterCommand command)
    {
        await Lab.SelectAsync(null);
        await _commands.PostAsync(command);
        _death = null;
        await Lab.SendAsync(new Play());
    }

    private async Task SetValueAsync()
    {
        await EndTourAsync();
        await _commands.SetValueAsync();
        await Lab.SendAsync(new Play());
    }

    private async Task ToggleWhyAsync()
    {
        if (_tour is not null || _death is not { } death)
        {
            await EndTourAsync();
            return;
        }

        _tour = new CancellationTokenSource();
        _pace = _view.Pace;
        try
        {
            await new CauseTour(Lab, runs, time).PlayAsync(death, Say, _tour.Token);
            await EndTourAsync();
        }
        catch (OperationCanceledException)
        {
            // The visitor did something else.
        }
    }

    private void Say(string words)
    {
        _words = words;
        StateHasChanged();
    }

    private async Task EndTourAsync()
    {
        if (_tour is not { } tour)
        {
            return;
        }

        _tour = null;
        _words = null;
        await tour.CancelAsync();
        tour.Dispose();
        await Lab.SendAsync(new SetPace(_pace), new JumpToLive(), new SelectNode(null), new Play());
    }
}
