namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds planned work in which a replica did not catch up with its primary. These can be the only signs of a cut link,
/// which otherwise shows only after a minute. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class FailedHandovers
{
    private const int MaxTold = 3;

    /// <summary>Warns of each replica whose requested failover has timed out, and that has not recovered.</summary>
    public static IEnumerable<string> DescribeTimeouts(LogFacts facts) => (
        from timeout in facts.Log.Side.Of(LogEventKind.FailoverTimedOut).LatestFirst().DistinctBy(one => one.Author)
        where !StaleReplicas.IsOfPrimary(facts, timeout) && !facts.By(timeout.Author, timeout.At, facts.End)
            .Any(found => found.Kind is LogEventKind.Promoted or LogEventKind.Synchronized)
        select $"The requested failover to {facts.NameOf(timeout.Author)} timed out at {facts.TimeOf(timeout.At)}, "
            + "so it is still a replica, and may lack writes. Do not stop its primary before INFO replication shows "
            + "the same offset at both.").Take(MaxTold);

    /// <summary>Returns the last such timeout, or null. A primary that stood still reports it later.</summary>
    public static LogEvent? FindLastTimeout(LogFacts facts)
    {
        var timeouts = facts.Log.Side.Of(LogEventKind.FailoverTimedOut);
        return timeouts.LastOf(found => !StaleReplicas.IsOfPrimary(facts, found)) ?? timeouts.LastOrNull();
    }

    /// <summary>Returns the line in which the primary of a new one had found it behind at its shutdown.</summary>
    public static LogEvent? FindLag(LogFacts facts, LogEvent won) => facts.Log.Side.Of(LogEventKind.ReplicaLagging)
        .LastOf(lag => lag.At <= won.At && lag.Author != won.Author && IsAbout(facts, lag, won)
            && !facts.By(won.Author, lag.At, won.At)
                .Any(found => found != won && found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted));

    // Without the address of the winner, the verdict that leads to its election tells whose replica it was.
    private static bool IsAbout(LogFacts facts, LogEvent lag, LogEvent won) =>
        facts.AddressOfNode(won.Author) is { } address ? address == facts.AddressOf(lag)
            : facts.By(won.Author, lag.At, won.At).LastOf(found => found.IsFailure)?.Subject == lag.Author;
}
