using GossipLab.Analysis.Runs;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Sweeps;

/// <summary>
/// Definition of a sweep: one or two varied parameters, a number of seeds per point, and a metric. The plan alone
/// determines the results; the number of workers and the order of the runs do not matter.
/// </summary>
public sealed record SweepPlan
{
    /// <summary>Minimum number of seeds per point.</summary>
    public const int MinSeeds = 20;

    /// <summary>Maximum number of seeds per point.</summary>
    public const int MaxSeeds = 2_000;

    /// <summary>The base scenario. Its seed is the seed of the first run of each point.</summary>
    public required Scenario Scenario { get; init; }

    /// <summary>The first varied parameter.</summary>
    public required SweepAxis X { get; init; }

    /// <summary>The second varied parameter; null (default) for a sweep over one parameter.</summary>
    public SweepAxis? Y { get; init; }

    /// <summary>Number of seeds per point; 20 to 2,000, default 100.</summary>
    public int Seeds { get; init; } = 100;

    /// <summary>
    /// The metric that is plotted and that decides about an early stop. Default: time until all running nodes are
    /// informed.
    /// </summary>
    public RunMetric Metric { get; init; } = RunMetric.SecondsToAll;

    /// <summary>Maximum duration of a run, in simulated time; 1 ms to 1 day, default 10 minutes.</summary>
    public TimeSpan Limit { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Minimum duration of a run, in simulated time, even if all nodes are informed earlier; 0 to the limit, default 0.
    /// Rates of rare events, such as false suspicions, need runs of equal length.
    /// </summary>
    public TimeSpan MinDuration { get; init; }

    /// <summary>
    /// Width of the band from p5 to p95, in the unit of the metric, at which a point needs no more seeds; 0 or more, or
    /// null (default) to run all seeds.
    /// </summary>
    public double? MaxBandWidth { get; init; }

    /// <summary>Number of points in the sweep.</summary>
    public int Points => X.Values.Count * (Y?.Values.Count ?? 1);

    /// <summary>
    /// Returns the first error of the plan, with the name and range of the field; null if it is valid.
    /// </summary>
    public string? FindError()
    {
        if (Seeds is < MinSeeds or > MaxSeeds)
        {
            return $"seeds: {Seeds} is not within {MinSeeds} to {MaxSeeds}";
        }

        if (Limit < TimeSpan.FromMilliseconds(1) || Limit > TimeSpan.FromDays(1))
        {
            return $"limit: {Limit} is not within 1 ms to 1 day";
        }

        if (MinDuration < TimeSpan.Zero || MinDuration > Limit)
        {
            return $"minimum duration: {MinDuration} is not within 0 to the limit of {Limit}";
        }

        if (MaxBandWidth is { } width && !(width >= 0 && double.IsFinite(width)))
        {
            return "narrow enough: must be 0 or more";
        }

        return Y?.Parameter == X.Parameter
            ? $"y: {X.Parameter} is already the first parameter"
            : X.FindError() ?? Y?.FindError() ?? FindErrorOfPoint();
    }

    /// <summary>Simulates and measures one run of the sweep.</summary>
    /// <param name="cell">The run to simulate.</param>
    /// <param name="isCancelled">Returns whether the result is no longer needed; called every 256 events.</param>
    /// <param name="pool">Provides the memory of earlier runs; null for new memory.</param>
    /// <returns>The results, or null if the run was canceled.</returns>
    public RunResult? Measure(RunCell cell, Func<bool> isCancelled, ClusterPool? pool = null) =>
        MeasuredRun.Measure(ScenarioOf(cell.Point, cell.Run), Limit, isCancelled, MinDuration, pool);

    // A point can be invalid although each value is valid, for example if a probe waits longer than its interval.
    private string? FindErrorOfPoint()
    {
        for (var point = 0; point < Points; point++)
        {
            if (ScenarioValidator.Validate(ScenarioOf(point, 0)) is [var error, ..])
            {
                return $"point {NameOf(point)}: {error}";
            }
        }

        return null;
    }

    /// <summary>Returns the name of a point, for example <c>FanOut 2, Nodes 64</c>.</summary>
    /// <param name="point">Index of the point; x varies fastest.</param>
    public string NameOf(int point)
    {
        var (y, x) = Math.DivRem(point, X.Values.Count);
        var name = FormattableString.Invariant($"{X.Parameter} {X.TextOf(x)}");
        return Y is null ? name : FormattableString.Invariant($"{name}, {Y.Parameter} {Y.TextOf(y)}");
    }

    /// <summary>Returns the scenario of one run. A lab that opens it shows exactly this run.</summary>
    /// <param name="point">Index of the point; x varies fastest.</param>
    /// <param name="run">Index of the run at this point; 0 for the first seed.</param>
    public Scenario ScenarioOf(int point, int run)
    {
        var (y, x) = Math.DivRem(point, X.Values.Count);
        var turned = X.Apply(Scenario, x);
        if (Y is not null)
        {
            turned = Y.Apply(turned, y);
        }

        return turned with { Seed = unchecked(Scenario.Seed + (ulong)run) };
    }
}
