using GossipLab.Analysis.Detectors;
using GossipLab.Core.Hosting;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Sweeps;
using GossipLab.Web.Features.Compare;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Resources;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Labs;

/// <summary>The chart of pauses above one lab for each chosen failure detector.</summary>
public sealed partial class CompareDetectors(
    LabDirectory labs, Visitor visitor, VisitorRuns runs, PauseSweep sweep, NavigationManager navigation) : IDisposable
{
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(1);

    private readonly List<PageLab> _labs = [];
    private DetectorChoice _choice = DetectorChoice.Default;
    private IReadOnlyList<(ComparedDetector Detector, string Outcome)> _shown = [];
    private LabGroup? _group;
    private JobWatch? _curves;
    private string _errors = "";
    private string? _problem;
    private bool _isOpening;
    private bool _isDisposed;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    [Inject]
    private BrowserPreferences Preferences { get; set; } = null!;

    /// <summary>Returns the address at which the lab shows a run shortly before its fault.</summary>
    public static string? LinkTo(DetectorTrial trial) => LabLinkWriter.Share(trial.Scenario, trial.FaultAt - Lead);

    public void Dispose()
    {
        _isDisposed = true;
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

    private async Task ChooseAsync(DetectorChoice choice)
    {
        _choice = choice with { }; // A new object, so that a refused click is undone on the screen.
        _errors = "";
        await ShowAsync();
        if (!_isOpening && !_isDisposed)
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
            for (DetectorChoice? opened = null; opened != _choice && !_isDisposed;)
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
        // The same for every choice, so that the run of a cluster does not depend on the others.
        var warmUp = ComparedDetector.All.Max(detector => choice.TrialOf(detector).WarmUp);
        var trials = choice.Detectors.Select(detector => choice.TrialOf(detector) with { WarmUp = warmUp }).ToArray();
        var outcomes = await runs.AnswerAsync(_ => Array.ConvertAll(trials, trial => trial.Run()));
        var until = outcomes.Max(outcome => outcome.End);
        var speed = _group?.Speed ?? 1;
        _group?.Dispose();
        var shown = new List<Lab>();
        foreach (var (place, trial) in trials.Index())
        {
            if (place == _labs.Count)
            {
                _labs.Add(new PageLab(labs, visitor));
            }

            var scene = new Scene(trial.Scenario) { End = until, Subject = StageSubject.Of(trials[0].Victim) };
            if (await _labs[place].ShowAsync(scene, LabStart.Paused) is not { } lab)
            {
                return _labs[place].Refusal;
            }

            shown.Add(lab);
        }

        _shown = [.. choice.Detectors.Zip(outcomes.Zip(trials, DetectorText.Outcome))];
        _group = new LabGroup(shown, until)
        {
            From = trials[0].FaultAt - Lead,
            PlaysAtOnce = !Preferences.IsMotionReduced,
        };
        await _group.SetSpeedAsync(speed);
        if (!_isDisposed)
        {
            _group.Watch(() => InvokeAsync(StateHasChanged), visitor);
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
