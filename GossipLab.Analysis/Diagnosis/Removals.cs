namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds out why a member is no longer listed. Alertmanager and Docker have one message for a member that left and one
/// that failed.
/// </summary>
internal static class Removals
{
    private static readonly TimeSpan Waking = TimeSpan.FromSeconds(2);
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

    /// <summary>Returns whether the leaves of a member are a removal by others, and no act of its own.</summary>
    /// <remarks>A member that has missed the failure writes a plain leave when it hears of the removal.</remarks>
    public static bool AreForced(LogFacts facts, List<LogEvent> leaves)
    {
        var forced = leaves.FindAll(found => found.IsForced || LoneVerdicts.IsResultOfVerdict(facts, found));
        var first = forced.Min(found => (TimeSpan?)found.At);
        return leaves.Except(forced).All(found => found.Author != found.Subject && found.At > first);
    }

    /// <summary>Returns whether only members that were just away report a leave, which can be a removal.</summary>
    public static bool MayBeForced(LogFacts facts, int member)
    {
        var leaves = facts.About(member).Reverse().Where(found => !found.IsSecondPool)
            .TakeWhile(found => found.Kind is not (LogEventKind.Started or LogEventKind.Joined))
            .Where(found => found.Kind is LogEventKind.Left or LogEventKind.Stopped).ToList();
        return leaves.Count > 0 && leaves.TrueForAll(leave => leave.Author != member
            && facts.By(leave.Author, leave.At - Waking, leave.At + Waking).Any(IsRefutation));

        static bool IsRefutation(LogEvent found) => found.Kind == LogEventKind.Refutation;
    }
}
