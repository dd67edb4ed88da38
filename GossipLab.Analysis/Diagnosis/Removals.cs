namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds out why a member is no longer listed. Alertmanager and Docker have one message for a member that left and one
/// that failed.
/// </summary>
internal static class Removals
{
    public const string RetirementAdvice =
        "If you have retired it, nothing is left to do. Otherwise find out why it ended, and start it again.";

    private static readonly TimeSpan Waking = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxLeave = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxSuspicion = TimeSpan.FromSeconds(90);

    /// <summary>Returns the further members that a leader has missed in the gossip, and that stay away.</summary>
    /// <remarks>Servers that restart forget a failed member. Only the catalog still has it.</remarks>
    public static List<AbsentMember> FindReaped(LogFacts facts, List<AbsentMember> known) =>
    [
        .. from line in facts.Log.Side.Of(LogEventKind.Reaped).LatestFirst().DistinctBy(found => found.Subject)
           where known.TrueForAll(one => one.Member != line.Subject)
               && !known.Exists(one => one.Member == line.Author && one.Kind == Absence.Unreached)
               && !(facts.Log.Members[line.Subject].Last > line.At) && !facts.Log.IsFiltered
               && !facts.About(line.Subject, line.At, facts.End).Any(found => found.Kind == LogEventKind.Joined)
           select new AbsentMember(line.Subject, Absence.LeftOrRemoved, new(line.At, TimeBasis.Noticed))
           {
               IsOnlyUnlisted = true,
           },
    ];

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

        var latestFirst = facts.About(outage.Member, outage.From, TimeSpan.MaxValue)
            .Where(found => !found.IsSecondPool && found.Author != found.Subject).Reverse()
            .TakeWhile(found => found.Kind != LogEventKind.Joined).ToList();

        // Members that were cut off can list it as failed long after its removal, and then remove it too.
        var isRemoved = latestFirst.TakeWhile(found => found.Kind != LogEventKind.Failed).Any(IsForcedLeave);
        return isRemoved ? FindFirstReport(facts, latestFirst.Last(IsForcedLeave)) : null;
    }

    /// <summary>Returns the first line about the removal that a forced leave reports. Some hear of it late.</summary>
    public static LogEvent FindFirstReport(LogFacts facts, LogEvent leave) => facts
        .About(leave.Subject, TimeSpan.MinValue, leave.At).LatestFirst()
        .Where(found => !found.IsSecondPool && found.Author != found.Subject)
        .TakeWhile(found => found.Kind != LogEventKind.Joined).LastOf(IsForcedLeave) ?? leave;

    /// <summary>Returns a forced leave, or the first of several requests to forget a node whose log is gone.</summary>
    public static LogEvent? FindAny(LogFacts facts, LogOutage outage)
    {
        var requests = facts.Log.ForgetRequests
            .Where(found => found.Subject == outage.Member && found.At > outage.From).ToList();
        var isForgotten = outage.IsOpen && !facts.Log.Members[outage.Member].HasFile
            && 2 * requests.DistinctBy(found => found.Author).Count() > outage.Listers.Count;
        return isForgotten ? requests[0] : FindForced(facts, outage);
    }

    /// <summary>Returns whether a member had left before a forced leave, which is then only a late view.</summary>
    /// <remarks>It tells the others first, and those that list it as failed write "(forced)".</remarks>
    public static bool FollowsOwnLeave(LogFacts facts, LogEvent removal) =>
        HasLeftItself(facts, removal.Subject, removal.At) || facts.By(removal.Subject, removal.At, removal.At + Waking)
            .Any(own => own is { Kind: LogEventKind.Left, IsForced: false } && own.Subject == own.Author);

    /// <summary>Returns whether the log of a member has its leave before a time, and no return since.</summary>
    public static bool HasLeftItself(LogFacts facts, int member, TimeSpan before) =>
        facts.By(member, TimeSpan.MinValue, before).LastOf(found => found.Subject == member
            && found is { Kind: LogEventKind.Left or LogEventKind.Started or LogEventKind.Joined, IsSecondPool: false })
            is { Kind: LogEventKind.Left };

    /// <summary>Adds to the cause of a single member that the member was removed since.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Members: [var member], Period.Until: null }
            || cause.Outages.LastOrDefault(one => one.Member == member && !one.First.IsSecondPool) is not { } outage
            || FindForced(facts, outage) is not { } removal || FollowsOwnLeave(facts, removal))
        {
            return cause;
        }

        var told = facts.Cite(Describe(facts, removal), found => found == removal);
        var amended = cause with { For = [.. cause.For, told] };

        // A leader removes only servers by itself.
        var isRetired = Consistency.IsEnd(cause) && facts.AreAllServersKnown && !facts.AllServers.Contains(member)
            && !facts.About(member, cause.Period.From, removal.At)
                .Any(found => found is { Kind: LogEventKind.Left, IsForced: false });
        return !isRetired ? amended : amended with
        {
            Title = $"{cause.Title} It was removed with force-leave at {facts.TimeOf(removal.At)}.",
            Advice = RetirementAdvice,
        };
    }

    /// <summary>Ends the incident of an id without a log when it was forgotten, unless nodes refuse commands.</summary>
    public static LikelyCause EndWithForget(LogFacts facts, LikelyCause incident, EndState state)
    {
        if (incident is not { Members: [var member], Period.Until: null }
            || facts.OutagesOf(member).LastOrDefault() is not { } outage
            || FindAny(facts, outage) is not { Kind: LogEventKind.Forgotten } request
            || MajorityLosses.MayRefuseSince(facts, state, request.At))
        {
            return incident;
        }

        return incident with
        {
            Title = $"{incident.Title} Its id was removed with CLUSTER FORGET at {facts.TimeOf(request.At)}.",
            Advice = "Check with CLUSTER NODES that no node lists this id, and that each primary has a replica.",
            Period = incident.Period with { Until = request.At },
        };
    }

    /// <summary>Returns a forced leave as a sentence.</summary>
    public static string Describe(LogFacts facts, LogEvent removal)
    {
        var at = facts.TimeOf(removal.At);
        var lacksLeader = facts.Servers.Contains(removal.Subject) && facts.Vacancies.Exists(vacancy =>
            vacancy.From < removal.At - Waking && !(vacancy.Election?.At <= removal.At + Waking));
        var missesLeader = facts.Servers.Contains(removal.Subject) && facts.Servers.Contains(removal.Author)
            && facts.Log.Elections.LastOf(found => found.Author == removal.Author && found.At <= removal.At + Waking)
                is { Kind: LogEventKind.LeaderMissing } miss && removal.At - miss.At <= MaxLeave
            && !facts.Log.Side.Of(LogEventKind.VoterRemoved)
                .Any(change => (change.At - removal.At).Duration() <= MaxSuspicion);
        return lacksLeader || missesLeader
            ? $"The gossip listed it as left at {at}. That takes no vote away unless there is a leader."
            : $"It was removed at {at}, by force-leave or automatically.";
    }

    /// <summary>Returns whether a plain leave can be the removal of a member that had failed or was cut off.</summary>
    /// <remarks>
    /// Serf writes "(forced)" only if the author itself lists the member as failed. So a leave shows an orderly exit
    /// only if the member's own log has it too, or if nobody missed or removed the member at about that time.
    /// </remarks>
    public static bool IsDoubtful(LogFacts facts, LogEvent leave)
    {
        if (leave is not { Kind: LogEventKind.Left, IsForced: false } || leave.Author == leave.Subject
            || !facts.Log.Program.ReportsProbes)
        {
            return false;
        }

        var before = facts.About(leave.Subject, leave.At - MaxSuspicion, leave.At).LatestFirst().TakeWhile(IsOfSameRun);
        var after = facts.About(leave.Subject, leave.At, leave.At + MaxLeave).TakeWhile(IsOfSameRun);
        var near = before.Concat(after).ToList();
        return near.Exists(IsMiss) && !near.Exists(IsOwnExit);

        bool IsOfSameRun(LogEvent found) => found.Kind != LogEventKind.Started
            && !(found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Author == leave.Author);

        bool IsMiss(LogEvent found) => (leave.IsSecondPool || !found.IsSecondPool)
            && (found.Kind == LogEventKind.Suspicion || found.IsFailure || IsForcedLeave(found));

        static bool IsOwnExit(LogEvent found) =>
            found.Author == found.Subject && found.Kind is LogEventKind.Left or LogEventKind.Stopped;
    }

    /// <summary>Returns whether the leaves of a member are a removal by others, and no act of its own.</summary>
    /// <remarks>A member that has missed the failure writes a plain leave when it hears of the removal.</remarks>
    public static bool AreForced(LogFacts facts, List<LogEvent> leaves)
    {
        var forced = leaves.FindAll(found => found.IsForced || LoneVerdicts.IsResultOfVerdict(facts, found));
        var first = forced.Min(found => (TimeSpan?)found.At);
        return leaves.Except(forced).All(found => found.Author != found.Subject && found.At >= first);
    }

    /// <summary>Returns whether the leaves of a member, the latest first, can as well be a removal.</summary>
    /// <remarks>A member that was just away has missed the failure, and its log has no sign of it.</remarks>
    public static bool MayBeForced(LogFacts facts, List<LogEvent> leaves)
    {
        return leaves.TrueForAll(leave => leave.Author != leave.Subject)
            && (IsDoubtful(facts, leaves[^1]) || leaves.TrueForAll(WasAuthorAway) || IsUnshared());

        // A real leave is in the member's own log, and reaches all others.
        bool IsUnshared() => facts.Log.Members[leaves[0].Subject].HasLog && facts.Authors.Count > 2
            && leaves.TrueForAll(leave => leave.Author == leaves[0].Author);

        bool WasAuthorAway(LogEvent leave) => facts.By(leave.Author, leave.At - Waking, leave.At + Waking)
            .Any(found => found.Kind == LogEventKind.Refutation);
    }

    private static bool IsForcedLeave(LogEvent found) => found is { Kind: LogEventKind.Left, IsForced: true };
}
