namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds replicas that were moved to another shard. Their old one lacks them, and the new one can elect them too early.
/// Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class ShardChanges
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the first attempt of a winner to reach such a new primary; null if there is none.</summary>
    public static LogEvent? FindUnfinished(LogFacts facts, LogEvent won) =>
        FindUnfinished(facts, EventsBefore(facts, won));

    /// <summary>Returns that attempt of a replica which has no copy of its new primary at a time; or null.</summary>
    public static LogEvent? FindUnfinished(LogFacts facts, int replica, TimeSpan at) =>
        FindUnfinished(facts, facts.By(replica, TimeSpan.MinValue, at).LatestFirst());

    /// <summary>Returns the warning for such a replica, whose primary is down.</summary>
    /// <remarks>With Redis 8.8.0 it had the highest offset and 493 keys, and its takeover lost all 531.</remarks>
    public static string DescribeWaiting(LogFacts facts, LogEvent change)
    {
        var name = facts.AuthorOf(change);
        return $"Do not promote {name}: it has followed {NameOfPrimary(facts, change)} only since "
            + $"{facts.TimeOf(change.At)}, and has not finished its copy. Any keys and any offset that it shows are "
            + $"those of its former shard. Keep {name} stopped until the shard has a primary again: it can take over "
            + "by itself. Copy the data files of the primary and of its other replicas, also stopped ones.";
    }

    private static string NameOfPrimary(LogFacts facts, LogEvent attempt)
    {
        var address = facts.AddressOf(attempt);
        return facts.Addresses.NodeAt(address) is { } node ? facts.NameOf(node) : address;
    }

    private static LogEvent? FindUnfinished(LogFacts facts, IEnumerable<LogEvent> latestFirst)
    {
        var run = latestFirst.TakeWhile(found => found.Kind is not (LogEventKind.Started or LogEventKind.Promoted))
            .ToList();
        var since = run.TakeWhile(found => found.Kind != LogEventKind.Synchronized).ToList();
        var old = run.Skip(since.Count).FirstOf(IsAttempt)?.Address;
        if (since.FirstOf(IsAttempt) is not { } last || last.Address == old || facts.Log.IsFiltered)
        {
            return null;
        }

        var first = since.Last(found => IsAttempt(found) && found.Address == last.Address);
        return !IsSameShard(facts, first) && (old is not null || DropsItsCopy(facts, first)) ? first : null;
    }

    /// <summary>Returns the warning for such a winner; null for another.</summary>
    public static DataWarning? Describe(LogFacts facts, LogEvent won)
    {
        if (FindUnfinished(facts, won) is not { } change)
        {
            return null;
        }

        var name = facts.NameOf(won.Author);
        var primary = NameOfPrimary(facts, change);
        var served = CopyRequests.IsOldPrimaryAway(facts, won)
            ? null : CopyRequests.FindServed(facts, won.Author, won.At);
        var check = "Check INFO keyspace, and keep backups from being overwritten.";
        var fate = (served, StaleReplicas.FindCopyOfPrimary(facts, won)) switch
        {
            (null, _) => $"{primary} drops its own when it returns, and so does a replica of it that is away: first "
                + $"copy the data files of each. If {primary} only hangs, cut it off from all other nodes, wake it, "
                + "and run SAVE there.",
            (_, { } own) =>
                $"{facts.AuthorOf(own)} dropped its own when it copied {name} at {facts.TimeOf(own.At)}. {check}",
            ({ } copy, null) => $"A node copied {name} at {facts.TimeOf(copy.At)}. If that was not {primary}, copy the "
                + $"data files of {primary} at once: it drops its keys with its own copy. {check}",
        };
        return new DataWarning(won.At, $"Data may be lost: {name} took over at {facts.TimeOf(won.At)} without the keys "
            + $"of that shard. It had followed {primary} only since {facts.TimeOf(change.At)}, and had not finished "
            + $"its copy. {fate}") { Extent = LossExtent.PerhapsAll, HasRescue = served is null };
    }

    /// <summary>Returns the attempts of a replica before and after its last move; null if it has none.</summary>
    public static (LogEvent Before, LogEvent After)? FindMove(LogFacts facts, int replica) =>
        FindMove(facts, facts.By(replica).LatestFirst());

    /// <summary>As <see cref="FindMove(LogFacts, int)"/>, for the time before a replica took over.</summary>
    public static (LogEvent Before, LogEvent After)? FindMoveBefore(LogFacts facts, LogEvent won) =>
        FindMove(facts, EventsBefore(facts, won));

    private static IEnumerable<LogEvent> EventsBefore(LogFacts facts, LogEvent won) =>
        facts.By(won.Author, TimeSpan.MinValue, won.At).LatestFirst().SkipWhile(found => found != won).Skip(1);

    private static (LogEvent Before, LogEvent After)? FindMove(LogFacts facts, IEnumerable<LogEvent> latestFirst)
    {
        var attempts = latestFirst
            .TakeWhile(found => found.Kind is not (LogEventKind.Started or LogEventKind.Promoted))
            .Where(IsAttempt).ToList();
        var since = attempts.TakeWhile(found => found.Address == attempts[0].Address).Count();
        return since < attempts.Count && !IsSameShard(facts, attempts[since - 1])
            ? (attempts[since], attempts[since - 1]) : null;
    }

    /// <summary>Returns whether a replica has closed its connection itself, in order to move.</summary>
    public static bool IsOfMove(LogFacts facts, LogEvent loss) =>
        (FindMove(facts, loss.Author)?.After.At - loss.At)?.Duration() <= Moment
        || EventIndex.Within(facts.Log.Side.Of(LogEventKind.CopyNeeded), loss.At - Moment / 10, loss.At)
            .Any(line => line.Author == loss.Author);

    /// <summary>Returns the primary that a replica has left for another; null if it has not, or is unknown.</summary>
    public static int? FindFormerPrimary(LogFacts facts, int replica) =>
        FindMove(facts, replica) is var (before, _) ? ReplicationPeers.FindFollowed(facts, before) : null;

    /// <summary>Returns a sentence for each such replica whose old primary is down and not replaced.</summary>
    public static IEnumerable<string> DescribeDeserted(LogFacts facts, EndState state) =>
        from primary in state.Absent
        where primary.Kind == Absence.Down && state.MayLackMembers && !StaleReplicas.HasSuccessor(facts, primary)
        from replica in facts.Authors
        where FindFormerPrimary(facts, replica) == primary.Member
        let move = FindMove(facts, replica).GetValueOrDefault().After
        select $"{facts.NameOf(replica)} cannot replace {facts.NameOf(primary.Member)}: it has followed another "
            + $"primary since {facts.TimeOf(move.At)}.";

    // After a failover, or a move of its primary, the other address has the same keys.
    private static bool IsSameShard(LogFacts facts, LogEvent attempt) => facts
        .By(attempt.Author, attempt.At - Moment, attempt.At + Moment)
        .Any(found => found.Kind is LogEventKind.Mentioned or LogEventKind.AddressChanged);

    // After a rotation, no line has the old primary. But a replica that only reconnects continues where it was.
    // One that closes the connection for another primary has none at that moment, and writes the line as a primary.
    private static bool DropsItsCopy(LogFacts facts, LogEvent attempt) => facts
        .By(attempt.Author, attempt.At - Moment, attempt.At)
        .LastOf(found => found.Kind == LogEventKind.PrimaryLost) is { } loss
        && (StaleReplicas.IsOfPrimary(facts, loss) || facts.Log.Side.Of(LogEventKind.CopyNeeded)
            .Any(line => line.Author == attempt.Author && (line.At - attempt.At).Duration() <= Moment));

    private static bool IsAttempt(LogEvent found) => found is { Kind: LogEventKind.Following, Address: >= 0 };
}
