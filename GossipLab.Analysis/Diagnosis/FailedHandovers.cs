namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds planned work in which a replica did not catch up with its primary. These can be the only signs of a cut link,
/// which otherwise shows only after a minute. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class FailedHandovers
{
    /// <summary>The time after which Redis gives up a manual failover.</summary>
    public static readonly TimeSpan MaxRequest = TimeSpan.FromSeconds(5);

    /// <summary>The default of shutdown-timeout, for which a primary waits for its replicas.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    private const int MaxTold = 3;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // An election ends after two timeouts, by default 30 s.
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(35);

    /// <summary>Returns a space and a sentence if a replica asks for votes as soon as it has its copy.</summary>
    public static string DescribeLaterCandidacy(LogFacts facts, LogEvent end)
    {
        var requests = facts.Log.Candidacies.Where(found => found.Author == end.Author && found.At > end.At);
        return end.Kind == LogEventKind.Synchronized
            && LogFacts.Split(requests.Prepend(end), InterruptionReport.SameEnd)[0] is [_, .., var last]
            ? $" That reason ended with its copy, but it waited for votes until {facts.TimeOf(last.At)} at least." : "";
    }

    /// <summary>Tells of each replica that has waited for votes for long, up to the end of the logs.</summary>
    public static IEnumerable<string> DescribeWaitsForVotes(LogFacts facts) => (
        from own in facts.Log.Candidacies.GroupBy(found => found.Author)
        let wait = LogFacts.Split(own, MaxWait)[^1]
        where facts.End - wait[^1].At <= MaxWait && wait[^1].At - wait[0].At >= MaxWait
        where facts.Next(own.Key, LogEventKind.Promoted, wait[0].At) is null
        select $"{facts.NameOf(own.Key)} has tried to take over since {facts.TimeOf(wait[0].At)}, and has too few "
            + "votes. It asks again only after a pause, by default a minute after its request.").Take(MaxTold);

    /// <summary>Warns of each replica whose requested failover has timed out, and that has not recovered.</summary>
    public static IEnumerable<string> DescribeTimeouts(LogFacts facts) => (
        from timeout in facts.Log.Side.Of(LogEventKind.FailoverTimedOut).LatestFirst().DistinctBy(one => one.Author)
        where IsOfOwnRequest(facts, timeout) && !facts.By(timeout.Author, timeout.At, facts.End)
            .Any(found => found.Kind is LogEventKind.Promoted or LogEventKind.Synchronized)

        // Beside a primary that has lost its keys, the offsets become the same only as the replica drops its own.
        let advice = facts.Survivors.Count > 0 || NewIdentities.FindUnreplaced(facts).Any()
            ? ". Save its keys before it reaches its primary."
            : ", and may lack writes. If its primary runs, do not stop that before INFO replication shows the same "
                + "offset at both."
        select $"The requested failover to {facts.NameOf(timeout.Author)} timed out at {facts.TimeOf(timeout.At)}, "
            + $"so it is still a replica{advice}").Take(MaxTold);

    /// <summary>Returns the line of each primary that is shut down while its replica is behind.</summary>
    public static IEnumerable<LogEvent> FindLastingLags(LogFacts facts) =>
        from lag in facts.Log.Side.Of(LogEventKind.ReplicaLagging).LatestFirst().DistinctBy(one => one.Author)
        where (OwnLines.FindFinalShutdown(facts, lag.Author)?.At - lag.At)?.Duration() <= MaxElection
        where !facts.DataWarnings.Exists(warning => warning.At > lag.At)
        select lag;

    /// <summary>Warns of each primary that is shut down while its replica is behind, until a failover.</summary>
    public static IEnumerable<string> DescribeLags(LogFacts facts) => (
        from lag in FindLastingLags(facts)
        let slots = WasReplacedBefore(facts, lag) ? "" : " Its slots take no requests until it is back or replaced."
        let extent = lag.Number is null ? "was behind, by writes or only by pings" : "had not confirmed some writes"
        let order = !HasNewerSnapshot(facts, lag) ? "" : " Its final snapshot is the newer copy, unless it had itself "
            + "lost keys before. So stop that replica, which can take over by itself, and start the primary. Start the "
            + $"replica {LaggingReplicas.WhenToStart}."
        select $"The primary {facts.AuthorOf(lag)} ended at {facts.TimeOf(lag.At)} while its replica "
            + $"{extent}.{slots} Copy its files before you start it: after a failover it drops such writes.{order}")
        .Take(MaxTold);

    /// <summary>Returns whether such a primary has saved what its replica lacks, and is not replaced.</summary>
    /// <remarks>With Valkey 9.1.0, that file had 153,248 keys, and the failover left 97,099.</remarks>
    public static bool HasNewerSnapshot(LogFacts facts, LogEvent lag) => lag.Number is not null
        && facts.Authors.Any(replica => ShardMembers.FindPrimaryAtEnd(facts, replica) == lag.Author)
        && !facts.Within(lag.At - ProblemPeriod.Pause, facts.End)
            .Any(found => found.Kind == LogEventKind.Promoted && found.Author != lag.Author)
        && !WasReplacedBefore(facts, lag)
        && facts.Log.Side.Of(LogEventKind.Saved).Any(save => save.Author == lag.Author && save.At >= lag.At);

    /// <summary>Returns whether the log of a primary ends while its shutdown waits for a replica.</summary>
    public static bool IsAwaitingReplicas(LogFacts facts, int member) => facts.Log.Side.Of(LogEventKind.ReplicasAwaited)
        .LastOf(found => found.Author == member) is { } wait && facts.End - wait.At <= MaxWait
        && facts.Log.Members[member].Last == wait.At;

    /// <summary>Warns of each such primary.</summary>
    public static IEnumerable<string> DescribeWaits(LogFacts facts) => (
        from member in facts.Authors
        where IsAwaitingReplicas(facts, member)
        select $"The last line of {facts.NameOf(member)} says that it waits for a replica that is behind, by default "
            + "for up to 10 s. It can have the only copy of its last writes. If it still answers, SHUTDOWN ABORT keeps "
            + "it running. Otherwise copy its files before you start it.").Take(MaxTold);

    /// <summary>Returns whether a node has given up on a failover only while it cleared the flags of a cut.</summary>
    /// <remarks>When a cut ends, a replaced primary follows its successor before it finds that one reachable.</remarks>
    public static bool IsOfDemotion(LogFacts facts, LogEvent reason) => reason.Kind == LogEventKind.TooOldToTakeOver
        && facts.By(reason.Author, reason.At, reason.At + Moment).Any(found => found.Kind == LogEventKind.Joined)
        && !facts.By(reason.Author, reason.At - MaxElection, reason.At - Moment)
            .Any(found => facts.IsOfReplica(found) == true)
        && !(facts.Next(reason.Author, LogEventKind.Promoted, reason.At)?.At <= reason.At + MaxElection);

    /// <summary>Returns whether a node has taken over on request, after it got all writes of its primary.</summary>
    public static bool IsOrderly(LogFacts facts, LogEvent won) => facts.By(won.Author, won.At - MaxElection, won.At)
            .LastOf(found => found.Kind == LogEventKind.FailoverRequested) is { IsForced: false } request
        && !EventIndex.Within(facts.Log.Side.Of(LogEventKind.FailoverTimedOut), request.At, won.At)
            .Any(timeout => timeout.Author == won.Author);

    /// <summary>Returns the last such timeout, or null. A primary that stood still reports it later.</summary>
    public static LogEvent? FindLastTimeout(LogFacts facts)
    {
        var timeouts = facts.Log.Side.Of(LogEventKind.FailoverTimedOut);
        return timeouts.LastOf(found => IsOfOwnRequest(facts, found)) ?? timeouts.LastOrNull();
    }

    /// <summary>Returns sentences if a replica was just back when it lost its only election; or empty.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="reasons">The lines in which it says why it does not take over; at least one.</param>
    public static string DescribeLostVotes(LogFacts facts, List<LogEvent> reasons)
    {
        var first = reasons[0];
        var isOnly = reasons[^1].Kind == LogEventKind.ElectionLost && reasons[^1].At - first.At < MaxElection;
        var wasJustBack = facts.OutagesOf(first.Author)
            .Any(outage => !outage.IsOpen && outage.End < first.At && first.At - outage.End < MaxElection);
        return isOnly && wasJustBack ? " It had just been reached again, and votes can get lost while connections "
            + "recover. It tries again four times cluster-node-timeout after its first attempt." : "";
    }

    /// <summary>Returns whether a replica was replicating again when it lost an election that it had begun.</summary>
    /// <remarks>
    /// A replica keeps the flag of a primary that is back for longer than the voters do. But it also copies a node that
    /// has started under a new id at the address of its primary.
    /// </remarks>
    public static bool HadPrimaryAgain(LogFacts facts, LogEvent loss) => loss.Kind == LogEventKind.ElectionLost
        && !(facts.Next(loss.Author, LogEventKind.Promoted, loss.At)?.At - loss.At <= MaxElection)
        && !facts.By(loss.Author, loss.At - MaxElection, loss.At).Any(found => found.Kind == LogEventKind.LoadedNothing)
        && facts.By(loss.Author, loss.At - MaxElection, loss.At)
            .LastOf(found => found.Kind is LogEventKind.Synchronized or LogEventKind.PrimaryLost)
            is { Kind: LogEventKind.Synchronized };

    /// <summary>Returns sentences if a replica took over after a verdict that no other node has; or empty.</summary>
    public static string DescribeOldVerdict(LogFacts facts, LogEvent won) => Recoveries.FollowsOldVerdict(facts, won)
        ? " No other log has a verdict then. So it may have acted on an old one, and replaced a healthy primary." : "";

    /// <summary>Returns whether an attempt that has expired is that of an earlier failover.</summary>
    /// <remarks>Redis 8.8.0 keeps the time of the attempt when a node begins to follow another primary.</remarks>
    public static bool IsOfEarlierFailover(LogFacts facts, LogEvent expiry) =>
        expiry.Kind == LogEventKind.ElectionLost && !facts.Log.IsFiltered
        && facts.By(expiry.Author, expiry.At - ProblemPeriod.Pause, expiry.At)
            .LastOf(found => found.Kind == LogEventKind.Mentioned) is { } change
        && !facts.Log.Candidacies.Any(one => one.Author == expiry.Author && one.At > change.At && one.At <= expiry.At);

    /// <summary>Returns the line in which the primary of a new one had found it behind at its shutdown.</summary>
    public static LogEvent? FindLag(LogFacts facts, LogEvent won) => facts.Log.Side.Of(LogEventKind.ReplicaLagging)
        .LastOf(lag => lag.At <= won.At && lag.Author != won.Author && IsAbout(facts, lag, won)
            && !facts.By(won.Author, lag.At, won.At)
                .Any(found => found != won && found.Kind is LogEventKind.Synchronized or LogEventKind.Promoted));

    /// <summary>Returns the line in which the running primary of a new one had lost it for good.</summary>
    /// <remarks>A primary goes on to take writes without its replica, and its shutdown does not wait for it.
    /// Each attempt that fails afterward leaves the same line.</remarks>
    public static LogEvent? FindLastingLoss(LogFacts facts, LogEvent won)
    {
        var met = facts.By(won.Author, TimeSpan.MinValue, won.At)
            .LastOf(found => found != won && found.Kind is LogEventKind.Synchronized or LogEventKind.Started);

        // A tail cannot show what became of an earlier request.
        met ??= facts.Within(won.At - ProblemPeriod.Pause, facts.Log.Members[won.Author].First ?? won.At).LastOf(
            found => found.Kind == LogEventKind.ReplicaConnected
                && facts.Addresses.Of(won.Author) == facts.AddressOf(found));
        var loss = facts.Within(met?.At + Moment ?? won.At - ProblemPeriod.Pause, won.At - Moment)
            .FirstOf(found => found.Kind == LogEventKind.ReplicaLost && found.Author != won.Author
                && facts.Addresses.Of(won.Author) == facts.AddressOf(found)
                && (StaleReplicas.FindReplaced(facts, won) ?? found.Author) == found.Author);
        return met?.Kind == LogEventKind.Started ? null : loss;
    }

    // The node that was asked to hand over writes the same line, also if it has become a replica meanwhile.
    private static bool IsOfOwnRequest(LogFacts facts, LogEvent timeout)
    {
        var last = facts.By(timeout.Author, TimeSpan.MinValue, timeout.At).LastOf(found =>
            found.Kind is LogEventKind.FailoverRequested or LogEventKind.Promoted or LogEventKind.Started);
        var mayLackRequest = LogCoverage.BeginsAfter(facts.Log.Members[timeout.Author], timeout.At - MaxRequest);
        return !StaleReplicas.IsOfPrimary(facts, timeout)
            && (last is { } found ? found.Kind == LogEventKind.FailoverRequested : mayLackRequest);
    }

    // Behind a cut, it does not know of that.
    private static bool WasReplacedBefore(LogFacts facts, LogEvent lag) => facts.OutagesOf(lag.Author)
        .Where(outage => outage.IsOpen).SelectMany(outage => facts.Within(outage.From, lag.At))
        .Any(won => won.Kind == LogEventKind.Promoted
            && StaleReplicas.FindReplaced(facts, won) == lag.Author);

    // Without the address of the winner, the verdict that leads to its election tells whose replica it was.
    private static bool IsAbout(LogFacts facts, LogEvent lag, LogEvent won) =>
        facts.Addresses.Of(won.Author) is { } address ? address == facts.AddressOf(lag)
            : facts.By(won.Author, lag.At, won.At).LastOf(found => found.IsFailure)?.Subject == lag.Author;
}
