namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds processes that ended: one, several in turn, or several at the same time.</summary>
internal static class StoppedProcesses
{
    public const string Advice = "Find out why the process ended: look at the last lines of its log, at its exit code, "
        + "and for a kill by the operating system when memory ran out.";

    public const string ShutdownAdvice =
        "If you planned it, that explains this. Those that hear of a leave do not miss that member.";

    public const string LateLog =
        "A log that begins with the restart, or just before, does not tell whether a crash or a shutdown came first.";

    /// <summary>The reservation for an end that only refused connections show.</summary>
    public static readonly LogEvidence MayBeRejected =
        new("Its log is missing. A firewall that rejects connections causes the same lines.", []);

    private const int ManyMembers = 3;
    private const int MaxCitedEnds = 8;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2.5);
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan InTurn = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromMinutes(2);

    /// <summary>The time in which a process writes its last lines, and the others notice its end or return.</summary>
    public static readonly TimeSpan Ending = TimeSpan.FromSeconds(5);
    private const int ProbesToNotice = 10;

    /// <summary>Returns the first processes that ended in the same way, together or one after the other.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var notice = ProbesToNotice * facts.ProbeInterval;
        var missed = Missed(facts);
        if (FirstGroup(facts, missed, notice) is not [_, ..] ends)
        {
            return null;
        }

        var crashed = ends[0].Restart is { } restart ? TotalOutages.FindCrashedWith(facts, restart) : [];
        if (crashed.Count > 0)
        {
            ends = missed.FindAll(end => end.Restart is { } start && crashed.Contains(start));
        }

        int[] members = [.. ends.Select(end => end.Member).Distinct().Order()];
        var isStated = ends.Exists(end => end.Restart is not null || end.Shutdown is not null || end.IsRefusing);
        var lost = new LostConnections(facts);
        var described = crashed.Count > 0 ? TotalOutages.DescribeCrash(facts, crashed) : Describe(facts, ends, members);
        var cause = described with
        {
            For = [.. Evidence(facts, ends, lost), .. ConsequencesOf(facts, ends)],
            IsStated = isStated,
            Period = new IncidentPeriod(ends.Min(end => lost.FindFirstLoss(end)?.At ?? StartOf(facts, end)),
                ends.Exists(end => end.Until is null) ? null : ends.Max(end => end.Until)),
            Downtimes = [.. ends.DistinctBy(end => end.Member).Select(end => (end.Member, end.From, end.Restart?.At))],
            Rivals = isStated ? [] : [FaultKind.Partition],
            Against = isStated ? [.. FindReservations(facts, ends)] : [DescribeDoubt(facts, ends)],
        };
        cause = cause with { Title = string.Join(' ', EndRemarks.Find(facts, ends, lost).Prepend(cause.Title)) };
        if (ends is [{ Until: null, Outage: { } only }] && LoneVerdicts.FindRefusalBehindCut(facts, only) is { } last)
        {
            cause = cause with { Period = cause.Period with { LastSeen = last.At } };
        }

        return new Explanation(cause, new ProcessEnds(ends, notice).Explain);
    }

    /// <summary>Returns whether only refused connections show an end that lasts, so that the process may run.</summary>
    public static bool RestsOnRefusals(LikelyCause cause) =>
        cause.Period.Until is null && cause.Against.Contains(MayBeRejected);

    /// <summary>Puts that reservation into the title and the advice.</summary>
    public static LikelyCause WithFirewall(LikelyCause cause) => !RestsOnRefusals(cause) ? cause : cause with
    {
        Title = $"{cause.Title} A firewall that rejects connections looks the same.",
        Advice = $"Look whether the process runs. If it does, check the firewall, and add its log.\n{cause.Advice}",
    };

    /// <summary>Returns whether a member was missed long before its start, and only by failed members.</summary>
    public static bool IsUnrelated(LogFacts facts, LogOutage outage, LogEvent start) => !outage.IsWithinSide
        && start.At - outage.From > ProbesToNotice * facts.ProbeInterval
        && outage.Accusers.Concat(outage.Listers).All(accuser => facts.AllOutages.Any(other => other.Member == accuser
            && other.Listers.Count > outage.Listers.Count && other.From < outage.From
            && (other.IsOpen || other.End > outage.From)));

    private static LogEvidence DescribeDoubt(LogFacts facts, List<ProcessEnd> ends)
    {
        const string MayRun =
            "If its log was copied before that time or rotated after it, or if the process hangs, it did not stop.";
        var requests = facts.Log.FailedRequests.Concat(ends.SelectMany(end => facts.About(end.Member)))
            .Where(found => found.Kind is LogEventKind.RequestRefused or LogEventKind.ConnectionRefused)
            .Where(found => ends.Exists(end => end.Member == found.Subject
                && (found.At >= end.From - Ending || found.At > facts.Log.Members[end.Member].Last))).ToList();
        if (requests.Count > 0)
        {
            return new LogEvidence($"Requests were refused, but a firewall can do that too. {MayRun}",
                facts.LinesOf(requests));
        }

        var refusals = facts.Within(ends[0].From, ends.Max(end => end.To))
            .Where(found => found.Kind == LogEventKind.PrimaryRefused
                && ends.Exists(end => ReplicationPeers.CanBeAbout(facts, found, end.Member))).ToHashSet();
        return refusals.Count == 0
            ? new LogEvidence($"No refused connection can be tied to it. {MayRun}", [])
            : facts.Cite("A replica is refused by its primary, so some process has ended. The line does not name it, "
                + $"and can be about another node than that of this incident. {MayRun}", refusals.Contains);
    }

    private static IEnumerable<LogEvidence> FindReservations(LogFacts facts, List<ProcessEnd> ends) =>
        ends.Exists(end => end.EndedAt is not null && !facts.Log.Members[end.Member].HasFile)
            ? [MayBeRejected] : FindEarlierHang(facts, ends);

    // A restart shows that the process ended, but not when.
    private static IEnumerable<LogEvidence> FindEarlierHang(LogFacts facts, List<ProcessEnd> ends) =>
        from end in ends.Where(end => end is { Kind: EndKind.Restarted, Outage: not null }).Take(MaxCitedEnds)
        where !facts.Log.Program.ReportsProbes && end.Restart?.At > end.From
        where !facts.Within(end.From - InTurn, end.From)
            .Any(found => OwnLines.ClosesWith(facts, found, end.Member))
        select new LogEvidence($"No known line shows that {facts.NameOf(end.Member)} had ended when it was first "
            + "missed. It may have hung, or its machine may have been away.", []);

    // Without a majority, a member is declared failed and replaced only later.
    private static TimeSpan DeclaredAt(LogFacts facts, ProcessEnd end) => !end.IsUnheard
        ? end.From : facts.About(end.Member, end.From, end.To)
            .Where(found => found.Kind is LogEventKind.DeclaredFailed or LogEventKind.Failed)
            .Select(found => found.At).FirstOrDefault(end.From);

    private static IEnumerable<LogEvidence> ConsequencesOf(LogFacts facts, List<ProcessEnd> ends) => ends
        .DistinctBy(end => end.Member).Take(MaxCitedEnds)
        .SelectMany(end => Consequences.Of(facts, [.. ends.Select(one => one.Member)], DeclaredAt(facts, end)))
        .DistinctBy(evidence => evidence.Lines is [var line, ..] ? line : evidence.Text);

    // Few survivors do not probe every member before it is back.
    private static List<ProcessEnd> Missed(LogFacts facts)
    {
        var missed = facts.Accused();
        var all = Ends(facts).OrderBy(end => end.From).ToList();
        var restarts = all.Where(end => missed.Contains(end.Member)).Select(end => Period(end.Restart)).ToHashSet();
        return all.FindAll(end => missed.Contains(end.Member) || (Period(end.Restart) is { } period
            && (restarts.Contains(period) || restarts.Contains(period - 1) || restarts.Contains(period + 1))));
    }

    private static List<ProcessEnd> FirstGroup(LogFacts facts, List<ProcessEnd> ends, TimeSpan notice)
    {
        var problems = new EventIndex(facts.Log with { Events = facts.Problems }, found => found.Subject);
        var group = new List<ProcessEnd>();
        foreach (var end in ends)
        {
            var isOpen = problems.Of(end.Member, end.From - notice, end.To).Any(ProcessEnds.CanExplain);
            var distance = end.Restart is null ? 2 * Together : InTurn;
            var isTold = end is { Outage: null, Restart: { } start } && facts.Starts.IsAfterCrash(start)
                && !problems.Of(end.Member, start.At, start.At).Contains(start);
            if (group.Count == 0 ? isOpen
                : !isTold && end.Kind == group[0].Kind && end.From - group[^1].From <= distance)
            {
                group.Add(end);
            }
        }

        group = EndGroups.Narrow(facts, group);

        // The start of a member that was missed for long is in the list twice.
        var restarts = group.Select(end => end.Restart).OfType<LogEvent>().ToHashSet();
        return [.. group.Union(ends.Where(end => end.Restart is { } restart && restarts.Contains(restart)))];
    }

    private static LikelyCause Describe(LogFacts facts, List<ProcessEnd> ends, int[] members)
    {
        var was = members.Length == 1 ? "was" : "were";
        var (kind, verb) = ends[0].Kind switch
        {
            EndKind.Stopped when !ends.Exists(end => end.IsRefusing) || ends.Exists(end => end.IsByElimination) =>
                (FaultKind.StoppedProcess, "probably stopped"),
            EndKind.Stopped => (FaultKind.StoppedProcess, "stopped"),
            EndKind.StoppedOrHung => (FaultKind.StoppedOrHung, "stopped or hung"),
            EndKind.Restarted => (FaultKind.StoppedProcess, "restarted"),
            EndKind.ShutDown => (FaultKind.Shutdown, $"{was} shut down"),
            _ => (FaultKind.Shutdown, $"{was} shut down and restarted"),
        };
        var together = EndGroups.AreInTurn(facts, ends) ? [members[0]] : AtOnce(ends);
        if (together.Length >= ManyMembers && 2 * together.Length > members.Length)
        {
            return MassRestarts.Describe(facts, ends, members, verb);
        }

        var isInTurn = together.Length == 1 && EndGroups.ShowOrder(facts, ends);
        var who = isInTurn ? EndGroups.NameInOrder(facts, ends) : facts.NamesOf(members);
        var order = isInTurn ? " one after the other" : "";
        var failed = Array.FindAll(members, one => ends.Exists(end => end.Member == one && end.IsListedAsFailed));
        var rest = ends[0].Kind switch
        {
            EndKind.StoppedOrHung when ends.Exists(end => end.IsUnheard) => $", {UnheardNodes.MayBeBlocked}",
            EndKind.StoppedOrHung => "; these logs cannot tell which.",
            EndKind.Restarted when ends.Exists(end => facts.Starts.MayHideShutdown(end.Restart)) => $". {LateLog}",
            EndKind.Restarted when members.Length == 1 && ends.Exists(end => end.HasHung) =>
                " after a hang, with no shutdown in the logs: a crash or a kill.",
            EndKind.Restarted => ", with no shutdown in the logs: a crash or a kill.",
            EndKind.Stopped when ends.Exists(end => end.IsUnheard) => ", if these are the logs of all nodes.",
            EndKind.Stopped => $".{EndGroups.DescribeUnproved(facts, ends)}",
            _ when ends.Exists(end => end.WasMissedBeforeShutdown(facts)) =>
                ", but had been missed before that. Either the clocks differ, or another fault came first.",
            _ when ends is [var only] && only.DescribeLateVerdict(facts) is { } late => $". {late}",
            _ when ends is [{ Outage: { } outage, Shutdown: { } stop }, ..] && members.Length == 1
                && SawLeave(facts, outage, stop) =>
                $". Others saw it leave; {facts.NamesOf([.. outage.Listers.Order()])} took that for a failure.",
            _ when ends.TrueForAll(end => end.IsUnheard) => ", and others missed the majority meanwhile.",
            _ when failed.Length == 0 => ", and missed some pings.",
            _ when failed.Length < members.Length => $", and others took {facts.NamesOf(failed)} for failed.",
            _ => ", and others took that for a failure.",
        };
        var times = EndGroups.DescribeOverlap(facts, ends) + EndGroups.DescribeStarts(facts, ends);
        return new LikelyCause(kind, members)
        {
            Title = $"{who} {verb}{order}{rest}{times}",
            Advice = kind switch
            {
                FaultKind.StoppedOrHung => "Look whether the process still exists. If it does, it hangs or its machine "
                    + "stands still. If not, look at its exit code, and for a kill when memory ran out.",
                FaultKind.Shutdown => ShutdownAdvice,
                _ => Advice,
            },
        };
    }

    /// <summary>Returns whether others saw a member leave, although some took it for failed.</summary>
    public static bool SawLeave(LogFacts facts, LogOutage outage, LogEvent stop) => outage.IsFailed
        && facts.About(outage.Member, stop.At - Ending, stop.At + Ending).Any(found => found.Author != outage.Member
            && found is { Kind: LogEventKind.Left, IsForced: false, IsSecondPool: false });

    private static TimeSpan StartOf(LogFacts facts, ProcessEnd end) => end is { Restart: not null, Shutdown: null }
        ? MinorityVerdicts.FindLaterWitness(facts.Log, end.Outage) ?? end.Start : end.Start;

    private static long? Period(LogEvent? restart) => restart?.At.Ticks / TimeSpan.TicksPerSecond / 2;

    // Returns the most members that were started within seconds, or missed if they were not started again.
    private static int[] AtOnce(List<ProcessEnd> ends)
    {
        var times = ends.Select(end => (end.Member, At: end.Restart?.At ?? end.From)).OrderBy(end => end.At).ToList();
        var best = 0;
        var length = 0;
        for (int first = 0, last = 0; last < times.Count; last++)
        {
            if (times[last].At - times[first].At > Together)
            {
                first++;
            }

            if (last - first >= length)
            {
                best = first;
                length = last - first + 1;
            }
        }

        return [.. times.Skip(best).Take(length).Select(end => end.Member).Distinct()];
    }

    private static IEnumerable<ProcessEnd> Ends(LogFacts facts)
    {
        var restarts = new EventIndex(facts.Log with { Events = facts.Restarts }, found => found.Author);
        var outages = facts.AllOutages.CountBy(outage => outage.Member).ToDictionary();
        var notice = ProbesToNotice * facts.ProbeInterval;
        var lost = new LostConnections(facts);
        var fresh = new FreshStarts(facts.Log);
        var unexplained = facts.Problems.Where(found => found.Kind == LogEventKind.Started).ToHashSet();

        // With probes, a member that wakes up writes at once. So a later start tells only that the clocks differ.
        var late = facts.Log.Program.ReportsProbes ? 3 * Ending : Ending;
        var lateShutdowns = new HashSet<LogEvent?>();
        foreach (var outage in facts.Outages)
        {
            // A cause does not begin after what it explains.
            if (OwnLines.FindLateShutdown(facts, outage) is { } lateShutdown)
            {
                lateShutdowns.Add(lateShutdown);
                continue;
            }

            var until = outage.ReturnedAt is null ? TimeSpan.MaxValue : outage.End;
            var since = outage.From - (facts.Log.Members[outage.Member].IsRenamed ? notice : Ending);
            if ((outage.IsOpen && IsExact(facts, outage.Member)) || FreshStarts.HasJustJoined(facts, outage))
            {
                since = outage.From;
            }

            // A process can end again seconds after its start. The verdict is then about that end.
            var near = restarts.Of(outage.Member, since, outage.ReturnedAt is null ? until : until + late);
            var restart = near.FirstOf(one => outage.IsListed && one.At > outage.From) ?? near.FirstOrNull();
            var end = new ProcessEnd(outage.Member, outage.From, until) { Outage = outage };

            // A restart that another incident explains is not told twice.
            if (restart is { } other && facts.Starts.IsAfterCrash(other)
                && (!unexplained.Contains(other) || IsUnrelated(facts, outage, other)))
            {
                continue;
            }

            // A suspicion that was about an earlier process does not last until the next restart.
            if (restart is { At: var at } && at - outage.To > notice
                && (outage.HasLapsed(at) || fresh.FindEndOf(outage, at) is not null))
            {
                continue;
            }

            if (restart is { } start && !facts.Starts.RanDuring(outage, start))
            {
                var settled = BeforeNextOutage(facts, start, BeforeNextRestart(restarts, start, start.At + notice));
                var back = settled > outage.To ? settled : outage.To;
                LogEvent? begin = facts.Starts.ShutdownBefore(start) is { } stop ? OwnLines.BeginOf(facts, stop) : null;
                yield return end with { To = back, Restart = start, Shutdown = begin };
            }
            else if (restart is null && ShutdownBefore(facts, outage) is { } shutdown)
            {
                yield return end with { Shutdown = shutdown };
            }
            else if (restart is null
                && (HasEnded(facts, outage, outages[outage.Member]) || lost.ShowsEnd(outage))
                && FindLastingEnd(facts, outage, until, lost) is { } lasting)
            {
                yield return lasting;
            }
        }

        // A quick restart costs only some pings.
        var others = facts.Restarts.Where(one => !lateShutdowns.Contains(facts.Starts.ShutdownBefore(one)));
        foreach (var restart in others)
        {
            var settled = BeforeNextOutage(facts, restart, BeforeNextRestart(restarts, restart, restart.At + Ending));
            yield return new ProcessEnd(restart.Author, restart.At, settled)
            {
                Restart = restart,
                Shutdown = facts.Starts.ShutdownBefore(restart),
                RanAt = facts.Starts.FindLastProbe(restart),
            };
        }
    }

    // Returns null if the member may run, and only writes nothing.
    private static ProcessEnd? FindLastingEnd(LogFacts facts, LogOutage outage, TimeSpan until, LostConnections lost)
    {
        var endedAt = lost.FindEndOf(outage);
        var isRefusing = outage.IsRefusing || lost.IsIdentified(outage) || RaftPort.During(facts, outage).Any()
            || RefusingPrimaries.FindRefusals(facts, outage.Member).Count > 0;
        var isClosed = isRefusing || endedAt is not null;
        if ((!isClosed && MayRunInSilence(facts, outage)) || HasRefutedUnseen(facts, outage))
        {
            return null;
        }

        // Only a member's own probe shows whether a connection was accepted.
        var showsHangs = facts.Log.Program is { ReportsProbes: true, Options.UseStreamPing: true }
            && LogCoverage.CoversProbe(facts, outage) && !LoneVerdicts.MayBeAcrossCut(facts, outage);
        return new ProcessEnd(outage.Member, outage.From, until)
        {
            Outage = outage,
            EndedAt = endedAt,
            IsRefusing = isRefusing,
            MayHang = isClosed ? EndRemarks.FindReopening(facts, outage) is not null
                : !showsHangs || EndRemarks.MayBeListening(facts, outage),
        };
    }

    // Only its own log has the refutation of a member that was started again in time. The others reach no verdict.
    private static bool HasRefutedUnseen(LogFacts facts, LogOutage outage) =>
        outage is { IsFailed: false, ReturnedAt: null } && facts.Log.Program.ReportsProbes
        && (!(facts.Log.Members[outage.Member].HasFile || SilentMembers.MayBeSuspected(facts, outage))
            || facts.Log.Updates.Any(found => found.Subject == outage.Member && found.At > outage.From));

    // A node that has already lost the majority writes nothing when it is cut off. Nor does one that was never added,
    // or one that the others do not reach at its new address.
    private static bool MayRunInSilence(LogFacts facts, LogOutage outage) =>
        facts.Log.Members[outage.Member].IsRenamed && MajorityLosses.IsOutside(facts.By(outage.Member))
        || facts.UnconfirmedAddresses.Exists(change => change.Subject == outage.Member)
        || LoneVerdicts.IsQuietBesideLoneWitness(facts, outage)
        || facts.By(outage.Member).LastOrDefault(found =>
            found.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(found)).Kind == LogEventKind.LostMajority;

    // A node that is back under its id is reached at once. So a verdict after its start is about another failure.
    private static bool IsExact(LogFacts facts, int member) => !facts.Log.Program.ReportsProbes
        && !facts.Log.Members[member].IsRenamed && facts.By(member).Any(found => found.Kind == LogEventKind.Resumed);

    private static TimeSpan BeforeNextRestart(EventIndex restarts, LogEvent start, TimeSpan latest) => restarts
        .Of(start.Author, start.At + Moment, latest).Select(next => next.At - Moment).FirstOrDefault(latest);

    private static TimeSpan BeforeNextOutage(LogFacts facts, LogEvent start, TimeSpan latest) => facts.AllOutages
        .Where(outage => outage.Member == start.Author && outage.From > start.At + Moment && outage.From <= latest
            && (IsExact(facts, start.Author) || FreshStarts.HasJustJoined(facts, outage)
                || FreshStarts.HasEndedAgain(facts, outage) || FreshStarts.IsUnrefuted(outage)))
        .Select(outage => outage.From - TimeSpan.FromTicks(1)).FirstOrDefault(latest);

    private static LogEvent? ShutdownBefore(LogFacts facts, LogOutage outage)
    {
        if (!outage.IsFailed || !facts.HasLeft(outage.Member))
        {
            return null;
        }

        var until = outage.IsOpen ? TimeSpan.MaxValue : outage.End;

        // Without a majority, the verdict on a member whose log ends with its shutdown can come at any later time.
        var isSilent = outage.IsOpen && facts.Log.Members[outage.Member].Last < outage.From;
        var from = isSilent && !facts.Log.Program.ReportsProbes ? TimeSpan.MinValue : outage.From - MaxDetection;
        var last = facts.By(outage.Member, from, until).LastOf(OwnLines.IsStartOrStop);
        if (last is not { Kind: LogEventKind.Stopped } stop)
        {
            return null;
        }

        var begin = OwnLines.BeginOf(facts, stop);
        return begin.At <= outage.From + Ending ? begin : null;
    }

    // A member whose log goes on has not stopped, and one that returns again and again may refuse at a wrong port. A
    // process that hangs accepts connections. One that cannot load its data has that as its cause.
    private static bool HasEnded(LogFacts facts, LogOutage outage, int outageCount)
    {
        var member = facts.Log.Members[outage.Member];
        if ((member.Last > outage.From + Ending && (member.First < outage.End || outage.IsOpen))
            || facts.By(outage.Member).LastOrDefault().IsLoadFailure)
        {
            return false;
        }

        return outage.IsRefusing ? member.HasFile || outageCount == 1
            : EndedLogs.ShowsEnd(facts, outage) || RefusingPrimaries.FindOnset(facts, outage) is not null;
    }

    private static IEnumerable<LogEvidence> Evidence(LogFacts facts, List<ProcessEnd> ends, LostConnections lost)
    {
        var periods = new ProcessEnds(ends, TimeSpan.Zero);
        var refused = facts.Events.Count(IsRefused);
        if (refused > 0)
        {
            yield return facts.Cite(
                $"{LogFacts.Count(refused, "connection")} refused: no process was listening.", IsRefused);
        }

        var ofRaft = ends.Where(end => end.Restart is null).Select(end => end.Outage).OfType<LogOutage>()
            .Take(MaxCitedEnds).SelectMany(outage => RaftPort.During(facts, outage)).ToList();
        if (ofRaft.Count > 0)
        {
            yield return RaftPort.Cite(facts, ofRaft);
        }

        foreach (var end in ends.Where(end => end is { IsRefusing: true, EndedAt: null }).Take(MaxCitedEnds))
        {
            if (RefusingPrimaries.FindRefusals(facts, end.Member) is [_, ..] refusals)
            {
                yield return RefusingPrimaries.Cite(facts, end.Member, refusals);
            }
        }

        var restarts = ends.Select(end => end.Restart).OfType<LogEvent>().ToHashSet();
        if (restarts.Count > 0)
        {
            yield return facts.Cite($"{LogFacts.Count(restarts.Count, "restart")} in the logs.", restarts.Contains);
        }

        var shutdowns = ends.Select(end => end.Shutdown).OfType<LogEvent>().ToHashSet();
        if (shutdowns.Count > 0)
        {
            yield return facts.Cite("The shutdown was requested.", shutdowns.Contains);
        }

        if (facts.Problems.Any(IsInherited))
        {
            yield return facts.Cite("Its pings now arrive at another member, which has got its address. If that one "
                + "belongs to another cluster, the two merge: give each its own key or label.", IsInherited);
        }

        var ended = ends.FindAll(end =>
            end is { Restart: null, Outage: { } outage } && EndedLogs.ShowsEnd(facts, outage));
        foreach (var (member, from, _) in ended.Take(MaxCitedEnds))
        {
            yield return facts.Cite($"{EndedLogs.DescribeEnd(facts, member)}; others continue.",
                found => found.Subject == member && found.IsFailure && found.At >= from);
        }

        if (ended.Count > MaxCitedEnds)
        {
            yield return new LogEvidence(
                $"The same holds for {LogFacts.Count(ended.Count - MaxCitedEnds, "more log")}.", []);
        }

        var first = ends.Select(lost.FindFirstLoss).OfType<LogEvent>().ToHashSet();
        if (first.Count > 0 || ends.Exists(end => end.EndedAt is not null))
        {
            var doubt = ends.Exists(end => end.IsByElimination) ? " Only its time ties it to this incident." : "";
            yield return facts.Cite($"A replication connection was closed or refused, as when a process ends.{doubt}",
                found => first.Contains(found)
                    || ends.Exists(end => end.EndedAt == found.At && OwnLines.ClosesWith(facts, found, end.Member)));
        }

        bool IsInherited(LogEvent found) =>
            found.Kind == LogEventKind.UnexpectedPing && found.Subject != found.Author && periods.Explain(found);

        bool IsRefused(LogEvent found) => found.Kind == LogEventKind.ConnectionRefused && periods.Explain(found);
    }
}
