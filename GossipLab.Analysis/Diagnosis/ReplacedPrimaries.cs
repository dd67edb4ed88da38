namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Warns of the writes of primaries that ran on while a replica behind a cut replaced them. Those whose writes can
/// still be saved share one warning, because they need the same step before the same repair.
/// </summary>
internal static class ReplacedPrimaries
{
    private const int MaxTold = 3;
    private const string Wait = "Until then, do not repair a cut that lasts, nor start a successor that is down.";
    private const string Rescue = "only they have them, and they drop them when they rejoin. To keep them, run SAVE on "
        + $"each that still runs, and copy its files. {Wait}";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // A replica tries a primary that has ended every second.
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(3);

    // With the default timeout, a primary is flagged within this time of its end.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    // A node pings another after half the timeout at the latest, and then waits for a whole one.
    private static readonly TimeSpan MaxDelayOfRefusal = TimeSpan.FromSeconds(23);

    /// <summary>Returns the warnings for primaries that kept the majority, then for those that lost it.</summary>
    public static IEnumerable<DataWarning> Describe(LogFacts facts)
    {
        if (facts.Log.Program.ReportsProbes)
        {
            return [];
        }

        var rivals = facts.Log.Events.Where(found => found.Kind == LogEventKind.Promoted)
            .Select(won => FindRival(facts, won)).OfType<ReplacedPrimary>();
        return Group(rivals).Select(same => Warn(facts, same, DescribeRivals(facts, same)))
            .Concat(Group(FindCutOff(facts)).Select(same => Warn(facts, same, DescribeCutOff(facts, same))))
            .Concat(DescribeForced(facts).TakeLast(MaxTold))
            .Concat(DescribeDropped(facts));
    }

    /// <summary>Returns the primary that served on with the majority during a takeover; null if none did.</summary>
    /// <remarks>A takeover needs no votes. Its winner can then vote for further replicas of its side.</remarks>
    public static ReplacedPrimary? FindRival(LogFacts facts, LogEvent won)
    {
        var isForced = facts.Within(won.At - MaxDetection, won.At)
            .Any(found => found is { Kind: LogEventKind.Promoted, IsForced: true });
        if (!isForced || StaleReplicas.FindReplaced(facts, won) is not { } primary
            || facts.OutagesOf(primary).Any(outage => outage.Contains(won.At) && !outage.Listers.Contains(won.Author))
            || !facts.OutagesOf(won.Author).Any(own => own.Listers.Contains(primary) && WasApart(own))
            || facts.By(won.Author, won.At - MaxRetry, won.At).Any(found => found.Kind == LogEventKind.PrimaryRefused))
        {
            return null;
        }

        return FindWrites(facts, primary, won);

        // The verdict can come after the takeover. A primary that had heard of that would have become a replica.
        bool WasApart(LogOutage own) => own.Contains(won.At) || (own.From > won.At && own.From - won.At <= MaxDetection
            && !facts.By(primary, won.At - Moment, own.From)
                .Any(found => found.Kind is LogEventKind.Following or LogEventKind.Started));
    }

    /// <summary>Returns a further sentence on a forced failover if no node has copied its winner; or empty.</summary>
    public static string DescribeKept(LogFacts facts, LogEvent request) =>
        CopyRequests.FindServed(facts, request.Author, request.At) is null
            && !DataLosses.Find(facts).Any(load => load.Author == request.Author && load.At < request.At)
            && !(StaleReplicas.FindPrimary(facts, request.Author, request.At) is { } old
                && Resets.FindLast(facts, old)?.At < request.At)
            ? " Until it rejoins, an old primary may still have them. Save them there before you repair a cut." : "";

    // A primary that follows its successor at once was running, and took writes without its replica.
    private static IEnumerable<DataWarning> DescribeForced(LogFacts facts) =>
        from request in facts.Log.Events
        where request is { Kind: LogEventKind.FailoverRequested, IsForced: true }
        from won in facts.By(request.Author, request.At, request.At + MaxRetry)
        where won.Kind == LogEventKind.Promoted && !IsReplicating(facts, request) && FindRival(facts, won) is null
        from turn in facts.Within(won.At - Moment / 10, won.At + Moment).Where(one => IsDemotion(facts, one)).Take(1)
        where (StaleReplicas.FindPrimary(facts, won.Author, request.At) ?? turn.Author) == turn.Author
        let replaced = FindWrites(facts, turn.Author, won)
        where replaced is not null
        let since = FindLastLink(facts, request) is { Kind: LogEventKind.PrimaryLost } loss
            ? $" It had lost its primary by {facts.TimeOf(loss.At)}." : ""
        select Warn(facts, [replaced], $"{facts.NameOf(won.Author)} was forced to take over at {facts.TimeOf(won.At)} "
            + $"while it was not replicating.{since} If {facts.NameOf(replaced.Node)} took writes without it, "
            + DescribeWrites(facts, replaced));

    private static bool IsDemotion(LogFacts facts, LogEvent turn) => turn.Kind == LogEventKind.Following
        && facts.By(turn.Author, TimeSpan.MinValue, turn.At - Moment).LastOrNull() is { } before
        && StaleReplicas.IsOfPrimary(facts, before);

    private static bool IsReplicating(LogFacts facts, LogEvent line) =>
        FindLastLink(facts, line) is null or { Kind: LogEventKind.Synchronized };

    private static LogEvent? FindLastLink(LogFacts facts, LogEvent line) => facts
        .By(line.Author, TimeSpan.MinValue, line.At)
        .LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.PrimaryLost or LogEventKind.Started);

    // This also shows the writes that a frozen primary acknowledges when it wakes up.
    private static IEnumerable<DataWarning> DescribeDropped(LogFacts facts)
    {
        var refusals = facts.Log.Side.Of(LogEventKind.ReplicaAhead).LatestFirst()
            .DistinctBy(found => found.Author).Take(MaxTold).Reverse()
            .Where(refusal => !RestartedPrimaries.IsReplacedBeforeCopy(facts, refusal)).ToList();
        foreach (var same in refusals.GroupBy(refusal => FindLastTurn(facts, refusal)?.Kind))
        {
            List<LogEvent> turns = [.. same.Select(refusal => FindLastTurn(facts, refusal) ?? refusal)];
            var what = same.Key switch
            {
                LogEventKind.Started => "that were not in the snapshot from which that one had restarted",
                LogEventKind.Promoted => "of the former primary that its successor lacked when it took over "
                    + facts.Between(turns.Min(turn => turn.At), turns.Max(turn => turn.At)),
                _ => "which that one lacked, after a failover or a restart from a snapshot",
            };
            var node = same.DistinctBy(refusal => refusal.Author).Count() > 1 ? "each node" : "a node";
            yield return new DataWarning([.. same], $"Data seems to be lost: {node} that connected to "
                + $"{DataLosses.ListWithTimes(facts, [.. same])} had changes {what} (\"Requested offset for second "
                + "ID\"). It drops them with its new copy, although clients may have been told OK.")
            {
                Times = [.. turns.Concat(same).Select(line => line.At)],
            };
        }
    }

    /// <summary>Returns the start or the takeover after which the author of a refusal lacks writes; or null.</summary>
    /// <remarks>A snapshot has the id of its replication, so a start from one gives the same line.</remarks>
    public static LogEvent? FindLastTurn(LogFacts facts, LogEvent refusal) => facts
        .By(refusal.Author, TimeSpan.MinValue, refusal.At)
        .LastOf(found => found.Kind is LogEventKind.Started or LogEventKind.Promoted);

    private static IEnumerable<ReplacedPrimary> FindCutOff(LogFacts facts) => facts.Log.Events
        .Where(loss => loss.Kind == LogEventKind.LostMajority && StaleReplicas.IsOfPrimary(facts, loss))
        .Where(loss => Resets.FindAt(facts, loss) is null)
        .Where(loss => WasReplaced(facts, loss) || WasReplacedBeforeStart(facts, loss))
        .Select(loss => FindWrites(facts, loss.Author, loss)).OfType<ReplacedPrimary>();

    // A refusal in the same cut before the restart has a warning of its own.
    private static bool WasReplacedBeforeStart(LogFacts facts, LogEvent loss) =>
        FindServiceAfterRestart(facts, loss) is { } served
        && facts.OutagesOf(loss.Author).Where(outage => outage.Contains(loss.At))
            .Where(outage => !facts.By(loss.Author, outage.From - MaxDetection / 2, served.At)
                .Any(found => found.Kind == LogEventKind.LostMajority))
            .SelectMany(outage => facts.Within(outage.From, loss.At))
            .Any(won => won.Kind == LogEventKind.Promoted
                && StaleReplicas.FindReplaced(facts, won) == loss.Author);

    private static bool WasReplaced(LogFacts facts, LogEvent loss)
    {
        var flag = facts.OutagesOf(loss.Author).FirstOrDefault(outage => outage.From >= loss.At);
        var at = flag is not null && MissedMembers.FindLossBeforeTakeover(facts, flag) == loss ? flag.From : loss.At;
        var near = facts.Within(at - MaxDetection / 2, at + MaxDetection / 2).ToList();

        // A replica that was away too takes over only when it is back.
        var until = facts.By(loss.Author, loss.At, facts.End).FirstOf(found => OwnLines.IsStartOrStop(found)
            || found.Kind is LogEventKind.Available or LogEventKind.Following)?.At ?? facts.End;
        near.AddRange(facts.Within(loss.At, until).Where(found => found.Kind == LogEventKind.Promoted
            && StaleReplicas.FindReplaced(facts, found) == loss.Author
            && !(facts.Next(found.Author, LogEventKind.PrimaryRefused, loss.At)?.At < found.At)));
        return near.Exists(found => found.Kind is LogEventKind.DeclaredFailed or LogEventKind.Failed
                && found.Subject == loss.Author)
            && near.Exists(found => IsTakeover(found) || Votes.IsForUnseenWinner(facts, found));

        bool IsTakeover(LogEvent won) =>
            won.Kind == LogEventKind.Promoted && won.Author != loss.Author && !IsOfOtherShard(won);

        bool IsOfOtherShard(LogEvent won) =>
            StaleReplicas.FindReplaced(facts, won) is { } primary && primary != loss.Author;
    }

    /// <summary>Returns a replaced primary with the fate of its writes; null if the shard has kept them.</summary>
    /// <remarks>A successor accepts a partial resynchronization only if it has every write of the old one.</remarks>
    public static ReplacedPrimary? FindWrites(LogFacts facts, int primary, LogEvent sign)
    {
        var next = facts.By(primary, sign.At, facts.End)
            .FirstOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.Started or LogEventKind.Promoted);
        var hasKeptAll = next is { Kind: LogEventKind.Synchronized, Line: >= 0 and var line }
            && facts.Log.Program.IsPartialResync?.Invoke(facts.Log.Texts[line]) == true;
        return hasKeptAll || next?.Kind == LogEventKind.Promoted ? null : new ReplacedPrimary(primary, sign, next);
    }

    private static IEnumerable<ReplacedPrimary[]> Group(IEnumerable<ReplacedPrimary> all)
    {
        var byEnd = all.ToLookup(one => one.End is not null);
        ReplacedPrimary[] lasting = [.. byEnd[false].Reverse().DistinctBy(one => one.Node).OrderBy(one => one.Node)];
        return byEnd[true].TakeLast(MaxTold).Chunk(1).Append(lasting).Where(same => same.Length > 0);
    }

    private static DataWarning Warn(LogFacts facts, ReplacedPrimary[] same, string text) =>
        new(same.Max(one => one.Sign.At), $"Data may be lost: {text}")
        {
            HasRescue = Array.Exists(same, primary => FindRejoin(facts, primary) is null),
        };

    private static LogEvent? FindRejoin(LogFacts facts, ReplacedPrimary primary) =>
        primary.End is { } end ? facts.Next(end.Author, LogEventKind.Synchronized, end.At) : null;

    private static string DescribeRivals(LogFacts facts, ReplacedPrimary[] same)
    {
        var winners = facts.NamesOf([.. same.Select(one => one.Sign.Author).Order()]);
        var names = facts.NamesOf([.. same.Select(one => one.Node)]);
        var start = $"{winners} took over {When(facts, same)}";
        return same is [var only]
            ? $"{start} while it was cut off from {names}, so the shard may have had two primaries. If {names} took "
                + $"writes during the cut, {DescribeWrites(facts, only)}"
            : $"{start} behind a cut, so their shards may have had two primaries. If {names} took writes during the "
                + $"cut, {Rescue}";
    }

    private static string DescribeCutOff(LogFacts facts, ReplacedPrimary[] same)
    {
        var names = facts.NamesOf([.. same.Select(one => one.Node)]);
        if (same is [var again] && FindServiceAfterRestart(facts, again.Sign) is { } served)
        {
            return $"{names} restarted behind the cut, and served as a primary "
                + $"{facts.Between(served.At, again.Sign.At)}, although a replica had replaced it. If it took writes "
                + $"in that time, {DescribeWrites(facts, again)}";
        }

        if (same is [var restarted] && FindRestartBefore(facts, restarted.Sign) is { } start)
        {
            return $"{names}, a primary, was cut off, and a replica took over. It had restarted at "
                + $"{facts.TimeOf(start.At)}, so earlier writes that it had neither saved nor replicated are gone. If "
                + $"it has other writes that did not reach the replica, {DescribeWrites(facts, restarted)}";
        }

        var delay = "A refusal begins 1 to 1.5 times cluster-node-timeout after the cut: with the default of 15 s, "
            + $"the cut can date from {facts.TimeOf(same.Min(one => one.Sign.At) - MaxDelayOfRefusal)}.";
        return same is [var only]
            ? $"{names}, a primary, was cut off before it began to refuse commands {When(facts, same)}, and a replica "
                + $"took over. {delay} If it took writes that did not reach the replica, {DescribeWrites(facts, only)}"
            : $"the primaries {names} were cut off before they began to refuse commands {When(facts, same)}, and a "
                + $"failover followed. {delay} If they took writes that did not reach their replicas, {Rescue}";
    }

    private static LogEvent? FindRestartBefore(LogFacts facts, LogEvent loss) =>
        facts.By(loss.Author, loss.At - MaxDetection, loss.At).LastOf(facts.Restarts.Contains);

    // A primary that starts takes all nodes for reachable until its first timeout.
    private static LogEvent? FindServiceAfterRestart(LogFacts facts, LogEvent loss)
    {
        var start = facts.By(loss.Author, loss.At - MaxDetection, loss.At)
            .LastOf(found => found.Kind == LogEventKind.Started);
        var wasReplaced = facts.OutagesOf(loss.Author).Any(outage => outage.From < start?.At && outage.Contains(loss.At)
            && facts.Within(outage.From, start.Value.At).Any(found => found.Kind == LogEventKind.Promoted));
        return wasReplaced
            ? facts.By(loss.Author, loss.At - MaxDetection, loss.At).LastOf(one => one.Kind == LogEventKind.Available)
            : null;
    }

    private static string DescribeService(LogFacts facts, LogEvent start) =>
        facts.By(start.Author).Last() is { Kind: LogEventKind.Available } last && StaleReplicas.IsOfPrimary(facts, last)
            ? $" It served as a primary again at {facts.TimeOf(last.At)}, and so can have taken further writes." : "";

    // It took the others for reachable until it missed the majority again.
    private static string DescribePastService(LogFacts facts, LogEvent start)
    {
        var asPrimary = facts.By(start.Author, start.At, facts.End)
            .TakeWhile(found => found.Kind != LogEventKind.Following)
            .Where(found => found.Kind is LogEventKind.Available or LogEventKind.LostMajority).ToList();
        return asPrimary is [{ Kind: LogEventKind.Available } served, { Kind: LogEventKind.LostMajority } loss, ..]
            ? $" So were those that it took as a second primary {facts.Between(served.At, loss.At)}." : "";
    }

    private static string When(LogFacts facts, ReplacedPrimary[] same) =>
        facts.Between(same.Min(one => one.Sign.At), same.Max(one => one.Sign.At));

    private static string DescribeWrites(LogFacts facts, ReplacedPrimary primary) => primary.End switch
    {
        { Kind: LogEventKind.Synchronized } copy => $"it dropped them as it rejoined at {facts.TimeOf(copy.At)}.",
        { } start when FindRejoin(facts, primary) is { } copy =>
            $"only it had them, and it was restarted at {facts.TimeOf(start.At)}. It dropped them as it rejoined "
                + $"at {facts.TimeOf(copy.At)}.{DescribePastService(facts, start)}",
        { } start => $"only it had them. It was restarted at {facts.TimeOf(start.At)}, and still has those that it had "
            + $"saved, until it rejoins.{DescribeService(facts, start)} To keep them, run SAVE there if it runs, and "
            + $"copy its files. {Wait}",
        null when facts.Next(primary.Node, LogEventKind.Following, primary.Sign.At) is { } turn =>
            $"only it had them. It became a replica at {facts.TimeOf(turn.At)}, and drops them with its copy, which "
                + $"usually takes seconds. If that has not come yet, run SAVE there, and copy its files. {Wait}",
        null => "only it has them, and it drops them when it rejoins. To keep them, run SAVE there if it still runs, "
            + $"and copy its files. {Wait}",
    };
}

/// <summary>A primary that may have writes which its successor lacks.</summary>
/// <param name="Node">Index of the primary.</param>
/// <param name="Sign">The takeover, or its own loss of the majority.</param>
/// <param name="End">The restart or the new copy that has replaced its keys; null if it still has them.</param>
internal sealed record ReplacedPrimary(int Node, LogEvent Sign, LogEvent? End);
