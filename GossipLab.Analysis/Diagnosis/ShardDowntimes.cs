namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that were shut down and started again before anybody flagged them. No node reports that outage, but
/// their slots took no requests. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class ShardDowntimes
{
    private const int MaxStarts = 200;
    private const int MaxTold = 3;

    // Clients try again for about that long.
    private static readonly TimeSpan MinDowntime = TimeSpan.FromSeconds(3);

    /// <summary>Returns the last of those times.</summary>
    public static IEnumerable<Interruption> Find(LogFacts facts) => (
        from start in facts.Restarts.TakeLast(MaxStarts)
        let shutdown = facts.Starts.ShutdownBefore(start)
        where shutdown is not null && !facts.Log.IsFiltered
        let stop = shutdown.GetValueOrDefault()
        where start.At - stop.At >= MinDowntime && IsUnreported(facts, stop, start)
        select new Interruption([start.Author], stop.At, start.At, IsOngoing: false)
        {
            Text = $"The primary {facts.AuthorOf(start)} was shut down for {LogFacts.Duration(start.At - stop.At)}, "
                + $"from {facts.TimeOf(stop.At)} to {facts.TimeOf(start.At)}, and no replica took over. Requests to "
                + "its slots failed meanwhile. Before you stop a primary, run CLUSTER FAILOVER on its replica.",
        }).TakeLast(MaxTold);

    // A primary that was replaced turns into a replica as soon as it is back.
    private static bool IsUnreported(LogFacts facts, LogEvent stop, LogEvent start) =>
        StaleReplicas.IsOfPrimary(facts, stop) && facts.Log.Program.HasCluster
        && facts.By(stop.Author, TimeSpan.MinValue, start.At + StoppedProcesses.Ending)
            .LastOf(found => found.Kind is LogEventKind.ReplicaConnected or LogEventKind.Promoted
                or LogEventKind.Following) is { Kind: not LogEventKind.Following }
        && !facts.OutagesOf(stop.Author).Any(outage => outage.From <= start.At && outage.Contains(start.At))
        && !facts.Within(stop.At, start.At)
            .Any(found => found.Kind == LogEventKind.Promoted || MajorityLosses.IsRefusal(found))
        && !facts.StartsAfterTotalOutages.Exists(starts => starts.Contains(start));
}
