namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds replicas that copied an empty primary, or took over without its data.</summary>
internal static class DataLosses
{
    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxReconnect = TimeSpan.FromSeconds(20);

    /// <summary>Returns the times at which nodes loaded no keys, where lines suggest a loss.</summary>
    /// <remarks>Those of one crash loop count once. Of many, each node has its latest.</remarks>
    public static IEnumerable<LogEvent> Find(LogFacts facts) => facts.Log.Program.ReportsProbes ? [] :
        from member in facts.Authors
        from run in LogFacts.Split(FindCopies(facts, member), ProblemPeriod.Pause).TakeLast(MaxTold)
        from load in run.Where(load => HasReason(facts, load) && !ClusterCreation.IsAt(facts, load.At)).Take(1)
        select load;

    /// <summary>Returns the warnings about lost data; empty if no lines suggest a loss.</summary>
    public static List<DataWarning> Describe(LogFacts facts)
    {
        var warnings = new List<DataWarning>();
        var loads = Find(facts).ToList();
        if (loads.Count > 0)
        {
            var what = "dropped all keys and copied a primary that had none, so neither has them in memory."
                + $"{NamePrimaries(facts, loads)} Check INFO keyspace, and keep backups from being overwritten.";
            warnings.Add(WarnOfEmptyShard(facts, loads, what));
        }

        var turns = facts.Authors.SelectMany(member => FindAfterRestarts(facts, member).TakeLast(1))
            .Where(turn => !loads.Exists(load => load.Author == turn.Author && turn.At - load.At < ProblemPeriod.Pause))
            .ToList();
        warnings.AddRange(turns.GroupBy(turn => turn.Kind).Select(same => DescribeAfterRestarts(facts, [.. same])));
        warnings.AddRange(RestartedPrimaries.Describe(facts, [.. loads, .. turns]));
        warnings.AddRange(WipedShards.Describe(facts));
        warnings.AddRange(AbandonedShards.Describe(facts));
        warnings.AddRange(TakenAddress.DescribeLoss(facts));
        if (facts.Survivors.Count > 0)
        {
            warnings.Add(SurvivingReplicas.Describe(facts, facts.Survivors));
        }

        // Of two warnings about one takeover, that with the fate of the old primary tells more.
        var replaced = ReplacedPrimaries.Describe(facts).ToList();
        warnings.AddRange(StaleReplicas.Describe(facts).ExceptBy(replaced.Select(one => one.At), one => one.At));
        warnings.AddRange(replaced);
        warnings.AddRange(TakeoverSplits.DescribeLoss(facts));
        List<DataWarning> ofServers =
        [
            .. EmptyServers.DescribeLoss(facts).Select(AsTotal), .. LoneLeaders.DescribeLoss(facts),
            .. LoneLeaders.DescribeOwnWrites(facts), .. StaleRecoveries.Describe(facts),
            .. LoneLeaders.DescribeMixedData(facts),
        ];
        var inferred = NewClusters.DescribeLoss(facts).Select(AsTotal).Concat(EmptyServers.DescribeStaleLeader(facts))
            .Concat(DroppedEntries.DescribeLoss(facts)).Concat(EmptyServers.DescribeEmptyVoter(facts));
        foreach (var warning in inferred)
        {
            // One loss leaves several signs, but it must not hide a loss at another time.
            if (!ofServers.Exists(told => (told.At - warning.At).Duration() <= ProblemPeriod.Pause))
            {
                ofServers.Add(warning);
            }
        }

        warnings.AddRange(ofServers.Select(warning => DroppedEntries.WithRescue(facts, warning)));
        warnings.AddRange(UnassignedSlots.DescribeLoss(facts));
        warnings.AddRange(EmptiedSlots.DescribeLoss(facts));
        warnings.AddRange(DescribeLateCopies(facts, warnings));
        warnings.AddRange(DescribeTruncated(facts).TakeLast(MaxTold));
        return warnings;

        static DataWarning AsTotal(DataWarning warning) => warning with { Extent = LossExtent.PerhapsAll };
    }

    /// <summary>Returns the warnings about some writes that cannot be saved, apart from the latest warning.</summary>
    public static List<string> DescribeEarlier(LogFacts facts) =>
    [
        .. facts.DataWarnings.OrderBy(warning => warning.At).SkipLast(1)
            .Where(warning => warning is { HasRescue: false, Extent: LossExtent.Writes })
            .Select(warning => warning.Text),
    ];

    /// <summary>Returns notes on losses that the logs neither show nor rule out; empty if there are none.</summary>
    public static List<string> DescribeUnsure(LogFacts facts) => !facts.Log.Program.HasReplicas ? [] :
        [.. DescribeCopies(facts), .. PlainFailovers.Describe(facts), .. UnseenPromotions.DescribeWithoutLog(facts)];

    /// <summary>Returns a note if the last copy of a replica had no keys, for logs that show no cluster.</summary>
    public static IEnumerable<string> DescribeEmptyCopies(LogFacts facts)
    {
        List<LogEvent> loads =
        [
            .. facts.Authors.Select(member => facts.By(member)
                    .LastOf(found => found.Kind is LogEventKind.LoadedKeys or LogEventKind.LoadedNothing))
                .OfType<LogEvent>().Where(load => load.Kind == LogEventKind.LoadedNothing && IsCopy(facts, load)),
        ];
        if (loads.Count > 0)
        {
            yield return $"{ListWithTimes(facts, loads)} copied a primary that had no keys. That is harmless only in a "
                + "new or empty shard. Otherwise its keys are lost: check INFO keyspace.";
        }
    }

    /// <summary>Returns why logs with such a note are not healthy; null if they have none.</summary>
    public static string? FindDoubt(LogFacts facts) => DescribeUnsure(facts).Count == 0 ? null
        : "Nobody was declared failed, but these logs do not rule out a loss of data: see the note.";

    /// <summary>Returns the sentence for the headline if there is a warning about lost data; otherwise null.</summary>
    public static string? Summarize(LogFacts facts)
    {
        if (facts.DataWarnings.Count == 0)
        {
            return null;
        }

        // One loss leaves several signs within seconds.
        var told = facts.DataWarnings.SelectMany(warning => warning.Times).ToList();
        var copies = FindCopiesOfUnseen(facts).Select(load => load.At)
            .Where(copy => !told.Exists(at => at <= copy && copy - at <= ProblemPeriod.Pause));
        var signs = told.Concat(copies).Order().ToList();
        var firsts = signs.Where((at, place) => place == 0 || at - signs[place - 1] > MaxReconnect).ToList();
        var times = firsts.Count is 1 or > MaxTold
            ? facts.Between(signs[0], signs[^1]) : $"at about {LogFacts.List(firsts.ConvertAll(facts.TimeOf))}";
        var takeovers = PlainFailovers.Find(facts).ConvertAll(won => won.At)
            .FindAll(at => !signs.Exists(sign => (sign - at).Duration() <= MaxReconnect));
        var failovers = takeovers.Count switch
        {
            0 => null,
            1 => $"the failover at {facts.TimeOf(takeovers[0])}",
            <= MaxTold => $"the failovers at {LogFacts.List([.. takeovers.Select(facts.TimeOf).Distinct()])}",
            _ => $"{takeovers.Count} failovers {facts.Between(takeovers[0], takeovers[^1])}",
        };
        var unknown = failovers is null ? "" : $" No known line tells whether {failovers} lost any.";
        var reload = facts.DataWarnings.Exists(one => one is { Extent: LossExtent.Shard, IsReloaded: false })
            ? "" : " Keys were loaded later: restored ones, or only newer ones.";
        var extent = facts.DataWarnings.Max(warning => warning.Extent) switch
        {
            LossExtent.Shard => $"One or more shards lost all their keys, if they had any.{reload}",
            LossExtent.PerhapsAll when facts.Log.Program.ReportsProbes => "That can be all keys.",
            LossExtent.PerhapsAll => "That can be all keys of a shard.",
            _ => "It can be from before that time.",
        };
        var canBeSaved = facts.DataWarnings.Exists(warning => warning.HasRescue)
            || IgnoredFiles.FindStarts(facts).Any();
        var rescue = !canBeSaved ? ""
            : $" Some may not be gone yet: save it before any repair, {DestructiveRepairs.AsRescueSays}.";
        return $"Data may have been lost {times}. {extent}{rescue}{unknown}";
    }

    /// <summary>Returns whether a warning is about a time. One about another time can be about another shard.</summary>
    public static bool IsWarnedOf(LogFacts facts, TimeSpan at) => IsNear(facts.DataWarnings, at);

    /// <summary>Returns whether such a warning says how to save keys.</summary>
    public static bool HasRescue(LogFacts facts, TimeSpan at) =>
        IsNear(facts.DataWarnings.FindAll(warning => warning.HasRescue), at);

    // A node that becomes a replica gets its keys from another.
    private static IEnumerable<DataWarning> DescribeTruncated(LogFacts facts) =>
        from line in facts.Log.Side.Of(LogEventKind.AppendFileTruncated)
        let next = facts.By(line.Author, line.At, facts.End).FirstOf(found => found.Kind
            is LogEventKind.Available or LogEventKind.Following or LogEventKind.Started || found.IsLoadFailure)
        where next is { Kind: LogEventKind.Available }
        select new DataWarning(line.At, $"Data may be lost: {facts.NameOf(line.Author)} found the end of its "
            + $"append-only file missing at {facts.TimeOf(line.At)}, and went on as primary. That can be one write or "
            + "many: check INFO keyspace.");

    // The copies of an empty primary for which no line shows that the shard had keys.
    private static IEnumerable<LogEvent> FindUnsureCopies(LogFacts facts, List<DataWarning> told) => facts.Authors
        .Except(Find(facts).Select(load => load.Author))
        .Select(member => FindCopies(facts, member).FirstOrNull() ?? FindCopyOfFormerMember(facts, member, told))
        .OfType<LogEvent>()
        .Where(load => !facts.Log.Members[load.Author].IsRenamed || !ClusterCreation.IsAt(facts, load.At));

    // An excerpt can lack the start of the primary. Other logs still show that the cluster is not new.
    private static bool IsLate(LogFacts facts, LogEvent load)
    {
        return !HaveSourcesRunOn(facts, load)
            && facts.Within(TimeSpan.MinValue, load.At).Any(found => found.Author != load.Author && ShowsAge(found));

        bool ShowsAge(LogEvent found) => found.IsFailure
            || (found.Kind is LogEventKind.Available or LogEventKind.Synchronized && load.At - found.At > MaxReconnect);
    }

    private static List<DataWarning> DescribeLateCopies(LogFacts facts, List<DataWarning> told)
    {
        var loads = FindUnsureCopies(facts, told).Where(load => IsLate(facts, load) && !IsNear(told, load.At)).ToList();
        var text = $"Data may be lost: {ListWithTimes(facts, loads)} copied a primary that had no keys, in a cluster "
            + "that was not new. The logs do not tell whether that shard had keys before. Check INFO keyspace, and "
            + "keep backups from being overwritten.";
        return loads.Count == 0 ? [] : [new DataWarning(loads, text)];
    }

    private static bool IsNear(List<DataWarning> warnings, TimeSpan at) =>
        warnings.Exists(warning => warning.ExplainsTakeovers && (warning.At - at).Duration() <= MaxReconnect);

    private static IEnumerable<string> DescribeCopies(LogFacts facts)
    {
        var unsure = FindUnsureCopies(facts, facts.DataWarnings).Where(load => !IsLate(facts, load)).ToList();
        if (unsure.Count > 0)
        {
            var names = facts.NamesOf(unsure.ConvertAll(load => load.Author));
            var when = facts.Between(unsure.Min(load => load.At), unsure.Max(load => load.At));
            var last = unsure.MaxBy(load => load.At);
            var latest = unsure.Exists(load => last.At - load.At > 3 * Moment)
                ? $" The last was {facts.NameOf(last.Author)}." : "";
            yield return $"{names} copied a primary that had no keys {when}. That is harmless only in a new or empty "
                + $"shard.{latest} The logs do not tell whether this one had keys before. If it had, they are lost: "
                + "check INFO keyspace in all shards.";
        }

        foreach (var load in FindCopiesOfUnseen(facts).TakeLast(MaxTold))
        {
            yield return $"{facts.NameOf(load.Author)} was replaced as primary, and dropped its keys for a new copy at "
                + $"{facts.TimeOf(load.At)}. Writes that had not reached its successor are lost. The log of that one "
                + "can tell whether there were any.";
        }

        var copies = facts.Authors.SelectMany(member => FindUnexplainedCopies(facts, member).TakeLast(1));
        foreach (var (loss, load) in copies.Take(MaxTold))
        {
            yield return $"{facts.NameOf(loss.Author)} lost its primary at {facts.TimeOf(loss.At)}, and replaced all "
                + $"its keys with a new copy at {facts.TimeOf(load.At)}. If that primary had restarted without its "
                + "latest data, both have lost it. Check INFO keyspace, and add the log of the primary.";
        }
    }

    /// <summary>Returns the copies with which former primaries follow a successor whose log is missing.</summary>
    /// <remarks>One that has nothing but what its successor has can usually continue without a copy.</remarks>
    public static IEnumerable<LogEvent> FindCopiesOfUnseen(LogFacts facts) =>
        from member in facts.Authors
        from turn in facts.By(member)
        where turn.Kind == LogEventKind.Mentioned && StaleReplicas.IsOfPrimary(facts, turn)
        where !PlainFailovers.HasEndedInSync(facts, turn)
        where facts.Next(member, LogEventKind.Following, turn.At)?.At <= turn.At + StoppedProcesses.Ending
        from load in facts.By(member, turn.At, facts.End).Where(IsChangeOfData).Take(1)
        where load.Kind == LogEventKind.LoadedKeys && FindSources(facts, load).All(source =>
            source.Author != turn.Subject && facts.By(source.Author).Any(one => one.Kind == LogEventKind.Identified))
        where facts.Next(member, LogEventKind.ReplicationResumed, turn.At)?.At <= load.At
        select load;

    /// <summary>Returns whether a loss comes soon after a start, and no crash in between accounts for it.</summary>
    public static bool MayFollowFrom(LogFacts facts, LogEvent start, TimeSpan soon) => facts.DataWarnings.Exists(loss =>
        loss.At >= start.At && loss.At <= start.At + soon
        && !facts.Restarts.Where(facts.Starts.IsAfterCrash).Any(other => other.At > start.At && other.At <= loss.At));

    /// <summary>Tells of the last snapshot that the servers were asked to restore.</summary>
    public static IEnumerable<string> DescribeRollback(LogFacts facts) =>
        from restore in facts.Log.Side.Of(LogEventKind.SnapshotRestored).TakeLast(1)
        select $"{facts.NameOf(restore.Author)} restored a snapshot on request at {facts.TimeOf(restore.At)}. What was "
            + "written between that snapshot and then is gone.";

    /// <summary>Returns a warning about starts or copies without keys, with what their authors did.</summary>
    public static DataWarning WarnOfEmptyShard(LogFacts facts, List<LogEvent> lines, string what)
    {
        var claim = IsFinal(facts, lines) ? "Data is lost, unless the shard was empty before" : "Data may be lost";
        var extent = lines.Exists(line => IsFinal(facts, [line])) ? LossExtent.Shard : LossExtent.PerhapsAll;
        return new DataWarning(lines, $"{claim}: {ListWithTimes(facts, lines)} {what}{DescribeRestore(facts, lines)}")
        {
            Extent = extent,
            IsReloaded = lines.TrueForAll(line => FindReload(facts, line) is not null),
        };
    }

    /// <summary>Returns whether no replica or file seems to have kept what some starts or copies lack.</summary>
    public static bool IsFinal(LogFacts facts, List<LogEvent> lines) => !NewIdentities.FindWithKeys(facts).Any()
        && !facts.Survivors.Select(shard => shard.Start).Concat(IgnoredFiles.FindStarts(facts))
            .Any(start => lines.Contains(start) || lines.SelectMany(line => FindSources(facts, line))
                .Any(served => served.Author == start.Author && served.At >= start.At));

    /// <summary>Returns the authors of some lines with their times, as a list in a sentence.</summary>
    public static string ListWithTimes(LogFacts facts, List<LogEvent> lines) =>
        LogFacts.List(lines.ConvertAll(line => $"{facts.NameOf(line.Author)} at {facts.TimeOf(line.At)}"));

    private static LogEvent? FindReload(LogFacts facts, LogEvent loss) => facts.By(loss.Author, loss.At, facts.End)
        .LastOf(found => found.Kind is LogEventKind.LoadedKeys or LogEventKind.LoadedNothing)
        is { Kind: LogEventKind.LoadedKeys } load ? load : null;

    // No line tells which keys were loaded.
    private static string DescribeRestore(LogFacts facts, List<LogEvent> losses)
    {
        var loads = losses.Select(loss => FindReload(facts, loss)).OfType<LogEvent>().Distinct().ToList();
        return loads.Count == 0 ? " The guide \"Watching a running cluster\" tells how to restore a shard from a file."
            : $" Later, {ListWithTimes(facts, loads)} loaded keys again: restored ones, or only those written since.";
    }

    // A primary that has run on lets its replica continue after a short break. One that has taken a write since its
    // restart sends a copy with keys.
    private static IEnumerable<(LogEvent Loss, LogEvent Load)> FindUnexplainedCopies(LogFacts facts, int member) =>
        from loss in facts.By(member)
        where loss.Kind == LogEventKind.PrimaryLost && !ReplicationPeers.IsDropped(facts.Log, loss)
        let next = facts.By(member, loss.At, loss.At + MaxReconnect)
            .FirstOf(found => IsChangeOfData(found) || found.Kind == LogEventKind.Promoted)
        where next?.Kind == LogEventKind.LoadedKeys
        where !ShardChanges.IsOfMove(facts, loss)
        let load = next.GetValueOrDefault()
        where !FindSources(facts, load).Any() && !facts.By(member, loss.At - Moment, load.At)
            .Any(found => found.IsFailure || found.Kind == LogEventKind.Mentioned)
        select (loss, load);

    // A replica that restarts has only what it had saved, until it has copied a primary that ran on.
    private static IEnumerable<LogEvent> FindAfterRestarts(LogFacts facts, int member)
    {
        var isRestarted = false;
        var isReplica = false;
        foreach (var found in facts.Log.Program.ReportsProbes ? [] : facts.By(member))
        {
            switch (found.Kind)
            {
                case LogEventKind.Started or LogEventKind.Synchronized:
                    isRestarted = false;
                    isReplica = false;
                    break;
                case LogEventKind.Resumed:
                    isRestarted = true;
                    break;
                case LogEventKind.Following:
                    isReplica = isRestarted;
                    break;
                case LogEventKind.Promoted when isReplica:
                case LogEventKind.LoadedNothing when isReplica && IsFromEmptyRestart(facts, found):
                    isRestarted = false;
                    isReplica = false;
                    yield return found;
                    break;
            }
        }
    }

    private static bool IsFromEmptyRestart(LogFacts facts, LogEvent load) =>
        FindSources(facts, load).ToList() is [_, ..] sources && sources.TrueForAll(served =>
            facts.By(served.Author, TimeSpan.MinValue, served.At).LastOf(IsChangeOfData) is { } start
            && (facts.Restarts.Contains(start) || WasAwaited(facts, start, load)));

    // A log that begins with a start under a new id shows no restart. But the replica already followed that address.
    private static bool WasAwaited(LogFacts facts, LogEvent start, LogEvent load) => start.Kind == LogEventKind.Started
        && StaleReplicas.FindPrimary(facts, load.Author, load.At) == start.Author
        && facts.By(load.Author, start.At - MaxReconnect, start.At)
            .LastOf(found => found.Kind is LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable
                || IsChangeOfData(found)) is { Kind: LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable };

    private static DataWarning DescribeAfterRestarts(LogFacts facts, List<LogEvent> turns)
    {
        if (turns[0].Kind != LogEventKind.Promoted)
        {
            return WarnOfEmptyShard(facts, turns, "copied a primary that had no keys, after both had restarted. Check "
                + "INFO keyspace, and keep backups from being overwritten.");
        }

        var isOverwritten = turns.TrueForAll(won => CopyRequests.FindServed(facts, won.Author, won.At) is not null)
            && !facts.AllOutages.Any(outage => outage.IsOpen && outage.From <= turns[^1].At + 2 * MaxReconnect);
        var rescue = isOverwritten ? ""
            : $" If the old primary is still down, copy its files before you start it. {StaleReplicas.RescueOfHung}.";
        if (!isOverwritten && turns.TrueForAll(won => LastCopies.HasStartedEmpty(facts, won.Author)))
        {
            return new DataWarning(turns, $"Data may be lost: {ListWithTimes(facts, turns)} took over after a restart "
                + "without keys, and had not copied the primary since. So only the old primary, or a further replica "
                + "that is away, can have the keys of that shard. Each drops them when it returns: copy the files of "
                + $"such a replica too.{rescue} Restore the shard from those files.")
            {
                Extent = LossExtent.PerhapsAll,
                HasRescue = true,
            };
        }

        return new DataWarning(turns, $"Data may be lost: {ListWithTimes(facts, turns)} took over after a restart, "
            + "without having copied the primary since. Such a replica has only what was on its disk. Check "
            + $"INFO keyspace and recent keys.{rescue}") { HasRescue = !isOverwritten };
    }

    /// <summary>Returns whether the author of a line may have other keys from then on.</summary>
    public static bool IsChangeOfData(LogEvent found) =>
        found.Kind is LogEventKind.Started or LogEventKind.LoadedKeys or LogEventKind.Synchronized;

    // Only a node that has started under a new id is known to belong to a shard that may be new.
    private static LogEvent? FindCopyOfFormerMember(LogFacts facts, int member, List<DataWarning> told)
    {
        if (facts.By(member).LastOf(found => found.Kind == LogEventKind.LoadedNothing) is not { } load
            || !IsCopy(facts, load) || IsOfNewCluster(facts, load) || IsFromSuccessor(facts, load))
        {
            return null;
        }

        var isNew = facts.By(member, TimeSpan.MinValue, load.At)
            .LastOf(found => found.Kind is LogEventKind.Identified or LogEventKind.Resumed)
            is { Kind: LogEventKind.Identified };
        var isTold = IsNear(told, load.At);
        var isPlanned = facts.Restarts.LastOf(start => start.Author == member && start.At <= load.At) is { } restart
            && facts.Starts.ShutdownBefore(restart) is not null;
        var isLater = !isNew && !isTold && !isPlanned && ClusterCreation.FollowsFault(facts, load.At)
            && !HaveSourcesRunOn(facts, load);
        return isLater || facts.By(member).First() == load ? load : null;
    }

    // A process that starts writes the same line about its own files, and connects only afterward.
    private static bool IsCopy(LogFacts facts, LogEvent load) => facts.By(load.Author, load.At, load.At + Moment)
        .SkipWhile(found => found != load)
        .FirstOf(found => found.Kind == LogEventKind.Following || IsChangeOfData(found))
        is { Kind: LogEventKind.Synchronized };

    // A primary that is known to have run on has not lost its keys by a start.
    private static bool HaveSourcesRunOn(LogFacts facts, LogEvent load) =>
        FindSources(facts, load).ToList() is [_, ..] sources && sources.TrueForAll(served => facts
            .By(served.Author, TimeSpan.MinValue, served.At)
            .LastOf(found => found.Kind is LogEventKind.Resumed or LogEventKind.Identified or LogEventKind.Synchronized)
            is { Kind: not LogEventKind.Resumed });

    // A former primary copies all data when it returns after a failover. That alone suggests no loss.
    private static bool HasReason(LogFacts facts, LogEvent load)
    {
        var before = facts.By(load.Author, TimeSpan.MinValue, load.At).ToList();
        var wasPrimary = before.Exists(one => one.Kind is LogEventKind.ReplicaConnected or LogEventKind.ReplicaLost);
        var followsReturn = facts.Within(ConnectedAt(facts, load) - Moment, load.At + Moment)
            .Any(found => found.Kind == LogEventKind.Joined && found.Author != load.Author);
        return !(wasPrimary || followsReturn)
            || FindSources(facts, load).Any(served => HasStartedEmpty(facts, served))
            || IsFromEmptyRestart(facts, load)
            || before.Exists(found => found.Kind is LogEventKind.LoadedKeys or LogEventKind.PrimaryLost
                or LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable);
    }

    // The lines with which primaries accepted a replica while this one was connected.
    private static IEnumerable<LogEvent> FindSources(LogFacts facts, LogEvent load) => facts
        .Within(ConnectedAt(facts, load) - Moment, load.At).Where(found => found.Kind == LogEventKind.ReplicaConnected);

    // Another replica synchronizes for the first time, and no node returns from a restart.
    private static bool IsOfNewCluster(LogFacts facts, LogEvent load)
    {
        var near = facts.Within(load.At - MaxReconnect, load.At + Moment);
        return ClusterCreation.IsAt(facts, load.At) || (near.Any(found => found.Kind == LogEventKind.ReplicationBegun)
            && !ClusterCreation.FollowsFault(facts, load.At));
    }

    // A replica that has won an election has the keys of its shard until it restarts. So the shard had none.
    private static bool IsFromSuccessor(LogFacts facts, LogEvent load)
    {
        var sources = FindSources(facts, load).ToList();
        return sources.Count > 0 && sources.TrueForAll(served => HasBeenElected(facts, served));
    }

    // A forced failover also promotes a replica that has just started without data.
    private static bool HasBeenElected(LogFacts facts, LogEvent served)
    {
        var run = facts.By(served.Author, TimeSpan.MinValue, served.At).LatestFirst()
            .TakeWhile(found => found.Kind is not (LogEventKind.Started or LogEventKind.Reset)).ToList();
        var hasStart = facts.By(served.Author, TimeSpan.MinValue, served.At).Count() > run.Count;
        return run.Exists(found => found.Kind == LogEventKind.Promoted)
            && (run.Exists(found => found.Kind == LogEventKind.Synchronized)
                || (!hasStart && !run.Exists(found => found.IsForced)));
    }

    // The line does not name the primary. So names are given only if there are as many candidates as losses.
    private static string NamePrimaries(LogFacts facts, List<LogEvent> loads)
    {
        var candidates = loads.ConvertAll(load => FindSources(facts, load)
            .Where(found => HasStartedEmpty(facts, found)).Select(found => found.Author).ToList());
        int[] primaries = [.. candidates.SelectMany(own => own).Distinct().Order()];
        return primaries.Length == loads.Count && candidates.TrueForAll(own => own.Count > 0)
            ? $" That points to {facts.NamesOf(primaries)}, which had just started." : "";
    }

    private static TimeSpan ConnectedAt(LogFacts facts, LogEvent load) => facts
        .By(load.Author, load.At - MaxReconnect, load.At)
        .LastOf(found => found.Kind == LogEventKind.Following)?.At ?? load.At;

    private static bool HasStartedEmpty(LogFacts facts, LogEvent served) => facts
        .By(served.Author, served.At - MaxReconnect, served.At).LastOf(IsChangeOfData)?.Kind == LogEventKind.Started;

    // A replica that is moved to another shard leaves its keys with a primary that runs.
    private static bool FollowsMove(LogFacts facts, LogEvent load) =>
        ShardChanges.FindMove(facts, load.Author) is var (_, move) && move.At <= load.At
        && load.At - move.At <= MaxReconnect && ShardChanges.FindFormerPrimary(facts, load.Author) is { } former
        && facts.By(former, move.At - Moment, move.At + Moment).Any(found => found.Kind == LogEventKind.ReplicaLost)
        && !facts.By(former, move.At - MaxReconnect, load.At).Any(OwnLines.IsStartOrStop);

    // A process that starts has nothing to lose until it has loaded keys, or has replicated or been replicated.
    private static IEnumerable<LogEvent> FindCopies(LogFacts facts, int member)
    {
        var mayHaveKeys = false;
        var hasStart = false;
        foreach (var found in facts.By(member))
        {
            switch (found.Kind)
            {
                case LogEventKind.Started or LogEventKind.Reset:
                    mayHaveKeys = false;
                    hasStart = true;
                    break;
                case LogEventKind.LoadedKeys or LogEventKind.Synchronized or LogEventKind.ReplicaConnected
                    or LogEventKind.PrimaryLost:
                case LogEventKind.PrimaryRefused or LogEventKind.PrimaryUnreachable
                    or LogEventKind.ReplicationResumed when !hasStart:
                    mayHaveKeys = true;
                    break;
                case LogEventKind.LoadedNothing when mayHaveKeys && !IsFromSuccessor(facts, found)
                    && !FollowsMove(facts, found):
                    yield return found;
                    break;
            }
        }
    }
}
