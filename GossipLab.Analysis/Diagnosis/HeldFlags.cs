namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A flag is not the fault. It is set a timeout after the fault begins, each node clears it by itself, and that of a
/// primary with slots stays for two timeouts. The logs do not tell the timeout, so no sentence here depends on it.
/// </summary>
internal static class HeldFlags
{
    private const string FlaggedReplicaAdvice = "The flag of a replica clears as soon as the others reach it. If it "
        + "stays, check its port of the cluster bus. Do not stop its primary until then: the replica may get no votes.";

    private const int MaxOutages = 20;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // The nodes notice a cut up to half of a usual timeout apart.
    private static readonly TimeSpan Noticing = TimeSpan.FromSeconds(7.5);

    // Two timeouts of 30 minutes, which is far more than any in use.
    private static readonly TimeSpan MaxHeld = TimeSpan.FromHours(1);

    /// <summary>Returns whether a member that counts as down may have woken up without a line.</summary>
    public static bool MayBeAwake(LogFacts facts, LikelyCause cause, int member) =>
        cause is { Kind: FaultKind.StoppedOrHung, Period.Until: null }
        && cause.Outages.Any(outage => outage.Member == member && outage.IsOpen
            && facts.End - outage.From < MaxHeld && MayKeepSlots(facts, outage))
        && !LastEvidence.IsLikelyRefusing(facts, member)
        && !facts.Within(facts.End - Noticing, facts.End).Any(found =>
            found.Kind == LogEventKind.PrimaryUnreachable && ReplicationPeers.Names(facts, found, member));

    /// <summary>Returns whether the logs end before a silent member would have had to report a cut.</summary>
    public static bool MayNotHaveNoticed(LogFacts facts, LikelyCause cause, int member) =>
        cause is { Kind: FaultKind.StoppedOrHung or FaultKind.MassRestart, IsStated: false } && HasFlags(facts)
        && cause.Outages.Any(outage => outage.Member == member && outage.IsOpen && facts.End - outage.From < Noticing);

    /// <summary>Returns whether a primary that is still flagged has been replaced.</summary>
    /// <remarks>A node that has refused commands for a flag serves again only without it, or after that.</remarks>
    public static bool HaveSlotsMoved(LogFacts facts, LogOutage outage) => outage.IsOpen
        && outage.Listers.Any(lister => facts.By(lister, outage.From, facts.End)
            .TakeWhile(found => found.Kind != LogEventKind.Started)
            .SkipWhile(found => found.Kind != LogEventKind.Unavailable)
            .Any(found => found.Kind == LogEventKind.Available));

    /// <summary>Returns the reservation for members that may have woken up.</summary>
    public static string DescribeAwake(LogFacts facts, IReadOnlyList<int> members)
    {
        var role = members.All(member => WasPrimary(facts, member)) ? ": a primary" : ", if it is a primary: one";
        var names = facts.NamesOf(members);
        var who = members.Count == 1 ? names : $"Each of {names}";
        return $"{who} may be back already{role} that wakes up and was not replaced writes no line, and keeps its "
            + "flag for twice cluster-node-timeout. Ask it with PING.";
    }

    /// <summary>Returns how long a member was flagged: a lower bound if some nodes kept the flag for longer.</summary>
    public static string DescribeDuration(LogFacts facts, LogOutage outage)
    {
        var isLonger = HasFlags(facts) && (FindLastClear(facts, outage)?.At - outage.End > Moment
            || outage.Listers.Any(lister => MajorityLosses.ListsAsFailed(
                facts.By(lister, outage.From, facts.End).Where(found => !found.IsFailure || found.At <= outage.To),
                outage.Member)));
        var from = outage.FirstFailure?.At ?? outage.From;
        var end = LogCoverage.FindWatchedEnd(facts, outage);
        var isBound = isLonger || end < outage.End || Onsets.Bound(facts, outage.Member, from).Basis == TimeBasis.Open;
        var late = end < outage.End ? null : FindLateReturn(facts, outage);
        var duration = (late?.At ?? end) - from;
        return (isBound, late) switch
        {
            (true, _) => $"for {LogFacts.AtLeast(duration)}",
            (_, null) => $"for {LogFacts.Duration(duration)}",
            _ => $"for up to {LogFacts.Duration(duration)}",
        };
    }

    /// <summary>Returns the line of an accuser that kept its verdict for longer than another; or null.</summary>
    public static LogEvent? FindLateReturn(LogFacts facts, LogOutage outage)
    {
        var isTold = !HasFlags(facts) || DividedViews.ByWhom(facts, [outage]).Length > 0;
        if (!isTold || FindLastClear(facts, outage) is not { } last)
        {
            return null;
        }

        var hasRunOn = !facts.By(last.Author, outage.From, last.At + Moment).Any(OwnLines.IsStartOrStop);
        return hasRunOn && last.At - outage.End > Moment ? last : null;
    }

    /// <summary>Adds to an incident how its flags differ from the time of its fault.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause, EndState state)
    {
        if (cause.IsHarmless || cause.Outages.Count is 0 or > MaxOutages || !HasFlags(facts))
        {
            return cause;
        }

        var outages = cause.Outages.Where(outage => cause.Members.Contains(outage.Member)).ToList();
        var evidence = cause.For.Concat(DescribeStart(facts, cause)).Concat(DescribeLateEnds(facts, outages));
        var amended = cause with { For = [.. evidence] };
        if (cause.Kind == FaultKind.Unknown && outages is [var only] && IsSpreadOnWaking(facts, only))
        {
            amended = AsOldSuspicion(facts, amended, only);
        }

        if (Recoveries.MayRestOnOldVerdict(facts, cause))
        {
            const string Late = "Only one log has this verdict, so it can also be late news of the failure before.";
            amended = amended with { Title = $"{amended.Title} {Late}" };
        }

        if (cause.Members.Any(member => MayNotHaveNoticed(facts, cause, member)))
        {
            const string Early = "That is not certain if the logs were copied within seconds of their last line: a "
                + "running node can take that long to report a cut or a lost majority.";
            amended = amended with { Title = $"{amended.Title} {Early}" };
        }

        if (cause.Members.Any(member => MayBeAwake(facts, cause, member)))
        {
            const string Doubt = "a hang may be over already: it can keep its flag after that.";
            var word = cause.Members.All(member => WasPrimary(facts, member)) ? "As" : "If";
            var role = cause.Members.Count == 1 ? "it is a primary" : "they are primaries";
            return amended with { Title = $"{amended.Title} {word} {role}, {Doubt}" };
        }

        if (cause.Period.Until is not { } until)
        {
            return amended;
        }

        if (cause.Kind == FaultKind.Unknown)
        {
            // The majority can be back without this member.
            if (outages[^1] is { First.Kind: LogEventKind.Unheard } unheard && !ShowsReturn(facts, unheard, state))
            {
                var served = facts.Next(unheard.Member, LogEventKind.Available, until)?.At;
                var bounded = cause.Period with { Until = served, LastSeen = until, MayEndEarlier = true };
                return amended with { Period = bounded };
            }

            // Without a known fault, the incident is the flag itself.
            until = FindLastClear(facts, outages[^1])?.At ?? until;
        }

        // Whoever clears the flag last can do that long after the member has woken up.
        if (cause.Kind == FaultKind.FrozenProcess && outages is [.., var last]
            && facts.By(last.Member, last.From + Moment, until - Moment).FirstOrNull() is { } own)
        {
            until = own.At;
        }

        var held = outages.FindAll(outage => state.Absent.Any(one => one.Member == outage.Member
            && one.Kind == Absence.StillFlagged && one.Since == Onsets.OfAbsence(facts, outage)));

        // Nodes also wait for seconds before they report that the majority is back.
        var mayEndEarlier = cause.Period.MayEndEarlier || (cause.Kind == FaultKind.FrozenProcess
            && outages.Exists(outage => outage.First.Kind == LogEventKind.Unheard || MayKeepSlots(facts, outage)));
        var period = cause.Period with { Until = until, IsFlagHeld = held.Count > 0, MayEndEarlier = mayEndEarlier };
        var cleared = cause.Members.Except(held.Select(outage => outage.Member));
        if (held.Count > 0 && cause.Advice == ReplicaCauses.ShutdownAdvice)
        {
            amended = amended with { Advice = FlaggedReplicaAdvice };
        }

        return amended with { Period = period, Returned = held.Count > 0 ? [.. cleared] : cause.Returned };
    }

    private static bool HasFlags(LogFacts facts) => !facts.Log.Program.ReportsProbes
        && facts.Log.Events.Any(found => found.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(found));

    // A log that stays silent can be that of a node which the others flag by its id, or of one that starts later.
    private static bool ShowsReturn(LogFacts facts, LogOutage outage, EndState state)
    {
        var next = facts.By(outage.Member, outage.From, facts.End).FirstOrNull();
        return !state.Absent.Any(one => one.Kind == Absence.Silent && one.Member == outage.Member)
            && !(next is null && LastLines.MayBeFailed(facts, outage.Member))
            && !(next is { Kind: LogEventKind.Started } start && start.At > outage.End + Moment);
    }

    private static bool WasPrimary(LogFacts facts, int member) => facts.By(member)
        .LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.ReplicaConnected)
        is { Kind: not LogEventKind.Following };

    // The lines do not name the shard. After a failover of another one, the holders of the flag still refuse commands.
    private static bool MayKeepSlots(LogFacts facts, LogOutage outage)
    {
        var role = facts.By(outage.Member, TimeSpan.MinValue, outage.From)
            .LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted);
        var isReplica = role is { } change ? change.Kind == LogEventKind.Synchronized : SavedAsReplica(facts, outage);
        if (isReplica || !HasFlags(facts)
            || !facts.About(outage.Member, outage.From, outage.To).Any(IsVerdict))
        {
            return false;
        }

        if (HaveSlotsMoved(facts, outage))
        {
            return false;
        }

        var until = outage.IsOpen ? facts.End : outage.End;
        if (facts.Within(outage.From, until).FirstOf(found => found.Kind == LogEventKind.Promoted) is not { } failover)
        {
            return true;
        }

        var lastHeld = outage.IsOpen ? until : until - Moment;
        return outage.Listers.Any(lister => MajorityLosses.WasUnavailable(facts.By(lister), lastHeld))
            && !outage.Listers.SelectMany(lister => facts.By(lister, failover.At, lastHeld))
                .Any(found => found.Kind == LogEventKind.Available);
    }

    // After a rotation, the lines of snapshots can be all that tells the role.
    private static bool SavedAsReplica(LogFacts facts, LogOutage outage) =>
        facts.Log.Saves.LastOf(save => save.Author == outage.Member && save.At <= outage.From) is { Line: >= 0 } last
        && facts.IsOfReplica(last) == true;

    // A node that was down meanwhile clears the flag of its saved state when it starts, however old that is.
    private static LogEvent? FindLastClear(LogFacts facts, LogOutage outage) => facts
        .About(outage.Member, outage.End, facts.End).TakeWhile(found => !found.IsFailure || found.At <= outage.To)
        .TakeWhile(found => found.Kind != LogEventKind.Left)
        .Where(found => found is { Kind: LogEventKind.Joined, IsInferred: false })
        .Where(found => found.IsSecondPool == outage.First.IsSecondPool)
        .DistinctBy(found => found.Author).LastOf(found => outage.Listers.Contains(found.Author)
            && !(facts.Next(found.Author, LogEventKind.Started, outage.End)?.At <= found.At));

    private static bool IsVerdict(LogEvent found) => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed;

    private static IEnumerable<LogEvidence> DescribeStart(LogFacts facts, LikelyCause cause)
    {
        if (cause.Kind != FaultKind.Unknown && facts.Within(cause.Period.From, cause.Period.From)
            .Any(found => found.IsFailure || found.Kind == LogEventKind.LostMajority))
        {
            yield return new LogEvidence(
                "A node is missed only after cluster-node-timeout, so the fault began before this incident.", []);
        }
    }

    private static IEnumerable<LogEvidence> DescribeLateEnds(LogFacts facts, List<LogOutage> outages)
    {
        foreach (var outage in outages.Where(one => !one.IsOpen && one.First.Kind != LogEventKind.Unheard))
        {
            if (FindLastClear(facts, outage) is { } last && last.At - outage.End > Moment
                && !(facts.Next(last.Author, LogEventKind.Started, outage.From)?.At <= last.At))
            {
                yield return facts.Cite($"Each node clears a flag by itself. {facts.NameOf(last.Author)} kept that of "
                    + $"{facts.NameOf(outage.Member)} until {facts.TimeOf(last.At)}.", found => found == last);
            }
        }
    }

    // A node that wakes up counts the reports that had waited in its connections, and tells all of its verdict.
    private static bool IsSpreadOnWaking(LogFacts facts, LogOutage outage) =>
        outage.First is { Kind: LogEventKind.DeclaredFailed, Author: var accuser }
        && facts.OutagesOf(accuser).Any(own => own is { IsFailed: true, IsOpen: false }
            && own.From < outage.From && (own.End - outage.From).Duration() <= ReplicationPeers.Closing)
        && facts.OutagesOf(outage.Member).Any(earlier => earlier.From < outage.From)
        && facts.Log.Members[outage.Member].Last > outage.From;

    private static LikelyCause AsOldSuspicion(LogFacts facts, LikelyCause incident, LogOutage outage) => incident with
    {
        Title = $"{facts.AuthorOf(outage.First)} flagged {facts.NameOf(outage.Member)} in the moment in which it was "
            + "back itself. That seems to be a suspicion from before its own absence, and no new fault.",
        Advice = "Check that the node runs. Its flag then clears by itself, on a primary after twice "
            + "cluster-node-timeout.",
    };
}
