namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The replicas that were away when their primary came back without its latest data. They keep theirs until they
/// connect, so no warning may call that data lost. The advice has saved all keys with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
/// <param name="Start">The restart of the primary.</param>
/// <param name="Known">Those replicas by index; empty if a node is away whose primary is unknown.</param>
internal sealed record SurvivingReplicas(LogEvent Start, List<int> Known)
{
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Reconnect = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Shortly = TimeSpan.FromMinutes(1);

    /// <summary>Returns them for each primary that may have some.</summary>
    public static List<SurvivingReplicas> Find(LogFacts facts) =>
        [.. RestartedPrimaries.FindLatest(facts).Select(start => Find(facts, start)).OfType<SurvivingReplicas>()];

    /// <summary>Returns how to save the data of at least one such shard.</summary>
    public static DataWarning Describe(LogFacts facts, List<SurvivingReplicas> shards)
    {
        var starts = shards.ConvertAll(shard => shard.Start);
        if (shards is [var only] && only.FindLaterSnapshot(facts) is { } saved)
        {
            return new DataWarning(starts, $"{facts.NamesOf(only.Known)} had been shut down before "
                + $"{facts.AuthorOf(only.Start)} saved a snapshot at {facts.TimeOf(saved.At)}. Unless the primary "
                + "has loaded an older file, a failover would only lose further writes.");
        }

        var primaries = facts.NamesOf([.. starts.Select(start => start.Author).Order()]);
        int[] known = [.. shards.SelectMany(shard => shard.Known).Order()];
        var replicas = shards.Exists(shard => shard.Known.Count == 0)
            ? "a replica that is away or not connected" : facts.NamesOf(known);
        var former = Array.Exists(known, member => ReplicaCauses.IsPrimary(facts, member))
            ? " A former primary returns as a replica, and lacks the writes since it was replaced." : "";
        var isFlagged = starts.Exists(start => facts.OutagesOf(start.Author).Any(one => one.Contains(start.At)));
        var election = isFlagged
            ? " While the primary is still flagged, the replica can also take over by itself: save both first." : "";
        return new DataWarning(starts, $"The data from before the restart of {primaries} may still be on {replicas}."
            + $"{former} Before you wake, start or reconnect such a replica, copy its files, and block its way to the "
            + "client port of its primary, or it drops its keys. If INFO keyspace then shows them, run SAVE and copy "
            + "that file. Then remove the block, and add the keys of that file to the primary once the cluster is up, "
            + "as the guide \"Watching a running cluster\" tells. Keys that both have then keep the value of the "
            + "primary, which can be the older one. CLUSTER FAILOVER FORCE on the blocked replica keeps its values "
            + "instead, and drops what the primary has taken since its restart."
            + election) { HasRescue = true };
    }

    // The primary has saved all that its replicas can have, and has loaded keys from its disk.
    private LogEvent? FindLaterSnapshot(LogFacts facts)
    {
        var saved = facts.Log.Side.Of(LogEventKind.Saved)
            .LastOf(found => found.Author == Start.Author && found.At < Start.At);
        var hasLoaded = facts.By(Start.Author, Start.At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.LoadedKeys or LogEventKind.LoadedNothing)
            is { Kind: LogEventKind.LoadedKeys };
        var isOnlyStart = !facts.By(Start.Author, TimeSpan.MinValue, Start.At)
            .Any(found => found != Start && found.Kind == LogEventKind.Started && Known.Exists(IsAwayAt(found.At)));
        return hasLoaded && isOnlyStart && saved is { } line && Known.Count > 0 && Known.TrueForAll(IsAwayAt(line.At))
            ? saved : null;

        Predicate<int> IsAwayAt(TimeSpan at) => member =>
            OwnLines.FindFinalShutdown(facts, member) is not null && facts.Log.Members[member].Last < at - Moment;
    }

    private static SurvivingReplicas? Find(LogFacts facts, LogEvent start)
    {
        var copy = facts.Next(start.Author, LogEventKind.ReplicaConnected, start.At);
        var candidates = Enumerable.Range(0, facts.MemberCount)
            .Where(member => member != start.Author && HasKeptData(facts, member, start)).ToList();
        var known = candidates.FindAll(member => Follows(member) ?? HasAsked(member));
        var isServed = CopyRequests.FindServed(facts, start.Author, start.At) is not null;
        var mayExist = !isServed && (MayHaveUnseenReplica(facts, start)
            || candidates.Exists(member => Follows(member) is null && (IsAway(member) || IsWaiting(member))));
        var isPrimary = facts.Next(start.Author, LogEventKind.Following, start.At) is null;
        return isPrimary && (known.Count > 0 || mayExist) ? new SurvivingReplicas(start, known) : null;

        bool IsAway(int member) => facts.OutagesOf(member).Any(outage => outage.IsOpen);

        // It has asked a primary for a copy, and has not got one.
        bool IsWaiting(int member) => facts.Next(member, LogEventKind.Following, start.At) is not null;

        // The copy begins seconds after the request, and never if the primary fails again before.
        bool HasAsked(int member) => facts.Log.Side.Of(LogEventKind.PrimaryReplied)
            .Any(reply => reply.Author == member && (reply.At - copy?.At)?.Duration() <= Moment);

        bool? Follows(int member) => IsReplicaOf(facts, member, start);
    }

    // The log of its replica can be missing, or too short to name it.
    private static bool MayHaveUnseenReplica(LogFacts facts, LogEvent start)
    {
        var before = facts.By(start.Author, TimeSpan.MinValue, start.At).ToList();
        var connections = before.FindAll(one => one.Kind == LogEventKind.ReplicaConnected);

        // One synchronization has several lines, and not all have the address.
        var requests = connections.Exists(one => one.Address >= 0)
            ? connections.FindAll(one => one.Address >= 0) : connections;
        var mayHaveReplica = before.Exists(one => one.Kind == LogEventKind.Promoted)
            || requests.Exists(request => !HasChangedShard(facts, request))
            || !before.Exists(found => found.Kind == LogEventKind.Identified);
        return mayHaveReplica && !facts.Authors.Where(member => member != start.Author)
            .Any(member => IsReplicaOf(facts, member, start) == true || WasJustEmptied(facts, member, start)
                || HasWaitedEmpty(facts, member, start));
    }

    // The primary of an empty replica has refused it until this start, and no other node was down just then.
    private static bool HasWaitedEmpty(LogFacts facts, int member, LogEvent start) =>
        LastCopies.HasStartedEmpty(facts, member) && IsReplicaOf(facts, member, start) is null
        && facts.By(member, start.At - Shortly, start.At + Reconnect)
            .LastOf(found => found.Kind == LogEventKind.PrimaryRefused) is { } refusal
        && (refusal.At - start.At).Duration() <= 2 * Moment
        && !facts.Restarts.Any(one => one.Author != start.Author && (one.At - start.At).Duration() <= 4 * Moment);

    // The replica that connected then has since copied another primary.
    private static bool HasChangedShard(LogFacts facts, LogEvent request) => request.Address >= 0
        && facts.Addresses.NodeAt(facts.AddressOf(request)) is { } replica
        && facts.By(replica).LastOf(found => found.Kind == LogEventKind.Synchronized) is { } copy
        && copy.At > request.At && FollowsOther(facts, copy, request.Author);

    // The log of its new primary can be missing.
    private static bool FollowsOther(LogFacts facts, LogEvent copy, int former) =>
        StaleReplicas.FindPrimary(facts, copy.Author, copy.At) is { } primary
            ? primary != former && StaleReplicas.FindPrimary(facts, copy.Author, facts.End) != former
            : ShardChanges.FindFormerPrimary(facts, copy.Author) == former
                && ShardChanges.FindMove(facts, copy.Author)?.After.At < copy.At;

    // In a crash loop, a replica has already copied the empty primary after the start before.
    private static bool WasJustEmptied(LogFacts facts, int member, LogEvent start) => facts.Restarts
        .Where(one => one.Author == start.Author && one.At < start.At && start.At - one.At <= Shortly)
        .Any(one => facts.Next(member, LogEventKind.LoadedNothing, one.At) is not null);

    // A replica that has restarted has only what was on its disk.
    private static bool HasKeptData(LogFacts facts, int member, LogEvent start) =>
        !LastCopies.HasStartedEmpty(facts, member) && !WasJustEmptied(facts, member, start)
        && !facts.By(member, start.At, facts.End)
            .Any(found => found.Kind is LogEventKind.Synchronized or LogEventKind.LoadedNothing);

    // A primary that has been away since its failover has yet to learn that it is a replica.
    private static bool WasReplacedBy(LogFacts facts, int member, LogEvent start) =>
        facts.By(start.Author, TimeSpan.MinValue, start.At).LastOf(found => found.Kind == LogEventKind.Promoted)
            is { } won
        && StaleReplicas.FindReplaced(facts, won) == member
        && facts.OutagesOf(member).Any(outage => outage.IsOpen && outage.From <= won.At + Shortly);

    // Returns null if the lines do not tell.
    private static bool? IsReplicaOf(LogFacts facts, int member, LogEvent start)
    {
        if (ReplicaCauses.IsPrimary(facts, member))
        {
            return WasReplacedBy(facts, member, start);
        }

        if (facts.By(member).LastOf(found => found.Kind == LogEventKind.Following) is not { } request)
        {
            return null;
        }

        if (ReplicationPeers.NamedThen(facts, request, start.Author))
        {
            return true;
        }

        var address = facts.AddressOf(request);
        var own = FindAddress(facts, start);
        return facts.Addresses.NodeAt(address) is not null || (own is not null && own != address) ? false : null;
    }

    // If no other node has restarted, a replica that finds its primary empty just then tells the address.
    private static string? FindAddress(LogFacts facts, LogEvent start)
    {
        if (facts.Restarts.Any(one => one.Author != start.Author && (one.At - start.At).Duration() <= Shortly))
        {
            return null;
        }

        var addresses = facts.Authors
            .Where(member => facts.Next(member, LogEventKind.LoadedNothing, start.At)?.At - start.At <= Reconnect)
            .Select(member => facts.By(member, start.At - Shortly, start.At)
                .LastOf(found => found is { Kind: LogEventKind.Following, Address: >= 0 }))
            .OfType<LogEvent>().Select(facts.AddressOf).Distinct().ToList();
        return addresses is [var only] ? only : null;
    }
}
