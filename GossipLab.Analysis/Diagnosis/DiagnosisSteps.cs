using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Applies the rules in their order: causes, the state at the end, other incidents, effects, notes.</summary>
internal static class DiagnosisSteps
{
    private const int MaxInSummary = 5;

    /// <summary>Explains what a log reports, without a simulation.</summary>
    public static ClusterDiagnosis Run(ClusterLog log)
    {
        if (log.Events.Count == 0)
        {
            return WithoutEvents(log);
        }

        if (DescribeUnusable(log) is { } reason)
        {
            return WithoutUsableLog(log, reason);
        }

        var facts = new LogFacts(log);
        var isQuiet = LogHealth.IsQuiet(facts);
        var question = FindQuestion(facts, isQuiet);
        var search = new IncidentSearch(facts);
        var causes = FindCauses(facts, search, isQuiet);
        if (causes.Count == 0 && !log.Program.HasCluster)
        {
            return WithoutCluster(facts);
        }

        var harmless = search.FindHarmless(isQuiet);

        // What is harmless must not stand for the answer while something else is open.
        var isExplained = causes.Count > 0 || harmless.Exists(one => question is null || one.Share > 0);
        causes.AddRange(isExplained ? harmless : []);
        causes = CrossCheck(facts, causes);
        var state = isExplained ? AddStoppedServers(facts, causes) : EndState.Of(facts, causes);
        causes = causes.ConvertAll(cause => StaleVerdicts.Amend(facts, HeldFlags.Amend(facts, cause, state), state));
        var unexplained = FindOthers(facts, search, causes, state);
        var gap = Consistency.FindGap(facts, state, causes);
        causes = WithAftermath(facts, causes, state);
        AddUnnamed(facts, causes, state, unexplained);
        state = StateRemarks.Add(facts, causes, unexplained, state);
        causes = causes.ConvertAll(cause => FarSides.WithRepair(facts, cause));
        var interruptions = InterruptionSearch.Find(facts, state, causes);
        interruptions.RemoveAll(one => log.IsFiltered && one.IsOngoing);
        question ??= gap ?? Consistency.FindLastTrouble(facts, state, interruptions);
        question ??= UnexplainedLines.Describe(facts);
        var summary = isExplained ? SummaryOf(causes) : question ?? LogHealth.Describe(facts);
        string[] open = gap is null || gap == summary ? [] : [gap];
        var lagging = LaggingReplicas.Find(facts, causes, state);
        var cautions = StateRemarks.FindCautions(facts, causes, state, lagging);
        var cautionTexts = cautions.ConvertAll(caution => caution.Text);
        var dataWarnings = facts.DataWarnings.ConvertAll(warning => warning.Text);
        var told = string.Join(' ', cautionTexts.Append(summary));
        var rest = FindRest(facts, [.. causes, .. unexplained], told, isQuiet && isExplained);
        var others = unexplained.Concat(isExplained ? [] : harmless);
        var dated = causes.ConvertAll(one => Date(facts, Reservations.Add(facts, one), state, lagging));
        var diagnosis = new ClusterDiagnosis
        {
            Log = causes.Exists(cause => cause.Kind == FaultKind.SingleInstance) ? AsSingleInstance(log) : log,
            Verdict = VerdictOf(isExplained, question, gap),
            Summary = summary,
            Notes =
            [
                .. cautionTexts, .. dataWarnings, .. DataLosses.DescribeUnsure(facts), .. open, .. rest,
                .. search.Notes(causes.ConvertAll(one => ReplacedServers.Amend(facts, one))), .. DiagnosisNotes.Of(log),
                .. Reservations.DescribeCommonStart(facts, dated), .. RepeatedIncidents.Describe(facts, dated),
                .. FindUntold(facts, [.. causes, .. unexplained], [.. causes, .. others], state),
                .. LastLines.FindNotes(facts, causes, state.Absent),
            ],
            Causes = dated.ConvertAll(one => DiagnosisNotes.WithConfiguration(one, log)),
            Others = [.. others.Select(one => Date(facts, FilteredLogs.Amend(facts, one), state, lagging))],
            Cautions = cautionTexts,
            DataWarnings = dataWarnings,
            EarlierLosses = DataLosses.DescribeEarlier(facts),
            Coverage = LogCoverage.Describe(facts),
            Premise = UnconfirmedLogs.Describe(log),
            State = state,
            Interruptions = interruptions,
            TimesWithoutLeader = [.. LeaderVacancy.FindProved(facts, state)],
            Outages = facts.AllOutages,
            OneSided = MinorityVerdicts.Find(facts, causes),
            Restarts = [.. facts.Restarts],
            Activities = MemberActivity.Of(log),
        };
        return ForcedFailovers.WithLimit(facts, DestructiveRepairs.Prevent(facts, cautions, diagnosis));
    }

    private static string? DescribeUnusable(ClusterLog log) =>
        log.SeveralPrograms ?? log.ClockChange ?? MixedAuthors.Describe(log) ?? SeparateClusters.Describe(log);

    // Limits the start and the end of an incident to what its lines show.
    private static LikelyCause Date(LogFacts facts, LikelyCause incident, EndState state, List<LaggingReplicas> lagging)
    {
        var dated = ReplacedServers.Amend(facts, LastingCuts.Amend(facts, Onsets.Amend(facts, incident)));
        dated = NewIdentities.WithSuccessors(facts, Removals.EndWithForget(facts, dated, state), state);
        dated = UnprovedEnds.Amend(facts, PartitionSides.WithoutUnplaced(dated), state);
        dated = CutLinks.Amend(facts, FrozenProcesses.WithFreezeBeforeCut(facts, dated), state);
        dated = RaftServers.WithLostVote(facts, Reservations.WithKeptId(facts, dated), state);
        dated = DeniedVotes.WithAdvice(facts, Reservations.WithKeptSetting(facts, dated));
        dated = NewAddresses.AfterCut(facts, RenamedAgents.WithAdvice(facts, dated));
        dated = KeyMismatches.WithIgnoredKey(facts, MovedMembers.AfterCut(facts, dated));
        dated = KeyMismatches.WithSecondPool(facts, dated);
        dated = EndedLogs.WithAdvice(facts, LateReturns.Amend(facts, dated));
        dated = EmptyVoters.WithOrder(facts, LastingFaultAdvice.Complete(facts, dated, state), state);
        dated = AbsentReplicas.WithRescue(facts, StaleReplicas.WithRescue(facts, dated, state), state);
        dated = SharedIds.WithCopy(facts, PartitionSides.WithInnerCut(facts, dated), state);
        dated = LaggingReplicas.WithOrder(facts, RestartedVoters.WithRescue(facts, dated), lagging);
        return Reservations.WithConditionalAdvice(Witnesses.Date(facts, LogCoverage.WithBound(facts, dated), state));
    }

    private static DiagnosisVerdict VerdictOf(bool isExplained, string? question, string? gap) =>
        (isExplained, question, gap) switch
        {
            (true, _, null) => DiagnosisVerdict.Explained,
            (false, null, null) => DiagnosisVerdict.Healthy,
            _ => DiagnosisVerdict.Unclear,
        };

    private static string? FindQuestion(LogFacts facts, bool isQuiet)
    {
        var question = isQuiet
            ? LogHealth.FindDoubt(facts) : TotalOutages.DescribePlanned(facts) ?? OpenQuestions.Describe(facts);
        if (question is null && EmptyServers.HasLoneVoter(facts))
        {
            return "The gossip shows no fault, but a server may not count the others as voters.";
        }

        return question is null && facts.Log.SetAside.Count > 0
            ? "The usable logs show no fault, but a log that was set aside may show one." : question;
    }

    private static List<LikelyCause> FindCauses(LogFacts facts, IncidentSearch search, bool isQuiet)
    {
        var causes = isQuiet ? [] : search.FindCauses().ConvertAll(cause => LastingFailures.Release(facts, cause));
        AddFurtherCauses(facts, causes);
        causes.RemoveAll(cause => FilteredLogs.RulesOut(facts, cause));
        return ReportedExits.AddTo(facts, causes);
    }

    // Compares each cause with the lines that it does not rest on, and with the other causes.
    private static List<LikelyCause> CrossCheck(LogFacts facts, List<LikelyCause> causes)
    {
        var amended = causes.ConvertAll(cause => ScatteredLosses.WithRival(facts, cause));
        amended = amended.ConvertAll(cause => FrozenProcesses.WithEarlierFailure(facts, causes, cause));
        amended = amended.ConvertAll(cause => PartitionEnds.WithBound(PartitionEnds.BeforeNext(causes, cause)));
        amended = amended.ConvertAll(cause => UnnamedLogs.WithReservation(facts, cause));
        amended = amended.ConvertAll(cause => ReservedNames.WithNamesake(facts, cause));
        amended = amended.ConvertAll(cause => FailedStarts.RuleOutHang(facts, cause));
        amended = amended.ConvertAll(cause => DemotedServers.WithRival(facts, RefusingMembers.Amend(facts, cause)));
        amended = amended.ConvertAll(cause => SwappedAddresses.WithFlagsOfStart(facts, cause));
        amended = TakenAddress.WithoutResults(facts, amended);
        amended = amended.ConvertAll(cause => TlsFailures.WithRival(facts, NewAddresses.WithRival(facts, cause)));
        amended = amended.ConvertAll(cause => MemberReturns.Amend(facts, OwnLines.Amend(facts, cause)));
        amended = amended.ConvertAll(cause => PartialPartitions.WithRemainder(facts, causes, cause));
        amended = amended.ConvertAll(cause => PartitionSides.WithSharedSide(facts, causes, cause));
        amended = amended.ConvertAll(cause => PartitionSides.WithDividedSide(causes, cause));
        amended.AddRange(HiddenShutdowns.FindLasting(facts, amended));
        return Consistency.WithoutContradictions(LoadFailures.JoinWithEnds(facts, amended));
    }

    // These rest on lines that are no problems of the gossip, so quiet logs can have them too.
    private static void AddFurtherCauses(LogFacts facts, List<LikelyCause> causes)
    {
        causes.AddRange(LoneLeaders.FindSplitBrains(facts));
        DemotedServers.AddTo(facts, causes);
        causes.AddRange(HiddenShutdowns.Find(facts, causes));
        causes.AddRange(UnfinishedLeaves.Find(facts, causes));
        RaftPort.AddBlocked(facts, causes);
        causes.AddRange(RefusingPrimaries.FindStopped(facts, causes));
        causes.AddRange(FailedStarts.Find(facts, causes));
        causes.AddRange(RaftPort.FindFailed(facts, causes));
        causes.AddRange(FarSides.FindStopped(facts, causes));
        causes.AddRange(UnreachedVoters.FindStopped(facts, causes));
        causes.AddRange(EmptyServers.FindUnmissed(facts, causes));
        causes.AddRange(ReservedNames.Find(facts));
        causes.AddRange(OrphanedClients.Find(facts));
        causes.AddRange(MovedMembers.FindUnknown(facts, causes));
        causes.AddRange(UnassignedSlots.Find(facts));
        causes.AddRange(FullReplicaBuffers.Find(facts));
        var loopbacks = LoopbackAddresses.Find(facts).ToList();
        causes.AddRange(FailedSynchronizations.Find(facts, [.. causes, .. loopbacks]));
        causes.AddRange(BlockedBusPorts.Find(facts, causes));
        causes.AddRange(loopbacks);
        causes.AddRange(FindLocalFaults(facts));
        causes.AddRange(DeniedAgents.Find(facts));
        causes.AddRange(ShardDowntimes.FindIncidents(facts, causes));
        causes.AddRange(TakenAddress.FindIncidents(facts));
        causes.AddRange(StrandedNodes.Find(facts, causes));
        causes.AddRange(UnreachedPrimaries.Find(facts, causes));
    }

    // These causes follow from the state at the end, and change it. Returns that state.
    private static EndState AddStoppedServers(LogFacts facts, List<LikelyCause> causes)
    {
        var state = EndState.Of(facts, causes);
        var stopped = RaftPort.FindStopped(facts, state).ToList();
        causes.AddRange(stopped);
        return stopped.Count == 0 ? state : EndState.Of(facts, causes);
    }

    private static List<LikelyCause> FindLocalFaults(LogFacts facts) =>
        [.. OpenFileLimits.Find(facts), .. FailedStores.Find(facts), .. TlsFailures.Find(facts)];

    private static List<LikelyCause> WithAftermath(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var amended = LostService.Amend(facts, causes.ConvertAll(cause => NewIdentities.Amend(facts, cause)), state);
        amended = amended.ConvertAll(cause => ReplacedServers.WithNewcomer(facts, cause, state));
        amended = amended.ConvertAll(cause => LeaderVacancy.WithSuccessor(facts, FailedStarts.Amend(facts, cause)));
        amended = amended.ConvertAll(cause => OwnReports.WithPanics(facts, StoppedProcesses.WithFirewall(cause)));
        amended = amended.ConvertAll(cause => Removals.Amend(facts, EmptyServers.Amend(facts, cause)));
        return amended.ConvertAll(cause => Reboots.Amend(facts, MovedMembers.WithFate(facts, cause)));
    }

    private static List<LikelyCause> FindOthers(
        LogFacts facts, IncidentSearch search, List<LikelyCause> causes, EndState state) =>
    [
        .. search.FindUnexplained(causes).Select(one => HeldFlags.Amend(facts, one, state))
            .Select(one => FailedStarts.Amend(facts, StaleVerdicts.Amend(facts, one, state)))
            .Select(one => UnjoinedMembers.WithJoinOfItself(facts, MinorityVerdicts.WithDoubt(facts, one, state))),
        .. OwnSideFailures.Find(facts, causes),
        .. JoinDelays.FindIncidents(facts, causes),
        .. UnreachedVoters.FindOthers(facts, causes),
        .. FailedRequests.Find(facts, causes).Select(one => one.ToIncident(facts)),
    ];

    // Whoever is missing at the end has an incident, and so has a replica that was without its primary.
    private static void AddUnnamed(LogFacts facts, List<LikelyCause> causes, EndState state, List<LikelyCause> others)
    {
        others.AddRange(SwappedAddresses.FindUnflagged(facts));
        others.AddRange(LastingFailures.FindUnnamed(facts, state, [.. causes, .. others])
            .Select(one => FailedStarts.Amend(facts, one)));
        others.AddRange(HiddenShutdowns.FindUnnamed(facts, state, [.. causes, .. others]));
        others.AddRange(UnjoinedMembers.FindIncidents(facts, state, [.. causes, .. others]));
        others.AddRange(UnjoinedMembers.FindGroup(facts, state));
        others.AddRange(NewIdentities.FindIncidents(facts, [.. causes, .. others]));
        others.AddRange(LastEvidence.FindIncidents(facts, state, [.. causes, .. others]));
        others.AddRange(UnreliableMembers.Find(facts, [.. causes, .. others]));
        others.AddRange(LoneSuspicions.Find(facts, [.. causes, .. others]));
        others.AddRange(LastTimeouts.Find(facts, state, [.. causes, .. others]));
        others.AddRange(StalledFollowers.FindIncidents(facts, state, [.. causes, .. others]));
        others.AddRange(CutsAfterStarts.Find(facts, [.. causes, .. others]));
        others.AddRange(CommonLosses.Find(facts, [.. causes, .. others]));
        others.AddRange(ReplicationPeers.FindRepaired(facts, [.. causes, .. others]));
        others.AddRange(StalledReplications.Find(facts, state, [.. causes, .. others]));
    }

    // What happened beside the incidents.
    private static List<string> FindUntold(
        LogFacts facts, List<LikelyCause> faults, List<LikelyCause> incidents, EndState state) =>
    [
        .. Consistency.DescribeMissingLeader(facts, state, faults),
        .. OwnFaults.Describe(facts, state, isLasting: false),
        .. FailedStores.DescribeUnlogged(facts, faults),
        .. Consequences.DescribeUntoldFailovers(facts, incidents),
        .. UnseenPromotions.Describe(facts),
        .. OpenQuestions.DescribeBesideRemoval(facts, faults),
        .. UnnoticedPrimaries.Describe(facts, state),
        .. RejectedReplicas.Describe(facts),
        .. NewAddresses.DescribeConfirmed(facts),
        .. DeniedVotes.DescribeRisk(facts),
        .. MutualSuspicions.Describe(facts, incidents),
        .. MutualSuspicions.DescribeOfPrimary(facts, incidents),
        .. MutualSuspicions.DescribeLostMajority(facts, incidents),
        .. MissedMembers.DescribeSecondFault(facts, incidents),
        .. new LostConnections(facts).DescribeUnnamed(incidents),
        .. new LostConnections(facts).DescribeAddresses(),
        .. LostService.DescribeUnprotected(facts, state),
        .. RestartedPrimaries.DescribeUnsure(facts),
        .. RestartedPrimaries.DescribeFirstLoads(facts),
        .. LoneLeaders.DescribeRecovery(facts),
        .. StreamCauses.DescribeBeside(facts, faults),
        .. OwnLines.DescribeRestarts(facts, faults),
        .. UnseenFailures.DescribeReturns(facts, faults),
        .. OwnLines.DescribeAbortedShutdowns(facts),
        .. FailedStarts.DescribeSecondProcesses(facts, incidents),
        .. LastTimeouts.DescribeSingle(facts, state, faults),
        .. FailedRequests.DescribeLastStall(facts, faults, state),
    ];

    // Incidents that are over must not read as if all were well now.
    private static List<string> FindRest(LogFacts facts, List<LikelyCause> incidents, string told, bool isQuiet)
    {
        var notes = FailedStarts.FindNotes(facts, incidents).ToList();

        // A line is quoted only once.
        if (RepeatedWarnings.DescribeBeside(facts, incidents) is { } warning
            && !told.Contains(warning[warning.IndexOf('"', StringComparison.Ordinal)..], StringComparison.Ordinal))
        {
            notes.Add(warning);
        }

        notes.AddRange(StalledReplications.DescribeRepairedTimeouts(facts, incidents));
        notes.AddRange(NewAddresses.Describe(facts, incidents)
            .Where(note => !told.Contains(note, StringComparison.Ordinal)));

        // Without a cause, the summary says so.
        if (incidents.Exists(one => one.Kind != FaultKind.Unknown) && LogCoverage.DescribeGap(facts) is { } apart)
        {
            notes.Add(apart.TrimEnd());
        }

        if (DroppedEntries.DescribeUnsure(facts) is { } dropped)
        {
            notes.Add(dropped);
        }

        if (DaylightSaving.FindNote(facts) is { } skipped)
        {
            notes.Add(skipped);
        }

        if (isQuiet && LogHealth.DescribeFormer(facts) is { } former)
        {
            notes.Add(former);
        }

        if (isQuiet && facts.Log.Program.ReportsProbes && LogHealth.DescribeEmpty(facts) is { } empty)
        {
            notes.Add($"More members may be down: {empty}.");
        }

        return notes;
    }

    private static ClusterDiagnosis WithoutEvents(ClusterLog log)
    {
        // A stable cluster has no line about its members for weeks, but a full disk or a certificate still shows.
        var facts = new LogFacts(log);
        var state = new EndState(facts.End, [], "");
        var causes = ReportedExits.AddTo(facts, FindLocalFaults(facts)).ConvertAll(Reservations.WithConditionalAdvice);
        var requests = FailedRequests.Find(facts, causes);
        var effects = Interruption.InOrder(FailedSaves.Find(facts, state).Concat(FailedAppends.Find(facts, state))
            .Concat(requests.Select(one => one.ToInterruption(facts))));
        var (verdict, summary) = OpenQuestions.WithoutEvents(log);
        return new ClusterDiagnosis
        {
            Log = log,
            Verdict = effects.Count + causes.Count > 0 ? DiagnosisVerdict.Unclear : verdict,
            Summary = causes.Count > 0 ? SummaryOf(causes) : summary,
            Notes = DiagnosisNotes.Of(log),
            Causes = causes,
            Others = requests.ConvertAll(one => one.ToIncident(facts)),
            Interruptions = effects,
        };
    }

    private static ClusterDiagnosis WithoutUsableLog(ClusterLog log, string summary) => new()
    {
        Log = log with { Events = [] }, // Their authors or their times are wrong.
        Verdict = DiagnosisVerdict.Unclear,
        Summary = summary,
        Notes = log.Omissions,
    };

    private static ClusterDiagnosis WithoutCluster(LogFacts facts)
    {
        var diagnosis = WithoutEvents(facts.Log);
        var fault = ReplicaCauses.DescribeRefused(facts)
            ?? StalledReplications.DescribeUnreachedPrimary(facts, new EndState(facts.End, [], ""));
        string?[] sentences = [OwnLines.DescribeShutdowns(facts), fault, diagnosis.Summary];

        // After a rotation, a broken replication can be all that the nodes of a cluster report.
        var mayBeCluster = fault is not null && facts.MemberCount > 1 && facts.Log.StandaloneStarts.Count == 0;
        return diagnosis with
        {
            Verdict = mayBeCluster ? DiagnosisVerdict.Unclear : diagnosis.Verdict,
            Summary = string.Join(' ', sentences.OfType<string>()),
            Notes = [.. DataLosses.DescribeEmptyCopies(facts), .. diagnosis.Notes],
        };
    }

    /// <summary>Returns the titles of the first causes as one text.</summary>
    public static string SummaryOf(IEnumerable<LikelyCause> causes) =>
        string.Join(' ', causes.Take(MaxInSummary).Select(cause => cause.Title));

    private static ClusterLog AsSingleInstance(ClusterLog log) => log with
    {
        Messages =
        [
            .. log.Messages.Select(seen =>
                seen.Note.IsHarmlessAlone ? seen with { Note = seen.Note with { IsHarmless = true } } : seen),
        ],
    };
}
