namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A node of another shard that starts at the address of a primary, as a pod can. Redis 8.8.0 then drops that address
/// ("noaddr") and never flags the primary. Its replica goes on to dial there, and copies the keys of the wrong shard.
/// </summary>
/// <param name="Change">The line in which that replica learns the new address of the other node.</param>
/// <param name="Primary">Index of the primary; null if no log has its address.</param>
internal sealed record TakenAddress(LogEvent Change, int? Primary)
{
    private const int MaxChanges = 200;
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // Nodes that swap their addresses find each other again within this time.
    private static readonly TimeSpan Spreading = TimeSpan.FromSeconds(5);

    private int Replica => Change.Author;

    /// <summary>Returns the last such starts, once for each replica that was misled.</summary>
    public static List<TakenAddress> Find(LogFacts facts) => facts.Log.Program.ReportsProbes ? [] :
    [
        .. facts.Log.Events.Where(found => found.Kind == LogEventKind.AddressChanged).TakeLast(MaxChanges)
            .Select(change => Find(facts, change)).OfType<TakenAddress>()
            .DistinctBy(one => (one.Replica, one.Change.Subject, one.Change.Address)).TakeLast(MaxTold),
    ];

    /// <summary>Returns an incident for each primary that nobody has flagged, and that was not found at once.</summary>
    public static IEnumerable<LikelyCause> FindIncidents(LogFacts facts) =>
        FindUnflagged(facts).Select(one => one.ToIncident(facts));

    /// <summary>Returns the times in which the slots of those primaries were not served.</summary>
    public static IEnumerable<Interruption> FindUnservedSlots(LogFacts facts) =>
        from one in FindUnflagged(facts)
        let end = one.FindEnd(facts)
        let isOngoing = end is null && one.FindLastSign(facts) is null
        let start = $"{facts.TimeOf(one.Change.At)} or earlier"
        let time = end switch
        {
            { } until => $"failed from {start} to {facts.TimeOf(until)}",
            null when isOngoing => $"have failed since {start}",
            null => $"failed from {start} on",
        }
        select new Interruption([one.Primary ?? one.Replica], one.Change.At, end, IsOngoing: isOngoing)
        {
            Basis = TimeBasis.Latest,
            Text = $"Requests to the slots of {one.NamePrimary(facts)} {time}, as another node had its address.",
        };

    /// <summary>Returns those primaries that have not been heard of since. One that moves tells the others.</summary>
    public static List<AbsentMember> FindDown(LogFacts facts, List<AbsentMember> known) =>
    [
        .. from one in FindUnflagged(facts)
           let primary = one.Primary ?? -1
           where primary >= 0 && facts.Log.Members[primary].Last < one.Change.At
           where !known.Exists(absent => absent.Member == primary)
           where !facts.About(primary, one.Change.At, facts.End).Any(found => found.Kind == LogEventKind.AddressChanged)
           select new AbsentMember(primary, Absence.Down, new StatedTime(one.Change.At, TimeBasis.Latest)),
    ];

    /// <summary>Returns a warning for each replica that has copied the wrong node, and not its primary since.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts) =>
        facts.TakenAddresses.Select(one => one.Warn(facts)).OfType<DataWarning>();

    /// <summary>Returns whether the replica of a primary has the keys of another shard in place of its own.</summary>
    public static bool HasForeignReplica(LogFacts facts, int primary) =>
        facts.TakenAddresses.Exists(one => one.Primary == primary && one.Warn(facts) is not null);

    /// <summary>Drops the incidents that only follow from such a start: their advice would mislead.</summary>
    public static List<LikelyCause> WithoutResults(LogFacts facts, List<LikelyCause> causes)
    {
        var results = causes.FindAll(cause => IsResult(facts, cause));
        var origin = causes.Find(cause => cause.Kind == FaultKind.TakenAddress);
        var share = results.Sum(result => result.Share);
        return [.. causes.Except(results).Select(cause => cause == origin ? cause with { Share = share } : cause)];
    }

    private static bool IsResult(LogFacts facts, LikelyCause cause) =>
        cause.Kind is FaultKind.UnassignedSlots or FaultKind.FailoverBlocked
        && FindUnflagged(facts).Any(one => one.IsFlaggedAtOnce(facts) && cause.Members.Contains(one.Replica)
            && cause.Period.From >= one.Change.At - Spreading && !(cause.Period.From > one.FindEnd(facts)));

    private static TakenAddress? Find(LogFacts facts, LogEvent change)
    {
        var taker = change.Subject;
        var before = facts.By(change.Author, TimeSpan.MinValue, change.At).TakeWhile(found => found != change);
        if (before.LastOf(IsTurn) is not { Kind: LogEventKind.Following } request || request.Address != change.Address
            || taker == change.Author)
        {
            return null;
        }

        // A node of the same shard dials that address too.
        var near = facts.By(taker, change.At - Spreading, change.At + Spreading).ToList();
        var role = near.FirstOf(IsTurn) ?? facts.By(taker, TimeSpan.MinValue, change.At).LastOf(IsTurn);
        if (role is { Kind: LogEventKind.Following } own && own.Address == change.Address)
        {
            return null;
        }

        // A node that finds itself at a saved address reports a new one for its own id.
        var hasReachedItself = near.Exists(one => one.Kind == LogEventKind.AddressChanged && one.Subject == taker);
        var primary = facts.Authors.Where(member => member != taker
                && facts.Addresses.Of(member, change.At - Moment) == facts.AddressOf(change))
            .Cast<int?>().FirstOrDefault();
        return primary is not null || hasReachedItself ? new TakenAddress(change, primary) : null;
    }

    private static IEnumerable<TakenAddress> FindUnflagged(LogFacts facts) => facts.TakenAddresses
        .Where(one => !(one.FindEnd(facts) - one.Change.At <= Spreading) && !one.IsFlagged(facts))
        .DistinctBy(one => one.Change.Address);

    private static bool IsTurn(LogEvent found) =>
        found.Kind is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.Identified;

    private bool IsFlagged(LogFacts facts) => facts.AllOutages.Any(outage => outage.IsFailed
        && (Primary is null ? !facts.Log.Members[outage.Member].HasLog : outage.Member == Primary)
        && outage.Contains(Change.At + Spreading));

    // Valkey 9.1.0 does that when another id answers. Each node flags for itself, and reports no verdict.
    private bool IsFlaggedAtOnce(LogFacts facts) => facts.By(Replica, Change.At - Spreading, Change.At + Spreading)
        .Any(found => found.Kind == LogEventKind.Mentioned && found.Subject != Change.Subject);

    private string AdviseOnRepair(LogFacts facts, bool hasCopied)
    {
        var primary = NamePrimary(facts);
        var replica = facts.NameOf(Replica);
        var hasStarted = Primary is { } known && facts.By(known).LastOf(OwnLines.IsStartOrStop) is
            { Kind: LogEventKind.Started } start && start.At >= Change.At - Spreading;
        var back = hasStarted ? $"As {primary} has started elsewhere, {StrandedNodes.Meet}."
            : $"Start {primary} with its data, or if it runs, {StrandedNodes.Meet}.";
        var snapshot = hasStarted ? "" : $" {ShardRepairs.OnlySnapshot}";
        return (hasCopied, IsFlaggedAtOnce(facts)) switch
        {
            (true, _) when FindStop(facts) is not null => $"{back} Start {replica} only when the cluster serves again.",
            (true, true) => $"Stop {replica} now: it can take over by itself, with the keys of another shard, and "
                + $"{primary} would then drop its own. Go on only if it has not taken over. {back}",
            (true, false) => $"{back} Do not fail over to {replica}: it no longer has the keys of its shard.",
            _ => $"{back} If it cannot start, check that {replica} has the keys of its own shard, and run CLUSTER "
                + $"FAILOVER FORCE there.{snapshot}",
        };
    }

    private string NamePrimary(LogFacts facts) =>
        Primary is { } primary ? facts.NameOf(primary) : $"the primary of {facts.NameOf(Replica)}";

    // The replica takes over, or learns where its primary or a successor is.
    private LogEvent? FindTurn(LogFacts facts) => facts.By(Replica, Change.At, facts.End).FirstOf(found =>
        IsTurn(found) && (found.Kind != LogEventKind.Following || found.Address != Change.Address));

    // The primary can also get its address back.
    private TimeSpan? FindEnd(LogFacts facts) => facts.By(Replica, Change.At + Moment, FindTurn(facts)?.At ?? facts.End)
        .FirstOf(found => found.Kind == LogEventKind.AddressChanged
            && (found.Subject == Primary || (found.Subject != Change.Subject && found.Address == Change.Address)))?.At
        ?? FindTurn(facts)?.At ?? FindMeeting(facts)?.At;

    private LogEvent? FindStop(LogFacts facts) => OwnLines.FindFinalShutdown(facts, Replica);

    // A replica that was stopped cannot tell that the others have found its primary.
    private LogEvent? FindMeeting(LogFacts facts) => FindStop(facts) is null || Primary is not { } primary ? null
        : facts.About(primary, Change.At + Moment, facts.End).FirstOf(one => one.Kind == LogEventKind.AddressChanged);

    // Only the replica tells of a primary that no line names.
    private TimeSpan? FindLastSign(LogFacts facts) => Primary is null ? FindStop(facts)?.At : null;

    private LogEvent? FindCopy(LogFacts facts) => facts.By(Replica, Change.At, FindEnd(facts) ?? facts.End)
        .FirstOf(found => found.Kind is LogEventKind.LoadedKeys or LogEventKind.LoadedNothing or LogEventKind.Started)
        is { Kind: not LogEventKind.Started } load ? load : null;

    private LikelyCause ToIncident(LogFacts facts)
    {
        var end = FindEnd(facts);
        var primary = NamePrimary(facts);
        var replica = facts.NameOf(Replica);
        var copy = FindCopy(facts);
        var result = copy is { } load ? $" {replica} copied that node at {facts.TimeOf(load.At)}." : "";
        var effect = IsFlaggedAtOnce(facts)
            ? "Nodes that find another one at its address flag it at once, and refuse commands."
            : "Such a primary is \"noaddr\" and is not flagged, so no replica takes over.";
        return new LikelyCause(FaultKind.TakenAddress, [Primary ?? Replica])
        {
            Title = $"{facts.NameOf(Change.Subject)}, a node of another shard, took {facts.AddressOf(Change)}, the "
                + $"address of {primary}. {effect}{result}",
            Advice = end is null ? AdviseOnRepair(facts, copy is not null)
                : $"Check that {replica} has the keys of its own shard. Keep the addresses across restarts, or let no "
                    + "node take that of another.",
            IsStated = true,
            From = Change.At,
            To = end ?? facts.End,
            Period = new IncidentPeriod(Change.At, end) { LastSeen = FindLastSign(facts) },
            For = [new($"{replica} was dialing that address.", facts.LinesOf([Change]))],
        };
    }

    private DataWarning? Warn(LogFacts facts)
    {
        if (FindCopy(facts) is not { } copy)
        {
            return null;
        }

        var replica = facts.NameOf(Replica);
        var primary = NamePrimary(facts);
        var taker = facts.NameOf(Change.Subject);
        var start = $"{replica} dropped its keys at {facts.TimeOf(copy.At)}, and copied {taker}, "
            + $"a node of another shard that had taken the address of {primary}.";
        var sequel = facts.By(Replica, FindEnd(facts) ?? TimeSpan.MaxValue, TimeSpan.MaxValue)
            .FirstOf(found => found.Kind is LogEventKind.Promoted or LogEventKind.Synchronized);
        if (sequel?.Kind == LogEventKind.Synchronized)
        {
            return null;
        }

        if (sequel is { } won && CopyRequests.FindServed(facts, Replica, won.At) is { } served)
        {
            var rest = $"It took over at {facts.TimeOf(won.At)}, and was copied at {facts.TimeOf(served.At)}. If the "
                + "old primary made that copy, only a backup has the keys of their shard.";
            return new DataWarning(copy.At, $"Data may be lost: {start} {rest}") { Extent = LossExtent.PerhapsAll };
        }

        var danger = sequel is null
            ? $"a failover to {replica} would lose them" : $"it drops them when it starts, as {replica} has taken over";
        return new DataWarning(copy.At, $"Data may be lost: {start} The keys of that shard may now be only in the "
            + $"files of the primary. Copy those first: {danger}.")
        {
            Extent = LossExtent.PerhapsAll,
            HasRescue = true,
        };
    }
}
