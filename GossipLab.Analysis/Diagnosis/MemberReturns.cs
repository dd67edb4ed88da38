namespace GossipLab.Analysis.Diagnosis;

/// <summary>Decides for each member of an incident whether it lasts. One that is out does not speak for all.</summary>
internal static class MemberReturns
{
    private static readonly TimeSpan MaxFlagAfterRepair = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan MinSecondCut = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns the outages of those members of an incident that had failed, and are back.</summary>
    public static List<LogOutage> Of(LikelyCause cause)
    {
        // One end of a link is not back while the other is missed.
        if (cause is { Kind: FaultKind.SecondPool, Members.Count: 2, Period.Until: null })
        {
            return [];
        }

        var missing = cause.Outages.Where(outage => outage.IsOpen).Select(outage => outage.Member);
        var back = cause.Members.Except(missing).ToHashSet();
        return [.. cause.Outages.Where(outage => back.Contains(outage.Member) && (outage.IsFailed || IsOfEnd(outage)))];

        // An excerpt can lack the verdict on a process that had ended.
        bool IsOfEnd(LogOutage outage) => cause.Downtimes.Count > 0 && outage.ReturnedAt is not null;
    }

    /// <summary>Takes the members that are back out of an incident that seems to last.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        // Verdicts come and go while such a cut lasts.
        if (cause.Kind is FaultKind.PartialPartition or FaultKind.BlockedRaft)
        {
            return cause;
        }

        if (DescribeSecondCut(facts, cause) is { } second)
        {
            int[] returned = [.. Of(cause).Select(outage => outage.Member).Distinct().Order()];
            return cause with
            {
                Title = $"{cause.Title} {second}",
                Returned = cause.Period.Until is null ? returned : [],
            };
        }

        var returns = Of(cause).FindAll(outage => cause.HasManySides
            || !(IsWithinSide(facts, cause, outage) || IsSeenOnlyByItsSide(facts, cause, outage)));
        if (cause is { Kind: FaultKind.Partition, Period.Until: not null })
        {
            return WithEarlierRepair(facts, cause, returns);
        }

        var joins = FindJoinsWithoutVerdict(facts, cause);
        var returnedMembers = returns.Select(outage => outage.Member).Union(joins.Select(join => join.Subject));
        int[] back = [.. returnedMembers.Order()];
        int[] rest = [.. cause.Members.Except(back)];
        var isPartition = cause.Kind == FaultKind.Partition;
        if (cause.Period.Until is not null || back.Length == 0 || (rest.Length == 0 && !isPartition))
        {
            return cause;
        }

        var at = returns.Select(outage => outage.End).Concat(joins.Select(join => join.At)).Max();
        var title = DescribeReturn(facts, cause, back, at);
        if (!isPartition)
        {
            return cause with { Title = $"{title}.", Returned = back };
        }

        if (back.Any(member => ImpairedObservers.FindLastMiss(cause, member) > at - Moment))
        {
            return cause;
        }

        // Only a member that runs on after the return of the others shows that a part of the cut has remained.
        var isShown = Array.Exists(rest, member => facts.Log.Members[member].Last > at + Moment);
        var last = FindLastSign(facts, cause, at);
        var flag = facts.End - at <= MaxFlagAfterRepair && !facts.Log.Program.ReportsProbes
            && Array.Exists(rest, member => ReplicaCauses.IsPrimary(facts, member))
            ? " Or only its flag is left: that of a primary stays for up to twice cluster-node-timeout." : "";
        return cause with
        {
            Title = $"{title}, so the network may be repaired, and what is still missing may have another cause.{flag}",
            Returned = back,
            Period = isShown ? cause.Period : cause.Period with { LastSeen = last },
        };
    }

    // Tails can lack the verdict on a member, and still show that the other side lists it again.
    private static List<LogEvent> FindJoinsWithoutVerdict(LogFacts facts, LikelyCause cut) =>
    [
        .. from member in cut.Members
           where cut.Kind == FaultKind.Partition && !cut.HasManySides
           let outages = facts.OutagesOf(member).Where(outage => outage.To >= cut.From).ToList()
           where outages.Count > 0 && !outages.Exists(outage => outage.IsFailed)
           from meeting in facts.About(member, outages[^1].To, facts.End)
               .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false, IsInferred: false })
               .Where(found => outages.Exists(outage => outage.Accusers.Contains(found.Author)))
               .Where(found => !cut.Members.Contains(found.Author)).Take(1)
           select meeting,
    ];

    // The flag of a primary outlasts a repair by up to twice the timeout. So two cuts can share one outage.
    private static string? DescribeSecondCut(LogFacts facts, LikelyCause cut) => (
        from outage in cut.Outages
        where cut.Kind == FaultKind.Partition && !facts.Log.Program.ReportsProbes && cut.Members.Contains(outage.Member)
        let states = facts.By(outage.Member, outage.From, outage.IsOpen ? facts.End : outage.End - MinSecondCut)
            .Where(found => found.Kind is LogEventKind.Available or LogEventKind.LostMajority or LogEventKind.Started)
        from pair in states.Zip(states.Skip(1))
        where pair is { First.Kind: LogEventKind.Available, Second.Kind: LogEventKind.LostMajority }
            && pair.Second.At - pair.First.At > MinSecondCut && !states.Any(OwnLines.IsStartOrStop)
        select $"{facts.NameOf(outage.Member)} had the majority again at {facts.TimeOf(pair.First.At)}, and lost it "
            + $"once more at {facts.TimeOf(pair.Second.At)}: the first cut was repaired, and another fault followed.")
        .LastOrDefault();

    // A member that ends during a cut returns only with its next start, which can be long after the repair.
    private static LikelyCause WithEarlierRepair(LogFacts facts, LikelyCause cut, List<LogOutage> returns)
    {
        var starts = returns.ToLookup(outage => facts.Next(outage.Member, LogEventKind.Started, outage.From)
            is { } start && start.At <= outage.End && start.At >= cut.Period.Until - Recoveries.Spreading);
        var at = starts[false].Max(outage => (TimeSpan?)outage.End);
        if (!starts[true].Any() || at is not { } back || cut.Period.Until - back <= 2 * Recoveries.Spreading)
        {
            return cut;
        }

        int[] early = [.. starts[false].Select(outage => outage.Member).Distinct().Order()];
        return cut with { Title = $"{DescribeReturn(facts, cut, early, back)}, so the cut may have ended then." };
    }

    private static string DescribeReturn(LogFacts facts, LikelyCause cause, int[] back, TimeSpan at)
    {
        var were = back.Length == 1 ? "was" : "were";
        return $"{cause.Title} {facts.NamesOf(back)} {were} reached again by {facts.TimeOf(at)}";
    }

    // A member that restarts behind a cut returns only to its own side.
    private static bool IsWithinSide(LogFacts facts, LikelyCause cause, LogOutage back) =>
        cause.Kind == FaultKind.Partition && back.Listers.All(cause.Members.Contains)
        && facts.OutagesOf(back.Member).Any(outage => outage.IsOpen && outage.From < back.From);

    // A member that wakes up behind a cut is found again by its own side. No join crosses the cut then.
    private static bool IsSeenOnlyByItsSide(LogFacts facts, LikelyCause cause, LogOutage back)
    {
        if (cause is not { Kind: FaultKind.Partition, Period.Until: null })
        {
            return false;
        }

        var joins = facts.Within(back.End - Moment, facts.End)
            .Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false, IsInferred: false }).ToList();
        return joins.Exists(join => join.Subject == back.Member && join.Author != back.Member)
            && joins.TrueForAll(join => cause.Members.Contains(join.Author) == cause.Members.Contains(join.Subject));
    }

    // Without probes, nothing is repeated while a cut lasts. Later verdicts can be passed on after a repair.
    private static TimeSpan FindLastSign(LogFacts facts, LikelyCause cut, TimeSpan back)
    {
        var last = facts.Log.Program.ReportsProbes ? cut.To : cut.Outages.Max(outage => outage.From);
        return last < back ? last : back;
    }
}
