namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Warns before the obvious repair destroys data. A replica drops its keys when it connects to a primary that has come
/// back without them, and so does a primary that returns after an empty replica was promoted.
/// Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class LastCopies
{
    private const string Risk = "may have the only copy of a shard, or an older one than the files of the primary. A "
        + "replica drops its keys when it connects to a primary that came back without them.";

    // Which of the two has the newer data is not known, so the advice is one that destroys neither.
    private const string Rescue = "copy the data files of both. Then, if INFO keyspace shows keys on the replica, run "
        + "SAVE there and keep that file too, in another folder.";

    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(5);

    // A process opens its port a moment after its first line.
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(1);

    /// <summary>Returns the warnings for replicas whose primary is down, and that have not taken over.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var gone = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member);
        var running = facts.Authors.Except(gone).ToList();
        var waiting = running.FindAll(member => StaleReplicas.HasUnreplacedPrimary(facts, state, member));
        var alone = running.Where(member => IsStillRefused(facts, member))
            .Where(member => !LastEvidence.IsRefusedByRunning(facts, member)).Union(waiting)
            .Where(member => !ReplicaCauses.IsPrimary(facts, member)).Order().ToList();
        foreach (var warning in DescribeWithoutPrimary(facts, alone, state))
        {
            yield return warning;
        }

        var apart = running.Where(member => HasCutOffPrimary(facts, state, member) && HasStartedEmpty(facts, member))
            .Except(alone).ToList();
        if (apart.Count > 0)
        {
            yield return $"No known line shows that {facts.NamesOf(apart)} got keys after starting. Do not promote "
                + "such a replica: its primary may have the only copy of the shard, and would drop it when it is "
                + "reached again. Repair the network, and run SAVE on the primary.";
        }

        // Without the logs of the primaries, no incident has this advice.
        if (alone.Count > 0 && causes.TrueForAll(cause => cause.Period.Until is not null) && state.MayLackMembers
            && !facts.AllOutages.Any(outage => outage.IsOpen) && !MajorityLosses.IsRegained(facts))
        {
            yield return ShardRepairs.Repair;
        }

        var away = StaleReplicas.DescribeAway(facts, causes, state).ToList();
        foreach (var warning in away.Count > 0 ? away : StaleReplicas.DescribeLastCopies(facts, causes, state))
        {
            yield return warning;
        }

        if (facts.DataWarnings.Count > 0 && NewIdentities.FindWithKeys(facts).ToList() is [_, ..] keepers)
        {
            yield return $"{facts.NamesOf(keepers)} loaded keys under a new id, which can be the last copy of those "
                + "that a shard has lost. CLUSTER REPLICATE drops them: first run SAVE there, and copy that file.";
        }

        int[] empty = [.. NewIdentities.FindUnreplaced(facts).Except(gone)];
        int[] down =
        [
            .. from member in gone
               let followed = StaleReplicas.FindPrimary(facts, member, facts.End)
               where !ReplicaCauses.IsPrimary(facts, member) && (followed is not { } known || empty.Contains(known))
               where !state.Absent.Any(one => one.Member == member && StaleReplicas.HasSuccessor(facts, one))
               select member,
        ];
        if (empty.Length > 0 && down.Length > 0)
        {
            yield return $"If {facts.NamesOf(down)} was a replica of {facts.NamesOf(empty)}, its files may be the only "
                + "copy of the shard. Copy them, and stop the node with the new id before you start the replica: it "
                + "drops its keys when it connects there.";
        }

        int[] rejected =
        [
            .. causes.Where(cause => cause.Kind == FaultKind.ReplicationBroken && HasSeenRestart(facts, cause))
                .SelectMany(cause => cause.Affected).Intersect(running).Except(alone)
                .Where(member => !HasStartedEmpty(facts, member)),
        ];
        if (rejected.Length > 0)
        {
            yield return $"{facts.NamesOf(rejected)} {Risk} Before you repair the replication, {Rescue}";
        }
    }

    /// <summary>Returns one warning for all primaries that are silent, and that nobody could flag or replace.</summary>
    /// <remarks>No refusal shows their end. The start of such a primary emptied a shard in five runs.</remarks>
    public static IEnumerable<string> DescribeSilent(LogFacts facts, EndState state)
    {
        int[] primaries =
        [
            .. state.Absent.Where(one => one.Kind == Absence.Silent && !StaleReplicas.HasSuccessor(facts, one))
                .Select(one => one.Member).Where(member => ReplicaCauses.IsPrimary(facts, member)).Order(),
        ];
        if (primaries.Length > 0)
        {
            yield return $"{facts.NamesOf(primaries)} may have ended. A primary that is started without its keys "
                + "empties its replica, whose memory can have the only copy. Before you start one, copy the data files "
                + "of its shard. Then wake its replica if that hangs, run SAVE there, and keep that file too. "
                + ShardRepairs.OnlySnapshot;
        }
    }

    /// <summary>Returns whether no line shows that a node has got keys since its start.</summary>
    public static bool HasStartedEmpty(LogFacts facts, int member) =>
        FindOriginOfKeys(facts, member) is { Kind: LogEventKind.Started } start
        && RestartedPrimaries.HasLoadedNoKeys(facts, start);

    /// <summary>Returns whether a line shows that a node has got keys since its start.</summary>
    public static bool HasGotKeys(LogFacts facts, int member) =>
        FindOriginOfKeys(facts, member) is not null && !HasStartedEmpty(facts, member);

    /// <summary>Returns whether the author of a line has had no replication since its restart.</summary>
    public static bool IsBeforeFirstCopy(LogFacts facts, LogEvent line) => facts
        .By(line.Author, TimeSpan.MinValue, line.At).LastOf(found => found.Kind
            is LogEventKind.Started or LogEventKind.Synchronized or LogEventKind.Promoted or LogEventKind.PrimaryLost
            or LogEventKind.ReplicaConnected)
        is { Kind: LogEventKind.Started } start && facts.Restarts.Contains(start);

    private static IEnumerable<string> DescribeWithoutPrimary(LogFacts facts, List<int> alone, EndState state)
    {
        var moves = alone.Select(member => ShardChanges.FindUnfinished(facts, member, facts.End)).OfType<LogEvent>()
            .ToList();
        foreach (var move in moves)
        {
            yield return ShardChanges.DescribeWaiting(facts, move);
        }

        var refused = alone.Except(moves.Select(move => move.Author))
            .ToLookup(member => HasStartedEmpty(facts, member));
        if (refused.Contains(false))
        {
            yield return DescribeWaiting(facts, [.. refused[false]], state);
        }

        if (refused.Contains(true))
        {
            yield return $"No known line shows that {facts.NamesOf([.. refused[true]])} got keys after starting. Do "
                + "not promote such a replica: the files of its primary may be the only copy of the shard, and would "
                + "be replaced when that one returns. Copy them, and start the primary. If it only hangs, stop the "
                + "replica and wake the primary instead: its memory can have more. Force a failover only if both are "
                + "lost.";
        }
    }

    // While commands are refused, the steps of the incident tell when to start the primary.
    private static string DescribeWaiting(LogFacts facts, List<int> replicas, EndState state)
    {
        var doubt = replicas.TrueForAll(member => HasGotKeys(facts, member)) ? ""
            : " The logs do not rule out that it is empty: check INFO keyspace before you promote it. It can also have "
                + "the keys of a former shard: RANDOMKEY has to return one, whose CLUSTER KEYSLOT its primary owns.";
        var hasOtherSteps = state.MayLackMembers || NewerSnapshots.Describe(facts, state).Any()
            || FailedHandovers.FindLastingLags(facts).Any(lag => FailedHandovers.HasNewerSnapshot(facts, lag));
        var wait = hasOtherSteps ? "" : " Unless the files of the primary are the newer copy, start it only after a "
            + "failover. If it has ended and none comes within a minute, run CLUSTER FAILOVER FORCE on the replica "
            + "that got writes last. That can be one that is stopped or frozen; wake no older one before.";
        return $"{facts.NamesOf(replicas)} {Risk} Before you start the primary, {Rescue}{doubt}{wait}";
    }

    private static LogEvent? FindOriginOfKeys(LogFacts facts, int member) => facts.By(member).LastOf(found => found.Kind
        is LogEventKind.Started or LogEventKind.LoadedKeys or LogEventKind.Synchronized
        or LogEventKind.ReplicaConnected);

    private static bool HasCutOffPrimary(LogFacts facts, EndState state, int replica) =>
        StaleReplicas.FindPrimary(facts, replica, facts.End) is { } primary && state.Absent.Any(one =>
            one.Member == primary && one.Kind == Absence.Unreached && !StaleReplicas.HasSuccessor(facts, one));

    // Unlike the state at the end, this needs no address, which a log with only warnings lacks.
    private static bool IsStillRefused(LogFacts facts, int member)
    {
        var last = facts.By(member, facts.End - MaxPause, facts.End).LastOf(found => found.Kind
            is LogEventKind.PrimaryRefused or LogEventKind.Synchronized or LogEventKind.Promoted);
        return last is { Kind: LogEventKind.PrimaryRefused } refusal
            && !facts.Log.PrimaryReplies.Any(reply => reply.Author == member && reply.At > refusal.At)
            && !facts.Restarts.Any(start => start.Author != member && start.At > refusal.At - Starting);
    }

    // Its primary refused connections in between, and has answered again since.
    private static bool HasSeenRestart(LogFacts facts, LikelyCause cause) => cause.Members.Any(member =>
        facts.Next(member, LogEventKind.PrimaryRefused, cause.From - ProblemPeriod.Pause) is not null);
}
