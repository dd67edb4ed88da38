namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds shards whose primary and replicas have all started without keys and under new ids, as after the loss of their
/// volumes. None of them copies another, so no line of a replication shows the loss. Seen with Redis 8.8.0.
/// </summary>
internal static class WipedShards
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(5);

    /// <summary>Returns a warning for each such shard, and one for nodes whose former roles no line tells.</summary>
    public static IEnumerable<DataWarning> Describe(LogFacts facts) =>
        DescribeKnown(facts).Concat(DescribeUnnamed(facts));

    /// <summary>Returns the empty starts under new ids with which logs begin; none unless there are several.</summary>
    public static List<LogEvent> FindWithoutRoles(LogFacts facts)
    {
        var starts = NewIdentities.FindOutside(facts).Select(outside => FindEmptyStart(facts, outside.Member))
            .OfType<LogEvent>().Where(start => facts.Starts.BeginsLog(start)).ToList();
        return starts.Count > 1 ? starts : [];
    }

    // Slots are unserved, so one of the flagged ids is a primary. A replica of it that runs would say so.
    private static IEnumerable<DataWarning> DescribeUnnamed(LogFacts facts)
    {
        var starts = FindWithoutRoles(facts);
        int[] ids =
        [
            .. facts.AllOutages.Where(outage => outage.IsOpen && !facts.Log.Members[outage.Member].HasFile)
                .Select(outage => outage.Member).Distinct().Order(),
        ];
        if (starts.Count == 0 || ids.Length < 2 || facts.Authors.Any(member => HasLostPrimary(facts, member))
            || !facts.Authors.Any(member => RefusesSinceFlag(facts, member, ids)))
        {
            yield break;
        }

        yield return new DataWarning(starts, $"Data may be lost: {DataLosses.ListWithTimes(facts, starts)} started "
            + $"without keys and under new ids. {facts.NamesOf(ids)} can be their old ids, and no log is that of a "
            + "replica which misses its primary. If they were a primary and all its replicas, only their old volumes "
            + "or a backup have the keys of that shard. CLUSTER NODES on another node shows their roles.")
        {
            Extent = LossExtent.PerhapsAll,
        };
    }

    private static bool RefusesSinceFlag(LogFacts facts, int member, int[] ids) =>
        MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue)
        && facts.By(member).LastOf(MajorityLosses.IsRefusal) is { } refusal
        && facts.By(member, refusal.At - Moment, refusal.At).Any(one => one.IsFailure && ids.Contains(one.Subject));

    private static bool HasLostPrimary(LogFacts facts, int member) => facts.By(member).LastOf(found => found.Kind
        is LogEventKind.PrimaryLost or LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable
        or LogEventKind.Synchronized or LogEventKind.Promoted)
        is { Kind: not (LogEventKind.Synchronized or LogEventKind.Promoted) };

    private static IEnumerable<DataWarning> DescribeKnown(LogFacts facts) =>
        from primary in NewIdentities.FindStartsOfPrimaries(facts)
        let starts = FindStarts(facts, primary.Author)
        where starts.Count > 0
        select new DataWarning(starts, $"Data may be lost: {DataLosses.ListWithTimes(facts, starts)} started without "
            + "keys and under new ids. They were a primary and all its replicas in these logs. Unless there is a "
            + "further replica, only their old volumes or a backup have the keys of that shard.")
        {
            Extent = LossExtent.PerhapsAll,
        };

    /// <summary>Returns whether a primary and all nodes that followed it have started empty.</summary>
    public static bool IsWiped(LogFacts facts, int primary) => FindStarts(facts, primary).Count > 0;

    // The start of the primary and those of its replicas; empty if one may have keys, or if it had no replica.
    private static List<LogEvent> FindStarts(LogFacts facts, int primary)
    {
        if (FindEmptyStart(facts, primary) is not { } own)
        {
            return [];
        }

        var replicas = facts.Authors.Where(member => member != primary && facts.By(member, TimeSpan.MinValue, own.At)
            .Any(found => found.Kind == LogEventKind.Following && ReplicationPeers.NamedThen(facts, found, primary)))
            .Union(FindWipedPredecessor(facts, primary, own)).ToList();
        var starts = replicas.Select(member => FindEmptyStart(facts, member)).OfType<LogEvent>()
            .Where(start => !HasKeptKeys(start)).Prepend(own).ToList();
        return replicas.Count > 0 && starts.Count == replicas.Count + 1 ? starts : [];

        // It has copied the primary in time, or has taken over and was copied by it.
        bool HasKeptKeys(LogEvent start) => start.At < own.At
            ? facts.Next(start.Author, LogEventKind.Synchronized, start.At)?.At < own.At
            : facts.Next(primary, LogEventKind.Synchronized, own.At)?.At < start.At;
    }

    // In a rolling restart without volumes, the old primary never becomes a replica of its successor.
    private static IEnumerable<int> FindWipedPredecessor(LogFacts facts, int primary, LogEvent start) =>
        facts.By(primary, TimeSpan.MinValue, start.At).LastOf(found => found.Kind == LogEventKind.Promoted) is { } won
        && StaleReplicas.FindReplaced(facts, won) is { } old && FindEmptyStart(facts, old) is not null ? [old] : [];

    // The start under the last id, unless a later one has loaded a backup.
    private static LogEvent? FindEmptyStart(LogFacts facts, int member)
    {
        var id = facts.By(member).LastOf(found => found.Kind == LogEventKind.Identified)?.At;
        var start = facts.By(member).LastOf(found => found.Kind == LogEventKind.Started);
        return start is { } last && id >= last.At && id <= last.At + Starting
            && RestartedPrimaries.HasLoadedNoKeys(facts, last) ? last : null;
    }
}
