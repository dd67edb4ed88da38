namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Too few servers run or reach each other at the end of the logs to elect a leader. One sign is not enough: servers
/// that are gone can have been removed from the voters, and a member that finds no leader can be cut off.
/// </summary>
/// <param name="Headline">The claim, as a short sentence.</param>
/// <param name="Reason">The signs, as a sentence.</param>
/// <param name="IsCertain">Whether more than the end of their logs shows that most servers are down.</param>
internal sealed record LostQuorum(string Headline, string Reason, bool IsCertain)
{
    // A server misses the leader once before each election.
    private const int MinMisses = 2;

    // An agent without a leader says so again within this time.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(15);

    // A leader removes a server from Raft within this time of its leave.
    private static readonly TimeSpan MaxRemoval = TimeSpan.FromSeconds(10);

    /// <summary>Whether the servers only fail to store entries. They still answer a leader, so it can stay.</summary>
    public bool MayKeepLeader { get; private init; }

    /// <summary>Returns the loss of the quorum; null unless the logs show it.</summary>
    public static LostQuorum? Find(LogFacts facts, IReadOnlyList<LikelyCause> causes, EndState state)
    {
        // A filter can have dropped the lines of an election.
        if (facts.Log.IsFiltered || !facts.Log.Program.ReportsProbes)
        {
            return null;
        }

        // A server that has returned without its vote tells of that only after some failed elections.
        var clients = causes.Where(cause => cause is { Kind: FaultKind.DemotedServer, Period.Until: null })
            .SelectMany(cause => cause.Members).Intersect(facts.Servers);
        var returned = facts.Servers.Where(server => WasRemovedBefore(facts, server) && WasEverRemoved(facts, server))
            .Union(clients);
        return FindByMissingServers(facts, causes, state, returned: []) ?? FindByFailedStores(facts, causes, state)
            ?? FindByFailedElections(facts, causes, state) ?? FindByEndedServers(facts, state)
            ?? FindByMissingServers(facts, causes, state, [.. returned]);
    }

    /// <summary>Returns the loss if no server is left to report it, and the logs of most show their end.</summary>
    public static LostQuorum? FindByEndedServers(LogFacts facts, EndState state)
    {
        var gone = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left or Absence.Removed)
            .Where(one => facts.Servers.Contains(one.Member)).ToList();
        var ended = gone.FindAll(one =>
            OwnLines.FindFinalShutdown(facts, one.Member) is not null || ReportedExits.IsDown(facts, one.Member));
        if (gone.Count < Math.Max(facts.Servers.Count, RaftServers.UsualMinimum) || 2 * ended.Count <= gone.Count)
        {
            return null;
        }

        var last = ended.Max(one => one.Since.At);
        if (facts.Log.Elections.Any(found => found.IsElection && found.At > last)
            || gone.Except(ended).Any(one => facts.Log.Members[one.Member].Last > last))
        {
            return null;
        }

        var byRemoval = facts.Servers.ToLookup(server => WasRemovedBy(facts, server, last - MaxRemoval));
        var order = byRemoval.Count < 2 ? "" : AdviseOrder(facts, [.. byRemoval[true]], [.. byRemoval[false]]);
        return new LostQuorum(
            $"The servers have lost their quorum{ConditionOf(facts)}: writes fail.",
            $"All of the servers {facts.NamesOf(facts.Servers)} are missing.{order}",
            IsCertain: true);
    }

    /// <summary>Returns whether a server was removed while there was still a leader to take its vote.</summary>
    public static bool WasRemovedBefore(LogFacts facts, int server) =>
        FindStart(facts) is { } lost && (WasRemovedBy(facts, server, lost - MaxRemoval)
            || (WasRemovedBy(facts, server, lost) && HasBegunRemoval(facts, server, lost))
            || IsOutsideLastList(facts, server, lost))
        && !WasLastToLeave(facts, server) && !IsRecoveredSince(facts, server, lost);

    /// <summary>Returns whether a server has taken its voters from peers.json after a time.</summary>
    public static bool IsRecoveredSince(LogFacts facts, int server, TimeSpan time) =>
        facts.Log.Side.Of(LogEventKind.PeersRecovered).Any(found => found.Author == server && found.At > time);

    // The last voter leaves the gossip, but cannot remove itself from Raft.
    private static bool WasLastToLeave(LogFacts facts, int server) => facts.About(server)
        .LastOf(found => found is { Kind: LogEventKind.Left, IsSecondPool: false }) is { IsForced: false } leave
        && facts.Servers.TrueForAll(other => other == server || WasRemovedBy(facts, other, leave.At - Moment));

    /// <summary>Returns whether the last removal before a time lists the voters without a server.</summary>
    /// <remarks>The gossip can lack that server, or know it under a new ID.</remarks>
    public static bool IsOutsideLastList(LogFacts facts, int server, TimeSpan lost)
    {
        if (facts.Log.Side.Of(LogEventKind.VoterRemoved).LastOf(found => found.At <= lost) is not { } removal
            || facts.Log.VoteChanges.Any(found => found.At >= removal.At)
            || facts.Log.Elections.Any(found => found.IsElection && found.At > removal.At + MaxRemoval))
        {
            return false;
        }

        return RaftMembers.Lack(facts, removal, server);
    }

    // A server of Raft uses a new list of voters as soon as it has written it, also if that is never committed.
    private static bool HasBegunRemoval(LogFacts facts, int server, TimeSpan lost) =>
        facts.About(server, lost - MaxRemoval, lost)
            .LastOf(found => found is { Kind: LogEventKind.Left, IsForced: true }) is { } leave
        && EventIndex.Within(facts.Log.Side.Of(LogEventKind.VoterRemoved), leave.At - Moment, lost).Any();

    // A server is removed from the voters by a write, so only a removal before the first failed write counts.
    private static LostQuorum? FindByFailedStores(LogFacts facts, IReadOnlyList<LikelyCause> causes, EndState state)
    {
        var faults = FailedStores.FindLasting(causes);
        var stalls = StalledFollowers.FindLasting(facts, state);
        if (faults.Count + stalls.Count == 0)
        {
            return null;
        }

        var since = faults.Select(fault => fault.From).Concat(stalls.Select(same => same[0].At)).Min();
        int[] unable = [.. faults.SelectMany(fault => fault.Members).Order()];
        int[] stalled = [.. stalls.Select(same => same[0].Subject).Except(unable).Order()];
        var gone = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Removed).Select(one => one.Member)
            .Intersect(facts.Servers).Except(unable).ToLookup(server => WasRemovedBy(facts, server, since));
        var left = state.Absent.Where(one => one.Kind == Absence.Left).Select(one => one.Member);

        // A removal takes effect before it is stored. A server that has returned meanwhile then waits for its vote.
        var waiting = facts.Servers.Except(state.Absent.Select(one => one.Member)).Except(unable).Except(stalled)
            .Where(server => RaftMembers.FindTimesOutside(facts, server)
                .Any(time => time.From > since && time.To == facts.End));
        int[] former = [.. left.Intersect(facts.Servers).Concat(gone[true]).Concat(waiting).Order()];
        var voters = facts.Servers.Count - former.Length;
        int[] down = [.. gone[false].Order()];
        if (facts.Servers.Count < RaftServers.UsualMinimum
            || 2 * (unable.Length + stalled.Length + down.Length) < voters)
        {
            return null;
        }

        string[] reasons =
        [
            .. Tell(unable, "cannot write the log of Raft"),
            .. Tell(stalled, $"{(stalled.Length == 1 ? "gets" : "get")} no entries from the leader"),
            .. Tell(down, down.Length == 1 ? "is missing" : "are missing"),
            .. Tell(former, "had left or been removed"),
        ];
        return new LostQuorum(
            $"Too few servers can store new entries{ConditionOf(facts)}: writes fail or hang.",
            $"Of {facts.Servers.Count} servers, {string.Join(", and ", reasons)}.",
            IsCertain: true) { MayKeepLeader = true };

        string[] Tell(int[] servers, string what) => servers.Length == 0 ? [] : [$"{facts.NamesOf(servers)} {what}"];
    }

    // Only a leader can add a server again, so one that it had removed does not help to elect the next.
    private static string DescribeFormerVoters(LogFacts facts, List<AbsentMember> gone, List<int> away)
    {
        // A recovery with peers.json replaces the list of voters.
        if (FindStart(facts) is not { } lost || facts.Servers.Exists(server => IsRecoveredSince(facts, server, lost)))
        {
            return "";
        }

        var running = facts.Servers.Where(server => WasRemovedBefore(facts, server));
        var byRemoval = gone.Select(one => one.Member).Union(away).Union(running).Order()
            .ToLookup(server => WasRemovedBefore(facts, server));
        return byRemoval.Count < 2 ? DescribeUnseenRemoval(gone)
            : AdviseOrder(facts, [.. byRemoval[true]], [.. byRemoval[false]]);
    }

    private static TimeSpan? FindStart(LogFacts facts) => facts.Vacancies is [.., { Election: null } vacancy]
        ? vacancy.From : facts.Log.Elections.LatestFirst().TakeWhile(found => !found.IsElection)
            .LastOf(miss => !IsOfReturn(facts, miss))?.At;

    // A server that wakes up misses the leader for a moment, and writes no line when it has found the same one again.
    private static bool IsOfReturn(LogFacts facts, LogEvent miss) => facts
        .About(miss.Author, miss.At - Moment, miss.At + Moment).Any(found => found.Kind == LogEventKind.Joined);

    // A leader removes a failed server within seconds.
    private static string DescribeUnseenRemoval(List<AbsentMember> gone) =>
        gone.Count > 1 && gone.Exists(one => one.Since.Basis == TimeBasis.Open)
            ? " A server that a leader has removed before these logs begin is no voter, and its start need not restore "
                + "the majority: begin with the one that ran last." : "";

    private static bool WasEverRemoved(LogFacts facts, int server) =>
        facts.About(server).Any(found => found.Kind == LogEventKind.Left)
        || facts.Log.VoteChanges.LastOf(found => found.Subject == server) is { Kind: not LogEventKind.VoterAdded };

    private static bool WasRemovedBy(LogFacts facts, int server, TimeSpan time) => facts
        .About(server, TimeSpan.MinValue, time)
        .Where(found => found.Kind == LogEventKind.Left || found.Author != server) // It lists itself at each start.
        .LastOf(found => found is { Kind: LogEventKind.Left or LogEventKind.Joined, IsSecondPool: false })
        is { Kind: LogEventKind.Left } leave && !UnfinishedLeaves.FindLasting(facts).Contains(server)
        && !facts.Log.VoteChanges.Any(found => found.Kind == LogEventKind.VoterAdded && found.Subject == server
            && found.At > leave.At);

    // Servers that run can be cut off from each other. A server without a leader starts an election every 5 to 10 s.
    private static LostQuorum? FindByFailedElections(LogFacts facts, IReadOnlyList<LikelyCause> causes, EndState state)
    {
        var elected = facts.Log.Elections.LastOf(found => found.IsElection)?.At ?? TimeSpan.MinValue;
        var gone = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member);
        var misses = facts.Log.Elections.Where(found => found.Kind == LogEventKind.LeaderMissing && found.At > elected)
            .ToLookup(found => found.Author, found => found.At);

        // A server that is missed, and has written nothing since, cannot lead a majority that finds no leader.
        var silent = state.Absent.Where(one => !(facts.Log.Members[one.Member].Last > one.Since.At))
            .Select(one => one.Member).Where(server => facts.Log.Members[server].HasFile);
        int[] running = [.. facts.Servers.Except(gone).Except(silent)];
        if (facts.Servers.Count < RaftServers.UsualMinimum || 2 * running.Length <= facts.Servers.Count
            || !Array.TrueForAll(running, HasFailedRepeatedly))
        {
            return null;
        }

        var since = running.Max(FindFirstMissOfProcess);
        var isBlockTold = causes.Any(cause => cause is { Kind: FaultKind.BlockedRaft, Period.Until: null });
        var timeouts = isBlockTold ? null : DescribeCut(facts, causes, running) ?? DescribeTimeouts(facts, running);
        var reason = DescribeTooFewVoters(facts, running, since) ?? timeouts ?? DescribeRemovals(facts, running);
        if (TlsFailures.DescribeLasting(facts, causes) is { } errors)
        {
            reason = $" {errors}{reason}";
        }

        return new LostQuorum(
            $"The servers elect no leader{ConditionOf(facts)}: writes fail.",
            $"{facts.NamesOf(running)} run, but each has found no leader from {facts.TimeOf(since)} on.{reason}",
            IsCertain: true);

        TimeSpan FindFirstMissOfProcess(int server)
        {
            var start = facts.Restarts.LastOf(one => one.Author == server)?.At ?? TimeSpan.MinValue;
            return misses[server].FirstOrDefault(at => at >= start, start);
        }

        bool HasFailedRepeatedly(int server) => misses.Contains(server)
            && misses[server].Last() - misses[server].First() > MaxElection
            && facts.End - misses[server].Last() <= MaxElection
            && LeaderVacancy.FindKnown(facts, server, misses[server].First()) is null;
    }

    // No repair of the network helps then: only a leader can add a server again.
    private static string? DescribeTooFewVoters(LogFacts facts, int[] running, TimeSpan since)
    {
        var removed = facts.Servers.FindAll(server =>
            WasRemovedBy(facts, server, since) || WasRemovedBefore(facts, server) || LacksVote(facts, server));
        int[] idle = [.. running.Intersect(removed)];
        int[] needed = [.. facts.Servers.Except(running).Except(removed)];
        var isTooFew = idle.Length > 0 && needed.Length > 0 && running.Length - idle.Length <= needed.Length;
        return isTooFew ? AdviseOrder(facts, idle, needed) : null;
    }

    // Only the leader that gives the vote reports it.
    private static bool LacksVote(LogFacts facts, int server) =>
        facts.Log.VoteChanges.LastOf(found => found.Subject == server) is { Kind: LogEventKind.NonVoterAdded } added
        && facts.Servers.TrueForAll(other => facts.Log.Members[other].First <= added.At)
        && !LoneLeaders.IsOverruled(facts, added);

    private static string DescribeRemovals(LogFacts facts, int[] running) => running.Length < facts.Servers.Count
        && (!facts.AreAllServersKnown || Array.Exists(running, server => WasEverRemoved(facts, server)))
            ? " If one of them was removed earlier, it is no voter: start all that are down. Also check the port of "
                + "Raft between those that run."
            : "";

    // Those that are needed can also be frozen or cut off, so a start need not be the remedy.
    private static string AdviseOrder(LogFacts facts, int[] removed, int[] needed)
    {
        var hasNew = Array.Exists(removed, server => facts.About(server).All(found => found.Kind != LogEventKind.Left)
            && facts.Next(server, LogEventKind.Started, TimeSpan.MinValue)?.Number == 0
            && facts.Restarts.All(start => start.Author != server));
        var which = hasNew ? "is new or was removed earlier" : "was removed earlier";
        return $" A server that {which} has no vote, which holds for {facts.NamesOf(removed)}: "
            + $"bring back {facts.NamesOf(needed)} first. A start without the old data can lose writes.";
    }

    // Connections then time out in both directions, and at every port.
    private static string? DescribeCut(LogFacts facts, IReadOnlyList<LikelyCause> causes, int[] running)
    {
        var cuts = causes.Where(cause => cause.Kind == FaultKind.Partition)
            .Select(cut => FarSides.WithRepair(facts, cut));
        int[] apart = [.. running.Intersect(cuts.SelectMany(cut => cut.Affected))];
        return apart.Length == 0 || apart.Length == running.Length ? null
            : $" The network divides the servers, and cuts off {facts.NamesOf(apart)}: repair that first.";
    }

    // A candidate asks each server for its vote, and a connection takes 10 s to time out.
    private static string? DescribeTimeouts(LogFacts facts, int[] running)
    {
        var byAge = facts.Log.RaftTimeouts.Where(found => facts.End - found.At <= 2 * MaxElection
                && running.Contains(found.Author) && running.Contains(found.Subject))
            .Where(found => !MovedMembers.IsOutdated(facts, found))
            .ToLookup(found => MovedMembers.IsOfOldAddress(facts, found));
        var timeouts = byAge[false].ToList();
        int[] moved = [.. byAge[true].Where(found => MovedMembers.IsUnknownTo(facts, found.Author, found.Subject))
            .Select(found => found.Subject).Distinct().Order()];
        var origin = timeouts.DistinctBy(found => found.Author).ToList() is [var only]
            ? $" Only {facts.NameOf(only.Author)} reports them, so the fault can be on its side." : "";
        int[] unreached = [.. timeouts.Select(found => found.Subject).Distinct().Order()];
        return (unreached, RaftPort.FindEnds(timeouts)) switch
        {
            ([], _) when moved.Length > 0 => $" Raft still dials the old address of {facts.NamesOf(moved)}. It takes "
                + "a new one only after the gossip has accepted that, so stop no server meanwhile.",
            ([], _) => null,
            ([_, _, ..], [var common]) when unreached.Contains(common) =>
                $" Connections of Raft to and from {facts.NameOf(common)} time out: repair its network first.",
            _ => $" Connections to {facts.NamesOf(unreached)} time out at the port of Raft: repair that first.{origin}",
        };
    }

    // A peer that is known only by its address is not among the servers that are counted.
    private static string ConditionOf(LogFacts facts) => facts switch
    {
        { AreAllServersKnown: true } => "",
        _ when facts.Log.RaftRefusals.Any(found => found.Subject >= facts.MemberCount
            && !facts.MembersAtHostOf(found).Any()) => ", unless further ones run",
        _ => $", if there are only these {facts.Servers.Count}",
    };

    private static LostQuorum? FindByMissingServers(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, EndState state, int[] returned)
    {
        var servers = facts.Servers;
        var gone = state.Absent
            .Where(one => one.Kind is Absence.Down or Absence.Left && servers.Contains(one.Member)).ToList();
        var away = state.Absent.Where(one => one.Kind is Absence.Removed or Absence.LeftOrRemoved)
            .Select(one => one.Member).Intersect(servers).ToList();
        var nonVoters = RaftPort.FindNonVoters(facts).Union(returned);
        int[] removed = [.. nonVoters.Union(away).Except(gone.Select(one => one.Member)).Order()];
        var voters = servers.Count - removed.Length;
        if (servers.Count < RaftServers.UsualMinimum || gone.Count == 0 || 2 * gone.Count < voters)
        {
            return null;
        }

        var rest = servers.Except(gone.Select(one => one.Member)).ToList();
        var clients = facts.Authors.Except(servers);
        var witnesses = rest switch
        {
            [] => clients,
            _ when rest.Intersect(facts.Authors).Any() => rest.Except(away).Except(returned),
            _ => clients.Except(state.Absent.Select(one => one.Member)),
        };
        if (rest.Exists(server => RaftServers.Leads(facts, server)) || FindLastMiss(facts, witnesses) is not { } miss
            || gone.Exists(one => (Onsets.FindEarlierMiss(facts, one.Member, one.Since.At) ?? one.Since.At) > miss.At))
        {
            return null;
        }

        // Servers that count as down only because their logs end can run behind a cut, and have a leader there.
        var inferred = servers.FindAll(SilentMembers.FindInferredEnds(causes).Contains);
        var isCertain = 2 * inferred.Count <= voters;
        var mayRun = inferred.Count > 0
            || causes.Any(cause => StoppedProcesses.RestsOnRefusals(cause) && cause.Members.Any(servers.Contains));
        var who = (isCertain, mayRun) switch
        {
            (false, _) => "Unless they are only cut off, the servers have",
            (_, true) => "The servers seem to have",
            _ => "The servers have",
        };
        var missed = miss.Kind == LogEventKind.ServerMissing ? "server" : "leader";
        var oldNames = servers.FindAll(server => RenamedAgents.TakesNewVote(facts, server));
        var count = gone.Count(one => !oldNames.Contains(one.Member));
        var failed = state.Absent.Where(one => one.Kind == Absence.ListedAsFailed).Select(one => one.Member);
        var bound = failed.Intersect(rest).Except(removed).Any() ? "at least " : "";
        var missing = count == 1 ? $"{bound}1 is missing" : $"{bound}{count} are missing";
        var withoutVote = removed.Length == 0 ? "" : $", {facts.NamesOf(removed)} had no vote";
        return new LostQuorum(
            $"{who} lost their quorum{ConditionOf(facts)}: writes fail.",
            $"Of the servers {facts.NamesOf([.. servers.Except(oldNames)])}, {missing}{withoutVote}, and "
            + $"{facts.NameOf(miss.Author)} still found no {missed} at {facts.TimeOf(miss.At)}."
            + DescribeFormerVoters(facts, gone, away),
            isCertain);
    }

    // An election that any member reports outdates all earlier misses.
    private static LogEvent? FindLastMiss(LogFacts facts, IEnumerable<int> witnesses)
    {
        var authors = witnesses.ToHashSet();
        var elected = facts.Log.Elections.LastOf(found => found.IsElection)?.At ?? TimeSpan.MinValue;
        var misses = facts.Log.Elections.Concat(facts.Log.ServerSearches).Concat(facts.Log.RaftExclusions)
            .Where(found => found.At > elected && authors.Contains(found.Author))
            .Where(found => LeaderVacancy.FindKnown(facts, found.Author, found.At) is null)
            .Where(found => found.Kind is not (LogEventKind.LeadershipLost or LogEventKind.ServerFound))
            .OrderBy(found => found.At).ToList();
        return misses.Count >= MinMisses && facts.End - misses[^1].At <= MaxPause ? misses[^1] : null;
    }
}
