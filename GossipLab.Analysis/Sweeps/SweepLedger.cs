using GossipLab.Analysis.Runs;
using GossipLab.Simulation.Engine;

namespace GossipLab.Analysis.Sweeps;

/// <summary>
/// The runs of a sweep. Their order does not affect the bands: whether a point has enough runs is decided after its
/// first 20, 40, 60... runs, not after the runs that happen to be finished. A ledger that is filled with stored results
/// continues where it stopped.
/// </summary>
public sealed class SweepLedger : RunLedger<RunResult>
{
    private const int Batch = 20;
    private readonly ClusterPool _pool = new();
    private readonly int[] _judged;
    private RunDefinition? _definition;

    /// <summary>Creates a ledger without results.</summary>
    /// <exception cref="ArgumentException">The plan is invalid; the message names the error.</exception>
    public SweepLedger(SweepPlan plan)
    {
        if (plan.FindError() is { } error)
        {
            throw new ArgumentException(error, nameof(plan));
        }

        Plan = plan;
        _judged = new int[plan.Points];
        for (var point = 0; point < plan.Points; point++)
        {
            AddPoint();
            SetRuns(point, plan.Seeds);
        }
    }

    /// <summary>The plan of the sweep.</summary>
    public SweepPlan Plan { get; }

    /// <inheritdoc/>
    public override RunDefinition Definition => _definition ??= new() { Sweep = SweepJson.Write(Plan) };

    /// <inheritdoc/>
    public override RunResult? Measure(RunCell cell, Func<bool> isCancelled) => Plan.Measure(cell, isCancelled, _pool);

    /// <inheritdoc/>
    public override void Add(RunCell cell, RunResult result)
    {
        base.Add(cell, result);
        Judge(cell.Point);
    }

    /// <summary>Returns the band of a metric at a point over its finished runs, or null if there are none.</summary>
    /// <param name="point">Index of the point; x varies fastest.</param>
    /// <param name="metric">The metric to return.</param>
    public Band? BandOf(int point, RunMetric metric)
    {
        var figures = Figures(point, Plan.Seeds, metric);
        return figures.Count > 0 ? Band.Of(figures) : null;
    }

    private void Judge(int point)
    {
        if (Plan.MaxBandWidth is not { } width)
        {
            return;
        }

        while (_judged[point] + Batch < ResultsOf(point).Count)
        {
            var runs = _judged[point] + Batch;
            var figures = Figures(point, runs, Plan.Metric);
            if (figures.Count < runs)
            {
                return;
            }

            _judged[point] = runs;
            if (Band.Of(figures).Width <= width)
            {
                SetRuns(point, runs);
            }
        }
    }

    private List<double> Figures(int point, int runs, RunMetric metric) =>
        [.. ResultsOf(point).Take(runs).OfType<RunResult>().Select(result => result.Read(metric))];
}
