namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A member can end before memberlist has spread its leave. Memberlist then declares it failed, but Serf knows of the
/// intent, and lists it as left. A member that remembers an earlier removal does so also after a real failure. Seen
/// with Consul 1.7.3.
/// </summary>
internal static class LateLeaves
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Near = TimeSpan.FromMinutes(1);

    /// <summary>Drops the verdicts that stand for a leave, and turns leaves into the verdicts they stand for.</summary>
    public static ClusterLog Classify(ClusterLog log)
    {
        if (!log.Program.ReportsProbes || !log.Events.Any(IsLeave))
        {
            return log;
        }

        var leaves = new EventIndex(log, found => found.Subject, IsLeave);
        var failures = new EventIndex(log, found => found.Subject, IsListedAsFailed);
        var starts = new EventIndex(log, found => found.Author, found => found.Kind == LogEventKind.Started);
        var joins = new EventIndex(log, found => found.Subject,
            found => found is { Kind: LogEventKind.Joined, IsSecondPool: false });
        var signs = new EventIndex(log, found => found.Subject,
            found => found.Kind is LogEventKind.Suspicion or LogEventKind.Stopped && !found.IsSecondPool);
        var events = log.Events.Where(found => !IsOfLeave(found) && !IsOfMissedIntent(found))
            .Select(found => IsOfFailure(found) ? found with { Kind = LogEventKind.Failed } : found)
            .Select(found => IsOfRemoval(found) ? found with { IsForced = true } : found);
        return log with { Events = events.ToArray() };

        // In a large cluster, a member can hear of the end before the intent. The log of the leaver tells that itself.
        bool IsOfMissedIntent(LogEvent found) => IsListedAsFailed(found) && !log.Members[found.Subject].HasLog
            && failures.Of(found.Subject, found.At - Near, found.At)
                .LastOf(one => one.Author == found.Author && one.Kind == LogEventKind.Failed) is { } failure
            && leaves.Of(found.Subject, failure.At - Spreading, failure.At + Spreading).Count()
                > failures.Of(found.Subject, failure.At - Near, failure.At + Spreading).Count()
            && !signs.Of(found.Subject, failure.At - Near, failure.At).Any()
            && !joins.Of(found.Subject, failure.At, found.At).Any();

        // A member that has just started does not know of the failure, and takes the removal for a plain leave.
        bool IsOfRemoval(LogEvent found) => IsLeave(found) && found.Author != found.Subject
            && failures.Of(found.Subject, found.At - Near, found.At).LastOf(one => one.IsForced) is { } removal
            && starts.Of(found.Author, removal.At - Near, found.At).Any()
            && !joins.Of(found.Subject, removal.At, found.At).Any(join => join.Author == removal.Author)
            && !leaves.Of(found.Subject, found.At - Near, found.At + Near).Any(one => one.Author == one.Subject);

        // Its author has missed the member, which reports no exit, and another lists that as failed in the same moment.
        bool IsOfFailure(LogEvent found) => IsLeave(found)
            && failures.Of(found.Subject, found.At - Spreading, found.At + Spreading).ToList() is [_, ..] others
            && others.TrueForAll(other => other.Kind == LogEventKind.Failed)
            && signs.Of(found.Subject, found.At - ProblemPeriod.Pause, found.At).Any(one => one.Author == found.Author)
            && !signs.Of(found.Subject, found.At - Near, found.At + Near)
                .Concat(leaves.Of(found.Subject, found.At - Near, found.At + Near))
                .Any(one => one.Author == one.Subject);

        bool IsOfLeave(LogEvent found) => found is { Kind: LogEventKind.DeclaredFailed, IsSecondPool: false }
            && !failures.Of(found.Subject, found.At - Near, found.At + Near).Any()
            && leaves.Of(found.Subject, found.At, found.At + Moment).Any(leave => leave.Author == found.Author)
            && leaves.Of(found.Subject, found.At - Near, found.At + Near).Any(leave => leave.Author != found.Author);
    }

    private static bool IsLeave(LogEvent found) =>
        found is { Kind: LogEventKind.Left, IsForced: false, IsSecondPool: false };

    private static bool IsListedAsFailed(LogEvent found) =>
        !found.IsSecondPool && found is { Kind: LogEventKind.Failed } or { Kind: LogEventKind.Left, IsForced: true };
}
