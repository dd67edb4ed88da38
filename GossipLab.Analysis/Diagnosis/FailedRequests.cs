using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A time in which requests of agents got no connection to a server, but the gossip missed neither.</summary>
/// <param name="Attempts">One or more connections, all refused or all timed out, in the order of time.</param>
/// <param name="From">The first sign: a request on a connection that was already open can fail earlier.</param>
internal sealed record FailedRequests(List<LogEvent> Attempts, TimeSpan From)
{
    private const int MaxAttempts = 200;
    private const int MaxPairs = 8;
    private const string OverBySilence = "It counts as over because an agent sends a request every 15 to 30 s, and "
        + "none has failed in this way for minutes. A port can still be blocked if the requests go to another server.";

    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(30);

    // A connection takes 10 s to time out.
    private static readonly TimeSpan MaxAttempt = TimeSpan.FromSeconds(12);

    // A process that starts refutes old suspicions.
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);

    // One request that fails is reported in several lines.
    private static readonly TimeSpan MinSpan = TimeSpan.FromSeconds(3);

    // An agent sends its coordinates every 15 to 30 s, and a connection takes 10 s to time out.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);

    // A request on an open connection fails only when its keepalive does, after up to 40 s more.
    private static readonly TimeSpan MaxStall = TimeSpan.FromSeconds(90);

    private static readonly PhraseSearch Forwarded = new(ProgramCatalog.Logs.SelectMany(log => log.ForwardedMarks));

    private int[] Authors => [.. Attempts.Select(found => found.Author).Distinct().Order()];

    private int[] Servers => [.. Attempts.Select(found => found.Subject).Distinct().Order()];

    /// <summary>Returns whether a kind of line reports a request to a server that has failed.</summary>
    public static bool IsSign(LogEventKind kind) =>
        kind is LogEventKind.RequestTimeout or LogEventKind.RequestRefused or LogEventKind.RequestStalled;

    /// <summary>Returns the times with such failures that none of some causes explains.</summary>
    public static List<FailedRequests> Find(LogFacts facts, IReadOnlyList<LikelyCause> causes)
    {
        var blocks = causes.Where(cause => cause.Kind == FaultKind.BlockedRaft).ToList();
        var attempts = FindUnexplained(facts);

        // Without its later attempts, a time would seem to end while it lasts.
        var parts = attempts.GroupBy(found => found.Kind).SelectMany(same => LogFacts.Split(same, MaxStall))
            .SelectMany(SplitByAgent).SelectMany(part => SplitAtElections(facts, part))
            .Select(part => WithoutBlocked(facts, part, blocks)).Where(part => part.Count > 0)
            .Where(part => !causes.Any(cause => PartialPartitions.Explains(cause, part[^1])))
            .Where(part => !part.TrueForAll(attempt => causes.Any(cause => IsToClient(attempt, cause))));
        return [.. parts.Select(part => Of(facts, part)).Where(one => one.AreSeveral(facts))];

        // A server that runs as a client has no port for requests.
        static bool IsToClient(LogEvent attempt, LikelyCause cause) => cause.Kind == FaultKind.DemotedServer
            && cause.Members.Contains(attempt.Subject) && attempt.At >= cause.Period.From
            && !(attempt.At > cause.Period.Until);
    }

    /// <summary>Quotes a recent request of a client that failed before the lasting incidents; null for none.</summary>
    /// <remarks>A server that fails explains all later errors, and would hide a fault that had just begun.</remarks>
    public static string? DescribeEarlier(LogFacts facts, List<LikelyCause> incidents)
    {
        // A fault from before the logs can have caused any of them.
        if (incidents.Exists(one => Onsets.Amend(facts, one).Period.Basis == TimeBasis.Open))
        {
            return null;
        }

        var request = facts.Log.FailedRequests.TakeLast(MaxAttempts).LastOf(found => found.Line >= 0
            && facts.End - found.At <= 2 * MaxStall && !facts.AllServers.Contains(found.Author)
            && !incidents.Exists(one => CanCause(one, found))
            && !facts.AllServers.Concat(FindTargets(facts, found)).Append(found.Author)
                .Any(member => WasAway(facts, member, found.At)));
        return request is not { } failed ? null
            : $"A request of {facts.NameOf(failed.Author)} failed at {facts.TimeOf(failed.At)}, before the incidents "
                + $"that last, so there may be a further fault, at either end: \"{facts.Log.Texts[failed.Line]}\".";

        bool CanCause(LikelyCause incident, LogEvent failure) => incident.Period.From <= failure.At + Margin
            && !(incident.Period.Until < failure.At - MaxPause)
            && (incident.Period.Until is null || incident.Members.Contains(failure.Author)
                || incident.Members.Any(facts.AllServers.Contains));
    }

    /// <summary>Tells of a last request that a running server has not answered, unless an incident has it.</summary>
    /// <remarks>Open connections stall before new ones time out.</remarks>
    public static IEnumerable<string> DescribeLastStall(LogFacts facts, List<LikelyCause> incidents, EndState state)
    {
        var elected = facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeadershipAcquired)?.At;
        var stalls =
            from found in facts.Log.FailedRequests.TakeLast(MaxAttempts)
            where found is { Kind: LogEventKind.RequestStalled, Line: >= 0 } && facts.End - found.At <= MaxPause
            where !(found.At < elected) && !facts.AllServers.Contains(found.Author)
            where !facts.Log.Registrations.Any(one => one.Author == found.Author && one.At > found.At)
            from server in FindTargets(facts, found)
            where facts.Log.Members[server].HasLog && !Forwarded.IsIn(facts.Log.Texts[found.Line])
            where !state.Absent.Any(one => one.Member == found.Author || one.Member == server)
            where !new[] { found.Author, server }.Any(member => WasAway(facts, member, found.At)
                || WasAway(facts, member, found.At - MaxPause) || incidents.Exists(one => IsOpenFor(one, member)))
            select $"A request of {facts.NameOf(found.Author)} to {facts.NameOf(server)} got no answer at "
                + $"{facts.TimeOf(found.At)}, although the gossip misses neither. That can be the first sign of a "
                + $"further fault, such as a blocked port: try a write through {facts.NameOf(found.Author)}.";
        return stalls.TakeLast(1);

        bool IsOpenFor(LikelyCause incident, int member) => incident.Period.Until is null
            && incident.Members.Contains(member) && !(facts.End - incident.Period.LastSeen > MaxPause);
    }

    /// <summary>Returns it as an incident without a cause.</summary>
    public LikelyCause ToIncident(LogFacts facts)
    {
        int[] members = (Authors, Servers) switch
        {
            ([_], [_, _, ..]) => Authors,
            ([_, _, ..], [_]) => Servers,
            _ => [.. Authors.Union(Servers).Order()],
        };
        var isRefused = Attempts[0].Kind == LogEventKind.RequestRefused;
        var result = (isRefused, facts.HaveNoRoute(Attempts)) switch
        {
            (true, _) => "were refused",
            (_, true) => "got \"no route to host\", which a firewall can answer",
            _ => "timed out",
        };
        var other = isRefused ? " A server that has just ended, or restarts quickly, refuses them too." : "";
        var repair = FindRepair(facts);
        var silence = facts.End - Attempts[^1].At;
        var since = silence > MaxStall ? $" No such failure follows in the last {LogFacts.Duration(silence)}." : "";
        var further = DescribeFirstTarget(facts).Length > 0 ? ", and of the other servers" : "";
        var isOneClient = Authors is [var author] && Servers is [_] && !facts.Servers.Contains(author);
        var first = !isOneClient || further.Length > 0 ? ""
            : $" A client asks one server at a time, so {facts.NamesOf(Authors)} may reach no other either.";
        return new LikelyCause(FaultKind.Unknown, members)
        {
            Title = $"Requests of {facts.NamesOf(Authors)} failed, because connections to {NameTargets(facts)} "
                + $"{result}. {DescribePorts(facts)}"
                + DescribeFirstTarget(facts) + other + since + RaftServers.DescribeSignOfRepair(facts, Attempts[^1].At),
            Advice = $"Look at the firewall of {facts.NamesOf(members)}{further}: the port in the quoted lines has to "
                + $"be open for TCP at both ends, so the rule can also be at the other one.{first} Check also that the "
                + "servers run. A test write through each agent shows whether it works.",
            Against = FindEnd(facts) is null || repair is not null ? [] : [new(OverBySilence, [])],
            From = From,
            To = Attempts[^1].At,
            Period = new IncidentPeriod(From, repair ?? FindEnd(facts)) { LastSeen = Attempts[^1].At },
            For = [new("No connection could be made.", facts.LinesOf(Attempts))],
        };
    }

    /// <summary>Returns what it means for the clients. A request that succeeds leaves no line.</summary>
    public Interruption ToInterruption(LogFacts facts)
    {
        var last = Attempts[^1].At;

        // A refusal of its name is an answer of the leader too.
        var failing = Array.FindAll(Authors, author => !facts.Log.Registrations
            .Any(found => found.Author == author && found.At > last));
        var isOngoing = facts.End - last <= MaxPause && !facts.Log.IsFiltered && failing.Length > 0
            && RaftServers.FindSignOfRepair(facts, last) is null && RaftPort.FindRepair(facts, Attempts) is null;
        var end = isOngoing ? "A success leaves no line, so that may be still going on."
            : "No known line tells whether or when that ended. Requests on open connections can have failed later.";
        if (FindRepair(facts) is { } repair)
        {
            end = $"A connection worked again at {facts.TimeOf(repair)}.";
        }
        else if (failing.Length < Authors.Length)
        {
            var rest = isOngoing ? $" For {facts.NamesOf(failing)}, it may be still going on." : "";
            var isRefused = facts.Log.Registrations.Any(one => one.Kind == LogEventKind.NameTaken && one.At > last);
            var result = isRefused ? "was answered" : "succeeded";
            end = $"A later request of {facts.NamesOf([.. Authors.Except(failing)])} {result}.{rest}";
        }

        var leader = isOngoing ? Servers.Where(server => RaftServers.Leads(facts, server)).ToList() : [];
        var unreaching = Attempts.Where(found => leader.Contains(found.Subject)).Select(found => found.Author);
        int[] followers = [.. failing.Intersect(facts.Servers).Intersect(unreaching).Except(leader)];
        var writes = leader is [var only] && followers.Length > 0
            ? $" If so: {facts.NameOf(only)} is the leader, so writes through {facts.NamesOf(followers)} fail." : "";
        var others = FindStalled(facts) is [_, ..] stalled
            ? $" Requests of {facts.NamesOf(stalled)} on open connections failed at that time too." : "";
        var first = DescribeFirstTarget(facts);
        var failure = first.Length == 0 ? $"{NamePairs(facts)} failed {facts.Between(From, last)}"
            : $"{facts.NamesOf(Authors)} failed {facts.Between(From, last)}, last to {NameTargets(facts)}";
        return new Interruption(Authors, From, FindRepair(facts), isOngoing)
        {
            Text = $"Requests of {failure}.{DescribeEarlierEnds(facts)}{others} {end}{writes}{first}",
        };
    }

    private string DescribePorts(LogFacts facts) => facts.Within(From - Margin, Attempts[^1].At + Margin)
        .Any(found => found is { IsSync: true, Kind: LogEventKind.ConnectionTimeout }
            && Attempts.Exists(one => one.Author == found.Author && one.Subject == found.Subject))
        ? "A connection of the gossip failed too, so more than the port for requests seems to be blocked."
        : "No known line shows that the gossip missed them, so the port for requests may be blocked.";

    // One of several servers can have been repaired.
    private string DescribeEarlierEnds(LogFacts facts)
    {
        var ends = Attempts.GroupBy(found => found.Subject).Select(same => same.Last())
            .Where(last => Attempts[^1].At - last.At > 2 * MaxAttempt).ToList();
        return ends.Count == 0 || DescribeFirstTarget(facts).Length > 0 ? ""
            : $" Those to {facts.NamesOf([.. ends.Select(last => last.Subject).Order()])} last failed at "
                + $"{facts.TimeOf(ends.Max(last => last.At))}.";
    }

    private static List<LogEvent> FindUnexplained(LogFacts facts)
    {
        var attempts = new List<LogEvent>();
        var all = facts.Log.FailedRequests.Where(found => found.Kind != LogEventKind.RequestStalled);
        foreach (var attempt in all.TakeLast(MaxAttempts))
        {
            if (!IsExplained(facts, attempt) || Continues(facts, attempts, attempt))
            {
                attempts.Add(attempt);
            }
        }

        return attempts;
    }

    // That third members miss one of its two ends does not explain the next of several failures.
    private static bool Continues(LogFacts facts, List<LogEvent> earlier, LogEvent attempt) =>
        earlier.FindAll(one => one.Author == attempt.Author && one.Kind == attempt.Kind) is [var first, .., var last]
        && last.At - first.At >= MinSpan && attempt.At - last.At <= MaxPause && attempt.Subject < facts.MemberCount
        && !GossipTrouble.IsBetween(facts, attempt, Margin) && !StartsOrEnds(facts, attempt.Subject, attempt.At)
        && facts.Log.Members[attempt.Subject].Last > attempt.At
        && !facts.OutagesOf(attempt.Subject).Any(one => Covers(one, attempt.At) && one.From <= attempt.At);

    // A server also asks itself over the network, for its health.
    private string NameTargets(LogFacts facts) =>
        Authors is [_] && Authors.SequenceEqual(Servers) ? "its own port" : facts.NamesOf(Servers);

    // One list of each would read as if each agent had failed at each server.
    private string NamePairs(LogFacts facts)
    {
        if (Authors.Length is 1 or > MaxPairs)
        {
            return $"{facts.NamesOf(Authors)} to {NameTargets(facts)}";
        }

        var groups = Authors.GroupBy(
            author => (this with { Attempts = Attempts.FindAll(found => found.Author == author) }).NameTargets(facts));
        return string.Join(", and of ", groups.Select(same => $"{facts.NamesOf([.. same])} to {same.Key}"));
    }

    // Only an agent that goes on to run, and to know its servers, would have reported further failures.
    private TimeSpan? FindEnd(LogFacts facts)
    {
        var last = Attempts[^1].At;
        var silentUntil = last + 2 * MaxStall;
        var isShown = Array.TrueForAll(Authors, author => facts.Log.Members[author].Last > silentUntil
            && !facts.Log.FailedRequests.Any(found => found.Author == author && found.Kind == Attempts[0].Kind
                && found.At > last && found.At <= silentUntil && !IsExplained(facts, found))
            && !facts.OutagesOf(author).Any(outage => outage.IsOpen && outage.From <= silentUntil));
        return isShown ? last : null;
    }

    // A client asks seldom, so a request that has stalled before counts too.
    private bool AreSeveral(LogFacts facts) => Attempts[^1].At - Attempts[0].At >= MinSpan || Servers.Length > 1
        || (Attempts[^1].At - From >= MinSpan && !Authors.Any(facts.Servers.Contains))
        || (Attempts[0].Kind == LogEventKind.RequestTimeout && FindStalled(facts).Length > 1);

    // The other agents whose requests on open connections failed at that time, while all servers were there.
    private int[] FindStalled(LogFacts facts) =>
    [
        .. facts.Log.FailedRequests.Where(found => found.Kind == LogEventKind.RequestStalled
                && found.At >= From && found.At <= Attempts[^1].At + MaxAttempt && !Authors.Contains(found.Author))
            .TakeLast(MaxAttempts)
            .Where(found => !facts.Servers.Append(found.Author).Any(member => WasAway(facts, member, found.At)))
            .Where(found => found.At <= Attempts[^1].At || !IsRefusedNext(facts, found))
            .Select(found => found.Author).Distinct().Order(),
    ];

    // A firewall that begins to reject connections resets the open ones, which is a fault of its own.
    private static bool IsRefusedNext(LogFacts facts, LogEvent stall) => facts.Log.FailedRequests.Any(found =>
        found.Kind == LogEventKind.RequestRefused && found.Author == stall.Author && found.At >= stall.At
        && found.At - stall.At <= MaxAttempt);

    // Only a leader reports a connection that works, so that tells nothing about other agents.
    private TimeSpan? FindRepair(LogFacts facts) => Authors is [_] ? RaftPort.FindRepair(facts, Attempts) : null;

    // The servers have reached each other in a pause with an election, so what follows can be another fault.
    private static List<List<LogEvent>> SplitAtElections(LogFacts facts, List<LogEvent> attempts)
    {
        var parts = new List<List<LogEvent>>();
        foreach (var run in LogFacts.Split(attempts, 2 * MaxAttempt))
        {
            if (parts is [.., var earlier] && !facts.Log.Elections.Any(found =>
                found.Kind == LogEventKind.LeadershipAcquired && found.At > earlier[^1].At && found.At < run[0].At))
            {
                earlier.AddRange(run);
            }
            else
            {
                parts.Add(run);
            }
        }

        return parts;
    }

    // An agent that alone fails at several servers has a fault of its own. If only others fail later, that is another.
    private static List<List<LogEvent>> SplitByAgent(List<LogEvent> attempts)
    {
        var parts = new List<List<LogEvent>>();
        var lastOf = attempts.GroupBy(found => found.Author).ToDictionary(own => own.Key, own => own.Last().At);
        foreach (var attempt in attempts)
        {
            if (parts is [.., var earlier] && !(HasEnded(earlier[0].Author, attempt.At) && IsOfOneAgent(earlier)))
            {
                earlier.Add(attempt);
            }
            else
            {
                parts.Add([attempt]);
            }
        }

        return parts;

        // Without a pause, only its silence while the others go on to fail shows that.
        bool HasEnded(int agent, TimeSpan at) => at - lastOf[agent] > MaxAttempt
            || (at > lastOf[agent] && attempts[^1].At - lastOf[agent] > MaxPause);

        static bool IsOfOneAgent(List<LogEvent> lines) => lines.TrueForAll(found => found.Author == lines[0].Author)
            && lines.Exists(found => found.Subject != lines[0].Subject);
    }

    private static FailedRequests Of(LogFacts facts, List<LogEvent> attempts)
    {
        // A firewall that refuses new connections resets the open ones at once.
        if (attempts[0].Kind == LogEventKind.RequestRefused)
        {
            return new FailedRequests(attempts, FindFirst(facts, attempts[0]));
        }

        var authors = attempts.Select(found => found.Author).ToHashSet();
        var from = FindFirst(facts, attempts[0]);
        var election = facts.Log.Elections.LastOf(one => one.Kind == LogEventKind.LeadershipAcquired && one.At < from);
        var stalls = facts.Log.FailedRequests.Where(found => found.Kind == LogEventKind.RequestStalled
            && found.At < attempts[0].At && !(found.At < election?.At) && authors.Contains(found.Author));
        foreach (var stall in stalls.LatestFirst().Take(MaxAttempts))
        {
            if (from - stall.At > MaxPause)
            {
                break;
            }

            if (!FindInvolved(facts, stall).Any(server => WasAway(facts, server, stall.At)))
            {
                from = stall.At;
            }
        }

        return new FailedRequests(attempts, from);
    }

    // A request can have been passed on to any server, unless it is a question for the health of one.
    private static List<int> FindInvolved(LogFacts facts, LogEvent stall)
    {
        var name = stall.Line < 0 ? "" : LogName.FindField(facts.Log.Texts[stall.Line], "server").ToString();
        return facts.Servers.FindAll(server => facts.NameOf(server) == name) is [var only] ? [only] : facts.Servers;
    }

    // Only the last attempts are examined. Under load, those are the last seconds of a long fault.
    private static TimeSpan FindFirst(LogFacts facts, LogEvent first)
    {
        var all = facts.Log.FailedRequests.Where(found => found.Kind != LogEventKind.RequestStalled).ToList();
        var skipped = all.SkipLast(MaxAttempts).Where(one => one.Kind == first.Kind && one.Author == first.Author);
        return LogFacts.Split(skipped.Append(first), MaxPause)[^1][0].At;
    }

    // Only the text of a stalled request tells its server, by name or by address.
    private string DescribeFirstTarget(LogFacts facts)
    {
        var stall = facts.Log.FailedRequests.FirstOf(found => found.At == From
            && found is { Kind: LogEventKind.RequestStalled, Line: >= 0 });
        var server = stall is { } first ? LogName.FindField(facts.Log.Texts[first.Line], "server").ToString() : "";
        var isSame = server.Length == 0 || Attempts.Exists(attempt => attempt.Subject >= facts.MemberCount
            || server == facts.AddressOf(attempt) || server == facts.NameOf(attempt.Subject));
        return isSame ? "" : $" The first that failed had gone to another server, {server}.";
    }

    // The logs of clients need not show that the target of a request is a server.
    private static IEnumerable<int> FindTargets(LogFacts facts, LogEvent request) =>
        facts.MembersAtHostOf(LogName.FindField(facts.Log.Texts[request.Line], "server").ToString());

    // A port that drops connections refuses none.
    // A block between some servers does not explain why a client fails at another one too.
    private static List<LogEvent> WithoutBlocked(LogFacts facts, List<LogEvent> attempts, List<LikelyCause> blocks)
    {
        if (!blocks.Exists(block => IsDuring(attempts[^1], block)))
        {
            return attempts;
        }

        var clients = attempts.Where(attempt => !blocks.Exists(block => block.Members.Any(attempt.Concerns)))
            .Select(attempt => attempt.Author).Except(facts.AllServers).ToHashSet();
        return attempts.FindAll(attempt => clients.Contains(attempt.Author));
    }

    private static bool IsDuring(LogEvent attempt, LikelyCause block) =>
        attempt.Kind == LogEventKind.RequestTimeout && block.Members.Any(attempt.Concerns)
        && attempt.At >= block.From - Margin && attempt.At <= block.To + Margin;

    private static bool IsExplained(LogFacts facts, LogEvent attempt)
    {
        var rejoin = FindRejoin(facts, attempt);
        var restart = FindRestartBefore(facts, attempt) ?? rejoin;
        return GossipTrouble.IsBetween(facts, attempt, Margin, restart?.At + Starting)
            || (rejoin is null && WasAway(facts, attempt.Author, attempt.At))
            || FindOwners(facts, attempt).Any(server => WasAway(facts, server, attempt.At));
    }

    // An agent that has started and met its server again has only new connections.
    private static LogEvent? FindRejoin(LogFacts facts, LogEvent attempt)
    {
        if (attempt.Kind != LogEventKind.RequestTimeout
            || facts.Restarts.LastOf(one => one.Author == attempt.Author && one.At < attempt.At) is not { } start)
        {
            return null;
        }

        var hasMet = facts.By(attempt.Author, start.At - Starting, start.At + Starting)
            .Any(found => found.Kind == LogEventKind.Joined && found.Subject == attempt.Subject);
        var isMissed = facts.OutagesOf(attempt.Author)
            .Any(one => Covers(one, attempt.At) && (one.IsOpen || one.End > start.At + Starting));
        return hasMet && !isMissed && facts.Next(attempt.Author, LogEventKind.Stopped, start.At) is null ? start : null;
    }

    // The others miss a member while it restarts. That does not explain an attempt that began afterward.
    private static LogEvent? FindRestartBefore(LogFacts facts, LogEvent attempt) => facts
        .Within(attempt.At - Margin - Starting, attempt.At - MaxAttempt)
        .LastOf(found => found.Kind == LogEventKind.Started && attempt.Concerns(found.Author));

    // If members share a machine, an address with the port for requests can be that of any of them.
    private static IEnumerable<int> FindOwners(LogFacts facts, LogEvent attempt) =>
        attempt.Subject < facts.MemberCount ? [attempt.Subject] : facts.MembersAtHostOf(attempt);

    // Others miss it, or it starts or ends at about that time.
    private static bool WasAway(LogFacts facts, int member, TimeSpan at) =>
        facts.OutagesOf(member).Any(outage => Covers(outage, at) && !IsOfSmallerSide(facts, outage))
        || StartsOrEnds(facts, member, at)
        || facts.About(member, TimeSpan.MinValue, at).LastOf(found => !found.IsSecondPool
            && found.Kind is LogEventKind.Left or LogEventKind.Joined)?.Kind == LogEventKind.Left;

    // Those that are cut off miss all others, which says nothing about the way between these.
    private static bool IsOfSmallerSide(LogFacts facts, LogOutage outage)
    {
        var witnesses = outage.Accusers.Union(outage.Listers).ToList();
        return witnesses.Count > 0 && witnesses.TrueForAll(witness => facts.OutagesOf(witness).Any(own =>
            Covers(own, outage.From) && own.Listers.Count > witnesses.Count && own.Listers.Contains(outage.Member)));
    }

    // No line need end a suspicion, so the next sign of life can come minutes after it.
    private static bool Covers(LogOutage outage, TimeSpan at)
    {
        var end = outage.IsFailed ? outage.End : outage.To;
        return !outage.First.IsSecondPool && outage.From <= at + Margin && (outage.IsOpen || at <= end + MaxAttempt);
    }

    private static bool StartsOrEnds(LogFacts facts, int member, TimeSpan at)
    {
        var last = facts.About(member, at - Margin, at + Margin)
            .LastOf(found => found.Kind is LogEventKind.Stopped or LogEventKind.Left || facts.Restarts.Contains(found));
        return last is { } turn && (turn.Kind != LogEventKind.Started || at - turn.At <= MaxAttempt);
    }
}
