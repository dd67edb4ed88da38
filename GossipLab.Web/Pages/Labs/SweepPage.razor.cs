using System.Globalization;
using GossipLab.Analysis.Sweeps;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Sweeps;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Sweep;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Labs;

/// <summary>Starts a sweep, shows its results as they arrive, and links each point to its run.</summary>
public sealed partial class SweepPage(
    SweepService service, VisitorRuns runs, Visitor visitor, NavigationManager navigation, IJSRuntime js) : IDisposable
{
    private const int MaxListed = 10;
    private const string Module = "./js/sweep/png.mjs";

    private IReadOnlyList<KeptSweep> _kept = [];
    private IReadOnlyList<(string Name, string Address, RunJob? Job)> _others = [];
    private JobWatch _watch = null!; // Set before the first render.
    private SweepRun? _run;
    private SweepPicture? _picture;
    private string? _problem;
    private string? _address;
    private bool _isInMemory;

    /// <summary>The identifier of a sweep on this server.</summary>
    [SupplyParameterFromQuery(Name = "id")]
    public string? Id { get; set; }

    private RunProgress Progress => _run!.Runner.Progress; // Used only while there is a run.

    private string ProgressText
    {
        get
        {
            if (Progress.IsComplete)
            {
                return SweepText.Finished(Progress.Done);
            }

            return SweepText.Progress(Progress.Done, Progress.Needed, _watch.IsMeasured ? Progress.Left : null);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _watch.Dispose();

    protected override void OnInitialized() => _watch = runs.CreateWatch();

    protected override void OnParametersSet()
    {
        if (!RendererInfo.IsInteractive)
        {
            return;
        }

        if (Id is null && _address is not null)
        {
            Show(null); // The visitor went back to the empty form.
            _problem = null;
        }

        _address = Id;
        if (Id is not null && _run?.Id != Id)
        {
            Show(service.Find(Id));
            _problem = _run is null ? SweepText.Unknown : null;
        }

        List();
    }

    private static string? LinkOf(Scenario scenario) => LabLinkWriter.Share(scenario, null);

    private static string NameOf(SweepPlan plan)
    {
        var second = plan.Y is { } axis ? $" × {axis.Parameter.LabelWithUnit}" : "";
        return $"{plan.Scenario.Name}: {plan.X.Parameter.LabelWithUnit}{second}, "
            + SweepChartText.MetricName(plan.Metric);
    }

    private static string NameOf(KeptSweep kept) => string.Create(CultureInfo.InvariantCulture,
        $"{NameOf(kept.Plan)}, {SweepText.KeptRuns(kept.Plan, kept.Runs)}, {kept.BegunAt:yyyy-MM-dd HH:mm} UTC");

    private void Start(SweepPlan plan)
    {
        if (service.Start(plan, visitor.Id, out _problem) is { } run)
        {
            Show(run);
            navigation.NavigateTo(PageRoutes.SweepOf(run.Id), replace: Id is not null);
        }
    }

    private void Show(SweepRun? run)
    {
        _run = run;
        _kept = []; // The sweep may be new in the archive.
        _picture = run?.Runner.Read(SweepPicture.Of);
        _watch.Watch(run?.Runner, () => InvokeAsync(() =>
        {
            _picture = _run?.Runner.Read(SweepPicture.Of);
            List();
            StateHasChanged();
        }));
    }

    private void List()
    {
        // The archive is not read at every refresh. The shown sweep knows its own number of runs.
        _kept = _watch.IsRunning && _kept.Count > 0
            ? [.. _kept.Select(kept => kept.Id == _run?.Id ? kept with { Runs = Progress.Done } : kept)]
            : [.. service.Stored().Take(MaxListed)];
        _isInMemory = !service.IsOnDisk;
        _others = [.. from other in service.JobsOf(visitor.Id)
                      where other.Run != _run
                      select (NameOf(other.Run.Plan), PageRoutes.SweepOf(other.Run.Id), other.Job)];
    }

    private async Task SavePngAsync()
    {
        if (_run is { } run)
        {
            await js.CallModuleAsync(Module, "save", PageRoutes.SweepFile(run.Id, "svg"), $"sweep-{run.Id}.png");
        }
    }
}
