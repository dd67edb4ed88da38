namespace GossipLab.Analysis.Diagnosis;

/// <summary>The result of a diagnosis.</summary>
public enum DiagnosisVerdict
{
    /// <summary>The text has no known message with a time, so it is not a log of a cluster.</summary>
    NoLog,

    /// <summary>The logs report no more problems than a healthy cluster has.</summary>
    Healthy,

    /// <summary>The logs report problems that no known cause explains.</summary>
    Unclear,

    /// <summary>At least one cause explains many of the problems.</summary>
    Explained,
}

/// <summary>Explains why members were suspected or declared failed, from the logs of one or more members.</summary>
public sealed record ClusterDiagnosis
{
    private const int MaxOfKind = 3;
    private const double MinShare = 0.1;
    private const double MinFirstShare = 0.3;

    // A healthy cluster loses a ping now and then, and suspects members that leave.
    private const int HealthyFailedPings = 10;
    private const int HealthySuspicions = 2;
    private const int HealthyWarnings = 10;

    // In the order of their evidence: each sees only the problems that those before it do not explain.
    private static readonly Func<LogFacts, Explanation?>[] Finders =
    [
        MemberCauses.NameConflict, MemberCauses.KeyMismatch, StoppedProcesses.Find, Partitions.Find,
        FrozenProcesses.Find, NetworkCauses.Unreachable, NetworkCauses.FaultyLink,
        NetworkCauses.BlockedUdp, OverloadedMembers.Find, PacketLosses.Find,
    ];

    /// <summary>The log that was explained.</summary>
    public required ClusterLog Log { get; init; }

    /// <summary>The result in a word.</summary>
    public required DiagnosisVerdict Verdict { get; init; }

    /// <summary>The causes found, the one that explains most problems first; empty if there is none.</summary>
    public IReadOnlyList<LikelyCause> Causes { get; init; } = [];

    /// <summary>Times in which members were suspected or listed as failed.</summary>
    public IReadOnlyList<LogOutage> Outages { get; init; } = [];

    /// <summary>Starts of processes that the logs knew before.</summary>
    public IReadOnlyList<LogEvent> Restarts { get; init; } = [];

    /// <summary>Refutations, gaps and other figures, by index of the member; empty if there are no events.</summary>
    public IReadOnlyList<MemberActivity> Activities { get; init; } = [];

    /// <summary>The result in a sentence.</summary>
    public string Summary => Verdict switch
    {
        DiagnosisVerdict.NoLog => "The text has no line with a time and a message of memberlist or Serf. Use the log "
            + "of a Serf, Consul or Nomad agent, or of a program with memberlist.",
        DiagnosisVerdict.Healthy => "The logs report no more problems than a healthy cluster has.",
        DiagnosisVerdict.Unclear => "The logs report problems, but do not tell the cause. " + Missing,
        _ => Causes[0].Title,
    };

    // What would help to find the cause.
    private string Missing
    {
        get
        {
            var accused = Outages.CountBy(outage => outage.Member).OrderByDescending(one => one.Value)
                .Select(one => Log.Members[one.Key]).FirstOrDefault(member => !member.HasLog);
            return accused is not null ? $"Add the log of {accused.Name} from the same time."
                : Log.Members.Count(member => member.HasLog) == 1 ? "Add the log of another member from the same time."
                : "Logs at level DEBUG also have the pings without an answer, and may tell it.";
        }
    }

    /// <summary>Explains what a log reports.</summary>
    /// <param name="log">The log.</param>
    public static ClusterDiagnosis Of(ClusterLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        if (log.Events.Count == 0)
        {
            var verdict = HasWarnings(log) && log.UntimedEvents == 0
                ? DiagnosisVerdict.Unclear : DiagnosisVerdict.NoLog;
            return new ClusterDiagnosis { Log = log, Verdict = verdict };
        }

        var facts = new LogFacts(log);
        var isHealthy = IsHealthy(facts);
        var causes = isHealthy ? [] : FindCauses(facts);
        return new ClusterDiagnosis
        {
            Log = log,
            Verdict = isHealthy && !HasWarnings(log) ? DiagnosisVerdict.Healthy
                : causes.Count > 0 ? DiagnosisVerdict.Explained : DiagnosisVerdict.Unclear,
            Causes = causes,
            Outages = facts.Outages,
            Restarts = facts.Restarts,
            Activities = MemberActivity.Of(log),
        };
    }

    private static List<LikelyCause> FindCauses(LogFacts facts)
    {
        var causes = new List<LikelyCause>();
        foreach (var finder in Finders)
        {
            for (var count = 0; count < MaxOfKind && finder(facts) is { } explanation; count++)
            {
                causes.Add(facts.Explain(explanation));
            }
        }

        var ranked = causes.Where(cause => cause.Share >= MinShare).OrderByDescending(cause => cause.Share).ToList();
        return ranked is [{ Share: >= MinFirstShare }, ..] ? ranked : [];
    }

    private static bool HasWarnings(ClusterLog log) =>
        log.UnknownWarnings is not null || log.KnownWarnings >= HealthyWarnings;

    private static bool IsHealthy(LogFacts facts) => !facts.Problems.Any(found =>
            found.Kind is LogEventKind.Failed or LogEventKind.KeyMismatch or LogEventKind.AddressConflict)
        && facts.Problems.Count(found => found.Kind is LogEventKind.FailedPing or LogEventKind.OnlyTcpAnswered)
            < HealthyFailedPings
        && facts.Problems.Count(found => found.Kind is not (LogEventKind.FailedPing or LogEventKind.OnlyTcpAnswered))
            <= HealthySuspicions;
}

/// <summary>What the logs tell about a member, apart from accusations.</summary>
/// <param name="Refutations">The times at which it refuted a suspicion, in their order.</param>
/// <param name="Gaps">The times of 10 s or more in which it wrote nothing, the longest first.</param>
/// <param name="Confirmations">Most peer confirmations with which it was declared failed; null if unknown.</param>
/// <param name="HealthScore">Its highest health score, where 0 is healthy; null if unknown.</param>
public sealed record MemberActivity(
    IReadOnlyList<TimeSpan> Refutations, IReadOnlyList<LogSilence> Gaps, int? Confirmations, int? HealthScore)
{
    private static readonly TimeSpan MinGap = TimeSpan.FromSeconds(10);

    /// <summary>The highest number of refutations within a minute; null if the log of the member is missing.</summary>
    public int? RefutationsPerMinute { get; private init; }

    /// <summary>Duration of the longest gap in seconds; null if there is none.</summary>
    public long? LongestGapSeconds => Gaps is [var longest, ..] ? (long)longest.Duration.TotalSeconds : null;

    internal static IReadOnlyList<MemberActivity> Of(ClusterLog log)
    {
        var refutations = log.Events.Where(found => found.Kind == LogEventKind.Refutation)
            .ToLookup(found => found.Author, found => found.At);
        var numbers = log.Events.Where(found => found.Number is not null)
            .ToLookup(found => (found.Kind, found.Subject), found => (int?)found.Number);
        return
        [
            .. log.Members.Select((member, index) => new MemberActivity(
                [.. refutations[index]],
                [.. member.Silences.Where(gap => gap.Duration >= MinGap).OrderByDescending(gap => gap.Duration)],
                numbers[(LogEventKind.DeclaredFailed, index)].Max(), numbers[(LogEventKind.HealthScore, index)].Max())
            {
                RefutationsPerMinute = member.HasLog ? MaxPerMinute([.. refutations[index]]) : null,
            }),
        ];
    }

    private static int MaxPerMinute(TimeSpan[] times)
    {
        var most = 0;
        for (var last = 0; last < times.Length; last++)
        {
            most += times[last] - times[last - most] < TimeSpan.FromMinutes(1) ? 1 : 0;
        }

        return most;
    }
}
