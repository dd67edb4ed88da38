namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that were started again before anybody flagged them, or with no refusal in between. No node reports
/// that outage, but their slots took no requests. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class ShardDowntimes
{
    private const int MaxStarts = 200;
    private const int MaxTold = 3;

    // Clients try again for about that long.
    private static readonly TimeSpan MinDowntime = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxSettling = TimeSpan.FromSeconds(10);

    /// <summary>Returns the last of those times.</summary>
    public static IEnumerable<Interruption> Find(LogFacts facts) => FindShutdowns(facts).Concat(FindFailures(facts));

    /// <summary>Returns an incident for each of those shutdowns that none of the causes is about.</summary>
    public static List<LikelyCause> FindIncidents(LogFacts facts, List<LikelyCause> causes) =>
    [
        .. from downtime in FindDowntimes(facts)
        where !causes.Exists(cause => IsAbout(cause, downtime.Stop, downtime.Start))
        select Describe(facts, downtime.Stop, downtime.Start),
    ];

    private static IEnumerable<Interruption> FindShutdowns(LogFacts facts) =>
        from downtime in FindDowntimes(facts)
        let stop = downtime.Stop.At
        let start = downtime.Start.At

        // A process with a new id has no slots, so its start ends nothing.
        where !facts.By(downtime.Start.Author, start, start + MaxSettling)
            .Any(found => found.Kind == LogEventKind.Identified)
        where !NewIdentities.FindOutside(facts)
            .Exists(one => one.Member == downtime.Start.Author && one.Since.At < stop)

        // A primary that waits for its replicas pauses writes, and still serves reads.
        let hasWaited = EventIndex.Within(facts.Log.Side.Of(LogEventKind.ReplicasAwaited), stop - Moment, start)
            .Any(found => found.Author == downtime.Start.Author)
        let what = hasWaited ? "writes" : "requests"

        // A primary that has started waits for 2 s before it serves.
        let end = facts.By(downtime.Start.Author, start, start + MaxSettling)
            .FirstOf(found => found.Kind == LogEventKind.Available)?.At ?? start
        select new Interruption([downtime.Start.Author], stop, end, IsOngoing: false)
        {
            Text = $"The slots of {facts.AuthorOf(downtime.Start)} took no {what} for "
                + $"{LogFacts.Duration(end - stop)}, from {facts.TimeOf(stop)} to {facts.TimeOf(end)}: it was "
                + "shut down, and no replica took over.",
        };

    // Without full coverage, no node refuses commands while a shard is down.
    private static IEnumerable<Interruption> FindFailures(LogFacts facts) => (
        from start in facts.Restarts.TakeLast(MaxStarts)
        where !facts.Log.IsFiltered && facts.Log.Program.HasReplicas && HadShard(facts, start)
        from outage in facts.OutagesOf(start.Author)
        where outage is { IsFailed: true, First.Kind: not LogEventKind.Unheard } && outage.Contains(start.At)
        where outage.From < start.At && HasNoSequel(facts, outage.From, start)
        where !NewIdentities.IsOfOldId(facts, outage)
        select new Interruption([start.Author], outage.From, start.At, IsOngoing: false)
        {
            Basis = TimeBasis.Noticed,
            Text = $"The slots of {facts.AuthorOf(start)} took no requests from before {facts.TimeOf(outage.From)} to "
                + $"{facts.TimeOf(start.At)}: it was flagged as failed, and no replica took over.",
        }).TakeLast(MaxTold);

    private static bool HadShard(LogFacts facts, LogEvent start) => facts.By(start.Author, TimeSpan.MinValue, start.At)
        .LastOf(found => found.Kind is LogEventKind.ReplicaConnected or LogEventKind.Promoted or LogEventKind.Following)
        is { Kind: not LogEventKind.Following };

    // A primary that was replaced turns into a replica as soon as it is back.
    private static bool HasNoSequel(LogFacts facts, TimeSpan from, LogEvent start) =>
        facts.By(start.Author, start.At, facts.End).FirstOf(found => found.Kind
            is LogEventKind.Available or LogEventKind.Following) is { Kind: LogEventKind.Available }
        && !facts.By(start.Author, start.At, start.At + MaxSettling).Any(found => found.Kind == LogEventKind.Following)
        && !facts.Within(from - MaxSettling, start.At + MaxSettling).Any(found => MajorityLosses.IsRefusal(found)
            || found.Kind is LogEventKind.Promoted or LogEventKind.Mentioned);

    private static bool IsAbout(LikelyCause cause, LogEvent stop, LogEvent start) =>
        cause.Members.Contains(stop.Author) && cause.Period.From <= start.At && !(cause.Period.Until < stop.At);

    private static LikelyCause Describe(LogFacts facts, LogEvent stop, LogEvent start)
    {
        var begin = OwnLines.BeginOf(facts, stop);
        return new LikelyCause(FaultKind.Shutdown, [stop.Author])
        {
            Title = $"The primary {facts.AuthorOf(start)} was shut down without a failover, and restarted.",
            Advice = "Before you stop a primary, run CLUSTER FAILOVER on its replica.",
            IsStated = true,
            From = begin.At,
            To = start.At,
            Period = new IncidentPeriod(begin.At, start.At),
            Downtimes = [(stop.Author, begin.At, start.At)],
            For = [facts.Cite("The shutdown was requested.", found => found == begin)],
        };
    }

    private static IEnumerable<(LogEvent Stop, LogEvent Start)> FindDowntimes(LogFacts facts) => (
        from start in facts.Restarts.TakeLast(MaxStarts)
        let shutdown = facts.Starts.ShutdownBefore(start)
        where shutdown is not null && !facts.Log.IsFiltered
        let stop = shutdown.GetValueOrDefault()
        where start.At - stop.At >= MinDowntime && IsUnreported(facts, stop, start)
        select (stop, start)).TakeLast(MaxTold);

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
