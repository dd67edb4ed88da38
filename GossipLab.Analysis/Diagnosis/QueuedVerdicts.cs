namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds verdicts that arrive when their senders have already cleared these flags. They have waited for a machine that
/// was down, or in connections that a cut had stalled. Seen with Redis 8.8.0.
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
            where !outage.IsOpen
            let earlier = outages.FindAll(one => one != outage && one.Member == outage.Member
                && one.End > outage.From - Young && one.End <= outage.From)
            where earlier.Count > 0
            let verdicts = EventIndex.Within(events, outage.From, outage.To + Moment)
                .Where(found => found.IsFailure && found.Subject == outage.Member).ToList()
            where verdicts.TrueForAll(found => found.Kind == LogEventKind.Failed)
            where HaveWaitedForStart(outage, earlier, verdicts) || earlier.Exists(IsFromBehindCut)
            from verdict in verdicts
            select verdict;

        // The nodes of that machine get them seconds after their start, about each other.
        bool HaveWaitedForStart(LogOutage outage, List<LogOutage> earlier, List<LogEvent> verdicts) =>
            IsYoung(outage.Member, outage.From) && earlier.Exists(one => one.From < outage.From - Young / 2)
            && verdicts.TrueForAll(found => IsYoung(found.Author, found.At));

        // A node that returns turns old suspicions into verdicts, and takes them back at once.
        bool IsFromBehindCut(LogOutage earlier) => earlier.First.Kind == LogEventKind.DeclaredFailed
            && earlier.End - earlier.From <= 2 * Moment && outages.Exists(away => away.Member == earlier.First.Author
                && !away.IsOpen && (away.End - earlier.From).Duration() <= Young / 3);

        bool IsYoung(int member, TimeSpan at) => EventIndex.Within(events, at - Young, at)
            .Any(found => found.Kind == LogEventKind.Started && found.Author == member);
    }
}
