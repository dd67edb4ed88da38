namespace GossipLab.Core.Diagnosis;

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
