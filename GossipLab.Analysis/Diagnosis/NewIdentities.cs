namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that start without their saved state while the cluster exists. Such a process runs, but it is another
/// node. It is a member only when it serves requests, and the others need not report anything.
/// </summary>
internal static class NewIdentities
{
    private const string Advice = "Add the node to the cluster again unless CLUSTER NODES lists its new id, make it a "
        + "replica if it was one or was replaced (CLUSTER REPLICATE), and remove its old id. A replica drops its keys, "
        + "so copy its files before that if INFO keyspace shows any.";

    // Seen with Redis 8.8.0: a replica copies whatever answers at the address of its primary.
    private const string Rescue = "If it was a primary and no replica has taken over, stop it first: its replica would "
        + "copy it and drop all keys. Then copy the data files of that replica, start it if it is down, check INFO "
        + "keyspace there, and run CLUSTER FAILOVER FORCE there. Do the rest only after that.";

    private const string RescueWithKeys = "If it was a primary and no replica has taken over, copy the data files of "
        + "both: it has loaded keys. Then stop it, check INFO keyspace on its replica, and run CLUSTER FAILOVER FORCE "
        + "there. Do the rest only after that.";

    private const string AfterCopy = "A replica has already copied it, and dropped its keys. If no other has taken "
        + "over, stop this node, and run CLUSTER FAILOVER FORCE on the replica with the most keys (INFO keyspace): "
        + "that brings back the slots, but not the keys that it lacks. Do the rest only after that.";

    private const string WithoutKeys = "Look for the old volumes or a backup first. Without them, its slots have to "
        + "be assigned again, and are empty: remove the old ids, and run \"redis-cli --cluster fix\" or CLUSTER "
        + "ADDSLOTS.";

    private const string AfterWipe = $"No known replica of that primary has keys, so no failover helps. {WithoutKeys}";

    private const string AfterForeignCopy = "A replica of that primary has the keys of another shard, so do not "
        + $"promote that one. If there is a further replica, check its keys. {WithoutKeys}";

    private const string AfterJoin = "If CLUSTER NODES lists slots for the old id, check INFO keyspace on its replica, "
        + "and run CLUSTER FAILOVER FORCE there if that has the keys. Otherwise look for the old volumes or a backup.";

    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);

    /// <summary>Returns the nodes that no line shows in the cluster since such a start.</summary>
    public static List<AbsentMember> FindOutside(LogFacts facts) =>
    [
        .. from start in FindStarts(facts)
           where FindJoin(facts, start) is null
           select new AbsentMember(start.Author, Absence.NotRejoined, new StatedTime(start.At, TimeBasis.Exact)),
    ];

    /// <summary>Returns whether a start is that of a process with a new id which has not joined.</summary>
    public static bool IsOutside(LogFacts facts, LogEvent start) => FindStarts(facts).Any(own =>
        own.Author == start.Author && (own.At - start.At).Duration() <= StartDuration && FindJoin(facts, own) is null);

    /// <summary>Returns whether all verdicts of an outage name an id that its node has had before.</summary>
    public static bool IsOfOldId(LogFacts facts, LogOutage outage) => outage.FirstFailure is { IsOfOldId: true }
        && facts.Next(outage.Member, LogEventKind.Identified, TimeSpan.MinValue) is not null
        && facts.About(outage.Member, outage.From, outage.To)
            .All(found => found.IsOfOldId || found.Kind is not (LogEventKind.Failed or LogEventKind.DeclaredFailed));

    /// <summary>Returns whether the old id of a node that is outside was flagged only after its new start.</summary>
    /// <remarks>Without a majority, nobody is flagged. The start is then the incident, and not the flag.</remarks>
    public static bool IsLateFlag(LogFacts facts, LogOutage outage) => IsOfOldId(facts, outage) && FindStarts(facts)
        .Any(start => start.Author == outage.Member && start.At < outage.From && IsFormerMember(facts, start));

    /// <summary>Returns the first line that shows a node in the cluster after such a start; null if none.</summary>
    public static LogEvent? FindJoinLine(LogFacts facts, LogEvent start) =>
        facts.By(start.Author, start.At, facts.End).SkipWhile(found => found != start).FirstOf(IsOfMember);

    /// <summary>Returns an incident for each former member that is outside, unless it has one that lasts.</summary>
    public static List<LikelyCause> FindIncidents(LogFacts facts, List<LikelyCause> incidents) =>
    [
        .. from start in FindStarts(facts)
           where IsFormerMember(facts, start)
           where OwnLines.FindFinalShutdown(facts, start.Author) is null
           where !incidents.Exists(one => one.Period.Until is null && one.Members.Contains(start.Author))
           select new LikelyCause(FaultKind.Unknown, [start.Author])
           {
               Title = $"{DescribeOrigin(facts, [start.Author])} No known line shows that it joined the cluster again.",
               Advice = AdviseOn(facts, [start]),
               From = start.At,
               To = facts.End,
               Period = new IncidentPeriod(start.At, Until: null),
               For = [new("It found no saved state of the cluster.", facts.LinesOf([start]))],
           },
    ];

    /// <summary>Says which nodes have claimed slots at a start that the logs lack; null if none has.</summary>
    public static string? DescribeClaims(LogFacts facts)
    {
        int[] members =
        [
            .. facts.Log.Side.Of(LogEventKind.SlotClaimed).DistinctBy(claim => claim.Author)
                .Where(claim => !facts.By(claim.Author).Any(found => IsOfMember(found)
                    || found.Kind is LogEventKind.Identified or LogEventKind.Resumed))
                .Select(claim => claim.Author).Order(),
        ];
        return members.Length == 0 ? null : $"{facts.NamesOf(members)} started with keys of slots without a known "
            + "owner, as after the loss of nodes.conf, and may be outside the cluster. That shard can be down: check "
            + "CLUSTER NODES on another node, and save those keys before any repair.";
    }

    /// <summary>Returns the nodes that are outside the cluster, and whose old id may still have slots.</summary>
    public static IEnumerable<int> FindUnreplaced(LogFacts facts) =>
        FindStartsOfPrimaries(facts).Where(start => FindJoin(facts, start) is null).Select(start => start.Author);

    /// <summary>Returns the starts under a new id of nodes that may have been primaries without a successor.</summary>
    public static IEnumerable<LogEvent> FindStartsOfPrimaries(LogFacts facts) =>
        FindStarts(facts).Where(start => MayOwnSlots(facts, start));

    /// <summary>Returns the nodes that have loaded keys under a new id, and have followed no primary since.</summary>
    public static IEnumerable<int> FindWithKeys(LogFacts facts) => (
        from start in FindStarts(facts)
        where facts.Next(start.Author, LogEventKind.Following, start.At) is null
        where facts.By(start.Author, start.At, facts.End)
            .LastOf(found => found.Kind is LogEventKind.Started or LogEventKind.LoadedKeys)
            is { Kind: LogEventKind.LoadedKeys }
        select start.Author).Distinct();

    /// <summary>Returns what follows for former members whose old id is not flagged; null if there are none.</summary>
    public static string? Describe(LogFacts facts)
    {
        int[] members =
        [
            .. from start in FindStarts(facts)
               where WasMember(facts, start) || FindJoin(facts, start) is null
               where !facts.OutagesOf(start.Author).Any(outage => EndState.HasNewId(facts, outage)
                   || (outage.Contains(start.At) && outage.First.Kind != LogEventKind.Unheard
                       && FindJoin(facts, start) is not null))
               select start.Author,
        ];
        var advice = Array.TrueForAll(members, HasReplicated)
            ? "Replication has begun since. Check with CLUSTER NODES that no old id is left, above all none with slots."
            : facts.Log.Program.UnflaggedOldId;
        var shard = members.Count(member => WipedShards.FindWithoutRoles(facts).Exists(one => one.Author == member)) < 2
            ? ""
            : " If its replica is among these nodes, no failover helps: look for the old volumes or a backup first.";
        return members.Length == 0 ? null : $"{DescribeOrigin(facts, members)} {advice}{shard}";

        bool HasReplicated(int member) => facts.By(member)
            .LastOf(found => found.Kind is LogEventKind.Identified or LogEventKind.Synchronized)
            is { Kind: LogEventKind.Synchronized };
    }

    /// <summary>Says which of the nodes outside the cluster have an old id that is flagged.</summary>
    public static IEnumerable<string> DescribeOldIds(LogFacts facts, List<AbsentMember> absent) =>
        from one in absent
        where one.Kind == Absence.NotRejoined || FindStarts(facts).Any(start => start.Author == one.Member
            && HasLeftSlots(facts, start))
        where facts.OutagesOf(one.Member)
            .Any(outage => outage.First.Kind != LogEventKind.Unheard && EndState.HasNewId(facts, outage))
        select $"The old id of {facts.NameOf(one.Member)} is {facts.Log.Program.FailedWord}.";

    /// <summary>Returns when a node whose old id stays flagged has joined under a new one; or null.</summary>
    public static TimeSpan? FindReturn(LogFacts facts, LogOutage outage) => EndState.HasNewId(facts, outage)
        ? FindJoin(facts, facts.By(outage.Member).Last(found => found.Kind == LogEventKind.Identified)) : null;

    /// <summary>Says how some members got their new ids.</summary>
    public static string DescribeOrigin(LogFacts facts, int[] members) => members switch
    {
        [var only] when DuplicateIds.IsShared(facts, only) => $"{facts.NameOf(only)} has left its first id behind.",
        _ when FindStarts(facts).Any(one => members.Contains(one.Author) && Resets.FindAt(facts, one) is not null) =>
            $"{facts.NamesOf(members)} lost the state of the cluster, and got a new id.",
        _ => $"{facts.NamesOf(members)} started without the saved state of the cluster, under a new id.",
    };

    /// <summary>Says which nodes are members again, but neither have a primary nor have served a replica.</summary>
    public static IEnumerable<string> DescribeIdle(LogFacts facts)
    {
        int[] members =
        [
            .. from start in FindStarts(facts)
               where WasMember(facts, start) && FindJoin(facts, start) is not null
               where OwnLines.FindFinalShutdown(facts, start.Author) is null
               where !facts.By(start.Author, start.At, facts.End).Any(found =>
                   found.Kind is LogEventKind.Following or LogEventKind.ReplicaConnected)
               select start.Author,
        ];
        if (members.Length > 0)
        {
            yield return $"No known line shows that {facts.NamesOf(members)} became a replica after joining under a "
                + "new id. Such a node is a primary without slots, and its former shard can lack a replica.";
        }
    }

    /// <summary>Says which new members can have replaced failed ones; null if none can.</summary>
    public static string? DescribeSuccessors(LogFacts facts, EndState state)
    {
        var pairs = FindSuccessors(facts, state);
        if (pairs.Count == 0)
        {
            return null;
        }

        int[] old = [.. pairs.Select(pair => pair.Old).Distinct().Order()];
        int[] added = [.. pairs.Select(pair => pair.New).Distinct()];
        var nodes = added.Length == 1 ? "a new node" : "new nodes";
        var what = HasSpare(facts, pairs) ? "got a place in a shard" : $"joined as {nodes}";
        return $"{facts.NamesOf(added)} {what} after {facts.NamesOf(old)} had failed. If that "
            + "was a replacement and the failed id was forgotten, no line shows it, and that failure is over.";
    }

    /// <summary>Leaves open whether an incident lasts if new nodes can have replaced all its members.</summary>
    public static LikelyCause WithSuccessors(LogFacts facts, LikelyCause incident, EndState state)
    {
        var pairs = FindSuccessors(facts, state).FindAll(pair => incident.Affected.Contains(pair.Old));
        int[] added = [.. pairs.Select(pair => pair.New).Distinct()];
        if (added.Length < incident.Affected.Count || pairs.Count == 0
            || MajorityLosses.MayRefuseSince(facts, state, incident.To)
            || incident.Affected.Except(pairs.Select(pair => pair.Old)).Any())
        {
            return incident;
        }

        var what = HasSpare(facts, pairs) ? "got a place in a shard" : "joined";
        return incident with
        {
            Title = $"{incident.Title} {facts.NamesOf(added)} {what} later, perhaps as a replacement.",
            Advice = $"If CLUSTER NODES lists no failed node, this is over.\n{incident.Advice}",
            Period = incident.Period with { LastSeen = incident.To },
        };
    }

    /// <summary>Returns the question about nodes that are outside without an incident; null if there is none.</summary>
    public static string? FindDoubt(LogFacts facts, List<LikelyCause> causes)
    {
        int[] members =
        [
            .. from start in FindStarts(facts)
               where FindJoin(facts, start) is null && !causes.Exists(cause => cause.Members.Contains(start.Author))
               select start.Author,
        ];
        return members.Length == 0 ? null
            : $"No known line shows that {facts.NamesOf(members)} joined the cluster after starting under a new id. A "
                + "new node has yet to be added; a former member has lost its saved state.";
    }

    /// <summary>Lets an incident that ends with such a start last until the node has joined.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        if (cause.Period.Until is not { } until || !(Consistency.IsEnd(cause) || cause.Kind == FaultKind.CrashLoop))
        {
            return cause;
        }

        var starts = FindStarts(facts).Where(start => cause.Members.Contains(start.Author)
            && start.At >= cause.Period.From - StartDuration && start.At <= until + StartDuration).ToList();
        var outside = starts.FindAll(start => FindJoin(facts, start) is null);
        if (outside.Count == 0 && starts.FindAll(start => HasLeftSlots(facts, start)) is [_, ..] owners)
        {
            return WithUnservedSlots(facts, cause, owners);
        }

        if (outside.Count == 0)
        {
            var joins = starts.Select(start => FindJoin(facts, start)).OfType<TimeSpan>();
            return cause with { Period = cause.Period with { Until = joins.Append(until).Max() } };
        }

        int[] members = [.. outside.Select(start => start.Author)];
        var advice = AdviseOn(facts, outside);
        return cause with
        {
            Title = $"{cause.Title} {facts.NamesOf(members)} came back under a new id, and no known line shows that it "
                + "joined the cluster again.",
            Advice = cause.Kind == FaultKind.Shutdown ? advice : $"{advice}\n{cause.Advice}",
            Period = cause.Period with { Until = null, LastSeen = null, IsFlagHeld = false },
            Returned = [.. cause.Members.Except(members)],
            For = [.. cause.For, facts.Cite("It found no saved state of the cluster.", outside.Contains)],
        };
    }

    /// <summary>Returns the effect of each primary that is back under a new id, and not replaced.</summary>
    /// <remarks>Redis 8.8.0 never flags the old id, so no node reports this outage.</remarks>
    public static IEnumerable<Interruption> FindUnservedSlots(LogFacts facts, EndState state) =>
        from start in FindStarts(facts)
        where !state.MayLackMembers && MayOwnSlots(facts, start)
        where FindJoin(facts, start) is null || IsUnservedInSilence(facts, start)
        let role = facts.By(start.Author, TimeSpan.MinValue, start.At - StartDuration / 2)
            .LastOf(found => found.Kind is LogEventKind.ReplicaConnected or LogEventKind.Following)
        where role is { Kind: LogEventKind.ReplicaConnected }
        where !facts.Within(start.At - ProblemPeriod.Pause, facts.End).Any(found => found.At > role?.At
            && (found.Kind == LogEventKind.Promoted || Votes.IsForUnseenWinner(facts, found)))
        select new Interruption([start.Author], start.At, Until: null, IsOngoing: true)
        {
            Basis = TimeBasis.Latest,
            Text = $"{facts.NameOf(start.Author)} was a primary, and has had a new id since "
                + $"{facts.TimeOf(start.At)}. No known line shows a failover, so requests to its slots fail, unless "
                + "they were assigned again.",
        };

    // The new id has joined, but nodes refuse commands since the old one was flagged, or do not need all slots.
    private static bool HasLeftSlots(LogFacts facts, LogEvent start) => FindJoin(facts, start) is not null
        && MayOwnSlots(facts, start) && (OthersRefuse(facts, start) || IsUnservedInSilence(facts, start))
        && facts.OutagesOf(start.Author).Any(outage => outage.IsOpen && IsOfOldId(facts, outage));

    private static bool OthersRefuse(LogFacts facts, LogEvent start) => MajorityLosses.WasUnavailable(
        facts.Within(start.At - ProblemPeriod.Pause, facts.End).Where(found => found.Author != start.Author),
        TimeSpan.MaxValue);

    private static bool IsUnservedInSilence(LogFacts facts, LogEvent start) => WipedShards.IsWiped(facts, start.Author)
        && !facts.Within(start.At - ProblemPeriod.Pause, facts.End).Any(MajorityLosses.IsRefusal);

    private static LikelyCause WithUnservedSlots(LogFacts facts, LikelyCause cause, List<LogEvent> owners)
    {
        int[] members = [.. owners.Select(start => start.Author)];
        var rescue = owners.TrueForAll(start => WipedShards.IsWiped(facts, start.Author)) ? AfterWipe : AfterJoin;
        return cause with
        {
            Title = $"{cause.Title} {facts.NamesOf(members)} has joined under a new id, but its old id can still have "
                + "the slots.",
            Advice = $"{rescue}\nThen remove the old id with CLUSTER FORGET on every node.",
            Period = cause.Period with { Until = null, LastSeen = null, IsFlagHeld = false },
            Returned = [.. cause.Members.Except(members)],
            For = [.. cause.For, facts.Cite("It found no saved state of the cluster.", owners.Contains)],
        };
    }

    private static string AdviseOn(LogFacts facts, List<LogEvent> outside) =>
        outside.FindAll(start => MayOwnSlots(facts, start)) switch
        {
            [] => Advice,
            var owners when owners.TrueForAll(start => WipedShards.IsWiped(facts, start.Author)) =>
                $"{AfterWipe}\n{Advice}",
            var owners when owners.TrueForAll(start => TakenAddress.HasForeignReplica(facts, start.Author)) =>
                $"{AfterForeignCopy}\n{Advice}",
            var owners when owners.TrueForAll(start => WasCopied(facts, start)) => $"{AfterCopy}\n{Advice}",
            var owners when owners.TrueForAll(start => FindWithKeys(facts).Contains(start.Author)) =>
                $"{RescueWithKeys}\n{Advice}",
            _ => $"{Rescue}\n{Advice}",
        };

    private static bool WasCopied(LogFacts facts, LogEvent start) =>
        facts.Next(start.Author, LogEventKind.ReplicaConnected, start.At) is { } request
        && facts.Within(request.At, request.At + 2 * StartDuration).Any(load =>
            load.Kind == LogEventKind.LoadedNothing && load.Author != start.Author
            && (StaleReplicas.FindPrimary(facts, load.Author, load.At) ?? start.Author) == start.Author
            && DataLosses.IsWarnedOf(facts, load.At));

    // A former member can take the place only of an id without a log, which can be its own old one.
    private static List<(int New, int Old)> FindSuccessors(LogFacts facts, EndState state) =>
    [
        .. from start in FindStarts(facts)
           from failed in state.Absent
           let old = facts.Log.Members[failed.Member]
           where !WasMember(facts, start) || !(old.HasFile || facts.Log.Members[start.Author].IsRenamed)
           where failed.Kind <= Absence.ListedAsFailed
           where facts.Log.ForgetRequests.All(one => one.Subject != failed.Member)
           where IsSpareFor(facts, start, failed) || (FindJoin(facts, start) > failed.Since.At
               && !(old.Last > start.At) && facts.By(start.Author).All(found => found.Subject != failed.Member))
           select (start.Author, failed.Member),
    ];

    private static bool HasSpare(LogFacts facts, List<(int New, int Old)> pairs) => pairs.Exists(pair =>
        facts.Log.Members[pair.New].First < facts.OutagesOf(pair.Old).LastOrDefault()?.From
        && facts.By(pair.New).Any(found => found.Subject == pair.Old));

    // A spare node can join first, and get the place of a failed replica later.
    private static bool IsSpareFor(LogFacts facts, LogEvent start, AbsentMember failed) =>
        facts.Next(start.Author, LogEventKind.Following, start.At)?.At > failed.Since.At
        && StaleReplicas.FindPrimary(facts, failed.Member, facts.End) is { } primary
        && StaleReplicas.FindPrimary(facts, start.Author, facts.End) == primary;

    // A failover can be that of another shard. But nodes serve again only when no flagged id has slots.
    private static bool MayOwnSlots(LogFacts facts, LogEvent start)
    {
        var role = facts.By(start.Author, TimeSpan.MinValue, start.At).LastOf(found => found.Kind
            is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.ReplicaConnected);
        var isReplaced = facts.OutagesOf(start.Author).LastOrDefault(outage => outage.IsOpen) is { } flagged
            && facts.Within(flagged.From, facts.End).SkipWhile(found => found.Kind != LogEventKind.Promoted)
                .Any(found => found.Kind == LogEventKind.Available);
        return role?.Kind != LogEventKind.Following && !isReplaced;
    }

    private static IEnumerable<LogEvent> FindStarts(LogFacts facts) => facts.Log.Program.UnflaggedOldId is null
        ? []
        : facts.Authors.Select(member => facts.By(member).LastOf(found => found.Kind == LogEventKind.Identified))
            .OfType<LogEvent>().Where(start => WasMember(facts, start) || HasOlderCluster(facts, start));

    private static TimeSpan? FindJoin(LogFacts facts, LogEvent start) => FindJoinLine(facts, start)?.At;

    private static bool IsFormerMember(LogFacts facts, LogEvent start) =>
        WasMember(facts, start) && FindJoin(facts, start) is null && Resets.FindAt(facts, start) is null;

    private static bool WasMember(LogFacts facts, LogEvent start) => facts.Starts.FollowsSnapshot(start)
        || facts.By(start.Author).TakeWhile(found => found != start).Any(found =>
            found.Kind is not (LogEventKind.Started or LogEventKind.Identified or LogEventKind.Stopped));

    // A log without a first start is that of a node which had been set up before. But a tail that begins later can
    // have lost it, while the log of a quiet node still has the creation of the cluster.
    private static bool HasOlderCluster(LogFacts facts, LogEvent start) => facts.Authors.Any(other =>
        other != start.Author && (facts.By(other, TimeSpan.MinValue, start.At).Any(IsOfMember)
            || (!facts.By(other).Any(found => found.Kind == LogEventKind.Identified)
                && !(facts.Log.Members[other].First > start.At && HasRestartedAsMember(facts, start)))));

    private static bool HasRestartedAsMember(LogFacts facts, LogEvent start) =>
        FindJoin(facts, start) is { } join && facts.Next(start.Author, LogEventKind.Resumed, join) is not null;

    // A replica can copy a node that is outside, so the lines of a primary show nothing.
    private static bool IsOfMember(LogEvent found) => found is { IsInferred: false, Kind: LogEventKind.Available
        or LogEventKind.Following or LogEventKind.Failed or LogEventKind.DeclaredFailed };
}
