using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Design;
using GossipLab.Web.Features.Scenarios;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Pages.Labs;

/// <summary>Draws a cluster and runs it in a lab.</summary>
public sealed partial class DesignPage(
    LabDirectory labs, Visitor visitor, NavigationManager navigation, IJSRuntime js) : IAsyncDisposable
{
    private const int MaxProblems = 3;

    private TopologyEditor _editor = null!; // Set before the first render.
    private DrawingStore _store = null!; // Set before the first render.
    private Scenario? _kept;
    private string? _labId;
    private ElementReference _problems;
    private string? _refusal;
    private bool _isReady; // Until then, another drawing would appear for a moment.

    [SupplyParameterFromQuery(Name = "c")]
    private string? ClusterId { get; set; }

    public async ValueTask DisposeAsync()
    {
        _editor.Changed -= Refresh;
        await _store.DisposeAsync();
    }

    protected override void OnInitialized()
    {
        var query = new Uri(navigation.Uri).Query;
        _store = new DrawingStore(js, query, () => Snackbar.Add(DesignText.NotKept, Severity.Warning));
        Edit(query.Length > 1 ? FromLink() : TopologyTemplate.All[0].Scenario);
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            if (await _store.ReadAsync() is { } stored)
            {
                _editor.Changed -= Refresh;
                Edit(stored);
            }

            _isReady = true;
            StateHasChanged();
        }
    }

    private void Edit(Scenario scenario)
    {
        _editor = new TopologyEditor(scenario);
        _kept = _editor.Scenario;
        _editor.Changed += Refresh;
    }

    private Scenario FromLink()
    {
        var link = LabLinkReader.Read(new Uri(navigation.Uri));
        _labId = link.LabId;
        return Clusters.Find(ClusterId) is { } real && MemberList.Of(real.View) is { Count: > 0 } members
            ? members.ToScenario() : labs.Find(_labId)?.View.InitialScenario ?? link.Scenario;
    }

    private void Refresh(object? sender, EventArgs change)
    {
        if (!ReferenceEquals(_kept, _editor.Scenario))
        {
            _kept = _editor.Scenario;
            _store.SaveAsync(_kept).Observe(); // Before the render, so that the browser has stored what it shows.
        }

        _refusal = null;
        InvokeAsync(StateHasChanged).Observe();
    }

    private async Task RunAsync()
    {
        if (_editor.Problems.Count == 0)
        {
            var link = new LabLink { Scenario = _editor.ScenarioWithLayout };
            var own = new PageLab(labs, visitor);
            if (own.Open(link) is { } lab)
            {
                navigation.NavigateTo(LabLinkWriter.Open(link, lab.Id));
                return;
            }

            _refusal = own.Problem;
        }

        await ShowProblemsAsync();
    }

    // The run goes on in a branch with the changes of the drawing.
    private async Task ContinueAsync()
    {
        if (_editor.Problems.Count == 0 && labs.Find(_labId) is { } lab)
        {
            var changes = TopologyBranch.Find(lab.View.InitialScenario, _editor.Scenario, out _refusal);
            var fork = new ForkWithCommands(DesignText.ContinueName, changes, _editor.Scenario.Commands);
            _refusal ??= (await lab.SendAsync(fork)).Refusal?.Text;
            if (_refusal is null)
            {
                navigation.NavigateTo(LabLinkWriter.Open(new LabLink { Scenario = lab.View.InitialScenario }, lab.Id));
                return;
            }
        }

        await ShowProblemsAsync();
    }

    private async Task ShowProblemsAsync()
    {
        _refusal ??= DesignText.CannotRun;
        StateHasChanged();
        await Task.Yield(); // The list of problems has to be on the page before it gets the focus.
        await _problems.FocusAsync();
    }

    private async Task OpenAsync()
    {
        if (await OpenFileDialog.OpenAsync(Dialogs, DesignText.OpenFileText, isDrawing: true) is { } scenario)
        {
            _editor.Apply(scenario, []);
        }
    }
}
