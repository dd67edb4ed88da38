namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the voters of Raft that a server still tries in vain, although the gossip reports nothing about them. A
/// process that starts lists only those that it reaches, but it has saved all voters.
/// </summary>
internal static class UnreachedVoters
{
    private const int MaxVoters = 8;
    private const int MaxAttempts = 2_000;
    private static readonly TimeSpan MinSpan = TimeSpan.FromSeconds(3);

    // A leader tries a server again after 10 s at the latest.
    private static readonly TimeSpan MaxDial = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(20);

    /// <summary>Returns an incident for each voter that refuses connections and is not in the gossip.</summary>
    public static List<LikelyCause> FindStopped(LogFacts facts, List<LikelyCause> causes) =>
    [
        .. from attempts in FindAttempts(facts, causes, facts.Log.RaftRefusals)
           where attempts.Lines[^1].At - attempts.Lines[0].At >= MinSpan
           where IsOutsideGossip(facts, attempts.Voter, attempts.Lines[^1])
           select DescribeStopped(facts, attempts.Voter, attempts.Lines),
    ];

    /// <summary>Returns an incident without a cause for each other voter that is not reached.</summary>
    public static IEnumerable<LikelyCause> FindOthers(LogFacts facts, List<LikelyCause> causes)
    {
        var lines = facts.Log.RaftRefusals.Concat(facts.Log.RaftTimeouts).OrderBy(found => found.At);
        var all = FindAttempts(facts, causes, lines).ToList();

        // One cut link, or one server that is cut off, fails the connections to several voters.
        var related = all.FindAll(one => one.Voter < facts.MemberCount && FindRepair(facts, one.Lines) is null
            && one.Lines.TrueForAll(found => found.Kind == LogEventKind.RaftTimeout));
        var timeouts = related.SelectMany(one => one.Lines.Select(found => found with { Subject = one.Voter }))
            .OrderBy(found => found.At).ToList();
        var ends = RaftPort.FindEnds(timeouts);
        var isOneFault = related.Count > 1 && timeouts.TrueForAll(found => found.Concerns(ends[0]));
        var apart = (isOneFault ? all.Except(related) : all).Select(one => DescribeOther(facts, one.Voter, one.Lines));
        return isOneFault ? apart.Append(DescribeRelated(facts, ends, timeouts)) : apart;
    }

    private static IEnumerable<(int Voter, List<LogEvent> Lines)> FindAttempts(
        LogFacts facts, List<LikelyCause> causes, IEnumerable<LogEvent> lines)
    {
        var lasting = causes.FindAll(cause => cause.Period.Until is null && CanHinderRaft(cause));
        var known = lasting.SelectMany(cause => cause.Members).ToHashSet();
        var impaired = lasting.Where(cause => !Consistency.IsEnd(cause)).SelectMany(cause => cause.Members).ToHashSet();
        var blocks = causes.FindAll(cause => cause is { Kind: FaultKind.BlockedRaft, Period.Until: not null });
        int[] clients = [.. lasting.Where(one => one.Kind == FaultKind.DemotedServer).SelectMany(one => one.Members)];
        var attempts = lines.Where(found => !impaired.Contains(found.Author))
            .Where(found => found.Address < 0 || !facts.MembersAtHostOf(found).Intersect(clients).Any())
            .Where(found => !blocks.Exists(block => found.At <= block.To && block.Members.Any(found.Concerns)))
            .TakeLast(MaxAttempts).Where(found => !causes.Exists(cause => PartialPartitions.Explains(cause, found)
                || BeganInFaultOfAuthor(cause, found) || IsToOldAddress(facts, cause, found)));
        foreach (var same in attempts.GroupBy(found => found.Subject).TakeLast(MaxVoters))
        {
            var voter = MemberOf(facts, same.Last());
            var back = facts.About(voter).LastOf(found => found.Kind is LogEventKind.Joined or LogEventKind.Started);

            // A quick restart leaves no join in the logs of the others.
            var reached = facts.Log.RaftConnections.LastOf(found => found.Subject == same.Key
                && found.Author == same.Last().Author && same.Last().Kind == LogEventKind.RaftRefused);
            var since = WithoutEarlierKind(LogFacts.Split(same, ProblemPeriod.Pause)[^1])
                .FindAll(found => !(found.At <= back?.At) && !(found.At <= reached?.At));
            if (since is [var first, ..] and [.., var last] && IsLong(facts, first, last) && MayLast(facts, first, last)
                && !known.Contains(voter) && !IsMissedByGossip(facts, voter, first.At))
            {
                yield return (voter, since);
            }
        }
    }

    // Refusals that begin long after the last timeout are another fault, and so are such timeouts.
    private static List<LogEvent> WithoutEarlierKind(List<LogEvent> attempts)
    {
        var last = attempts.FindLastIndex(found => found.Kind != attempts[^1].Kind);
        var isApart = last >= 0 && attempts[last + 1].At - attempts[last].At > 2 * MaxPause;
        return isApart ? attempts[(last + 1)..] : attempts;
    }

    // A leader dials the old address of a server until the gossip has accepted the new one. Another can have it now.
    private static bool IsToOldAddress(LogFacts facts, LikelyCause cause, LogEvent attempt) =>
        cause is { Kind: FaultKind.NameConflict, Members: [var member] } && attempt.Address >= 0
        && facts.MemberMoves.GetValueOrDefault(member)?.OldHost == LogAddress.Host(facts.AddressOf(attempt))
        && attempt.At >= cause.Period.From - MaxDial && !(attempt.At > cause.Period.Until + MaxDial);

    // A connection that began just before the repair still times out.
    private static bool BeganInFaultOfAuthor(LikelyCause cause, LogEvent attempt) =>
        cause is { Members: [var member], Period.Until: { } until } && member == attempt.Author
        && attempt.Kind == LogEventKind.RaftTimeout && !Consistency.IsEnd(cause)
        && cause.Outages.Any(outage => outage.IsFailed && outage.Member == member)
        && attempt.At >= cause.Period.From && attempt.At <= until + MaxDial;

    // A leader waits longer after each refusal, so a short log has few. It would report a connection that succeeds.
    private static bool IsLong(LogFacts facts, LogEvent first, LogEvent last) => last.At - first.At >= MinSpan
        || (last.Kind == LogEventKind.RaftRefused && facts.Log.Members[last.Author].Last - first.At >= MinSpan);

    // Timeouts also end when their author does. Only a leader that reaches the port shows that it is open again.
    private static bool MayLast(LogFacts facts, LogEvent first, LogEvent last)
    {
        if (facts.End - last.At <= MaxPause)
        {
            return true;
        }

        var hasEnded = facts.By(last.Author, first.At, facts.End).Any(OwnLines.IsStartOrStop);
        var wasMissed = facts.OutagesOf(last.Author)
            .Any(outage => outage.From <= first.At && (outage.IsOpen || outage.End >= first.At));
        return hasEnded && !wasMissed && last.Kind == LogEventKind.RaftTimeout
            && !facts.Log.RaftConnections.Any(found => found.Subject == last.Subject && found.At > last.At - MaxPause);
    }

    // A process that runs after its last crash, or that only the catalog refuses, is a witness like any other.
    private static bool CanHinderRaft(LikelyCause cause) => cause
        is not ({ Kind: FaultKind.CrashLoop, Period.LastSeen: not null } or { Kind: FaultKind.Rejected, Problems: [] });

    // The port of Raft tells the member only if no other has that host.
    private static int MemberOf(LogFacts facts, LogEvent attempt) =>
        facts.MembersAtHostOf(attempt).Take(2).ToList() is [var only] ? only : attempt.Subject;

    // Other rules report these. A suspicion alone gets no incident.
    private static bool IsMissedByGossip(LogFacts facts, int voter, TimeSpan from) =>
        facts.OutagesOf(voter).Any(outage => outage.IsFailed && (outage.IsOpen || outage.To >= from))
        || OwnLines.FindFinalShutdown(facts, voter) is not null
        || facts.About(voter, from, facts.End).Any(found => found.Kind == LogEventKind.Left);

    // A server that the gossip lists as alive can be behind a firewall that rejects connections.
    private static bool IsOutsideGossip(LogFacts facts, int voter, LogEvent attempt)
    {
        var start = facts.By(attempt.Author, TimeSpan.MinValue, attempt.At)
            .LastOf(found => found is { Kind: LogEventKind.Started, IsLateStart: false });
        if (start is not { At: var from } || facts.Log.Members[voter].Last > from)
        {
            return false;
        }

        var host = LogAddress.Host(facts.AddressOf(attempt));
        return !facts.Within(from, facts.End).Any(found => found is { Kind: LogEventKind.Joined, Address: >= 0 }
            && LogAddress.Host(facts.AddressOf(found)) == host);
    }

    private static string NameOf(LogFacts facts, int voter, LogEvent attempt)
    {
        var address = facts.AddressOf(attempt);
        var name = voter < facts.MemberCount
            ? facts.NameOf(voter) : facts.Log.FormerNames.GetValueOrDefault(LogAddress.Host(address));
        return name is null ? $"at {address}" : $"{name} at {address}";
    }

    private static LikelyCause DescribeStopped(LogFacts facts, int voter, List<LogEvent> refusals)
    {
        var cause = new LikelyCause(FaultKind.StoppedProcess, [voter])
        {
            Title = $"The Raft peer {NameOf(facts, voter, refusals[0])} had stopped by "
                + $"{facts.TimeOf(refusals[0].At)}: it refuses connections, and has not joined since "
                + $"{facts.NameOf(refusals[^1].Author)} was started.",
            Advice = "A voter that is down counts for the size of the majority, so this one has to run again. If it is "
                + "gone for good or has another address now, remove it from the peers of Raft once they have a leader. "
                + "If they elect none without it, only a recovery with peers.json helps.",
            IsStated = true,
            From = refusals[0].At,
            To = refusals[^1].At,
            Period = new IncidentPeriod(refusals[0].At, Until: null),
            For = [RaftPort.Cite(facts, refusals)],
            Against = facts.Log.Members[voter].HasFile ? [] : [StoppedProcesses.MayBeRejected],
        };
        var removal = facts.Log.Side.Of(LogEventKind.VoterRemoved)
            .LastOf(found => found.At > refusals[0].At && RaftMembers.Lack(facts, found, voter));
        return removal is null || facts.Log.Members[voter].Addresses.Count == 0 ? cause : cause with
        {
            Title = $"{cause.Title} A leader had removed it from Raft by {facts.TimeOf(removal.Value.At)}.",
            Advice = "It is no voter any more. Once it runs and has joined, the leader adds it again.",
        };
    }

    // A leader shows only its own way to the voter.
    private static TimeSpan? FindRepair(LogFacts facts, List<LogEvent> attempts) =>
        RaftPort.FindRepair(facts, attempts) is { } contact && contact > attempts[^1].At
        && attempts.TrueForAll(found => found.Author == attempts[0].Author) ? contact : null;

    private static LikelyCause DescribeRelated(LogFacts facts, int[] ends, List<LogEvent> timeouts)
    {
        int[] others = [.. timeouts.SelectMany(found => new[] { found.Author, found.Subject }).Except(ends).Order()];
        var names = facts.NamesOf(ends);
        var between = others.Length == 0
            ? $"{names}, in both directions" : $"{names} and the servers {facts.NamesOf(others)}";
        var areSilent = Array.TrueForAll(others, other => facts.Log.Members[other].Last < timeouts[0].At - MaxDial);
        var advice = (others, areSilent) switch
        {
            ([], _) => $"Check the route and the firewall rules between {names}, for the port in the quoted lines.",
            (_, false) when ends is [var leader] && RaftServers.Leads(facts, leader)
                && timeouts.TrueForAll(found => found.Author == leader) =>
                $"Look first whether {facts.NamesOf(others)} run, and whether their port is open for TCP. {names} "
                    + "dials them because it leads, and it reaches other servers.",
            (_, true) => $"The logs of {facts.NamesOf(others)} end before that: look first whether they run. If "
                + $"so, look at the network and the firewall of {names}, which all these connections have in common.",
            _ => $"Look first at the network and the firewall of {names}, which all these connections have in "
                + "common. Then look whether the other servers run, and whether their port is open for TCP.",
        };
        return new LikelyCause(FaultKind.Unknown, ends)
        {
            Title = $"Connections to the port of Raft timed out between {between}. No cause was found."
                + RaftServers.DescribeSignOfRepair(facts, timeouts[^1].At),
            Advice = advice,
            From = timeouts[0].At,
            To = timeouts[^1].At,
            Period = new IncidentPeriod(timeouts[0].At, Until: null) { LastSeen = timeouts[^1].At },
            For = [new($"At least {LogFacts.Count(timeouts.Count, "connection")} failed.", facts.LinesOf(timeouts))],
        };
    }

    private static LikelyCause DescribeOther(LogFacts facts, int voter, List<LogEvent> attempts)
    {
        int[] authors = [.. attempts.Select(found => found.Author).Distinct().Order()];
        var count = LogFacts.Count(attempts.Count, "connection");
        var result = attempts[^1].Kind == LogEventKind.RaftRefused ? "was refused" : "timed out";
        var ownSide = authors is [var only] && attempts[^1].Kind != LogEventKind.RaftRefused
            ? AdviseOnSide(facts, voter, only, attempts) : "";
        var start = attempts[^1].Kind == LogEventKind.RaftRefused
            ? " If it is down, start it with its data: writes need a majority of the voters." : "";
        var repair = FindRepair(facts, attempts);
        var sign = repair is null ? RaftServers.DescribeSignOfRepair(facts, attempts[^1].At) : "";
        return new LikelyCause(FaultKind.Unknown, [voter])
        {
            Title = $"{facts.NamesOf(authors)} could not reach the Raft peer {NameOf(facts, voter, attempts[0])}: "
                + $"the last connection {result}. No cause was found.{sign}",
            Advice = "Look whether that server runs, and whether its port in the quoted lines is open for TCP."
                + ownSide + start,

            // No fault of another member causes a refusal. On a shared host, the peer can be any of its members.
            IsStated = attempts[^1].Kind == LogEventKind.RaftRefused && facts.MembersAtHostOf(attempts[^1]).Count() < 2,
            From = attempts[0].At,
            To = attempts[^1].At,
            Period = new IncidentPeriod(attempts[0].At, repair) { LastSeen = attempts[^1].At },
            For = [new($"At least {count} failed.", facts.LinesOf(attempts))],
        };
    }

    // Only a leader dials its followers, so one author does not show that the fault is at its end.
    private static string AdviseOnSide(LogFacts facts, int voter, int author, List<LogEvent> attempts)
    {
        var other = facts.About(voter, attempts[0].At - MaxDial, attempts[^1].At + MaxDial)
            .FirstOf(found => found.Kind == LogEventKind.ConnectionTimeout && found.Author != author);
        return other is { } timeout
            ? $" {facts.AuthorOf(timeout)} could not connect to it either, so look at its firewall first."
            : $" Only if others can connect to that port, look at the network of {facts.NameOf(author)}.";
    }
}
