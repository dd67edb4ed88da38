namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds replicas that have dropped their keys while their primary was down, by CLUSTER REPLICATE or CLUSTER RESET.
/// With Redis 8.8.0 and Valkey 9.1.0, that cost all 33,312 keys of a shard whose primary had never saved.
/// </summary>
internal static class AbandonedShards
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Returns a warning for each of the first few such replicas.</summary>
    public static IEnumerable<DataWarning> Describe(LogFacts facts) =>
        (facts.Log.Program.HasReplicas && !facts.Log.IsFiltered ? facts.Authors : [])
            .Select(replica => DescribeMove(facts, replica) ?? DescribeReset(facts, replica))
            .OfType<DataWarning>().Take(MaxTold);

    private static DataWarning? DescribeMove(LogFacts facts, int replica)
    {
        var won = facts.By(replica).LastOf(found => found.Kind == LogEventKind.Promoted);
        var current = ShardChanges.FindMove(facts, replica);
        var move = current ?? (won is { } promotion ? ShardChanges.FindMoveBefore(facts, promotion) : null);
        if (move is not var (before, after) || facts.Next(replica, LogEventKind.Synchronized, after.At) is not { } copy)
        {
            return null;
        }

        var rest = current is null ? ""
            : $" Do not force a failover on {facts.NameOf(replica)}: it would replace its new primary.";
        return Warn(facts, before, copy.At, "when it copied another shard at", rest);
    }

    private static DataWarning? DescribeReset(LogFacts facts, int replica) =>
        Resets.FindWithoutPrimary(facts, replica) is var (attempt, sign)
            ? Warn(facts, attempt, sign.At, "when it was reset, by", rest: "") : null;

    private static DataWarning? Warn(LogFacts facts, LogEvent attempt, TimeSpan drop, string how, string rest)
    {
        var replica = attempt.Author;
        var last = facts.By(replica, TimeSpan.MinValue, attempt.At + Moment / 4)
            .LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.PrimaryRefused);
        if (last is not { Kind: LogEventKind.PrimaryRefused } refusal
            || ReplicationPeers.FindFollowed(facts, attempt) is not { } primary
            || !IsStillAway(facts, primary, refusal.At))
        {
            return null;
        }

        var name = facts.NameOf(primary);
        return new DataWarning(drop, $"Data may be lost: {facts.NameOf(replica)} dropped its keys {how} "
            + $"{facts.TimeOf(drop)}, while its primary {name} refused connections. Unless a further replica has them, "
            + $"they can be only on {name}. Copy the data files there, and check them.{rest}")
        {
            Extent = LossExtent.PerhapsAll,
            HasRescue = true,
            ExplainsTakeovers = false,
        };
    }

    // Its return and its replacement have warnings of their own.
    private static bool IsStillAway(LogFacts facts, int primary, TimeSpan since) =>
        !(facts.Log.Members[primary].Last > since) && !facts.Within(since - Moment, facts.End).Any(found =>
            (found.Kind == LogEventKind.Promoted && (StaleReplicas.FindReplaced(facts, found) ?? primary) == primary)
            || (found.Kind == LogEventKind.Joined && found.Subject == primary)
            || Votes.IsForUnseenWinner(facts, found));
}
