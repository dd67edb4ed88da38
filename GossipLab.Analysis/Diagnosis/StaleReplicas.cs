namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds replicas that took over without the latest writes, because their primary had run on.</summary>
internal static class StaleReplicas
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // With the default timeout, a primary is flagged within this time of its end.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    /// <summary>Nodes ping each other every half timeout, so they miss a failed one within this time.</summary>
    public static readonly TimeSpan MaxSpread = TimeSpan.FromSeconds(10);

    // Nodes that fail together are flagged within this time of each other.
    private static readonly TimeSpan MinLead = TimeSpan.FromSeconds(3);

    /// <summary>The time after which a replica gives up a silent connection, by default.</summary>
    public static readonly TimeSpan ReplicationTimeout = TimeSpan.FromSeconds(60);

    /// <summary>How to save what an old primary has in memory. Tried with Redis 8.8.0 and Valkey 9.1.0.</summary>
    public const string RescueOfHung =
        "If it only hangs, cut it off from all other nodes before you wake it, and then run SAVE there";

    /// <summary>Returns a warning for each of the last such takeovers.</summary>
    public static IEnumerable<DataWarning> Describe(LogFacts facts) => facts.Log.Program.ReportsProbes ? []
        : facts.Log.Events.Where(found => found.Kind == LogEventKind.Promoted)
            .Select(won => ShardChanges.Describe(facts, won) ?? Describe(facts, won) ?? DescribeLoss(facts, won))
            .OfType<DataWarning>().TakeLast(MaxTold);

    /// <summary>Returns a warning for each replica that was lost before its primary, and would replace it.</summary>
    /// <remarks>A replica that has restarted holds no election until it has replicated.</remarks>
    public static IEnumerable<string> DescribeAway(LogFacts facts, List<LikelyCause> causes, EndState state) => (
        from replica in state.Absent
        where replica.Kind is Absence.Down or Absence.Unreached or Absence.ListedAsFailed
        where !HasEnded(causes, replica.Member)
        let followed = FindPrimary(facts, replica.Member, facts.End)
        where followed is not null
        from primary in state.Absent
        where primary.Member == followed && (primary.Kind == Absence.Left || HasEnded(causes, primary.Member)
            || (primary.Kind == Absence.Down
                && (replica.Kind == Absence.Unreached || primary.Since.At - replica.Since.At > MaxSpread)))
        where primary.Kind != Absence.StillFlagged
        where MayHaveRunWithout(facts, primary, replica) && !HasSuccessor(facts, primary)
        let mayHang = primary.Kind != Absence.Left && !HasEnded(causes, primary.Member)
        let running = FindRunningReplicas(facts, state, primary.Member)
            .FindAll(other => HasWritesUntil(facts, other, replica.Since.At - MaxSpread))
        select running.Count > 0
            ? DescribeOlder(facts.NameOf(replica.Member), facts.NameOf(primary.Member), facts.NamesOf(running))
            : DescribeAway(facts.NameOf(replica.Member), facts.NameOf(primary.Member), mayHang)).Take(MaxTold);

    /// <summary>Returns the replicas of a primary that run, and that have got keys since their start.</summary>
    public static List<int> FindRunningReplicas(LogFacts facts, EndState state, int primary) =>
    [
        .. facts.Authors.Except(state.Absent.Select(one => one.Member)).Where(member =>
            FindPrimary(facts, member, facts.End) == primary && LastCopies.HasGotKeys(facts, member)
            && ShardChanges.FindUnfinished(facts, member, facts.End) is null).Order(),
    ];

    /// <summary>Adds to the advice for a replaced primary that is down what its start does to its files.</summary>
    public static LikelyCause WithRescue(LogFacts facts, LikelyCause incident, EndState state)
    {
        var isReplaced = incident.Kind is FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.Shutdown
            && incident.Affected.Count > 0 && incident.Affected.All(node =>
                state.Absent.Any(one => one.Member == node && one.Kind == Absence.Down && MayBeReplaced(facts, one)));
        var rescue = incident.Affected.Count == 1
            ? "If its last writes matter, copy its files before it runs again: it can then drop those that its "
                + "successor did not get."
            : "If their last writes matter, copy the data files before they run again: they can then drop those that "
                + "their successors did not get.";
        if (incident is { Kind: FaultKind.StoppedOrHung, Affected.Count: 1 })
        {
            rescue += $" {RescueOfHung}.";
        }

        var isLossless = ReplicaCauses.IsHandover(facts, incident);
        return !isReplaced || isLossless || DataLosses.HasRescue(facts, incident.From)
            ? incident : incident with { Advice = AdviceSteps.Join(rescue, incident.Advice) };
    }

    /// <summary>Returns whether commands are refused while the primary of a replica is down and not replaced.</summary>
    public static bool HasUnreplacedPrimary(LogFacts facts, EndState state, int replica) => state.MayLackMembers
        && FindPrimary(facts, replica, facts.End) is { } primary && state.Absent.All(one => one.Member != replica)
        && state.Absent.Any(one => one.Member == primary && one.Kind == Absence.Down && !HasSuccessor(facts, one));

    /// <summary>Returns the number of the missing nodes that no line shows as replicas.</summary>
    public static int CountMissingPrimaries(LogFacts facts, EndState state) =>
        state.Absent.Count(one => FindPrimary(facts, one.Member, facts.End) is null);

    /// <summary>Says which missing nodes are a primary and its replica, if no other has taken over.</summary>
    public static IEnumerable<string> DescribeLostShards(LogFacts facts, EndState state) => FindLostShards(facts, state)
        .Select(shard => $"{facts.NameOf(shard.Replica)} was a replica of {facts.NameOf(shard.Primary)}, so the two "
            + "have the same shard.");

    /// <summary>Returns a warning for each such replica: it may still have its keys, in memory or in files.</summary>
    /// <remarks>Another replica that runs with the keys has a newer copy, and a warning of its own.</remarks>
    public static IEnumerable<string> DescribeLastCopies(LogFacts facts, List<LikelyCause> causes, EndState state) =>
        from shard in FindLostShards(facts, state)
        where !facts.Authors.Any(other => HasUnreplacedPrimary(facts, state, other)
            && FindPrimary(facts, other, facts.End) == shard.Primary && LastCopies.HasGotKeys(facts, other))
        where !LastCopies.HasStartedEmpty(facts, shard.Replica)
        let name = facts.NameOf(shard.Replica)
        let mayHang = causes.Exists(one => one.Kind == FaultKind.StoppedOrHung && one.Affected.Contains(shard.Replica))
            || state.Absent.Any(one => one.Member == shard.Replica && one.Kind == Absence.ListedAsFailed)
        let place = mayHang ? $"If {name} only hangs, its memory" : $"The files of {name}"
        select $"{place} may have the only copy of the shard, if the files of {facts.NameOf(shard.Primary)} lack the "
            + $"keys; otherwise those can be newer. It drops its copy if {facts.NameOf(shard.Primary)} is started "
            + "without its keys: copy and check the data files before you restart either."
            + DescribeLaterSnapshot(facts, shard.Replica, shard.Primary);

    // A replica that is shut down saves its keys, and a primary that is killed keeps its last snapshot.
    private static string DescribeLaterSnapshot(LogFacts facts, int replica, int primary)
    {
        var saves = facts.Log.Side.Of(LogEventKind.Saved);
        var own = saves.LastOf(save => save.Author == replica);
        var isLater = own?.At > facts.Log.Members[primary].Last && ShardRepairs.HasOnlySnapshot(facts, primary);
        return own is not { } later || !isLater || !LastCopies.HasGotKeys(facts, replica) ? ""
            : $" {facts.NameOf(replica)} saved a snapshot at {facts.TimeOf(later.At)}, after the last line of "
                + $"{facts.NameOf(primary)}. To keep those keys, start {facts.NameOf(replica)} first, run CLUSTER "
                + $"FAILOVER FORCE there, and start {facts.NameOf(primary)} only after that failover.";
    }

    private static IEnumerable<(int Replica, int Primary)> FindLostShards(LogFacts facts, EndState state) => (
        from replica in state.Absent
        where replica.Kind is Absence.Down or Absence.Left or Absence.ListedAsFailed
        let followed = FindPrimary(facts, replica.Member, facts.End)
        from primary in state.Absent
        where primary.Member == followed && primary.Kind is Absence.Down or Absence.Left
        where state.MayLackMembers || LostService.HasNoSequel(facts, primary)
        where !HasSuccessor(facts, primary) && ReplicaCauses.IsPrimary(facts, primary.Member)
        select (replica.Member, primary.Member)).Take(MaxTold);

    // A kill leaves only an old snapshot, and a replication is given up only long after it has stalled.
    private static bool HasWritesUntil(LogFacts facts, int replica, TimeSpan time)
    {
        var sinceCopy = facts.By(replica).LatestFirst().TakeWhile(found => found.Kind != LogEventKind.Synchronized)
            .ToList();
        var end = sinceCopy.LastOf(found => found.Kind is LogEventKind.PrimaryLost or LogEventKind.Stopped);
        var stalled = end is { Kind: LogEventKind.PrimaryLost } loss && ReplicationPeers.IsDropped(facts.Log, loss)
            ? ReplicationTimeout : TimeSpan.Zero;
        return !(end?.At - stalled < time)
            && !sinceCopy.Exists(found => found.Kind == LogEventKind.Started && facts.Starts.IsAfterCrash(found));
    }

    // With Valkey 9.1.0, one that was woken only to run SAVE took over, and the other replica dropped 332 keys.
    private static string DescribeOlder(string replica, string primary, string others) =>
        $"{replica}, a replica of {primary}, may lack writes that are on {others}. It can take over as soon as it is "
        + $"back, and the others then drop them. Copy its data files, but do not wake or reconnect {replica} until the "
        + $"shard has a primary again, unless INFO keyspace shows no keys on {others}.";

    private static string DescribeAway(string replica, string primary, bool mayHang)
    {
        var hang = mayHang ? $" If {primary} only hangs, wake it: its memory has all keys." : "";
        return $"{replica}, a replica of {primary}, may lack its last writes. It can take over as soon as it is back, "
            + $"and {primary} then drops them. First copy the data files of both, then run SAVE on {replica} if it "
            + $"answers.{hang} If {primary} has ended and its files have all keys, start it. Then bring {replica} back "
            + $"only when all other primaries report cluster_state:ok. {primary} itself does so too early, while the "
            + $"others still flag it. If it has ended, and its files have no keys or older ones than {replica}, do not "
            + $"start it until {replica} has taken over. After a restart, a replica does that only with CLUSTER "
            + "FAILOVER FORCE.";
    }

    /// <summary>Returns whether an incident states that the process of a member has ended.</summary>
    public static bool HasEnded(List<LikelyCause> causes, int member) => causes.Exists(cause =>
        cause.Kind is FaultKind.StoppedProcess or FaultKind.Shutdown or FaultKind.MassRestart
        && cause.IsStated && cause.Affected.Contains(member));

    /// <summary>Returns the node that a replica followed at a time; null if unknown, or if it was none.</summary>
    public static int? FindPrimary(LogFacts facts, int replica, TimeSpan at) => facts
        .By(replica, TimeSpan.MinValue, at)
        .LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Promoted or LogEventKind.Identified
            || Resets.IsReset(facts, found))
        is { Kind: LogEventKind.Following, Address: >= 0 } request
        ? ReplicationPeers.FindFollowed(facts, request) : null;

    /// <summary>Returns the primary that a node followed when it won an election; null if no line tells.</summary>
    /// <remarks>It can win within a second of turning to that one, and report its takeover in two lines.</remarks>
    public static int? FindReplaced(LogFacts facts, LogEvent won)
    {
        var first = facts.By(won.Author, won.At - Moment, won.At).FirstOf(found => found.Kind == LogEventKind.Promoted);
        return FindPrimary(facts, won.Author, (first ?? won).At - TimeSpan.FromTicks(1));
    }

    // A replica is missed only a timeout after it got its last write. One that has seen the end of its primary has all.
    private static bool MayHaveRunWithout(LogFacts facts, AbsentMember primary, AbsentMember replica) =>
        replica.Since.At - primary.Since.At <= MaxDetection
        && facts.By(replica.Member).LastOf(found => found.Kind is LogEventKind.PrimaryRefused
            or LogEventKind.Synchronized)?.Kind != LogEventKind.PrimaryRefused;

    /// <summary>Returns whether a replica has taken over since a primary is missing.</summary>
    public static bool HasSuccessor(LogFacts facts, AbsentMember primary) => FindSuccessor(facts, primary) is not null;

    /// <summary>Returns the replica that has last taken over from a missing primary; null if none has.</summary>
    public static int? FindSuccessor(LogFacts facts, AbsentMember primary) => facts
        .Within(primary.Since.At, facts.End).LastOf(won => won.Kind == LogEventKind.Promoted
            && facts.By(won.Author, TimeSpan.MinValue, won.At).LastOf(found => found.Kind == LogEventKind.Following)
                is { } request
            && (ReplicationPeers.Names(facts, request, primary.Member) || FindReplaced(facts, won) == primary.Member))
        ?.Author;

    // Partial logs need not tie the winner of an election to its primary.
    private static bool MayBeReplaced(LogFacts facts, AbsentMember absent) => HasSuccessor(facts, absent)
        || (ReplicaCauses.IsPrimary(facts, absent.Member) && facts.Within(absent.Since.At, facts.End).Any(found =>
            Votes.IsForUnseenWinner(facts, found)
            || (found.Kind == LogEventKind.Promoted && FindReplaced(facts, found) is null)));

    // A primary that rejects the password of its replica runs, and can take writes.
    private static bool HasAnsweredSince(LogFacts facts, LogEvent loss, LogEvent won) => facts
        .By(won.Author, loss.At + Moment, won.At).Any(found => found.Kind == LogEventKind.ReplicationRefused);

    /// <summary>Returns whether a line is known to be that of a primary.</summary>
    public static bool IsOfPrimary(LogFacts facts, LogEvent line) => facts.IsOfReplica(line) == false;

    private static DataWarning? Describe(LogFacts facts, LogEvent won)
    {
        var apart = facts.By(won.Author, TimeSpan.MinValue, won.At).LatestFirst()
            .SkipWhile(found => found != won).Skip(1)
            .TakeWhile(found => found.Kind is not (LogEventKind.Synchronized or LogEventKind.Started
                or LogEventKind.Promoted or LogEventKind.Reset)).ToList();
        if (FailedHandovers.FindLag(facts, won) is { } lag)
        {
            var primary = facts.NameOf(lag.Author);
            return Warn(facts, won, $"was behind {primary} when that one shut down at {facts.TimeOf(lag.At)}",
                "had writes that were not yet on their way");
        }

        if (ReplacedPrimaries.FindRival(facts, won) is not null || PlainFailovers.WasInSyncAtShutdown(facts, won))
        {
            return null;
        }

        if (FindMissedTakeover(facts, won) is { } missedTakeover)
        {
            return Warn(facts, won, $"had got no copy from {facts.AuthorOf(missedTakeover)}, which had been its "
                + $"primary since {facts.TimeOf(missedTakeover.At)}", "took writes");
        }

        if (FindOwnAbsence(facts, won) is { } away)
        {
            var missed = facts.TimeOf(away.From);
            return Warn(facts, won, WasCutOffWithPrimary(facts, away)
                ? $"was cut off by {missed}, as was its primary, and no known line tells whether the two reached "
                    + "each other"
                : $"had itself been missed from {missed}, a timeout or more after its fault began, and no known line "
                    + "shows that it met its primary again");
        }

        if (apart.LastOf(found => found.Kind == LogEventKind.PrimaryLost) is not { } loss)
        {
            // A log can begin after the loss. A primary that refuses the password runs.
            return apart.LastOf(found => found.Kind == LogEventKind.ReplicationRefused) is { } refusal
                ? Warn(facts, won, $"had got nothing from its primary since {facts.TimeOf(refusal.At)} or earlier")
                : DescribeEarlyMiss(facts, won, apart);
        }

        var isDropped = ReplicationPeers.IsDropped(facts.Log, loss);
        var since = isDropped ? loss.At - ReplicationTimeout : loss.At;

        // While a node refuses commands, the primary may have been down without a verdict.
        var failed = facts.By(won.Author, since, won.At).LastOf(found => found.IsFailure)?.Subject;
        var until = facts.By(won.Author, since, won.At)
            .FirstOf(found => (found.IsFailure && found.Subject == failed) || MajorityLosses.IsRefusal(found))?.At
            ?? won.At;
        var isLong = until - since > MaxDetection && !MajorityLosses.WasUnavailable(facts.By(won.Author), since);
        if (!isLong && !HasAnsweredSince(facts, loss, won))
        {
            return DescribeEarlyMiss(facts, won, apart);
        }

        var when = isDropped ? $"long before its timeout at {facts.TimeOf(loss.At)}" : facts.TimeOf(loss.At);
        return Warn(facts, won, $"had got nothing from its primary since {when}");
    }

    private static DataWarning? DescribeLoss(LogFacts facts, LogEvent won) =>
        ReplacedPrimaries.FindRival(facts, won) is null && FailedHandovers.FindLastingLoss(facts, won) is { } loss
        && ReplacedPrimaries.FindWrites(facts, loss.Author, won) is not null
            ? Warn(facts, won, $"{facts.NameOf(loss.Author)} had run without it from {facts.TimeOf(loss.At)} on")
            : null;

    // A replica that was away during one failover can win the next before it has reached the first winner.
    private static LogEvent? FindMissedTakeover(LogFacts facts, LogEvent won) =>
        FindReplaced(facts, won) is { } primary
        && facts.By(primary, TimeSpan.MinValue, won.At).LastOf(one => one.Kind == LogEventKind.Promoted) is { } first
        && facts.Log.Members[won.Author].First <= first.At && !facts.Log.IsFiltered
        && !facts.By(won.Author, first.At, won.At)
            .Any(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Started)
        && facts.OutagesOf(won.Author).Any(own => own.Contains(first.At))
        && ReplacedPrimaries.FindWrites(facts, primary, won) is not null ? first : null;

    private static bool WasCutOffWithPrimary(LogFacts facts, LogOutage away)
    {
        var authors = facts.Within(away.From - MaxSpread, away.From + MaxSpread)
            .Where(found => found.Kind == LogEventKind.LostMajority).Select(found => found.Author).ToList();
        return FindPrimary(facts, away.Member, away.From) is { } primary
            && authors.Contains(primary) && authors.Contains(away.Member);
    }

    // The replica was away before its primary, and got no chance to catch up.
    private static LogOutage? FindOwnAbsence(LogFacts facts, LogEvent won)
    {
        var primary = facts.AllOutages.LastOrDefault(one => one.Member != won.Author && one.From <= won.At
            && one.Contains(won.At) && one.First.Kind != LogEventKind.Unheard);
        if (primary is null || ReplacedPrimaries.FindWrites(facts, primary.Member, won) is null)
        {
            return null;
        }

        return facts.OutagesOf(won.Author).LastOrDefault(own => own.First.Kind != LogEventKind.Unheard
            && own.From < primary.From - MinLead && own.End <= won.At + MinLead
            && !HasMetAgain(facts, primary, own) && !facts.By(won.Author, own.From, won.At).Any(found => found.Kind
                is LogEventKind.Synchronized or LogEventKind.Started));
    }

    // A primary is flagged only a timeout after its end. One that still runs reports the return of its replica.
    private static bool HasMetAgain(LogFacts facts, LogOutage primary, LogOutage replica) =>
        primary.From - replica.End > MaxDetection || facts.By(primary.Member, replica.From, primary.From)
            .Any(found => found.Kind == LogEventKind.Joined && found.Subject == replica.Member)
        || HasKeptConnection(facts, primary, replica);

    // A replica that wakes up reads at once that its connection was closed meanwhile. After a cut, that takes longer.
    private static bool HasKeptConnection(LogFacts facts, LogOutage primary, LogOutage replica)
    {
        var lines = facts.By(replica.Member, replica.From - MaxSpread, primary.From);
        return !lines.Any(found => found.Kind is LogEventKind.LostMajority or LogEventKind.PossiblyFailing
                && found.At <= replica.End + Moment)
            && lines.FirstOf(found => found.Kind == LogEventKind.PrimaryLost) is { } loss
            && loss.At - replica.End > Moment / 2 && !ReplicationPeers.IsDropped(facts.Log, loss);
    }

    // Valkey reports the suspicion of a single node. All nodes miss one that has failed at about the same time.
    private static DataWarning? DescribeEarlyMiss(LogFacts facts, LogEvent won, List<LogEvent> latestFirst)
    {
        if (latestFirst.FirstOf(found => found.IsFailure) is not { } flag || won.At - flag.At > MaxSpread
            || latestFirst.Exists(found => found.Kind == LogEventKind.PrimaryRefused))
        {
            return null;
        }

        var last = latestFirst.FirstOf(found => found.Subject == flag.Subject
            && found.Kind is LogEventKind.PossiblyFailing or LogEventKind.Joined);
        if (last is not { Kind: LogEventKind.PossiblyFailing } miss
            || flag.At - miss.At <= MaxSpread || flag.At - miss.At > ReplicationTimeout
            || facts.Within(miss.At - MaxSpread, flag.At - Moment).Any(MajorityLosses.IsRefusal)
            || MajorityLosses.WasUnavailable(facts.By(won.Author), miss.At))
        {
            return null;
        }

        return Warn(facts, won, $"had missed {facts.NameOf(flag.Subject)} at {facts.TimeOf(miss.At)}, "
            + $"{LogFacts.Duration(flag.At - miss.At)} before the majority did");
    }

    /// <summary>Returns the whole copy with which a former primary has dropped its keys after a takeover.</summary>
    public static LogEvent? FindCopyOfPrimary(LogFacts facts, LogEvent won) => facts.Within(won.At, facts.End)
        .Where(found => found.Kind == LogEventKind.Synchronized).DistinctBy(copy => copy.Author)
        .FirstOf(copy => copy.Line >= 0
            && facts.Log.Program.IsPartialResync?.Invoke(facts.Log.Texts[copy.Line]) == false
            && FindPrimary(facts, copy.Author, copy.At) == won.Author
            && facts.By(copy.Author, TimeSpan.MinValue, won.At - Moment).LastOrNull() is { } before
            && IsOfPrimary(facts, before));

    private static LogEvent? FindRestartOfPrimary(LogFacts facts, LogEvent won) =>
        FindReplaced(facts, won) is { } primary
        && facts.By(primary, won.At, facts.End).LastOf(OwnLines.IsStartOrStop) is { Kind: LogEventKind.Started } start
            ? start : null;

    private static DataWarning Warn(LogFacts facts, LogEvent won, string reason, string condition = "still took writes")
    {
        var name = facts.NameOf(won.Author);
        var isAway = CopyRequests.IsOldPrimaryAway(facts, won);
        var waiting = isAway ? null : CopyRequests.FindWaiting(facts, won.Author, won.At);
        var connection = isAway ? null : facts.Next(won.Author, LogEventKind.ReplicaConnected, won.At);
        var writes = connection switch
        {
            { } request when waiting is not null => $"only it has them. A node asked {name} for a copy at "
                + $"{facts.TimeOf(request.At)}, and no known line shows that it was sent. Run SAVE on the old primary "
                + "at once, and copy its files: it drops its keys when it gets a copy",
            { } copy when FindCopyOfPrimary(facts, won) is { } own && own.At >= copy.At =>
                $"only it had them. They were gone by the time {facts.AuthorOf(own)} had copied {name} at "
                + facts.TimeOf(own.At),
            { } copy =>
                $"only it had them. They are gone if it is the node that copied {name} at {facts.TimeOf(copy.At)}",
            null when FindRestartOfPrimary(facts, won) is { } start => "only it had them. It was restarted at "
                + $"{facts.TimeOf(start.At)}, and still has those that it had saved, until it rejoins. Run SAVE there "
                + "if it runs, and copy its files, before you repair a cut that lasts",
            null => "only it has them: in its files if it has saved, otherwise in memory while it runs. Copy its "
                + $"files before it runs again: it then drops its data. {RescueOfHung}",
        };
        return new DataWarning(won.At, $"Data may be lost: {name} took over at {facts.TimeOf(won.At)}, but {reason}. "
            + $"If that one {condition}, {writes}.") { HasRescue = connection is null || waiting is not null };
    }
}
