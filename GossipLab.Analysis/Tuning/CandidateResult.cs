using GossipLab.Analysis.Runs;

namespace GossipLab.Analysis.Tuning;

/// <summary>Whether settings meet a limit.</summary>
public enum TuningVerdict : byte
{
    /// <summary>The upper bound is within the limit.</summary>
    Holds,

    /// <summary>The limit lies between the bounds.</summary>
    Open,

    /// <summary>The lower bound is above the limit.</summary>
    Breaks,
}

/// <summary>Results of all runs of one candidate, for the whole cluster.</summary>
public sealed record CandidateResult
{
    /// <summary>Share of crashes that may be detected later than the limit.</summary>
    public const double LateShare = 0.05;

    // False deaths change by a factor of 20 where times and bytes change by a quarter.
    private const double DeathWeight = 0.1;

    // Detection can hardly be shown to hold if its 95th percentile is nearer to the limit than this.
    private const double DetectionMargin = 1.15;

    /// <summary>The settings that were tested.</summary>
    public required TuningCandidate Candidate { get; init; }

    /// <summary>Number of steady runs.</summary>
    public int SteadyRuns { get; private init; }

    /// <summary>Seconds from a crash until every healthy node believes it.</summary>
    public required Band Detection { get; init; }

    /// <summary>Share of crashes that are detected later than the limit; null without a limit.</summary>
    public Estimate? Late { get; private init; }

    /// <summary>How often a healthy node is believed dead.</summary>
    public required FalseDeathRate FalseDeaths { get; init; }

    /// <summary>Number of times that a healthy node is suspected and refutes it, per day.</summary>
    public required Estimate FalseSuspicionsPerDay { get; init; }

    /// <summary>Number of times that an overloaded node is believed dead, per day.</summary>
    public required Estimate SlowDeathsPerDay { get; init; }

    /// <summary>Bytes sent per node and second.</summary>
    public required Estimate Bytes { get; init; }

    /// <summary>The comparison with runs of the whole cluster; null if there are none.</summary>
    public FullSizeCheck? FullSize { get; private init; }

    /// <summary>Number of runs of the whole cluster that a search can afford; 0 if they are too busy.</summary>
    public int AffordableRuns { get; private init; }

    /// <summary>Index of the steady run with the most false deaths; null without any.</summary>
    public int? WorstRun { get; private init; }

    /// <summary>Whether crashes are detected in time; <see cref="TuningVerdict.Holds"/> without a limit.</summary>
    public TuningVerdict DetectionVerdict { get; private init; }

    /// <summary>Whether false deaths are rare enough; <see cref="TuningVerdict.Holds"/> without a limit.</summary>
    public TuningVerdict FalseDeathsVerdict { get; private init; }

    /// <summary>
    /// Whether overloaded nodes are believed dead rarely enough; <see cref="TuningVerdict.Holds"/> without a limit.
    /// </summary>
    public TuningVerdict SlowDeathsVerdict { get; private init; }

    /// <summary>Whether the traffic is low enough; <see cref="TuningVerdict.Holds"/> without a limit.</summary>
    public TuningVerdict TrafficVerdict { get; private init; }

    /// <summary>Whether the sample does not stand for the whole cluster, so that no limit is known to hold.</summary>
    public bool IsUnconfirmed { get; private init; }

    /// <summary>The worst verdict of all limits.</summary>
    public TuningVerdict Verdict =>
        new[] { DetectionVerdict, FalseDeathsVerdict, SlowDeathsVerdict, TrafficVerdict }.Max();

    /// <summary>How far the figures are beyond their limits: the weighted sum of the logarithms; 0 within.</summary>
    public double Excess { get; private init; }

    /// <summary>Computes the result of a candidate from its runs.</summary>
    /// <param name="plan">The plan of the search.</param>
    /// <param name="candidate">The settings that were tested.</param>
    /// <param name="runs">Returns its runs of a kind; at least one steady run and one with a crash.</param>
    public static CandidateResult Of(
        TuningPlan plan, TuningCandidate candidate, Func<TrialKind, IReadOnlyList<TuningRun>> runs)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(candidate);
        ArgumentNullException.ThrowIfNull(runs);
        var steadyRuns = runs(TrialKind.Steady);
        var fullRuns = runs(TrialKind.FullSize);
        var steady = new SteadyState(plan.Cluster, candidate.Options, steadyRuns);
        var check = fullRuns.Count > 0 ? FullSizeCheck.Of(steady, runs(TrialKind.Crash), fullRuns) : null;
        double[] seconds = check is { Agrees: false } ? [.. fullRuns.Select(FullSizeCheck.Seconds)]
            : [.. runs(TrialKind.Crash).Select(run => FullSizeCheck.Seconds(run) + steady.AddedSeconds)];
        var worst = Enumerable.Range(0, steadyRuns.Count).MaxBy(run => steadyRuns[run].FalseDeaths);
        var affordable = FullSizeCheck.AffordableRuns(plan, candidate.Options, steady.Suspicions.Value);
        return new CandidateResult
        {
            Candidate = candidate,
            SteadyRuns = steadyRuns.Count,
            Detection = Band.Of(seconds),
            Late = plan.Limits.DetectWithin is { } within
                ? Estimate.OfShare(seconds.Count(took => took > within.TotalSeconds), seconds.Length) : null,
            FalseDeaths = WithDeathsOf(fullRuns, steady.FalseDeaths()),
            FalseSuspicionsPerDay = steady.Suspicions,
            SlowDeathsPerDay = steady.SlowDeaths,
            Bytes = steady.Bytes.Times(check is { Agrees: false } ? check.Bytes.Measured / check.Bytes.Predicted : 1),
            FullSize = check,
            AffordableRuns = affordable,
            IsUnconfirmed = plan.Cluster.IsSampled && (affordable == 0 || check is { Agrees: false }),
            WorstRun = steadyRuns[worst].FalseDeaths > 0 ? worst : null,
        }.JudgedBy(plan.Limits);
    }

    /// <summary>
    /// Returns the verdicts for the real cluster. A limit that holds in the simulation is undecided there if members
    /// may have other settings, or send more than is simulated.
    /// </summary>
    /// <param name="plan">The plan of the search.</param>
    public CandidateResult AsDeployed(TuningPlan plan)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var mayDiffer = plan.HasUnreadSettings || plan.ShortTimeout is not null;
        return this with
        {
            DetectionVerdict = Doubt(DetectionVerdict, mayDiffer),
            FalseDeathsVerdict = Doubt(FalseDeathsVerdict, mayDiffer),
            SlowDeathsVerdict = Doubt(SlowDeathsVerdict, mayDiffer),
            TrafficVerdict = Doubt(TrafficVerdict, mayDiffer || plan.LimitsOtherTraffic),
        };

        static TuningVerdict Doubt(TuningVerdict simulated, bool isUnproven) =>
            isUnproven && simulated == TuningVerdict.Holds ? TuningVerdict.Open : simulated;
    }

    // Short runs see only a part of the false deaths, so they can raise the rate, but never lower it.
    private static FalseDeathRate WithDeathsOf(IReadOnlyList<TuningRun> fullRuns, FalseDeathRate rate)
    {
        var days = fullRuns.Sum(run => run.Counted.TotalDays);
        var counts = fullRuns.Select(run => run.FalseDeaths).ToList();
        return counts.Sum() > 0 && Estimate.OfRate(counts, days) is var counted && counted.Value > rate.PerDay.High
            ? rate with
            {
                PerDay = counted,
                Basis = FalseDeathBasis.CountDisagrees,
                Events = counts.Sum(),
                Observed = TimeSpan.FromDays(days),
            }
            : rate;
    }

    private CandidateResult JudgedBy(TuningLimits limits) => this with
    {
        DetectionVerdict = Judge(Late, LateShare),
        FalseDeathsVerdict = Judge(FalseDeaths.PerDay, limits.FalseDeathsPerDay),
        SlowDeathsVerdict = Judge(SlowDeathsPerDay, limits.SlowDeathsPerDay),
        TrafficVerdict = Judge(Bytes, limits.BytesPerNodeSecond),
        Excess = (Late?.High <= LateShare ? 0
                : Beyond(DetectionMargin * Detection.Percentile95, limits.DetectWithin?.TotalSeconds))
            + Beyond(Bytes.High, limits.BytesPerNodeSecond)
            + DeathWeight * Beyond(FalseDeaths.PerDay.High, limits.FalseDeathsPerDay)
            + DeathWeight * Beyond(SlowDeathsPerDay.Value, limits.SlowDeathsPerDay),
    };

    private TuningVerdict Judge(Estimate? estimate, double? limit) => (estimate, limit) switch
    {
        (null, _) or (_, null) => TuningVerdict.Holds,
        _ when estimate.Low > limit => TuningVerdict.Breaks,
        _ when estimate.High <= limit && !IsUnconfirmed => TuningVerdict.Holds,
        _ => TuningVerdict.Open,
    };

    // A crash that is never detected counts like one that takes a hundred times the limit.
    private static double Beyond(double figure, double? limit)
    {
        if (limit is not { } most)
        {
            return 0;
        }

        return Math.Log(double.IsFinite(figure) ? Math.Max(1, figure / most) : 100);
    }
}
