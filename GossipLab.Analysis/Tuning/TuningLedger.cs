using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Membership;
using GossipLab.Simulation.Engine;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// The runs of a search. The first round has three runs of each setting on a grid around the original ones, the second
/// variations of the best one, the third more runs of the grid. Each further round has more runs of the two best
/// settings at that time. Candidates are ranked only at the end of a round, so the number of workers does not matter.
/// </summary>
public sealed class TuningLedger : RunLedger<TuningRun>
{
    private const int FirstRuns = 3; // A limit that three of three runs break is broken with 95 % confidence.
    private const int RunsPerGridRun = 160;
    private const int RunsPerRound = 12;

    // Candidates that use a smaller share of their tightest limit are considered equal.
    private const double Comfort = 0.7;

    // Candidates may cause up to this many times as many deaths of overloaded nodes as the original settings.
    private const double MaxSlowDeathRatio = 2;

    private readonly ClusterPool _pool = new();
    private TuningCandidate[] _candidates = []; // Replaced as a whole, because runs read it on other threads.

    /// <summary>Creates a search without results.</summary>
    /// <exception cref="ArgumentException">The plan is invalid; the message names the error.</exception>
    public TuningLedger(TuningPlan plan)
    {
        if (plan.FindError() is { } error)
        {
            throw new ArgumentException(error, nameof(plan));
        }

        Plan = plan;
        foreach (var options in TuningGrid.Around(plan))
        {
            var isOnGrid = plan.Profiles.Count == 0 && options == TuningGrid.WithinBounds(options);
            AddRuns(AddCandidate(options, isOnGrid), FirstRuns);
        }
    }

    /// <summary>The plan of the search.</summary>
    public TuningPlan Plan { get; }

    /// <summary>All candidates so far, the original settings first.</summary>
    public IReadOnlyList<TuningCandidate> Candidates => _candidates;

    /// <summary>Current round of the search; 1 for the first.</summary>
    public int Round { get; private set; } = 1;

    /// <inheritdoc/>
    public override int Needed => Math.Max(Plan.Runs, base.Needed);

    /// <inheritdoc/>
    public override bool IsComplete => IsRoundDone && Done >= Plan.Runs;

    /// <inheritdoc/>
    public override RunDefinition Definition => new()
    {
        Search = new(Plan.Cluster, Plan.Limits, Plan.Seed, [.. _candidates.Select(candidate => candidate.Options)]),
    };

    private bool IsRoundDone => Done == base.Needed;

    /// <inheritdoc/>
    public override TuningRun? Measure(RunCell cell, Func<bool> isCancelled) =>
        Plan.Measure(_candidates[cell.Point].Options, cell.Run, isCancelled, _pool);

    /// <summary>Returns an open run. Starts the next round if all runs of this one are done.</summary>
    /// <returns>The run, or null if all runs of the round are done or in progress.</returns>
    public override RunCell? Next()
    {
        // Programs with few profiles have no variations, so that a round can be empty.
        while (IsRoundDone && !IsComplete)
        {
            BeginRound(Round + 1);
        }

        return base.Next();
    }

    /// <summary>
    /// Returns the results of all candidates with at least one run, best first. Candidates with few runs that do not
    /// clearly meet the limits come last: their results can be random. The original settings are first unless others
    /// hold all limits or are shown to be better: nobody should change settings because of chance.
    /// </summary>
    public IReadOnlyList<CandidateResult> Ranked()
    {
        var promising = Promising();
        var most = promising.Count > 0 ? promising.Max(finding => finding.Runs) : 0;
        var ranked = promising
            .OrderBy(finding => finding.Verdict != TuningVerdict.Holds && 3 * finding.Runs < most).ToList();
        if (ranked.Find(finding => finding.Candidate.Index == 0) is { } given
            && ranked[0].Verdict != TuningVerdict.Holds && !ranked[0].IsShownBetterThan(given))
        {
            ranked.Remove(given);
            ranked.Insert(0, given);
        }

        return ranked;
    }

    /// <summary>Returns the results of a candidate; null before its first run.</summary>
    /// <param name="candidate">Index of the candidate.</param>
    public CandidateResult? Find(int candidate)
    {
        var runs = ResultsOf(candidate).OfType<TuningRun>().ToList();
        return runs.Count > 0 ? CandidateResult.Of(Plan, _candidates[candidate], runs) : null;
    }

    // Returns the candidates in the order in which more runs are worthwhile.
    private List<CandidateResult> Promising()
    {
        var findings = _candidates.Select(candidate => Find(candidate.Index)).OfType<CandidateResult>().ToList();

        // Settings with short timeouts look good by every limit except one that may not be set: they declare slow but
        // running nodes dead.
        var spared = MaxSlowDeathRatio * Find(0)?.SlowDeathsPerDay.High ?? double.PositiveInfinity;
        return
        [
            .. findings.OrderBy(finding => finding.Verdict)
                .ThenBy(finding => finding.SlowDeathsPerDay.Low > spared)
                .ThenBy(finding => findings.Any(other => other.IsClearlyBetterThan(finding)))
                .ThenBy(finding => Math.Max(Comfort, finding.LimitUse))
                .ThenBy(finding => Changes(finding.Candidate.Options)).ThenBy(finding => finding.LimitUse)
                .ThenBy(finding => finding.Candidate.Index),
        ];
    }

    private void BeginRound(int round)
    {
        Round = round;
        var best = Promising();
        switch (Round)
        {
            case 2: AddVariations(best[0].Candidate.Options); break;
            case 3: AddRunsOfGrid(Plan.Runs / RunsPerGridRun - FirstRuns); break;
            default: ShareRuns(best, Math.Min(Plan.Runs / RunsPerRound, Plan.Runs - Done)); break;
        }
    }

    // Candidates that already exist get more runs instead of a duplicate.
    private void AddVariations(MembershipOptions best)
    {
        foreach (var options in TuningGrid.VariationsOf(Plan, best))
        {
            if (_candidates.All(candidate => candidate.Options != options))
            {
                AddRuns(AddCandidate(options, isOnGrid: false), FirstRuns);
            }
        }
    }

    private void AddRunsOfGrid(int more)
    {
        foreach (var candidate in _candidates.Where(candidate => candidate.IsOnGrid && more > 0))
        {
            AddRuns(candidate.Index, more);
        }
    }

    // The other candidates are compared with the original settings. These get more runs, too, until another candidate
    // is shown to be better.
    private void ShareRuns(List<CandidateResult> best, int runs)
    {
        int[] given = Find(0) is { } original && best[0].IsShownBetterThan(original) ? [] : [0];
        var shared = best.Take(2).Select(finding => finding.Candidate.Index).Union(given).ToList();
        for (var index = 0; index < shared.Count; index++)
        {
            AddRuns(shared[index], runs / shared.Count + (index < runs % shared.Count ? 1 : 0));
        }
    }

    private int AddCandidate(MembershipOptions options, bool isOnGrid)
    {
        _candidates = [.. _candidates, new TuningCandidate(_candidates.Length, options, isOnGrid)];
        AddPoint();
        return _candidates.Length - 1;
    }

    private void AddRuns(int candidate, int more) =>
        SetRuns(candidate, ResultsOf(candidate).Count + more);

    // Candidates with fewer changed settings are preferred.
    private int Changes(MembershipOptions options) =>
        MembershipSettings.All.Count(setting => setting.Differs(options, Plan.Options));
}

/// <summary>Settings that the search tests.</summary>
/// <param name="Index">Index of the candidate; 0 for the original settings.</param>
/// <param name="Options">The settings to test.</param>
/// <param name="IsOnGrid">
/// Whether the candidate belongs to the grid of probe intervals and suspicion multipliers.
/// </param>
public sealed record TuningCandidate(int Index, MembershipOptions Options, bool IsOnGrid);
