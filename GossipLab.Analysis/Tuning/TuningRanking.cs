namespace GossipLab.Analysis.Tuning;

/// <summary>Orders the candidates of a search. Within the limits, the smallest change is the best.</summary>
/// <param name="plan">The plan of the search.</param>
/// <param name="results">The results of the candidates, in the order of their indexes.</param>
internal sealed class TuningRanking(TuningPlan plan, IReadOnlyList<CandidateResult> results)
{
    // Candidates may cause up to this many times as many deaths of overloaded nodes as the given settings.
    private const double MaxSlowDeathRatio = 2;

    // Where no settings are within the limits, each changed setting has to reduce the excess by this much.
    private const double ExcessPerChange = 0.05;

    private readonly CandidateResult? _given = results.FirstOrDefault(result => result.Candidate.Index == 0);

    /// <summary>Returns the candidates in the order in which more runs are worthwhile.</summary>
    public IEnumerable<CandidateResult> ByPromise() => results
        .OrderBy(result => result.Excess > 0 && result.Verdict != TuningVerdict.Holds)
        .ThenBy(HarmsOverloadedNodes)
        .ThenBy(result => result.Excess + ExcessPerChange * Changes(result))
        .ThenBy(Distance);

    /// <summary>
    /// Returns the candidates, the best first. Those that were simulated at full size stay ahead: a search does not
    /// recommend settings that it has not confirmed.
    /// </summary>
    public IEnumerable<CandidateResult> ByVerdict() => ByPromise()
        .OrderBy(result => result.FullSize is null && results.Any(IsConfirmedChange))
        .ThenBy(result => result.Verdict != TuningVerdict.Holds);

    /// <summary>Returns the given and the best candidate, or one if they are the same.</summary>
    public IEnumerable<CandidateResult> Answer() =>
        new[] { _given, ByVerdict().First() }.OfType<CandidateResult>().Distinct();

    // The given settings are confirmed in any case; that alone does not make them the best.
    private bool IsConfirmedChange(CandidateResult result) => result.FullSize is not null
        && (result.Candidate.Index != 0 || result.Verdict != TuningVerdict.Breaks);

    // Short timeouts look good by every limit except one that may not be set: they declare slow but running nodes dead.
    private bool HarmsOverloadedNodes(CandidateResult result) =>
        result.SlowDeathsPerDay.Low > MaxSlowDeathRatio * _given?.SlowDeathsPerDay.High;

    private int Changes(CandidateResult result) =>
        TuningPlan.Varied.Count(setting => setting.Differs(result.Candidate.Options, plan.Options));

    // The sum of the relative changes. All varied settings are numbers; 0 turns one off.
    private double Distance(CandidateResult result) => TuningPlan.Varied.Sum(setting => Math.Abs(Math.Log(
        (double)Math.Max(0.5m, setting.GetNumber!(result.Candidate.Options))
        / (double)Math.Max(0.5m, setting.GetNumber(plan.Options)))));
}
