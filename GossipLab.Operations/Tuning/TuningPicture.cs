using GossipLab.Analysis.Tuning;

namespace GossipLab.Operations.Tuning;

/// <summary>The state of a search at one moment.</summary>
/// <param name="Plan">The plan of the search.</param>
/// <param name="Ranked">The results of all candidates, the best first.</param>
/// <param name="Stage">The current stage.</param>
/// <param name="Progress">Rough share of the work that is done, 0 to 1.</param>
public sealed record TuningPicture(
    TuningPlan Plan, IReadOnlyList<CandidateResult> Ranked, TuningStage Stage, double Progress)
{
    /// <summary>Returns the picture of a ledger.</summary>
    public static TuningPicture Of(TuningLedger ledger)
    {
        ArgumentNullException.ThrowIfNull(ledger);
        return new(ledger.Plan, ledger.Ranked(), ledger.Stage, ledger.Progress);
    }

    /// <summary>Whether the search is complete.</summary>
    public bool IsComplete => Stage == TuningStage.Complete;

    /// <summary>Whether the best settings are chosen. They may still have to be confirmed at full size.</summary>
    public bool HasAnswer => Stage >= TuningStage.Confirmation;

    /// <summary>The best candidate; null before the first runs.</summary>
    public CandidateResult? Best => Ranked.Count > 0 ? Ranked[0] : null;

    /// <summary>The candidate with the given settings; null before its first runs.</summary>
    public CandidateResult? Given => Ranked.FirstOrDefault(finding => finding.Candidate.Index == 0);
}
