namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A member can end before memberlist has spread its leave. Memberlist then declares it failed, but Serf knows of the
/// intent, and lists it as left. Seen with Consul 1.7.3.
/// </summary>
internal static class LateLeaves
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.1);
    private static readonly TimeSpan Near = TimeSpan.FromMinutes(1);

    /// <summary>Returns the log without those verdicts, unless some member did list the subject as failed.</summary>
    public static ClusterLog WithoutVerdicts(ClusterLog log)
    {
        if (!log.Program.ReportsProbes || !log.Events.Any(IsLeave))
        {
            return log;
        }

        var leaves = new EventIndex(log, found => found.Subject, IsLeave);
        var failures = new EventIndex(log, found => found.Subject, IsListedAsFailed);
        return log with { Events = log.Events.Where(found => !IsOfLeave(found)).ToArray() };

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
