namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// memberlist writes its verdict before it applies it, and drops it if a refutation has come in between. Serf then
/// reports no failure, and for a restarted member an update of its tags. Seen with Consul 1.7.3.
/// </summary>
internal static class VoidVerdicts
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the log without such verdicts.</summary>
    public static ClusterLog Remove(ClusterLog log)
    {
        if (log.Updates.Count == 0)
        {
            return log;
        }

        var updates = EventIndex.AsArray(log.Updates);
        var changes = new EventIndex(log, found => found.Subject,
            found => found.Kind is LogEventKind.Failed or LogEventKind.Joined or LogEventKind.Left);
        return log with { Events = log.Events.Where(found => !IsVoid(found)).ToArray() };

        // Only a member that is listed as alive gets an update. One that has failed joins.
        bool IsVoid(LogEvent line) => line.Kind == LogEventKind.DeclaredFailed
            && EventIndex.Within(updates, line.At - Moment, line.At + Moment).Any(update => IsOfSame(update, line))
            && !changes.Of(line.Subject, line.At - Moment, line.At + Moment).Any(change => IsOfSame(change, line));
    }

    private static bool IsOfSame(LogEvent one, LogEvent other) =>
        one.Author == other.Author && one.Subject == other.Subject && one.IsSecondPool == other.IsSecondPool;
}
