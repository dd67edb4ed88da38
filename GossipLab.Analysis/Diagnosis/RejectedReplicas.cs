namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds replicas that are refused by a primary which still runs. Both then report the end of their connection, while a
/// process that is killed reports nothing. Seen with Redis 8.8.0 behind a firewall that rejects connections.
/// </summary>
internal static class RejectedReplicas
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.5);

    /// <summary>Returns whether a primary reports the loss of a replica that is refused in the same moment.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="loss">The line in which the replica loses the connection, or is refused.</param>
    /// <param name="primary">The primary.</param>
    public static bool IsSharedBy(LogFacts facts, LogEvent loss, int primary)
    {
        var own = facts.By(loss.Author, loss.At - Moment, loss.At + Moment).Select(found => found.Kind).ToList();
        return own.Contains(LogEventKind.PrimaryLost) && own.Contains(LogEventKind.PrimaryRefused)
            && facts.By(primary, loss.At - Moment, loss.At + Moment).Any(found => found.Kind == LogEventKind.ReplicaLost
                && facts.AddressOf(found) == facts.Addresses.Of(loss.Author))
            && !facts.By(primary, loss.At - FailedHandovers.MaxWait, loss.At + 4 * Moment)
                .Any(found => OwnLines.IsStartOrStop(found) || found.IsCrash);
    }

    /// <summary>Tells of such refusals that last until the replica takes over from a primary that restarts.</summary>
    public static IEnumerable<string> Describe(LogFacts facts) =>
        from won in facts.Log.Events.Where(found => found.Kind == LogEventKind.Promoted).TakeLast(MaxTold)
        let last = facts.By(won.Author, TimeSpan.MinValue, won.At)
            .LastOf(found => found.Kind is LogEventKind.PrimaryLost or LogEventKind.Synchronized)
        let primary = StaleReplicas.FindReplaced(facts, won)
        where last is { Kind: LogEventKind.PrimaryLost } loss && primary is { } old && IsSharedBy(facts, loss, old)
            && facts.Next(old, LogEventKind.Started, loss.At) is not null
        select $"{facts.NameOf(primary.GetValueOrDefault())} still ran when it began to refuse its replica "
            + $"{facts.AuthorOf(won)}, at {facts.TimeOf(last.GetValueOrDefault().At)}. So a firewall seems to have "
            + "rejected that connection, and its process can have ended later.";
}
