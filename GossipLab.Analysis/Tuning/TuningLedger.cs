using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Membership;
using GossipLab.Simulation.Engine;

namespace GossipLab.Analysis.Tuning;

/// <summary>The stages of a search, in their order.</summary>
public enum TuningStage : byte
{
    /// <summary>A few runs of the given settings and of a grid around them.</summary>
    Grid,

    /// <summary>Each setting of the best candidate is varied; repeatedly while none is within the limits.</summary>
    Variations,

    /// <summary>More runs of the given and the best settings, while their verdicts are open.</summary>
    Decision,

    /// <summary>Runs of the whole cluster with the given and the best settings.</summary>
    Confirmation,

    /// <summary>The search is complete.</summary>
    Complete,
}

/// <summary>
/// The runs of a search. Each round is planned when all runs of the round before are done, so the number of workers
/// does not matter. Each candidate has one point for each <see cref="TrialKind"/>.
/// </summary>
public sealed class TuningLedger : RunLedger<TuningRun>
{
    private const int Kinds = (int)TrialKind.FullSize + 1;
    private const int MaxVariationRounds = 5;
    private const int MaxDecisionRounds = 5;
    private const int Finalists = 2;

    private const int FirstCrashes = 4; // Two late crashes of four break the limit with 95 % confidence.
    private const int EnoughCrashes = 59; // None late of 59 holds it.
    private const int MaxCrashes = 4 * EnoughCrashes;
    private const int EnoughSteadyRuns = 4;
    private const int MaxSteadyRuns = 4 * EnoughSteadyRuns;

    // Shares of the work before each stage, for the progress.
    private static readonly double[] Starts = [0, 0.35, 0.5, 0.7, 1, 1];

    private readonly ClusterPool _pool = new();
    private readonly Dictionary<int, CandidateResult?> _results = [];
    private TuningCandidate[] _candidates = []; // Replaced as a whole, because runs read it on other threads.
    private int _rounds;
    private int _doneBeforeRound;
    private int _center = -1;

    /// <summary>Creates a search without results.</summary>
    /// <exception cref="ArgumentException">The plan is invalid; the message names the error.</exception>
    public TuningLedger(TuningPlan plan)
    {
        ArgumentNullException.ThrowIfNull(plan);
        if (plan.FindError() is { } error)
        {
            throw new ArgumentException(error, nameof(plan));
        }

        Plan = plan;
        var grid = TuningGrid.Around(plan);
        foreach (var options in grid.Concat(plan.IsCheck ? [] : plan.Profiles).Prepend(plan.Options))
        {
            AddCandidate(options, grid.Contains(options));
        }
    }

    /// <summary>The plan of the search.</summary>
    public TuningPlan Plan { get; }

    /// <summary>All candidates so far, the given settings first.</summary>
    public IReadOnlyList<TuningCandidate> Candidates => _candidates;

    /// <summary>Current stage of the search.</summary>
    public TuningStage Stage { get; private set; }

    /// <summary>Rough share of the work that is done, 0 to 1. It never falls.</summary>
    public double Progress
    {
        get
        {
            // Each round of a stage takes two thirds of what is left of it.
            var done = (double)(Done - _doneBeforeRound) / Math.Max(1, Needed - _doneBeforeRound);
            var share = Stage is TuningStage.Variations or TuningStage.Decision
                ? 1 - Math.Pow(3, 1 - _rounds) * (1 - done * 2 / 3) : done;
            var end = Starts[(int)Stage + 1];
            var progress = Starts[(int)Stage] + share * (end - Starts[(int)Stage]);
            return Plan.Cluster.IsSampled ? progress : Math.Min(1, progress / Starts[(int)TuningStage.Confirmation]);
        }
    }

    /// <inheritdoc/>
    public override RunDefinition Definition => new()
    {
        Search = new(Plan.Simulation, [.. _candidates.Select(candidate => candidate.Options)]),
    };

    /// <summary>Returns the point that has the runs of a kind of a candidate.</summary>
    /// <param name="candidate">Index of the candidate.</param>
    /// <param name="kind">The kind of the runs.</param>
    public static int PointOf(int candidate, TrialKind kind) => candidate * Kinds + (int)kind;

    /// <summary>Returns the trial of a point; null if there is no such point.</summary>
    /// <param name="point">Index of the point.</param>
    public TuningTrial? FindTrial(int point) =>
        point >= 0 && point / Kinds < _candidates.Length ? TrialOf(point, index => _candidates[index].Options) : null;

    /// <inheritdoc/>
    public override TuningRun? Measure(RunCell cell, Func<bool> isCancelled) => Plan.Simulation.Measure(
        TrialOf(cell.Point, index => _candidates[index].Options), cell.Run, isCancelled, _pool);

    /// <summary>Adds a result, and plans the next round if it was the last of this one.</summary>
    /// <inheritdoc/>
    public override void Add(RunCell cell, TuningRun result)
    {
        base.Add(cell, result);
        _results.Remove(cell.Point / Kinds);
        while (Done == Needed && Stage != TuningStage.Complete)
        {
            _doneBeforeRound = Done;
            if (!TryPlanRound())
            {
                Stage++;
                _rounds = 0;
            }
        }
    }

    /// <summary>Returns the results of all candidates that have them, best first.</summary>
    public IReadOnlyList<CandidateResult> Ranked() => [.. Ranking().ByVerdict()];

    /// <summary>Returns the results of a candidate; null before its first steady run and its first crash.</summary>
    /// <param name="candidate">Index of the candidate.</param>
    public CandidateResult? Find(int candidate)
    {
        if (!_results.TryGetValue(candidate, out var result))
        {
            var hasRuns = RunsOf(TrialKind.Steady).Count > 0 && RunsOf(TrialKind.Crash).Count > 0;
            result = hasRuns ? CandidateResult.Of(Plan, _candidates[candidate], RunsOf) : null;
            _results[candidate] = result;
        }

        return result;

        // A result names runs by their index, so it has none that follow an unfinished one.
        IReadOnlyList<TuningRun> RunsOf(TrialKind kind) =>
            [.. ResultsOf(PointOf(candidate, kind)).TakeWhile(run => run is not null).OfType<TuningRun>()];
    }

    internal static TuningTrial TrialOf(int point, Func<int, MembershipOptions> optionsOf) =>
        new(optionsOf(point / Kinds), (TrialKind)(point % Kinds));

    private TuningRanking Ranking() =>
        new(Plan, [.. _candidates.Select(candidate => Find(candidate.Index)).OfType<CandidateResult>()]);

    private bool TryPlanRound()
    {
        _rounds++;
        var ranking = Ranking();
        if (Stage == TuningStage.Variations && _rounds <= MaxVariationRounds)
        {
            Vary(ranking.ByPromise().First());
        }
        else if (Stage == TuningStage.Decision)
        {
            Decide(ranking);
        }
        else if (Stage == TuningStage.Confirmation && _rounds == 1 && Plan.Cluster.IsSampled)
        {
            foreach (var result in ranking.Answer())
            {
                Raise(result, TrialKind.FullSize, result.AffordableRuns);
            }
        }

        return Needed > Done;
    }

    // The first round is needed even if the best candidate is within the limits: a smaller change may be, too.
    private void Vary(CandidateResult best)
    {
        if (best.SlowDeathsVerdict == TuningVerdict.Breaks)
        {
            // Small steps change little for an overloaded node, but enough to use up all rounds.
            TuningGrid.SlowerThan(Plan, best).ForEach(options => AddCandidate(options, false));
        }

        if (best.Candidate.Index != _center && (_rounds == 1 || best.Excess > 0))
        {
            _center = best.Candidate.Index;
            TuningGrid.VariationsOf(Plan, best.Candidate.Options).ForEach(options => AddCandidate(options, false));
        }
        else if (best.FalseDeaths.PerDay.High > Plan.Limits.FalseDeathsPerDay)
        {
            TuningGrid.SlowerThan(Plan, best).ForEach(options => AddCandidate(options, false));
        }
    }

    private void Decide(TuningRanking ranking)
    {
        // The answer compares two candidates. Their figures need enough runs even if the verdicts do not.
        foreach (var result in ranking.Answer())
        {
            Raise(result, TrialKind.Steady, EnoughSteadyRuns * Plan.Effort);
            Raise(result, TrialKind.Crash, EnoughCrashes * Plan.Effort);
        }

        if (_rounds > MaxDecisionRounds)
        {
            return;
        }

        // A few runs may have ended the variations by luck.
        if (_rounds > 1 && ranking.ByPromise().First() is { Detection.Runs: >= EnoughCrashes } best)
        {
            Vary(best);
        }

        // A finalist that more runs cannot decide makes room for the next one.
        var places = Finalists;
        var isAhead = true;
        foreach (var result in ranking.ByPromise().Where(result => result.Verdict != TuningVerdict.Breaks))
        {
            isAhead &= result.Verdict == TuningVerdict.Open;
            if ((isAhead && places > 0) || result.Candidate.Index == 0 || Plan.Profiles.Count > 0)
            {
                var needed = Needed;
                Resolve(result);
                if (Needed > needed)
                {
                    places--;
                }
            }
        }
    }

    // Doubles the runs of the kinds whose verdicts are open.
    private void Resolve(CandidateResult result)
    {
        if (result.IsUnconfirmed)
        {
            return;
        }

        if (result.DetectionVerdict == TuningVerdict.Open)
        {
            Raise(result, TrialKind.Crash,
                Math.Clamp(2 * result.Detection.Runs, EnoughCrashes, MaxCrashes * Plan.Effort));
        }

        if (new[] { result.FalseDeathsVerdict, result.SlowDeathsVerdict, result.TrafficVerdict }
            .Contains(TuningVerdict.Open))
        {
            Raise(result, TrialKind.Steady,
                Math.Clamp(2 * result.SteadyRuns, EnoughSteadyRuns, MaxSteadyRuns * Plan.Effort));
        }
    }

    private void Raise(CandidateResult result, TrialKind kind, int runs)
    {
        var point = PointOf(result.Candidate.Index, kind);
        SetRuns(point, Math.Max(runs, ResultsOf(point).Count));
    }

    private void AddCandidate(MembershipOptions options, bool isOnGrid)
    {
        if (_candidates.Any(candidate => candidate.Options == options))
        {
            return;
        }

        var index = _candidates.Length;
        _candidates = [.. _candidates, new TuningCandidate(index, options, isOnGrid)];
        for (var kind = 0; kind < Kinds; kind++)
        {
            AddPoint();
        }

        SetRuns(PointOf(index, TrialKind.Steady), Plan.Effort);
        SetRuns(PointOf(index, TrialKind.Crash), FirstCrashes * Plan.Effort);
    }
}

/// <summary>Settings that the search tests.</summary>
/// <param name="Index">Index of the candidate; 0 for the given settings.</param>
/// <param name="Options">The settings to test.</param>
/// <param name="IsOnGrid">Whether the candidate belongs to the grid of <see cref="TuningPlan.Axes"/>.</param>
public sealed record TuningCandidate(int Index, MembershipOptions Options, bool IsOnGrid);
