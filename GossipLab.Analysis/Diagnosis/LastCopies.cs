namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Warns before the obvious repair destroys data. A replica drops its keys when it connects to a primary that has come
/// back without them. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class LastCopies
{
    private const string Risk = "may have the only copy of a shard, and a replica drops its keys when it connects to "
        + "a primary that came back without them.";

    private const string Rescue = "run SAVE on the replica and copy its file, or promote it with CLUSTER FAILOVER "
        + "TAKEOVER.";

    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(5);

    /// <summary>Returns the warning for replicas whose primary has ended, and that have not taken over.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var gone = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member);
        var running = facts.Authors.Except(gone).ToList();
        int[] refused = [.. running.Where(member => IsStillRefused(facts, member))];
        if (refused.Length > 0)
        {
            yield return $"{facts.NamesOf(refused)} {Risk} Before you start a primary without saved data, {Rescue}";
        }

        int[] turnedAway =
        [
            .. causes.Where(cause => cause.Kind == FaultKind.ReplicationBroken && HasSeenRestart(facts, cause))
                .SelectMany(cause => cause.Affected).Intersect(running).Except(refused),
        ];
        if (turnedAway.Length > 0)
        {
            yield return $"{facts.NamesOf(turnedAway)} {Risk} Before you repair the replication, {Rescue}";
        }
    }

    private static bool IsStillRefused(LogFacts facts, int member)
    {
        var last = facts.By(member, facts.End - MaxPause, facts.End).LastOf(found => found.Kind
            is LogEventKind.PrimaryRefused or LogEventKind.Synchronized or LogEventKind.Promoted);
        return last is { Kind: LogEventKind.PrimaryRefused } refusal
            && !facts.Log.PrimaryReplies.Any(reply => reply.Author == member && reply.At > refusal.At);
    }

    // Its primary refused connections in between, and has answered again since.
    private static bool HasSeenRestart(LogFacts facts, LikelyCause cause) => cause.Members.Any(member =>
        facts.Next(member, LogEventKind.PrimaryRefused, cause.From) is not null);
}
