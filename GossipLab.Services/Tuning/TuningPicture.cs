using GossipLab.Analysis.Tuning;

namespace GossipLab.Services.Tuning;

/// <summary>The data that a page shows of a search at one moment.</summary>
/// <param name="Plan">The plan of the search.</param>
/// <param name="Ranked">The results of all candidates, the best first.</param>
/// <param name="IsComplete">Whether the search is complete.</param>
public sealed record TuningPicture(TuningPlan Plan, IReadOnlyList<CandidateResult> Ranked, bool IsComplete)
{
    /// <summary>Returns the picture of a ledger.</summary>
    public static TuningPicture Of(TuningLedger ledger)
    {
        ArgumentNullException.ThrowIfNull(ledger);
        return new(ledger.Plan, ledger.Ranked(), ledger.IsComplete) { Round = ledger.Round };
    }

    /// <summary>The current round; 1 for the first.</summary>
    public int Round { get; private init; }

    /// <summary>Whether a running search has enough results for a first answer.</summary>
    public bool HasAnswer => Round > 1 || Ranked.Count > 1;

    /// <summary>The best candidate; null before the first run.</summary>
    public CandidateResult? Best => Ranked.Count > 0 ? Ranked[0] : null;

    /// <summary>The candidate with the given settings; null before its first run.</summary>
    public CandidateResult? Given => Ranked.FirstOrDefault(finding => finding.Candidate.Index == 0);
}
