namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Decides which start the answer states for an incident or an absence, and on what basis. The first suspicion can be
/// too early: a member that is cut off suspects all others, also those that fail only later.
/// </summary>
internal static class Onsets
{
    // Of more members that report a failure, not all are known.
    private const int MaxCounted = 12;

    // Somebody probes a member about once per probe interval.
    private const int ProbesOfPause = 7;

    // A suspicion that others confirm ends with a verdict within this time, up to some hundred members.
    private const int ProbesToVerdict = 10;
    private const int Confirmations = 2;

    // A member that is cut off can accuse another before it is accused itself.
    private static readonly TimeSpan Noticing = TimeSpan.FromSeconds(5);

    // A replica that has lost its primary tries it again within a second.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // The sides of a cut accuse each other more often than this.
    private static readonly TimeSpan MaxPauseOfCut = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan MaxSpreadOfVerdicts = TimeSpan.FromSeconds(15);

    // A member that leaves goes on for some seconds before it writes that it ends.
    private static readonly TimeSpan MaxLeave = TimeSpan.FromSeconds(30);

    /// <summary>Returns the time of the first line that can be about the end or the freeze of a process.</summary>
    public static TimeSpan Of(LogFacts facts, LogOutage outage, bool isFreeze)
    {
        if (!facts.Log.Program.ReportsProbes)
        {
            return isFreeze ? outage.From : RefusingPrimaries.FindOnset(facts, outage) ?? outage.From;
        }

        // A process that writes its last lines still runs.
        var last = facts.Log.Members[outage.Member].Last;
        var from = outage.From;
        var isEnding = last <= from + Noticing && outage.IsOpen;
        var isOnlyEndKnown = LogCoverage.BeginsLate(facts, outage) && outage.ReturnedAt is null;
        if (last > from && (isEnding || isOnlyEndKnown))
        {
            from = last.Value;
        }

        from = FindCredible(facts, outage, from) ?? from;
        if (facts.Log.Members[outage.Member].HasFile && !isFreeze)
        {
            return from;
        }

        // It may have run cut off until a connection shows the state of its process.
        var telling = isFreeze ? LogEventKind.ConnectionSilent : LogEventKind.ConnectionRefused;
        var until = outage.IsOpen ? facts.End : outage.End;
        var shown = facts.About(outage.Member, outage.From - Moment, until).Where(found => found.Kind == telling)
            .Concat(isFreeze ? [] : RaftPort.During(facts, outage)).Min(found => (TimeSpan?)found.At);
        return shown > from + Moment ? shown.Value : from;
    }

    /// <summary>Returns an incident with a start that no line contradicts, and with the basis of that start.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (ReportedExits.FindBasis(facts, cause) is { } reported)
        {
            return cause with { Period = cause.Period with { Basis = reported } };
        }

        var from = StartOf(facts, cause);
        if (PartitionSides.FindProvedStart(facts, cause, from) is { } proved)
        {
            return cause with { Period = cause.Period with { From = proved, Basis = TimeBasis.Open } };
        }

        var basis = cause switch
        {
            { Kind: FaultKind.Unknown, Period.Basis: TimeBasis.Open } => TimeBasis.Open,
            _ when IsStatedAt(facts, cause, from) => TimeBasis.Exact,
            _ when RefusingPrimaries.IsFlaggedLate(facts, cause) => TimeBasis.Missed,
            _ when IsClosedAt(facts, cause, from) || EndsTotalOutage(facts, cause, from) => TimeBasis.Latest,
            _ when MayFollowOtherFault(facts, cause, from) => TimeBasis.Missed,
            _ => BoundOf(facts, cause.Members, from),
        };
        return cause with { Period = cause.Period with { From = from, Basis = basis } };
    }

    /// <summary>Returns since when the member of an outage is down.</summary>
    public static StatedTime OfEnd(LogFacts facts, LogOutage outage, LikelyCause? cause)
    {
        if (OwnLines.FindFinalShutdown(facts, outage.Member) is { } shutdown)
        {
            return OfShutdown(facts, shutdown);
        }

        var isOnlyEnd = cause is { Kind: FaultKind.StoppedProcess or FaultKind.Shutdown, Members.Count: 1 }
            && (cause.Outages.Count == 1 || IsRefusedAt(facts, outage.Member, cause.Period.From));
        if (cause is not null && isOnlyEnd)
        {
            return Amend(facts, cause).Period.Start;
        }

        if (cause is { Kind: FaultKind.StoppedProcess } && !facts.Log.Program.ReportsProbes
            && new LostConnections(facts).FindEndOf(outage) is { } at && at < outage.From
            && IsClosedAt(facts, cause, at))
        {
            return new StatedTime(at, TimeBasis.Latest);
        }

        return Bound(facts, outage.Member, Of(facts, outage, cause?.Kind == FaultKind.FrozenProcess));
    }

    /// <summary>Returns the time of a line about a shutdown or a leave, with its basis.</summary>
    public static StatedTime OfShutdown(LogFacts facts, LogEvent line) =>
        new(line.At, IsOwnEnd(facts, line) ? TimeBasis.Exact : TimeBasis.Noticed);

    /// <summary>Returns since when the member of an outage is missed, whether it runs or not.</summary>
    public static StatedTime OfAbsence(LogFacts facts, LogOutage outage) =>
        Bound(facts, outage.Member, MissedMembers.FindLossBeforeTakeover(facts, outage)?.At
            ?? FindAfterGap(facts, outage) ?? FindCredible(facts, outage, outage.From) ?? outage.From);

    /// <summary>Returns whether a member accuses it that most others do not miss at that time.</summary>
    public static bool HasCredibleWitness(LogFacts facts, LogOutage outage, TimeSpan? until = null) =>
        facts.About(outage.Member, outage.From, until ?? outage.To).Any(found =>
            (found.Kind == LogEventKind.Suspicion || found.IsFailure) && !IsMissedByMost(facts, found));

    /// <summary>Returns when a member was missed well before a time, if logs show that it has not returned.</summary>
    public static TimeSpan? FindEarlierMiss(LogFacts facts, int member, TimeSpan before) => facts.OutagesOf(member)
        .Where(outage => outage is { IsOpen: true, First.IsSecondPool: false })
        .Where(outage => facts.Log.Program.ReportsProbes
            || !(facts.Next(member, LogEventKind.Started, outage.From)?.At < before))
        .Where(outage => !(NewIdentities.FindReturn(facts, outage) < before))
        .Where(outage => !StaleVerdicts.HasRunLater(facts, outage))
        .Where(outage => !facts.Log.Program.ReportsProbes
            || outage.Listers.Any(lister => RunsUntil(facts, lister, before)))
        .Select(outage => FindAfterGap(facts, outage) ?? FindCredible(facts, outage, outage.From))
        .FirstOrDefault(at => at < before - Noticing);

    /// <summary>Returns a time at which the fault of a member had begun, but that is not its start.</summary>
    public static StatedTime Bound(LogFacts facts, int member, TimeSpan at) => new(at, BoundOf(facts, [member], at));

    // One that the others begin to miss only later has run until then, and would have reported a return.
    private static bool RunsUntil(LogFacts facts, int witness, TimeSpan time) =>
        facts.Log.Members[witness].Last >= time - Noticing
        || (facts.OutagesOf(witness).FirstOrDefault(own => own is { IsOpen: true, First.IsSecondPool: false }) is
            { IsListening: true } freeze && freeze.From > time + Noticing);

    // A new verdict in a log that begins after all earlier witnesses have fallen silent can follow an unseen return.
    private static TimeSpan? FindAfterGap(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, FirstFailure: { } verdict } || facts.Log.Members[outage.Member].HasLog)
        {
            return null;
        }

        var lines = facts.About(outage.Member, outage.From, outage.To).Where(found => found.Author >= 0)
            .Where(found => found.IsSecondPool == verdict.IsSecondPool)
            .Where(found => found.Kind == LogEventKind.Suspicion || found.IsFailure).ToList();
        var until = lines.Where(found => found.At <= verdict.At + Noticing)
            .Max(found => facts.Log.Members[found.Author].Last);
        var later = lines.FindAll(found => found.At > verdict.At + Noticing && found.At > until);
        var isAfterGap = later.Exists(found => found.IsFailure)
            && later.TrueForAll(found => facts.Log.Members[found.Author].First > until + Noticing);
        return isAfterGap ? later[0].At : null;
    }

    private static TimeSpan? FindCredible(LogFacts facts, LogOutage outage, TimeSpan from)
    {
        // Those who are cut off together with it still know about it.
        if (outage.IsWithinSide || !facts.Log.Program.ReportsProbes)
        {
            return from;
        }

        var lasting = facts.Log.IsFiltered && outage.IsOpen
            ? FindLastAccusations(facts, outage) : FindLastingSuspicion(facts, outage);
        return facts.About(outage.Member, lasting > from ? lasting : from, outage.To).FirstOf(found =>
            (found.Kind == LogEventKind.Suspicion || found.IsFailure) && !IsMissedByMost(facts, found))?.At;
    }

    // A filter drops the line of a return, so each pause can hide one.
    private static TimeSpan FindLastAccusations(LogFacts facts, LogOutage outage)
    {
        var accusations = facts.About(outage.Member, outage.From, outage.To)
            .Where(found => (found.Kind == LogEventKind.Suspicion || found.IsFailure)
                && found.IsSecondPool == outage.First.IsSecondPool);
        var runs = LogFacts.Split(accusations, Noticing);
        var verdicts = runs.FindAll(run => run.Exists(found => found.IsFailure));

        // After a return, those that had listed it before would report the new failure too.
        if (verdicts is [.., var earlier, var later] && earlier.Exists(found => found.IsFailure
            && facts.Log.Members[found.Author].Last > later[^1].At + Noticing
            && !later.Exists(other => other.Author == found.Author)))
        {
            return earlier[0].At;
        }

        return verdicts.LastOrDefault()?[0].At ?? outage.From;
    }

    // A member that runs can refute without a line. The others then stop to suspect it, and reach no verdict.
    private static TimeSpan FindLastingSuspicion(LogFacts facts, LogOutage outage)
    {
        if (outage.FirstFailure is not { IsSecondPool: false } verdict)
        {
            return outage.From;
        }

        var suspicions = facts.About(outage.Member, outage.From, verdict.At)
            .Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false });
        if (LogFacts.Split(suspicions, ProbesOfPause * facts.ProbeInterval) is not [.., var earlier, var last])
        {
            return outage.From;
        }

        var hasRun = facts.By(outage.Member, outage.From, verdict.At).Any()
            && facts.Log.Members[outage.Member].Last > verdict.At;
        var isUnconfirmed = verdict is { Kind: LogEventKind.DeclaredFailed, Number: < Confirmations };
        var hasExpired = !isUnconfirmed && verdict.At - earlier[^1].At > ProbesToVerdict * facts.ProbeInterval;
        return hasRun || hasExpired ? last[0].At : outage.From;
    }

    private static TimeSpan StartOf(LogFacts facts, LikelyCause cause)
    {
        var from = cause.Period.From;

        // The others can miss a member long before it starts with the wrong setting.
        if (cause.IsRejection)
        {
            return cause.Problems.FirstOf(found => found.Kind is LogEventKind.KeyMismatch or LogEventKind.Unencrypted
                or LogEventKind.SameId or LogEventKind.OtherDatacenter)?.At ?? from;
        }

        // Pings that were lost just before a freeze, as at a restart or across a cut, got no connection.
        if (cause is { Kind: FaultKind.FrozenProcess, Members: [var frozen] }
            && facts.About(frozen, from - Moment, cause.Period.Until ?? facts.End)
                .FirstOf(found => found.Kind == LogEventKind.ConnectionSilent) is { } accepted
            && accepted.At > from + Moment)
        {
            return accepted.At;
        }

        // A node that ends while it is flagged, as behind a cut, is not missed again.
        if (cause is { Kind: FaultKind.StoppedProcess, Problems: [{ Kind: LogEventKind.Started } start] }
            && RefusingPrimaries.FindFirstBeforeRestart(facts, start) is { } refusal && refusal.At < from - Moment)
        {
            return refusal.At;
        }

        var own = cause.Outages.Where(outage => cause.Members.Contains(outage.Member)).ToList();
        if (own.Count == 0 || IsRefusedAt(facts, own[0].Member, from))
        {
            return from;
        }

        if (cause is { Kind: FaultKind.StoppedProcess, Period.Until: { } back }
            && own.TrueForAll(outage => MinorityVerdicts.IsOfLostWitness(facts, outage, back)))
        {
            return back;
        }

        // A loss of the majority that was over before anybody was missed belongs to an earlier fault.
        if (cause is { Kind: FaultKind.Partition, Problems: [{ Kind: LogEventKind.LostMajority } loss, ..] }
            && facts.Next(loss.Author, LogEventKind.Available, loss.At) is { } served
            && served.At < own.Min(outage => outage.From) - Noticing)
        {
            return cause.Problems.FirstOf(found => found.At > served.At + Noticing)?.At ?? from;
        }

        var isCut = cause.Kind == FaultKind.Partition && facts.Log.Program.ReportsProbes;
        return isCut ? StartOfCut(facts, cause, own) : StartOfOutages(facts, cause, own);
    }

    private static TimeSpan StartOfOutages(LogFacts facts, LikelyCause cause, List<LogOutage> own)
    {
        var from = cause.Period.From;

        // A member that has written since an outage had not ended then.
        if (Consistency.IsEnd(cause) && cause.Period.Until is null && own.Exists(outage => outage.IsOpen))
        {
            own.RemoveAll(outage => !outage.IsOpen && facts.Log.Members[outage.Member].Last > outage.From + Moment);
        }

        var onset = cause.Kind switch
        {
            FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.FrozenProcess =>
                own.Min(outage => Of(facts, outage, cause.Kind == FaultKind.FrozenProcess)),
            FaultKind.CrashLoop => own.Select(outage => FindCredible(facts, outage, outage.From))
                .Append(cause.Problems.FirstOf(found => found.Kind == LogEventKind.Started)?.At).Min() ?? from,
            FaultKind.Unknown => own.Min(outage => OfAbsence(facts, outage).At),
            _ => from,
        };
        if (cause.Kind == FaultKind.StoppedProcess && !facts.Log.Program.ReportsProbes && onset < from)
        {
            return onset;
        }

        // The other side of a cut can have missed the member long before its process ended.
        var isOfOtherSide = facts.AllOutages.Any(outage =>
            outage.From == from && outage.Next is { } next && own.Contains(next) && !own.Contains(outage));
        var isLater = (isOfOtherSide || onset > own.Min(outage => outage.From)) && onset > from;

        // Without its log, nothing shows that a member ran until a sign that comes only with its return.
        var isOfReturn = !isOfOtherSide && onset > cause.Period.Until - Moment
            && cause.Members.All(member => !facts.Log.Members[member].HasLog);
        return isLater && !isOfReturn && !(onset > cause.Period.Until) ? onset : from;
    }

    private static TimeSpan StartOfCut(LogFacts facts, LikelyCause cause, List<LogOutage> own)
    {
        // Accusations that ended long before the members failed belong to an earlier fault.
        var from = cause.Period.From;
        var missed = own.Where(outage => outage.IsFailed).DefaultIfEmpty(own[0]).Min(outage => outage.From);
        var earlier = cause.Problems.Where(found => found.At <= missed);
        if (LogFacts.Split(earlier, MaxPauseOfCut) is [_, .., var last] && last[0].At > from)
        {
            from = last[0].At;
        }

        // So do those by or about a member that the larger side has already missed itself.
        if (cause.Problems.FirstOf(found => found.At >= from && !IsOfThirdMember(facts, cause, found)) is { } next
            && own.Exists(outage => next.At <= outage.FirstFailure?.At))
        {
            from = next.At;
        }

        // So do all that come long before the other side first misses one of those that are cut off.
        if ((FindLateLoss(facts, cause, own) ?? FindLateSuspicion(facts, cause, from)) is { } late && late > from)
        {
            from = late;
        }

        // So can a verdict on a member that has no log or is silent, if it comes before all suspicions.
        var first = cause.Problems.FirstOf(found => found.At >= from && !found.IsSecondPool
            && (!found.IsFailure || facts.Log.Members[found.Subject].Last > found.At));
        var isAfterVerdict = cause.Problems.Any(found => found.IsFailure && found.At >= from && found.At < first?.At);
        return isAfterVerdict && first is { } sign ? sign.At : from;
    }

    // One cut takes all members of a side at once, and the verdicts on them spread among the others within seconds.
    private static TimeSpan? FindLateLoss(LogFacts facts, LikelyCause cut, List<LogOutage> own)
    {
        var verdicts = cut.Problems
            .Where(found => found is { IsFailure: true, IsSecondPool: false } && !cut.Members.Contains(found.Author))
            .DistinctBy(found => found.Subject).ToList();
        if (cut.Majority == PartitionSide.Named
            || verdicts.LastOf(found => cut.Members.Contains(found.Subject)) is not { } last
            || last.At - verdicts[0].At < MaxSpreadOfVerdicts
            || (MassFailures.AreMany(verdicts) && LogFacts.Split(verdicts, Noticing).Count == 1))
        {
            return null;
        }

        var outage = own.Find(one => one.Member == last.Subject && one.Contains(last.At));

        // A member that was back by then has its side from the earlier time.
        if (own.GroupBy(one => one.Member).Any(same => same.All(one => !one.IsOpen && one.End < outage?.From)))
        {
            return null;
        }

        var wasWatched = outage?.Listers.Any(lister => facts.Log.Members[lister].First <= verdicts[0].At) == true;
        return wasWatched && outage?.From > verdicts[0].At + Noticing ? outage.From : null;
    }

    // One member can have been missed for a fault of its own, such as a freeze or a restart, before the cut took it and
    // others. It then misses nobody itself until that time.
    private static TimeSpan? FindLateSuspicion(LogFacts facts, LikelyCause cut, TimeSpan from)
    {
        var suspicions = cut.Problems.Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
            .Where(found => found.At >= from).ToList();
        if (suspicions is not [{ Subject: var first }, ..] || cut.Members.Count < 2 || !cut.Members.Contains(first))
        {
            return null;
        }

        var next = suspicions.FirstOf(found => found.Subject != first)?.At;
        return next > from + ProbesOfPause * facts.ProbeInterval ? next : null;
    }

    private static bool IsOfThirdMember(LogFacts facts, LikelyCause cut, LogEvent found) =>
        PartitionSides.HangsAcross(facts, found.Subject, cut.Members, cut.From, cut.To)
        || new[] { found.Author, found.Subject }.Except(cut.Members).SelectMany(facts.OutagesOf).Any(outage =>
            outage is { IsFailed: true, First.IsSecondPool: false } && outage.From <= found.At + Moment
            && found.At <= outage.To + Noticing && outage.Accusers.Except(cut.Members).Count() > 1);

    private static bool IsRefusedAt(LogFacts facts, int member, TimeSpan at) =>
        RaftPort.RefusalsOf(facts, member).Any(found => found.At == at);

    // A restart shows that a process ended, and a lost majority that it ran cut off. Neither shows that this was
    // already so when it was missed.
    private static bool MayFollowOtherFault(LogFacts facts, LikelyCause cause, TimeSpan from)
    {
        if (cause.Kind == FaultKind.Partition)
        {
            var loss = cause.Problems.FirstOf(found => found.Kind == LogEventKind.LostMajority);
            return loss?.At > from + MissedMembers.MaxDelay || FrozenProcesses.HungBeforeCut(facts, cause);
        }

        if (cause is { Kind: FaultKind.StoppedProcess, Members: [var only] }
            && RefusingPrimaries.FindRefusals(facts, only) is [var refusal, ..] && refusal.At > from + Moment)
        {
            return true;
        }

        return cause.Kind is FaultKind.StoppedProcess or FaultKind.MassRestart
            && cause.Downtimes.Any(down => down.Restart > from + Moment)
            && !facts.Within(from - Moment, from + Moment).Any(found =>
                (found.Kind == LogEventKind.PrimaryRefused && CanBeAbout(facts, found, cause))
                || (found.Kind == LogEventKind.ConnectionRefused && cause.Members.Contains(found.Subject)));
    }

    // Only these lines are written in the moment in which something happens.
    private static bool IsStatedAt(LogFacts facts, LikelyCause cause, TimeSpan at)
    {
        var lines = facts.Within(at, at);
        return cause.Kind switch
        {
            FaultKind.StoppedProcess or FaultKind.Shutdown or FaultKind.MassRestart =>
                lines.Any(found => IsOwnEnd(facts, found) && cause.Members.Contains(found.Author)),
            FaultKind.FrozenProcess => cause.Problems.Any(found => found.Kind == LogEventKind.Paused),
            FaultKind.PlannedFailover or FaultKind.StrayTraffic => true,
            _ => false,
        };
    }

    // A connection also ends after a timeout. Then the next attempt is not refused.
    private static bool IsClosedAt(LogFacts facts, LikelyCause cause, TimeSpan at) =>
        cause.Kind is FaultKind.StoppedProcess or FaultKind.MassRestart
        && facts.Within(at, at).Where(found => CanBeAbout(facts, found, cause) && !MayWakeUp(facts, found)).Any(found =>
            found.Kind == LogEventKind.ReplicaLost
            || (found.Kind == LogEventKind.PrimaryLost
                && facts.Next(found.Author, LogEventKind.PrimaryRefused, at)?.At - at <= Moment));

    // A node that has stood still learns only now of a connection that was closed long before.
    private static bool MayWakeUp(LogFacts facts, LogEvent line) => facts.AllOutages.Any(outage => !outage.IsOpen
        && (outage.End - line.At).Duration() <= Moment / 2 && outage.From < line.At - Moment
        && (outage.Member == line.Author || !facts.Log.Members[outage.Member].HasFile));

    private static bool EndsTotalOutage(LogFacts facts, LikelyCause cause, TimeSpan at) =>
        cause.Kind == FaultKind.MassRestart && facts.StartsAfterTotalOutages.Exists(starts => starts[0].At == at);

    private static bool CanBeAbout(LogFacts facts, LogEvent found, LikelyCause cause) =>
        cause.Members.Any(member => ReplicationPeers.CanBeAbout(facts, found, member));

    // A leave is reported only when it has spread. A log that begins late can lack one.
    private static bool IsOwnEnd(LogFacts facts, LogEvent found)
    {
        if (found.Kind != LogEventKind.Stopped || !facts.Log.Program.ReportsProbes)
        {
            // A primary that shuts down can wait for its replicas for seconds before its last line.
            return found.IsCrash || found is { Kind: LogEventKind.Stopped, IsInferred: false };
        }

        var before = facts.By(found.Author, found.At - MaxLeave, found.At);
        var isCovered = facts.Log.Members[found.Author].First < found.At - MaxLeave
            || before.Any(one => one.Kind == LogEventKind.Started);
        return isCovered && OwnLines.BeginOf(facts, found) == found;
    }

    private static TimeBasis BoundOf(LogFacts facts, IReadOnlyList<int> members, TimeSpan at)
    {
        var wasWell = members.Count == 0 ? facts.Authors.Any(WasThere) : members.All(WasThere);
        return wasWell ? TimeBasis.Noticed : TimeBasis.Open;

        // A log that has the start of its process has every failure since.
        bool WasThere(int member) => facts.Log.Members[member].First < at - Noticing
            || facts.About(member, TimeSpan.MinValue, at - Moment)
                .Any(found => found.Kind is LogEventKind.Joined or LogEventKind.Started)
            || (!facts.Log.Members[member].HasFile && !facts.Log.Program.ReportsProbes
                && facts.Within(TimeSpan.MinValue, at).Any(found => found.Kind == LogEventKind.Identified));
    }

    private static bool IsMissedByMost(LogFacts facts, LogEvent accusation)
    {
        var witnesses = facts.OutagesOf(accusation.Author)
            .Where(outage => outage.From <= accusation.At + Noticing && (outage.IsOpen || outage.End >= accusation.At))
            .SelectMany(outage => outage.Accusers.Union(outage.Listers)).Distinct().Count();
        return (witnesses > 1 && 2 * witnesses >= Math.Min(facts.Authors.Count, MaxCounted))
            || IsRemoved(facts, accusation);
    }

    // An excerpt can have only the removal of a member that is cut off, and none of the verdicts before it.
    private static bool IsRemoved(LogFacts facts, LogEvent accusation) => facts
        .About(accusation.Author, TimeSpan.MinValue, accusation.At)
        .LastOf(found => found.Author != accusation.Author && !found.IsSecondPool
            && found.Kind is LogEventKind.Left or LogEventKind.Joined) is { Kind: LogEventKind.Left, IsForced: true };
}
