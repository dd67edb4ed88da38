namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides whether the end of a log is the end of its process. A member that runs can be quiet too, and those who miss
/// it can be cut off themselves.
/// </summary>
internal static class EndedLogs
{
    private const int ManyMembers = 3;
    private const int MaxProbed = 10;
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxQuiet = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Ending = StoppedProcesses.Ending;

    // An agent of Consul that is cut off tries the others again every 30 s.
    private static readonly TimeSpan MaxQuietInCut = TimeSpan.FromSeconds(45);

    /// <summary>Asks first whether a member runs that is missed for another reason, and has long been silent.</summary>
    public static LikelyCause WithAdvice(LogFacts facts, LikelyCause incident)
    {
        if (incident is not { Kind: FaultKind.Partition or FaultKind.Unknown, Affected: [var member], Outages: [_, ..] }
            || facts.Log.Members[member].Last is not { } last
            || (facts.End - last <= MaxQuietInCut && !IsMissedAfter(last))
            || OwnLines.FindFinalShutdown(facts, member) is not null || ReportedExits.IsDown(facts, member))
        {
            return incident;
        }

        var first = $"The log of {facts.NameOf(member)} ends at {facts.TimeOf(last)}: look whether its process runs.";
        return incident with { Advice = $"{first}\n{incident.Advice}" };

        bool IsMissedAfter(TimeSpan time) => incident.Kind == FaultKind.Unknown && time < incident.Period.From
            && IsListedByMost(facts, incident.Outages[^1]) && Onsets.HasCredibleWitness(facts, incident.Outages[^1]);
    }

    /// <summary>Returns the start of a sentence on how the log of a member ends.</summary>
    public static string DescribeEnd(LogFacts facts, int member) => facts.Log.Members[member] switch
    {
        { Last: { } last } own => $"The log of {own.Name} ends at {facts.TimeOf(last)}",
        { Rejection: not null } own => $"The log of {own.Name} has only an error in its configuration",
        var own => $"The log of {own.Name} is empty",
    };

    /// <summary>Returns whether the log of a member ends before credible witnesses miss it for good.</summary>
    /// <remarks>A log that is older than those of the accusers may be in another time zone.</remarks>
    public static bool ShowsEnd(LogFacts facts, LogOutage outage)
    {
        var member = facts.Log.Members[outage.Member];
        var last = member.Last ?? outage.From;

        // Without probes, a verdict takes a whole timeout. So a member that writes after it has run on.
        var ending = facts.Log.Program.ReportsProbes ? Ending : TimeSpan.Zero;
        var isHearsay = facts.Log.Program.ReportsProbes && (outage.Accusers.Count == 0 || outage.First.IsFailure);

        // A member that runs behind a cut can write nothing for some seconds too.
        var isEmpty = facts.Log.Program.ReportsProbes && member.Last is null && outage.Listers.Any(lister =>
            facts.OutagesOf(lister).Any(other => other.IsOpen && other.From <= outage.From));
        return outage is { IsOpen: true, IsListening: false } && member.HasFile && last <= outage.From + ending
            && !((last > outage.From || isHearsay || isEmpty) && facts.End - last < Ending)
            && !outage.First.IsSecondPool && !MayWaitAlone(facts, outage.Member, last)
            && (outage.IsWithinSide || (IsListedByMost(facts, outage) && !IsListedByMissing(facts, outage)))
            && !facts.By(outage.Member, last - Together, TimeSpan.MaxValue)
                .Any(found => IsOfOwnFault(facts, found, outage.From))
            && !SuspectsItsAccusers(facts, outage) && !HasDoubtfulAccuser(facts, outage)
            && !outage.Listers.All(lister => Witnesses.StillTries(facts, outage.Member, lister))
            && !IsUnmissedByOthers(facts, outage) && !(isHearsay && IsListedByIsolated(facts, outage))
            && !MajorityLosses.WasUnavailable(facts.By(outage.Member), TimeSpan.MaxValue)
            && !LogClocks.AreApart(member, facts.Log.Members[outage.First.Author]);
    }

    // A process that starts behind a cut probes nobody, and writes only at each attempt to join.
    private static bool MayWaitAlone(LogFacts facts, int member, TimeSpan last) => facts.Log.Program.ReportsProbes
        && facts.End - last <= MaxQuietInCut && Reservations.HasStartedAlone(facts, member, TimeSpan.MinValue);

    // Logs that were copied soon after a partition began all end there. And a member that misses those who already
    // miss it runs behind a cut, where a freeze looks like an end.
    private static bool SuspectsItsAccusers(LogFacts facts, LogOutage outage) =>
        facts.By(outage.Member, outage.From - Ending, TimeSpan.MaxValue)
            .Where(found => found.Kind == LogEventKind.Suspicion && outage.Listers.Contains(found.Subject))
            .Any(found => found.At >= outage.From - facts.ProbeInterval || outage.First.IsFailure
                || facts.AllOutages.Any(other => other.Member == found.Subject && other.IsOpen));

    // A member that is cut off lists all others as failed, and these need not write anything.
    private static bool IsListedByMost(LogFacts facts, LogOutage outage)
    {
        if (outage.Listers.Count > ManyMembers || outage.First.Kind == LogEventKind.Unheard)
        {
            return true;
        }

        var witnesses = facts.Authors.Count(other => other != outage.Member
            && facts.Log.Members[other].Last >= outage.From - MaxQuiet && !WasAway(facts, other, outage));

        // A verdict reaches every member of its side, so further empty logs speak against it.
        if (facts.Log.Program.ReportsProbes && !facts.Log.Members[outage.Member].HasLog)
        {
            witnesses += Enumerable.Range(0, facts.MemberCount).Count(other =>
                facts.Log.Members[other] is { HasFile: true, HasLog: false } && !facts.About(other).Any());
        }

        return 2 * outage.Listers.Count > witnesses
            || (2 * outage.Listers.Count == witnesses && !ListRunningMember(facts, outage));
    }

    // If the logs begin after the suspicions, they also lack the verdict of the others on such a member.
    private static bool IsListedByIsolated(LogFacts facts, LogOutage outage)
    {
        if (outage.Listers.Count != 1)
        {
            return false;
        }

        var listed = facts.AllOutages.Where(other => other.IsOpen && other.Listers.Overlaps(outage.Listers));
        return 2 * listed.DistinctBy(other => other.Member).Count() > facts.Size;
    }

    // Those who also list a member that writes on are on one side of a cut.
    private static bool ListRunningMember(LogFacts facts, LogOutage outage) => facts.Log.Program.ReportsProbes
        && facts.AllOutages.Any(other => other is { IsOpen: true, First.IsSecondPool: false }
            && facts.Log.Members[other.Member].Last > other.From + Ending
            && outage.Listers.All(other.Listers.Contains));

    // The word of those that were missed first counts less: by this member itself, or by more members than it is.
    private static bool IsListedByMissing(LogFacts facts, LogOutage outage) => outage.Listers.Count <= ManyMembers
        && outage.Listers.All(lister => facts.AllOutages.Any(other => other.Member == lister
            && (other.IsOpen || (other.IsEndUnreported && other.Listers.Contains(outage.Member)))
            && other.From < outage.FirstFailure?.At && !other.First.IsSecondPool
            && (other.Listers.Contains(outage.Member) || other.Listers.Count > outage.Listers.Count
                || IsOfEarlierSide(facts, outage, other))));

    // Tails can lack most verdicts on a side that is cut off. Its members have run on since they were missed.
    private static bool IsOfEarlierSide(LogFacts facts, LogOutage outage, LogOutage ofLister) =>
        facts.Log.Program.ReportsProbes && 2 * outage.Listers.Count < facts.Authors.Count
        && outage.From - ofLister.From > Together && !outage.Listers.Overlaps(ofLister.Listers);

    // A member that was missed itself, and wrote nothing until after the verdict, could not have agreed.
    private static bool WasAway(LogFacts facts, int member, LogOutage outage)
    {
        var earlier = facts.OutagesOf(member).Where(own => own.IsFailed && own.From < outage.From - Together);
        if (!facts.Log.Program.ReportsProbes)
        {
            return earlier.Any(own => own.IsOpen && own.Listers.Overlaps(outage.Listers))
                && MajorityLosses.WasUnavailable(facts.By(member), outage.From);
        }

        return facts.Log.Members[member].FindSilenceBefore(outage.From) is { } silence
            && silence.To > outage.FirstFailure?.At && earlier.Any(own => own.From > silence.From - Ending);
    }

    // A member that misses one whom nobody else misses has a fault of its own, which is no end.
    private static bool IsOfOwnFault(LogFacts facts, LogEvent found, TimeSpan missedAt) => found.Kind switch
    {
        LogEventKind.Refutation => !facts.Starts.IsStarting(found),
        LogEventKind.Suspicion or LogEventKind.OnlyTcpAnswered =>
            !facts.About(found.Subject, found.At - 3 * Together, found.At + 3 * Together)
                .Any(other => other.Kind == found.Kind && other.Author != found.Author),
        LogEventKind.PossiblyFailing => missedAt - found.At <= Together
            && !facts.About(found.Subject, found.At - 3 * Together, found.At + 3 * Together).Any(one => one.IsFailure),
        _ => false,
    };

    // A single accuser with which the other logs do not agree may itself be cut off.
    private static bool HasDoubtfulAccuser(LogFacts facts, LogOutage outage) =>
        outage is { Accusers.Count: 1, Listers.Count: 1, IsWithinSide: false }
        && Enumerable.Range(0, facts.MemberCount).Where(other => facts.Log.Members[other].HasFile)
            .Except(outage.Listers).Any(other => facts.Log.Members[other].Last > outage.To
                || !facts.About(other).Any(one => one.Kind is LogEventKind.Suspicion or LogEventKind.Stopped));

    // In a small cluster, each member that runs probes all others within seconds, and so misses one that has ended.
    private static bool IsUnmissedByOthers(LogFacts facts, LogOutage outage)
    {
        if (!facts.Log.Program.ReportsProbes || outage.IsWithinSide || facts.Size > MaxProbed
            || !(outage.FirstFailure?.At - outage.From > MaxProbed * facts.ProbeInterval))
        {
            return false;
        }

        var others = facts.Authors.Except(outage.Accusers).Except(outage.Listers)
            .Where(other => other != outage.Member && !facts.OutagesOf(other).Any() && !facts.HasLeft(other));
        return others.Count(other => facts.Log.Members[other].First <= outage.From) >= outage.Accusers.Count;
    }
}
