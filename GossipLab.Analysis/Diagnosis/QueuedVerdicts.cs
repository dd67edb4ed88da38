namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds verdicts that have waited for a machine that was down. Its nodes get them seconds after their start, about
/// each other, when the senders have already cleared these flags. Seen with Redis 8.8.0.
/// </summary>
internal static class QueuedVerdicts
{
    // With the default timeout, no process is missed sooner after its start.
    private static readonly TimeSpan Young = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the lines of such outages.</summary>
    public static IEnumerable<LogEvent> Find(ClusterLog log, List<LogOutage> outages)
    {
        var events = EventIndex.AsArray(log.Events);
        return
            from outage in outages
            where !outage.IsOpen && IsYoung(outage.Member, outage.From)
            where outages.Exists(earlier => earlier.Member == outage.Member && earlier.From < outage.From - Young / 2
                && earlier.End > outage.From - Young && earlier.End <= outage.From)
            let verdicts = EventIndex.Within(events, outage.From, outage.To + Moment)
                .Where(found => found.IsFailure && found.Subject == outage.Member).ToList()
            where verdicts.TrueForAll(found => found.Kind == LogEventKind.Failed && IsYoung(found.Author, found.At))
            from verdict in verdicts
            select verdict;

        bool IsYoung(int member, TimeSpan at) => EventIndex.Within(events, at - Young, at)
            .Any(found => found.Kind == LogEventKind.Started && found.Author == member);
    }
}
