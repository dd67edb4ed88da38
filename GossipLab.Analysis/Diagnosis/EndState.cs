namespace GossipLab.Analysis.Diagnosis;

/// <summary>Who is missing at the end of the logs.</summary>
/// <param name="At">Time of the last line of all logs.</param>
/// <param name="Absent">The members that take no part, by index.</param>
/// <param name="Text">The same as sentences.</param>
public sealed record EndState(TimeSpan At, IReadOnlyList<AbsentMember> Absent, string Text)
{
    private const int MaxRemarks = 3;
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxAgeOfAttempt = TimeSpan.FromMinutes(10);

    /// <summary>Whether the text says that further members may be down, which no line can show.</summary>
    public bool MayLackMembers { get; internal init; }

    /// <summary>The start of the text: whether the quorum is lost, and who is missing.</summary>
    public string Headline { get; private init; } = "";

    /// <summary>The rest of the text, with reasons and reservations; empty if there is none.</summary>
    public string Details => Text[Headline.Length..].TrimStart();

    /// <summary>Whether the text says that too few servers run to elect a leader.</summary>
    public bool HasLostQuorum { get; private init; }

    /// <summary>Whether that loss leaves the servers without a leader, and not only without writes.</summary>
    internal bool LacksLeader { get; private init; }

    /// <summary>The times at which data was lost, or may have been.</summary>
    public IReadOnlyList<TimeSpan> TimesOfDataLoss { get; internal init; } = [];

    /// <summary>The role of each node that has a log; empty unless the program has primaries and replicas.</summary>
    public IReadOnlyList<ShardMember> Roles { get; internal init; } = [];

    /// <summary>The members behind a cut whose logs all end early, so that nothing shows their state.</summary>
    internal IReadOnlyList<int> Unseen { get; init; } = [];

    /// <summary>The nodes whose last line on their state says that they refuse commands, and that may run.</summary>
    internal IReadOnlyList<int> Refusing { get; private init; } = [];

    /// <summary>The servers that run, but that lines show without a vote in Raft.</summary>
    internal IReadOnlyList<int> NonVoters { get; init; } = [];

    private IReadOnlyList<int> VotersWithoutQuorum { get; init; } = [];

    internal static EndState Of(LogFacts facts, IReadOnlyList<LikelyCause> causes)
    {
        var explained = causes.SelectMany(cause => cause.Outages.Select(outage => (outage, cause)))
            .ToDictionary(one => one.outage, one => one.cause);
        var outages = facts.AllOutages.ToLookup(outage => outage.Member);
        var doubted = causes.SelectMany(cause => PartitionEnds.FindDoubted(facts, cause)).ToHashSet();
        List<AbsentMember> absent =
        [
            .. Enumerable.Range(0, facts.MemberCount).Select(member => outages[member]
                    .Where(outage => !StaleVerdicts.IsOfCutOffSide(facts, causes, outage)
                        || explained.GetValueOrDefault(outage)?.Period is { Until: null })
                    .Select(outage => (Outage: outage,
                        Absence: AbsenceOf(facts, outage, explained.GetValueOrDefault(outage), doubted)))
                    .Where(one => one.Absence is not null)
                    .OrderBy(one => !Onsets.HasCredibleWitness(facts, one.Outage))
                    .ThenBy(one => one.Outage.FindEndOfWitnesses(facts.Log) is not null).Select(one => one.Absence)
                    .Append(Leaves.Find(facts, causes, member)).OfType<AbsentMember>().MinBy(one => one.Kind))
                .OfType<AbsentMember>().Select(one => LastLines.Check(facts, Leaves.WithPlannedRestart(facts, one))),
        ];

        // The end of a contact, or of a member that was cut off, is known only from refused connections.
        // A crash after a verdict is known only from its own report.
        var refusing = causes.Where(cause =>
            cause is { Kind: FaultKind.StoppedProcess, Outages.Count: 0, Period.Status: IncidentStatus.Ongoing });
        absent.RemoveAll(one => refusing.Any(end => end.Members.Contains(one.Member))
            && (one.Kind == Absence.Unreached
                || (one.Kind != Absence.Down && facts.By(one.Member).LastOrDefault().IsCrash)));
        absent.AddRange(
            from cause in refusing
            from member in cause.Members.Except(absent.Select(one => one.Member)).ToList()
            select new AbsentMember(member, Absence.Down, Onsets.Amend(facts, cause).Period.Start));
        absent = ReportedExits.WithDown(facts, absent);
        absent.AddRange(FindCutOff(facts, causes, absent));
        absent.AddRange(FindEarlier(facts, absent));
        absent.AddRange(TakenAddress.FindDown(facts, absent));

        // The flag on an old id tells less than that its node runs outside the cluster.
        var outside = NewIdentities.FindOutside(facts);
        absent.RemoveAll(one => one.Kind == Absence.ListedAsFailed && outside.Exists(own => own.Member == one.Member));
        absent = [.. absent.UnionBy(outside, one => one.Member)];
        absent.AddRange(UnjoinedMembers.Find(facts, absent));
        absent.AddRange(SilentMembers.Find(facts, [.. absent.Select(one => one.Member)])
            .Where(one => !DemotedServers.IsQuietClient(facts, causes, one.Member)));
        absent.AddRange(TotalOutages.FindUnstarted(facts, absent));
        absent.AddRange(Recoveries.FindUnrecovered(facts, absent));
        List<AbsentMember> running = [.. Resets.FindOutside(facts, causes)];
        running.AddRange(Recoveries.FindStillFlagged(facts, absent));
        absent = [.. absent.ExceptBy(running.Select(one => one.Member), one => one.Member), .. running];
        var listed = LastEvidence.FindListed(facts, absent);
        absent = [.. absent.ExceptBy(listed.Select(one => one.Member), one => one.Member), .. listed];
        absent.AddRange(LastEvidence.FindSuspected(facts, absent));
        absent.AddRange(Removals.FindReaped(facts, absent));
        absent = absent.ConvertAll(one => MinorityVerdicts.Mark(facts, one));
        absent = ReplacedServers.Mark(facts, Witnesses.Date(facts, absent));
        return Describe(facts, causes, absent.ConvertAll(one => DividedViews.Mark(facts, one)), listed);
    }

    /// <summary>Returns the time to which the absence of a member is dated; null if there is no such limit.</summary>
    internal TimeSpan? AsOf(int member) => Absent.FirstOrDefault(one => one.Member == member)?.AsOf;

    /// <summary>Returns whether an incident has no cause, and only the word of a few that may be cut off.</summary>
    internal bool IsOneSided(LikelyCause incident) => incident is { Kind: FaultKind.Unknown, Members: [var member] }
        && Absent.Any(one => one.Member == member && one.HasOutnumberedListers);

    private static EndState Describe(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, List<AbsentMember> absent, List<AbsentMember> listed)
    {
        int[] awake =
        [
            .. absent.Where(one => one is { Kind: Absence.Down, AsOf: null }).Select(one => one.Member)
                .Where(member => causes.Any(cause => HeldFlags.MayBeAwake(facts, cause, member))),
        ];
        var sentences = DescribeAbsent(facts, causes, absent).DefaultIfEmpty(UnseenFailures.DescribeNobody(facts));
        var away = absent.Where(one => one.Kind is not (Absence.Replaced or Absence.StillFlagged));
        int[] refusing =
        [
            .. facts.Authors.Except(away.Select(one => one.Member)).Except(LastEvidence.FindEnded(facts, absent))
                .Where(member => MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue)),
        ];
        var text = $"At the end of the logs, {facts.TimeOf(facts.End)}, {string.Join("; ", sentences)}.";
        var state = new EndState(facts.End, absent, text) { Headline = text, Refusing = refusing };
        text = string.Join(' ', LastEvidence.DescribeUnnamedDetails(facts, absent).Prepend(text));
        if (absent.Count > 0 && UnseenFailures.HaveAllReturned(facts)
            && !UnseenFailures.AreAllAccountedFor(facts, absent))
        {
            text = $"{text} {UnseenFailures.Forgetting}.";
        }

        string[] details =
        [
            .. DescribeSilence(facts, causes, absent),
            .. NewIdentities.DescribeOldIds(facts, absent),
            .. Recoveries.DescribeHolders(facts, absent),
            .. Recoveries.DescribeQuiet(facts, absent),
            .. UnjoinedMembers.DescribeSilent(facts, absent),
            .. SilentMembers.DescribeEndedLogs(facts, causes, absent),
            .. RaftPort.DescribeLostHosts(facts, absent),
            .. DividedViews.Describe(facts, absent),
            .. AbsenceSentences.DescribeRunning(facts, absent),
            .. LastLines.DescribeReturns(facts, absent),
            .. LastEvidence.DescribeDoubts(facts, absent, listed),
        ];
        text = string.Join(' ', details.Prepend(text));
        if (awake.Length > 0)
        {
            text = $"{text} {HeldFlags.DescribeAwake(facts, awake)}";
        }

        if (refusing.Length == 0 || facts.Log.IsFiltered)
        {
            return FilteredLogs.WithRefusals(facts, state with { Text = text }, refusing);
        }

        text = $"{text} {LastLines.DescribeRefusal(facts, refusing)}";
        if (Recoveries.DescribeWait(facts, refusing, absent) is { } wait)
        {
            return state with { Text = $"{text} {wait}" };
        }

        var remarks = FindRemarks(facts, causes, absent, refusing);
        text = $"{text} {string.Join(' ', remarks)}";
        return state with { Text = text, MayLackMembers = true };
    }

    /// <summary>Returns whether an incident keeps a voter away while the quorum is lost.</summary>
    internal bool CostsQuorum(LikelyCause incident) => incident.Affected.Any(VotersWithoutQuorum.Contains);

    /// <summary>Returns the state with the loss of the quorum of some voters before all else.</summary>
    internal EndState With(LostQuorum quorum, IReadOnlyList<int> voters) => this with
    {
        VotersWithoutQuorum = voters,
        HasLostQuorum = quorum.IsCertain,
        LacksLeader = quorum is { IsCertain: true, MayKeepLeader: false },
        Headline = $"{quorum.Headline} {Headline}",
        Text = $"{quorum.Headline} {Headline} {quorum.Reason} {Details}".TrimEnd(),
    };

    /// <summary>Returns the state with a further sentence at the end of its headline.</summary>
    internal EndState WithHeadline(string sentence) => this with
    {
        Headline = $"{Headline} {sentence}",
        Text = $"{Headline} {sentence} {Details}".TrimEnd(),
    };

    /// <summary>Returns whether a failed member has started as another node, so that its old id stays failed.</summary>
    internal static bool HasNewId(LogFacts facts, LogOutage outage) => outage.IsOpen
        && facts.Log.Members[outage.Member].IsRenamed
        && (NewIdentities.IsOfOldId(facts, outage) || facts
            .By(outage.Member, outage.From - MajorityLosses.Together, TimeSpan.MaxValue).Any(found =>
                found.Kind == LogEventKind.Identified && (found.At >= outage.From || !facts.Starts.BeginsLog(found))));

    // Last come those that run, those of which only an earlier state is known, and those that went days ago.
    private static IEnumerable<string> DescribeAbsent(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, List<AbsentMember> absent)
    {
        var last = absent.FindAll(one => one.Kind is Absence.StillFlagged or Absence.Reset || one.AsOf is not null);

        // If only a few accuse many, the fault is more likely with the few.
        var minor = absent.Except(last).Where(one => one.HasOutnumberedListers || one.IsOld(facts.End)
            || SilentMembers.FindOnlyWitness(facts, one) is not null).ToList();

        // A silent or failed member whose address refuses connections is told with that stronger sign.
        var ended = LastEvidence.FindStillRefusing(facts, absent).ToHashSet();
        var first = absent.Except(last)
            .Where(one => one.Kind is not (Absence.Silent or Absence.ListedAsFailed) || !ended.Contains(one.Member));
        return AbsenceSentences.Describe(facts, [.. first.Except(minor)], absent, MayRunNow)
            .Concat(LastEvidence.DescribeUnnamed(facts, absent))
            .Concat(AbsenceSentences.Describe(facts, last, absent, _ => false))
            .Concat(AbsenceSentences.Describe(facts, [.. first.Intersect(minor)], absent, MayRunNow));

        bool MayRunNow(AbsentMember one) => MayRun(facts, causes, one);
    }

    private static List<string> FindRemarks(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, List<AbsentMember> absent, int[] refusing)
    {
        // Without a majority nobody is declared failed, and a node that refuses commands does not report its loss.
        const string Limit = "More nodes may be down: in this state, a further failure can leave no line.";
        var lone = refusing.Select(member => LoneRefusals.FindLasting(facts, member)).OfType<LogEvent>().ToList();
        var remarks = lone.Take(MaxRemarks).Select(loss => LoneRefusals.Describe(facts, loss)).ToList();
        if (lone.Count < refusing.Length)
        {
            remarks.AddRange(MajorityLosses.DescribeSavedFlag(facts, refusing));
            remarks.AddRange(MajorityLosses.DescribeOwnView(facts, refusing));
            remarks.Add(Limit);
        }

        remarks.AddRange(UnassignedSlots.FindReservations(facts, refusing));
        if (facts.AllOutages.Any(outage => LoneRefusals.MayBeRemovals(facts, outage)))
        {
            remarks.Add("If those that refuse commands were removed (del-node, CLUSTER RESET) or are only cut off from "
                + "each other, all others may run.");
        }
        else if (lone.Count < refusing.Length && absent.TrueForAll(one => one.Kind == Absence.Silent)
            && causes.All(cause => cause.Period.Until is not null))
        {
            var who = LastEvidence.HasRefusingAddress(facts, absent) ? "Silent nodes" : "All nodes";
            remarks.Add(ReplicaCauses.DescribeRefused(facts)
                ?? $"{who} may also run: check the network between the primaries, and the cluster bus port.");
        }

        return remarks;
    }

    /// <summary>Returns whether a member that counts as down may still run.</summary>
    internal static bool MayRun(LogFacts facts, IReadOnlyList<LikelyCause> causes, AbsentMember one) =>
        one.Kind == Absence.Down && !ReportedExits.IsDown(facts, one.Member)
        && causes.Any(cause => SilentMembers.IsOnlySilent(cause, one.Member)
            || facts.Log.Members[one.Member] is { IsInferred: true, HasLog: false }
            || (cause is { Kind: FaultKind.Partition, Period.Until: null } && !facts.Log.Members[one.Member].HasFile)
            || (cause.Members.Contains(one.Member)
                && (StoppedProcesses.RestsOnRefusals(cause) || RefusingPrimaries.IsFlaggedLate(facts, cause)))
            || NewAddresses.FindChangeBefore(facts, cause, one.Member) is not null
            || (cause.Affected.Contains(one.Member)
                && (BlockedBusPorts.MayExplain(facts, cause) || Recoveries.MayRestOnOldVerdict(facts, cause)))
            || HeldFlags.MayBeAwake(facts, cause, one.Member) || HeldFlags.MayNotHaveNoticed(facts, cause, one.Member));

    private static Absence? KindOf(LogFacts facts, LogOutage outage, LikelyCause? cause, HashSet<LogOutage> doubted)
    {
        var member = facts.Log.Members[outage.Member];
        var isUnanswered = !outage.IsFailed && outage.ReturnedAt is null;
        var shutdown = OwnLines.FindFinalShutdown(facts, outage.Member);
        return cause switch
        {
            _ when !outage.IsOpen && !isUnanswered => null,
            _ when isUnanswered && shutdown is not null && cause is null => null,
            { Kind: FaultKind.SecondPool } or { Kind: FaultKind.DemotedServer, Period.Until: null } => null,
            _ when outage.IsOpen && shutdown is { } stop && IsOfLeave(facts, outage, stop) => null,
            _ when outage is { IsOpen: true, First.IsSecondPool: false } && shutdown is not null => Absence.Down,
            _ when outage.IsOpen && facts.By(outage.Member).LastOrDefault().IsLoadFailure => Absence.Down,
            not { Kind: FaultKind.Partition } when LoneVerdicts.IsOutdated(facts, outage) => Absence.Disputed,

            // The smaller side of a partition lists the larger one as failed. That counts only if its own side agrees.
            { Kind: FaultKind.Partition, Period.Until: null } when !cause.Members.Contains(outage.Member)
                && outage is { IsOpen: true, First.IsSecondPool: false } && !(member.Last > outage.To)
                && outage.Listers.Except(cause.Members).Any() => Absence.ListedAsFailed,
            not null when cause.Members.Count > 0 && !cause.Members.Contains(outage.Member) =>
                IsFailedBeside(facts, outage, cause) ? Absence.ListedAsFailed : null,
            _ when FindReturnUnderNewId(facts, outage) is not null => Absence.Replaced,
            { Period.Until: not null } when HasNewId(facts, outage) => Absence.ListedAsFailed,
            { Period.Until: { } until } when outage is { IsOpen: true, First.IsSecondPool: false }
                && outage.From > until && !member.IsRenamed => Absence.ListedAsFailed,
            { Kind: FaultKind.StoppedProcess or FaultKind.MassRestart or FaultKind.Shutdown, Period.Until: { } until }
                => IsStillListed(facts, outage, until) ? Absence.ListedAsFailed : null,

            // Only its own log shows whether it has woken up without reaching the others.
            { Kind: FaultKind.FrozenProcess, Period.Until: null } when outage.IsOpen && !member.HasFile =>
                Absence.ListedAsFailed,
            { Kind: FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.MassRestart or FaultKind.Shutdown
                or FaultKind.FrozenProcess, Period.Until: null } => Absence.Down,
            _ when outage is { First.IsSecondPool: true, IsListed: false }
                && Leaves.Find(facts, outage.Member) is not null => null,
            _ when outage.First.IsSecondPool => outage.IsOpen ? Absence.FailedInSecondPool : null,
            _ when isUnanswered => SilentMembers.MayBeSuspected(facts, outage) ? Absence.Suspected : null,
            { Kind: FaultKind.Partition, Period.Until: not null } when HasRestarted(facts, outage) =>
                Absence.ListedAsFailed,
            { Kind: FaultKind.Partition } when doubted.Contains(outage)
                || (!member.HasFile && Leaves.Find(facts, outage.Member)?.Kind is Absence.Left or Absence.LeftOrRemoved)
                => Absence.ListedAsFailed,
            { Kind: FaultKind.Partition or FaultKind.WrongAddress } =>
                Removals.HasLeftItself(facts, outage.Member, facts.End) ? null : Absence.Unreached,
            _ => Absence.ListedAsFailed,
        };
    }

    // A server drains its requests for seconds between its leave and its shutdown.
    private static bool IsOfLeave(LogFacts facts, LogOutage outage, LogEvent stop)
    {
        var begin = OwnLines.BeginOf(facts, stop);
        return outage.From >= begin.At
            && (StoppedProcesses.SawLeave(facts, outage, begin) || StoppedProcesses.SawLeave(facts, outage, stop));
    }

    private static AbsentMember? AbsenceOf(
        LogFacts facts, LogOutage outage, LikelyCause? cause, HashSet<LogOutage> doubted)
    {
        var member = facts.Log.Members[outage.Member];
        var kind = KindOf(facts, outage, cause, doubted);
        if (kind == Absence.Down && OwnLines.FindFinalShutdown(facts, outage.Member) is null
            && !(member.HasLog && RaftPort.StillRefuses(facts, outage.Member))
            && (LoneVerdicts.IsDoubtful(facts, outage) || MayHaveRestartedUnseen(facts, outage)))
        {
            kind = Absence.ListedAsFailed;
        }

        if (kind == Absence.ListedAsFailed && (StaleVerdicts.IsStale(facts, outage) || HasLeftLater(facts, outage)))
        {
            return null;
        }

        if (kind == Absence.ListedAsFailed && Removals.FindAny(facts, outage) is { } removal)
        {
            return new AbsentMember(outage.Member, Absence.Removed, new(removal.At, TimeBasis.Noticed));
        }

        if (kind == Absence.ListedAsFailed && IsOnlyInferred(facts, outage))
        {
            return member.Last > outage.From ? null : SilentMembers.Of(facts, outage.Member);
        }

        if (kind is not { } absence)
        {
            return null;
        }

        var since = absence switch
        {
            _ when FindReturnUnderNewId(facts, outage) is { } start => new StatedTime(start.At, TimeBasis.Exact),
            Absence.Down => Onsets.OfEnd(facts, outage, cause),
            Absence.ListedAsFailed when cause is { Kind: FaultKind.FrozenProcess, Period.Until: null }
                && Onsets.OfEnd(facts, outage, cause) is var frozen && frozen.At - outage.From > MaxDetection => frozen,
            _ => Onsets.OfAbsence(facts, outage),
        };
        return new AbsentMember(outage.Member, absence, since);
    }

    // A replica that has taken over no longer tries its old primary, which can start again behind a cut.
    private static bool MayHaveRestartedUnseen(LogFacts facts, LogOutage outage) => !facts.Log.Program.ReportsProbes
        && !facts.Log.Members[outage.Member].HasFile && facts.End - outage.From > MaxSilence
        && !LastEvidence.StillRefuses(facts, outage.Member);

    // A fault of other members explains only what they believe, and only while it lasts.
    private static bool IsFailedBeside(LogFacts facts, LogOutage outage, LikelyCause cause) =>
        cause.Kind != FaultKind.Partition && outage is { IsOpen: true, IsListed: true, First.IsSecondPool: false }
        && (outage.Listers.Except(cause.Members).Any()
            || (cause.Period.Until < outage.To && !(facts.Log.Members[outage.Member].Last > outage.To)));

    // The logs with the verdict have ended, and another has newer word of the member.
    private static bool HasLeftLater(LogFacts facts, LogOutage outage) => Removals.FindForced(facts, outage) is null
        && Leaves.Find(facts, outage.Member) is { Kind: Absence.Left or Absence.LeftOrRemoved } leave
        && outage.Listers.All(lister => facts.Log.Members[lister].Last < leave.Since.At - Leaves.MaxJoin);

    private static bool IsOnlyInferred(LogFacts facts, LogOutage outage) => facts
        .About(outage.Member, outage.From, outage.To).All(one => !one.IsFailure || one.Kind == LogEventKind.Unheard);

    // A restart does not end a fault of the network.
    private static bool IsStillListed(LogFacts facts, LogOutage outage, TimeSpan restart) =>
        outage is { IsOpen: true, IsListed: true, First.IsSecondPool: false }
        && !facts.Log.Members[outage.Member].IsRenamed && facts.End - restart > MaxSilence;

    private static bool HasRestarted(LogFacts facts, LogOutage outage) =>
        facts.Next(outage.Member, LogEventKind.Started, outage.From) is not null;

    // A node serves requests only as a member of a cluster. What happens to it later is in the same outage.
    private static LogEvent? FindReturnUnderNewId(LogFacts facts, LogOutage outage)
    {
        if (!HasNewId(facts, outage) || OwnLines.FindFinalShutdown(facts, outage.Member) is not null)
        {
            return null;
        }

        if (DuplicateIds.FindOriginal(facts, outage.Member) is not null)
        {
            return facts.By(outage.Member).LastOf(found => found.Kind == LogEventKind.Resumed);
        }

        var start = facts.By(outage.Member).Last(found => found.Kind == LogEventKind.Identified);
        if (NewIdentities.IsOfOldId(facts, outage))
        {
            return NewIdentities.FindJoinLine(facts, start);
        }

        var back = facts.Next(outage.Member, LogEventKind.Available, start.At);
        return back?.At > outage.To ? back : null;
    }

    /// <summary>Returns whether a log ends early. Without probes, all logs end long before they are read.</summary>
    internal static bool HasFallenSilent(LogFacts facts, int member) => HasFallenSilent(facts.Log, member, facts.End);

    /// <summary>Returns the same for a log that ends at a time.</summary>
    internal static bool HasFallenSilent(ClusterLog log, int member, TimeSpan end) =>
        end - log.Members[member].Last > (log.Program.ReportsProbes ? MaxSilence : TimeSpan.MinValue);

    private static IEnumerable<string> DescribeSilence(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, List<AbsentMember> absent)
    {
        var ran = causes.Where(cause => cause is { Kind: FaultKind.Partition or FaultKind.SendRefused })
            .Where(cause => cause.Period.Until is null).SelectMany(cause => cause.Members).ToHashSet();
        int[] silent =
        [
            .. absent.Where(one => one.Kind == Absence.Unreached
                    || (one.Kind is Absence.ListedAsFailed or Absence.Removed && ran.Contains(one.Member)))
                .Select(one => one.Member).Where(member => HasFallenSilent(facts, member)),
        ];
        var latest = silent.Max(member => facts.Log.Members[member].Last);
        foreach (var same in silent.GroupBy(member => latest - facts.Log.Members[member].Last > MaxSilence))
        {
            var last = same.Max(member => facts.Log.Members[member].Last.GetValueOrDefault());
            var names = facts.NamesOf([.. same]);
            yield return $"{names} wrote nothing after {facts.TimeOf(last)}, and may have ended since.";
        }
    }

    // The larger side reaches no verdict on a member that it has never met, or has yet to probe.
    private static List<AbsentMember> FindCutOff(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, List<AbsentMember> known) =>
    [
        .. from cause in causes
           where cause is { Kind: FaultKind.Partition, Period.Until: null } && facts.Log.Program.ReportsProbes
           from member in cause.Affected.Except(known.Select(one => one.Member))
           let missed = cause.Outages.Where(outage => outage.IsOpen && outage.Accusers.Contains(member))
           where missed.Any(outage => !cause.Members.Contains(outage.Member))
               && !PartitionEnds.HasMetOtherSide(facts, cause, member)
           select new AbsentMember(member, Absence.Unreached, Onsets.Amend(facts, cause).Period.Start),
    ];

    // A member that is cut off tries all others, so its attempts alone do not count.
    private static List<AbsentMember> FindEarlier(LogFacts facts, List<AbsentMember> known)
    {
        if (facts.Log.Program.ReconnectsToAll)
        {
            return [];
        }

        var absent = known.Select(one => one.Member).ToHashSet();
        var cutOff = known.Where(one => one.Kind == Absence.Unreached).Select(one => one.Member).ToHashSet();
        var failed = facts.AllOutages.Where(outage => outage is { IsOpen: true, First.IsSecondPool: false })
            .Select(outage => outage.Member).ToList();
        var attempts = Enumerable.Range(0, facts.MemberCount).Except(absent).Except(failed)
            .Select(member => LastAttemptsAt(facts, member)).Where(own => own.Count > 0).ToList();
        var missing = absent.Concat(failed).Concat(attempts.Select(own => own[0].Subject)).ToHashSet();
        return
        [
            .. from own in attempts
               let authors = own.Select(found => found.Author).ToHashSet()
               where !authors.IsSubsetOf(authors.Count > 1 ? cutOff : missing)
               select new AbsentMember(own[0].Subject, Absence.FailedEarlier, new(own[^1].At, TimeBasis.Open)),
        ];
    }

    // The latest comes first.
    private static List<LogEvent> LastAttemptsAt(LogFacts facts, int member) =>
    [
        .. facts.About(member, facts.End - MaxAgeOfAttempt, facts.End).Where(found => !found.IsSecondPool).Reverse()
            .TakeWhile(found => !found.IsFailure
                && found.Kind is not (LogEventKind.Joined or LogEventKind.Started or LogEventKind.Left))
            .Where(found => found.Kind == LogEventKind.Reconnecting),
    ];
}
