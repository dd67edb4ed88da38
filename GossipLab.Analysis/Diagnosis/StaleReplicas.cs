namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds replicas that took over without the latest writes, because their primary had run on.</summary>
internal static class StaleReplicas
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // With the default timeout, a primary is flagged within this time of its end.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    // Nodes ping each other at least every half timeout, so they miss a failed one within this time of each other.
    private static readonly TimeSpan MaxSpread = TimeSpan.FromSeconds(10);

    // Nodes that fail together are flagged within this time of each other.
    private static readonly TimeSpan MinLead = TimeSpan.FromSeconds(3);

    /// <summary>The time after which a replica gives up a silent connection, by default.</summary>
    public static readonly TimeSpan ReplicationTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Returns a warning for each of the last such takeovers.</summary>
    public static IEnumerable<DataWarning> Describe(LogFacts facts) => facts.Log.Program.ReportsProbes ? []
        : facts.Log.Events.Where(found => found.Kind == LogEventKind.Promoted).Select(won => Describe(facts, won))
            .OfType<DataWarning>().TakeLast(MaxTold);

    /// <summary>Returns a warning for the last primaries that were replaced while they ran behind a cut.</summary>
    public static IEnumerable<DataWarning> DescribeCutOff(LogFacts facts) => (
        from loss in facts.Log.Events
        where loss is { Kind: LogEventKind.LostMajority, Line: >= 0 } && IsOfPrimary(facts, loss)
        let next = facts.By(loss.Author, loss.At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Started)
        where !HasKeptAll(facts, next)
        let near = facts.Within(loss.At - MaxDetection / 2, loss.At + MaxDetection / 2)
        where near.Any(found => found.Kind == LogEventKind.DeclaredFailed && found.Subject == loss.Author)
            && near.Any(found => found.Kind == LogEventKind.Promoted && found.Author != loss.Author)
        select new DataWarning(loss.At,
            $"Data may be lost: {facts.NameOf(loss.Author)}, a primary, was cut off before it began to refuse "
            + $"commands at {facts.TimeOf(loss.At)}, and a replica took over. If it took writes that did not reach the "
            + $"replica, {DescribeWrites(facts, next)}")).TakeLast(MaxTold);

    /// <summary>Returns a warning for each replica that was lost before its primary, and would replace it.</summary>
    /// <remarks>A replica that has restarted holds no election until it has replicated.</remarks>
    public static IEnumerable<string> DescribeAway(LogFacts facts, List<LikelyCause> causes, EndState state) => (
        from replica in state.Absent
        where replica.Kind is Absence.Down or Absence.Unreached or Absence.ListedAsFailed
        where !HasEnded(causes, replica.Member)
        let followed = FindPrimary(facts, replica.Member, facts.End)
        from primary in state.Absent
        where primary.Member == followed && (primary.Kind == Absence.Left || HasEnded(causes, primary.Member)
            || (primary.Kind == Absence.Down && primary.Since.At - replica.Since.At > MaxSpread))
        where MayHaveRunWithout(facts, primary, replica) && !HasSuccessor(facts, primary)
        select DescribeAway(facts.NameOf(replica.Member), facts.NameOf(primary.Member))).Take(MaxTold);

    /// <summary>Returns whether commands are refused while the primary of a replica is down and not replaced.</summary>
    public static bool HasUnreplacedPrimary(LogFacts facts, EndState state, int replica) => state.MayLackMembers
        && FindPrimary(facts, replica, facts.End) is { } primary && state.Absent.All(one => one.Member != replica)
        && state.Absent.Any(one => one.Member == primary && one.Kind == Absence.Down && !HasSuccessor(facts, one));

    /// <summary>Says which missing nodes are a primary and its replica, while commands are refused.</summary>
    public static IEnumerable<string> DescribeLostShards(LogFacts facts, EndState state) => (
        from replica in state.Absent
        where state.MayLackMembers && replica.Kind is Absence.Down or Absence.Left
        let followed = FindPrimary(facts, replica.Member, facts.End)
        from primary in state.Absent
        where primary.Member == followed && primary.Kind is Absence.Down or Absence.Left
        where !HasSuccessor(facts, primary) && ReplicaCauses.IsPrimary(facts, primary.Member)
        select $"{facts.NameOf(replica.Member)} was a replica of {facts.NameOf(primary.Member)}, so the two have the "
            + "same shard.").Take(MaxTold);

    private static string DescribeAway(string replica, string primary) =>
        $"{replica}, a replica of {primary}, may lack its last writes. It can take over as soon as it is back, and "
        + $"{primary} then drops them. Copy the data files of both first. If those of {primary} have the keys, start "
        + $"it, and wait for cluster_state:ok before you bring {replica} back.";

    private static bool HasEnded(List<LikelyCause> causes, int member) => causes.Exists(cause =>
        cause.Kind is FaultKind.StoppedProcess or FaultKind.Shutdown or FaultKind.MassRestart
        && cause.IsStated && cause.Affected.Contains(member));

    private static int? FindPrimary(LogFacts facts, int replica, TimeSpan at) => facts
        .By(replica, TimeSpan.MinValue, at)
        .LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.Identified
            or LogEventKind.Reset)
        is { Kind: LogEventKind.Following, Address: >= 0 } request ? facts.NodeAt(facts.AddressOf(request)) : null;

    // A replica is missed only a timeout after it got its last write. One that has seen the end of its primary has all.
    private static bool MayHaveRunWithout(LogFacts facts, AbsentMember primary, AbsentMember replica) =>
        replica.Since.At - primary.Since.At <= MaxDetection
        && facts.By(replica.Member).LastOf(found => found.Kind is LogEventKind.PrimaryRefused
            or LogEventKind.Synchronized)?.Kind != LogEventKind.PrimaryRefused;

    private static bool HasSuccessor(LogFacts facts, AbsentMember primary) => facts
        .Within(primary.Since.At, facts.End).Any(won => won.Kind == LogEventKind.Promoted
            && facts.By(won.Author, TimeSpan.MinValue, won.At).LastOf(found => found.Kind == LogEventKind.Following)
                is { } request && ReplicationPeers.Names(facts, request, primary.Member));

    // Its successor accepts a partial resynchronization only if it has every write of the old primary.
    private static bool HasKeptAll(LogFacts facts, LogEvent? next) =>
        next is { Kind: LogEventKind.Synchronized, Line: >= 0 and var line }
        && facts.Log.Program.IsPartialResync?.Invoke(facts.Log.Texts[line]) == true;

    // It drops its keys for those of its successor, and a restart can have lost them before that.
    private static string DescribeWrites(LogFacts facts, LogEvent? next) => next switch
    {
        { Kind: LogEventKind.Synchronized } copy => $"they were gone when it had rejoined at {facts.TimeOf(copy.At)}.",
        { } start => $"only it had them, and it was restarted at {facts.TimeOf(start.At)}.",
        null => "only it has them, and it drops them when it rejoins. To keep them, run SAVE there if it still runs, "
            + "and copy its files before you repair the network.",
    };

    // A primary that rejects the password of its replica runs, and can take writes.
    private static bool HasAnsweredSince(LogFacts facts, LogEvent loss, LogEvent won) => facts
        .By(won.Author, loss.At + Moment, won.At).Any(found => found.Kind == LogEventKind.ReplicationRefused);

    /// <summary>Returns whether a line is known to be that of a primary.</summary>
    public static bool IsOfPrimary(LogFacts facts, LogEvent line) => line.Line >= 0
        && facts.Log.Program.IsOfReplica?.Invoke(facts.Log.Texts[line.Line]) == false;

    private static DataWarning? Describe(LogFacts facts, LogEvent won)
    {
        var apart = facts.By(won.Author, TimeSpan.MinValue, won.At).LatestFirst()
            .SkipWhile(found => found != won).Skip(1)
            .TakeWhile(found => found.Kind is not (LogEventKind.Synchronized or LogEventKind.Started
                or LogEventKind.Promoted or LogEventKind.Reset)).ToList();
        if (FailedHandovers.FindLag(facts, won) is { } lag)
        {
            var primary = facts.NameOf(lag.Author);
            return Warn(facts, won, $"was behind {primary} when that one shut down at {facts.TimeOf(lag.At)}");
        }

        if (DescribeSecondPrimary(facts, won) is { } split)
        {
            return split;
        }

        if (FindOwnAbsence(facts, won) is { } away)
        {
            return Warn(facts, won, $"had itself been missed from {facts.TimeOf(away.From)} until its primary failed");
        }

        if (apart.LastOf(found => found.Kind == LogEventKind.PrimaryLost) is not { } loss)
        {
            return DescribeEarlyMiss(facts, won, apart);
        }

        var isDropped = ReplicationPeers.IsDropped(facts.Log, loss);
        var since = isDropped ? loss.At - ReplicationTimeout : loss.At;

        // While a node refuses commands, the primary may have been down without a verdict.
        var until = facts.By(won.Author, since, won.At)
            .FirstOf(found => found.IsFailure || MajorityLosses.IsRefusal(found))?.At ?? won.At;
        var isLong = until - since > MaxDetection && !MajorityLosses.WasUnavailable(facts.By(won.Author), since);
        if (!isLong && !HasAnsweredSince(facts, loss, won))
        {
            return DescribeEarlyMiss(facts, won, apart);
        }

        var when = isDropped ? $"long before its timeout at {facts.TimeOf(loss.At)}" : facts.TimeOf(loss.At);
        return Warn(facts, won, $"had got nothing from its primary since {when}");
    }

    // A takeover needs no votes, so it also works behind a cut, while the primary serves on with the majority.
    // The new primary can then vote for further replicas of its side.
    private static DataWarning? DescribeSecondPrimary(LogFacts facts, LogEvent won)
    {
        var isForced = facts.Within(won.At - MaxDetection, won.At)
            .Any(found => found is { Kind: LogEventKind.Promoted, IsForced: true });
        if (!isForced || FindPrimary(facts, won.Author, won.At - Moment) is not { } primary
            || facts.OutagesOf(primary).Any(outage => outage.Contains(won.At) && !outage.Listers.Contains(won.Author))
            || !facts.OutagesOf(won.Author).Any(own => own.Contains(won.At) && own.Listers.Contains(primary))
            || facts.By(won.Author, won.At - MinLead, won.At).Any(found => found.Kind == LogEventKind.PrimaryRefused))
        {
            return null;
        }

        var next = facts.By(primary, won.At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Started);
        var name = facts.NameOf(primary);
        return HasKeptAll(facts, next) ? null : new DataWarning(won.At,
            $"Data may be lost: {facts.NameOf(won.Author)} took over at {facts.TimeOf(won.At)} while it was cut off "
            + $"from {name}, so the shard may have had two primaries. If {name} took writes during the cut, "
            + DescribeWrites(facts, next));
    }

    // The replica was away before its primary, and got no chance to catch up.
    private static LogOutage? FindOwnAbsence(LogFacts facts, LogEvent won)
    {
        var primary = facts.AllOutages.LastOrDefault(one => one.Member != won.Author && one.From <= won.At
            && one.Contains(won.At) && one.First.Kind != LogEventKind.Unheard);
        return facts.OutagesOf(won.Author).LastOrDefault(own => own.First.Kind != LogEventKind.Unheard
            && own.From < primary?.From - MinLead && own.End >= primary?.From && own.End <= won.At
            && !facts.By(won.Author, own.From, won.At).Any(found => found.Kind
                is LogEventKind.Synchronized or LogEventKind.Started));
    }

    // Valkey reports the suspicion of a single node. All nodes miss one that has failed at about the same time.
    private static DataWarning? DescribeEarlyMiss(LogFacts facts, LogEvent won, List<LogEvent> latestFirst)
    {
        if (latestFirst.FirstOf(found => found.IsFailure) is not { } flag || won.At - flag.At > MaxSpread
            || latestFirst.Exists(found => found.Kind == LogEventKind.PrimaryRefused))
        {
            return null;
        }

        var last = latestFirst.FirstOf(found => found.Subject == flag.Subject
            && found.Kind is LogEventKind.PossiblyFailing or LogEventKind.Joined);
        if (last is not { Kind: LogEventKind.PossiblyFailing } miss
            || flag.At - miss.At <= MaxSpread || flag.At - miss.At > ReplicationTimeout
            || facts.Within(miss.At - MaxSpread, flag.At - Moment).Any(MajorityLosses.IsRefusal)
            || MajorityLosses.WasUnavailable(facts.By(won.Author), miss.At))
        {
            return null;
        }

        return Warn(facts, won, $"had missed {facts.NameOf(flag.Subject)} at {facts.TimeOf(miss.At)}, "
            + $"{LogFacts.Duration(flag.At - miss.At)} before the majority did");
    }

    private static DataWarning Warn(LogFacts facts, LogEvent won, string reason)
    {
        var name = facts.NameOf(won.Author);
        var writes = facts.Next(won.Author, LogEventKind.ReplicaConnected, won.At) is { } copy
            ? $"only it had them. They are gone if it is the node that copied {name} at {facts.TimeOf(copy.At)}"
            : "only it has them, perhaps only in memory. Copy its files before it runs again: it then drops its data";
        return new DataWarning(won.At, $"Data may be lost: {name} took over at {facts.TimeOf(won.At)}, but {reason}. "
            + $"If that one still took writes, {writes}.");
    }
}
