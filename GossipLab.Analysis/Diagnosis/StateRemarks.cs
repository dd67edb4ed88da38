namespace GossipLab.Analysis.Diagnosis;

/// <summary>Adds to the state at the end what follows from the causes, and what no missing member shows.</summary>
internal static class StateRemarks
{
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Recent = TimeSpan.FromSeconds(10);

    // An agent repeats a request that has failed within this time.
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(30);

    /// <summary>Returns the state with these sentences.</summary>
    public static EndState Add(LogFacts facts, List<LikelyCause> causes, List<LikelyCause> others, EndState state)
    {
        var remarks = FindDetails(facts, causes, others, state);
        var amended = state with
        {
            Text = string.Join(' ', remarks.Prepend(state.Text)),
            TimesOfDataLoss = facts.DataWarnings.ConvertAll(warning => warning.At),
            Roles = ShardMembers.Of(facts, causes, state),
            NonVoters = [.. RaftServers.FindWithoutVote(facts, state)],
        };
        var quorum = LostQuorum.Find(facts, causes, state);
        if (quorum is not null)
        {
            var voters = facts.Servers.FindAll(server => !LostQuorum.WasRemovedBefore(facts, server));
            amended = amended.With(quorum, voters);
        }

        var urgent = quorum is null ? FindUrgent(facts, causes, others, state)
            : DescribeWitnesses(facts, causes, state).Append(DataLosses.Summarize(facts)).OfType<string>();
        amended = urgent.Aggregate(amended, (told, next) => told.WithHeadline(next));
        if (LogCoverage.DescribeLoneLog(facts) is { } lone)
        {
            amended = amended.WithHeadline(lone);
        }

        var newNames = RenamedAgents.Describe(facts, causes, state);
        amended = newNames.Aggregate(amended, (told, next) => told.WithHeadline(next));
        amended = FarSides.WithSilence(facts, causes, amended);
        if (MemberLists.DescribeContradiction(facts.Log, state) is { } listed)
        {
            amended = amended.WithHeadline(listed);
        }

        if (SeparateClusters.FindDoubt(facts.Log) is { } doubt)
        {
            amended = amended.WithHeadline(doubt);
        }

        if (NewIdentities.DescribeClaims(facts) is { } claims)
        {
            amended = amended.WithHeadline(claims);
        }

        if (FailedStarts.DescribeLasting(facts) is { } failedStarts)
        {
            amended = amended.WithHeadline(failedStarts);
        }

        return HasFault(causes, state) && OwnFaults.DescribeAuthors(facts, state) is { } further
            ? amended.WithHeadline(further) : amended;
    }

    /// <summary>Returns what the obvious repair would miss or destroy.</summary>
    public static List<Caution> FindCautions(
        LogFacts facts, List<LikelyCause> causes, EndState state, List<LaggingReplicas> lagging) =>
    [
        .. facts.Log.Program.HasReplicas ? FindCautionsOnShards(facts, causes, state, lagging)
            : FindCautionsOnVoters(facts, causes, state),

        // Without another fault, the summary quotes them.
        .. Warnings(HasFault(causes, state) ? OwnFaults.Describe(facts, state, isLasting: true) : []),
    ];

    private static List<Caution> FindCautionsOnShards(
        LogFacts facts, List<LikelyCause> causes, EndState state, List<LaggingReplicas> lagging) =>
    [
        .. Rescues(IgnoredFiles.Describe(facts)),
        .. Warnings(lagging.Where(shard => !shard.SeemsEnded).Select(shard => shard.Describe(facts))),
        .. Rescues(NewerSnapshots.Describe(facts, state)),
        .. Rescues(LastCopies.Describe(facts, causes, state)),
        .. Rescues(AbsentReplicas.DescribeOrder(facts, causes, state)),
        .. AbsentReplicas.DescribeOldReport(facts, causes, state).Concat(LastCopies.DescribeSilent(facts, state))
            .Select(text => new Caution(text, HasRescue: true) { IsOfOneRepair = true }),
        .. Rescues(IdleReplicas.DescribeFormerPrimaries(facts)),
        .. Rescues(Succession.Find(facts, state).Select(one => one.Describe(facts, state))),
        .. Warnings(DeniedVotes.DescribeDenial(facts)),
        .. Warnings(FailedHandovers.DescribeTimeouts(facts)),
        .. Rescues(StaleReplicas.DescribeAway(facts, causes, state).Any() ? [] : FailedHandovers.DescribeLags(facts)),
        .. Rescues(FailedHandovers.DescribeWaits(facts)),
        .. Warnings(DuplicateIds.Describe(facts)),
        .. Warnings(RestartedPrimaries.DescribeStandalone(facts)),
    ];

    private static List<Caution> FindCautionsOnVoters(LogFacts facts, List<LikelyCause> causes, EndState state) =>
    [
        .. Warnings(EmptyServers.DescribeBootstrapMode(facts)),
        .. Rescues(EmptyVoters.Describe(facts, state)),
        .. Rescues(LoneLeaders.FindCautions(facts, causes)),
        .. Rescues(RivalLeaders.Find(facts) is { } rivals ? [rivals.Advise(facts)] : []),
        .. Warnings(LoneLeaders.DescribeWithoutOthers(facts, state)),
        .. Warnings(LoneLeaders.DescribeFailedRecovery(facts)),
        .. Warnings(DataLosses.DescribeRollback(facts)),
    ];

    private static IEnumerable<string> FindDetails(
        LogFacts facts, List<LikelyCause> causes, List<LikelyCause> others, EndState state)
    {
        var remarks = DescribeEmptyLogs(facts, state).Concat(DescribeOldLogs(facts, state))
            .Concat(StaleVerdicts.Describe(facts, state.Absent))
            .Concat(RaftPort.DescribeLasting(facts, causes)).Concat(StaleReplicas.DescribeLostShards(facts, state))
            .Concat(LostService.DescribeUnservedSlots(facts, state)).Concat(NewIdentities.DescribeIdle(facts))
            .Concat(LostService.DescribeUnknownRoles(facts, state))
            .Concat(DescribeForgotten(facts, state)).Concat(RaftServers.DescribeNonVoters(facts, state))
            .Concat(KnownServers.DescribeMissing(facts, state)).Concat(ShardChanges.DescribeDeserted(facts, state));
        if (state.Absent.Count > 0 && !causes.Exists(cause => cause.Kind == FaultKind.FailoverBlocked))
        {
            remarks = remarks.Concat(FailedHandovers.DescribeWaitsForVotes(facts));
        }

        if (SilentMembers.DescribeSuspected(facts, state) is { } suspected)
        {
            remarks = remarks.Prepend(suspected);
        }

        if (RaftServers.DescribeLeaderBesideCut(facts, causes, state) is { } leader)
        {
            remarks = remarks.Prepend(leader);
        }

        if (DescribeMargin(facts, causes, state) is { } margin)
        {
            remarks = remarks.Append(margin);
        }

        if (facts.Log.IsFiltered)
        {
            remarks = remarks.Append(FilteredLogs.Describe(facts.Log));
        }

        // An incident that is over must not hide a replication that is broken now.
        if (state.Absent.Count == 0 && causes.Count > 0 && causes.TrueForAll(cause => cause.Period.Until is not null))
        {
            remarks = remarks.Concat(ReplicaCauses.DescribeLostPrimaries(facts))
                .Concat(ReplicaCauses.DescribeJustLostReplicas(facts));
        }
        else if ((HasFault(causes, state) || facts.AllOutages.Count > 0) && !facts.Log.IsFiltered)
        {
            remarks = remarks.Concat(StalledReplications.DescribeTimeouts(facts, state, others));
            if (state.MayLackMembers)
            {
                remarks = remarks.Concat(ReplicaCauses.DescribeJustLostReplicas(facts));
            }
        }

        return remarks;
    }

    private static IEnumerable<Caution> Rescues(IEnumerable<string> texts) =>
        texts.Select(text => new Caution(text, HasRescue: true));

    private static IEnumerable<Caution> Warnings(IEnumerable<string> texts) =>
        texts.Select(text => new Caution(text, HasRescue: false));

    private static bool HasFault(List<LikelyCause> causes, EndState state) => state.Absent.Count + causes.Count > 0;

    private static string[] DescribeWitnesses(LogFacts facts, List<LikelyCause> causes, EndState state) =>
        (MinorityVerdicts.Describe(facts, causes, state) ?? DividedViews.DescribeMutual(facts, causes, state))
            is { } doubt ? [doubt] : [];

    // An incident of a server has the advice on those that have left itself.
    private static string? DescribeMargin(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var hasIncident = causes.Exists(one => one.Period.Until is null && one.Members.Any(facts.Servers.Contains));
        return (hasIncident ? null : DescribeLeftServers(facts, state)) ?? DescribeRemovedServers(facts, causes, state);
    }

    // An orderly leave is no incident, but it uses up the margin of the quorum.
    private static string? DescribeLeftServers(LogFacts facts, EndState state)
    {
        var left = state.Absent.Where(one => one.Kind == Absence.Left).Select(one => one.Member);
        var removed = state.Absent.Where(one => one.Kind == Absence.Removed && left.Any(facts.Servers.Contains))
            .Select(one => one.Member).Where(server => LostQuorum.IsOutsideLastList(facts, server, facts.End));
        int[] rest = [.. facts.Servers.Except(left).Except(removed)];
        var doubted = state.Absent.Where(one => one.Kind != Absence.NotRejoined).Select(one => one.Member)
            .Intersect(rest).ToList();
        if (facts.AreAllServersKnown && rest.Length < facts.Servers.Count && doubted.Count > 0
            && 2 * doubted.Count >= rest.Length)
        {
            return $"Of {facts.Servers.Count} servers, that leaves {facts.NamesOf(rest)}. If "
                + $"{facts.NamesOf(doubted)} cannot be reached, writes fail: look there first.";
        }

        return facts.AreAllServersKnown && rest.Length is > 0 and < RaftServers.UsualMinimum
            && rest.Length < facts.Servers.Count
            ? $"Of {facts.Servers.Count} servers, that leaves {facts.NamesOf(rest)}. Writes need a majority of the "
                + "voters, so bring the others back before you stop a further one." : null;
    }

    // If a further server misses the leader, the margin may already be used up.
    private static bool LacksLeader(LogFacts facts, int absent) => facts.Log.Elections
        .LastOf(found => found.Author != absent && facts.Servers.Contains(found.Author))
        is { Kind: LogEventKind.LeaderMissing } miss && facts.End - miss.At <= MaxElection;

    // The advice on the end of a server says so itself.
    private static string? DescribeRemovedServers(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var absent = state.Absent.Where(one => facts.Servers.Contains(one.Member)).ToList();
        var isOnly = absent is
            [{ Kind: Absence.Removed or Absence.NotRejoined or Absence.Unreached, Member: var server }]
            && facts.Servers.Count == RaftServers.UsualMinimum
            && !causes.Exists(cause => Consistency.IsEnd(cause) && cause.Affected.Contains(server));
        var isLeader = RaftServers.DescribeMissedLeader(facts, causes, state) is not null;
        var isSplit = LoneLeaders.DescribeLasting(facts, causes, state) is not null;
        return isOnly && !isLeader && !isSplit && !LacksLeader(facts, absent[0].Member)
            ? $"Stop no other server until {facts.NameOf(absent[0].Member)} is back and votes: writes need a majority "
                + "of the voters." : null;
    }

    private static IEnumerable<string> DescribeEmptyLogs(LogFacts facts, EndState state)
    {
        var members = state.Absent.Select(one => one.Member)
            .Where(member => facts.Log.Members[member] is { IsInferred: true, HasLog: false }).Order().ToList();
        if (members.Count > 0)
        {
            yield return $"Only an empty log points to {facts.NamesOf(members)}: it can also be a node whose log is "
                + "missing.";
        }

        int[] unseen =
        [
            .. Enumerable.Range(0, facts.MemberCount).Except(state.Absent.Select(one => one.Member))
                .Where(member => facts.Log.Members[member] is { HasFile: true, HasLog: false })
                .Where(member => !facts.About(member).Any()),
        ];

        // A member of memberlist that runs writes a line for each failure.
        var isTelling = !facts.Log.Program.ReportsProbes || facts.AllOutages.Any(outage => outage.IsFailed);
        if (unseen.Length > 0 && isTelling && !facts.Log.IsFiltered)
        {
            var run = unseen.Length == 1 ? "runs: its log is" : "run: their logs are";
            yield return $"Nothing shows that {facts.NamesOf(unseen)} {run} empty.";
        }
    }

    // The log of a member that is down is not rotated, and the verdict on it is gone with the old lines of the others.
    private static IEnumerable<string> DescribeOldLogs(LogFacts facts, EndState state)
    {
        var verdict = facts.AllOutages.LastOrDefault(one => one is { First.IsSecondPool: false, Listers.Count: > 1 });
        if (verdict is null || !facts.Log.Program.ReportsProbes || facts.Log.IsFiltered)
        {
            yield break;
        }

        var begin = verdict.Listers.Min(lister => facts.Log.Members[lister].First);
        int[] old =
        [
            .. facts.Authors.Except(state.Absent.Select(one => one.Member))
                .Where(author => author != verdict.Member && facts.Log.Members[author].Last < begin - Recent),
        ];
        if (old.Length > 0)
        {
            yield return $"{facts.NamesOf(old)} may be down too: the given lines end before those of the members that "
                + $"report the failure of {facts.NameOf(verdict.Member)} begin.";
        }
    }

    private static IEnumerable<string> DescribeForgotten(LogFacts facts, EndState state) =>
        from absent in state.Absent
        let requests = facts.Log.ForgetRequests
            .Where(found => found.Subject == absent.Member && found.At >= absent.Since.At).ToList()
        where requests.Count > 0
        let authors = facts.NamesOf([.. requests.Select(found => found.Author).Distinct().Order()])
        let place = $"on {authors}, first at {facts.TimeOf(requests[0].At)}"
        let name = facts.NameOf(absent.Member)
        select facts.Log.Members[absent.Member].IsRenamed ? $"CLUSTER FORGET was run for an id of {name} {place}."
            : $"CLUSTER FORGET was run for {name} {place}, so it seems to have been removed on purpose.";

    // The weaker signs, for logs that begin late or lack a server. A step down has a sentence of its own.
    private static string? DescribeMissingLeader(LogFacts facts, EndState state)
    {
        if (!facts.Log.Program.ReportsProbes || LeaderVacancy.DescribeStepDown(facts) is not null)
        {
            return null;
        }

        var gaps = InterruptionSearch.FindReported(facts, state);
        if (gaps.FirstOrDefault(one => InterruptionSearch.IsOfAllThatWrite(facts, one, state)) is { } gap)
        {
            return InterruptionSearch.FindUnseenServers(facts, state).Length > 0
                ? $"{facts.NamesOf(gap.Members)} have found no leader, so writes through them may fail."
                : $"{facts.NamesOf(gap.Members)} find no leader, so writes through them fail.";
        }

        return LeaderVacancy.FindUnproved(facts) is { } open
            ? $"These logs show no leader after {facts.TimeOf(open.From)}, so writes may fail." : null;
    }

    // What the clients of the cluster notice belongs in the headline, also if no member is missing.
    private static IEnumerable<string> FindUrgent(
        LogFacts facts, List<LikelyCause> causes, List<LikelyCause> others, EndState state)
    {
        string?[] faults =
        [
            LoneLeaders.DescribeLasting(facts, causes, state), DemotedServers.DescribeLasting(facts, causes),
            FailedStores.DescribeLasting(facts, causes), TlsFailures.DescribeLasting(facts, causes),
            LeaderVacancy.DescribeStepDown(facts), TakeoverSplits.DescribeLasting(facts, causes),
            UnfinishedLeaves.DescribeLasting(facts), EmptyServers.DescribeLasting(causes, state),
            DuplicateIds.DescribeLasting(facts, causes, state), EmptyVoters.DescribeLasting(facts, state),
        ];
        var incidents = faults.OfType<string>().DefaultIfEmpty(DescribeUnnamedIncident(facts, causes, others, state));
        foreach (var sentence in incidents.Prepend(DescribeRefusedReturn(facts, causes, state))
            .Concat(DescribeWitnesses(facts, causes, state))
            .Append(SlowScripts.DescribeLasting(facts, causes))
            .Append(StalledFollowers.Describe(facts, state))
            .Append(LostService.DescribeSmallerQuorum(facts, state))
            .Append(RaftServers.DescribeOutsiders(facts, state)).OfType<string>()
            .Concat(Resets.DescribeIdle(facts, state)).Concat(Recoveries.DescribeUncleared(facts, state))
            .Concat(UnconfirmedStarts.Describe(facts, state)))
        {
            yield return sentence;
        }

        if (StalledReplications.DescribeFirst(facts, state) is { } unreached)
        {
            yield return unreached;
        }

        if (NewIdentities.DescribeSuccessors(facts, state) is { } successors)
        {
            yield return successors;
        }

        if (MemberLists.DescribeUnlisted(facts, state) is { } unlisted)
        {
            yield return unlisted;
        }

        if (LeaderVacancy.FindLasting(facts, state) is { Until: { } until } vacancy)
        {
            yield return $"No server has led since {facts.TimeOf(vacancy.From)}, as of {facts.TimeOf(until)}, so "
                + "writes fail.";
        }
        else if (RaftServers.FindSilentMajority(facts, state) is [_, ..] servers)
        {
            yield return $"If {facts.NamesOf(servers)} are down, too few servers remain for a quorum, and writes fail.";
        }
        else if (DescribeMissingLeader(facts, state) is { } missing)
        {
            yield return missing;
        }

        var saves = FailedSaves.DescribeLasting(facts, FailedSaves.Find(facts, state), "save a snapshot");
        var appends = FailedSaves.DescribeLasting(
            facts, FailedAppends.Find(facts, state), "write the append-only file");
        foreach (var sentence in saves.Concat(appends))
        {
            yield return sentence;
        }

        if (state.Absent.Count == 0 && FindCandidacy(facts) is { } waiting)
        {
            yield return $"But {facts.NameOf(waiting.Author)} still took its primary for failed at "
                + $"{facts.TimeOf(waiting.At)}, and waited for votes.";
        }

        if (DataLosses.Summarize(facts) is { } loss)
        {
            yield return loss;
        }

        var rivals = RivalLeaders.Find(facts)?.Describe(facts);
        if ((rivals ?? RaftServers.DescribeMissedLeader(facts, causes, state)) is { } leader)
        {
            yield return leader;
        }
    }

    // Without its own log, the last word on such a member is its leave.
    private static string? DescribeRefusedReturn(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        return Describe(FaultKind.KeyMismatch, "has used another key or label")
            ?? Describe(FaultKind.Rejected, "has tried to join, and was rejected");

        string? Describe(FaultKind kind, string what)
        {
            var refused = state.Absent.Where(one => one.Kind == Absence.Left && causes.Exists(cause =>
                cause.Kind == kind && cause.Affected.Contains(one.Member)
                && cause.To - one.Since.At > Recent)).Select(one => one.Member).ToList();
            return refused.Count == 0 ? null : $"Since then, the address of {facts.NamesOf(refused)} {what}.";
        }
    }

    // A headline that names only the missing members reads as if nothing else were wrong.
    private static string? DescribeUnnamedIncident(
        LogFacts facts, List<LikelyCause> causes, List<LikelyCause> others, EndState state)
    {
        var hasFailure = state.Absent
            .Any(one => one.Kind is not (Absence.Left or Absence.FailedEarlier) && !one.IsOld(facts.End));
        var absent = state.Absent.Select(one => one.Member).ToList();
        var faults = causes.FindAll(one => !one.IsHarmless && !(hasFailure && one.Members.Any(absent.Contains)));
        faults.RemoveAll(one => one.Kind == FaultKind.SlowScript); // It has a sentence of its own.
        var which = state.Absent.All(one => one.Kind is Absence.Left or Absence.Retired) ? "But an" : "Another";
        if (faults.FindAll(one => one.Affected.Except(absent).Any()) is [_, ..] ongoing)
        {
            return $"{which} incident is still going on{Whom(ongoing.SelectMany(one => one.Affected))}.";
        }

        faults.AddRange(others.Where(one => (!hasFailure || one.IsStated) && one.Members.Except(absent).Any()));
        faults.RemoveAll(one => one.IsStalledReplication); // They have a sentence of their own.
        var recent = faults.FindAll(IsRecent);
        var whom = Whom(recent.SelectMany(one => one.Members.Except(one.Returned)));
        return recent.Max(one => one.Period.LastSeen) is { } last
            ? $"{which} incident was still seen at {facts.TimeOf(last)}{whom}." : null;

        string Whom(IEnumerable<int> members) => members.Except(absent).Order().ToList() is [_, ..] named
            && named.TrueForAll(HasName) ? $", involving {facts.NamesOf(named)}" : "";

        bool HasName(int member) => member != facts.OnlyAuthor || !facts.Log.Members[member].IsAnonymous;

        bool IsRecent(LikelyCause one) => facts.End - one.Period.LastSeen <= (IsSeldomSeen(one) ? MaxRetry : Recent);

        static bool IsSeldomSeen(LikelyCause one) => one
            is { Kind: FaultKind.Unknown or FaultKind.Rejected, Problems: [] }
            or { Kind: FaultKind.PartialPartition or FaultKind.ReplicaBufferFull };
    }

    // Logs without their start can lack the flag that has led to the election.
    private static LogEvent? FindCandidacy(LogFacts facts) => facts.Log.Candidacies.LastOf(waiting =>
        facts.End - waiting.At <= MaxElection && !facts.By(waiting.Author, waiting.At, facts.End).Any());
}
