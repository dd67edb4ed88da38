using GossipLab.Analysis.Runs;

namespace GossipLab.Analysis.Tuning;

/// <summary>Whether settings meet a limit.</summary>
public enum TuningVerdict : byte
{
    /// <summary>The limit is met, with 95 % confidence.</summary>
    Holds,

    /// <summary>There are too few runs to decide.</summary>
    Open,

    /// <summary>The limit is violated, with 95 % confidence.</summary>
    Breaks,
}

/// <summary>Results of all runs of one candidate.</summary>
public sealed record CandidateResult
{
    private const double LateShare = 0.05;
    private const double AsGood = 1.1;
    private const double MinAdvantage = 1.25;

    /// <summary>The settings that were tested.</summary>
    public required TuningCandidate Candidate { get; init; }

    /// <summary>Number of runs behind the result.</summary>
    public int Runs { get; private init; }

    /// <summary>Node hours in which false deaths were counted, in simulated time.</summary>
    public double NodeHours { get; private init; }

    /// <summary>Seconds from the crash until every healthy node believed it.</summary>
    public required Band Detection { get; init; }

    /// <summary>Seconds from the crash until the first healthy node believed it.</summary>
    public required Band First { get; init; }

    /// <summary>Share of crashes that were detected later than the limit; null without a limit.</summary>
    public Estimate? Late { get; private init; }

    /// <summary>Number of times that a healthy node was believed dead.</summary>
    public int FalseDeaths { get; private init; }

    /// <summary>Number of times that a healthy node was believed dead, per day of the whole cluster.</summary>
    public required Estimate FalseDeathsPerDay { get; init; }

    /// <summary>Number of times that a healthy node was suspected, per day of the whole cluster.</summary>
    public required Estimate FalseSuspicionsPerDay { get; init; }

    /// <summary>Number of times that an overloaded node was believed dead, per day of the whole cluster.</summary>
    public required Estimate SlowDeathsPerDay { get; init; }

    /// <summary>Bytes sent per node and second.</summary>
    public required Estimate Bytes { get; init; }

    /// <summary>
    /// Index of the run with the most false deaths, the first one if there are several; null without false deaths.
    /// </summary>
    public int? WorstRun { get; private init; }

    /// <summary>Time of the first false death in that run; null without false deaths.</summary>
    public TimeSpan? WorstAt { get; private init; }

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

    /// <summary>The worst verdict of all limits.</summary>
    public TuningVerdict Verdict =>
        new[] { DetectionVerdict, FalseDeathsVerdict, SlowDeathsVerdict, TrafficVerdict }.Max();

    /// <summary>Measured use of the tightest limit; 1 is the whole limit.</summary>
    public double LimitUse { get; private init; }

    /// <summary>Computes the result of a candidate from its runs.</summary>
    /// <param name="plan">The plan of the search.</param>
    /// <param name="candidate">The settings that were tested.</param>
    /// <param name="runs">Runs of the candidate; at least one.</param>
    public static CandidateResult Of(TuningPlan plan, TuningCandidate candidate, IReadOnlyList<TuningRun> runs)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(runs);
        var limits = plan.Limits;
        var days = plan.CountedDuration.TotalDays * runs.Count;
        var detection = Band.Of([.. runs.Select(run => Seconds(run.ToAll))]);
        var late = limits.DetectWithin is { } within
            ? Estimate.OfShare(runs.Count(run => run.ToAll is not { } took || took > within), runs.Count) : null;
        var deaths = Estimate.OfRate([.. runs.Select(run => run.FalseDeaths)], days);
        var slowDeaths = Estimate.OfRate([.. runs.Select(run => run.SlowDeaths)], days);
        var bytes = Estimate.OfMean([.. runs.Select(run => run.BytesPerNodeSecond)]);
        var worst = Enumerable.Range(0, runs.Count).MaxBy(run => runs[run].FalseDeaths);
        return new CandidateResult
        {
            Candidate = candidate,
            Runs = runs.Count,
            NodeHours = days * 24 * plan.Cluster.Nodes,
            Detection = detection,
            First = Band.Of([.. runs.Select(run => Seconds(run.ToFirst))]),
            Late = late,
            FalseDeaths = runs.Sum(run => run.FalseDeaths),
            FalseDeathsPerDay = deaths,
            FalseSuspicionsPerDay = Estimate.OfRate([.. runs.Select(run => run.FalseSuspicions)], days),
            SlowDeathsPerDay = slowDeaths,
            Bytes = bytes,
            WorstRun = runs[worst].FalseDeaths > 0 ? worst : null,
            WorstAt = runs[worst].FirstFalseDeathAt,
            DetectionVerdict = Judge(late, LateShare),
            FalseDeathsVerdict = Judge(deaths, limits.FalseDeathsPerDay),
            SlowDeathsVerdict = Judge(slowDeaths, plan.Cluster.SlowNodes > 0 ? limits.SlowDeathsPerDay : null),
            TrafficVerdict = Judge(bytes, limits.BytesPerNodeSecond),
            LimitUse = new[]
            {
                limits.DetectWithin is { } limit ? detection.Percentile95 / limit.TotalSeconds : 0,
                deaths.Value / (limits.FalseDeathsPerDay ?? double.PositiveInfinity),
                slowDeaths.Value / (limits.SlowDeathsPerDay ?? double.PositiveInfinity),
                bytes.Value / (limits.BytesPerNodeSecond ?? double.PositiveInfinity),
            }.Max(),
        };
    }

    /// <summary>
    /// Returns whether this candidate is as good in every column (up to a tenth), and clearly better in one: with
    /// confidence, and by a quarter or more.
    /// </summary>
    /// <param name="other">The candidate to compare with.</param>
    public bool IsClearlyBetterThan(CandidateResult other)
    {
        ArgumentNullException.ThrowIfNull(other);
        (Estimate Mine, Estimate Others)[] columns =
        [
            (FalseDeathsPerDay, other.FalseDeathsPerDay), (FalseSuspicionsPerDay, other.FalseSuspicionsPerDay),
            (SlowDeathsPerDay, other.SlowDeathsPerDay), (Bytes, other.Bytes),
        ];
        return Verdict <= other.Verdict && Detection.Percentile95 <= AsGood * other.Detection.Percentile95
            && columns.All(column => column.Mine.Value <= AsGood * column.Others.Value)
            && columns.Any(column => column.Mine.High < column.Others.Low
                && MinAdvantage * column.Mine.Value < column.Others.Value);
    }

    /// <summary>
    /// Returns whether the runs show that this candidate is better: it uses less of a limit that the other one breaks,
    /// with confidence, or is clearly better in another column.
    /// </summary>
    /// <param name="other">The candidate to compare with.</param>
    public bool IsShownBetterThan(CandidateResult other)
    {
        ArgumentNullException.ThrowIfNull(other);
        (TuningVerdict Verdict, Estimate? Mine, Estimate? Others)[] limits =
        [
            (other.DetectionVerdict, Late, other.Late),
            (other.FalseDeathsVerdict, FalseDeathsPerDay, other.FalseDeathsPerDay),
            (other.SlowDeathsVerdict, SlowDeathsPerDay, other.SlowDeathsPerDay),
            (other.TrafficVerdict, Bytes, other.Bytes),
        ];
        return IsClearlyBetterThan(other)
            || limits.Any(limit => limit.Verdict == TuningVerdict.Breaks && limit.Mine?.High < limit.Others?.Low);
    }

    private static TuningVerdict Judge(Estimate? estimate, double? limit) => (estimate, limit) switch
    {
        (null, _) or (_, null) => TuningVerdict.Holds,
        _ when estimate.High <= limit => TuningVerdict.Holds,
        _ when estimate.Low > limit => TuningVerdict.Breaks,
        _ => TuningVerdict.Open,
    };

    private static double Seconds(TimeSpan? span) => span?.TotalSeconds ?? double.PositiveInfinity;
}

/// <summary>Results of one run of a search.</summary>
public sealed record TuningRun
{
    /// <summary>Time from the crash until the first healthy node believed it; null if the run ended before.</summary>
    public TimeSpan? ToFirst { get; init; }

    /// <summary>Time from the crash until every healthy node had believed it; null if the run ended before.</summary>
    public TimeSpan? ToAll { get; init; }

    /// <summary>
    /// Number of times that healthy nodes believed a healthy node dead in the counted time. Each episode counts once.
    /// </summary>
    public int FalseDeaths { get; init; }

    /// <summary>Time of the first false death in the run; null without any.</summary>
    public TimeSpan? FirstFalseDeathAt { get; init; }

    /// <summary>
    /// Number of times that healthy nodes suspected a healthy node in the counted time. Each episode counts once.
    /// </summary>
    public int FalseSuspicions { get; init; }

    /// <summary>Number of times that healthy nodes believed an overloaded node dead in the counted time.</summary>
    public int SlowDeaths { get; init; }

    /// <summary>
    /// Bytes sent per node and second, without compression. Push/pull exchanges count with their average cost.
    /// </summary>
    public double BytesPerNodeSecond { get; init; }
}
