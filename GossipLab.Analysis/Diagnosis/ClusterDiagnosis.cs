namespace GossipLab.Analysis.Diagnosis;

/// <summary>The result of a diagnosis.</summary>
public enum DiagnosisVerdict
{
    /// <summary>The text has no known message, so it is not a log of a cluster.</summary>
    NoLog,

    /// <summary>Members saw each other, and logs that would show a fault show none.</summary>
    Healthy,

    /// <summary>The logs do not tell: no cause explains their problems, or they could not show one.</summary>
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

    // In the order of their evidence: each sees only the problems that those before it do not explain.
    private static readonly Func<LogFacts, Explanation?>[] Finders =
    [
        MemberCauses.NameConflict, MemberCauses.KeyMismatch, MergedClusters.Find, WrongAddresses.Find,
        MemberCauses.SendRefused, MemberCauses.IntentQueue, FailedJoins.NeverJoined, FailedJoins.StoppedContact,
        StoppedProcesses.Find, Partitions.Find, FrozenProcesses.Find, NetworkCauses.FaultyLink,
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

    /// <summary>The result in a few sentences. Without a cause, it says what would help to find one.</summary>
    public required string Summary { get; init; }

    /// <summary>What limits the result: lines that were not used, shifted clocks, risks in the configuration.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>The simulation of the first cause and its rivals; null if there was none.</summary>
    public ReplayCheck? Check { get; init; }

    /// <summary>Explains what a log reports, without a simulation.</summary>
    /// <param name="log">The log.</param>
    public static ClusterDiagnosis Of(ClusterLog log)
    {
        ArgumentNullException.ThrowIfNull(log);
        if (log is { Redis: { } redis, Events.Count: 0 })
        {
            return RedisDiagnosis.Of(log, redis);
        }

        if (log.Events.Count == 0)
        {
            var (verdict, summary) = OpenQuestions.WithoutEvents(log);
            return new ClusterDiagnosis { Log = log, Verdict = verdict, Summary = summary,
                Notes = DiagnosisNotes.Of(log) };
        }

        var facts = new LogFacts(log);
        var isQuiet = LogHealth.IsQuiet(facts);
        var question = isQuiet ? LogHealth.FindDoubt(facts) : OpenQuestions.Describe(facts);
        var causes = isQuiet ? [] : FindCauses(facts);
        if (isQuiet && MemberCauses.StrayTraffic(facts) is { } stray)
        {
            causes = [stray];
        }

        return new ClusterDiagnosis
        {
            Log = log,
            Verdict = VerdictOf(isExplained: causes.Count > 0, question),
            Summary = causes is [var first, ..] ? first.Title : question ?? LogHealth.Describe(facts),
            Notes = DiagnosisNotes.Of(log),
            Causes = [.. causes.Select(cause => DiagnosisNotes.WithConfiguration(cause, log))],
            Outages = facts.Outages,
            Restarts = facts.Restarts,
            Activities = MemberActivity.Of(log),
        };
    }

    internal static DiagnosisVerdict VerdictOf(bool isExplained, string? doubt)
    {
        if (isExplained)
        {
            return DiagnosisVerdict.Explained;
        }

        return doubt is null ? DiagnosisVerdict.Healthy : DiagnosisVerdict.Unclear;
    }

    /// <summary>Simulates the first cause and its rivals, and withdraws the cause if its figures differ.</summary>
    public ClusterDiagnosis WithSimulation() => ReplayCheck.Run(this) switch
    {
        null => this,
        { IsRefuted: true } check => this with
        {
            Verdict = DiagnosisVerdict.Unclear,
            Summary = $"The logs report problems, but do not tell the cause. This one was withdrawn: {Summary} "
                + "Add the logs of more members at level DEBUG, and the configuration if it changes the timing.",
            Causes = [],
            Check = check,
        },
        var check => this with { Check = check },
    };

    private static List<LikelyCause> FindCauses(LogFacts facts)
    {
        var causes = new List<LikelyCause>();
        foreach (var finder in Finders)
        {
            for (var count = 0; count < MaxOfKind && facts.Problems.Count > 0 && finder(facts) is { } found; count++)
            {
                causes.Add(facts.Explain(found));
            }
        }

        var ranked = causes.Where(cause => cause.Share >= MinShare).OrderByDescending(cause => cause.Share).ToList();
        return ranked is [{ Share: >= MinFirstShare }, ..] ? ranked : [];
    }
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

    internal static int MaxPerMinute(TimeSpan[] times)
    {
        var most = 0;
        for (var last = 0; last < times.Length; last++)
        {
            if (times[last] - times[last - most] < TimeSpan.FromMinutes(1))
            {
                most++;
            }
        }

        return most;
    }
}
