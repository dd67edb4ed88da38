using System.Diagnostics;
using GossipLab.Analysis.Tuning;
using GossipLab.Services.Scheduling;

namespace GossipLab.Benchmarks.Tuning;

/// <summary>Runs searches on the calling thread.</summary>
internal static class Search
{
    /// <summary>The seed of the runs that results are compared with. No search reaches it.</summary>
    public const ulong OtherSeed = 1_000_000;

    /// <summary>Returns the results of a search, the best first.</summary>
    public static IReadOnlyList<CandidateResult> Finish(TuningPlan plan)
    {
        var runner = new LedgerRunner<TuningLedger, TuningRun>(new TuningLedger(plan), TimeProvider.System);
        while (runner.MeasureNext(static () => false))
        {
        }

        return runner.IsComplete ? runner.Read(ledger => ledger.Ranked()) : throw new UnreachableException();
    }

    /// <summary>Returns the false deaths per day that the product reports for the given settings.</summary>
    public static FalseDeathRate FalseDeaths(TuningPlan plan) =>
        Finish(plan with { IsCheck = true, Limits = new() { FalseDeathsPerDay = 1 } })[0].FalseDeaths;
}
