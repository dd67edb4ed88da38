namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that announce an address at which nobody is known to reach them. A replica with a wrong one replicates
/// and is not flagged, so only its line about the change shows that. Seen with Redis 8.8.0.
/// </summary>
internal static class NewAddresses
{
    /// <summary>With a timeout of up to 30 s, a node that is not reached is flagged within this time.</summary>
    public static readonly TimeSpan MaxUntilFlag = TimeSpan.FromSeconds(45);

    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Together = MajorityLosses.Together;

    /// <summary>Returns the last change of address of each node, unless a replication has used that address.</summary>
    public static List<LogEvent> FindUnconfirmed(LogFacts facts)
    {
        var events = facts.Log.Events;
        var connected = events.Where(found => found.Kind is LogEventKind.ReplicaConnected && found.Address >= 0)
            .Concat(events.Where(found => found.Kind == LogEventKind.Following
                && facts.Next(found.Author, LogEventKind.Synchronized, found.At)?.At - found.At < Together))
            .Select(facts.AddressOf).ToHashSet();
        return
        [
            .. events.Where(found => found.Kind == LogEventKind.AddressChanged).Reverse()
                .DistinctBy(found => found.Subject).Where(change => !connected.Contains(facts.AddressOf(change)))
                .Where(change => !IsMetThere(change)),
        ];

        // A node writes the host at which a request to meet has reached it.
        bool IsMetThere(LogEvent change) => facts.Moves.Exists(move => move.Changes.Contains(change))
            && facts.Log.OwnHosts.Any(own => own.Author == change.Subject
                && facts.AddressOf(own) == LogAddress.Host(facts.AddressOf(change)));
    }

    /// <summary>Tells of the last nodes that have moved to an address which a replication has used since.</summary>
    public static IEnumerable<string> DescribeConfirmed(LogFacts facts)
    {
        var moves = facts.Log.Events.LatestFirst().Where(found => found.Kind == LogEventKind.AddressChanged)
            .DistinctBy(found => found.Subject).Except(facts.UnconfirmedAddresses)
            .Where(change => !facts.AlternatingAddresses.Contains(change) && HadOtherAddress(facts, change)).ToList();
        var told = moves.Count > MaxTold ? [] : moves.Select(FirstReport).OrderBy(change => change.At).ToList();
        return told.Select(change => $"{facts.NameOf(change.Subject)} has announced the new address "
            + $"{facts.AddressOf(change)} at {facts.TimeOf(change.At)}.").Concat(DescribeOldHosts(facts, moves));

        // Nodes report the same change at different times, and some do so again and again.
        LogEvent FirstReport(LogEvent last) => facts.About(last.Subject, last.At - MaxUntilFlag, last.At)
            .First(found => found.Kind == last.Kind && found.Address == last.Address);
    }

    /// <summary>Returns whether a node announces such an address from a start on.</summary>
    public static bool ComesWithUnconfirmed(LogFacts facts, LogEvent start) => facts.UnconfirmedAddresses
        .Exists(change => change.Subject == start.Author && (change.At - start.At).Duration() <= Together);

    /// <summary>Returns the change of address just before a silent node was flagged; null if there is none.</summary>
    /// <remarks>A new port of the cluster bus gives such a line too, with the old address.</remarks>
    public static LogEvent? FindChangeBefore(LogFacts facts, LikelyCause cause, int member) =>
        cause is { Kind: FaultKind.StoppedOrHung, Period.Until: null } && cause.Members.Contains(member)
            ? facts.About(member, cause.From - MaxUntilFlag, cause.From)
                .LastOf(found => found.Kind == LogEventKind.AddressChanged) : null;

    /// <summary>Adds to the incident of such a node that it may run.</summary>
    public static LikelyCause WithRival(LogFacts facts, LikelyCause cause)
    {
        if (cause.Members is not [var member] || FindChangeBefore(facts, cause, member) is not { } change)
        {
            return BlockedBusPorts.WithRival(facts, cause);
        }

        return cause with
        {
            Title = $"{cause.Title} It may also run without being reached: it had announced a new address or port at "
                + $"{facts.TimeOf(change.At)}.",
            Advice = "Ask it with PING. If it answers, check its address and its port of the cluster bus in CLUSTER "
                + $"NODES, and the firewall for them, and skip the rest.\n{cause.Advice}",
        };
    }

    /// <summary>Returns a cut as "last seen" if its only node has since announced an unconfirmed address.</summary>
    public static LikelyCause AfterCut(LogFacts facts, LikelyCause cut)
    {
        if (cut is not { Kind: FaultKind.Partition, Members: [var member], Period.Until: null }
            || facts.UnconfirmedAddresses.FirstOf(one => one.Subject == member && one.At > cut.To) is not { } change
            || !cut.Outages.Any(outage => outage.Member == member && outage.Listers.Contains(change.Author)))
        {
            return cut;
        }

        return cut with
        {
            Title = $"{cut.Title} The others heard from it at {facts.TimeOf(change.At)}, with a new address, so the "
                + "cut may be over.",
            Advice = AdviceSteps.Under(
                $"First check that {facts.AddressOf(change)} is its right address. If it is:", cut.Advice),
            Period = cut.Period with { LastSeen = cut.To },
        };
    }

    /// <summary>Returns a warning for each such node, unless it is in an incident that lasts and has a cause.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, List<LikelyCause> told) => facts.UnconfirmedAddresses
        .Where(change => !told.Exists(one => one.Members.Contains(change.Subject)
            && one is { Kind: not (FaultKind.Unknown or FaultKind.Partition), Period.Until: null }))
        .Where(change => !HasFailedLater(facts, change))
        .Take(MaxTold)
        .Select(change => $"{facts.NameOf(change.Subject)} announces {DescribeChange(facts, change)}"
            + (IsCleared(facts, change) ? ". The others reach its cluster bus; no known line shows whether clients "
                + "can connect." : ", and no known line shows that it is reached there. Check that the other nodes can "
                + "connect to it."));

    /// <summary>Returns "a new address" with that address, and a reservation if only a port can be new.</summary>
    public static string DescribeChange(LogFacts facts, LogEvent change) => HadOtherAddress(facts, change)
        ? $"a new address, {facts.AddressOf(change)}"
        : $"a new address or bus port (now at {facts.AddressOf(change)})";

    // A node learns its own address only from a request to meet, and keeps it in nodes.conf.
    private static IEnumerable<string> DescribeOldHosts(LogFacts facts, List<LogEvent> moves)
    {
        int[] unmet = [.. moves.Where(HasOldHost).Select(change => change.Subject).Order()];
        return unmet.Length == 0 ? [] :
        [
            $"{facts.NamesOf(unmet)} can go on to give clients the old address: look at the line \"myself\" in CLUSTER "
                + "NODES there. If so, run CLUSTER MEET with the new address on another node.",
        ];

        bool HasOldHost(LogEvent change) => facts.Log.OwnHosts.LastOf(own => own.Author == change.Subject) is { } last
            && last.At < change.At && facts.AddressOf(last) != LogAddress.Host(facts.AddressOf(change));
    }

    // At a wrong address, it would have been flagged sooner.
    private static bool HasFailedLater(LogFacts facts, LogEvent change)
    {
        var news = facts.About(change.Subject, change.At, facts.End);
        return news.FirstOf(found => found.IsFailure) is { } flag && flag.At - change.At > MaxUntilFlag
            && news.Any(found => found is { Kind: LogEventKind.Joined, IsInferred: false } && found.At < flag.At);
    }

    // A flag is cleared only after an answer from the announced address.
    private static bool IsCleared(LogFacts facts, LogEvent change) => facts.About(change.Subject, change.At, facts.End)
        .LastOf(found => found.IsFailure || found.Kind == LogEventKind.Joined)
        is { Kind: LogEventKind.Joined, IsInferred: false };

    // A new port of the cluster bus gives the same line, with the old address.
    private static bool HadOtherAddress(LogFacts facts, LogEvent change)
    {
        return facts.Log.OwnHosts.Any(own => own.Author == change.Subject && own.At < change.At
                && facts.AddressOf(own) != LogAddress.Host(facts.AddressOf(change)))
            || facts.Within(change.At, change.At + Moment).Any(IsTurnOfReplica);

        bool IsTurnOfReplica(LogEvent found) => found.Kind == LogEventKind.Following && found.Address == change.Address
            && facts.By(found.Author, TimeSpan.MinValue, change.At)
                .LastOf(before => before.Kind == LogEventKind.Following && before.At < change.At)
                is { } last && last.Address != found.Address;
    }
}
