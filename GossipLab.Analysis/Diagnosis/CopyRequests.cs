namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Tells a request for a whole copy from its delivery. A primary first waits for repl-diskless-sync-delay, by default
/// 5 s, and the replica keeps its own keys meanwhile. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class CopyRequests
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the first request that a primary got since a time, unless its copy is still to come.</summary>
    public static LogEvent? FindServed(LogFacts facts, int primary, TimeSpan since) =>
        FindWaiting(facts, primary, since) is null ? facts.Next(primary, LogEventKind.ReplicaConnected, since) : null;

    /// <summary>Returns whether the log of the primary that a winner has replaced shows no turn to that one.</summary>
    /// <remarks>A request then comes from another replica, and the old primary still has its own keys.</remarks>
    public static bool IsOldPrimaryAway(LogFacts facts, LogEvent won) =>
        StaleReplicas.FindReplaced(facts, won) is { } old && facts.Log.Members[old].HasLog && !facts.Log.IsFiltered
        && facts.Log.Members[old].First <= won.At
        && facts.Next(old, LogEventKind.Following, won.At - Moment) is null;

    /// <summary>Returns that request if the primary has put the copy off, and has sent none since; or null.</summary>
    public static LogEvent? FindWaiting(LogFacts facts, int primary, TimeSpan since)
    {
        if (facts.Next(primary, LogEventKind.ReplicaConnected, since) is not { } request || facts.Log.IsFiltered)
        {
            return null;
        }

        // A log that was copied before that of the replica can lack the delivery.
        var isDelivered = Has(LogEventKind.CopySent, facts.End) || facts.Within(request.At, facts.End).Any(found =>
            found.Kind == LogEventKind.Synchronized && found.At > facts.Log.Members[primary].Last
            && StaleReplicas.FindPrimary(facts, found.Author, found.At) == primary);
        return Has(LogEventKind.CopyDelayed, request.At + Moment) && !isDelivered ? request : null;

        bool Has(LogEventKind kind, TimeSpan until) =>
            EventIndex.Within(facts.Log.Side.Of(kind), request.At, until).Any(line => line.Author == primary);
    }
}
