namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A member that has ended cannot take back its verdict. So that verdict tells nothing about the end of the logs if the
/// accused has started again or has heard from others since, or if a member that writes to the end does not share it.
/// </summary>
internal static class StaleVerdicts
{
    private const int MaxListers = 12;
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(15);

    /// <summary>Returns whether only members that are gone list one as failed, and later lines leave a doubt.</summary>
    public static bool IsStale(LogFacts facts, LogOutage outage) =>
        HasRunLater(facts, outage) || HasLostItsWitnesses(facts, outage) || HaveListersRestarted(facts, outage);

    /// <summary>Returns whether only members that are still cut off, or ended so, list another as failed.</summary>
    public static bool IsOfCutOffSide(LogFacts facts, IReadOnlyList<LikelyCause> causes, LogOutage outage)
    {
        return outage is { IsOpen: true, First.IsSecondPool: false } && causes.Any(cause =>
            cause.Kind == FaultKind.Partition && cause.From <= outage.To && !cause.Members.Contains(outage.Member)
            && (cause.Period.Until is null
                ? FindHolders(facts, outage).All(cause.Affected.Contains) : HaveEndedIn(cause)));

        bool HaveEndedIn(LikelyCause cut) => outage.Listers.All(lister => cut.Members.Contains(lister)
            && OwnLines.FindFinalShutdown(facts, lister)?.At <= cut.Period.Until);
    }

    // The verdict of a member behind a cut can come just after the others have taken theirs back.
    private static IEnumerable<int> FindHolders(LogFacts facts, LogOutage outage)
    {
        var holders = facts.About(outage.Member, outage.From, facts.End).LatestFirst()
            .Where(found => !found.IsSecondPool && (found.IsFailure || found.Kind == LogEventKind.Joined))
            .DistinctBy(found => found.Author).Where(found => found.IsFailure).Select(found => found.Author).ToList();
        return holders.Count > 0 ? holders : outage.Listers;
    }

    /// <summary>Says of which members the state at the end is not known for that reason.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, IReadOnlyList<AbsentMember> absent)
    {
        var stale = facts.AllOutages.Where(outage => absent.All(one => one.Member != outage.Member))
            .Where(outage => outage.First.Kind != LogEventKind.Unheard)
            .Where(outage => HasRunLater(facts, outage) || HasLostItsWitnesses(facts, outage));
        foreach (var same in stale.GroupBy(outage => HasRunLater(facts, outage)))
        {
            int[] listers = [.. same.SelectMany(outage => outage.Listers).Distinct().Order()];
            var names = facts.NamesOf([.. same.Select(outage => outage.Member).Distinct().Order()]);
            if (same.Key)
            {
                yield return $"{names} ran after the last line of {facts.NamesOf(listers)}, so the earlier verdict "
                    + "there does not tell what the others believe now.";
                continue;
            }

            var last = listers.Max(lister => facts.Log.Members[lister].Last.GetValueOrDefault());
            yield return $"{facts.NamesOf(listers)} had listed {names} as failed, but wrote nothing after "
                + $"{facts.TimeOf(last)}, so that verdict does not tell the state at the end.";
        }
    }

    /// <summary>Returns an incident as "last seen" if only such verdicts keep it open.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause incident, EndState state)
    {
        // A cause can rest on more than verdicts. Then the state at the end names its member.
        if (incident.Kind != FaultKind.Unknown && state.Absent.Any(one => incident.Members.Contains(one.Member)))
        {
            return incident;
        }

        var open = incident.Outages.Where(outage => outage.IsOpen).ToList();
        return open.Count > 0 && open.TrueForAll(outage => IsStale(facts, outage))
            ? incident with { Period = incident.Period with { LastSeen = incident.To } } : incident;
    }

    /// <summary>Returns whether a failed member shows signs of life after all its witnesses have ended.</summary>
    public static bool HasRunLater(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, Listers.Count: <= MaxListers } || facts.Log.Members[outage.Member].IsRenamed
            || outage.Listers.Max(lister => facts.Log.Members[lister].Last) is not { } last)
        {
            return false;
        }

        // The last lines of all logs can lack the return, and still have the verdict of a member that has ended.
        if (facts.Log.Program.ReportsProbes && facts.Log.Members[outage.Member].First > last
            && !facts.By(outage.Member).Any(found => MayShowCut(facts, found))
            && !LastLines.IsWatched(facts, outage.Member, last))
        {
            return true;
        }

        return facts.By(outage.Member, last, facts.End).Any(found => found.At > last && IsSignOfLife(facts, found))
            && outage.Listers.All(lister => IsGone(facts, lister) || MayRefuseConnections(facts, lister));
    }

    // A new process has none of the verdicts of the old one. The accused has written since.
    private static bool HaveListersRestarted(LogFacts facts, LogOutage outage) => facts.Log.Program.ReportsProbes
        && outage is { IsOpen: true, First.IsSecondPool: false, Listers.Count: <= MaxListers }
        && outage.Listers.All(lister =>
            facts.Next(lister, LogEventKind.Started, outage.To)?.At < facts.Log.Members[outage.Member].Last);

    // To miss a member whose machine still accepts connections is no sign of being cut off.
    private static bool MayShowCut(LogFacts facts, LogEvent line) =>
        (line.Kind == LogEventKind.Suspicion || line.IsFailure)
        && !facts.OutagesOf(line.Subject).Any(outage => outage.IsListening && outage.Contains(line.At));

    // A member that really is down is also missed by those that go on.
    private static bool HasLostItsWitnesses(LogFacts facts, LogOutage outage) => facts.Log.Program.ReportsProbes
        && outage is { IsOpen: true, First.IsSecondPool: false, Listers.Count: <= MaxListers }
        && outage.Listers.Union(outage.Accusers).All(witness => IsLost(facts, witness))
        && facts.OutagesOf(outage.Member).Where(other => other.IsOpen && other.From > outage.From)
            .SelectMany(other => other.Listers).All(lister => EndsEarly(facts, lister))
        && (LastLines.IsWatched(facts, outage.Member, outage.From) || HasOutlivedMinority(facts, outage));

    // It writes on, and is among the half of all members that miss those who have missed it.
    private static bool HasOutlivedMinority(LogFacts facts, LogOutage outage) => outage.Listers.All(lister =>
        facts.Log.Members[outage.Member].Last - facts.Log.Members[lister].Last > MaxSilence
        && DividedViews.LastingOf(facts, lister)
            .Exists(own => own.Listers.Contains(outage.Member) && 2 * own.Listers.Count >= facts.MemberCount));

    private static bool IsLost(LogFacts facts, int witness) => EndsEarly(facts, witness) && (IsGone(facts, witness)
        || facts.OutagesOf(witness).Any(outage => outage is { IsOpen: true, First.IsSecondPool: false }
            && !outage.Listers.All(lister => EndsEarly(facts, lister))));

    private static bool EndsEarly(LogFacts facts, int member) =>
        facts.End - facts.Log.Members[member].Last > MaxSilence;

    // Without probes, a verdict needs the word of a majority.
    private static bool IsSignOfLife(LogFacts facts, LogEvent found) => found.Kind switch
    {
        LogEventKind.Started or LogEventKind.Resumed => true,
        LogEventKind.Joined => found.Subject != found.Author && !found.IsInferred,
        LogEventKind.Failed or LogEventKind.DeclaredFailed => !facts.Log.Program.ReportsProbes,
        _ => false,
    };

    // Without a majority, nobody declares the witnesses failed. Only their replicas show that they have ended.
    private static bool MayRefuseConnections(LogFacts facts, int member) =>
        EndsEarly(facts, member) && LastEvidence.FindRefusing(facts).Contains(member);

    private static bool IsGone(LogFacts facts, int member) => OwnLines.FindFinalShutdown(facts, member) is not null
        || facts.OutagesOf(member).Any(outage => outage is { IsOpen: true, First.Kind: not LogEventKind.Unheard }
            && outage.From > facts.Log.Members[member].Last);
}
