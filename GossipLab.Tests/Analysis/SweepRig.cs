using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis;

/// <summary>Sweeps of a cluster without faults in which node 0 sets the value once.</summary>
internal static class SweepRig
{
    public static SweepPlan FanOuts(int nodes, int seeds, params int[] fanOuts) => new()
    {
        Scenario = ClusterRig.Calm(nodes) with
        {
            Commands = [new TimedCommand(new Instant(1), new SetValue(new NodeId(0), 7))],
        },
        X = new SweepAxis("FanOut", fanOuts),
        Seeds = seeds,
        Metric = RunMetric.RoundsToAll,
    };

    public static SweepLedger Finish(SweepLedger ledger)
    {
        Finish(ledger, workers: 1, new Random(0));
        return ledger;
    }

    /// <summary>Simulates several workers: each takes a run as soon as it is idle, and runs end in any order.</summary>
    public static void Finish<TResult>(RunLedger<TResult> ledger, int workers, Random order)
        where TResult : class
    {
        var taken = new List<RunCell>();
        while (true)
        {
            while (taken.Count < workers && ledger.Next() is { } cell)
            {
                taken.Add(cell);
            }

            if (taken.Count == 0)
            {
                return;
            }

            var next = taken[order.Next(taken.Count)];
            taken.Remove(next);
            ledger.Add(next, ledger.Measure(next, () => false)!); // Never canceled.
        }
    }

    public static RunResult Measure(SweepPlan plan, RunCell cell) =>
        MeasuredRun.Measure(plan.ScenarioOf(cell.Point, cell.Run), plan.Limit, () => false)!;

    /// <summary>Returns all results of a sweep, for comparison with another one.</summary>
    public static IEnumerable<RunResult?> All(SweepLedger ledger) =>
        from point in Enumerable.Range(0, ledger.Plan.Points)
        from run in Enumerable.Range(0, ledger.Plan.Seeds)
        select ledger.Result(new RunCell(point, run));
}
