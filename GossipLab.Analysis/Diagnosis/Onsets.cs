namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Dates the end or the freeze of a process in logs with probes. The first suspicion can be too early for that: a
/// member that is cut off suspects all others, also those that fail only later.
/// </summary>
internal static class Onsets
{
    // Of more members that report a failure, not all are known.
    private const int MaxCounted = 12;

    // A member that is cut off can accuse another before it is accused itself.
    private static readonly TimeSpan Noticing = TimeSpan.FromSeconds(5);

    /// <summary>Returns the time of the first accusation that tells something about the accused.</summary>
    public static TimeSpan Of(LogFacts facts, LogOutage outage)
    {
        if (!facts.Log.Program.ReportsProbes)
        {
            return outage.From;
        }

        // A process that writes its last lines still runs.
        var last = facts.Log.Members[outage.Member].Last;
        var from = outage.From;
        if (last > from && last <= from + Noticing && outage.IsOpen)
        {
            from = last.Value;
        }

        // Those who are cut off together with it still know about it.
        if (outage.IsWithinSide)
        {
            return from;
        }

        var first = facts.About(outage.Member, from, outage.To).FirstOf(found =>
            (found.Kind == LogEventKind.Suspicion || found.IsFailure) && !IsMissedByMost(facts, found));
        return first?.At ?? from;
    }

    /// <summary>Returns the end or the freeze of processes with a start that no line contradicts.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        var own = cause.Outages.Where(outage => cause.Members.Contains(outage.Member)).ToList();
        if (own.Count == 0
            || cause.Kind is not (FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.FrozenProcess))
        {
            return cause;
        }

        var onset = own.Min(outage => Of(facts, outage));
        var isLater = onset > own.Min(outage => outage.From) && onset > cause.Period.From;
        return isLater && !(onset > cause.Period.Until) ? cause with { Period = cause.Period with { From = onset } }
            : cause;
    }

    private static bool IsMissedByMost(LogFacts facts, LogEvent accusation)
    {
        var witnesses = facts.OutagesOf(accusation.Author)
            .Where(outage => outage.From <= accusation.At + Noticing && (outage.IsOpen || outage.End >= accusation.At))
            .SelectMany(outage => outage.Accusers.Union(outage.Listers)).Distinct().Count();
        return witnesses > 1 && 2 * witnesses >= Math.Min(facts.Authors.Count, MaxCounted);
    }
}
