using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Curve;
using GossipLab.Web.Features.Rules;
using GossipLab.Web.Parts;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Pages.Labs;

/// <summary>The screen of a lab. It adds what only a simulation has: time control, rules and messages.</summary>
public sealed partial class LabScreen(
    Visitor visitor, VisitorRuns runs, IDialogService dialogs, ISnackbar snackbar, NavigationManager navigation)
    : IDisposable
{
    private LabView _view = null!; // Set before the first render.
    private LabScreenState _state = null!; // Set before the first render.
    private IDisposable? _subscription;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>The link by which the lab was opened.</summary>
    [Parameter, EditorRequired]
    public LabLink Link { get; set; } = null!;

    /// <summary>Whether the page around it chooses the runs. The screen then has no menu of scenarios.</summary>
    [Parameter]
    public bool IsEmbedded { get; set; }

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    [Inject]
    private BrowserPreferences Preferences { get; set; } = null!;

    private IReadOnlyList<Choice<RightTab>> MoreTabs =>
    [
        new(RightTab.Messages, PageText.Messages, PageTestIds.TabPrefix + "messages")
        {
            Count = _view.Status == LabStatus.Live ? null : _view.InFlightCount,
        },
        new(RightTab.Rules, RuleText.Title, PageTestIds.TabPrefix + "rules")
        {
            Count = _view.Rules.Count(rule => rule.IsBrokenAt(_view.Now)) is var broken and > 0 ? broken : null,
        },
    ];

    public void Dispose()
    {
        _subscription?.Dispose();
        _state.Band.Dispose();
    }

    protected override void OnInitialized()
    {
        _view = Lab.View;
        _state = new LabScreenState(Lab, Link, dialogs, snackbar, navigation)
        {
            Band = new BandService(runs, new EnsembleBounds()),
            Js = Js,
        };
        if (Link.Tab is null && Preferences.Panels is { Length: > 0 } panels)
        {
            _state.Show(ScreenLayout.Of(panels) with { PhonePanel = PhonePanel.None });
        }

        _subscription = Lab.Subscribe(() => InvokeAsync(Refresh), visitor);
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        // The first run of a lab is the one of its address.
        if (!IsEmbedded && _view.Epoch > 1)
        {
            await _state.CorrectAddressAsync();
        }
    }

    private static string Invariant(double number) => number.ToString("0.###", CultureInfo.InvariantCulture);

    private async Task ApplyAsync(Scenario scenario)
    {
        await _state.ReplayAsync(scenario);
        await Js.ShowStageAsync();
    }

    private void Refresh()
    {
        var before = _view;
        var now = Lab.View;
        if (now.Timeline.Branches.Count > before.Timeline.Branches.Count)
        {
            _state.Show(_state.Layout with { IsTimelineOpen = true }); // An action in the past has made a branch.
        }

        _view = now;
        StateHasChanged();
    }
}
