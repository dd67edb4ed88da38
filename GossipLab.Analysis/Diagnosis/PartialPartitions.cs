namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds partial partitions: two sides do not reach each other, but a further member reaches both. It passes on their
/// pings and their gossip, so verdicts come and go, and a return is no repair. Connections take no such detour.
/// </summary>
internal static class PartialPartitions
{
    private const string TooSoon = "If you copied the logs just after the sides met, copy them again: a remaining part "
        + "of the cut shows only later.";

    private const int MaxFailures = 20_000;
    private const int MinTimeouts = 2;
    private const double MaxWithinSides = 0.05;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan DialTimeout = TimeSpan.FromSeconds(10);

    // A client sends a request every 15 to 30 s, but not always to a server across the cut.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(60);

    // The last verdict is refuted within this time after both sides have met.
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(30);

    /// <summary>Returns the first partial partition among the remaining problems.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        if (facts.Log.Program is not { ReportsProbes: true, SendsOverTcp: false })
        {
            return null;
        }

        var timeouts = FindTimeouts(facts, facts.Problems).Where(found => found.At >= facts.Problems[0].At - MaxPause)
            .ToList();
        if (timeouts.Count < MinTimeouts)
        {
            return null;
        }

        var verdicts = facts.AllOutages.Where(outage => outage is { IsFailed: true, First.IsSecondPool: false })
            .ToLookup(outage => outage.Member);
        var downtimes = verdicts.SelectMany(own => own).Where(outage => IsSilent(facts, outage))
            .ToLookup(outage => outage.Member);
        var failures = facts.Problems.Where(IsProbe).Concat(timeouts).OrderBy(found => found.At).TakeLast(MaxFailures)
            .Where(found => !downtimes[found.Subject].Any(outage => Overlaps(outage, found)))
            .Where(found => !IsOfRestart(facts, found) && !PrecedesLogOfSubject(facts, found));
        return Divide(facts, failures).Select(part => LinkedToLast(facts, part))
            .Select(part => FindIn(facts, part, verdicts, downtimes))
            .FirstOrDefault(found => found is not null);
    }

    /// <summary>Returns the members that no failed probe concerns, if gossip has crossed amid these probes.</summary>
    public static IEnumerable<int> FindPossibleBridges(
        LogFacts facts, HashSet<int> side, int[] others, List<LogEvent> problems)
    {
        var probes = problems.FindAll(found => IsProbe(found) && Crosses(side, found));
        var hasCrossed = probes is [var first, .., var last] && last.At - first.At > 2 * Moment
            && facts.Within(first.At + Moment, last.At - Moment).Any(found => Crosses(side, found)
                && found is { Kind: LogEventKind.Refutation, IsSecondPool: false } && !IsOfWaking(facts, found));
        return hasCrossed ? others.Except(MembersOf(probes)) : [];
    }

    /// <summary>Returns whether a partial partition accounts for a failed connection.</summary>
    public static bool Explains(LikelyCause cause, LogEvent failure) => cause.Kind == FaultKind.PartialPartition
        && failure.Kind is LogEventKind.RaftTimeout or LogEventKind.RequestTimeout
        && cause.Members.Any(failure.Concerns) && failure.At >= cause.Period.From
        && failure.At <= (cause.Period.Until ?? cause.Period.LastSeen) + DialTimeout;

    /// <summary>
    /// Keeps an invariant for all rules: a partition does not end with the return of its members if connections between
    /// its sides go on to time out, or if the logs are too short for that and a new process may have joined the sides.
    /// </summary>
    public static LikelyCause WithRemainder(LogFacts facts, List<LikelyCause> causes, LikelyCause cut)
    {
        if (cut is not { Kind: FaultKind.Partition, Period.Until: { } until } || !facts.Log.Program.ReportsProbes)
        {
            return cut;
        }

        var others = causes.FindAll(other => other.From != cut.From && !(other.Period.Until <= until));
        var timeouts = FindTimeouts(facts, facts.Within(until, facts.End))
            .Where(found => found.At > until + DialTimeout && Crosses(cut.Members, found)).OrderBy(found => found.At)
            .Take(MaxFailures).Where(found => !HasOtherReason(facts, others, found));
        if (LogFacts.Split(timeouts, MaxPause) is not [var late, ..] || late[0].At > until + DialTimeout + Aftermath)
        {
            return others.Exists(other => other.From > until) ? cut
                : WithLateProbe(facts, others, cut, until) ?? WithPossibleBridge(facts, cut, until);
        }

        var last = late[^1].At;
        var ends = MembersOf(late);
        var between = $"{facts.NamesOf([.. cut.Members.Intersect(ends)])} on one side and "
            + $"{facts.NamesOf([.. ends.Except(cut.Members).Order()])} on the other";
        return cut with
        {
            Title = $"{cut.Title} The sides met again by {facts.TimeOf(until)}, but connections between {between} "
                + $"still timed out at {facts.TimeOf(last)}: a part of the cut had remained, or a new one had begun.",
            Period = cut.Period with { Until = FindEnd(facts, cut.Members, ends, last), LastSeen = last },
            For = [.. cut.For, new("Connections timed out after the return.", facts.LinesOf(late))],
        };
    }

    private static bool HasOtherReason(LogFacts facts, List<LikelyCause> others, LogEvent timeout) =>
        others.Exists(other => other.From <= timeout.At + Aftermath && other.Members.Any(timeout.Concerns))
        || facts.OutagesOf(timeout.Author).Concat(facts.OutagesOf(timeout.Subject))
            .Any(outage => outage is { IsFailed: true, First.IsSecondPool: false } && Overlaps(outage, timeout));

    // A probe fails sooner than a connection times out. Returns null if none has failed.
    private static LikelyCause? WithLateProbe(LogFacts facts, List<LikelyCause> others, LikelyCause cut, TimeSpan until)
    {
        if (facts.End - until > MaxPause)
        {
            return null;
        }

        var probe = facts.Within(until + DialTimeout, facts.End).LastOf(found => IsProbe(found)
            && Crosses(cut.Members, found) && !HasOtherReason(facts, others, found) && !IsOfRestart(facts, found)
            && facts.Next(found.Subject, LogEventKind.Refutation, found.At)?.At <= found.At + Moment);
        return probe is not { At: var last } ? null : cut with
        {
            Title = $"{cut.Title} The sides met again by {facts.TimeOf(until)}, but a probe between them failed at "
                + $"{facts.TimeOf(last)}.",
            Period = cut.Period with { Until = null, LastSeen = last },
        };
    }

    private static LikelyCause WithPossibleBridge(LogFacts facts, LikelyCause cut, TimeSpan until)
    {
        if (facts.End - until > MaxPause || FindDirectContact(facts, cut.Members, until - Aftermath) is not null)
        {
            return cut;
        }

        var start = facts.Within(until - Aftermath / 2, until).LastOf(found => found.Kind == LogEventKind.Started
            && found.At > cut.From && !cut.Problems.Any(one => IsProbe(one) && one.Author == found.Author));
        if (start is not { Author: var member })
        {
            return facts.End - until > Aftermath / 2 ? cut : cut with { Advice = $"{cut.Advice}\n{TooSoon}" };
        }

        return cut with
        {
            Title = $"{cut.Title} The sides met again by {facts.TimeOf(until)}, just after the start of "
                + $"{facts.NameOf(member)}. If that member reaches both, it passes on their gossip, and the cut can "
                + "last.",
            Period = cut.Period with { Until = null, LastSeen = until },
        };
    }

    /// <summary>Returns all timeouts of Raft and of requests, and those among some events, in any order.</summary>
    public static IEnumerable<LogEvent> FindTimeouts(LogFacts facts, IEnumerable<LogEvent> events) => events
        .Where(found => found is { Kind: LogEventKind.ConnectionTimeout, IsSync: true, IsSecondPool: false })
        .Concat(facts.Log.FailedRequests.Where(found => found.Kind == LogEventKind.RequestTimeout))
        .Concat(facts.Log.RaftTimeouts)
        .Where(found => found.Subject < facts.MemberCount && found.Subject != found.Author);

    // A process that wakes up reads packets from before the cut. Its log can begin with that.
    private static bool IsOfWaking(LogFacts facts, LogEvent line) => line.Kind == LogEventKind.Refutation
        && (line.At - facts.Log.Members[line.Author].First < Moment || facts.OutagesOf(line.Author).Any(outage =>
            outage.Contains(line.At - Moment) && outage.FirstFailure?.At < line.At - DialTimeout
            && !facts.By(line.Author, outage.From, line.At - Moment).Any()));

    // A short pause ends a fault only if a leader has reached a server in it.
    private static List<List<LogEvent>> Divide(LogFacts facts, IEnumerable<LogEvent> failures)
    {
        var contacts = EventIndex.AsArray(facts.Log.RaftConnections);
        var parts = new List<List<LogEvent>>();
        foreach (var run in LogFacts.Split(failures, MaxPause / 4))
        {
            if (parts is [.., [.., var last]] && run[0].At - last.At <= MaxPause
                && !EventIndex.Within(contacts, last.At - DialTimeout / 2, run[0].At).Any())
            {
                parts[^1].AddRange(run);
            }
            else
            {
                parts.Add(run);
            }
        }

        return parts;
    }

    private static Explanation? FindIn(
        LogFacts facts, List<LogEvent> failures, ILookup<int, LogOutage> verdicts, ILookup<int, LogOutage> downtimes)
    {
        var side = PartitionSides.Find(facts.MemberCount, failures, []);
        var across = failures.FindAll(found => Crosses(side, found));
        var probingSides = across.Where(IsProbe).DistinctBy(found => side.Contains(found.Author)).Count();
        if (probingSides < 2 || failures.Count - across.Count > MaxWithinSides * failures.Count
            || IsRemnant(facts, across))
        {
            return null;
        }

        // Probes that failed while connections went on to cross are those of an earlier fault, such as lost packets.
        var members = MembersOf(across);
        if (FindLastConnection(facts, side, across) is { } carried)
        {
            var later = failures.FindAll(found => found.At > carried + Moment);
            return later.Count == 0 ? null : FindIn(facts, LinkedToLast(facts, later), verdicts, downtimes);
        }

        // Across a complete cut, one end of a connection is listed as failed before that times out. An excerpt can lack
        // that verdict, so a line has to show that gossip has crossed.
        var contact = facts.Within(across[0].At, across[^1].At).FirstOf(found => !found.IsSecondPool
            && found.Kind is LogEventKind.Joined or LogEventKind.Refutation && Crosses(side, found)
            && members.Contains(found.Author) && members.Contains(found.Subject) && !IsOfWaking(facts, found));
        var unlisted = across.FindAll(found => found.At > contact?.At + DialTimeout / 2
            && !verdicts[found.Author].Concat(verdicts[found.Subject]).Any(outage => Overlaps(outage, found)));
        var bridged = unlisted.FindAll(found => !IsProbe(found));
        if (bridged.Count == 0 || unlisted[^1].At - bridged[0].At < Moment)
        {
            return null;
        }

        var since = bridged[0].At - DialTimeout;
        var bridges = Enumerable.Range(0, facts.MemberCount)
            .Except(MembersOf(across.Where(found => found.At >= bridged[0].At)))
            .Where(member => !downtimes[member].Any(outage => Overlaps(outage, bridged[0])));

        // A link that only loses packets, or that is slow, carries a connection now and then.
        var ends = MembersOf(bridged);
        var isConnected = facts.Within(since, across[^1].At - DialTimeout).Any(found => Crosses(side, found)
            && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.ConnectionSilent
            && ends.Contains(found.Author) && ends.Contains(found.Subject));
        if (isConnected || !bridges.Any())
        {
            return null;
        }

        var cause = Describe(facts, side, across, bridged);
        return new Explanation(cause, found => found.At >= across[0].At - DialTimeout && IsOfCut(found)
            && !downtimes[found.Subject].Any(outage => outage.Contains(found.At)));

        // The gossip carries a verdict to all members, also to those on the side of its subject.
        bool IsOfCut(LogEvent found) => found.At <= across[^1].At + Aftermath && found.Kind switch
        {
            LogEventKind.Failed or LogEventKind.DeclaredFailed => members.Contains(found.Subject),
            LogEventKind.Suspicion or LogEventKind.FailedPing or LogEventKind.ConnectionTimeout => Crosses(side, found),
            _ => false,
        };
    }

    // A single one can be made just as a cut begins or ends. Returns null unless there are several over some time.
    private static TimeSpan? FindLastConnection(LogFacts facts, HashSet<int> side, List<LogEvent> across)
    {
        var members = MembersOf(across);
        var made = facts.Within(across[0].At, across[^1].At).Where(found => Crosses(side, found)
            && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.ConnectionSilent
            && members.Contains(found.Author) && members.Contains(found.Subject)).ToList();
        return made is [var first, _, .., var last] && last.At - first.At > DialTimeout ? last.At : null;
    }

    // Timeouts of Raft and of requests stay when a cause has explained them. A few stray probes make no second cut.
    private static bool IsRemnant(LogFacts facts, List<LogEvent> across)
    {
        var members = MembersOf(across);
        var probes = facts.Within(across[0].At, across[^1].At)
            .Count(found => IsProbe(found) && members.Contains(found.Author) && members.Contains(found.Subject));
        return 2 * across.Count(IsProbe) < probes;
    }

    private static LikelyCause Describe(
        LogFacts facts, HashSet<int> side, List<LogEvent> across, List<LogEvent> bridged)
    {
        int[] one = [.. side.Order()];
        int[] other = [.. MembersOf(across).Except(side).Order()];
        var smaller = PartitionSides.IsSmaller(facts, one, other) ? one : other;
        var last = across[^1].At;
        var ends = MembersOf(across.Where(found => found.At >= bridged[0].At));
        int[] all = [.. one.Concat(other).Order()];
        var isLink = all.Length == 2;
        var sides = $"{facts.NamesOf(smaller)} on one side, {facts.NamesOf([.. all.Except(smaller)])} on the other";
        var cut = isLink ? $"The network was cut between {facts.NamesOf(all)}." : $"The network was divided: {sides}.";
        var freed = all.Except(ends).ToList();
        var rest = freed.Count == 0 ? "" : $" From then on, no known line shows the cut at {facts.NamesOf(freed)}.";
        var until = FindEnd(facts, smaller, ends, last);
        return new LikelyCause(FaultKind.PartialPartition, isLink ? all : smaller)
        {
            Title = $"{cut} At {facts.TimeOf(bridged[0].At)}, the cut was only partial: gossip got through, but "
                + $"connections timed out.{rest}{DescribeRequests(facts, across)}",
            Advice = "Check the routes and firewall rules between the two sides, for all ports. Do not rely on the "
                + "list of members: one that reaches both sides passes on their pings, but no requests.",
            IsStated = true,
            HasNoReplay = true,
            Period = new IncidentPeriod(across[0].At, until) { LastSeen = last, MayEndEarlier = true },
            For =
            [
                facts.Cite("Probes between the sides got no answer.", across, IsProbe),
                new($"At least {LogFacts.Count(bridged.Count, "connection")} between the sides timed out while neither "
                    + "end was listed as failed.", facts.LinesOf(bridged)),
            ],
            Against =
            [
                new("A member that is not named can be on either side, or reach both. A repair that has opened only "
                    + "some ports causes the same lines.", []),
            ],
        };
    }

    private static string DescribeRequests(LogFacts facts, List<LogEvent> across)
    {
        var requests = across.FindAll(found => found.Kind == LogEventKind.RequestTimeout);
        int[] authors = [.. requests.Select(found => found.Author).Distinct().Order()];
        return requests is not [.., var last] ? ""
            : $" Requests of {facts.NamesOf(authors)} to the other side failed, last at {facts.TimeOf(last.At)}.";
    }

    // Raft takes no detour.
    private static TimeSpan? FindDirectContact(LogFacts facts, IReadOnlyCollection<int> side, TimeSpan from) =>
        facts.Log.RaftConnections.FirstOf(found => found.At >= from && Crosses(side, found))?.At;

    // Members that run on without a further failure have been reaching each other.
    private static TimeSpan? FindEnd(LogFacts facts, IReadOnlyList<int> side, HashSet<int> ends, TimeSpan last)
    {
        // An attempt from before a repair can time out after it. Only a contact between its own ends shows that.
        var contact = facts.Log.RaftConnections.FirstOf(found => found.At >= last - DialTimeout / 2
            && Crosses(side, found) && (found.At >= last || ends.IsSupersetOf([found.Author, found.Subject])))?.At;
        var isCalm = facts.End - last > ProblemPeriod.Pause
            && !ends.SelectMany(facts.OutagesOf).Any(outage => outage.IsOpen && outage.From <= last + MaxPause);
        return isCalm && !(contact < last + ProblemPeriod.Pause) ? last + ProblemPeriod.Pause : contact;
    }

    // A member that is cut off misses the others within seconds.
    private static bool IsSilent(LogFacts facts, LogOutage outage)
    {
        var end = outage.IsOpen ? facts.End : outage.End - Moment;
        var log = facts.Log.Members[outage.Member];
        var isSilent = !(log.Last > outage.From) || log.FindSilenceBefore(outage.From)?.To >= end;
        return log.HasFile && isSilent && end - outage.From > DialTimeout && outage.Accusers.Count > 1;
    }

    // Members of any side miss one that restarts. A quick restart leads to no verdict.
    private static bool IsOfRestart(LogFacts facts, LogEvent failure) =>
        facts.Next(failure.Subject, LogEventKind.Started, failure.At - DialTimeout) is { } start
        && (start.At <= failure.At + 2 * DialTimeout
            || facts.Log.Members[failure.Subject].FindSilenceBefore(failure.At)?.To >= start.At - Moment);

    // That member may have been down then, and members of any side miss it.
    private static bool PrecedesLogOfSubject(LogFacts facts, LogEvent failure) =>
        facts.Log.Members[failure.Subject].First > failure.At + DialTimeout;

    // Pairs that no chain of failures links to the others can lie either way across the cut.
    private static List<LogEvent> LinkedToLast(LogFacts facts, List<LogEvent> failures)
    {
        var groups = DisjointSets.Of(facts.Log, failures);
        var last = groups.RootOf(failures[^1].Author);
        return failures.FindAll(found => groups.RootOf(found.Author) == last);
    }

    private static bool IsProbe(LogEvent found) => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false };

    private static bool Overlaps(LogOutage outage, LogEvent failure) =>
        outage.From <= failure.At && (outage.IsOpen || outage.End >= failure.At - DialTimeout + Moment);

    private static bool Crosses(IReadOnlyCollection<int> side, LogEvent found) =>
        side.Contains(found.Author) != side.Contains(found.Subject);

    private static HashSet<int> MembersOf(IEnumerable<LogEvent> events) =>
        [.. events.SelectMany(found => new[] { found.Author, found.Subject })];
}
