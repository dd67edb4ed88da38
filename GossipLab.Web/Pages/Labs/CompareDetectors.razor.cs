using GossipLab.Analysis.Detectors;
using GossipLab.Core.Hosting;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Sweeps;
using GossipLab.Views.Links;
using GossipLab.Views.Race;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Labs;

/// <summary>A race with one lab for each chosen failure detector, and after it the chart of pauses.</summary>
public sealed partial class CompareDetectors(
    LabDirectory labs, Visitor visitor, VisitorRuns runs, PauseSweep sweep, NavigationManager navigation) : IDisposable
{
    private const string VerdictId = "race-verdict";
    private const string ResultsId = "race-results";

    private readonly PageLifetime _lifetime = new();
    private readonly List<PageLab> _labs = [];
    private DetectorChoice _choice = DetectorChoice.Default;
    private DetectorRace? _race;
    private ComparedDetector? _bet;
    private string? _focusId;
    private bool _hasStarted;
    private bool _hasEnded;
    private LabGroup? _group;
    private JobWatch? _curves;
    private string _errors = "";
    private string? _problem;
    private bool _isOpening;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    [Inject]
    private BrowserPreferences Preferences { get; set; } = null!;

    private bool TakesBets => !_choice.ShowsResults && !_hasStarted;

    private bool IsClosed => _lifetime.Closed.IsCancellationRequested;

    public void Dispose()
    {
        _lifetime.Dispose();
        _group?.Dispose();
        _curves?.Dispose();
    }

    // Later addresses come from this component, and can lag behind the slider. It has no parameters from the query: it
    // is created while Blazor passes a new address to those that have, and Blazor 10 then fails.
    protected override Task OnInitializedAsync()
    {
        var query = QueryHelpers.ParseQuery(new Uri(navigation.Uri).Query);
        (_choice, _errors) = DetectorChoice.Read(
            query.GetValueOrDefault("clusters"), query.GetValueOrDefault("pause"), query.GetValueOrDefault("seed"));
        if (!RendererInfo.IsInteractive)
        {
            return Task.CompletedTask;
        }

        _curves = runs.Start(sweep.Series, () => InvokeAsync(StateHasChanged));
        return ShowAsync();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_focusId is { } id)
        {
            _focusId = null;
            await Js.MoveFocusAsync(id, firstRender);
        }
    }

    private EventCallback BetOn(ComparedDetector detector) => TakesBets && _group is { IsReady: true }
        ? EventCallback.Factory.Create(this, () => BetAsync(detector)) : default;

    private async Task BetAsync(ComparedDetector detector)
    {
        if (TakesBets && _group is { } group)
        {
            _bet = detector;
            _hasStarted = true;
            _focusId = VerdictId; // The button disappears.
            await group.ToggleAsync();
        }
    }

    private async Task SeeChartAsync()
    {
        _choice = _choice with { ShowsResults = true };
        _focusId = ResultsId;
        await navigation.NavigateFromAsync(Js, PageRoutes.Compare, _choice.Link, replace: true);
    }

    private void Refresh()
    {
        if (_group is { IsReady: true } group)
        {
            _hasStarted |= group.IsPlaying || group.Now > group.From;
            _hasEnded |= group.Now >= group.Until;
        }

        StateHasChanged();
    }

    private async Task ChooseAsync(DetectorChoice choice)
    {
        _choice = choice with { }; // A new object, so that a refused click is undone on the screen.
        _errors = "";
        await ShowAsync();
        if (!_isOpening && !IsClosed)
        {
            await navigation.NavigateFromAsync(Js, PageRoutes.Compare, _choice.Link, replace: true);
        }
    }

    // The slider reports every step. Only the first and the latest choice are simulated.
    private async Task ShowAsync()
    {
        if (_isOpening)
        {
            return;
        }

        _isOpening = true;
        try
        {
            for (DetectorChoice? opened = null; opened != _choice && !IsClosed;)
            {
                opened = _choice;
                _problem = (await OpenAsync(opened))?.Text;
            }
        }
        finally
        {
            _isOpening = false;
        }
    }

    // Returns null, or why the server has no room for the runs.
    private async Task<Refusal?> OpenAsync(DetectorChoice choice)
    {
        var race = await runs.AnswerAsync(_ => DetectorRace.Run(choice), _lifetime.Closed);
        var speed = _group?.Speed ?? 1;
        _group?.Dispose();
        var shown = new List<Lab>();
        foreach (var (place, entry) in race.Entries.Index())
        {
            if (place == _labs.Count)
            {
                _labs.Add(new PageLab(labs, visitor));
            }

            if (await _labs[place].ShowAsync(race.SceneOf(entry), LabStart.Paused) is not { } lab)
            {
                return _labs[place].Refusal;
            }

            shown.Add(lab);
        }

        _race = race;
        _bet = null;
        _hasStarted = false;
        _hasEnded = false;
        _group = new LabGroup(shown, race.End)
        {
            From = race.Start,
            PlaysAtOnce = choice.ShowsResults && !Preferences.IsMotionReduced,
        };
        await _group.SetSpeedAsync(speed);
        if (!IsClosed)
        {
            _group.Watch(() => InvokeAsync(Refresh), visitor);
            PrepareAsync(_group).Observe();
        }

        return null;
    }

    private async Task PrepareAsync(LabGroup group)
    {
        if (await group.PrepareAsync() is { } refusal && group == _group)
        {
            _problem = refusal.Text;
        }

        StateHasChanged();
    }
}
