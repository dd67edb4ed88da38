namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds primaries that restart too quickly to be replaced. They have only what they had saved, and their replicas copy
/// that. Clients write new keys at once, so the copy is seldom empty.
/// </summary>
internal static class RestartedPrimaries
{
    private const int MaxStarts = 200;
    private const int MaxTold = 3;
    private static readonly TimeSpan Greeting = TimeSpan.FromSeconds(0.5);

    // A primary that was replaced learns of that at once, and a failover under way ends before the copy begins.
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxCopy = TimeSpan.FromSeconds(20);

    /// <summary>Returns the warnings about such restarts.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="told">The copies and takeovers of which another warning tells.</param>
    public static IEnumerable<DataWarning> Describe(LogFacts facts, List<LogEvent> told)
    {
        if (facts.Log.Program.ReportsProbes || facts.Log.IsFiltered)
        {
            yield break;
        }

        var starts = FindStarts(facts).ToList();
        var runs = starts.Select(start => RunOf(facts, start)).Where(run => StaysPrimary(facts, run)).ToList();
        var copied = told.SelectMany(line => FindSourcesOf(line, runs)).ToHashSet();
        var untold = runs.Where(run => !copied.Contains(run) && !MayHaveSavedAll(facts, run))
            .ToLookup(run => LoadOf(facts, run) switch
            {
                null => LogEventKind.LoadedNothing,
                LogEventKind.LoadedKeys => LogEventKind.SnapshotLoaded,
                { } other => other,
            });
        if (LastOfEach(untold[LogEventKind.AppendFileLoaded]) is [_, ..] stale)
        {
            yield return new DataWarning(stale, $"Data may be lost: {DataLosses.ListWithTimes(facts, stale)} restarted "
                + "from an append-only file that was no longer written before the shutdown, and went on as primary.");
        }

        if (LastOfEach(untold[LogEventKind.LoadedNothing]) is [_, ..] empty)
        {
            yield return DataLosses.WarnOfEmptyShard(facts, empty,
                "restarted without saved keys, and went on as primary. A replica drops its own keys "
                + "when it connects. Check INFO keyspace, and keep backups from being overwritten.");
        }

        if (LastOfEach(untold[LogEventKind.SnapshotLoaded]) is [_, ..] outdated)
        {
            var writes = DataLosses.IsFinal(facts, outdated)
                ? "The writes since that snapshot are gone, also on replicas that have connected."
                : "It lacks the writes since that snapshot.";
            yield return new DataWarning(outdated,
                $"Data may be lost: {DataLosses.ListWithTimes(facts, outdated)} restarted from a "
                + $"snapshot, and went on as primary. {writes}");
        }

        var exchanged = runs.Where(run => !copied.Contains(run) && MayHaveSavedAll(facts, run))
            .Where(run => LoadOf(facts, run) != LogEventKind.AppendFileLoaded)
            .Select(run => ExchangedSnapshots.Describe(facts, run[0])).OfType<DataWarning>();
        foreach (var warning in exchanged.TakeLast(MaxTold))
        {
            yield return warning;
        }

        var others = starts.Except(runs.Select(run => run[0])).Select(start => RunOf(facts, start));
        foreach (var warning in others.SelectMany(run => DescribeRestartedSuccessor(facts, run)).TakeLast(MaxTold))
        {
            yield return warning;
        }

        // The log of the primary tells more, unless it begins with the load of a snapshot.
        var open = runs.Where(run => BeginsLog(facts, run[0]))
            .Where(run => LoadOf(facts, run) is not (null or LogEventKind.AppendFileLoaded));
        var known = starts.Except(open.Select(run => run[0])).ToList();
        var copies = facts.Authors.SelectMany(member => FindCopiesAfterRefusals(facts, member).TakeLast(1))
            .Where(copy => !known.Exists(start => start.At <= copy.At && copy.At - start.At <= MaxCopy)).ToList();
        if (copies.Count > 0)
        {
            yield return new DataWarning(copies,
                $"Data may be lost: {DataLosses.ListWithTimes(facts, copies)} had to copy all data from a "
                + "primary that had just refused connections. If that one restarted, the shard has only what it had "
                + "saved. Look at its log.");
        }
    }

    /// <summary>Returns the last such restart of each primary, unless it may have saved all its data.</summary>
    public static IEnumerable<LogEvent> FindLatest(LogFacts facts) => (
        from start in FindStarts(facts).LatestFirst()
        where !facts.Log.Program.ReportsProbes && !facts.Log.IsFiltered
        let run = RunOf(facts, start)
        where StaysPrimary(facts, run) && !MayHaveSavedAll(facts, run)
        select start).DistinctBy(start => start.Author);

    /// <summary>Returns notes on logs that begin with such a restart, if no replica shows what was kept.</summary>
    public static IEnumerable<string> DescribeUnsure(LogFacts facts) => (
        from start in facts.Restarts.TakeLast(MaxStarts).Union(FindCommonStart(facts))
        where !facts.Log.Program.ReportsProbes && BeginsLog(facts, start)
        let run = RunOf(facts, start)
        where StaysPrimary(facts, run) && LoadOf(facts, run) is not (null or LogEventKind.AppendFileLoaded)
        where !run.Exists(found => found.Kind == LogEventKind.ReplicaConnected && found.At - start.At <= MaxCopy)
            || IsCopiedWithoutWarning(facts, run) || FindCommonStart(facts).Count > 0
        group start by (Keys: LoadOf(facts, run) == LogEventKind.LoadedNothing ? " without keys" : "",
            Time: facts.TimeOf(start.At)) into same
        let names = facts.NamesOf([.. same.Select(start => start.Author).Order()])
        let who = same.Count() == 1 ? "it" : "they"
        select $"{names} restarted from a snapshot{same.Key.Keys} at {same.Key.Time}, and went on as primary. If "
            + $"{who} had crashed, the writes since that snapshot are lost: check INFO keyspace.").Take(MaxTold);

    /// <summary>Returns notes on primaries whose tails begin in the middle of a start, as they load a file.</summary>
    public static IEnumerable<string> DescribeFirstLoads(LogFacts facts)
    {
        var runs = facts.Authors.Where(member => ReplicaCauses.IsPrimary(facts, member))
            .Select(member => facts.By(member).TakeWhile(found => found.Kind != LogEventKind.Started).ToList())
            .Where(run => run is [var first, ..] && facts.IsOfReplica(first) == false)
            .Where(run => !run.Exists(found => found.Kind == LogEventKind.Following))
            .ToLookup(run => run[0].Kind == LogEventKind.LoadedNothing, run => run[0]);
        foreach (var load in runs[true].Take(MaxTold))
        {
            yield return $"{facts.AuthorOf(load)} loaded a file without keys at {facts.TimeOf(load.At)}, as after a "
                + "restart, and went on as primary. If its shard had keys, they are lost unless another of its nodes "
                + "still has them: check INFO keyspace, and give whole logs before you bring one back.";
        }

        List<LogEvent> loads = [.. runs[false].Select(first => FindFirstSnapshot(facts, first)).OfType<LogEvent>()];
        if (loads.Count > 0)
        {
            yield return $"{DataLosses.ListWithTimes(facts, loads)} restarted from a snapshot, and went on as primary. "
                + "After a crash, the writes since that snapshot are lost: check INFO keyspace.";
        }
    }

    /// <summary>Returns whether no line shows that a process has found keys on its disk.</summary>
    public static bool HasLoadedNoKeys(LogFacts facts, LogEvent start) =>
        LoadOf(facts, RunOf(facts, start)) is null or LogEventKind.LoadedNothing;

    /// <summary>Says which former members run without cluster mode; they still accept their replicas.</summary>
    public static IEnumerable<string> DescribeStandalone(LogFacts facts) =>
        from member in facts.Log.StandaloneStarts.Select(found => found.Author).Distinct()
        let start = facts.By(member).LastOrDefault(OwnLines.IsStartOrStop)
        where facts.Log.Program.HasCluster && IsWithoutCluster(facts, start)
        select $"{facts.NameOf(member)} was started without cluster mode at {facts.TimeOf(start.At)}, so it is no "
            + "member: check cluster-enabled, and that it reads the right configuration file.";

    /// <summary>Finds a node that is flagged during a run without cluster mode: it answers no other node.</summary>
    public static Explanation? FindStandalone(LogFacts facts)
    {
        var runs =
            from start in facts.Log.StandaloneStarts.Count == 0 ? [] : facts.Restarts.TakeLast(MaxStarts)
            where IsWithoutCluster(facts, start)
            let next = facts.By(start.Author, start.At + Settling, facts.End).FirstOf(OwnLines.IsStartOrStop)
            from outage in facts.Outages
            where outage.Member == start.Author && !(outage.From > next?.At) && (outage.IsOpen || outage.End > start.At)
            where next is null || !outage.IsOpen
            select (Start: start, Outage: outage);
        if (runs.ToList() is not [var (first, missed), ..])
        {
            return null;
        }

        var lines = facts.Log.StandaloneStarts.Where(found => found.Author == first.Author && found.At >= first.At);
        var condition = missed.IsOpen ? "" : "If it recurs: ";
        var loss = facts.Next(first.Author, LogEventKind.Synchronized, first.At) is null ? ""
            : " What clients wrote to it meanwhile was dropped when it became a replica.";
        var result = (WasMissedBefore: missed.From <= first.At + Settling, missed.IsOpen) switch
        {
            (true, true) => "it does not rejoin",
            (true, false) => "it did not rejoin then",
            (false, true) => "the others miss it",
            (false, false) => "the others missed it",
        };
        var failure = facts.By(first.Author, missed.From, first.At)
            .LastOf(found => found.Kind == LogEventKind.StartFailed);
        var before = failure is { } failed && missed.IsOpen
            ? $" Correct also the error with which its start at {facts.TimeOf(failed.At)} failed." : "";
        var cause = new LikelyCause(FaultKind.NeverJoined, [first.Author])
        {
            Title = $"{facts.AuthorOf(first)} was started without cluster mode at {facts.TimeOf(first.At)}, so "
                + $"{result}.{loss}",
            Advice = $"{condition}It accepts writes for any slot, and drops them if it returns as a replica: export "
                + $"what clients have written to it. Then turn cluster-enabled on, and restart it.{before}",
            IsStated = true,
            Period = new IncidentPeriod(first.At, missed.IsOpen ? null : missed.End),
            For = [new("That start reports the mode.", facts.LinesOf(lines.Take(1)))],
        };
        return new Explanation(cause, found => found.Subject == first.Author && found.IsFailure
            && found.At >= missed.From && found.At <= missed.To);
    }

    // A failover saves nothing if the replica has restarted too, and has replicated only from this process since.
    private static IEnumerable<DataWarning> DescribeRestartedSuccessor(LogFacts facts, List<LogEvent> run) =>
        from request in run.Where(found => found.Kind == LogEventKind.ReplicaConnected).Take(1)
        where facts.Restarts.Contains(run[0]) && !MayHaveSavedAll(facts, run)
        where !run.Exists(found => found.Kind == LogEventKind.Following && found.At <= request.At)
        from won in facts.Within(request.At, request.At + MaxCopy).Where(found => found.Kind == LogEventKind.Promoted)
        where StaleReplicas.FindReplaced(facts, won) == request.Author
        from start in facts.Restarts.Where(one => one.Author == won.Author && one.At < won.At).TakeLast(1)
        let own = RunOf(facts, start)
        where own.FirstOf(found => found.Kind == LogEventKind.Synchronized)?.At >= request.At
            && !MayHaveSavedAll(facts, own)
        select new DataWarning(won.At, $"Data may be lost: {facts.NameOf(request.Author)} and its replica "
            + $"{facts.NameOf(won.Author)} had both restarted when that one took over at {facts.TimeOf(won.At)}. The "
            + "shard has only what was on disk, so the writes since its last snapshot are gone. Check INFO keyspace.");

    // A replica that needs no copy had no more than the snapshot.
    private static LogEvent? FindFirstSnapshot(LogFacts facts, LogEvent first)
    {
        var isResumed = facts.Next(first.Author, LogEventKind.ReplicaConnected, first.At) is { } request
            && !facts.Log.Side.Of(LogEventKind.CopyDelayed).Concat(facts.Log.Side.Of(LogEventKind.CopySent))
                .Any(found => found.Author == first.Author && found.At >= request.At);
        return facts.Log.DiskLoads.FirstOf(found => found.Author == first.Author)
            is { Kind: LogEventKind.SnapshotLoaded } load && load.At <= first.At + Settling && !isResumed ? load : null;
    }

    private static IEnumerable<LogEvent> FindStarts(LogFacts facts) =>
        facts.Log.Events.Where(found => found.Kind == LogEventKind.Started).TakeLast(MaxStarts)
            .Where(start => !DuplicateIds.StartsBesideOther(facts, start));

    // After a loss of power, all logs can begin anew. A replica then has no more than its primary.
    private static List<LogEvent> FindCommonStart(LogFacts facts)
    {
        List<LogEvent> starts =
        [
            .. facts.Authors.Select(member => facts.Next(member, LogEventKind.Started, TimeSpan.MinValue))
                .OfType<LogEvent>().Where(start => BeginsLog(facts, start))
                .Where(start => facts.Next(start.Author, LogEventKind.Resumed, start.At)?.At <= start.At + Settling),
        ];
        var started = facts.Authors.Count(member => !facts.By(member).Any(found => found.IsLoadFailure));
        var isCommon = starts.Count > 2 && starts.Count >= started
            && starts.Max(start => start.At) - starts.Min(start => start.At) <= MaxCopy;
        return isCommon ? starts : [];
    }

    private static bool IsWithoutCluster(LogFacts facts, LogEvent start) => facts.Restarts.Contains(start)
        && facts.Log.StandaloneStarts.Any(found =>
            found.Author == start.Author && found.At >= start.At && found.At - start.At <= Settling);

    private static List<LogEvent> RunOf(LogFacts facts, LogEvent start) =>
    [
        .. facts.By(start.Author, start.At, facts.End).SkipWhile(found => found != start)
            .TakeWhile(found => found == start || found.Kind != LogEventKind.Started),
    ];

    // The first start of a crash loop loses the old keys, and the last one those that were written since.
    private static List<LogEvent> LastOfEach(IEnumerable<List<LogEvent>> runs) =>
    [
        .. runs.Select(run => run[0]).GroupBy(start => start.Author)
            .SelectMany(own => LogFacts.Split(own, ProblemPeriod.Pause).TakeLast(MaxTold))
            .SelectMany(loop => new[] { loop[0], loop[^1] }.Distinct()),
    ];

    private static bool IsServing(LogEvent found) =>
        found.Kind is LogEventKind.Available or LogEventKind.ReplicaConnected;

    // Without a replica that has connected, a later failover can still save the data.
    private static bool StaysPrimary(LogFacts facts, List<LogEvent> run)
    {
        var isFormer = run.Exists(found => found.Kind == LogEventKind.Resumed)
            || (IsWithoutCluster(facts, run[0]) && WasCopied(facts, run));

        // While the cluster is down, a cleared flag shows that it has met others, and is still a primary.
        var met = run.FirstOf(found => found is { Kind: LogEventKind.Joined, IsInferred: false });
        if (!isFormer)
        {
            return false;
        }

        var turn = run.FirstOf(found => found.Kind == LogEventKind.Following)?.At;
        if ((run.FirstOf(IsServing) ?? met) is not { } serving)
        {
            return turn is null && WaitsAsPrimary(facts, run);
        }

        return run.FirstOf(found => found.Kind == LogEventKind.ReplicaConnected) is { } copy
            ? !(turn <= copy.At + Settling) && !IsReplacedBeforeCopy(facts, copy)
            : (turn is null || IsDrained(facts, serving, turn.Value)) && !MayBeReplaced(facts, serving)
                && !WasReplacedBefore(facts, run[0]);
    }

    // While the cluster is down, it writes no line about serving. Its replica still copies it once they meet.
    private static bool WaitsAsPrimary(LogFacts facts, List<LogEvent> run)
    {
        var start = run[0];
        var before = facts.By(start.Author, TimeSpan.MinValue, start.At).TakeWhile(found => found != start);
        return before.LastOrNull() is { } last && StaleReplicas.IsOfPrimary(facts, last)
            && !MajorityLosses.IsOutside(before)
            && facts.By(start.Author).Last(found => found.Kind == LogEventKind.Started) == start
            && !run.Exists(found => found.IsLoadFailure || found.IsCrash
                || found.Kind is LogEventKind.StartFailed or LogEventKind.Stopped)
            && facts.Authors.Any(node => MajorityLosses.WasUnavailable(facts.By(node), start.At))
            && !MayBeReplaced(facts, start) && !WasReplacedBefore(facts, start);
    }

    // A primary that starts behind a cut does not learn of the failover, however long ago that was.
    private static bool WasReplacedBefore(LogFacts facts, LogEvent start)
    {
        var role = facts.By(start.Author, TimeSpan.MinValue, start.At).LastOf(found =>
            found.Kind is LogEventKind.Promoted or LogEventKind.Following or LogEventKind.ReplicaConnected);
        return facts.Within(role?.At ?? TimeSpan.MinValue, start.At).Any(one => IsTakeover(one) || IsElection(one));

        bool IsTakeover(LogEvent won) => won.Kind == LogEventKind.Promoted && won.Author != start.Author
            && StaleReplicas.FindReplaced(facts, won) == start.Author;

        // The winner has no log, but the restarted node turns to it.
        bool IsElection(LogEvent vote) => Votes.IsForUnseenWinner(facts, vote)
            && facts.OutagesOf(start.Author).Any(outage => outage.Contains(vote.At) && outage.Contains(start.At))
            && facts.Next(start.Author, LogEventKind.Mentioned, start.At)?.Subject == vote.Subject;
    }

    /// <summary>Returns whether a replica took over with its own keys after its request for a copy.</summary>
    /// <remarks>A copy begins only seconds after the request.</remarks>
    public static bool IsReplacedBeforeCopy(LogFacts facts, LogEvent request) => facts
        .Within(request.At, request.At + ProblemPeriod.Pause).Where(found => found.Kind == LogEventKind.Promoted)
        .Where(won => won.Author != request.Author && facts.Log.Members[won.Author].First <= request.At + Greeting)
        .Where(won => StaleReplicas.FindReplaced(facts, won) == request.Author)
        .Any(won => !facts.By(won.Author, request.At - Greeting, won.At).Any(found => found.Kind
            is LogEventKind.Synchronized or LogEventKind.LoadedNothing or LogEventKind.LoadedKeys
            or LogEventKind.Started));

    // A primary also becomes a replica when it gives away its last slot.
    private static bool IsDrained(LogFacts facts, LogEvent serving, TimeSpan turn) => turn - serving.At > MaxCopy
        && facts.OnlyAuthor < 0 && !HasSuccessor(facts, serving, turn + Settling);

    private static bool HasSuccessor(LogFacts facts, LogEvent serving, TimeSpan until) => facts
        .Within(serving.At - MaxCopy, until)
        .Where(found => found.Kind == LogEventKind.Promoted && found.Author != serving.Author)
        .Any(won => StaleReplicas.FindReplaced(facts, won) is not { } followed
            || followed == serving.Author);

    // A primary that is cut off or ends again does not learn that it was replaced.
    private static bool MayBeReplaced(LogFacts facts, LogEvent serving) =>
        facts.OutagesOf(serving.Author).Any(outage => outage.IsOpen || outage.From > serving.At)
        && HasSuccessor(facts, serving, serving.At + ProblemPeriod.Pause);

    // Such a process does not learn of a failover that comes before the copy.
    private static bool WasCopied(LogFacts facts, List<LogEvent> run) => facts.Within(run[0].At, run[0].At + MaxCopy)
        .Any(found => found.Kind is LogEventKind.LoadedKeys or LogEventKind.LoadedNothing
            && found.Author != run[0].Author && IsCopiedAt(run, found.At));

    // A replica that has restarted too needs a whole copy in any case.
    private static bool IsCopiedWithoutWarning(LogFacts facts, List<LogEvent> run) =>
        run.FirstOf(found => found.Kind == LogEventKind.ReplicaConnected) is { } request && WasCopied(facts, run)
        && !facts.Within(request.At, request.At + Greeting).Any(found => found.Kind == LogEventKind.Synchronized)
        && !facts.DataWarnings.Exists(warning => warning.At >= run[0].At && warning.At - run[0].At <= MaxCopy);

    // Two primaries can restart within the time that a copy can take. It is that of the one that served it last.
    private static IEnumerable<List<LogEvent>> FindSourcesOf(LogEvent copy, List<List<LogEvent>> runs)
    {
        var near = runs.FindAll(run => IsCopiedAt(run, copy.At));
        var latest = near.Max(run => (TimeSpan?)ServedAt(run));
        return near.Where(run => latest - ServedAt(run) <= 2 * Settling
            || near.Exists(other => other[0].Author == run[0].Author && ServedAt(other) == latest));

        TimeSpan ServedAt(List<LogEvent> run) =>
            run.Last(found => found.Kind == LogEventKind.ReplicaConnected && found.At <= copy.At + Settling).At;
    }

    private static bool IsCopiedAt(List<LogEvent> run, TimeSpan at) =>
        run.Exists(found => found.Kind == LogEventKind.ReplicaConnected && found.At <= at + Settling
            && at - found.At <= MaxCopy);

    // An append-only file begins with a snapshot. Not every log has the line with the number of keys.
    private static LogEventKind? LoadOf(LogFacts facts, List<LogEvent> run)
    {
        var start = run[0];
        var load = facts.Log.DiskLoads
            .FirstOf(found => found.Author == start.Author && found.At >= start.At && found.At <= run[^1].At)?.Kind;
        var counted = run.TakeWhile(found => !IsServing(found))
            .FirstOf(found => found.Kind is LogEventKind.LoadedKeys or LogEventKind.LoadedNothing)?.Kind;
        return load == LogEventKind.AppendFileLoaded ? load : counted ?? load;
    }

    // A shutdown writes a snapshot, unless snapshots are turned off.
    private static bool MayHaveSavedAll(LogFacts facts, List<LogEvent> run) => LoadOf(facts, run) switch
    {
        null => false,
        LogEventKind.AppendFileLoaded => !IgnoredFiles.HasNewerSnapshot(facts, run[0]),
        _ => !(facts.Starts.IsAfterCrash(run[0]) || FollowsUntoldLoss(facts, run[0])) || BeginsLog(facts, run[0]),
    };

    // A process that never takes part, for example one without cluster mode, saves only what was left after a crash.
    private static bool FollowsUntoldLoss(LogFacts facts, LogEvent start) => facts.Restarts
        .Where(one => one.Author == start.Author && one.At < start.At).TakeLast(MaxTold).Reverse()
        .Select(one => RunOf(facts, one))
        .TakeWhile(run => !StaysPrimary(facts, run) && !run.Exists(found => found.Kind == LogEventKind.Following))
        .Any(run => facts.Starts.IsAfterCrash(run[0]) && LoadOf(facts, run) != LogEventKind.AppendFileLoaded);

    // The last line of a shutdown is the one before the next start.
    private static bool BeginsLog(LogFacts facts, LogEvent start) =>
        start.At - facts.Log.Members[start.Author].First < Greeting;

    // A replica that has restarted needs a whole copy in any case, but then has no keys of its own to fall back on.
    private static bool HasLogOfPrimary(LogFacts facts, LogEvent request) => facts
        .Within(request.At - Greeting, request.At + Greeting).Any(found => found.Kind == LogEventKind.ReplicaConnected);

    // After an orderly restart of its primary, or a short block, a replica continues where it was.
    private static IEnumerable<LogEvent> FindCopiesAfterRefusals(LogFacts facts, int member)
    {
        var dialed = -1;
        var hasResumed = false;
        LogEvent? refusal = null;
        foreach (var found in facts.By(member))
        {
            switch (found.Kind)
            {
                case LogEventKind.Following when found.Address != dialed:
                case LogEventKind.Synchronized or LogEventKind.Started:
                    dialed = found.Address;
                    hasResumed = false;
                    refusal = null;
                    break;
                case LogEventKind.PrimaryRefused when dialed >= 0:
                    refusal = found;
                    break;
                case LogEventKind.ReplicationResumed:
                case LogEventKind.ReplicationBegun when !HasLogOfPrimary(facts, found):
                    hasResumed = true;
                    break;
                case LogEventKind.LoadedKeys when hasResumed && found.At - refusal?.At <= MaxCopy:
                    yield return found;
                    break;
            }
        }
    }
}
