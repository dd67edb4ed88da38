namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds shards whose primary and replicas have all started without keys and under new ids, as after the loss of their
/// volumes. None of them copies another, so no line of a replication shows the loss. Seen with Redis 8.8.0.
/// </summary>
internal static class WipedShards
{
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);

    /// <summary>Returns a warning for each such shard.</summary>
    public static IEnumerable<DataWarning> Describe(LogFacts facts) =>
        from primary in NewIdentities.FindUnreplaced(facts)
        let starts = FindStarts(facts, primary)
        where starts.Count > 0
        select new DataWarning(starts, $"Data may be lost: {DataLosses.ListWithTimes(facts, starts)} started without "
            + "keys and under new ids. They were a primary and all its replicas in these logs. Unless there is a "
            + "further replica, only their old volumes or a backup have the keys of that shard.")
        {
            Extent = LossExtent.PerhapsAll,
        };

    /// <summary>Returns whether a primary and all nodes that have ever followed it are empty and outside.</summary>
    public static bool IsWiped(LogFacts facts, int primary) => FindStarts(facts, primary).Count > 0;

    // The start of the primary and those of its replicas; empty if one may have keys, or if it had no replica.
    private static List<LogEvent> FindStarts(LogFacts facts, int primary)
    {
        var replicas = facts.Authors.Where(member => member != primary && facts.By(member).Any(found =>
            found.Kind == LogEventKind.Following && ReplicationPeers.NamedThen(facts, found, primary))).ToList();
        var starts = replicas.Prepend(primary).Select(member => FindEmptyStart(facts, member))
            .OfType<LogEvent>().ToList();
        return replicas.Count > 0 && starts.Count == replicas.Count + 1 ? starts : [];
    }

    private static LogEvent? FindEmptyStart(LogFacts facts, int member) =>
        facts.By(member).LastOf(DataLosses.IsChangeOfData) is { Kind: LogEventKind.Started } start
        && facts.Next(member, LogEventKind.Identified, start.At)?.At <= start.At + Starting
        && NewIdentities.FindOutside(facts).Exists(outside => outside.Member == member)
        && RestartedPrimaries.HasLoadedNoKeys(facts, start) ? start : null;
}
