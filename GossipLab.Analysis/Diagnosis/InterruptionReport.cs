namespace GossipLab.Analysis.Diagnosis;

/// <summary>What one member reports of an interruption.</summary>
/// <param name="First">Its first sign.</param>
/// <param name="Last">Time of its last sign.</param>
/// <param name="Until">Time of the line that ends it; null if there is none.</param>
/// <param name="IsOngoing">Whether it lasts at the end of the logs.</param>
internal sealed record InterruptionReport(LogEvent First, TimeSpan Last, TimeSpan? Until, bool IsOngoing)
{
    /// <summary>Maximum number of interruptions of one kind that are told.</summary>
    public const int MaxListed = 10;

    /// <summary>Members notice the start of the same interruption within this time.</summary>
    public static readonly TimeSpan SameStart = TimeSpan.FromSeconds(10);

    /// <summary>Members notice its end within this time.</summary>
    public static readonly TimeSpan SameEnd = TimeSpan.FromSeconds(3);

    /// <summary>Time at which the member had last found what it misses; null if no line tells.</summary>
    public TimeSpan? LastFound { get; init; }

    /// <summary>Whether the member lost the majority while it already refused commands.</summary>
    public bool IsCutOff { get; init; }

    /// <summary>An election after its last sign that only other members report; null if there is none.</summary>
    public LogEvent? LaterElection { get; init; }

    /// <summary>Returns the reports by interruption, in the order of their start.</summary>
    public static List<List<InterruptionReport>> Group(
        IEnumerable<InterruptionReport> reports, Func<InterruptionReport, InterruptionReport, bool> isSame)
    {
        var groups = new List<List<InterruptionReport>>();
        foreach (var report in reports.OrderBy(one => one.First.At))
        {
            if (groups.TakeLast(MaxListed).LastOrDefault(same => isSame(same[0], report)) is { } group)
            {
                group.Add(report);
            }
            else
            {
                groups.Add([report]);
            }
        }

        return groups;
    }

    /// <summary>Returns whether two reports begin and end at about the same times.</summary>
    public static bool IsSame(InterruptionReport first, InterruptionReport later) =>
        later.First.At - first.First.At <= SameStart && later.IsOngoing == first.IsOngoing
        && (later.Until == first.Until || (later.Until - first.Until)?.Duration() <= SameEnd);

    /// <summary>Returns the last end or sign of some reports.</summary>
    public static TimeSpan EndOf(List<InterruptionReport> same) => same.Max(report => report.Until ?? report.Last);

    /// <summary>Returns the interruption that some reports are about, without its text.</summary>
    public static Interruption Summarize(List<InterruptionReport> same)
    {
        var isOngoing = same.Exists(report => report.IsOngoing);
        return new Interruption([.. same.Select(report => report.First.Author).Distinct().Order()],
            same.Min(report => report.First.At), isOngoing ? null : same.Max(report => report.Until), isOngoing)
        {
            IsOwnView = same[0].First.Kind == LogEventKind.LeaderMissing,
            LastMiss = same[0].First.Kind is LogEventKind.LeaderMissing or LogEventKind.ServerMissing
                ? same.Max(report => report.Last) : null,
        };
    }

    /// <summary>Returns the groups of the last hours, and of these the longest.</summary>
    public static IEnumerable<List<InterruptionReport>> Longest(
        LogFacts facts, List<List<InterruptionReport>> groups) =>
        groups.OrderBy(same => (int)(facts.End - EndOf(same)).TotalHours)
            .ThenByDescending(same => (Summarize(same).IsOngoing, EndOf(same) - same[0].First.At)).Take(MaxListed);

    /// <summary>Returns whether it tells anything. A process that has ended reports no end.</summary>
    public bool IsTelling(LogFacts facts, EndState state) => Until is not null
        || !state.Absent.Where(one => one.Member == First.Author).Any(one => one.Kind is Absence.Down or Absence.Left
            || (one.Kind == Absence.Retired && !ReplacedServers.WritesOn(facts, one.Member)));
}
