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
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(15);

    /// <summary>Returns words such as " by n1 and n2" if the verdicts are those of one side; otherwise empty.</summary>
    public static string ByWhom(LogFacts facts, IReadOnlyList<LogOutage> outages)
    {
        if (!facts.Log.Program.ReportsProbes || facts.Size > MaxMembers || outages is not [var first, ..])
        {
            return "";
        }

        // Those that have ended before the member failed anew are no witnesses of that.
        var present = outages.Where(outage => outages.Count == 1 || outage.FindEndOfWitnesses(facts.Log) is null);
        int[] listers = [.. present.SelectMany(outage => HoldersOf(facts, outage)).Distinct().Order()];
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

    /// <summary>Notes where only a part of the members stands behind an absence, or behind its start.</summary>
    public static AbsentMember Mark(LogFacts facts, AbsentMember absent) => absent with
    {
        HasOutnumberedListers = HasOutnumberedListers(facts, absent),
        EarlyAccusers = FindEarlyAccusers(facts, absent),
    };

    // After the repair of one of two cuts, only those behind the other still have their verdict.
    private static IEnumerable<int> HoldersOf(LogFacts facts, LogOutage outage)
    {
        var convinced = facts.About(outage.Member, outage.From, facts.End).LatestFirst()
            .Where(found => !found.IsSecondPool && (found.IsFailure || found.Kind == LogEventKind.Joined))
            .DistinctBy(found => found.Author).Where(found => !found.IsFailure).Select(found => found.Author);
        return outage.IsOpen && outage.Listers.Except(convinced).ToList() is [_, ..] holders ? holders : outage.Listers;
    }

    // A verdict reaches every member on the side of its author. So one that ran without it was on another side.
    private static int[] FindEarlyAccusers(LogFacts facts, AbsentMember absent)
    {
        if (!facts.Log.Program.ReportsProbes || facts.Size > MaxMembers
            || Onsets.FindEarlierMiss(facts, absent.Member, absent.Since.At) is not { } missed)
        {
            return [];
        }

        var early = facts.About(absent.Member, missed, absent.Since.At - Ending)
            .Where(found => found is { IsSecondPool: false, Author: >= 0 }).ToList();
        var firsts = early.Where(found => found.IsFailure || found.Kind == LogEventKind.Suspicion)
            .DistinctBy(found => found.Author);

        // Those that begin to miss it much later have reached it until then.
        var side = LogFacts.Split(firsts, FailuresWithinSides.LongAfter).FirstOrDefault([]);
        int[] accusers = [.. side.Select(found => found.Author).Order()];
        var others = facts.Authors.Except(accusers).Except([absent.Member]).Select(other => facts.Log.Members[other]);
        var isDivided = early.FirstOf(found => found.IsFailure) is { } verdict
            && absent.Since.At - verdict.At > Spreading && 2 * accusers.Length <= facts.Sizes.At(missed)
            && others.Any(other => other.First <= missed - Spreading && other.Last >= absent.Since.At);
        return isDivided ? accusers : [];
    }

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

    /// <summary>Says which of the failed members ran after the verdict.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, List<AbsentMember> absent)
    {
        int[] running =
        [
            .. FindOutlived(facts, absent).Select(outage => outage.Member)
                .Where(member => FailedStarts.FindError(facts, member) is null).Order(),
        ];
        if (running.Length > 0)
        {
            yield return $"{facts.NamesOf(running)} still ran after being listed as failed"
                + $"{LastLines.AsOf(facts, running)}.";
        }
    }

    /// <summary>Says that failed members miss their accusers; null if they do not, or a cause tells why.</summary>
    /// <remarks>Without it, a headline from the tails of a partition reads as a list of broken members.</remarks>
    public static string? DescribeMutual(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        // A member that the others refuse misses them too.
        var explained = causes.Where(cause => cause.Period.Until is null)
            .Where(cause => cause.IsRejection || cause.Kind is FaultKind.NameConflict or FaultKind.SendRefused
                or FaultKind.Partition or FaultKind.PartialPartition)
            .SelectMany(cause => cause.Members).ToHashSet();
        var ranUntil = FindOutlived(facts, state.Absent)
            .Where(outage => !explained.Contains(outage.Member) && IsMutual(facts, outage))
            .Where(outage => !PausedMachines.Explains(facts, causes, outage))
            .Max(outage => facts.Log.Members[outage.Member].Last);
        return ranUntil switch
        {
            null => null,
            { } last when facts.End - last > Witnesses.Reconnection + Ending => "Members that ran missed each other "
                + $"until {facts.TimeOf(last)} at least, as in a partition, so one that was listed as failed then can "
                + "be healthy. That need not explain later failures.",
            _ => "Members that ran have missed each other, which points to the network (such as a partition) or to "
                + "overload: a member that is listed as failed can be healthy.",
        };
    }

    private static IEnumerable<LogOutage> FindOutlived(LogFacts facts, IReadOnlyList<AbsentMember> absent) =>
        from one in absent
        where facts.Log.Program.ReportsProbes && one.Kind is Absence.ListedAsFailed or Absence.Removed
        where one.Kind == Absence.Removed || !(facts.Log.Members[one.Member].Last < one.Since.At)
        from outage in LastingOf(facts, one.Member).TakeLast(1)
        where RanOn(facts, outage)
        select outage;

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
