namespace GossipLab.Analysis.Diagnosis;

/// <summary>Says where an incident can be shorter than it seems, be several, or have another cause.</summary>
internal static class Reservations
{
    private const string MayRemain = "That ended only because it took over: the cause can remain.";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // It is chance when a member is first probed after its end.
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(5);

    /// <summary>Returns a cause with the reservations that its lines call for.</summary>
    public static LikelyCause Add(LogFacts facts, LikelyCause cause)
    {
        var texts = facts.Log.Program.ReportsProbes ? Of(facts, cause) : OfClosedConnections(facts, cause);
        return cause with { Against = [.. cause.Against, .. texts.Select(text => new LogEvidence(text, []))] };
    }

    // A firewall had rejected the replica of a primary that then froze, and whose memory had the last writes.
    private static IEnumerable<string> OfClosedConnections(LogFacts facts, LikelyCause cause)
    {
        if (cause is { Kind: FaultKind.StoppedProcess, IsStated: true, Against: [], Affected: [_, ..] affected }
            && affected.All(member => HasEndedUnreported(facts, member, cause.Period.From)))
        {
            yield return "Only closed or refused connections show that. If a firewall or CLIENT KILL caused them, the "
                + "process may only hang: look whether it still exists.";
        }
    }

    private static bool HasEndedUnreported(LogFacts facts, int member, TimeSpan end) =>
        !ReportedExits.IsDown(facts, member) && facts.Log.Members[member].Last < end
        && !facts.By(member).LastOrDefault().IsCrash;

    /// <summary>Returns a conflict of node ids as "last seen" if only the failure of a member has ended it.</summary>
    public static LikelyCause WithKeptId(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.Rejected, Members: [var member], Period.Until: { } until })
        {
            return cause;
        }

        var conflict = cause.Problems.LastOf(found => found.Kind == LogEventKind.SameId && found.Author != member
            && facts.OutagesOf(found.Author).Any(outage => outage.IsOpen && outage.From <= until));
        if (conflict is not { } last)
        {
            return WithAdmittedClone(facts, cause, member);
        }

        if (facts.Next(member, LogEventKind.Started, last.At + Moment) is not null)
        {
            return cause;
        }

        return cause with
        {
            Title = $"{cause.Title} It joined only after {facts.NameOf(last.Author)} had failed, and no known line "
                + "shows a new id.",
            Period = cause.Period with { Until = null, LastSeen = last.At },
        };
    }

    // The servers can admit a clone in spite of its id. An id changes only with a restart.
    private static LikelyCause WithAdmittedClone(LogFacts facts, LikelyCause cause, int member)
    {
        var conflicts = cause.Problems
            .Where(found => found is { Kind: LogEventKind.SameId, Number: not SharedIds.ListedTwice }).ToList();
        var holders = conflicts.SelectMany(found => new[] { found.Author, found.Subject }).Distinct().ToList();
        var isKept = holders.Count > 1 && facts.Log.Members[member].HasLog && holders.TrueForAll(RunsOn);
        return !isKept ? cause : cause with
        {
            Title = $"{cause.Title} It has joined since, but no known line shows a new id. The two can replace each "
                + "other in the catalog, and servers in Raft.",
            Period = cause.Period with { Until = null, LastSeen = conflicts[^1].At },
        };

        bool RunsOn(int holder) => !(facts.Log.Members[holder].Last < conflicts[0].At)
            && !facts.About(holder, conflicts[0].At, facts.End).Any(found => found.Kind == LogEventKind.Left)
            && !facts.By(holder, conflicts[0].At + Moment, facts.End).Any(OwnLines.IsStartOrStop)
            && !facts.OutagesOf(holder).Any(outage => outage is { IsFailed: true, IsOpen: true });
    }

    /// <summary>Says of a broken replication that it has ended without a repair, if its replica took over.</summary>
    public static LikelyCause WithKeptSetting(LogFacts facts, LikelyCause cause) =>
        cause is { Kind: FaultKind.ReplicationBroken, Members: [var member], Period.Until: { } until }
        && facts.By(member, until, until).Any(found => found.Kind == LogEventKind.Promoted)
        && facts.Next(member, LogEventKind.Synchronized, until) is null
            ? cause with
            {
                Title = $"{cause.Title} {MayRemain}",
                Advice = AdviceSteps.Under($"Before {facts.NameOf(member)} becomes a replica again:", cause.Advice),
            }
            : cause;

    /// <summary>Returns an incident whose advice orders no repair that may have been done.</summary>
    public static LikelyCause WithConditionalAdvice(LikelyCause incident)
    {
        var isRepair = incident.Kind is FaultKind.BlockedUdp or FaultKind.BlockedTcp or FaultKind.BlockedRaft
            or FaultKind.SecondPool or FaultKind.ReplicationBroken or FaultKind.DiskWriteFailed
            or FaultKind.TlsMismatch or FaultKind.PartialPartition or FaultKind.AccessDenied;
        var isExclusion = incident.IsRejection || incident.Kind == FaultKind.WrongAddress;
        return incident.Period.Status switch
        {
            IncidentStatus.Over when incident.Title.EndsWith(MayRemain, StringComparison.Ordinal) => incident,
            IncidentStatus.Over when isRepair || isExclusion =>
                incident with { Advice = AdviceSteps.Under("If it recurs:", incident.Advice) },
            IncidentStatus.Unknown when isRepair =>
                incident with { Advice = AdviceSteps.Under("If it lasts:", incident.Advice) },
            _ => incident,
        };
    }

    /// <summary>Returns the reservations that concern several incidents.</summary>
    public static IEnumerable<string> FindNotes(LogFacts facts, List<LikelyCause> causes)
    {
        var faults = causes.FindAll(cause => !cause.IsHarmless && facts.Log.Program.ReportsProbes);
        var cuts = faults.Where(cause => cause is { Kind: FaultKind.Partition, Period.Until: null });
        if (cuts.SelectMany(cut => cut.Affected.Where(member => HasStartedAlone(facts, member, cut.From))).Distinct()
            .ToList() is [_, ..] alone)
        {
            yield return $"{facts.NamesOf(alone)} started during the cut, and found no other member. Such a process "
                + "can stay out for good, also if the network is repaired by now: tell it to join, or restart it.";
        }

        if (faults.Exists(cause => cause.Period.Status == IncidentStatus.Ongoing && !IsOfProcess(cause)
            && cause.Kind != FaultKind.DiskWriteFailed))
        {
            yield return "A repair leaves no line until a member returns, which can take 30 s or longer. So a fault "
                + "that is \"still going on\" may be repaired by now, or its member may have ended.";
        }

        if (faults.Exists(cause => !IsOfProcess(cause) && faults.Exists(other => Overlap(other, cause))))
        {
            yield return "Incidents overlap in time. One can then be a result of another, or hide a further one: "
                + "check the quoted lines before you act.";
        }
    }

    /// <summary>Says which members of different incidents were lost together; empty if none were.</summary>
    /// <remarks>Members that end together get an incident each if they return at different times.</remarks>
    public static IEnumerable<string> DescribeCommonStart(LogFacts facts, IEnumerable<LikelyCause> causes)
    {
        var ends = causes.Where(cause => cause.Kind is FaultKind.StoppedProcess or FaultKind.MassRestart)
            .Where(cause => cause.Period.Basis != TimeBasis.Open && cause.Outages.Any(outage => outage.IsFailed))
            .Where(cause => facts.Log.Program.ReportsProbes || cause.Period.Basis == TimeBasis.Latest)
            .Where(cause => !WasMissedEarlier(cause)).ToList();
        var margin = facts.Log.Program.ReportsProbes ? Together : Moment;
        var same = ends.Select(first => ends.FindAll(other => other.Period.From >= first.Period.From
                && other.Period.From - first.Period.From <= margin))
            .Where(group => group.Count > 1).MaxBy(group => group[0].Period.From);
        if (same is null)
        {
            yield break;
        }

        var names = facts.NamesOf([.. same.SelectMany(cause => cause.Members).Distinct().Order()]);
        var when = facts.Between(same.Min(cause => cause.Period.From), same.Max(cause => cause.Period.From));
        yield return $"The incidents of {names} begin together, {when}. {MassRestarts.Common}";
    }

    // The end of a cut shows at once all that have stopped behind it.
    private static bool WasMissedEarlier(LikelyCause cause) =>
        cause.Outages.Any(outage => outage.From < cause.Period.From - 2 * Together);

    private static bool IsOfProcess(LikelyCause cause) => cause.Kind is FaultKind.StoppedProcess or FaultKind.Shutdown
        or FaultKind.StoppedOrHung or FaultKind.MassRestart or FaultKind.CrashLoop or FaultKind.FrozenProcess
        or FaultKind.DemotedServer;

    private static bool Overlap(LikelyCause other, LikelyCause cause) => !ReferenceEquals(other, cause)
        && !(other.Period.Until < cause.Period.From) && !(cause.Period.Until < other.Period.From);

    private static IEnumerable<string> Of(LogFacts facts, LikelyCause cause)
    {
        var accused = cause.Outages.Where(outage => outage.IsOpen).Select(outage => outage.Member);
        int[] others = [.. accused.Except(cause.Members).Order()];
        if (others.Length > 0 && facts.Authors.All(cause.Members.Contains))
        {
            yield return $"The failure of {facts.NamesOf(others)} can be a result of this fault, or real. Only the "
                + "log of another member can tell.";
        }

        if (cause is { IsRejection: true, Problems: [var first, ..] }
            && (first.IsFailure || first.Kind is LogEventKind.Suspicion or LogEventKind.FailedPing))
        {
            yield return "It was missed before the first such line. That can be the end of an earlier process.";
        }

        if (FindLastAccepted(facts, cause) is { } at)
        {
            yield return $"At {facts.TimeOf(at)} its machine still accepted a connection, which got no answer. So it "
                + "may have been frozen first, and have ended later.";
        }

        if (cause.Kind == FaultKind.PacketLoss)
        {
            yield return "The rate is a rough estimate. The real one can be half or twice as high.";
        }
    }

    private static TimeSpan? FindLastAccepted(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.StoppedProcess, Members: [var member] })
        {
            return null;
        }

        // A later line is about the new process.
        var until = cause.Period.Until < cause.To ? cause.Period.Until.Value : cause.To;
        return facts.About(member, cause.Period.From - Moment, until)
            .LastOf(found => found.Kind == LogEventKind.ConnectionSilent)?.At;
    }

    /// <summary>Returns whether a member has started since a time, and has met nobody.</summary>
    public static bool HasStartedAlone(LogFacts facts, int member, TimeSpan from) =>
        facts.By(member, from, facts.End).LastOf(OwnLines.IsStartOrStop) is { Kind: LogEventKind.Started } start
        && !facts.By(member, start.At - Moment, facts.End)
            .Any(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Subject != member);
}
