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

    /// <summary>Says that only one or a few members miss several others; otherwise null.</summary>
    public static string? DescribeSoleAccuser(LogFacts facts, EndState state)
    {
        if (DescribeFewAccusers(facts, state) is { } few)
        {
            return few;
        }

        if (!state.Absent.Any(one => one.Kind == Absence.FailedEarlier)
            || state.Absent.Any(one => one.Kind is not (Absence.FailedEarlier or Absence.Left)))
        {
            return null;
        }

        var attempts = facts.Within(facts.End - ProblemPeriod.Pause, facts.End).Where(found => found.IsReconnect)
            .Concat(facts.Log.RaftTimeouts.Where(found => facts.End - found.At <= ProblemPeriod.Pause)).ToList();
        var isAboutSeveral = attempts.GroupBy(found => found.Kind)
            .Any(same => same.DistinctBy(found => found.Subject).Skip(1).Any());
        return isAboutSeveral && attempts.DistinctBy(found => found.Author).ToList() is [var only]
            ? $"Only {facts.NameOf(only.Author)} reports that, and it misses several: it may itself be cut off." : null;
    }

    /// <summary>Returns whether those that list a member as failed miss more members than they are.</summary>
    public static bool HasOutnumberedListers(LogFacts facts, AbsentMember absent)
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

    // Those who miss a running member, and more members than they are, can be the smaller side of a cut.
    private static string? DescribeFewAccusers(LogFacts facts, EndState state)
    {
        var listed = state.Absent.Where(one => one is { Kind: Absence.ListedAsFailed, AsOf: null })
            .Select(one => one.Member).Order().ToList();
        if (!facts.Log.Program.ReportsProbes || listed.Count > MaxNamed
            || !listed.SelectMany(member => LastingOf(facts, member)).Any(outage => RanOn(facts, outage)))
        {
            return null;
        }

        int[] accusers = [.. listed.SelectMany(member => Witnesses.Of(facts, member)).Distinct().Order()];
        var names = facts.NamesOf(listed);
        return accusers switch
        {
            _ when accusers.Intersect(listed).Any() => null,
            [var only] when listed.Exists(member => LoneVerdicts.FindLoneAccuser(facts, member) == only) =>
                $"Only {facts.NameOf(only)} misses {names}: it may itself be cut off.",
            [_, _, ..] when accusers.Length < listed.Count =>
                $"Only {facts.NamesOf(accusers)} miss {names}: they may themselves be cut off.",
            _ => null,
        };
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
