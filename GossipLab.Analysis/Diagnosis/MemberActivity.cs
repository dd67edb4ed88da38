namespace GossipLab.Analysis.Diagnosis;

/// <summary>What the logs tell about a member, apart from accusations.</summary>
/// <param name="Refutations">The times at which it refuted a suspicion, in their order.</param>
/// <param name="Gaps">The times of 10 s or more in which it wrote nothing, also the last; the longest first.</param>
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
        var end = log.Members.Max(member => member.Last).GetValueOrDefault();
        var numbers = log.Events.Where(found => found.Number is not null)
            .ToLookup(found => (found.Kind, found.Subject), found => (int?)found.Number);
        return
        [
            .. log.Members.Select((member, index) => new MemberActivity(
                [.. refutations[index]],
                FindGaps(member, end),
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

    private static List<LogSilence> FindGaps(LogMember member, TimeSpan end)
    {
        var all = member.Last is { } last ? member.Silences.Append(new LogSilence(last, end)) : member.Silences;
        return [.. all.Where(gap => gap.Duration >= MinGap).OrderByDescending(gap => gap.Duration)];
    }
}
