using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Services.Scheduling;

namespace GossipLab.Operations.RealClusters.SimulatedBaseline;

/// <summary>
/// Keeps the simulated runs in line with the present plan. When the plan changes, the old runs are canceled.
/// </summary>
/// <param name="scheduler">Measures the runs.</param>
/// <param name="owner">The visitor who started the cluster.</param>
public sealed class BaselineService(RunScheduler scheduler, VisitorId owner)
{
    private RunSeries<SpreadRun, BaselineBand?>? _runs;
    private RunJob? _job;

    /// <summary>The present plan; null if there is nothing to simulate.</summary>
    public BaselinePlan? Plan { get; private set; }

    /// <summary>The band of the completed runs; null until there are enough.</summary>
    public BaselineBand? Band => _runs?.Summary;

    /// <summary>Simulates a plan, unless it is the present one.</summary>
    public void Follow(BaselinePlan? plan)
    {
        if (plan != Plan)
        {
            Cancel();
            Plan = plan;
            _runs = plan?.CreateRuns();
            Resume();
        }
    }

    /// <summary>Cancels the simulation. Its results so far are kept.</summary>
    public void Cancel() => _job?.Cancel();

    /// <summary>Continues the simulation after it was canceled.</summary>
    public void Resume()
    {
        if (_runs is { IsComplete: false })
        {
            _job = scheduler.SubmitAnswer(owner, _runs);
            _job.KeepsRunning = true; // Until the plan changes or the cluster stops.
        }
    }

    /// <summary>Returns a curve with the present results of the simulation.</summary>
    public CurveWithBaseline AddResults(CurveWithBaseline curve, Instant now)
    {
        var band = _runs?.Summary;
        return curve with
        {
            Plan = Plan,
            Band = band,
            Comparison = band is not null && curve.Start is { } start
                ? BaselineComparison.Of(band, curve.Points, start, now) : null,
            CompletedRuns = _runs?.Done ?? 0,
            PlannedRuns = _runs?.Planned ?? 0,
            IsBusy = _runs is not null && _job?.IsRunning == true,
        };
    }
}
