namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that restart at an address which they had saved for another node. Such a node pings itself, reports a
/// new address for its own id, and drops the address of the other one. If that one has moved too, they may never meet.
/// </summary>
internal static class SwappedAddresses
{
    private const string Check = "Look for noaddr in CLUSTER NODES on these nodes, and run CLUSTER MEET there "
        + "with the new address of each node that has it.";
    private const int MinMoved = 2;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Together = MajorityLosses.Together;
    private static readonly TimeSpan MaxDowntime = TimeSpan.FromMinutes(2);

    /// <summary>Returns whether a node has reached itself, and has found none of the others that moved.</summary>
    public static bool IsLasting(LogFacts facts, LogEvent change) => HasReachedItself(facts, change)
        && FindMet(facts, change).Count == 0 && FindMoved(facts, change).Any();

    /// <summary>Returns all nodes to which that has happened.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var lines = facts.Problems.FindAll(found => found.Kind == LogEventKind.AddressChanged);
        if (lines is not [var first, ..])
        {
            return null;
        }

        int[] members = [.. lines.Select(found => found.Author).Distinct().Order()];
        var moves = lines.SelectMany(line => FindMoved(facts, line)).ToHashSet();
        var what = members.Length == 1
            ? "restarted at an address that it had saved for another node, and no known line shows that it has"
            : "restarted at addresses that they had saved for other nodes, and no known line shows that they have";
        var cause = new LikelyCause(FaultKind.OldAddresses, members)
        {
            Title = $"{facts.NamesOf(members)} {what} learned the new addresses of the others. Until then such a node "
                + "cannot send clients to the node that it has lost (noaddr), although its state can be \"ok\".",
            Advice = Check,
            IsStated = true,
            Period = new IncidentPeriod(first.At, Until: null),
            For =
            [
                facts.Cite("A node that reports a new address for its own id has reached itself.", lines.Contains),
                facts.Cite("More than one node has moved.", found => moves.Contains(found) && !lines.Contains(found)),
            ],
            Against = [new LogEvidence("That it lasts rests on missing lines, which a later copy can have.", [])],
        };
        cause = cause with { For = [.. cause.For.Where(one => one.Lines.Count > 0)] };
        return new Explanation(cause, lines.Contains);
    }

    /// <summary>Returns an incident for each primary that refuses its replica, and that another has lost.</summary>
    /// <remarks>A node does not ping one without an address, so it adds no suspicion to the majority.</remarks>
    public static IEnumerable<LikelyCause> FindUnflagged(LogFacts facts) =>
        from refusal in RefusedConnections.FindLastingRefusals(facts, [])
        let primary = refusal.Owner ?? -1
        let lost = FindWhoLost(facts, primary)
        where lost.Count > 0 && facts.Log.Members[primary].Last < refusal.First.At
        where !facts.OutagesOf(primary).Any(outage => outage.IsOpen)
        select new LikelyCause(FaultKind.Unknown, [primary])
        {
            Title = $"{facts.NameOf(primary)} refuses the connections of its replica, so it has ended, unless a "
                + $"firewall does that. It may never be flagged or replaced: {facts.NamesOf(lost)} may have lost its "
                + "address (noaddr), and then cannot suspect it.",
            Advice = $"Start {facts.NameOf(primary)} with its data if it is down. {ShardRepairs.OnlySnapshot}\n"
                + "Only for that failover, or if it is lost for good, run CLUSTER FAILOVER TAKEOVER on "
                + $"{facts.AuthorOf(refusal.First)}: after such a move, FORCE can get too few votes.",
            IsStated = true,
            From = refusal.First.At,
            To = refusal.Last,
            Period = new IncidentPeriod(refusal.First.At, Until: null) { Basis = TimeBasis.Latest },
            For = [new LogEvidence("Its replica says so.", facts.LinesOf([refusal.First]))],
        };

    /// <summary>Returns the other primaries that have reached themselves when a node moved; none for -1.</summary>
    public static List<int> FindWhoLost(LogFacts facts, int node) =>
    [
        .. facts.Log.Events.Where(found => found.Kind == LogEventKind.AddressChanged && found.Author != node)
            .Where(change => IsLasting(facts, change) && FindMoved(facts, change).Any(move => move.Subject == node))
            .Select(change => change.Author).Distinct().Where(other => ReplicaCauses.IsPrimary(facts, other)).Order(),
    ];

    /// <summary>Finds running nodes that were flagged because another one answered at their old address.</summary>
    /// <remarks>Valkey 9.1.0 does that at once, without a timeout or a majority.</remarks>
    public static Explanation? FindFalseFlags(LogFacts facts)
    {
        var all = facts.Log.Program.ReportsProbes ? [] : facts.Outages.Where(one => IsFalseFlag(facts, one)).ToList();
        if (all.Count == 0)
        {
            return null;
        }

        var from = all.Min(outage => outage.From);
        var outages = all.FindAll(outage => outage.From - from <= Together);
        int[] members = [.. outages.Select(outage => outage.Member).Distinct().Order()];
        var cause = new LikelyCause(FaultKind.OldAddresses, members)
        {
            Title = $"{facts.NamesOf(members)} had moved. A node that started with the old address found another node "
                + "there, and reported a failure at once.",
            Advice = "That is over. Check the roles with CLUSTER NODES: such a flag can cause a failover.",
            IsStated = true,
            Period = new IncidentPeriod(from, outages.Max(outage => outage.End)),
            For = [facts.Cite("Another node answered.", found => found.Kind == LogEventKind.Mentioned && IsOf(found))],
        };
        return new Explanation(cause, found => found.IsFailure && IsOf(found));

        bool IsOf(LogEvent found) => outages.Exists(outage => outage.Member == found.Subject
            && found.At >= outage.From - Moment && found.At <= outage.To + Moment);
    }

    /// <summary>Names the new addresses as the cause if the flags of a restart were set only as it ended.</summary>
    public static LikelyCause WithFlagsOfStart(LogFacts facts, LikelyCause cause)
    {
        if (facts.Log.Program.ReportsProbes || cause is not { Kind: FaultKind.Shutdown, Outages: [_, ..] }
            || !cause.Outages.All(IsOfMove) || cause.Members.Any(member => DuplicateIds.IsShared(facts, member)))
        {
            return cause;
        }

        if (facts.Log.Side.Of(LogEventKind.ReachedItself).Any(found => cause.Members.Contains(found.Subject)))
        {
            return cause with
            {
                Title = $"{facts.NamesOf(cause.Members)} restarted, and was flagged at once: the others found "
                    + "themselves at the address that it announced.",
                Advice = "See the incident of that address.",
            };
        }

        return cause with
        {
            Title = $"{facts.NamesOf(cause.Members)} restarted, and came back where another node had been. A node "
                + "that finds another one at a saved address reports a failure at once.",
            Advice = "The flag of a primary clears by itself after twice cluster-node-timeout. Then check the roles "
                + "with CLUSTER NODES. Keep the addresses across restarts, or let no node take that of another.",
        };

        bool IsOfMove(LogOutage outage) => facts.Next(outage.Member, LogEventKind.Started, outage.From - 2 * Moment)
                is { } start && start.At <= outage.From
            && facts.About(outage.Member, start.At, outage.From + Moment)
                .Any(found => found.Kind == LogEventKind.AddressChanged)
            && facts.About(outage.Member, start.At, outage.From + Moment)
                .Any(found => found.Kind == LogEventKind.Mentioned);
    }

    /// <summary>Finds replicas that replaced a running primary, because it had such a flag.</summary>
    public static Explanation? FindNeedlessFailovers(LogFacts facts)
    {
        var waits = facts.Problems.FindAll(found => FindNeedlessElection(facts, found) is not null);
        if (waits is not [var first, ..])
        {
            return null;
        }

        waits = waits.FindAll(wait => wait.At - first.At <= Together);
        var elections = waits.Select(wait => FindNeedlessElection(facts, wait)).OfType<LogEvent>().Distinct().ToList();
        int[] members = [.. elections.Select(won => won.Author).Order()];
        var cause = new LikelyCause(FaultKind.OldAddresses, members)
        {
            Title = $"{facts.NamesOf(members)} took over from a primary that ran. It had been flagged while nodes "
                + "started at new addresses: one that finds another node at a saved address reports a failure at once.",
            Advice = "That is over. Check the roles with CLUSTER NODES.",
            IsStated = true,
            Period = new IncidentPeriod(first.At, elections.Max(won => won.At)),
            For = [facts.Cite("The election came after the replication had resumed.", elections.Contains)],
        };
        return new Explanation(cause, waits.Contains);
    }

    // A replica that has just started may not take over until it has replicated.
    private static LogEvent? FindNeedlessElection(LogFacts facts, LogEvent wait)
    {
        if (wait.Kind != LogEventKind.TooOldToTakeOver || !(StartOf(facts, wait)?.At >= wait.At - 2 * Moment))
        {
            return null;
        }

        var own = facts.By(wait.Author, wait.At - 2 * Moment, wait.At + Together).ToList();
        var hasMoved = own.Exists(found => found.Kind == LogEventKind.AddressChanged)
            && own.Exists(found => found.Kind == LogEventKind.Mentioned && found.At <= wait.At)
            && !facts.Within(wait.At - Together, wait.At + Moment).Any(found => found.Kind == LogEventKind.Identified);
        var next = own.SkipWhile(found => found.Kind != LogEventKind.Synchronized).FirstOf(found =>
            found.Kind is LogEventKind.Promoted or LogEventKind.PrimaryRefused or LogEventKind.FailoverRequested);
        return hasMoved && next is { Kind: LogEventKind.Promoted, IsForced: false } ? next : null;
    }

    private static bool IsFalseFlag(LogFacts facts, LogOutage outage) => outage is { IsFailed: true, IsOpen: false }
        && !facts.By(outage.Member, outage.From - 2 * Moment, outage.End).Any(OwnLines.IsStartOrStop)
        && facts.About(outage.Member, outage.From - Moment, outage.From + Moment)
            .Any(found => found.Kind == LogEventKind.Mentioned && StartOf(facts, found)?.At >= found.At - 2 * Moment)
        && facts.About(outage.Member, TimeSpan.MinValue, outage.End)
            .Any(found => found.Kind == LogEventKind.AddressChanged);

    /// <summary>Returns a warning if nodes have moved and may not have found each other; otherwise null.</summary>
    public static string? FindDoubt(LogFacts facts, List<LikelyCause> causes)
    {
        if (facts.Log.Program.ReportsProbes || causes.Exists(IsTold))
        {
            return null;
        }

        var changes = facts.Log.Events.Where(found => found.Kind == LogEventKind.AddressChanged).ToList();
        int[] lost =
        [
            .. changes.Where(change => HasReachedItself(facts, change) && MayMissOne(facts, change))
                .Select(change => change.Author).Distinct().Where(one => !DuplicateIds.IsShared(facts, one)).Order(),
        ];
        if (lost.Length > 0)
        {
            return $"{facts.NamesOf(lost)} restarted at an address that had been saved for another node, and may not "
                + $"have found that node since. {Check}";
        }

        var unseen = changes.Where(change =>
            facts.Next(change.Subject, LogEventKind.Resumed, change.At - MaxDowntime) is null);
        return LogFacts.Split(unseen, Together)
            .Select(together => together.Select(change => change.Subject).Distinct().Order().ToList())
            .Where(moved => moved.Count >= MinMoved)
            .Select(moved => $"{facts.NamesOf(moved)} got new addresses at about the same time. Only their own logs, "
                + $"from the restart on, show whether they have found each other. {Check}")
            .LastOrDefault();

        static bool IsTold(LikelyCause cause) =>
            cause is { Kind: FaultKind.OldAddresses or FaultKind.TakenAddress, Period.Until: null };
    }

    // The loss is saved, so it outlasts a restart under the same id.
    private static bool HasReachedItself(LogFacts facts, LogEvent change) => change.Subject == change.Author
        && StartOf(facts, change) is not null
        && facts.By(change.Author, change.At, facts.End).LastOf(found => found.Kind is LogEventKind.Resumed
            or LogEventKind.Identified or LogEventKind.Stopped || found.IsCrash)?.Kind
            is null or LogEventKind.Resumed;

    private static LogEvent? StartOf(LogFacts facts, LogEvent change) =>
        facts.By(change.Author, change.At - Together, change.At).LastOf(found => found.Kind == LogEventKind.Resumed);

    // A verdict counts too: the fault is then reported as a failure.
    private static HashSet<int> FindMet(LogFacts facts, LogEvent change) =>
    [
        .. facts.By(change.Author, StartOf(facts, change)?.At ?? change.At, facts.End)
            .Where(found => found.Kind is LogEventKind.AddressChanged or LogEventKind.Joined || found.IsFailure)
            .Select(found => found.Subject).Where(subject => subject != change.Author),
    ];

    // A move that the node had reported before its restart is in its saved state.
    private static IEnumerable<LogEvent> FindMoved(LogFacts facts, LogEvent change)
    {
        var known = facts.By(change.Author, change.At - MaxDowntime, change.At)
            .Where(found => found.Kind == LogEventKind.AddressChanged).Select(found => (found.Subject, found.Address))
            .ToHashSet();
        return facts.Within(change.At - MaxDowntime, change.At + MaxDowntime).Where(found =>
            found.Kind == LogEventKind.AddressChanged && found.Subject != change.Author
            && !known.Contains((found.Subject, found.Address)));
    }

    private static bool MayMissOne(LogFacts facts, LogEvent change)
    {
        var met = FindMet(facts, change);
        return met.Count == 0 || FindMoved(facts, change).Any(move => !met.Contains(move.Subject));
    }
}
