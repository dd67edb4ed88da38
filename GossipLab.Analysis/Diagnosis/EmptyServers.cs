namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds servers that restart without their state of Raft. They are back in the gossip at once.</summary>
internal static class EmptyServers
{
    private const int MaxStarts = 200;
    private const string RestartAdvice =
        "Check that it is a voter again before you stop another server, and keep its data directory across restarts.";

    private const string Rescue = "Start the servers that still have their data, if any is down.\nIf no leader "
        + $"follows, copy all data folders. {RaftServers.Recovery}";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);

    // A leader replaces the old ID when the server joins, and lets the new one vote 10 to 20 s later.
    private static readonly TimeSpan Replacing = TimeSpan.FromSeconds(20);

    // An agent without a leader says so again within this time.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);

    /// <summary>Returns an incident for such restarts that nobody has missed, if no leader follows them.</summary>
    public static IEnumerable<LikelyCause> FindUnmissed(LogFacts facts, List<LikelyCause> causes)
    {
        var starts = facts.Restarts.LatestFirst().DistinctBy(start => start.Author)
            .Where(start => facts.Servers.Contains(start.Author) && HasLostState(facts, start))
            .Where(start => LacksLeaderSince(facts, start) && !causes.Exists(cause => Covers(cause, start)))
            .Reverse().ToList();
        if (starts.Count == 0)
        {
            yield break;
        }

        int[] members = [.. starts.Select(start => start.Author).Order()];
        yield return new LikelyCause(FaultKind.StoppedProcess, members)
        {
            Title = $"{facts.NamesOf(members)} restarted {facts.Between(starts[0].At, starts[^1].At)}.",
            Advice = RestartAdvice,
            IsStated = true,
            HasNoReplay = true,
            From = starts[0].At,
            To = starts[^1].At,
            Period = new IncidentPeriod(starts[0].At, starts[^1].At),
            For = [facts.Cite($"{LogFacts.Count(starts.Count, "restart")} in the logs.", starts.Contains)],
        };
    }

    /// <summary>Adds the loss to the incident of the restart. That is over only if a leader has acted on it.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        var starts = facts.Restarts.Where(start => Covers(cause, start) && HasLostState(facts, start)).ToList();
        if (starts.Count == 0)
        {
            return cause;
        }

        var names = facts.NamesOf([.. starts.Select(start => start.Author).Distinct().Order()]);
        var title = $"{cause.Title} {names} came back without the state of Raft, as after the loss of the data "
            + "directory. A server whose file node-id is gone too has a new node ID, unless that is configured.";
        if (!LacksLeaderSince(facts, starts[^1]))
        {
            var advice = cause.Advice is StoppedProcesses.ShutdownAdvice ? RestartAdvice : cause.Advice;
            return cause with { Title = title, Advice = advice };
        }

        var rest = starts.TrueForAll(start => LostQuorum.WasRemovedBefore(facts, start.Author) || IsAdded(facts, start))
            ? "A leader has removed the old ID, and these logs end without one that could give the new ID a vote."
            : "Only a leader with a majority can replace the old ID, and these logs end without one.";
        int[] added = [.. starts.Where(one => IsAdded(facts, one)).Select(one => one.Author).Distinct().Order()];
        var copies = added.Length == 0
            ? "" : $" The last leader can have sent the data to {facts.NamesOf(added)}, or a part of it.";
        return cause with
        {
            Title = $"{title} {rest}{copies}",
            Advice = $"{Rescue}\n{cause.Advice}",
            Period = cause.Period with { Until = null, LastSeen = starts[^1].At },
        };
    }

    /// <summary>Returns a sentence for a headline that names nobody, if no leader follows such a restart.</summary>
    public static string? DescribeLasting(List<LikelyCause> causes, EndState state) =>
        state.Absent.Count == 0 && causes.Exists(cause => cause.Advice.Contains(Rescue, StringComparison.Ordinal))
            ? "But no election follows a restart without the state of Raft, so writes may fail." : null;

    /// <summary>Warns of servers that last started as the only voter, and have not elected themselves.</summary>
    public static IEnumerable<string> DescribeBootstrapMode(LogFacts facts) =>
        from start in FindStartsAsOnlyVoter(facts)
        let advice = HasGotVote(facts, start)
            ? "Turn that mode off before its next start: it can become a second leader."
            : "While it lists only itself as a Raft peer, it can become a second leader at any time. If the other "
                + "servers have a leader, start it again with an empty data folder, without that mode."
        select $"{facts.NameOf(start.Author)} started as the only voter at {facts.TimeOf(start.At)}, as in bootstrap "
            + $"mode without its data. {advice}";

    /// <summary>Returns whether such a server may still count only its own vote.</summary>
    public static bool HasLoneVoter(LogFacts facts) =>
        FindStartsAsOnlyVoter(facts).Any(start => !HasGotVote(facts, start));

    /// <summary>Warns if all servers came back without their state, and none ran on to hand it to another.</summary>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts) => facts.Restarts.TakeLast(MaxStarts)
        .Where(start => HasLostState(facts, start))
        .GroupBy(start => facts.Log.Elections
            .FirstOf(found => found.Kind == LogEventKind.LeadershipAcquired && found.At > start.At)?.At)
        .SelectMany(same => DescribeLoss(facts, [.. same.Reverse().DistinctBy(start => start.Author)])).TakeLast(1);

    /// <summary>Warns if a server that may lack writes was elected with the vote of one without a state.</summary>
    /// <remarks>A voter refuses a candidate that lacks its entries, but this one has none.</remarks>
    public static IEnumerable<DataWarning> DescribeStaleLeader(LogFacts facts) => (
        from start in facts.Restarts.TakeLast(MaxStarts)
        where HasLostState(facts, start)
        let won = FindWins(facts).FirstOf(one => one.At > start.At)
        let led = FindWins(facts).LastOf(one => one.At < start.At)
        where won is { } next && next.Author != start.Author && next.Author != led?.Author
            && !WasReplaced(facts, start, next.At)
        let warning = DescribeStaleLeader(facts, start, won.GetValueOrDefault())
        where warning is not null
        select warning).TakeLast(1);

    /// <summary>Warns of the same if only the log of the winner shows that its voter had no state.</summary>
    public static IEnumerable<DataWarning> DescribeEmptyVoter(LogFacts facts) => (
        from line in facts.Log.Side.Of(LogEventKind.FollowerEmpty).TakeLast(MaxStarts)
        where facts.Servers.Count <= RaftServers.UsualMinimum
        where FindWins(facts).Any(won => won.Author == line.Author && (won.At - line.At).Duration() <= Moment)
        where FindWins(facts).LastOf(won => won.At < line.At - Moment)?.Author != line.Author
        from away in facts.Servers
        where away != line.Author && facts.OutagesOf(away).Any(outage => outage is { IsOpen: true, Listers.Count: > 1 }
            && outage.Contains(line.At) && !(facts.Log.Members[away].Last > outage.From))
        let winner = facts.NameOf(line.Author)
        select new DataWarning(line.At, $"Data may be lost: {winner} was elected at {facts.TimeOf(line.At)} while "
            + $"{facts.NameOf(away)} was away, and the other server had no entries of Raft. Writes that had not "
            + $"reached {winner} are then gone. Copy the data folder of {facts.NameOf(away)} before it runs again: it "
            + "then drops them.") { HasRescue = true }).TakeLast(1);

    private static bool Covers(LikelyCause cause, LogEvent start)
    {
        // The others refuse a new address only after the start.
        var lead = cause.Kind == FaultKind.NameConflict ? StartDuration : TimeSpan.Zero;
        return (Consistency.IsEnd(cause) || cause.Kind == FaultKind.NameConflict)
            && cause.Members.Contains(start.Author)
            && start.At >= cause.Period.From - lead && start.At <= cause.Period.Until + StartDuration;
    }

    // Without the log of the last leader, only the servers that miss one show it.
    private static bool LacksLeaderSince(LogFacts facts, LogEvent start)
    {
        if (facts.Vacancies.Exists(vacancy => vacancy.Election is null
            && (vacancy.SilentSince ?? vacancy.From) <= start.At + Replacing))
        {
            return true;
        }

        return !facts.Log.Elections.Any(found => found.IsElection && found.At > start.At)
            && facts.Servers.Count >= RaftServers.UsualMinimum
            && !facts.Servers.Except(FindWithoutLeader(facts, start.At)).Any();
    }

    /// <summary>Returns the members that still find no leader, although one would have acted on a start.</summary>
    public static IEnumerable<int> FindWithoutLeader(LogFacts facts, TimeSpan start) => facts.Log.Elections
        .Where(found => found.Kind == LogEventKind.LeaderMissing && found.At > start + Replacing)
        .Where(found => facts.End - found.At <= MaxPause).Select(found => found.Author);

    /// <summary>Returns whether a leader has added a server since its start.</summary>
    public static bool IsAdded(LogFacts facts, LogEvent start) => facts.Log.Side.Of(LogEventKind.NonVoterAdded)
        .Any(found => found.Subject == start.Author && found.At >= start.At);

    // The others report the election of a server whose log is missing, or begins later.
    private static IEnumerable<LogEvent> FindWins(LogFacts facts) =>
        from found in facts.Log.Elections
        let name = LateElections.NameOfWinner(facts.Log, found)
        from winner in found.Kind == LogEventKind.LeadershipAcquired ? [found.Author]
            : facts.Servers.Where(server =>
                facts.NameOf(server) == name && !(facts.Log.Members[server].First < found.At - Moment))
        select found with { Author = winner };

    // A write is acknowledged when two of three servers have it, and the winner need not be one of them.
    private static DataWarning? DescribeStaleLeader(LogFacts facts, LogEvent start, LogEvent election)
    {
        var winner = facts.NameOf(election.Author);
        var emptied = facts.NameOf(start.Author);
        int[] away = [.. facts.Servers.Except([start.Author, election.Author]).Where(IsSilent)];
        int[] down =
        [
            .. away.Where(server => !(facts.Log.Members[server].Last >= election.At)
                && facts.OutagesOf(server).Any(outage => outage.IsOpen)),
        ];
        var hasRescue = down.Length > 0;
        var rescue = down switch
        {
            [] => "Check the keys.",
            [_] => $"Copy the data folder of {facts.NamesOf(down)} before it runs again: it then drops them.",
            _ => $"Copy the data folders of {facts.NamesOf(down)} before they run again: they then drop them.",
        };
        var isSmall = facts.Servers.Count <= RaftServers.UsualMinimum;
        if (isSmall && HasMissedEntries(facts, election.Author, start))
        {
            var amount = WereAwayTogether(facts, election, start)
                ? " There can have been none: the third server was missed at about the same time." : "";
            return new DataWarning(election.At, $"Data may be lost: {winner} had been away, and was elected at "
                + $"{facts.TimeOf(election.At)}, when {emptied} was back without the state of Raft and could vote for "
                + $"it. Writes from its absence are then gone.{amount} {rescue}") { HasRescue = hasRescue };
        }

        // The other servers can have been a majority without that vote.
        var drop = DescribeDrop(facts, start, election);
        var isVoteNeeded = away.Length > 0 && 2 * (facts.Servers.Count - away.Length - 1) <= facts.Servers.Count
            && !KnowsOfRemoval(facts, election.Author, start);
        if (!isVoteNeeded || (drop is not null && !hasRescue))
        {
            return drop;
        }

        return new DataWarning(election.At, $"Data may be lost: {winner} was elected at "
            + $"{facts.TimeOf(election.At)} while {facts.NamesOf(away)} {(away.Length == 1 ? "was" : "were")} away, so "
            + $"with the vote of {emptied}, which was back without the state of Raft. Writes that had not reached "
            + $"{winner} are then gone. {rescue}")
        {
            HasRescue = hasRescue,
        };

        // The new leader is refused by it, or misses it.
        bool IsSilent(int server)
        {
            var member = facts.Log.Members[server];
            var outage = facts.OutagesOf(server)
                .FirstOrDefault(one => one.IsFailed && one.Contains(election.At + StartDuration));
            var since = member.HasLog ? member.FindSilenceStart(election.At + StartDuration) : outage?.From;
            return outage is not null && since < start.At;
        }
    }

    // A candidate that has followed the leader which removed a server does not ask that one for its vote.
    private static bool KnowsOfRemoval(LogFacts facts, int candidate, LogEvent start)
    {
        var last = facts.About(start.Author, TimeSpan.MinValue, start.At - Moment)
            .LastOf(found => found is { Kind: LogEventKind.Left or LogEventKind.Joined, IsSecondPool: false });
        return last is { Kind: LogEventKind.Left, At: var at }
            && EventIndex.Within(facts.Log.Side.Of(LogEventKind.VoterRemoved), at - StartDuration, at + Moment).Any()
            && facts.Log.Members[candidate].First < at
            && !facts.OutagesOf(candidate).Any(outage => outage.IsFailed && outage.Contains(at));
    }

    // One entry can be a transaction with many keys.
    private static DataWarning? DescribeDrop(LogFacts facts, LogEvent start, LogEvent election) =>
        EventIndex.Within(facts.Log.Side.Of(LogEventKind.EntriesDropped), election.At, facts.End)
            .FirstOf(line => line.Author != start.Author && line.Author != election.Author
                && !facts.Log.Elections.Any(known => known.IsElection && known.Author == line.Author
                    && known.At > election.At && known.At < line.At - StartDuration)) is not { } drop ? null
            : new DataWarning(election.At, $"Data may be lost: {facts.AuthorOf(election)} was elected at "
                + $"{facts.TimeOf(election.At)}, when {facts.AuthorOf(start)} was back without the state of Raft and "
                + $"could vote for it. {facts.AuthorOf(drop)} had entries that it lacked, and dropped them at "
                + $"{facts.TimeOf(drop.At)}. They can be acknowledged writes: check the latest keys, and keep any "
                + $"earlier copy of the data folder of {facts.AuthorOf(drop)}.");

    // It was missed while the server that has lost its state still ran, and that one did not see it back for long.
    private static bool HasMissedEntries(LogFacts facts, int server, LogEvent start) => facts.OutagesOf(server).Any(
        outage => outage is { IsFailed: true, First.IsSecondPool: false } && outage.Listers.Contains(start.Author)
            && outage.From < start.At && !facts.By(start.Author, outage.From, start.At - StartDuration)
                .Any(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Subject == server));

    // One of three servers cannot store a write, unless it has elected itself alone.
    private static bool WereAwayTogether(LogFacts facts, LogEvent election, LogEvent start)
    {
        var outages = facts.Servers.Except([start.Author]).Select(server => facts.OutagesOf(server)
            .LastOrDefault(one => !one.First.IsSecondPool && one.Contains(start.At - StartDuration))).ToList();
        return outages is [{ } one, { } other] && (one.From - other.From).Duration() <= 2 * StartDuration
            && !FindWins(facts).Any(won => won.At > one.From && won.At < election.At - Moment);
    }

    private static bool WasReplaced(LogFacts facts, LogEvent start, TimeSpan until) => facts.Log.RaftConnections
        .Any(found => found.Subject == start.Author && found.At > start.At && found.At < until);

    // The starts are those before one election, the latest first.
    private static IEnumerable<DataWarning> DescribeLoss(LogFacts facts, List<LogEvent> starts)
    {
        int[] rest = [.. facts.Servers.Except(starts.Select(start => start.Author))];
        if (starts.Count <= rest.Length || rest.Any(server => HasRunSince(facts, server, starts[^1].At))
            || starts.Exists(start => MayHaveRunAt(facts, start, starts[^1].At)))
        {
            yield break;
        }

        if (rest.Length > 0 && starts.Exists(start => HasReceivedState(facts, start)))
        {
            yield break;
        }

        // A server that starts hears of old elections too.
        var unmet = rest.Where(server => IsMissedSince(facts, server, starts[^1].At)).Select(facts.NameOf).ToList();
        var hasLeader = facts.Log.Elections.Any(found => found.IsElection && found.At > starts[0].At
            && !unmet.Exists(name => name == LateElections.NameOfWinner(facts.Log, found)));
        var mayHaveLed = rest.Any(server => !facts.OutagesOf(server).Any(outage => outage.IsOpen)
            && facts.About(server, starts[^1].At, facts.End).Any(found => found.Kind == LogEventKind.Joined));
        if (rest.Length > 0 && (hasLeader || mayHaveLed) && !HasFormedCluster(facts, starts[0]))
        {
            yield return new DataWarning(starts, $"Data may be lost: all servers but {facts.NamesOf(rest)} came back "
                + $"without the state of Raft. If {facts.NamesOf(rest)} still had it, they got it from there: check "
                + "the keys before you restore anything.");
            yield break;
        }

        if (rest.Length > 0)
        {
            var areWaiting = !hasLeader && !HasFormedCluster(facts, starts[0]);
            var step = !areWaiting ? "Keep that data folder, and check the keys."
                : "Copy that data folder. If the others still have no leader, bring that server back with it: they can "
                    + "get the keys there.";
            yield return new DataWarning(starts, $"Data is lost unless it is still on {facts.NamesOf(rest)}: the other "
                + $"servers came back without the state of Raft. {step}") { HasRescue = areWaiting };
            yield break;
        }

        yield return new DataWarning(starts, $"Data is lost if {facts.NamesOf(facts.Servers)} are all the servers: "
            + $"each came back without the state of Raft, {facts.Between(starts[^1].At, starts[0].At)}. They then form "
            + "a new cluster without the keys and ACLs of the old one. Unless a further server has its data, "
            + "restore a snapshot.");
    }

    private static bool IsMissedSince(LogFacts facts, int server, TimeSpan at) =>
        facts.OutagesOf(server).Any(outage => outage.IsOpen)
        && !facts.About(server, at, facts.End).Any(found => found.Kind == LogEventKind.Joined);

    private static bool HasFormedCluster(LogFacts facts, LogEvent start) =>
        facts.Log.Side.Of(LogEventKind.Bootstrapped).Concat(facts.Log.Side.Of(LogEventKind.FirstEntries))
            .Any(found => found.At > start.At);

    // A cluster that has just been formed has no snapshot to send.
    private static bool HasReceivedState(LogFacts facts, LogEvent start) => facts.Log.Side
        .Of(LogEventKind.SnapshotInstalled)
        .Any(found => found.Author == start.Author && found.At >= start.At && found.At - start.At <= Replacing);

    private static bool HasRunSince(LogFacts facts, int server, TimeSpan at) => facts.Log.Members[server].HasFile
        && (facts.Log.Members[server].Last > at || !facts.OutagesOf(server).Any(outage => outage.IsOpen));

    // Without the lines of the old process, only the others show that it was away.
    private static bool MayHaveRunAt(LogFacts facts, LogEvent start, TimeSpan at) => facts.Starts.BeginsLog(start)
        ? start.At - at > StartDuration && !facts.OutagesOf(start.Author).Any(outage => outage.Contains(at))
        : facts.By(start.Author, at, start.At).Any(one => one.At < start.At);

    /// <summary>Returns whether a server has started without the state of Raft that it had before.</summary>
    /// <remarks>One that has never known a leader has none to lose. The log of a new container cannot tell.</remarks>
    public static bool HasLostState(LogFacts facts, LogEvent start) => start.Number == 0
        && (IsOlderThanLogs(facts, start) || facts.Log.Elections.Any(found => found.IsElection && found.At < start.At
            && (found.Author == start.Author || facts.Starts.BeginsLog(start))));

    // The election of a cluster that has run for long is in no log any more.
    private static bool IsOlderThanLogs(LogFacts facts, LogEvent start) => facts
        .Within(TimeSpan.MinValue, start.At - StartDuration)
        .All(found => found is not { Kind: LogEventKind.Started, IsLateStart: false, Number: 0 }
            || facts.Restarts.Contains(found));

    private static IEnumerable<LogEvent> FindStartsAsOnlyVoter(LogFacts facts) =>
        from start in facts.Restarts.LatestFirst().DistinctBy(start => start.Author)
        where start.Number == 1 && facts.Servers.Count >= RaftServers.UsualMinimum
        where !facts.Log.Side.Of(LogEventKind.ElectedAlone)
            .Any(found => found.At > start.At && !LoneLeaders.IsOverturned(facts, found))
        where !facts.Log.Side.Of(LogEventKind.PeersRecovered)
            .Any(found => found.Author == start.Author && (found.At - start.At).Duration() <= StartDuration)
        select start;

    // With its vote, it gets the list of the leader.
    private static bool HasGotVote(LogFacts facts, LogEvent start) => facts.Log.VoteChanges
        .Any(found => found.Kind == LogEventKind.VoterAdded && found.Subject == start.Author && found.At > start.At);
}
