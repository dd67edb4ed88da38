namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds replicas that were moved to another shard. Their old one lacks them, and the new one can elect them too early.
/// Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class ShardChanges
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the first attempt of a winner to reach such a new primary; null if there is none.</summary>
    public static LogEvent? FindUnfinished(LogFacts facts, LogEvent won)
    {
        var run = facts.By(won.Author, TimeSpan.MinValue, won.At).LatestFirst().SkipWhile(found => found != won).Skip(1)
            .TakeWhile(found => found.Kind is not (LogEventKind.Started or LogEventKind.Promoted)).ToList();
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
        var address = facts.AddressOf(change);
        var primary = facts.Addresses.NodeAt(address) is { } node ? facts.NameOf(node) : address;
        var served = CopyRequests.FindServed(facts, won.Author, won.At);
        var fate = served is { } copy
            ? $"The node that copied {name} at {facts.TimeOf(copy.At)} has dropped its own. Check INFO keyspace, and "
                + "keep backups from being overwritten."
            : $"{primary} may have them only in memory, and drops them when it returns. Before you wake or start it, "
                + $"copy its files, and block its way to the client port of {name}; then run SAVE there.";
        return new DataWarning(won.At, $"Data may be lost: {name} took over at {facts.TimeOf(won.At)} without the keys "
            + $"of that shard. It had followed {primary} only since {facts.TimeOf(change.At)}, and had not finished "
            + $"its copy. {fate}") { Extent = LossExtent.PerhapsAll, HasRescue = served is null };
    }

    /// <summary>Returns the attempts of a replica before and after its last move; null if it has none.</summary>
    public static (LogEvent Before, LogEvent After)? FindMove(LogFacts facts, int replica)
    {
        var attempts = facts.By(replica).LatestFirst()
            .TakeWhile(found => found.Kind is not (LogEventKind.Started or LogEventKind.Promoted))
            .Where(IsAttempt).ToList();
        var since = attempts.TakeWhile(found => found.Address == attempts[0].Address).Count();
        return since < attempts.Count && !IsSameShard(facts, attempts[since - 1])
            ? (attempts[since], attempts[since - 1]) : null;
    }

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
