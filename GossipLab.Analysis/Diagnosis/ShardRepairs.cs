namespace GossipLab.Analysis.Diagnosis;

/// <summary>Gives the steps that bring back a shard whose primary is down, without a loss of its keys.</summary>
internal static class ShardRepairs
{
    /// <summary>How to serve again without a majority of the primaries, as running text.</summary>
    public static readonly string Repair = AdviceSteps.AsSentences(
        AdviceSteps.Join($"{NoMajority} {Rescue}", Compare, BringBack, RestoreMajority));

    /// <summary>The condition that belongs to each advice to start a primary whose replica can have the keys.</summary>
    /// <remarks>Logs can lack a dead primary, or the lines that tell how it saves its data.</remarks>
    public const string OnlySnapshot = "A primary without appendonly in its configuration file has only its last "
        + "snapshot, if any: a kill saves none, nor does every shutdown. If its replica has newer keys, in memory or "
        + "in a file, start the primary only after a failover.";

    /// <summary>How to tell which copy of a shard is the newer one.</summary>
    /// <remarks>
    /// Keys expire or are deleted, so their number misled in 3 of 3 runs. A restart can raise or reset an offset.
    /// </remarks>
    public const string NewerCopy = "The newer copy is the one that got writes last, even if it has fewer keys. Of "
        + "several replicas, also stopped or frozen ones, only the newest may take over. The guide \"Watching a "
        + "running cluster\" tells how to find it, under \"Finding the newer copy\".";

    private const int MaxShards = 8;
    private const string NoMajority = "Without a majority of the primaries, no replica takes over.";

    private const string NoVerdict = "No replica takes over until a majority of the primaries flags its primary. Most "
        + "primaries in these logs seem to run: they may miss each other, or have been told to forget that node.";

    private const string Compare =
        $"If a primary has ended and has no append-only file, compare its snapshot with its replica. {NewerCopy}";

    // With Redis 8.8.0, a takeover in one shard cost the 139 keys that a primary of another had taken behind a cut.
    // Starting two primaries 30 s apart cost 48.
    private const string BringBack = "Before any takeover, bring back each primary that has all its keys, all at the "
        + "same time: repair a cut, wake one that hangs, start one whose files are the newer copy. As soon as there is "
        + "a majority, replicas that lack keys replace the primaries that are still missing. Check also "
        + "that CLUSTER NODES on the replica shows no \"fail?\" for a primary that runs. If it does, repair the "
        + "network first: a takeover behind a cut gives the shard two primaries, and the writes of one are lost.";

    private const string RestoreMajority = $"Then start the others. {OnlySnapshot}\nFor that failover, and for a "
        + "primary that is lost for good, run CLUSTER FAILOVER TAKEOVER on a replica on which INFO keyspace shows the "
        + "keys. Before the first takeover, stop each replica that is older than another of its shard: once there is "
        + "a majority, it can take over by itself.";

    // The keys can be only in the memory of a replica that runs, and of which no line tells.
    // SAVE on an empty one would overwrite a file that has them.
    private const string Rescue = "First copy the data files of the whole shard. Then run SAVE on its replicas that "
        + "run, and keep that file too: a primary that returns empty, or with an old snapshot, makes them drop the "
        + "rest. If SAVE fails, repair that first: a failover ends a node that cannot write its files.";

    private const string Restart = $"Then start what is down, first a primary that has its data. {OnlySnapshot}\n"
        + "Only for that failover, or if the data of the primary is lost for good, run CLUSTER FAILOVER FORCE on a "
        + "replica that has the newest keys, if there is one: it can lack the last writes, and the primary "
        + "then drops them. If most primaries are away, FORCE gets no votes, and only TAKEOVER works.";

    /// <summary>Returns the causes with these steps in the advice of those that keep slots from being served.</summary>
    public static List<LikelyCause> Advise(LogFacts facts, List<LikelyCause> causes, EndState state) =>
        WithRepair(facts, causes.ConvertAll(cause => WithStart(facts, cause, state)), state);

    // Without full coverage, the other nodes serve on, and report nothing.
    private static LikelyCause WithStart(LogFacts facts, LikelyCause cause, EndState state)
    {
        int[] unserved =
            [.. LostService.FindUnservedSlots(facts, state).SelectMany(one => one.Members).Intersect(cause.Members)];
        var start = $"{Rescue}{NameReplicas(facts, unserved)}\nThen start {facts.NamesOf(unserved)} again.";
        return cause switch
        {
            not { Kind: FaultKind.Shutdown, Period.Until: null } => cause,
            _ when unserved.Length > 0 => cause with { Advice = $"{start}\n{cause.Advice}" },
            { Members: [var member] } when IsOnlyPrevention() && WasReplaced(member)
                && facts.DataWarnings.TrueForAll(loss => loss.Extent == LossExtent.Writes) =>
                cause with { Advice = $"Unless it is meant to be gone, copy its files and start it.\n{cause.Advice}" },
            _ => cause,
        };

        bool IsOnlyPrevention() => cause.Advice == facts.Log.Program.Advice.GetValueOrDefault(FaultKind.Shutdown);

        // Until then, a start without its keys would empty its replica.
        bool WasReplaced(int primary) => !state.MayLackMembers
            && state.Absent.Any(one => one.Member == primary && StaleReplicas.HasSuccessor(facts, one));
    }

    // A takeover beside a primary that only hangs or is cut off loses its writes, so it is the last resort.
    private static List<LikelyCause> WithRepair(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var ends = causes.FindAll(cause => cause.Period.Until is null && Consistency.IsEnd(cause)
            && !WasSurvived(facts, cause, state) && !NeedsNoStart(facts, cause, state));
        if (ends.Count == 0 || !state.MayLackMembers)
        {
            return causes;
        }

        var unheard = ends.FindLast(cause =>
            cause.Outages.Any(outage => outage is { IsOpen: true, First.Kind: LogEventKind.Unheard }));
        var hasMajority = unheard is null
            || facts.Within(unheard.To, facts.End).Any(found => found.Kind == LogEventKind.Available);
        if (hasMajority && facts.Authors.Except(state.Absent.Select(one => one.Member))
            .Where(member => MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue))
            .All(member => LoneRefusals.FindLasting(facts, member) is not null))
        {
            return causes; // What only single nodes have lost does not come back with those that are down.
        }

        var withoutMajority = unheard is null || HasMajorityAgain(facts, unheard) ? null : unheard;
        var ofPrimary = ends.FindLast(cause => cause.Members.Any(IsUnreplacedPrimary));
        var isOfReplicas = withoutMajority?.Members.All(member => StaleReplicas.FindPrimary(facts, member, facts.End)
            is not null) == true;
        var blocking = (isOfReplicas ? ofPrimary : null) ?? withoutMajority ?? ofPrimary
            ?? ends.FindLast(cause => !cause.Members.All(HasPresentPrimary));
        if (blocking is null)
        {
            return causes;
        }

        int[] primaries = [.. ends.SelectMany(end => end.Members).Where(IsUnreplacedPrimary).Distinct().Order()];
        var (saving, starting) = Plan(facts, primaries, state, hasMajority: withoutMajority is null);
        if (facts.Survivors.Count > 0)
        {
            var first = $"First save the keys of a replica that is away, {DestructiveRepairs.AsRescueSays}.";
            saving = AdviceSteps.Join(first, saving);
        }

        var advice = blocking switch
        {
            // What has ended the process would also end the next one.
            { Kind: FaultKind.StoppedProcess } when blocking.Members.Any(HasEndedWithError) =>
                AdviceSteps.Join(saving, blocking.Advice, starting),
            { Kind: FaultKind.StoppedProcess or FaultKind.Shutdown } =>
                AdviceSteps.Join(saving, starting, blocking.Advice),
            _ => AdviceSteps.Join(blocking.Advice, saving, starting),
        };
        var advised = blocking with { Advice = advice };
        return causes.ConvertAll(cause => ReferenceEquals(cause, blocking) ? advised : cause);

        bool HasEndedWithError(int member) =>
            facts.By(member).LastOrDefault() is { IsLoadFailure: true } or { Kind: LogEventKind.WriteFailed };

        bool HasPresentPrimary(int member) => StaleReplicas.FindPrimary(facts, member, facts.End) is { } primary
            && facts.Log.Members[primary].HasLog && state.Absent.All(one => one.Member != primary);

        bool IsUnreplacedPrimary(int member) => ReplicaCauses.IsPrimary(facts, member)
            && state.Absent.Any(one => one.Member == member && one.Kind == Absence.Down
                && !StaleReplicas.HasSuccessor(facts, one));
    }

    // The rules for cases that the logs leave open are needed only if there is such a case.
    private static (string Saving, string Starting) Plan(
        LogFacts facts, int[] primaries, EndState state, bool hasMajority)
    {
        var ahead = FindReplicasAhead(facts, primaries, state);
        var promotion = AdvisePromotion(facts, ahead, hasMajority ? "FORCE" : "TAKEOVER");
        var snapshots = Succession.Find(facts, state).Select(one => one.AdviseOnSnapshot(facts)).OfType<string>();
        var rescue = Rescue + NameReplicas(facts, primaries);
        var reason = DoMostPrimariesRun(facts, state) ? NoVerdict : NoMajority;
        var first = hasMajority
            ? AdviceSteps.Join(rescue, Compare) : AdviceSteps.Join($"{reason} {rescue}", Compare, BringBack);
        var saving = AdviceSteps.Join([first, promotion, .. snapshots]);
        var isSettled = ahead.Count > 0 && state.Absent.All(one => ahead.ContainsKey(one.Member))
            && facts.Authors.Where(one => ReplicaCauses.FindLastingLoss(facts, one) is not null)
                .All(one => ahead.ContainsKey(ShardMembers.FindPrimaryAtEnd(facts, one) ?? -1));
        var starting = (isSettled, hasMajority) switch
        {
            (true, _) => $"Then start {facts.NamesOf(primaries)} again. If a primary only hangs, wake it in place of a "
                + "failover. If its replica has no keys, or the older ones, start it without one.",
            (false, true) => Restart,
            (false, false) => RestoreMajority,
        };
        return (saving, starting);
    }

    private static bool DoMostPrimariesRun(LogFacts facts, EndState state) =>
        2 * StaleReplicas.CountMissingPrimaries(facts, state)
        < facts.Authors.Count(member => ReplicaCauses.IsPrimary(facts, member));

    // A replica that had 969 keys was left with the 301 of the snapshot of its primary (Valkey 9.1.0).
    // Of several replicas, no line tells which has the most.
    private static Dictionary<int, int> FindReplicasAhead(LogFacts facts, int[] primaries, EndState state) => (
        from primary in primaries
        where HasOnlySnapshot(facts, primary)
        where facts.Authors.Count(one => ShardMembers.FindPrimaryAtEnd(facts, one) == primary) == 1
        from replica in facts.Authors.Except(state.Absent.Select(one => one.Member))
            .Where(one => HasFollowedToEnd(facts, one, primary))
        select (primary, replica)).ToDictionary();

    private static string AdvisePromotion(LogFacts facts, Dictionary<int, int> replicaByPrimary, string command)
    {
        if (replicaByPrimary.Count == 0)
        {
            return "";
        }

        var ended = facts.NamesOf([.. replicaByPrimary.Keys.Order()]);
        var replicas = facts.NamesOf([.. replicaByPrimary.Values.Order()]);
        return $"Do not start {ended} yet, unless the snapshot is the newer copy: no known line shows a final save or "
            + "an append-only file, so the last writes can be missing on disk. If the process has ended, and the newer "
            + $"copy is on {replicas}, run CLUSTER FAILOVER {command} there, unless a failover has come by itself.";
    }

    /// <summary>Returns whether a primary has neither a final save nor an append-only file.</summary>
    /// <remarks>Only the lines of its start or its shutdown rule out such a file.</remarks>
    public static bool HasOnlySnapshot(LogFacts facts, int primary)
    {
        var hasSavedNothing = facts.By(primary).LastOf(OwnLines.IsStartOrStop) switch
        {
            { Kind: LogEventKind.Started } => true,
            { Kind: LogEventKind.Stopped, IsInferred: false } stop => !facts.Log.IsFiltered
                && !facts.Log.Side.Of(LogEventKind.Saved).Any(save => save.Author == primary && save.At >= stop.At),
            _ => false,
        };
        return hasSavedNothing
            && !IgnoredFiles.AppendFileSigns.SelectMany(facts.Log.Side.Of).Any(line => line.Author == primary);
    }

    // Its connection lasted until after the last line of the primary, and so after the last snapshot of that one.
    private static bool HasFollowedToEnd(LogFacts facts, int replica, int primary)
    {
        var last = facts.By(replica)
            .LastOf(found => DataLosses.IsChangeOfData(found) || found.Kind == LogEventKind.PrimaryLost);
        return last is { Kind: LogEventKind.PrimaryLost } loss
            && ShardMembers.FindPrimaryAtEnd(facts, replica) == primary
            && !ReplicationPeers.IsDropped(facts.Log, loss) && LastCopies.HasGotKeys(facts, replica)
            && facts.Log.Members[primary].Last <= loss.At + ReplicationPeers.Closing;
    }

    // Returns a space and a sentence, or nothing if no log names one of these primaries.
    private static string NameReplicas(LogFacts facts, int[] primaries)
    {
        var shards = (
            from primary in primaries.Distinct().Order()
            let replicas = facts.Authors.Where(one => ShardMembers.FindPrimaryAtEnd(facts, one) == primary).ToList()
            where replicas.Count > 0
            select (replicas.Count, Text: $"{facts.NamesOf(replicas)} followed {facts.NameOf(primary)}")).ToList();
        var texts = shards.ConvertAll(shard => shard.Text);
        var hasLists = shards.Exists(shard => shard.Count > 1);
        var all = hasLists && shards.Count <= MaxShards ? string.Join("; ", texts) : LogFacts.List(texts);
        return shards.Count == 0 ? "" : $" In their last lines, {all}.";
    }

    // The cluster has served with these members flagged, so their start does not end another outage.
    private static bool WasSurvived(LogFacts facts, LikelyCause end, EndState state)
    {
        var verdicts = end.Outages.Where(outage => outage.IsOpen).ToList();
        var refusal = facts.Authors.Except(state.Absent.Select(one => one.Member))
            .Where(member => MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue))
            .Min(member => facts.By(member).LastOf(MajorityLosses.IsRefusal)?.At);
        return verdicts.Count > 0 && verdicts.TrueForAll(outage => outage.First.Kind != LogEventKind.Unheard
            && (refusal - outage.To > Recoveries.Spreading || HeldFlags.HaveSlotsMoved(facts, outage)));
    }

    // A primary that was replaced has no slots, and a node under a new id already runs.
    private static bool NeedsNoStart(LogFacts facts, LikelyCause end, EndState state) =>
        state.Absent.Where(one => end.Members.Contains(one.Member)).ToList() is [_, ..] absent
        && absent.TrueForAll(one =>
            one.Kind is Absence.NotRejoined or Absence.Replaced || StaleReplicas.HasSuccessor(facts, one));

    // Only a majority reaches a verdict.
    private static bool HasMajorityAgain(LogFacts facts, LikelyCause loss) => facts.Within(loss.From, facts.End)
        .SkipWhile(found => found is not ({ Kind: LogEventKind.Promoted, IsForced: true }
            or { Kind: LogEventKind.Available }))
        .LastOf(found => found.Kind is LogEventKind.DeclaredFailed or LogEventKind.LostMajority)
        is { Kind: LogEventKind.DeclaredFailed };
}
