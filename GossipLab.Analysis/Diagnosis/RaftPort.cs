namespace GossipLab.Analysis.Diagnosis;

/// <summary>What failed connections to the port of Raft tell about a server: it has stopped, or is blocked.</summary>
internal static class RaftPort
{
    private const int MaxNotes = 2;
    private const int MinTimeouts = 2;
    private const int MaxTimeouts = 200;

    // A leader tries a server again after 10 s at the latest.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan MaxPauseOfBlock = TimeSpan.FromSeconds(90);

    // A server waits for up to 10 s until it starts an election.
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(12);

    private static readonly TimeSpan DialTimeout = TimeSpan.FromSeconds(10);

    // From the start of a block until its first timeout.
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(30);

    /// <summary>Returns the refusals of a member. The port tells the member only if no other has that host.</summary>
    public static IEnumerable<LogEvent> RefusalsOf(LogFacts facts, int member)
    {
        if (facts.Log.RaftRefusals.Count == 0)
        {
            return [];
        }

        var others = Enumerable.Range(0, facts.MemberCount).Where(other => other != member).SelectMany(HostsOf);
        var own = HostsOf(member).Except(others).ToHashSet();
        return facts.Log.RaftRefusals.Where(found =>
            found.Subject == member || own.Contains(LogAddress.Host(facts.AddressOf(found))));

        IEnumerable<string> HostsOf(int one) => facts.Log.Members[one].Addresses.Select(LogAddress.Host);
    }

    /// <summary>
    /// Returns whether a refusal shows that a member had ended. A firewall can refuse too, but then the member writes
    /// on, or goes on to answer the probes.
    /// </summary>
    public static bool ShowsEnd(LogFacts facts, int member, LogEvent refusal)
    {
        var log = facts.Log.Members[member];
        if (log.Last > refusal.At)
        {
            var start = facts.Next(member, LogEventKind.Started, refusal.At)?.At;
            var nextLine = log.FindSilenceBefore(refusal.At) is { } gap && gap.To >= refusal.At ? gap.To : refusal.At;
            return start - nextLine <= StoppedProcesses.Ending;
        }

        // The witness would have missed it, unless it has not listed it since its own start, or its log is too short.
        var witness = facts.Log.Members[refusal.Author];
        var wouldMiss = witness.First <= refusal.At - MaxDelay && witness.Last > refusal.At + MaxPause
            && !facts.Restarts.Any(start => start.Author == refusal.Author && start.At > log.Last);
        return facts.Log.IsFiltered || !wouldMiss
            || facts.OutagesOf(member).Any(outage => outage.IsOpen || outage.End >= refusal.At);
    }

    /// <summary>Returns the refusals of a member that is missed, from the end of its log on.</summary>
    public static IEnumerable<LogEvent> During(LogFacts facts, LogOutage outage) => AfterLog(facts, outage.Member)
        .Where(found => found.At >= outage.From - MaxPause && (outage.IsOpen || found.At <= outage.End));

    /// <summary>Returns whether a member is silent, and refuses connections up to the end of the logs.</summary>
    public static bool StillRefuses(LogFacts facts, int member) => AfterLog(facts, member)
        .Any(refusal => facts.End - refusal.At <= MaxPause
            && !facts.About(member, refusal.At, facts.End).Any(found => found.Kind == LogEventKind.Joined));

    /// <summary>Says which of the members that are down no longer even refuse connections.</summary>
    public static IEnumerable<string> DescribeLostHosts(LogFacts facts, List<AbsentMember> absent)
    {
        foreach (var (member, _, _) in absent.Where(one => one is { Kind: Absence.Down, AsOf: null }))
        {
            if (AfterLog(facts, member).LastOrNull() is not { } refusal)
            {
                continue;
            }

            var timeouts = facts.Log.RaftTimeouts
                .Where(found => found.Subject == member && found.Author == refusal.Author && found.At > refusal.At);
            if (timeouts.Count() >= MinTimeouts)
            {
                var name = facts.NameOf(member);
                yield return $"Connections of {facts.NameOf(refusal.Author)} to {name} were refused until "
                    + $"{facts.TimeOf(refusal.At)}, and then timed out. So a machine or the network has failed too, "
                    + $"and only the log of {name} would show a restart.";
            }
        }
    }

    /// <summary>Returns an incident for each member that nobody misses, but that is silent and refuses.</summary>
    public static IEnumerable<LikelyCause> FindStopped(LogFacts facts, EndState state)
    {
        foreach (var (member, _, _) in state.Absent.Where(one => one.Kind == Absence.Silent))
        {
            var refusals = AfterLog(facts, member).ToList();

            // A leader no longer tries a server that it has removed.
            var isReaped = facts.Log.Side.Of(LogEventKind.Reaped)
                .Any(found => found.Subject == member && found.At > facts.Log.Members[member].Last);
            if (refusals.Count == 0 || (facts.End - refusals[^1].At > MaxPause && !isReaped))
            {
                continue;
            }

            yield return DescribeEnd(facts, member, refusals);
        }
    }

    /// <summary>Returns an incident for each failed member without a cause that is silent and refuses.</summary>
    public static List<LikelyCause> FindFailed(LogFacts facts, List<LikelyCause> causes)
    {
        var lasting = causes.Where(cause => cause.Period.Until is null && !HasFallenSilent(cause))
            .SelectMany(cause => cause.Members).ToHashSet();
        var failed = facts.AllOutages.Except(causes.SelectMany(cause => cause.Outages))
            .Where(outage => outage.IsOpen && !lasting.Contains(outage.Member))
            .Where(outage => !outage.First.IsSecondPool || facts.Log.Members[outage.Member].HasFile
                || facts.About(outage.Member).All(found => found.IsSecondPool))
            .GroupBy(outage => outage.Member);
        var stopped = new List<LikelyCause>();
        foreach (var outages in failed)
        {
            var member = outages.Key;
            var outage = outages.LastOrDefault(one => !one.First.IsSecondPool) ?? outages.Last();
            var back = facts.About(member).LastOf(found => found.Kind == LogEventKind.Joined)?.At;
            var refusals = During(facts, outage).Where(found => !(found.At <= back)).ToList();

            // Without its log, only further refusals show that it was not started again.
            if (refusals.Count == 0 || OwnLines.FindFinalShutdown(facts, member) is not null
                || (!facts.Log.Members[member].HasFile && facts.End - refusals[^1].At > MaxPause))
            {
                continue;
            }

            var cause = facts.Explain(new Explanation(DescribeEnd(facts, member, refusals), found =>
                found.Subject == member && found.At >= outage.From && ProcessEnds.CanExplain(found)));
            stopped.Add(cause with { Outages = [outage] });
        }

        return stopped;

        // A fault that its member no longer reports says nothing about a later failure.
        static bool HasFallenSilent(LikelyCause cause) =>
            cause is { Kind: FaultKind.SendRefused, Period.Status: IncidentStatus.Unknown };
    }

    /// <summary>Adds the servers with which connections time out without trouble of the gossip, if any.</summary>
    /// <remarks>Raft notices a cut before the second pool does. Its first timeouts are the start of that cut.</remarks>
    public static void AddBlocked(LogFacts facts, List<LikelyCause> causes)
    {
        var timeouts = facts.Log.RaftTimeouts.Concat(facts.Log.Side.Of(LogEventKind.RaftProhibited))
            .OrderBy(one => one.At).TakeLast(MaxTimeouts)
            .Where(one => IsListed(facts, one) && !causes.Exists(cause => PartialPartitions.Explains(cause, one)));
        var blocks = LogFacts.Split(timeouts, MaxPauseOfBlock).SelectMany(listed => FindBlocked(facts, listed));
        foreach (var block in blocks.Where(cause => !ScatteredLosses.CanImitate(facts, cause)))
        {
            var cut = causes.FindIndex(cause => cause is { Kind: FaultKind.BlockedRaft, Problems: [_, ..] }
                && block.Members.All(cause.Members.Contains) && block.Period.Until is null
                && cause.From > block.To && cause.From - block.To <= MaxDelay);
            if (cut < 0)
            {
                causes.Add(block);
            }
            else
            {
                causes[cut] = causes[cut] with { Period = causes[cut].Period with { From = block.From } };
            }
        }
    }

    private static IEnumerable<LikelyCause> FindBlocked(LogFacts facts, List<LogEvent> listed)
    {
        var timeouts = listed.FindAll(one => !GossipTrouble.IsNear(facts, one, MaxPause));
        if (timeouts.Count < MinTimeouts)
        {
            yield break;
        }

        // Once the block is shown, trouble of the gossip with a third member hides none of its other signs.
        timeouts = listed.FindAll(one => timeouts.Contains(one) || !GossipTrouble.IsBetween(facts, one, MaxPause));
        var members = FindEnds(timeouts);
        var last = FindLastRequest(facts, timeouts, timeouts[^1]);

        var between = members is [_] ? $"{facts.NamesOf(members)} and other servers" : facts.NamesOf(members);
        var isOneWay = members.Length > 1 && EventIndex
            .Within(EventIndex.AsArray(facts.Log.RaftTimeouts), timeouts[0].At, timeouts[^1].At).Concat(timeouts)
            .All(one => one.Subject == timeouts[0].Subject);
        var target = isOneWay ? $" All of them went to {facts.NameOf(timeouts[0].Subject)}." : "";
        target += DescribeFurtherVictims(facts, timeouts, last.At);
        var loss = FindLossOfLeadership(facts, members, timeouts[0]);
        var from = (loss ?? FindFirstMiss(facts, timeouts[0]))?.At ?? timeouts[0].At;
        var before = loss is not { } step ? "" : $" The first of these came at {facts.TimeOf(timeouts[0].At)}, but "
            + $"{facts.NameOf(step.Author)} had stepped down as the leader before, which a block causes too.";
        var election = FindElectionAfter(facts, timeouts, last.At);
        var after = election is not { } won ? "" : $" {facts.NameOf(won.Author)} was elected at "
            + $"{facts.TimeOf(won.At)}, so it reached a majority again. That does not show that all connections work.";
        var until = election?.At;
        var repair = FindRepair(facts, [.. timeouts, last]);
        if (repair is { } at && !(at - election?.At > MaxPause))
        {
            until = at;
            after = $" Each of these ports was reached again by {facts.TimeOf(at)}.";
        }

        // A block at several servers can be repaired at some of them.
        var latest = timeouts.FindAll(one => timeouts[^1].At - one.At <= MaxDelay);
        int[] freed = [];
        if (until is null && members.Length > 1 && FindEnds(latest) is [var only])
        {
            freed = [.. members.Except([only])];
            after = $" From {facts.TimeOf(latest[0].At)} on, only those with {facts.NameOf(only)} did.";
        }

        // No line shows a connection to the leader, and attempts from before a repair still time out after it.
        if (until is null && facts.Log.RaftConnections.FirstOf(found => found.At > last.At - DialTimeout
            && latest.Exists(one => one.Author == found.Author && one.Subject == found.Subject)) is { } success)
        {
            var reached = facts.Log.RaftConnections
                .Where(found => found.Author == success.Author && facts.TimeOf(found.At) == facts.TimeOf(success.At))
                .Select(found => found.Subject).Intersect(latest.Select(one => one.Subject)).Order();
            after += $" {facts.NameOf(success.Author)} reached {facts.NamesOf([.. reached])} again at "
                + $"{facts.TimeOf(success.At)}, so this may be repaired.";
        }

        var verb = timeouts.Exists(one => one.Kind == LogEventKind.RaftProhibited) ? "failed" : "timed out";
        yield return new LikelyCause(FaultKind.BlockedRaft, members)
        {
            Returned = freed,
            Title = $"Connections to the port of Raft {verb} between {between}.{target}{before}{after}",
            Advice = "Open the port in the quoted lines for TCP, in both directions: in firewalls, security groups and "
                + "network policies. A whole link that is cut can look the same, so check the route too. A server that "
                + "is cut off there cannot vote, and requests to it fail, so stop no other server meanwhile.",
            IsStated = true,
            From = from,
            To = last.At,
            Period = new(from, until) { LastSeen = last.At, MayEndEarlier = until - last.At > MaxPause },
            For =
            [
                new($"At least {LogFacts.Count(timeouts.Count, "connection")} {verb}, and no known line near them "
                    + "shows trouble of the gossip between their ends.", facts.LinesOf(timeouts)),
            ],
        };
    }

    /// <summary>Returns what the lines of Raft show beside the causes.</summary>
    public static IEnumerable<string> FindNotes(LogFacts facts, List<LikelyCause> causes)
    {
        var excluded = FindExclusions(facts).Where(found => !LoneLeaders.FollowsRecovery(facts, found));
        foreach (var found in excluded.Take(MaxNotes))
        {
            yield return $"{facts.NameOf(found.Author)} was not among the voters of Raft at {facts.TimeOf(found.At)}, "
                + "and no election follows. Only a leader can give a vote to a new server, or to one that it has "
                + "removed. So if there is none, this one need not restore the majority: bring back the other servers. "
                + "If all run and reach each other, but elect nobody for a minute, too few may have a vote and their "
                + "data. Only a recovery with peers.json ends that, and it can lose writes.";
        }

        foreach (var removal in FindRemovedVoters(facts).Take(MaxNotes))
        {
            yield return $"{facts.NameOf(removal.Subject)} was removed at {facts.TimeOf(removal.At)}, "
                + "and has returned while there was no leader. Only a leader can make it a voter again. So "
                + "its return may not restore the majority: bring back the other servers.";
        }

        if (causes.Exists(cause =>
            cause.Kind is FaultKind.BlockedRaft or FaultKind.Partition or FaultKind.PartialPartition))
        {
            yield break;
        }

        var concerned = causes.SelectMany(cause => cause.Members).Union(facts.AllOutages.Select(one => one.Member))
            .ToHashSet();
        var open = facts.Log.RaftTimeouts.Where(found => !concerned.Contains(found.Author)
            && !concerned.Contains(found.Subject)).ToList();
        if (open.Count >= MinTimeouts && FindRepair(facts, open) is null)
        {
            yield return $"No known cause accounts for {LogFacts.Count(open.Count, "connection")} to the port of Raft "
                + $"that timed out, the last from {facts.NameOf(open[^1].Author)} to {facts.AddressOf(open[^1])} at "
                + $"{facts.TimeOf(open[^1].At)}. That port may be blocked, or a server is down or cut off.";
        }
        else if (FindUnaccounted(facts, causes) is [var first, .., var last] all && last.At - first.At >= DialTimeout)
        {
            yield return "No known cause accounts for connections to the port of Raft that timed out "
                + $"{facts.Between(first.At, last.At)}, involving {facts.NamesOf(FindEnds(all))}. That points to the "
                + "network at that time, or to a machine that was away.";
        }
    }

    // The last series of them. A later fault of one of their ends does not explain them.
    private static List<LogEvent>? FindUnaccounted(LogFacts facts, List<LikelyCause> causes)
    {
        var open = facts.Log.RaftTimeouts.TakeLast(MaxTimeouts).Where(found => IsListed(facts, found)
            && !causes.Exists(cause => cause.Members.Any(found.Concerns) && IsNear(found, cause.Period))
            && !facts.OutagesOf(found.Author).Concat(facts.OutagesOf(found.Subject)).Any(outage => outage.IsFailed
                && IsNear(found, new IncidentPeriod(outage.From, outage.IsOpen ? null : outage.End))));
        return LogFacts.Split(open, MaxPauseOfBlock).LastOrDefault();

        static bool IsNear(LogEvent timeout, IncidentPeriod period) =>
            timeout.At >= period.From - DialTimeout && !(timeout.At > period.Until + MaxPause);
    }

    /// <summary>Returns the servers that were removed from the voters, and have returned without a leader.</summary>
    /// <remarks>A removal can have failed. Then the return is followed by an election.</remarks>
    public static IEnumerable<int> FindNonVoters(LogFacts facts)
    {
        var removed = FindRemovedVoters(facts).Select(found => found.Subject).Where(server =>
            !facts.About(server, facts.End - MaxElection, facts.End).Any(found => found.Kind == LogEventKind.Joined));
        return FindExclusions(facts).Select(found => found.Author).Union(removed).Intersect(facts.Servers);
    }

    /// <summary>Returns a sentence for each block that is seen until the end. Its servers stay in the gossip.</summary>
    public static IEnumerable<string> DescribeLasting(LogFacts facts, List<LikelyCause> causes) =>
        from cause in causes
        let last = cause.Period.LastSeen.GetValueOrDefault()
        where cause is { Kind: FaultKind.BlockedRaft, Period.Until: null } && facts.End - last <= MaxPause
        let ends = cause.Members.Except(cause.Returned).ToList()
        let relation = ends.Count == 1 ? "with" : "between"
        select $"Connections of Raft {relation} {facts.NamesOf(ends)} still failed at {facts.TimeOf(last)}.";

    /// <summary>Returns refusals as evidence.</summary>
    public static LogEvidence Cite(LogFacts facts, List<LogEvent> refusals) => new(
        $"At least {LogFacts.Count(refusals.Count, "connection")} to the port of Raft refused: no process listened.",
        facts.LinesOf(refusals));

    /// <summary>Returns the lines in which running servers have no vote, if no election follows.</summary>
    public static IEnumerable<LogEvent> FindExclusions(LogFacts facts) => facts.Log.RaftExclusions.Reverse()
        .DistinctBy(found => found.Author)
        .Where(found => OwnLines.FindFinalShutdown(facts, found.Author) is null && LacksLeaderSince(facts, found));

    // A server that was down during its removal does not know of it, and so does not report it.
    private static IEnumerable<LogEvent> FindRemovedVoters(LogFacts facts)
    {
        if (facts.Vacancies is not [.., { Election: null } vacancy])
        {
            return [];
        }

        // A member with a fault of its own can report the failure after the removal.
        return from server in facts.Servers.Except(facts.Log.RaftExclusions.Select(found => found.Author))
               let before = facts.About(server, TimeSpan.MinValue, vacancy.From)
                   .LastOrDefault(found => IsChange(found) && !found.IsFailure)
               let last = facts.About(server).LastOrDefault(IsChange)
               where before is { Kind: LogEventKind.Left, IsForced: true } && last.Kind == LogEventKind.Joined
               where !LostQuorum.IsRecoveredSince(facts, server, vacancy.From)
               select Removals.FindFirstReport(facts, before);

        static bool IsChange(LogEvent found) => found is { IsAnnouncement: true, IsSecondPool: false }
            && !found.IsReconnect && found.Author != found.Subject;
    }

    // A server that was removed hears of no leader, so another member has to miss one too.
    // Only a leader changes the voters, and it can do so without an election.
    private static bool LacksLeaderSince(LogFacts facts, LogEvent found)
    {
        var later = facts.Log.Elections.Where(one => one.At > found.At).ToList();
        return !later.Exists(one => one.IsElection) && !facts.Log.VoteChanges.Any(change => change.At > found.At)
            && later.Exists(one => one.Kind == LogEventKind.LeaderMissing && one.Author != found.Author
                && (facts.Servers.Contains(one.Author) || !facts.Servers.Any(MayLead)));

        // A client also misses the leader if it asks that very server.
        bool MayLead(int server) => RaftServers.Leads(facts, server) && !facts.HasLeft(server)
            && !facts.OutagesOf(server).Any(outage => outage.IsOpen);
    }

    /// <summary>Returns the incident of a server whose end only refused connections show.</summary>
    public static LikelyCause DescribeEnd(LogFacts facts, int member, List<LogEvent> refusals)
    {
        var first = refusals[0].At;
        var when = facts.Log.Members[member].Last is { } last && facts.TimeOf(last) != facts.TimeOf(first)
            ? $"stopped between {facts.TimeOf(last)}, when its log ends, and" : "had stopped by";
        return new LikelyCause(FaultKind.StoppedProcess, [member])
        {
            Title = $"{facts.NameOf(member)} {when} {facts.TimeOf(first)}."
                + DemotedServers.DescribeDoubt(facts, member, first),
            Advice = StoppedProcesses.Advice,
            IsStated = true,
            From = first,
            To = refusals[^1].At,
            Period = new IncidentPeriod(first, Until: null),
            For = [Cite(facts, refusals)],
            Against = facts.Log.Members[member].HasFile ? [] : [StoppedProcesses.MayBeRejected],
        };
    }

    /// <summary>Returns the members that some failed connections have in common; all their ends if none.</summary>
    public static int[] FindEnds(List<LogEvent> failures)
    {
        int[] ends = [.. failures.SelectMany(found => new[] { found.Author, found.Subject }).Distinct().Order()];
        var common = Array.FindAll(ends, end => failures.TrueForAll(found => found.Concerns(end)));
        return common.Length > 0 ? common : ends;
    }

    // Opening the port only between the servers would not help these.
    private static string DescribeFurtherVictims(LogFacts facts, List<LogEvent> timeouts, TimeSpan until)
    {
        var ports = timeouts.Select(found => found.Subject).ToHashSet();
        var requests = facts.Log.FailedRequests.TakeLast(MaxTimeouts).Where(found => ports.Contains(found.Subject)
            && found.Kind == LogEventKind.RequestTimeout && found.At >= timeouts[0].At && found.At <= until
            && !timeouts.Exists(one => one.Concerns(found.Author))
            && !GossipTrouble.IsBetween(facts, found, MaxPause));
        int[] authors = [.. requests.Select(found => found.Author).Distinct().Order()];
        return authors.Length == 0 ? "" : $" Requests of {facts.NamesOf(authors)} timed out at that port too.";
    }

    // Requests use the same port. Once its server leads, nobody else connects there for Raft.
    private static LogEvent FindLastRequest(LogFacts facts, List<LogEvent> timeouts, LogEvent last)
    {
        var ports = timeouts.Select(found => found.Subject).ToHashSet();
        var later = facts.Log.FailedRequests.TakeLast(MaxTimeouts).Where(found => found.At > last.At
            && found.Kind == LogEventKind.RequestTimeout && ports.Contains(found.Subject)
            && !GossipTrouble.IsBetween(facts, found, MaxPause));
        return LogFacts.Split(later.Prepend(last), MaxPauseOfBlock / 2)[0][^1];
    }

    // Servers can elect a leader beside a block. Only a winner that had reached no majority shows a repair.
    private static LogEvent? FindElectionAfter(LogFacts facts, List<LogEvent> timeouts, TimeSpan last)
    {
        var election = facts.Log.Elections.FirstOf(one => one.Kind == LogEventKind.LeadershipAcquired
            && (one.At > last || AreLaterOnesOld(one)));
        if (election is not { } won || !facts.AreAllServersKnown)
        {
            return null;
        }

        var unreached = timeouts.Where(one => one.Author == won.Author && last - one.At <= MaxPause)
            .DistinctBy(one => one.Subject).Count();
        return 2 * unreached >= facts.Servers.Count ? won : null;

        // Attempts from before the election still time out, at ports that its winner has reached since.
        bool AreLaterOnesOld(LogEvent win) => last == timeouts[^1].At && last - win.At < DialTimeout
            && timeouts.Where(one => one.At >= win.At).All(one => facts.Log.RaftConnections
                .Any(found => found.Subject == one.Subject && found.Author == win.Author && found.At >= win.At));
    }

    /// <summary>Returns when each port of some failed connections was reached again; null if one was not.</summary>
    /// <remarks>Only a leader reports that. An attempt from before the repair can still time out after it.</remarks>
    public static TimeSpan? FindRepair(LogFacts facts, List<LogEvent> timeouts)
    {
        var repairs = timeouts.GroupBy(one => one.Subject)
            .Select(port => facts.Log.RaftConnections.FirstOf(found => found.Subject == port.Key
                && port.Any(one => one.Author == found.Author && one.At < found.At)
                && port.All(one => one.At - DialTimeout < found.At))?.At).ToList();
        return repairs.Contains(null) ? null : repairs.Max();
    }

    // A leader notices a block within seconds. A new connection is tried only later, and takes 10 s to time out.
    private static LogEvent? FindLossOfLeadership(LogFacts facts, int[] members, LogEvent timeout) =>
        facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeadershipLost && members.Contains(found.Author)
            && found.At < timeout.At && timeout.At - found.At <= MaxDelay
            && !GossipTrouble.IsNear(facts, timeout with { At = found.At }, MaxPause)
            && !facts.By(found.Author, found.At - MaxPause, timeout.At)
                .Any(own => own.Kind == LogEventKind.Stopped || facts.Restarts.Contains(own)));

    // A follower whose port is blocked misses the leader before a new connection of that leader has timed out.
    private static LogEvent? FindFirstMiss(LogFacts facts, LogEvent timeout)
    {
        var lines = facts.Log.Elections.Where(found => found.At < timeout.At && timeout.At - found.At <= MaxDelay)
            .ToList();
        return lines.Exists(found => found.Kind != LogEventKind.LeaderMissing) ? null
            : lines.FirstOf(found => found.Author == timeout.Subject && timeout.At - found.At <= MaxPause
                && !GossipTrouble.IsNear(facts, timeout with { At = found.At }, MaxPause));
    }

    // The author's log has to show the join: without it, the member can have failed before that log begins.
    private static bool IsListed(LogFacts facts, LogEvent timeout)
    {
        var from = timeout.At - MaxPause;
        var to = timeout.At + MaxPause;
        var last = facts.About(timeout.Subject, TimeSpan.MinValue, to).LastOf(found => found.Author == timeout.Author
            && found is { IsAnnouncement: true, IsSecondPool: false });
        if (last is not { Kind: LogEventKind.Joined } join || join.At >= from || timeout.Author == timeout.Subject
            || (MovedMembers.IsOfOldAddress(facts, timeout) && !MovedMembers.IsOfOldAddress(facts, join)))
        {
            return false;
        }

        // A process that starts while it is cut off lists nobody, so it suspects nobody.
        return !facts.By(timeout.Author, join.At, timeout.At)
            .Any(found => found is { Kind: LogEventKind.Started, IsLateStart: false } && found.At > join.At);
    }

    // New tags show that it ran, also if its log is missing.
    private static IEnumerable<LogEvent> AfterLog(LogFacts facts, int member)
    {
        var updated = facts.Log.Updates.LastOf(found => found.Subject == member)?.At;
        return RefusalsOf(facts, member)
            .Where(found => !(found.At <= facts.Log.Members[member].Last) && !(found.At <= updated));
    }
}
