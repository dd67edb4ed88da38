namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that reach the others, but get no connection from them. Such a node keeps itself unflagged with its own
/// pings, and hears no request for its vote. Seen with Valkey 9.1.0; Redis 8.8.0 writes no line.
/// </summary>
internal static class BlockedBusPorts
{
    private const int MaxIncidents = 8;
    private const int MinLines = 8;

    // A node writes the line once per timeout for each other node.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);

    /// <summary>Returns an incident for each such time that no other fault accounts for.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> causes) =>
    [
        .. facts.Log.MissingLinks.GroupBy(found => found.Author).SelectMany(own => LogFacts.Split(own, MaxPause))
            .Select(lines => lines.SkipWhile(line => IsAnyAway(facts, line, line.At)).ToList())
            .Where(lines => lines.Count >= MinLines || HasJustBegun(facts, lines))
            .Where(lines => !IsExplained(facts, causes, lines[0], lines[MinLines / 2].At))
            .OrderBy(lines => lines[^1].At).TakeLast(MaxIncidents).Select(lines => Describe(facts, lines)),
    ];

    /// <summary>Returns whether a silent node was flagged after a restart, before anybody had reached it.</summary>
    public static bool MayExplain(LogFacts facts, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.StoppedOrHung or FaultKind.FrozenProcess, Outages: [var outage] }
            || outage.First.Kind == LogEventKind.Unheard
            || facts.By(outage.Member, outage.From - NewAddresses.MaxUntilFlag, outage.From)
                .LastOf(found => found.Kind == LogEventKind.Resumed) is not { } start)
        {
            return false;
        }

        // Verdicts and votes arrive at that port, and only an answer from there clears a flag.
        var wasReached = facts.By(outage.Member, start.At, outage.From).Any(found =>
                found is { Kind: LogEventKind.Failed } or { Kind: LogEventKind.Promoted, IsForced: false })
            || facts.About(outage.Member, start.At, outage.From).Any(found => found.Kind == LogEventKind.Joined);

        // A node that runs would go on to replicate.
        return !wasReached && !facts.Log.ReplicationDrops.Any(drop => outage.Contains(drop.At));
    }

    /// <summary>Adds to the incident of such a node that it may have run.</summary>
    public static LikelyCause WithRival(LogFacts facts, LikelyCause cause)
    {
        if (!MayExplain(facts, cause))
        {
            return cause;
        }

        return cause with
        {
            Title = $"{cause.Title} It had just been restarted, so it may also have run with a blocked port of the "
                + "cluster bus.",
            Advice = cause.Period.Until is not null ? cause.Advice
                : AdviceSteps.Join(
                    "Ask it with PING. If it answers, check the firewall for that port, and skip the rest.",
                    cause.Advice),
        };
    }

    private static bool HasJustBegun(LogFacts facts, List<LogEvent> lines) =>
        lines.Count > MinLines / 2 && facts.End - lines[^1].At <= MaxPause / 3
        && !facts.Log.ForgetRequests.Any(found => found.Subject == lines[0].Author);

    // The author itself stays flagged after a restart if nobody reaches it.
    private static bool IsAnyAway(LogFacts facts, LogEvent line, TimeSpan until) => facts.AllOutages
        .Where(outage => outage.From <= until && (outage.IsOpen || outage.End >= line.At))
        .Any(outage => outage.Member != line.Author
            || !facts.By(line.Author, outage.From, line.At).Any(found => found.Kind == LogEventKind.Resumed));

    // A node that is away makes no connection either, nor does one that has forgotten the author.
    private static bool IsExplained(LogFacts facts, List<LikelyCause> causes, LogEvent first, TimeSpan until) =>
        IsAnyAway(facts, first, until)
        || facts.Log.ForgetRequests.Any(found => found.At <= until && found.At >= first.At - MaxPause)
        || causes.Exists(cause => CanBeAbout(facts, cause, first.Author) && cause.From <= until
            && !(cause.Period.Until < first.At))
        || SlowLoads.IsAnyAt(facts, until);

    // After a rotation, the node that announces a wrong address is known only by its id.
    private static bool CanBeAbout(LogFacts facts, LikelyCause cause, int author) => cause.Members.Contains(author)
        || (cause is { Kind: FaultKind.WrongAddress, Members: [var id] } && !facts.Log.Members[id].HasFile
            && facts.Log.Members[author].IsAnonymous && facts.By(author).All(found => found.Subject != id));

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> lines)
    {
        var member = lines[0].Author;
        var last = lines[^1].At;

        // The fault has ended before the next such line was due.
        var restart = facts.By(member, last, last + MaxPause).FirstOf(found => found.Kind == LogEventKind.Started);
        TimeSpan? until = facts.Log.Members[member].Last - last > MaxPause ? restart?.At ?? last + MaxPause : null;
        var sequel = restart is { } start && until is null
            ? $" It was restarted at {facts.TimeOf(start.At)}, and has written no such line since." : "";
        var cause = new LikelyCause(FaultKind.BlockedTcp, [member])
        {
            Title = $"{facts.NameOf(member)} reached other nodes that did not connect to it, so its port of the "
                + $"cluster bus seems to have been blocked. A primary then cannot vote in a failover.{sequel}",
            Advice = "Open the port of its cluster bus for incoming connections: by default the client port plus "
                + "10000. Check also its bind and cluster-announce-ip, and that the others have not forgotten it.",
            IsStated = true,
            From = lines[0].At,
            To = last,
            Period = new IncidentPeriod(lines[0].At, until) { LastSeen = last, MayEndEarlier = until is not null },
            For = [new($"It says so in {LogFacts.Count(lines.Count, "line")}.", facts.LinesOf(lines))],
        };
        var change = facts.About(member, lines[0].At - MaxPause, lines[0].At)
            .LastOf(found => found.Kind == LogEventKind.AddressChanged);
        return change is not { } moved ? cause : cause with
        {
            Kind = FaultKind.WrongAddress,
            Title = $"{facts.NameOf(member)} announced {facts.AddressOf(moved)}, where the other nodes did not reach "
                + "it. That address is wrong, or its port of the cluster bus is blocked. A corrected node can go on "
                + "giving it to clients: see its line \"myself\" in CLUSTER NODES.",
            Advice = facts.Log.Program.Advice.GetValueOrDefault(FaultKind.WrongAddress, cause.Advice),
            For = [new("That address was new.", facts.LinesOf([moved])), .. cause.For],
        };
    }
}
