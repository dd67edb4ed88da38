namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A member that has ended cannot take back its verdict. So that verdict tells nothing about the end of the logs if the
/// accused has started again or has heard from others since.
/// </summary>
internal static class StaleVerdicts
{
    private const int MaxListers = 12;

    /// <summary>Returns whether only members that are gone list one as failed whose own log goes on.</summary>
    public static bool IsStale(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, Listers.Count: <= MaxListers } || facts.Log.Members[outage.Member].IsRenamed
            || outage.Listers.Max(lister => facts.Log.Members[lister].Last) is not { } last)
        {
            return false;
        }

        // The last lines of all logs can lack the return, and still have the verdict of a member that has ended.
        if (facts.Log.Program.ReportsProbes && facts.Log.Members[outage.Member].First > last
            && !facts.By(outage.Member).Any(found => found.Kind == LogEventKind.Suspicion || found.IsFailure)
            && !LastLines.IsWatched(facts, outage.Member, last))
        {
            return true;
        }

        return facts.By(outage.Member, last, facts.End).Any(found => found.At > last && IsSignOfLife(facts, found))
            && outage.Listers.All(lister => IsGone(facts, lister));
    }

    /// <summary>Says of which members the state at the end is not known for that reason.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, IReadOnlyList<AbsentMember> absent)
    {
        var stale = facts.AllOutages.Where(outage => absent.All(one => one.Member != outage.Member))
            .Where(outage => IsStale(facts, outage)).ToList();
        if (stale.Count > 0)
        {
            int[] members = [.. stale.Select(outage => outage.Member).Distinct().Order()];
            int[] listers = [.. stale.SelectMany(outage => outage.Listers).Distinct().Order()];
            yield return $"{facts.NamesOf(members)} ran after the last line of {facts.NamesOf(listers)}, so the "
                + "earlier verdict there does not tell what the others believe now.";
        }
    }

    /// <summary>Returns an incident without a cause as "last seen" if only such verdicts keep it open.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause incident)
    {
        var open = incident.Outages.Where(outage => outage.IsOpen).ToList();
        return open.Count > 0 && open.TrueForAll(outage => IsStale(facts, outage))
            ? incident with { Period = incident.Period with { LastSeen = incident.To } } : incident;
    }

    // Without probes, a verdict needs the word of a majority.
    private static bool IsSignOfLife(LogFacts facts, LogEvent found) => found.Kind switch
    {
        LogEventKind.Started => true,
        LogEventKind.Joined => found.Subject != found.Author && !found.IsInferred,
        LogEventKind.Failed or LogEventKind.DeclaredFailed => !facts.Log.Program.ReportsProbes,
        _ => false,
    };

    private static bool IsGone(LogFacts facts, int member) => OwnLines.FindFinalShutdown(facts, member) is not null
        || facts.OutagesOf(member).Any(outage => outage is { IsOpen: true, First.Kind: not LogEventKind.Unheard }
            && outage.From > facts.Log.Members[member].Last);
}
