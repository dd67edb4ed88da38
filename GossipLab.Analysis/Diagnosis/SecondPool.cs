namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Servers can be in a second, slower gossip pool between data centers. It repeats each fault of the first pool, and
/// has faults of its own, because it has its own port.
/// </summary>
internal static class SecondPool
{
    public const string AdviceWithRaft = "Check all ports between these servers, in both directions. Begin with that "
        + "of Raft: writes need it, and do not need the WAN pool.";

    private const int MinProblems = 3;
    private const double Most = 0.9;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Before = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan After = TimeSpan.FromSeconds(60);

    /// <summary>Returns the log without the lines of the second pool that repeat a fault of the first.</summary>
    public static ClusterLog WithoutEchoes(ClusterLog log)
    {
        if (!log.Events.Any(found => found.IsSecondPool))
        {
            return log;
        }

        var first = log with { Events = [.. log.Events.Where(found => !found.IsSecondPool)] };
        var outages = LogOutage.Find(first).ToLookup(outage => outage.Member);
        var signs = new EventIndex(first, found => found.Subject, found =>
            found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.FailedPing || IsLeave(found));
        var returns = FindReturns(first, outages);
        var attempts = new EventIndex(first, found => found.Subject, found => found.IsReconnect);
        var servers = log.Events.Where(found => found.IsSecondPool).Select(found => found.Author).ToHashSet();
        var lasting = FindLastingVerdicts(log, IsEcho);
        var byEcho = log.Events.ToLookup(found => found.IsSecondPool && IsEcho(found) && !lasting.Contains(found));
        return log with { Events = [.. byEcho[false]], Echoes = [.. byEcho[true]] };

        static bool IsLeave(LogEvent found) => found.Kind is LogEventKind.Left or LogEventKind.Stopped;

        bool IsEcho(LogEvent found) => found.Kind != LogEventKind.Joined
            && (HasFault(found.Subject, found) || HasFault(found.Author, found) || IsSilentAndLost(found));

        // The first pool can have lost it before the logs begin, and report that again only much later.
        bool IsSilentAndLost(LogEvent found) => outages[found.Subject].Any(outage => outage.IsOpen)
            && log.Members[found.Subject] is { HasFile: true } member && !(member.Last >= found.At - After);

        // A third member that is cut off lists all as failed.
        static bool Lasts(LogOutage outage, LogEvent found) =>
            outage.IsOpen && (outage.Listers.Count > 1 || outage.Listers.Any(found.Concerns));

        // Clients that are cut off list all servers as failed, although these reach each other.
        bool IsOnlyOfClients(LogOutage outage, LogEvent found) => outage.IsFailed
            && !outage.Listers.Concat(outage.Accusers).Any(servers.Contains)
            && Spans(found.Author, outage) && Spans(found.Subject, outage);

        bool Spans(int server, LogOutage outage) => servers.Contains(server)
            && log.Members[server].First < outage.From - Before && log.Members[server].Last > outage.From + Before;

        bool HasFault(int member, LogEvent found) => found.At <= returns[member] + After / 2
            || (!outages[member].Any() && attempts.Of(member, found.At - After, found.At + After).Any())
            || outages[member].Any(outage => found.At >= outage.From - Before && !IsOnlyOfClients(outage, found)
                && (Lasts(outage, found) || found.At <= outage.End + After))
            || signs.Of(member, found.At - After, found.At + Before).Any(sign => IsLeave(sign)
                || (sign.Concerns(found.Author) && sign.Concerns(found.Subject)
                    && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.FailedPing));
    }

    /// <summary>Returns the words that limit "nobody is listed as failed" to the first pool; empty for none.</summary>
    public static string DescribeFailed(LogFacts facts)
    {
        var failed = facts.AllOutages.Where(outage => outage is { IsOpen: true, First.IsSecondPool: true }).ToList();
        int[] members = [.. failed.Select(outage => outage.Member).Distinct().Order()];
        var witnesses = failed.SelectMany(outage => outage.Accusers.Union(outage.Listers)).Distinct().ToList();
        var source = witnesses is [var only] && facts.OnlyAuthor < 0
            ? $" (only according to {facts.NameOf(only)}, which may itself be cut off)" : "";
        return members.Length == 0
            ? "" : $" in the LAN pool, but the WAN pool has reported {facts.NamesOf(members)} as failed{source}";
    }

    // A fault of the second pool can begin during one of the first. Then two servers still try each other long after.
    private static HashSet<LogEvent> FindLastingVerdicts(ClusterLog log, Func<LogEvent, bool> isEcho)
    {
        var sinceJoin = log.Events.Where(found => found.IsSecondPool).GroupBy(found => (found.Author, found.Subject))
            .Select(pair => pair.LatestFirst().TakeWhile(found => found.Kind != LogEventKind.Joined).ToList())
            .Where(lines => lines.FirstOf(found => found.IsReconnect) is { } last && !isEcho(last))
            .ToDictionary(lines => (lines[0].Author, lines[0].Subject));
        var mutual = sinceJoin.Where(pair => sinceJoin.ContainsKey((pair.Key.Subject, pair.Key.Author)));
        return [.. mutual.SelectMany(pair => pair.Value).Where(found => found.IsFailure)];
    }

    // Logs without their start can have the return of a member, but not its failure. Null for the other members.
    private static TimeSpan?[] FindReturns(ClusterLog first, ILookup<int, LogOutage> outages)
    {
        var returns = new TimeSpan?[first.Members.Count];
        var starters = first.Events.Where(found => found.Kind == LogEventKind.Started).Select(found => found.Author)
            .ToHashSet();
        foreach (var join in first.Events.Where(found => found.Kind == LogEventKind.Joined
            && found.Subject != found.Author && !starters.Contains(found.Author)).DistinctBy(found => found.Subject))
        {
            if (!outages[join.Subject].Any(outage => outage.From < join.At))
            {
                returns[join.Subject] = join.At;
            }
        }

        return returns;
    }

    // A server that loses members in both pools at once may have lost this one in the first before its log begins.
    private static bool MayHaveOlderFault(LogFacts facts, LogEvent problem) =>
        facts.By(problem.Author, problem.At - Moment, problem.At + Moment)
            .Any(found => found is { IsFailure: true, IsSecondPool: false })
        && !HasStartBefore(facts, problem);

    // The log of a server that begins after others have lost it or its peer in the first pool lacks its own view.
    private static bool IsListedInFirst(LogFacts facts, LogEvent problem) => facts.OutagesOf(problem.Author)
        .Concat(facts.OutagesOf(problem.Subject)).Any(outage => outage is { IsOpen: true, First.IsSecondPool: false }
            && LogCoverage.BeginsAfter(facts.Log.Members[problem.Author], outage.From));

    // Only a member that the first pool lists as failed is removed from it by force. A tail can lack that verdict.
    private static bool IsRemovedAfterUnseenFailure(LogFacts facts, LogEvent problem) => facts.About(problem.Subject)
        .Where(found => !found.IsSecondPool)
        .FirstOf(found => found.IsFailure || found.Kind is LogEventKind.Joined or LogEventKind.Left)
        is { Kind: LogEventKind.Left, IsForced: true };

    // A server that is cut off for a short time does not probe every member of the first pool meanwhile.
    private static bool MissesSeveral(LogFacts facts, LogEvent problem) => facts
        .By(problem.Author, problem.At - After, problem.At + Before)
        .Where(found => found is { Kind: LogEventKind.Suspicion, IsSecondPool: false })
        .DistinctBy(found => found.Subject).Skip(1).Any();

    // A ping that does not leave the machine causes no suspicion.
    private static bool CannotSendInFirst(LogFacts facts, LogEvent problem) => facts
        .By(problem.Author, problem.At - After, problem.At + Before)
        .Any(found => found is { Kind: LogEventKind.SendRefused, IsSecondPool: false });

    // Nothing shows that a server ran before a log that begins with its start.
    private static bool IsBeforeFirstStart(LogFacts facts, LogEvent problem) =>
        facts.Log.Members[problem.Subject].First is { } first && first > problem.At
        && facts.Next(problem.Subject, LogEventKind.Started, TimeSpan.MinValue)?.At <= first + Moment;

    private static bool Covers(LogFacts facts, int member, TimeSpan at) =>
        facts.Log.Members[member].First <= at - Before && facts.Log.Members[member].Last >= at;

    private static bool HasStartBefore(LogFacts facts, LogEvent problem) =>
        facts.Next(problem.Author, LogEventKind.Started, TimeSpan.MinValue)?.At <= problem.At;

    /// <summary>Returns the server that nearly all lines concern, or else all servers, and the same in words.</summary>
    public static (int[] Members, string Between) FindEnds(LogFacts facts, List<LogEvent> problems)
    {
        // Any server repeats a verdict, but a failed probe or connection has two ends.
        var lines = problems.FindAll(found => !found.IsFailure && found.Subject != found.Author) is [_, ..] direct
            ? direct : problems;
        var counts = lines.SelectMany(found => new[] { found.Author, found.Subject }).CountBy(one => one).ToList();
        var least = Math.Max(Most * lines.Count, counts.Max(one => one.Value));
        int[] central = [.. counts.Where(one => one.Value >= least).Select(one => one.Key)];
        int[] members = central is [_] ? central : [.. counts.Select(one => one.Key).Order()];
        return (members, central is [_] ? $"{facts.NamesOf(members)} and the other servers" : facts.NamesOf(members));
    }

    /// <summary>Finds servers that fail only in the second pool.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var problems = FirstOccurrence.UntilAllReturned(facts, facts.Problems.FindAll(found => found.IsSecondPool));
        if (problems.Count == 0)
        {
            return null;
        }

        var accusers = problems.Select(found => found.Author).ToHashSet();
        var inFirst = facts.Log.Events.Where(found => !found.IsSecondPool && found.Subject != found.Author)
            .Select(found => found.Subject).ToHashSet();

        // Of a server in another data center, only its own accusations show that it runs.
        problems.RemoveAll(found => !inFirst.Contains(found.Subject) && !accusers.Contains(found.Subject));

        // A server that tries to reconnect in the first pool, with no failure in the logs, has an older fault.
        var failed = facts.AllOutages.Where(outage => !outage.First.IsSecondPool).Select(outage => outage.Member);
        var lost = facts.Log.Events.Where(found => found is { IsReconnect: true, IsSecondPool: false })
            .ToLookup(found => found.Author, found => found.Subject);
        var divided = accusers.Where(server => lost[server].Except(failed).Any()).ToHashSet();
        problems.RemoveAll(found => divided.Contains(found.Author) && divided.Contains(found.Subject));
        problems.RemoveAll(found => MayHaveOlderFault(facts, found));
        problems.RemoveAll(found => CannotSendInFirst(facts, found));
        problems.RemoveAll(found => accusers.Count == 1 && MissesSeveral(facts, found));
        problems.RemoveAll(found => IsListedInFirst(facts, found));
        problems.RemoveAll(found => IsRemovedAfterUnseenFailure(facts, found));
        problems.RemoveAll(found => IsUnmetInFirst(facts, found));
        problems.RemoveAll(found => IsBeforeFirstStart(facts, found));
        problems.RemoveAll(found => IsOfOldName(facts, found));
        problems.RemoveAll(found => StallsInBoth(facts, found));
        problems.RemoveAll(found => LacksUdpInBoth(facts, found));
        problems.RemoveAll(found => HasTroubleInFirst(facts, found.Author, found.At)
            || HasTroubleInFirst(facts, found.Subject, found.At));

        // Both pools miss a server that has ended, but a tail can lack the lines of the first.
        var ended = facts.Servers.FindAll(server => facts.Log.Members[server].HasLog
            && RaftPort.StillRefuses(facts, server));
        problems.RemoveAll(found => ended.Contains(found.Subject) && !HasStartBefore(facts, found)
            && found.At > facts.Log.Members[found.Subject].Last);

        // Logs that begin with these lines have had no time to show the same fault in the first pool.
        if (problems.Count < MinProblems
            || (problems[^1].At - problems[0].At < Moment && !HasStartBefore(facts, problems[0])))
        {
            return null;
        }

        // A single accuser may miss servers that ended before its log begins, unless a log covers that time.
        if (accusers.Count == 1 && !HasStartBefore(facts, problems[0])
            && !facts.Authors.Any(member => Covers(facts, member, problems[0].At)))
        {
            return null;
        }

        // A cut of all connections has the same lines once the first pool has reached its verdicts.
        var timeouts = ServerLinks.FindTimeouts(facts, problems);
        var hasOnset = HasStartBefore(facts, problems[0])
            || facts.Log.Members[problems[0].Author].First < problems[0].At - 2 * After;
        if (timeouts.Count > 0 && !hasOnset && facts.Servers.Exists(server => MissesInFirst(facts, server, problems)))
        {
            return null;
        }

        return timeouts.Count > 0 && hasOnset ? ServerLinks.Describe(facts, problems, timeouts)
            : Describe(facts, problems, timeouts.Count > 0 || ServerLinks.HasLostLeader(facts, problems));
    }

    private static bool MissesInFirst(LogFacts facts, int server, List<LogEvent> problems) =>
        problems.FirstOf(found => found.Concerns(server)) is { } first
        && MissesSeveral(facts, first with { Author = server });

    // With loss at random, a server both misses members and is missed, and nobody fails.
    private static bool HasTroubleInFirst(LogFacts facts, int server, TimeSpan at)
    {
        var own = facts.By(server, at - After / 2, at + After / 2).Where(found => !found.IsSecondPool).ToList();
        return own.Exists(found => found.Kind == LogEventKind.Refutation) && !own.Exists(found => found.IsFailure)
            && own.Exists(found => found.Kind == LogEventKind.Suspicion);
    }

    // The connection was made, so the port is open.
    private static bool StallsInBoth(LogFacts facts, LogEvent problem) =>
        problem is { Kind: LogEventKind.ConnectionSilent, IsSync: true }
        && facts.Within(problem.At - After, problem.At + After).Any(found =>
            found is { Kind: LogEventKind.ConnectionSilent, IsSync: true, IsSecondPool: false }
            && (found.Concerns(problem.Author) || found.Concerns(problem.Subject)));

    // In a large first pool, two servers seldom probe each other. So clients show that one of them gets no UDP.
    private static bool LacksUdpInBoth(LogFacts facts, LogEvent problem) =>
        problem.Kind == LogEventKind.OnlyTcpAnswered
        && facts.Within(problem.At - Before, problem.At + Before).Where(found =>
            found is { Kind: LogEventKind.OnlyTcpAnswered, IsSecondPool: false }
            && (found.Concerns(problem.Author) || found.Concerns(problem.Subject))).Skip(MinProblems - 1).Any();

    // Pings that arrive at an agent with another name show that the port is open.
    private static bool IsOfOldName(LogFacts facts, LogEvent problem) => facts
        .About(problem.Subject, problem.At - After, problem.At + Before)
        .Any(found => found is { Kind: LogEventKind.UnexpectedPing, IsSecondPool: true });

    // A process that has never met a server in the first pool cannot miss it there.
    private static bool IsUnmetInFirst(LogFacts facts, LogEvent problem)
    {
        var restart = facts.Restarts.LastOf(found => found.Author == problem.Author && found.At < problem.At);
        var join = facts.About(problem.Subject, TimeSpan.MinValue, problem.At).LastOf(found =>
            found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Author == problem.Author);
        return facts.OnlyAuthor >= 0 && join?.At < restart?.At - Before;
    }

    private static Explanation Describe(LogFacts facts, List<LogEvent> problems, bool hasRaftTrouble)
    {
        var (members, between) = FindEnds(facts, problems);

        // A server that had lost the others in the first pool would have tried to reconnect in a long log.
        var hasStart = HasStartBefore(facts, problems[0])
            || facts.Log.Members[problems[0].Author].First < problems[0].At - ProblemPeriod.Pause;
        var pool = hasStart && !hasRaftTrouble ? "Only the WAN pool" : "The WAN pool";
        var doubt = hasStart ? "" : " It would not either if it had failed before these logs begin: then both pools "
            + "have the fault.";
        if (hasRaftTrouble)
        {
            doubt += " Raft has had trouble too, so more ports may be closed between the servers.";
        }

        var explained = problems.ToHashSet();
        return new Explanation(new LikelyCause(FaultKind.SecondPool, members)
        {
            Title = $"{pool} fails, between {between}. The LAN pool reports no such problem.{doubt}",
            Advice = hasRaftTrouble ? AdviceWithRaft
                : "Open the port of the WAN pool between the servers, for TCP and UDP.",
            IsStated = true,
            For = [facts.Cite($"{LogFacts.Count(problems.Count, "problem")} in the WAN pool.", explained.Contains)],
        }, explained.Contains)
        {
            Recurrence = new(Recovery.ReturnOrSilence,
                $"{pool} failed, between {between}. The LAN pool reported no such problem.{doubt}"),
        };
    }
}
