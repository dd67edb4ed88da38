namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Keeps an invariant for all rules: a claim about the end of the logs needs a witness that is known to run then.
/// Otherwise it is dated to the last line of its witnesses. Every absence and every incident passes here last.
/// </summary>
internal static class Witnesses
{
    private const int MaxComplete = 12; // Of more members that report a failure, not all are kept.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan UsualNodeTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(3);

    /// <summary>Serf tries a failed member 30 s after its last attempt, which takes up to 10 s.</summary>
    public static readonly TimeSpan Reconnection = TimeSpan.FromSeconds(40);

    /// <summary>Returns the absences with the time for which they hold, and with later signs of life.</summary>
    public static List<AbsentMember> Date(LogFacts facts, List<AbsentMember> absent) =>
        absent.ConvertAll(one => RestsOnOthers(facts, one) ? Date(facts, one, absent) : one);

    /// <summary>Returns an incident as "last seen" if nothing but dated absences keeps it going.</summary>
    public static LikelyCause Date(LogFacts facts, LikelyCause incident, EndState state)
    {
        // A return to others does not take back the verdict of a witness whose log has ended before.
        if (incident is { Kind: FaultKind.Unknown, Members: [var only], Period.Until: { } until }
            && state.AsOf(only) is { } last && last >= incident.To && last < until)
        {
            return incident with { Period = incident.Period with { Until = null, LastSeen = last } };
        }

        if (incident.Affected.Count > 0 && !incident.Affected.Any(member => IsOut(incident, member, state)))
        {
            return incident with { Period = incident.Period with { LastSeen = incident.To, IsFlagHeld = false } };
        }

        var times = incident.Affected.Select(one =>
            state.AsOf(one) ?? DateGone(facts, incident, one, state) ?? DateCut(facts, incident, one, state)).ToList();
        if (times.Count == 0 || times.Contains(null))
        {
            return WithSilentSide(facts, incident);
        }

        // A member that is rejected goes on to say so when its witnesses have fallen silent.
        var lastSeen = incident.IsRejection && incident.To > times.Max() ? incident.To : times.Max();
        return incident with { Period = incident.Period with { LastSeen = lastSeen, IsFlagHeld = false } };
    }

    /// <summary>Returns the members whose last word on another is that it fails.</summary>
    public static int[] Of(LogFacts facts, int member) => [.. FindCharges(facts, member).Select(one => one.Author)];

    /// <summary>Returns whether one member has tried to reconnect to another, and has not met it since.</summary>
    /// <remarks>In a tail, that can be all that is left of a verdict.</remarks>
    public static bool StillTries(LogFacts facts, int author, int subject) => !facts.Log.Program.ReconnectsToAll
        && facts.About(subject).LatestFirst().Where(found => !found.IsSecondPool)
            .TakeWhile(found => found.Kind != LogEventKind.Joined)
            .Any(found => found.Kind == LogEventKind.Reconnecting && found.Author == author);

    // Only a member that can still run behind a cut shows that the cut lasts.
    private static bool IsOut(LikelyCause incident, int member, EndState state)
    {
        var absence = state.Absent.FirstOrDefault(one => one.Member == member)?.Kind;
        return incident.Kind switch
        {
            FaultKind.Partition => absence is not (null or Absence.Down or Absence.Left),
            FaultKind.Unknown => absence is not null || incident.IsStated,
            FaultKind.OldAddresses => absence is not (Absence.Down or Absence.Left),

            // Only the replica itself reports these, so nothing shows them once it is gone.
            FaultKind.FailoverBlocked or FaultKind.ReplicationBroken =>
                absence is not (Absence.Down or Absence.Left or Absence.Silent or Absence.ListedAsFailed)
                || state.Absent.Any(one => one.Member == member && one.RanUntil is not null),
            _ => true,
        };
    }

    // A new kind needs a witness unless it is listed here: these state an event, or have a reservation of their own.
    private static bool RestsOnOthers(LogFacts facts, AbsentMember absent) => absent.Kind switch
    {
        Absence.Left or Absence.LeftOrRemoved or Absence.Removed or Absence.LeftEarlier or Absence.GoneFromSecondPool
            or Absence.Replaced or Absence.NotRejoined or Absence.Silent or Absence.Suspected or Absence.Reset => false,
        Absence.Down => OwnLines.FindFinalShutdown(facts, absent.Member) is null
            && !ReportedExits.IsDown(facts, absent.Member) && FailedStarts.FindError(facts, absent.Member) is null
            && facts.By(absent.Member).LastOrDefault() is { IsLoadFailure: false, IsCrash: false },
        _ => true,
    };

    private static AbsentMember Date(LogFacts facts, AbsentMember one, List<AbsentMember> absent)
    {
        var charges = FindCharges(facts, one.Member);
        if (charges.Count == 0)
        {
            return one;
        }

        var own = facts.Log.Members[one.Member].Last;
        var dated = one with { RanUntil = own - charges.Max(found => found.At) > Moment ? own : null };

        if (IsOwnWitness(facts, one, absent) || charges.Count >= MaxComplete
            || charges.Exists(found => Runs(facts, found.Author, absent)) || StillRefuses(facts, one.Member)
            || LastEvidence.IsAmongRefusing(facts, one, absent))
        {
            return dated;
        }

        return dated with { AsOf = charges.Max(found => LastOf(facts, found.Author)) };
    }

    // A removal or a leave is an event. That the failure before it lasts needs a witness.
    private static TimeSpan? DateGone(LogFacts facts, LikelyCause incident, int member, EndState state)
    {
        var kind = state.Absent.FirstOrDefault(one => one.Member == member)?.Kind;
        var hasLeft = kind is Absence.Left or Absence.LeftOrRemoved or Absence.LeftEarlier
            && incident.Kind == FaultKind.Unknown;
        var isOwnWitness = incident.Kind == FaultKind.SendRefused && facts.End - incident.To <= StoppedProcesses.Ending;
        if ((kind != Absence.Removed && !hasLeft) || isOwnWitness)
        {
            return null;
        }

        var removals = facts.About(member).LatestFirst().TakeWhile(found => found.Kind != LogEventKind.Joined)
            .Where(found => found is { Kind: LogEventKind.Left, IsForced: true, Author: >= 0 });
        var witnesses = Of(facts, member).Union(removals.Select(found => found.Author)).ToList();
        List<AbsentMember> absent = [.. state.Absent];
        if (witnesses.Count is 0 or >= MaxComplete || witnesses.Exists(witness => Runs(facts, witness, absent)))
        {
            return null;
        }

        return witnesses.Max(witness => LastOf(facts, witness));
    }

    // A side that is cut off keeps trying the others. Once it is silent, they miss it with or without a cut.
    private static LikelyCause WithSilentSide(LogFacts facts, LikelyCause cut)
    {
        if (cut is not { Kind: FaultKind.Partition, Period.Status: IncidentStatus.Ongoing }
            || !facts.Log.Program.ReportsProbes)
        {
            return cut;
        }

        var last = cut.Members.Max(member => facts.Log.Members[member].Last);
        return facts.End - last > Reconnection + Moment && last >= cut.Period.From
            ? cut with { Period = cut.Period with { LastSeen = last, IsFlagHeld = false } } : cut;
    }

    // That its own side misses a member too does not show that the cut lasts.
    private static TimeSpan? DateCut(LogFacts facts, LikelyCause cut, int member, EndState state)
    {
        if (cut.Kind != FaultKind.Partition || !facts.Log.Program.ReportsProbes)
        {
            return null;
        }

        var witnesses = Of(facts, member);
        var across = witnesses.Except(cut.Members).ToList();
        if (across.Count == 0 || across.Count == witnesses.Length || witnesses.Length >= MaxComplete)
        {
            return null;
        }

        List<AbsentMember> absent = [.. state.Absent];
        var isWitnessed = across.Exists(witness => Runs(facts, witness, absent))
            || absent.Exists(one => one.Member == member && IsOwnWitness(facts, one, absent));
        return isWitnessed ? null : across.Max(witness => LastOf(facts, witness));
    }

    private static List<LogEvent> FindCharges(LogFacts facts, int member) =>
    [
        .. facts.About(member)
            .Concat(facts.Log.Side.Of(LogEventKind.Reaped).Where(found => IsLastWord(facts, found, member)))
            .Where(found => found.Author >= 0 && found.Author != member)
            .Where(found => IsCharge(found) || found is { Kind: LogEventKind.Joined, IsInferred: false })
            .Reverse().DistinctBy(found => (found.Author, found.IsSecondPool)).Where(IsCharge)
            .SelectMany(found => found.Kind == LogEventKind.Unheard ? FindShared(facts, found).Prepend(found) : [found])
            .DistinctBy(found => found.Author).OrderBy(found => found.Author),
    ];

    // Without a majority, no line names the missing nodes. All that have lacked it since then are witnesses.
    private static IEnumerable<LogEvent> FindShared(LogFacts facts, LogEvent charge) =>
        from loss in facts.Within(charge.At, charge.At + MajorityLosses.Together)
        where loss.Kind == LogEventKind.LostMajority && loss.Author != charge.Subject
        where !facts.By(loss.Author, loss.At, facts.End)
            .Any(found => found.Kind is LogEventKind.Available or LogEventKind.Started)
        select charge with { Author = loss.Author };

    private static bool IsLastWord(LogFacts facts, LogEvent removal, int member) => removal.Subject == member
        && !facts.About(member, removal.At, facts.End).Any(found => found.Kind == LogEventKind.Joined);

    // A suspicion alone can end without a line.
    private static bool IsCharge(LogEvent found) =>
        found.IsFailure || found.IsConnectionError || found.Kind is LogEventKind.Reconnecting or LogEventKind.Reaped;

    private static bool Runs(LogFacts facts, int witness, List<AbsentMember> absent)
    {
        var last = LastOf(facts, witness);
        if (absent.Exists(one => one.Member == witness && one.Kind is Absence.Down or Absence.Left))
        {
            return facts.End - last <= Moment;
        }

        return facts.End - last <= MaxAgeOf(facts) || (!IsMissed(facts, witness, absent)
            && facts.Authors.Any(author => Watches(facts, author, last, absent)));
    }

    // A log without an id can be that of a failed node.
    private static bool IsMissed(LogFacts facts, int witness, List<AbsentMember> absent) =>
        absent.Exists(one => one.Member == witness) || facts.OutagesOf(witness).Any(outage => outage.IsOpen)
        || LastLines.MayBeFailed(facts, witness) || LastEvidence.FindRefusing(facts).Contains(witness)
        || EndsBehindCut(facts, witness) || Of(facts, witness).Any(other => StillTries(facts, other, witness));

    // Tails can lack the verdict on a witness. At its end it misses one that runs on, and that nobody else misses.
    private static bool EndsBehindCut(LogFacts facts, int witness) =>
        facts.By(witness).LastOrNull() is { Kind: LogEventKind.Suspicion, IsSecondPool: false } last
        && facts.Log.Members[last.Subject].First > last.At
        && facts.About(last.Subject).All(found => found.Author == witness || found.Kind != LogEventKind.Suspicion);

    // A member that takes part all the time would have missed a witness that has ended.
    private static bool Watches(LogFacts facts, int author, TimeSpan since, List<AbsentMember> absent) =>
        facts.End - LastOf(facts, author) <= MaxAge && facts.Log.Members[author].First <= since
        && absent.TrueForAll(one => one.Member != author || one.Kind == Absence.StillFlagged)
        && facts.Next(author, LogEventKind.Started, since) is null
        && !MajorityLosses.WasUnavailable(facts.By(author), TimeSpan.MaxValue);

    // A member that cannot send, or that is cut off and misses several others, tells of that itself.
    private static bool IsOwnWitness(LogFacts facts, AbsentMember one, List<AbsentMember> absent)
    {
        if (facts.By(one.Member, facts.End - MaxAge, facts.End).Any(found => found.Kind == LogEventKind.SendRefused))
        {
            return true;
        }

        // A client whose key is accepted learns of the servers at once.
        var search = facts.Log.ServerSearches.LastOf(found => found.Author == one.Member);
        if (search is { Kind: LogEventKind.ServerMissing } miss && facts.End - miss.At <= MaxAge
            && facts.About(one.Member, one.Since.At, facts.End).Any(found => found.Kind == LogEventKind.KeyMismatch))
        {
            return true;
        }

        if (one.Kind != Absence.Unreached || !(facts.End - facts.Log.Members[one.Member].Last <= MaxAge))
        {
            return false;
        }

        // It would miss those that are down without a cut too.
        var missed = facts.AllOutages.Where(outage => outage.IsOpen && outage.Listers.Contains(one.Member)).ToList();
        var down = absent.Where(other => other.Kind == Absence.Down).Select(other => other.Member);
        return missed.DistinctBy(outage => outage.Member).Count() > 1
            && missed.ExceptBy(down, outage => outage.Member).Any() && !HearsMajority(facts, one)
            && !MayHaveOutlivedOtherSide(facts, one, absent);
    }

    // A side that has lost only a few can be quiet. One that has lost half of all keeps trying them, and says so.
    private static bool MayHaveOutlivedOtherSide(LogFacts facts, AbsentMember one, List<AbsentMember> absent) =>
        facts.Log.Program.ReportsProbes
        && 2 * absent.Count(other => other.Kind <= Absence.ListedAsFailed) >= facts.Sizes.At(facts.End)
        && Of(facts, one.Member).All(witness => facts.End - LastOf(facts, witness) > Reconnection);

    // Without probes, a verdict needs a majority. Only a takeover gives one to a side that is still cut off.
    private static bool HearsMajority(LogFacts facts, AbsentMember one) => !facts.Log.Program.ReportsProbes
        && !facts.Within(one.Since.At, facts.End).Any(found => found is { Kind: LogEventKind.Promoted, IsForced: true })
        && facts.By(one.Member, one.Since.At + MaxAge, facts.End)
            .Any(found => found.Kind is LogEventKind.Failed or LogEventKind.DeclaredFailed);

    // Whoever is refused at the address of a member is a witness too, also without a verdict.
    private static bool StillRefuses(LogFacts facts, int member) =>
        RaftPort.StillRefuses(facts, member) || LastEvidence.StillRefuses(facts, member);

    private static TimeSpan MaxAgeOf(LogFacts facts) => facts.Log.Program.ReportsProbes ? MaxAge : UsualNodeTimeout;

    private static TimeSpan LastOf(LogFacts facts, int member) => facts.Log.Members[member].Last ?? facts.End;
}
