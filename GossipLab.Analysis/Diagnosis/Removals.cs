namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds out why a member is no longer listed. Alertmanager and Docker have one message for a member that left and one
/// that failed.
/// </summary>
internal static class Removals
{
    private static readonly TimeSpan MaxLeave = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxSuspicion = TimeSpan.FromSeconds(90);

    /// <summary>Makes a removal a leave after an end on purpose, and a failure after a suspicion.</summary>
    public static ClusterLog Classify(ClusterLog log)
    {
        if (!log.Events.Any(found => found.Kind == LogEventKind.Removed))
        {
            return log;
        }

        var stopped = new TimeSpan?[log.Members.Count];
        var suspected = new TimeSpan?[log.Members.Count];
        LogEvent[] events = [.. log.Events];
        foreach (ref var found in events.AsSpan())
        {
            switch (found.Kind)
            {
                case LogEventKind.Stopped:
                    stopped[found.Subject] = found.At;
                    break;
                case LogEventKind.Suspicion or LogEventKind.DeclaredFailed:
                    suspected[found.Subject] = found.At;
                    break;
                case LogEventKind.Removed when found.At - stopped[found.Subject] <= MaxLeave:
                    found = found with { Kind = LogEventKind.Left };
                    break;
                case LogEventKind.Removed when found.At - suspected[found.Subject] <= MaxSuspicion:
                    found = found with { Kind = LogEventKind.Failed };
                    break;
            }
        }

        return log with { Events = events };
    }

    /// <summary>Returns the first line of a forced leave after which nobody lists the member; null for none.</summary>
    public static LogEvent? FindForced(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, First.IsSecondPool: false } || !facts.HasLeft(outage.Member))
        {
            return null;
        }

        return facts.About(outage.Member, outage.From, TimeSpan.MaxValue)
            .Where(found => !found.IsSecondPool && found.Author != found.Subject).Reverse()
            .TakeWhile(found => found.Kind is not (LogEventKind.Failed or LogEventKind.Joined))
            .LastOf(found => found is { Kind: LogEventKind.Left, IsForced: true });
    }
}
