namespace GossipLab.Analysis.Diagnosis;

/// <summary>What an outage tells about its member.</summary>
public enum OutageBarKind
{
    /// <summary>It was suspected, and not listed as failed.</summary>
    Suspected,

    /// <summary>It was listed as failed.</summary>
    Failed,

    /// <summary>It could not send, or was missed across a partition on the side without the majority.</summary>
    CutOff,

    /// <summary>Only members that were cut off or had another fault missed it. That tells nothing about it.</summary>
    MissedByImpaired,

    /// <summary>It was suspected or listed as failed only in the pool between data centers.</summary>
    SecondPool,

    /// <summary>It was down, had left, or had not joined since its start. Nobody need have missed it.</summary>
    Away,

    /// <summary>Only a few listed it as failed, and the logs do not tell whether it or they were cut off.</summary>
    OneSided,

    /// <summary>The logs that could tell its state have ended, or are filtered.</summary>
    Unknown,

    /// <summary>It is part of an incident in which nobody need miss it, such as a blocked port.</summary>
    Impaired,

    /// <summary>It is a server that is back in the gossip, and no line has given it a vote in Raft again.</summary>
    WithoutVote,
}

/// <summary>A time in which a member was missed or away, as a timeline shows it.</summary>
/// <param name="Member">Index of the member.</param>
/// <param name="Kind">What it tells about the member.</param>
/// <param name="From">Time of its first sign, since the start of year 1.</param>
/// <param name="To">The time until which the logs show it. One that lasts does so until their end.</param>
/// <param name="Witnesses">Those that suspected it or listed it as failed, by index; of very many, only some.</param>
public sealed record OutageBar(
    int Member, OutageBarKind Kind, TimeSpan From, TimeSpan To, IReadOnlyList<int> Witnesses)
{
    // A later sign of life does not show that a suspicion has lasted until then.
    private static readonly TimeSpan MaxSuspicion = TimeSpan.FromSeconds(10);

    // A member that returns can still reach a verdict before the refutation arrives.
    private static readonly TimeSpan Meeting = TimeSpan.FromSeconds(1);

    /// <summary>Returns the bars of a diagnosis, in the order of their start. They can overlap.</summary>
    /// <param name="diagnosis">The diagnosis.</param>
    public static IReadOnlyList<OutageBar> Of(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        if (diagnosis.State is not { } state)
        {
            return [];
        }

        var ofAccusers = diagnosis.Others.Where(LoneAccusers.IsOfOne).ToList();
        var causes = diagnosis.Causes.Concat(ofAccusers)
            .SelectMany(cause => cause.Outages.Select(outage => (outage, cause)))
            .ToLookup(one => one.outage, one => one.cause);
        var absences = state.Absent.ToLookup(one => one.Member);
        var outages = diagnosis.Outages.ToLookup(outage => outage.Member);
        var bars = new List<OutageBar>();
        foreach (var outage in diagnosis.Outages)
        {
            var cause = causes[outage].FirstOrDefault();
            var absent = absences[outage.Member].FirstOrDefault();
            var kind = KindOf(outage, cause, outages);
            if (kind == OutageBarKind.Failed && diagnosis.OneSided.Contains(outage))
            {
                kind = OutageBarKind.OneSided;
            }

            var to = EndOf(outage, cause, absent, state);
            var nextFault = outage.Next?.From ?? absent?.Since.At;
            if (kind == OutageBarKind.Failed && outage.FindEndOfWitnesses(diagnosis.Log, nextFault) is { } last)
            {
                kind = OutageBarKind.OneSided;
                to = last;
            }

            int[] witnesses = [.. outage.Accusers.Union(outage.Listers).Order()];
            var bar = new OutageBar(outage.Member, kind, outage.From, to, witnesses);
            var parts = diagnosis.Log.IsFiltered && outage.IsOpen ? AsFiltered(bar, outage)
                : Divide(bar, absent, cause);
            if (parts is [{ Kind: OutageBarKind.Failed }] && !outage.IsOpen
                && MinorityVerdicts.FindLaterWitness(diagnosis.Log, outage) is { } later)
            {
                var early = bar with { Kind = OutageBarKind.OneSided, To = later, Witnesses = [outage.First.Author] };
                parts = [early, bar with { From = later }];
            }

            var isOutside = absent is { Kind: Absence.Unreached, AsOf: null }
                && !EndState.HasFallenSilent(diagnosis.Log, outage.Member, state.At);
            bars.AddRange(parts.SelectMany(part => DivideAtRepair(part, cause, isOutside)));
            if (cause is not null && OwnSideFailures.IsIn(outage, cause) && !IsOfMinority(outage, outages))
            {
                int[] own = [.. witnesses.Except(cause.Members)];
                bars.Add(bar with { Kind = OutageBarKind.Failed, To = outage.OwnSideReturn ?? to, Witnesses = own });
            }
        }

        bars.AddRange(ofAccusers.Select(one =>
            new OutageBar(one.Members[0], OutageBarKind.CutOff, one.From, one.Period.Until ?? one.To, [])));
        bars.AddRange(FindShutdowns(diagnosis));
        bars.AddRange(FindRejections(diagnosis));
        bars.AddRange(FindLateStarts(diagnosis));
        var known = bars.ToLookup(bar => bar.Member);
        bars.AddRange(state.Absent.Select(absent => FindLasting(absent, state)).OfType<OutageBar>()
            .Where(bar => !known[bar.Member].Any(other => other.Tells(bar))));
        bars.AddRange(FindUnknown(diagnosis.Log, state));
        bars.AddRange(FindNonVoters(diagnosis, state, known));
        bars.AddRange(FindImpairments(diagnosis, state));
        bars.AddRange(FindGaps(diagnosis, state, bars.ToLookup(bar => bar.Member)));
        return [.. bars.SelectMany(bar => DivideAtVerdict(bar, outages[bar.Member])).OrderBy(bar => bar.From)];
    }

    // Until the first verdict, a member is only suspected.
    private static OutageBar[] DivideAtVerdict(OutageBar bar, IEnumerable<LogOutage> outages)
    {
        if (bar.Kind != OutageBarKind.Failed
            || outages.FirstOrDefault(one => one.From == bar.From)?.FirstFailure?.At is not { } verdict
            || verdict - bar.From <= Meeting || verdict > bar.To)
        {
            return [bar];
        }

        return [bar with { Kind = OutageBarKind.Suspected, To = verdict }, bar with { From = verdict }];
    }

    // After a sign of a repair, a member is still missed, but need no longer be cut off.
    // If it runs, it has not rejoined. One that is still missed when the cut is over has another fault.
    private static OutageBar[] DivideAtRepair(OutageBar bar, LikelyCause? cut, bool runsOutside)
    {
        var afterSign = runsOutside ? OutageBarKind.Away : OutageBarKind.Unknown;
        var (repair, sequel) = cut?.Period.Until is { } until && bar.To - until > MaxSuspicion
            ? (until, OutageBarKind.Failed) : (cut?.RepairedAt, afterSign);
        return bar.Kind == OutageBarKind.CutOff && repair is { } at && at > bar.From && at < bar.To
            ? [bar with { To = at }, bar with { Kind = sequel, From = at }] : [bar];
    }

    // A member that is removed behind a cut has not failed for that.
    private bool Tells(OutageBar lasting) => From <= lasting.From && To >= lasting.To
        && (Kind == OutageBarKind.Failed || (Kind == OutageBarKind.CutOff && lasting.Kind != OutageBarKind.Away));

    // A filter drops the returns, also those between two lines of what seems to be one outage.
    private static OutageBar[] AsFiltered(OutageBar bar, LogOutage outage)
    {
        var verdict = outage.FirstFailure?.At ?? outage.To;
        return [bar with { To = verdict }, bar with { Kind = OutageBarKind.Unknown, From = verdict }];
    }

    // A member can work on one side of a cut until it ends. One that stood still has worked on no side.
    private static OutageBar[] Divide(OutageBar bar, AbsentMember? absent, LikelyCause? cause)
    {
        if (bar.Kind != OutageBarKind.Failed || absent is not { EarlyAccusers: [_, ..] early, Since.At: var since }
            || since <= bar.From || since > bar.To || cause?.Kind == FaultKind.FrozenProcess)
        {
            return [bar];
        }

        return [bar with { Kind = OutageBarKind.OneSided, To = since, Witnesses = early }, bar with { From = since }];
    }

    // A bar that just ends would read as a return.
    private static IEnumerable<OutageBar> FindUnknown(ClusterLog log, EndState state) =>
        from one in state.Absent.Select(absent => (absent.Member, Since: absent.AsOf))
            .Concat(state.Unseen.Select(member => (Member: member, Since: log.Members[member].Last)))
        where one.Since is not null
        select new OutageBar(one.Member, OutageBarKind.Unknown, one.Since.GetValueOrDefault(), state.At, []);

    // An empty stretch reads as good health. So a member that is missing at the end has a bar there, and so has one
    // whose log begins with a restart before that.
    private static List<OutageBar> FindGaps(ClusterDiagnosis diagnosis, EndState state, ILookup<int, OutageBar> bars)
    {
        var gaps = new List<OutageBar>();
        foreach (var absent in state.Absent.Where(one => one.Kind is not (Absence.Replaced or Absence.StillFlagged)))
        {
            var shown = bars[absent.Member].Select(TellsUntil).Append(absent.Since.At).Max();
            if (shown < state.At)
            {
                gaps.Add(new OutageBar(absent.Member, OutageBarKind.Unknown, shown, state.At, []));
            }
        }

        var begin = diagnosis.Log.Events[0].At;
        foreach (var start in diagnosis.Restarts.DistinctBy(start => start.Author))
        {
            var isFirstLine = start.At - diagnosis.Log.Members[start.Author].First <= Meeting;
            if (isFirstLine && start.At > begin && !bars[start.Author].Any(bar => bar.From < start.At))
            {
                gaps.Add(new OutageBar(start.Author, OutageBarKind.Unknown, begin, start.At, []));
            }
        }

        return gaps;

        // The fault of its witnesses accounts for a verdict only while it lasts.
        TimeSpan TellsUntil(OutageBar bar)
        {
            var faults = bar.Witnesses.SelectMany(witness => bars[witness]).Where(own => own.From <= bar.To);
            var last = faults.Select(own => own.To).DefaultIfEmpty(bar.To).Max();
            return bar.Kind == OutageBarKind.MissedByImpaired && last < bar.To ? last : bar.To;
        }
    }

    // Without them, the check marks of other members would say that all is over.
    private static IEnumerable<OutageBar> FindImpairments(ClusterDiagnosis diagnosis, EndState state) =>
        from incident in diagnosis.Incidents
        where incident is { Kind: FaultKind.Unknown, Outages: [], Problems: [], Period.LastSeen: not null }
            || (incident is { IsRejection: true, Problems: [_, ..], Members: [var rejected], Period.Until: null }
                && state.Absent.All(one => one.Member != rejected))
            || incident.Kind is FaultKind.BlockedUdp or FaultKind.BlockedTcp or FaultKind.BlockedRaft
                or FaultKind.LargePackets or FaultKind.FaultyLink or FaultKind.TlsMismatch
                or FaultKind.DiskWriteFailed or FaultKind.OpenFileLimit or FaultKind.AccessDenied
        let end = incident.Period.LastSeen ?? incident.Period.Until ?? state.At
        let mayBeOver = incident.Period is { MayEndEarlier: true, Status: not IncidentStatus.Ongoing }
        let to = mayBeOver && incident.To > incident.Period.From ? incident.To : end
        from member in incident.Members
        let bar = new OutageBar(member, OutageBarKind.Impaired, incident.Period.From, to, [])
        let isOpen = incident.Period.Until is null && to < state.At && !incident.Returned.Contains(member)
            && state.Absent.All(one => one.Member != member)
        from part in isOpen ? [bar, bar with { Kind = OutageBarKind.Unknown, From = to, To = state.At }] : new[] { bar }
        select part;

    // A server that is back in the gossip still does not count for the majority.
    // No line need tell when it lost its vote, so the bar begins with the last event that can have caused that.
    private static IEnumerable<OutageBar> FindNonVoters(
        ClusterDiagnosis diagnosis, EndState state, ILookup<int, OutageBar> bars) =>
        from server in state.NonVoters
        let turns = diagnosis.Log.VoteChanges.Where(found => found.Kind == LogEventKind.PeerRemoved)
            .Concat(diagnosis.Log.Elections.Where(found => found.Kind == LogEventKind.LeadershipLost))
            .Concat(diagnosis.Restarts).Where(found => found.Subject == server)
        let returns = bars[server].Where(bar => bar.Kind is not OutageBarKind.MissedByImpaired && bar.To < state.At)
        from since in returns.Select(bar => bar.To).Concat(turns.Select(found => found.At)).Order().TakeLast(1)
        select new OutageBar(server, OutageBarKind.WithoutVote, since, state.At, []);

    // From a shutdown to the next start.
    private static IEnumerable<OutageBar> FindShutdowns(ClusterDiagnosis diagnosis)
    {
        var stops = new TimeSpan?[diagnosis.Log.Members.Count];
        foreach (var found in diagnosis.Log.Events.Where(OwnLines.IsStartOrStop))
        {
            if (found.Kind != LogEventKind.Started)
            {
                stops[found.Author] ??= found.At;
            }
            else if (stops[found.Author] is { } stop)
            {
                stops[found.Author] = null;
                yield return new OutageBar(found.Author, OutageBarKind.Away, stop, found.At, []);
            }
        }
    }

    // After a common crash, those that start first have forgotten the others, and so do not miss them.
    private static IEnumerable<OutageBar> FindLateStarts(ClusterDiagnosis diagnosis) =>
        from cause in diagnosis.Causes
        where cause.Kind == FaultKind.MassRestart
        let first = cause.Downtimes.Min(down => down.Restart)
        from down in cause.Downtimes
        where down.Restart - first > MaxSuspicion && !cause.Outages.Any(outage => outage.Member == down.Member)
        let start = down.Restart.GetValueOrDefault()
        where diagnosis.Log.Members[down.Member].FindSilenceStart(start - Meeting) <= first
        select new OutageBar(down.Member, OutageBarKind.Away, first.GetValueOrDefault(), start, []);

    // From a restart after which the others refuse a member to its first meeting with one.
    private static IEnumerable<OutageBar> FindRejections(ClusterDiagnosis diagnosis) =>
        from cause in diagnosis.Causes
        where cause is { IsRejection: true, Members: [_] }
        let member = cause.Members[0]
        let start = diagnosis.Restarts.LastOf(found => found.Author == member && found.At <= cause.From + Meeting)?.At
        where cause.From - start <= MaxSuspicion
        let joined = diagnosis.Log.Events.FirstOf(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }
            && found.At >= start && found.Author != found.Subject && found.Concerns(member))?.At
        where joined > cause.From + Meeting
        select new OutageBar(member, OutageBarKind.Away, start.GetValueOrDefault(), joined.GetValueOrDefault(), []);

    // The state at the end also names members that nobody accuses.
    private static OutageBar? FindLasting(AbsentMember absent, EndState state)
    {
        OutageBarKind? kind = absent.Kind switch
        {
            Absence.Down or Absence.Left or Absence.LeftOrRemoved or Absence.NotRejoined or Absence.Retired =>
                OutageBarKind.Away,
            Absence.FailedEarlier or Absence.Removed when absent.IsOneSided => OutageBarKind.OneSided,
            Absence.FailedEarlier or Absence.Removed => OutageBarKind.Failed,
            _ => null,
        };
        return kind is { } known
            ? new OutageBar(absent.Member, known, absent.Since.At, absent.AsOf ?? state.At, []) : null;
    }

    private static OutageBarKind KindOf(LogOutage outage, LikelyCause? cause, ILookup<int, LogOutage> outages)
    {
        var isOfOthers = cause is { Members.Count: > 0 } && !cause.Members.Contains(outage.Member);
        var side = isOfOthers ? PartitionSide.Other : PartitionSide.Named;
        return cause switch
        {
            _ when outage.First.IsSecondPool => OutageBarKind.SecondPool,
            { Kind: FaultKind.Partition } when OwnSideFailures.HangsOnSmallerSide(outage, cause) =>
                OutageBarKind.Failed,
            { Kind: FaultKind.Partition, Majority: PartitionSide.Unknown } => OutageBarKind.OneSided,
            { Kind: FaultKind.Partition } when cause.Majority != side => OutageBarKind.CutOff,
            { Kind: FaultKind.Partition } => OutageBarKind.MissedByImpaired,
            _ when isOfOthers => OutageBarKind.MissedByImpaired,
            { Kind: FaultKind.SendRefused or FaultKind.PartialPartition } when outage.IsFailed => OutageBarKind.CutOff,
            null when !outage.IsListening && IsOfMinority(outage, outages) => OutageBarKind.MissedByImpaired,
            _ => outage.IsFailed ? OutageBarKind.Failed : OutageBarKind.Suspected,
        };
    }

    // More members miss each of its witnesses at that time.
    private static bool IsOfMinority(LogOutage outage, ILookup<int, LogOutage> outages)
    {
        var witnesses = outage.Accusers.Union(outage.Listers).ToList();
        return witnesses.TrueForAll(witness => outages[witness].Any(own =>
            own is { IsFailed: true, First.IsSecondPool: false } && own.Listers.Count > witnesses.Count
            && own.From <= outage.To && (own.IsOpen || own.Contains(outage.To) || outage.To - own.End <= Meeting)));
    }

    private static TimeSpan EndOf(LogOutage outage, LikelyCause? cause, AbsentMember? absent, EndState state)
    {
        var until = absent?.Kind switch
        {
            _ when !outage.IsFailed && outage.End - outage.To > MaxSuspicion => outage.To,
            _ when !outage.IsOpen => outage.End,
            Absence.Down or Absence.Unreached or Absence.ListedAsFailed or Absence.Disputed or Absence.StillFlagged
                or Absence.FailedInSecondPool or Absence.Removed => absent.AsOf ?? state.At,
            Absence.Retired => absent.Since.At,
            null when cause is not null && cause.Affected.Contains(outage.Member) => state.At,
            _ when cause is not null && outage.Listers.Any(cause.Affected.Contains) => state.At,
            _ => outage.End,
        };
        return until > outage.To ? until : outage.To;
    }
}
