namespace GossipLab.Analysis.Diagnosis;

/// <summary>What can show that a fault has ended.</summary>
internal enum Recovery
{
    /// <summary>No line does. Only logs that go on for long without a report of the fault show it.</summary>
    Silence,

    /// <summary>Members that it kept out return, or else the logs go on for long without a report.</summary>
    ReturnOrSilence,

    /// <summary>Its members join. Silence shows nothing, because a member can give up or try seldom.</summary>
    Join,

    /// <summary>Its members join at another address. At the old one they come and go while it lasts.</summary>
    NewAddress,
}

/// <summary>
/// Decides whether a fault that is reported again and again lasts. "Still going on" needs a recent report and a
/// member that is still out, and "over" needs a recovery. All else is "last seen": a healthy cluster writes nothing, so
/// logs can end with the last report of a fault that was repaired long before they were read.
/// </summary>
/// <param name="Recovery">What shows the end of the fault.</param>
/// <param name="PastTitle">The title in the past tense, for a fault that the end of the logs does not show.</param>
internal sealed record Recurrence(Recovery Recovery, string PastTitle)
{
    private const int UsualPauses = 3;
    private static readonly TimeSpan MinPause = TimeSpan.FromSeconds(20);

    // A member exchanges its list every 30 s, with one that it draws.
    private static readonly TimeSpan MinSyncPause = TimeSpan.FromMinutes(2);

    // Consul tries to join every 30 s, and waits 10 s for a connection.
    private static readonly TimeSpan MinJoinPause = TimeSpan.FromSeconds(45);

    // Probes that were under way still fail after a repair.
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(10);

    /// <summary>Returns the cause with its period, unless it has one, and with the title that fits it.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="cause">The cause, with the problems that it explains.</param>
    /// <param name="outages">The outages of its members.</param>
    public LikelyCause Apply(LogFacts facts, LikelyCause cause, List<LogOutage> outages)
    {
        var isRecent = facts.End - LastSignOf(facts, cause) <= MaxPauseOf(facts, cause)
            && !HasFailedSinceAnswer(facts, cause, outages) && !HasRestartedSince(facts, cause)
            && !MayHaveJoined(facts, cause) && !RenamedAgents.HasNewNameInItsLog(facts, cause);
        var period = cause.Period == default ? PeriodOf(facts, cause, outages, isRecent) : cause.Period;

        // The present tense has to hold for each member.
        var back = MemberReturns.Of(cause).DistinctBy(outage => outage.Member).Count();
        var isPast = period.Status == IncidentStatus.Over || (period.Status == IncidentStatus.Unknown && !isRecent)
            || (back > 0 && back < cause.Members.Count);
        return cause with { Period = period, Title = isPast ? PastTitle : cause.Title };
    }

    // The lines of a rejection tell of the settings of one process.
    private static bool HasRestartedSince(LogFacts facts, LikelyCause cause) =>
        cause is { IsRejection: true, Members: [var member] }
        && facts.Next(member, LogEventKind.Started, cause.To)?.At > cause.To;

    // A member that answers over TCP is not declared failed.
    private static bool HasFailedSinceAnswer(LogFacts facts, LikelyCause cause, List<LogOutage> outages) =>
        cause is { Kind: FaultKind.BlockedUdp, Members: [var member] } && outages.Exists(outage =>
            outage.IsOpen && outage.Member == member && outage.FirstFailure?.At > LastSignOf(facts, cause));

    // A sender that is known only by its address can be any member that joins after the last report.
    private static bool MayHaveJoined(LogFacts facts, LikelyCause cause) =>
        cause.Members is [var sender] && facts.Log.Members[sender].IsAddress && facts.End - cause.To > Aftermath
        && facts.Within(cause.To, facts.End).Any(found => found.Kind == LogEventKind.Joined);

    private static TimeSpan LastSignOf(LogFacts facts, LikelyCause cause)
    {
        // The others miss a member in the same way after it has ended, so only its own lines show this fault.
        if (cause.Kind == FaultKind.SendRefused)
        {
            var failed = cause.Outages.Where(outage => outage.IsOpen).Select(outage => outage.Member)
                .Intersect(cause.Members).ToHashSet();
            return cause.Problems.LastOf(found => found.Kind == LogEventKind.SendRefused
                || failed.Contains(found.Author))?.At ?? cause.To;
        }

        // Suspicions go on after the end of a member, but only an answer shows that TCP is open.
        if (cause.Kind == FaultKind.BlockedUdp)
        {
            return cause.Problems.LastOf(found => found.Kind == LogEventKind.OnlyTcpAnswered)?.At ?? cause.To;
        }

        if (cause.Kind != FaultKind.SecondPool)
        {
            return cause.To;
        }

        // Servers that have lost each other in the second pool only write their attempts to reconnect.
        var lost = cause.Outages.Where(outage => outage.IsOpen).Select(outage => outage.Member).ToHashSet();
        return facts.Within(cause.To, facts.End)
            .LastOf(found => found is { IsReconnect: true, IsSecondPool: true } && lost.Contains(found.Subject))?.At
            ?? cause.To;
    }

    private static TimeSpan MaxPauseOf(LogFacts facts, LikelyCause cause)
    {
        var usualPause = (cause.To - cause.From) / Math.Max(1, cause.Problems.Count - 1);
        var minPause = cause switch
        {
            { Problems: [.., { IsSync: true }] } => MinSyncPause,
            { Kind: FaultKind.Rejected or FaultKind.NeverJoined or FaultKind.KeyMismatch } => MinJoinPause,

            // Its members are probed every 5 s, and tried every 30 s after they have failed.
            { Kind: FaultKind.SecondPool } => MinJoinPause,

            // Each probe of such a member leaves a line.
            { Kind: FaultKind.BlockedUdp } when usualPause <= facts.ProbeInterval => MinPause / 2,
            _ => MinPause,
        };
        return minPause > UsualPauses * usualPause ? minPause : UsualPauses * usualPause;
    }

    private IncidentPeriod PeriodOf(LogFacts facts, LikelyCause cause, List<LogOutage> outages, bool isRecent)
    {
        var lasting = new IncidentPeriod(cause.From, Until: null);
        var unknown = lasting with { LastSeen = LastSignOf(facts, cause) };
        var isOut = outages.Exists(outage => outage.IsOpen);
        if (!isOut && FindRecovery(facts, cause, outages) is { } end)
        {
            var lastMiss = cause.Members.Max(member => ImpairedObservers.FindLastMiss(cause, member));
            var over = new IncidentPeriod(cause.From, lastMiss > end ? lastMiss : end) { MayEndEarlier = true };

            // A member that joins over its own connections is missed again at once.
            var hasRefuted = cause.Members.Any(one => facts.Next(one, LogEventKind.Refutation, cause.To) is not null);
            return lastMiss is not null && isRecent && cause.To > end && !hasRefuted ? unknown : over;
        }

        if (isOut || Recovery is Recovery.Join or Recovery.NewAddress)
        {
            var hasEnded = cause.Members.Count > 0
                && cause.Members.All(member => OwnLines.FindFinalShutdown(facts, member) is not null);
            return isRecent && !hasEnded ? lasting : unknown;
        }

        // While its member is away, a fault leaves no line although it lasts.
        if (!isRecent && FindAbsenceAfter(facts, cause) is { } away)
        {
            var isShown = !away.IsOpen && facts.End - away.End > MaxPauseOf(facts, cause);
            return isShown ? new IncidentPeriod(cause.From, away.End) { MayEndEarlier = true } : unknown;
        }

        // The accusations that follow refused or lost packets go on after the repair.
        var mayEndEarlier = cause.Kind switch
        {
            FaultKind.SendRefused => cause.Problems[^1].Kind != LogEventKind.SendRefused,
            FaultKind.BlockedUdp => cause.Problems[^1].Kind != LogEventKind.OnlyTcpAnswered,
            _ => false,
        };
        return isRecent ? unknown : new IncidentPeriod(cause.From, cause.To) { MayEndEarlier = mayEndEarlier };
    }

    private static LogOutage? FindAbsenceAfter(LogFacts facts, LikelyCause cause) =>
        cause.Members is not [var member] ? null : facts.OutagesOf(member)
            .Where(outage => outage is { IsFailed: true, First.IsSecondPool: false })
            .Where(outage => (outage.From - cause.To).Duration() <= Aftermath
                || (outage.IsOpen && outage.From < cause.To && facts.Log.Members[member].Last <= cause.To + Aftermath))
            .FirstOrDefault(outage => outage.IsOpen || outage.End > cause.To);

    // Returns the time at which the last member was back; null if one is not.
    private TimeSpan? FindRecovery(LogFacts facts, LikelyCause cause, List<LogOutage> outages)
    {
        // A name that is used twice is listed at one of its addresses all the time.
        if (Recovery == Recovery.Silence || cause.Members.Count == 0 || cause.Kind == FaultKind.NameConflict
            || (Recovery == Recovery.ReturnOrSilence && !outages.Exists(outage => outage.IsFailed)))
        {
            return null;
        }

        var joins = cause.Members.Select(member => FindJoin(facts, cause, member)).ToList();
        var last = joins.Contains(null)
            ? Exclusion.FindCorrection(facts, cause.Members[0], cause.Problems) : joins.Max(join => join?.At);

        // If silence shows the end too, a join long after the last return belongs to another fault.
        var isLate = Recovery == Recovery.ReturnOrSilence
            && last - outages.Select(outage => outage.End).Append(cause.To).Max() > ProblemPeriod.Pause;

        // A member that can still connect to the others joins again and again, and goes on to miss their packets.
        var isUnconfirmed = Recovery == Recovery.ReturnOrSilence
            && cause.Problems[^1] is { Kind: LogEventKind.OnlyTcpAnswered } problem
            && facts.End - problem.At <= Aftermath && facts.End - last <= Aftermath;
        return isLate || isUnconfirmed ? null : last;
    }

    private LogEvent? FindJoin(LogFacts facts, LikelyCause cause, int member)
    {
        // A member that can send again goes on to miss those that have really failed meanwhile.
        var reports = cause.Problems.Where(found => found.Concerns(member))
            .Where(found => cause.Kind != FaultKind.SendRefused || found.Subject == member || !IsOfProbe(found))
            .DefaultIfEmpty(cause.Problems[^1]).ToList();
        var last = reports[^1];
        var stated = reports.LastOf(found => !IsOfProbe(found) && found.Kind != LogEventKind.OnlyTcpAnswered)?.At
            ?? TimeSpan.MinValue;
        var since = stated > last.At - Aftermath ? stated : last.At - Aftermath;
        if (Recovery == Recovery.NewAddress)
        {
            return FindMove(facts, member, since, last.At + Aftermath);
        }

        // The others can have listed it before its last error. A contact checks it again at each join.
        if (cause.Kind == FaultKind.Rejected && FindOwnJoin(facts, member, last.At) is { } success)
        {
            return success;
        }

        // A member that comes and goes is missed again after its join.
        var missed = reports.LastOf(found => found.IsFailure)?.At ?? TimeSpan.MinValue;
        return facts.Within(since, TimeSpan.MaxValue).FirstOf(found => found.Kind == LogEventKind.Joined
            && found.At >= missed && found.IsSecondPool == (cause.Kind == FaultKind.SecondPool)
            && found.Author != found.Subject && found.Concerns(member)
            && !(cause.IsRejection && Exclusion.StaysOutside(facts, member, found))
            && OwnSideReturns.IsBack(facts, member, found.At));
    }

    private static LogEvent? FindOwnJoin(LogFacts facts, int member, TimeSpan lastError)
    {
        var start = facts.By(member).LastOf(found => found.Kind == LogEventKind.Started);
        var isListed = facts.About(member, start?.At ?? TimeSpan.MinValue, lastError)
            .Any(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Author != member
                && !Outsiders.HaveMetEachOther(facts, found));
        return isListed ? facts.Next(member, LogEventKind.JoinSucceeded, lastError) : null;
    }

    // A failure after the last report is that of another fault, perhaps at the right address.
    private static LogEvent? FindMove(LogFacts facts, int member, TimeSpan since, TimeSpan until)
    {
        var lines = facts.About(member)
            .Where(found => found is { IsAnnouncement: true, IsSecondPool: false } && found.Author != member).ToList();
        if (lines.LastOf(found => found.Kind == LogEventKind.Failed && found.At <= until) is not { } failure)
        {
            return null;
        }

        return lines.FirstOf(found => found.Kind == LogEventKind.Joined && found.At >= since && found.At >= failure.At
            && LogAddress.Host(facts.AddressOf(found)) != LogAddress.Host(facts.AddressOf(failure)));
    }

    private static bool IsOfProbe(LogEvent found) =>
        found.IsFailure || found.Kind is LogEventKind.Suspicion or LogEventKind.FailedPing;
}
