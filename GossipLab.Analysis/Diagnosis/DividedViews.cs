namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// With probes, each member has verdicts of its own. One that only some of them share is stated with their names, and
/// one on a member that writes on is stated with that fact.
/// </summary>
internal static class DividedViews
{
    private const int MaxNamed = 8;
    private const int MaxMembers = 12; // Of more members that report a failure, not all are kept.
    private static readonly TimeSpan Ending = TimeSpan.FromSeconds(3);

    /// <summary>Returns words such as " by n1 and n2" if the verdicts are those of one side; otherwise empty.</summary>
    public static string ByWhom(LogFacts facts, IReadOnlyList<LogOutage> outages)
    {
        if (!facts.Log.Program.ReportsProbes || facts.Size > MaxMembers || outages is not [var first, ..])
        {
            return "";
        }

        int[] listers = [.. outages.SelectMany(outage => outage.Listers).Distinct().Order()];
        var isShared = 2 * listers.Length > facts.Sizes.At(first.From)
            || !facts.Authors.Except(listers).Except([first.Member]).Any();
        var isOfOneSide = outages.Any(outage => RanOn(facts, outage) || AccusedMeanwhile(facts, outage).Any()
            || outage.Listers.All(lister => WasMissed(facts, lister, outage))
            || (outage.IsOpen
                && facts.AllOutages.Any(other => RanOn(facts, other) && other.Listers.IsSupersetOf(outage.Listers))));
        return !isShared && isOfOneSide && listers.Length is > 0 and <= MaxNamed ? $" by {facts.NamesOf(listers)}" : "";
    }

    /// <summary>Returns the same for those that try to reach a failed member which writes on.</summary>
    public static string WhoTries(LogFacts facts, AbsentMember absent)
    {
        var attempts = facts.About(absent.Member, absent.Since.At, facts.End)
            .Where(found => found is { Kind: LogEventKind.Reconnecting, IsSecondPool: false });
        int[] authors = [.. attempts.Select(found => found.Author).Distinct().Order()];
        var hasRun = facts.Log.Members[absent.Member].Last > absent.Since.At - Ending;
        return hasRun && authors.Length is > 0 and <= MaxNamed ? $" by {facts.NamesOf(authors)}" : "";
    }

    /// <summary>Notes whether those that list a member as failed miss more members than they are.</summary>
    public static AbsentMember Mark(LogFacts facts, AbsentMember absent) =>
        absent with { HasOutnumberedListers = HasOutnumberedListers(facts, absent) };

    private static bool HasOutnumberedListers(LogFacts facts, AbsentMember absent)
    {
        var verdicts = LastingOf(facts, absent.Member);
        if (absent is not { Kind: Absence.ListedAsFailed, AsOf: null } || ByWhom(facts, verdicts).Length == 0)
        {
            return false;
        }

        List<int> listers = [.. verdicts.SelectMany(outage => outage.Listers).Distinct()];
        return listers.TrueForAll(lister => CountMissed(lister) > listers.Count);

        // A member that others miss too, or that has no log, does not count.
        int CountMissed(int lister) => facts.AllOutages
            .Where(outage => outage is { IsOpen: true, First.IsSecondPool: false } && outage.Listers.Contains(lister))
            .Where(outage => outage.Listers.IsSubsetOf(listers) && facts.Log.Members[outage.Member].HasFile)
            .DistinctBy(outage => outage.Member).Count();
    }

    /// <summary>Returns the verdicts on a member that last at the end of the logs.</summary>
    public static List<LogOutage> LastingOf(LogFacts facts, int member) =>
        [.. facts.OutagesOf(member).Where(outage => outage is { IsOpen: true, First.IsSecondPool: false })];

    /// <summary>Says which of the failed members ran after the verdict, and whether they miss their accusers.</summary>
    public static IEnumerable<string> Describe(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, List<AbsentMember> absent)
    {
        if (!facts.Log.Program.ReportsProbes)
        {
            yield break;
        }

        var outages = absent.Where(one => one.Kind is Absence.ListedAsFailed or Absence.Removed)
            .Where(one => one.Kind == Absence.Removed || !(facts.Log.Members[one.Member].Last < one.Since.At))
            .SelectMany(one => LastingOf(facts, one.Member).TakeLast(1)).ToList();
        int[] running = [.. outages.Where(outage => RanOn(facts, outage)).Select(outage => outage.Member).Order()];
        if (running.Length == 0)
        {
            yield break;
        }

        var limit = LastLines.AsOf(facts, running);
        yield return $"{facts.NamesOf(running)} still ran after being listed as failed{limit}.";

        // A member that the others refuse misses them too.
        var refused = causes.Where(cause => cause.IsRejection || cause.Kind == FaultKind.NameConflict)
            .Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members);
        if (outages.Exists(outage => running.Except(refused).Contains(outage.Member) && IsMutual(facts, outage)))
        {
            yield return "Members that ran have missed each other, which points to the network (such as a partition) "
                + "or to overload.";
        }
    }

    private static bool RanOn(LogFacts facts, LogOutage outage) =>
        outage.IsOpen && facts.Log.Members[outage.Member].Last > outage.FirstFailure?.At + Ending;

    private static bool IsMutual(LogFacts facts, LogOutage outage) => AccusedMeanwhile(facts, outage)
        .Where(other => !HasOnlyEnded(facts, other, outage.From))
        .Any(other => outage.Listers.Contains(other) || outage.Accusers.Contains(other));

    // Its log ends before anybody misses it.
    private static bool HasOnlyEnded(LogFacts facts, int member, TimeSpan since) => facts.OutagesOf(member)
        .FirstOrDefault(outage => outage.To >= since)?.From > facts.Log.Members[member].Last;

    private static IEnumerable<int> AccusedMeanwhile(LogFacts facts, LogOutage outage) => facts
        .By(outage.Member, outage.From, outage.IsOpen ? facts.End : outage.End - Ending)
        .Where(found => found.Kind == LogEventKind.Suspicion || found.IsFailure).Select(found => found.Subject);

    private static bool WasMissed(LogFacts facts, int lister, LogOutage outage) => facts.OutagesOf(lister)
        .Any(own => own.IsFailed && own.From <= outage.To + Ending && (own.IsOpen || own.End >= outage.To));
}
