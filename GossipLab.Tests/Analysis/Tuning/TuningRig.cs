using GossipLab.Analysis.Tuning;

namespace GossipLab.Tests.Analysis.Tuning;

/// <summary>Settings searches with a small cluster.</summary>
internal static class TuningRig
{
    public static TuningPlan Plan(double seconds) => new()
    {
        Cluster = new TuningCluster { Nodes = 8 },
        Limits = new TuningLimits { DetectWithin = TimeSpan.FromSeconds(seconds) },
    };

    /// <summary>Finishes a search with several workers, whose runs end in any order.</summary>
    public static TuningLedger Finish(TuningPlan plan, int workers = 1, int order = 0)
    {
        var ledger = new TuningLedger(plan);
        SweepRig.Finish(ledger, workers, new Random(order));
        return ledger;
    }

    /// <summary>Returns the result of the given settings from runs that a test has made up.</summary>
    public static CandidateResult ResultOf(TuningPlan plan, Func<TrialKind, IReadOnlyList<TuningRun>> runs) =>
        CandidateResult.Of(plan, new TuningCandidate(0, plan.Options, IsOnGrid: true), runs);
}
