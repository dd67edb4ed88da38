namespace GossipLab.Analysis.Diagnosis;

/// <summary>Divides the problems of a log into incidents, and looks for the cause of each.</summary>
internal sealed class IncidentSearch(LogFacts facts)
{
    private const string MayBeSwapped = "Nodes that were away at the same time are told apart only by their roles "
        + "and the order of their return, so they can have each other's state, times and quoted lines.";

    private const int MaxPeriods = 50;
    private const int MaxOfKind = 8;
    private const int MaxUnexplained = 20;
    private const int MaxListedOutages = 3;
    private const double MinShare = 0.1;
    private const double MinTotalShare = 0.3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MinTimeToRemove = TimeSpan.FromMinutes(2);

    // In the order of their evidence: each sees only the problems that those before it do not explain.
    private static readonly Func<LogFacts, Explanation?>[] Specific =
    [
        MemberCauses.Rejected, StalePoolEntries.Find, MemberCauses.NameConflict, KeyMismatches.Find,
        MemberCauses.LeftInRing, MemberCauses.SingleInstance, DuplicateIds.Find, Resets.Find, MergedClusters.Find,
        WrongAddresses.Find, TakeoverSplits.Find, MovedNodes.FindIncident, SwappedAddresses.FindFalseFlags,
        SwappedAddresses.FindNeedlessFailovers,
        ReplicaCauses.WrongAnnouncement, ReplicaCauses.OldAddresses, SwappedAddresses.Find,
        ReplicaCauses.ReplicationBroken, ReplicaCauses.FailoverBlocked, SlowScripts.Find, UnroutedAddresses.Find,
        MemberCauses.SendRefused, MemberCauses.IntentQueue, FailedJoins.NeverJoined, FailedJoins.StoppedContact,
        ForgottenMembers.Find, MovedMembers.FindUnknown, PartialPartitions.Find, SecondPool.Find, SlowLoads.Find,
        RestartedPrimaries.FindStandalone, MissedMembers.CutOff, MissedMembers.Paused, CrashLoops.Find,
        OwnReports.Crash, StoppedProcesses.Find, LoadFailures.Find, FrozenProcesses.FindStated, PausedMachines.Find,
        OneWayCuts.Find, ManySides.Find, Partitions.Find, FrozenProcesses.Find, MissedMembers.Frozen,
        NetworkCauses.FaultyLink, NetworkCauses.BlockedUdp,
    ];

    // These rest on the figures of all that remains.
    private static readonly Func<LogFacts, Explanation?>[] Remaining =
    [
        OverloadedMembers.Find, PacketLosses.Find, StreamCauses.BlockedTcp, StreamCauses.LargePackets,
        ImpairedObservers.FindBlocked, ShortCutOffs.Find,
    ];

    private List<ProblemPeriod> _skipped = [];
    private bool _isAtLimit; // Whether a finder may have had more causes in the last pass.

    /// <summary>Returns the causes: the latest period first, and in each the one that explains most problems.</summary>
    public List<LikelyCause> FindCauses()
    {
        var periods = ProblemPeriod.Find(facts);
        _skipped = [.. periods.OrderByDescending(PriorityOf).Skip(MaxPeriods)];
        return periods.Count == 0 ? [] : facts.SearchEach(periods.Except(_skipped), FindInPeriod);
    }

    /// <summary>Returns what looks like a problem and is none.</summary>
    public List<LikelyCause> FindHarmless(bool isQuiet)
    {
        LikelyCause?[] found = [isQuiet ? MemberCauses.StrayTraffic(facts) : null, .. ReplicaCauses.Planned(facts)];
        return [.. found.OfType<LikelyCause>().Select(WithOwnWords)];
    }

    /// <summary>Returns the failures that none of the causes explains, as incidents.</summary>
    public IEnumerable<LikelyCause> FindUnexplained(List<LikelyCause> causes)
    {
        var explained = causes.SelectMany(cause => cause.Outages).ToHashSet();
        explained.UnionWith(_skipped.SelectMany(period => period.Outages));
        var rest = facts.AllOutages.Where(outage => outage.IsFailed && !explained.Contains(outage))
            .Where(outage => !causes.Exists(cause => Consistency.IsDuringEnd(outage, cause)))
            .Where(outage => !causes.Exists(cause => Consistency.IsDuringDowntime(outage, cause)))
            .Where(outage => !causes.Exists(cause => Consistency.IsOfSameSilence(facts, outage, cause)))
            .Where(outage => !NewIdentities.IsLateFlag(facts, outage))
            .Where(outage => !StaleVerdicts.IsOfCutOffSide(facts, causes, outage)).ToList();
        var ofAccusers = LoneAccusers.Find(facts, rest);
        rest = [.. rest.Except(ofAccusers.SelectMany(incident => incident.Outages))];
        var ofMany = MassFailures.Find(facts, rest);
        return rest.Except(ofMany.SelectMany(incident => incident.Outages))
            .GroupBy(outage => outage.Member).OrderByDescending(outages => outages.Any(outage => outage.IsOpen))
            .ThenBy(outages => (facts.End - outages.Last().End).Ticks / ProblemPeriod.Pause.Ticks)
            .SelectMany(outages => Divide([.. outages]))
            .Take(MaxUnexplained).Select(outages => OwnLines.Amend(facts, Describe(outages)))
            .Select(incident => KeyMismatches.WithAccusers(facts, causes, incident)).Concat(ofAccusers)
            .Concat(ofMany.TakeLast(MaxUnexplained));
    }

    /// <summary>Returns what the reader has to know about the causes.</summary>
    public IEnumerable<string> Notes(List<LikelyCause> causes)
    {
        if (_skipped.Count > 0)
        {
            var when = facts.Between(_skipped.Min(one => one.Problems[0].At), _skipped.Max(one => one.Problems[^1].At));
            yield return $"Only {MaxPeriods} periods with problems were examined. The logs have "
                + $"{LogFacts.Count(_skipped.Count, "further one")}, {when}. Give the lines of that time separately.";
        }

        var skipped = facts.ShareOf(_skipped.Sum(period => period.Problems.Count));
        var implied = facts.ShareOf(problem => IsOfLostMajority(problem) || IsOfMove(causes, problem));
        var rest = 1 - causes.Sum(cause => cause.Share) - implied - skipped;
        if (causes.Exists(cause => cause.Share > 0) && rest >= MinTotalShare)
        {
            yield return FormattableString.Invariant($"{100 * rest:0} % of the lines that report a problem, such as ")
                + "a suspicion or a failure, remain unexplained by the causes that were found.";
        }

        if (causes.Exists(cause => cause.Period.Status == IncidentStatus.Unknown && !cause.IsHarmless))
        {
            yield return "A fault can end without a line, so the logs do not tell whether one that was \"last seen\" "
                + "lasts. Look whether new lines like the quoted ones still appear.";
        }

        var reservations = Reservations.FindNotes(facts, causes).Concat(JoinDelays.FindNotes(facts, causes));
        var remarks = IdleReplicas.Describe(facts).Concat(RaftPort.FindNotes(facts, causes));
        foreach (var note in reservations.Concat(remarks))
        {
            yield return note;
        }

        int[] replaced =
            [.. facts.AllOutages.Where(one => EndState.HasNewId(facts, one)).Select(one => one.Member).Distinct()];
        if (replaced.Except(facts.Log.ForgetRequests.Select(found => found.Subject)).Any())
        {
            yield return $"{NewIdentities.DescribeOrigin(facts, replaced)} The old id stays failed until it is removed "
                + "(CLUSTER FORGET), which not every version logs. The new one is a member only after it was added. A "
                + "later failure of it can appear as part of the first.";
        }

        if (NewIdentities.Describe(facts) is { } unflagged)
        {
            yield return unflagged;
        }

        // Nobody removes a node within moments of its failure, and its log is then usually gone with it.
        if (facts.Log.Program.UnseenRemoval is { } removal && facts.AllOutages.Any(outage =>
            outage is { IsOpen: true, First.Kind: not LogEventKind.Unheard } && !replaced.Contains(outage.Member)
            && facts.Log.ForgetRequests.All(request => request.Subject != outage.Member)
            && (!facts.Log.Members[outage.Member].HasFile || facts.End - outage.From > MinTimeToRemove)))
        {
            yield return removal;
        }

        int[] inferred = [.. Enumerable.Range(0, facts.MemberCount).Where(one => facts.Log.Members[one].IsInferred)];
        if (inferred.Length > 0)
        {
            yield return $"No known line has the id of {facts.NamesOf(inferred)}. A failed node was matched with the "
                + "only log that does not report its failure, which is right if these are the logs of all nodes."
                + (inferred.Length > 1 ? $" {MayBeSwapped}" : "");
        }
    }

    // Many failures of a member are one incident. But one that follows long after the others has a start of its own.
    private static IEnumerable<LogOutage[]> Divide(LogOutage[] outages)
    {
        if (outages.Length <= MaxListedOutages)
        {
            return outages.Chunk(1);
        }

        var start = Enumerable.Range(1, outages.Length - 1)
            .LastOrDefault(place => outages[place].From - outages[place - 1].End > ProblemPeriod.Pause);
        return start == 0 ? [outages] : [outages[start..], outages[..start]];
    }

    // A scanner causes the same lines, but no failure of a member or of its joins, and no leave without a return.
    private bool IsFailureByKey(LikelyCause cause) => cause.Kind == FaultKind.KeyMismatch
        && (cause.Outages.Any(outage => outage.IsFailed && cause.Members.Contains(outage.Member))
            || cause.Problems.Any(found => found.IsJoin && cause.Members.Contains(found.Author))
            || cause.Members.Any(member => facts.About(member, TimeSpan.MinValue, cause.From)
                .LastOf(found => found.Kind is LogEventKind.Joined or LogEventKind.Left)?.Kind == LogEventKind.Left));

    // The others lose the majority because members are missing, and each of those has an incident.
    private bool IsOfLostMajority(LogEvent problem) => problem.Kind is LogEventKind.LostMajority or LogEventKind.Unheard
        && facts.AllOutages.Any(outage => outage.First.Kind == LogEventKind.Unheard && outage.Contains(problem.At)
            && problem.At - outage.From <= MajorityLosses.Together);

    // These causes rest on new addresses, and not on the problems that follow from them.
    private static bool IsOfMove(List<LikelyCause> causes, LogEvent problem) => causes.Exists(cause =>
        cause is { Kind: FaultKind.TakenAddress } or { Kind: FaultKind.OldAddresses, Share: 0 }
        && problem.At >= cause.From - Moment && problem.At <= cause.To);

    // What lasts comes first, then failures and crashes, then mere suspicions.
    private (bool, bool) PriorityOf(ProblemPeriod period) => (
        period.Outages.Any(outage => outage.IsOpen) || period.Problems.Exists(IsRecent),
        period.Problems.Exists(found => found.IsFailure || found.Kind == LogEventKind.Started));

    private bool IsRecent(LogEvent problem) => facts.End - problem.At <= ProblemPeriod.Pause;

    private List<LikelyCause> FindInPeriod()
    {
        var total = facts.Problems.Count;
        var causes = FindSpecific();

        // One incident can hide another from a finder that comes earlier.
        if (causes.Count > 0)
        {
            causes.AddRange(FindSpecific());
        }

        // A fault that lasts for days makes one period of all others. Without its problems, they fall apart.
        if (_isAtLimit && ProblemPeriod.Find(facts) is [_, _, ..] parts)
        {
            causes.AddRange(facts.SearchEach(parts.OrderByDescending(PriorityOf).Take(MaxOfKind), FindSpecific));
        }

        causes.AddRange(Remaining.SelectMany(Apply));

        // The problems of such a cause stay removed, so that no weaker rule explains them.
        causes.RemoveAll(cause => !LogCoverage.Supports(facts, cause) || ScatteredLosses.CanImitate(facts, cause));
        var isMostExplained = causes.Sum(ShareOf) >= MinTotalShare;
        return
        [
            .. causes.Where(cause => cause.IsStated || IsFailureByKey(cause)
                    || (isMostExplained && (ShareOf(cause) >= MinShare || cause.Kind == FaultKind.BlockedUdp
                        || cause.Outages.Any(outage => outage.IsFailed))))
                .OrderByDescending(cause => cause.Share).Select(WithOwnWords),
        ];

        double ShareOf(LikelyCause cause) => (double)cause.Problems.Count / total;
    }

    private List<LikelyCause> FindSpecific()
    {
        var found = Array.ConvertAll(Specific, finder => Apply(finder).ToList());
        _isAtLimit = Array.Exists(found, causes => causes.Count == MaxOfKind);
        return [.. found.SelectMany(causes => causes)];
    }

    private IEnumerable<LikelyCause> Apply(Func<LogFacts, Explanation?> finder)
    {
        for (var count = 0; count < MaxOfKind && facts.Problems.Count > 0 && finder(facts) is { } found; count++)
        {
            var cause = facts.Explain(found);
            if (cause.Problems.Count == 0)
            {
                yield break;
            }

            yield return cause;
        }
    }

    private LikelyCause WithOwnWords(LikelyCause cause)
    {
        var advice = cause switch
        {
            { Kind: FaultKind.FailoverBlocked, Period.Until: not null } => ReplicaCauses.PastFailoverAdvice,
            _ when MovedNodes.IsAfterRepair(facts, cause) => cause.Advice,
            { Advice: SecondPool.AdviceWithRaft or StreamCauses.LinkAdvice } => cause.Advice,
            _ when CrashLoops.IsOfDisk(facts, cause) => OwnReports.DiskAdvice,
            _ when ReplicaCauses.IsHandover(facts, cause) => ReplicaCauses.HandoverAdvice,
            { Kind: FaultKind.Shutdown } when ReplicaCauses.IsShutdownOfReplicas(facts, cause)
                && cause.Outages.Any(outage => EndState.HasNewId(facts, outage))
                && !cause.Members.Any(member => DuplicateIds.IsShared(facts, member)) =>
                "Check that it is a replica again (CLUSTER REPLICATE): it has lost its saved state.",
            _ when ReplicaCauses.IsShutdownOfReplicas(facts, cause) => ReplicaCauses.ShutdownAdvice,
            _ => facts.Log.Program.Advice.GetValueOrDefault(cause.Kind, cause.Advice),
        };
        return cause with { Advice = ReplicaCauses.AdviseOnVotes(facts, cause, advice) ?? advice };
    }

    // A process that ends takes its verdicts with it. Other processes show the return, but not how long those lasted.
    private bool HasOutlivedListers(LogOutage outage) => facts.Log.Program.ReportsProbes
        && outage.Listers.All(lister => facts.Log.Members[lister].Last < outage.End - MaxSilence
            || facts.Next(lister, LogEventKind.Started, outage.To)?.At <= outage.End + Moment);

    private string DescribeOldSuspicion(LogOutage outage, LogEvent loss)
    {
        var text = $"{facts.NameOf(loss.Author)}, which reported that first, had lost the majority at "
            + $"{facts.TimeOf(loss.At)}. When a cut of the network ends, nodes can flag healthy ones because of old "
            + "suspicions.";
        var wasFlagged = facts.OutagesOf(loss.Author).Any(own => own.From < outage.From - Moment && own.End > loss.At);
        return wasFlagged ? text : $"{text} The logs do not tell which nodes were cut off.";
    }

    private LikelyCause Describe(LogOutage[] outages)
    {
        var member = outages[0].Member;
        var isOpen = Array.Exists(outages, outage => outage.IsOpen);
        var hasLostListers = !isOpen && HasOutlivedListers(outages[^1]);
        int[] listers = [.. outages.SelectMany(outage => outage.Listers).Distinct().Order()];
        var (title, advice) = DescribeAbsence(outages, hasLostListers);
        var witnessedUntil = outages[^1].FindEndOfWitnesses(facts.Log);
        if (witnessedUntil is null && Removals.FindForced(facts, outages[^1]) is { } removal
            && !Removals.FollowsOwnLeave(facts, removal))
        {
            title += $" {Removals.Describe(facts, removal)}";
        }

        var end = HeldFlags.FindLateReturn(facts, outages[^1])?.At ?? outages[^1].End;
        var period = new IncidentPeriod(outages[0].From, isOpen ? null : end)
        {
            MayEndEarlier = hasLostListers,
            LastSeen = witnessedUntil,
        };
        if (!isOpen && outages[^1].IsEndUnreported)
        {
            title += $" It ran at {facts.TimeOf(outages[^1].End)}, but no known line of {facts.NamesOf(listers)} "
                + "takes the verdict back.";
            period = period with { Until = null, LastSeen = outages[^1].To };
        }
        else if (!isOpen && OwnSideReturns.FindUnconvinced(facts, member, outages[^1].End) is [_, ..] holders)
        {
            title += $" Others saw it again at {facts.TimeOf(outages[^1].End)}, but no known line of "
                + $"{facts.NamesOf(holders)} does, so a cut between them may last.";
            period = period with { Until = null, LastSeen = outages[^1].To };
        }

        return new LikelyCause(FaultKind.Unknown, [member])
        {
            Title = title,
            Advice = advice,
            From = outages[0].From,
            To = outages[^1].To,
            Period = period,
            Outages = outages,
            For =
            [
                facts.Cite($"That is in the log of {facts.NamesOf(listers)}.", found => found.Subject == member
                    && found.IsFailure && found.At >= outages[0].From && (isOpen || found.At <= outages[^1].End)),
            ],
        };
    }

    private (string Title, string Advice) DescribeAbsence(LogOutage[] outages, bool hasLostListers)
    {
        var member = outages[0].Member;
        var what = outages[0].First.Kind == LogEventKind.Unheard ? "missing" : facts.Log.Program.FailedWord;
        var pool = Array.TrueForAll(outages, outage => outage.First.IsSecondPool) ? " in the WAN pool" : "";
        var extent = outages switch
        {
            _ when Episodes.AreCountable(facts, outages) => $" {outages.Length} times",
            [_, _, ..] => " more than once",
            [{ IsOpen: false } only] when only.First.Kind == LogEventKind.Unheard =>
                $" {UnheardNodes.DescribeTime(facts)}",
            [_] when hasLostListers => "",
            [{ IsOpen: false, IsEndUnreported: false } only] => $" {HeldFlags.DescribeDuration(facts, only)}",
            _ => "",
        };
        var byWhom = DividedViews.ByWhom(facts, outages);
        var title = $"{facts.NameOf(member)} was {what}{pool}{byWhom}{extent}. No cause was found.";
        var advice = WrongAddresses.Advise(facts, outages[0]) ?? OpenQuestions.NextStep(facts, [member]);
        var first = facts.TimeOf(facts.Log.Members[member].First.GetValueOrDefault());
        if (LogCoverage.BeginsLate(facts, outages[0]) && first != facts.TimeOf(outages[0].From))
        {
            title += $" Its own log begins only at {first}.";
            if (LoneVerdicts.FindLoneAccuser(facts, member) is null)
            {
                advice = OpenQuestions.LongerLogs;
            }
        }

        if (outages is [var single] && Recoveries.FindLossBefore(facts, single) is { } loss)
        {
            title = $"{facts.NameOf(member)} was {what}{extent}, although it ran. {DescribeOldSuspicion(single, loss)}";
            advice = $"Check the network between the primaries at {facts.TimeOf(loss.At)}, and just before.";
        }
        else if (outages is [var quiet] && MissedMembers.WasRefusingBefore(facts, quiet))
        {
            title += " It did not restart, so it stood still or was cut off. A node that already refuses commands "
                + "writes no line about a cut.";
            advice = AdviceSteps.Join(FrozenProcesses.Advice, "Check its network and its firewall at that time.");
        }

        return (title, advice);
    }
}
