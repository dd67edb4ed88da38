using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Tells the servers, which elect the leader, from the other members.</summary>
internal static class RaftServers
{
    /// <summary>How to make a server that is stopped the only voter, as the end of a sentence.</summary>
    public const string PeersSteps = "write raft/peers.json into its data folder, with [{\"id\": \"ID\", \"address\": "
        + "\"HOST:8300\"}] and the ID from its file node-id, and start it.";

    /// <summary>How to recover if several servers can have data. A voter that was behind once lacked 30 keys.</summary>
    public const string Recovery = "Compare last_log_term, then last_log_index, in \"consul info\" on all servers, and "
        + $"stop them. On the one with the highest, {PeersSteps} Once it leads, start the others with empty data "
        + "folders. Writes that it had not got are lost.";

    /// <summary>What to do if the servers that a majority needs cannot be started.</summary>
    public const string LastResort = "If too few can return with their data, do not start empty ones in their "
        + "place. See the guide \"Watching a running cluster\" on a recovery, which can lose writes.";

    /// <summary>The smallest number of servers that survives a failure.</summary>
    public const int UsualMinimum = 3;

    private const int MaxFailures = 200;
    private const int FirstLines = 10; // Nearly each line of a server shows its role.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxUntilVote = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan MaxLease = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(20);
    private static readonly PhraseSearch OfServer = new(ProgramCatalog.Logs.SelectMany(log => log.ServerMarks));

    /// <summary>Says which servers take part in the gossip, but were last told that they have no vote.</summary>
    public static IEnumerable<string> DescribeNonVoters(LogFacts facts, EndState state) =>
        from last in FindLostVotes(facts, state)
        let change = last.Kind == LogEventKind.PeerRemoved
            ? $"was removed from Raft on request (remove-peer) at {facts.TimeOf(last.At)}, and no known line adds it "
                + "again. That needs a leader, and then takes up to a minute if the server still runs."
            : $"was added to Raft without a vote at {facts.TimeOf(last.At)}, and {DescribeSequel(facts, last)}"
        select $"{facts.NameOf(last.Subject)} {change} Check that it is a voter before you stop another server.";

    /// <summary>Says that only a server that was taken out of Raft misses the leader; null if that is not so.</summary>
    public static string? DescribeRemovedPeer(LogFacts facts)
    {
        if (facts.Log.VoteChanges.LastOf(found => found.Kind == LogEventKind.PeerRemoved) is not { } removal)
        {
            return null;
        }

        var authors = facts.Log.Elections.Where(found => found.Kind == LogEventKind.LeaderMissing)
            .Where(found => found.At > removal.At).Select(found => found.Author).Distinct();
        return !authors.SequenceEqual([removal.Subject]) ? null : $"{facts.NameOf(removal.Subject)} found no leader "
            + $"after it was removed from Raft at {facts.TimeOf(removal.At)}, which explains that. If the leader does "
            + "not add it again, restart it.";
    }

    /// <summary>Names the servers that run again after their removal, and still miss the leader; or null.</summary>
    public static string? DescribeOutsiders(LogFacts facts, EndState state)
    {
        var outside = FindOutsiders(facts, state);
        return outside.Count == 0 ? DescribeCandidates(facts, state)
            : $"No known line adds {facts.NamesOf(outside)} to Raft again after a removal: check the voters before you "
                + "stop a server.";
    }

    /// <summary>Says of an incident that is over which servers have lost their vote in it, and still lack it.</summary>
    public static LikelyCause WithLostVote(LogFacts facts, LikelyCause incident, EndState state)
    {
        if (incident.Period.Until is not { } until)
        {
            return incident;
        }

        var removed = incident.Members.Intersect(facts.Servers).Except(state.Absent.Select(one => one.Member))
            .Where(server => facts.OutagesOf(server).LastOrDefault(one => one.IsFailed && !one.First.IsSecondPool)
                is { } last && last.From <= until && last.End >= incident.Period.From).ToList();
        if (removed.Count == 0)
        {
            return incident;
        }

        int[] idle = [.. removed.Intersect(RaftPort.FindNonVoters(facts).Concat(FindOutsiders(facts, state)))];
        var title = $"{incident.Title} {facts.NamesOf(idle)} may still have no vote in Raft.";
        var advice = incident.Advice is not StoppedProcesses.ShutdownAdvice ? incident.Advice
            : "Even if you planned it, check that a server votes again before you stop another: writes need a majority "
                + "of the voters.";
        return idle.Length == 0 ? incident : incident with { Title = title, Advice = advice };
    }

    /// <summary>Returns the servers that take part in the gossip, but for which any line denies a vote.</summary>
    public static IEnumerable<int> FindWithoutVote(LogFacts facts, EndState state) => FindLostVotes(facts, state)
        .Select(last => last.Subject).Union(RaftPort.FindNonVoters(facts)).Union(FindOutsiders(facts, state))
        .Union(facts.Servers.Where(server => LacksLeader(facts) && LostQuorum.WasRemovedBefore(facts, server)))
        .Except(state.Absent.Select(one => one.Member));

    // A leader that is frozen writes no end of its term.
    private static bool LacksLeader(LogFacts facts) => facts.Vacancies is [.., { Election: null }]
        || facts.Log.Elections is [.., { Kind: LogEventKind.LeaderMissing }];

    private static IEnumerable<LogEvent> FindLostVotes(LogFacts facts, EndState state) =>
        from last in facts.Log.VoteChanges.LatestFirst().DistinctBy(found => found.Subject)
        where last.Kind != LogEventKind.VoterAdded && last.Subject < facts.MemberCount
            && state.Absent.All(one => one.Member != last.Subject) && !LoneLeaders.IsOverruled(facts, last)
            && !facts.Log.Elections.Any(found => found.Kind == LogEventKind.LeadershipAcquired
                && found.Author == last.Subject && found.At > last.At)
            && !facts.Log.VoteChanges.Any(found => found.Kind != LogEventKind.PeerRemoved
                && found.Author == last.Subject && found.At > last.At)
        select last;

    private static List<int> FindOutsiders(LogFacts facts, EndState state)
    {
        if (facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeadershipAcquired) is not { } won
            || !Leads(facts, won.Author) || state.Absent.Any(one => one.Member == won.Author))
        {
            return [];
        }

        var present = facts.Servers.Except(state.Absent.Select(one => one.Member));
        return [.. present.Except([won.Author]).Where(one => IsOutside(facts, one, won.At) || IsUnlisted(facts, one))];
    }

    // The line of a removal can be in a log that is gone. A leader tries each server that it has, also a blocked one.
    private static string? DescribeCandidates(LogFacts facts, EndState state)
    {
        var from = facts.End - 2 * MaxRetry;
        var rejections = EventIndex.Within(facts.Log.Side.Of(LogEventKind.VoteRejected), from, facts.End)
            .Where(found => Leads(facts, found.Author));
        var hasElection = facts.Log.Elections.Any(found => found.IsElection && found.At > from);
        var failures = facts.Log.RaftTimeouts.Concat(facts.Log.RaftRefusals).Concat(facts.Log.RaftStalls)
            .Concat(facts.Log.TlsErrors).Where(found => found.At >= from - MaxRetry);
        int[] candidates =
        [
            .. rejections.GroupBy(found => found.Subject).Where(own => own.Last().At - own.First().At >= MaxRetry)
                .Select(own => own.Key).Intersect(facts.Servers).Except(state.Absent.Select(one => one.Member))
                .Except(FindLostVotes(facts, state).Select(last => last.Subject)).Order(),
        ];
        return candidates.Length == 0 || hasElection || failures.Any() ? null
            : $"The leader keeps refusing to vote for {facts.NamesOf(candidates)}, as it does after a removal from "
                + "Raft: check the voters before you stop a server.";
    }

    // A leader removes itself at its old address, and the gossip shows nothing of that.
    private static bool IsUnlisted(LogFacts facts, int server) =>
        facts.Log.Side.Of(LogEventKind.VoterRemoved) is [.., var removal] && removal.Author == server
        && RaftMembers.Lack(facts, removal, server) && !facts.Log.VoteChanges.Any(found => found.At > removal.At);

    private static bool IsOutside(LogFacts facts, int server, TimeSpan election) =>
        facts.About(server).LastOf(found => found.Kind == LogEventKind.Left) is { } leave
        && facts.Log.Side.Of(LogEventKind.VoterRemoved).Any(found => (found.At - leave.At).Duration() <= MaxRetry)
        && !facts.Log.VoteChanges.Any(found => found.Subject == server && found.At > leave.At)
        && facts.Log.Elections.LastOf(found => found.Author == server) is { Kind: LogEventKind.LeaderMissing } miss
        && miss.At > election + MaxLease && facts.End - miss.At <= MaxRetry;

    /// <summary>Returns the members that the lines show as servers. Logs without their start can lack some.</summary>
    /// <remarks>Only servers are in the second pool. Those of other data centers are not in the first.</remarks>
    public static List<int> Find(LogFacts facts)
    {
        var pooled = facts.Log.Events.Concat(facts.Log.Echoes).Where(found => found.IsSecondPool).ToList();
        var servers = pooled.Select(found => found.Subject).Distinct()
            .Where(member => facts.Log.Members[member].HasFile || facts.About(member).Any(one => !one.IsSecondPool))
            .ToHashSet();
        servers.UnionWith(pooled.Select(found => found.Author));
        servers.UnionWith(facts.Log.RaftRefusals.Concat(facts.Log.RaftTimeouts)
            .SelectMany(found => new[] { found.Author, found.Subject }));
        servers.UnionWith(facts.Log.Elections.Where(IsOfLeader).Select(found => found.Author));
        servers.UnionWith(facts.Authors.Where(member => facts.By(member).Take(FirstLines)
            .Any(found => found.Line >= 0 && OfServer.IsIn(facts.Log.Texts[found.Line]))));
        if (servers.Count > 0)
        {
            // The logs of servers that have restarted can lack one that is down. Clients still name it.
            servers.UnionWith(facts.Log.Side.Of(LogEventKind.ServerRemoved).Select(found => found.Subject));
        }

        return [.. servers.Where(member => member < facts.MemberCount).Order()];
    }

    /// <summary>Returns whether a log has the start of a server, the joins of the others, and an election.</summary>
    public static bool AreAllKnown(LogFacts facts) => facts.Authors.Any(member =>
        facts.Next(member, LogEventKind.Started, TimeSpan.MinValue) is { } start
        && facts.Log.Elections.Any(found => found.IsElection && found.Author == member && found.At > start.At)
        && facts.By(member, start.At, facts.End).Where(found => found.IsSecondPool && found.Kind == LogEventKind.Joined)
            .DistinctBy(found => found.Subject).Count() >= UsualMinimum);

    /// <summary>Returns whether most of the known servers are among some members.</summary>
    public static bool HaveMajority(LogFacts facts, IEnumerable<int> members) =>
        facts.Servers.Count >= UsualMinimum && 2 * facts.Servers.Intersect(members).Count() > facts.Servers.Count;

    /// <summary>Returns whether the log of a server ends with it as the leader.</summary>
    /// <remarks>A tail can have lost the election. Only a leader changes the voters.</remarks>
    public static bool Leads(LogFacts facts, int server) =>
        (facts.Log.Elections.LastOf(found => found.Author == server && IsOfLeader(found))
            ?? facts.Log.Side.Of(LogEventKind.VoterRemoved).LastOf(found => found.Author == server))
            is { Kind: LogEventKind.LeadershipAcquired or LogEventKind.VoterRemoved } sign
        && facts.Next(server, LogEventKind.Started, sign.At) is null;

    /// <summary>Returns the missed servers that have fallen silent, if the rest is no majority; else none.</summary>
    public static int[] FindSilentMajority(LogFacts facts, EndState state)
    {
        // A server that runs would soon confirm a true suspicion.
        var areAllMissed = !facts.Servers.Except(state.Absent.Select(one => one.Member)).Any();
        int[] silent =
        [
            .. state.Absent.Where(one => one.Kind is Absence.Down or Absence.ListedAsFailed
                    || (one.Kind == Absence.Suspected && areAllMissed))
                .Where(one => facts.Log.Members[one.Member].Last <= one.Since.At).Select(one => one.Member)
                .Union(state.Absent.Select(one => one.Member).Where(one => FailedStarts.FindError(facts, one) != null))
                .Intersect(facts.Servers).Order(),
        ];
        var isLed = facts.Servers.Except(silent).Any(server => Leads(facts, server));

        // The others have elected a leader without them, as after a recovery with peers.json.
        var lost = state.Absent.Where(one => silent.Contains(one.Member)).Max(one => (TimeSpan?)one.Since.At);
        isLed |= facts.Log.Elections.LastOrNull() is { IsElection: true } election && election.At > lost + MaxLease;
        isLed |= WereRemovedInTurn(facts, silent);
        return HaveMajority(facts, silent) && !isLed && !facts.Log.IsFiltered ? silent : [];
    }

    /// <summary>Returns the times in which all servers were listed as failed, and wrote nothing.</summary>
    /// <remarks>Servers that are only cut off report that. A log that ends may only have been copied early.</remarks>
    public static IEnumerable<IncidentPeriod> FindCommonSilences(LogFacts facts)
    {
        if (!facts.AreAllServersKnown || facts.Log.IsFiltered
            || !facts.Servers.TrueForAll(server => facts.Log.Members[server].HasLog))
        {
            yield break;
        }

        foreach (var from in facts.Servers.SelectMany(FailuresOf).Select(one => one.From).Order().TakeLast(MaxFailures))
        {
            var returns = facts.Servers.ConvertAll(server => facts.By(server, from, facts.End).FirstOrNull()?.At);
            var until = returns.Min();
            var isCommon = 2 * returns.Count(at => at is not null) > returns.Count
                && facts.Servers.TrueForAll(server => FailuresOf(server).Any(one => one.Contains(from)));
            if (isCommon && until - from > MaxLease && !IsInTerm(facts, from)
                && !facts.Servers.Exists(server => WritesOn(server, from, until)))
            {
                yield return new IncidentPeriod(from, until);
            }
        }

        // Most lines of a leader are no events. A member that is cut off lists it as failed all the same.
        bool WritesOn(int server, TimeSpan from, TimeSpan? until) =>
            !(facts.Log.Members[server].FindSilenceStart(until.GetValueOrDefault() - Moment) <= from + Moment);

        // A leader and its follower can be quiet for minutes, while members that are cut off list both as failed.
        IEnumerable<LogOutage> FailuresOf(int server) => facts.OutagesOf(server)
            .Where(outage => outage is { IsFailed: true, First.IsSecondPool: false })
            .Where(outage => Onsets.HasCredibleWitness(facts, outage));
    }

    // The verdicts of members that have yet to meet the restarted servers last beyond their election.
    private static bool IsInTerm(LogFacts facts, TimeSpan at) =>
        facts.Log.Elections.LastOf(found => found.At <= at && IsOfLeader(found)) is
            { Kind: LogEventKind.LeadershipAcquired } won
        && facts.OutagesOf(won.Author).Any(outage => outage.From < won.At && outage.Contains(at));

    // A leader removes each failed server from the voters, so most can fail in turn without a loss of the quorum.
    private static bool WereRemovedInTurn(LogFacts facts, int[] servers)
    {
        var removals = Array.ConvertAll(servers, server => facts.OutagesOf(server)
            .Select(outage => Removals.FindForced(facts, outage)).Max(removal => removal?.At));
        return removals.Length > 0 && Array.TrueForAll(removals, at => at is not null) && !facts.Log.Elections
            .Any(found => found.Kind == LogEventKind.LeaderMissing && found.At > removals.Max() - MaxRetry);
    }

    /// <summary>Says that a server which others miss still leads; null if none does.</summary>
    /// <remarks>A leader that reaches no majority steps down within seconds.</remarks>
    public static string? DescribeMissedLeader(LogFacts facts, List<LikelyCause> causes, EndState state) => (
        from absent in state.Absent
        where absent.Kind is Absence.Unreached or Absence.ListedAsFailed && !facts.Log.IsFiltered
        let last = facts.Log.Members[absent.Member].Last.GetValueOrDefault()
        let election = facts.Log.Elections.LastOf(found => found.Kind == LogEventKind.LeadershipAcquired)
        where election?.Author == absent.Member && Leads(facts, absent.Member) && last - absent.Since.At > MaxLease
        where !LoneLeaders.IsLone(facts, election.GetValueOrDefault())
        select $"But {facts.NameOf(absent.Member)} was the leader as of its last line at {facts.TimeOf(last)}, so "
            + DescribeSides(facts, causes, absent.Member)).FirstOrDefault();

    /// <summary>Says who leads beside a cut that lasts, if only that keeps servers away; otherwise null.</summary>
    public static string? DescribeLeaderBesideCut(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var cut = causes.Find(cause => cause.Kind == FaultKind.Partition && cause.Affected.Any(facts.Servers.Contains));
        if (cut is null || facts.Log.IsFiltered || state.Absent.Any(one => one.Kind != Absence.Unreached)
            || RivalLeaders.Find(facts) is not null
            || facts.Log.Elections.LastOf(IsOfLeader) is not { Kind: LogEventKind.LeadershipAcquired } won)
        {
            return null;
        }

        var last = facts.Log.Members[won.Author].Last.GetValueOrDefault();
        var isProved = Leads(facts, won.Author) && !cut.Members.Contains(won.Author)
            && last - cut.From > MaxLease && facts.End - last <= MaxRetry && !LoneLeaders.IsLone(facts, won);
        return isProved ? $"{facts.AuthorOf(won)} was the leader as of its last line at {facts.TimeOf(last)}, so its "
            + "side had the quorum." : null;
    }

    private static string DescribeSides(LogFacts facts, List<LikelyCause> causes, int leader)
    {
        int[] others =
        [
            .. causes.Where(cause => cause.Kind == FaultKind.Partition && cause.Affected.Contains(leader))
                .SelectMany(cut => DividedViews.LastingOf(facts, leader).SelectMany(outage => outage.Accusers)
                    .Except(cut.Members)).Distinct().Order(),
        ];
        var isListedByServer = DividedViews.LastingOf(facts, leader).SelectMany(outage => outage.Listers)
            .Any(lister => facts.Servers.Contains(lister) || !facts.AreAllServersKnown);
        const string Quorum = "its side had the quorum.";
        const string Writes = "Writes through servers that list it as failed still fail.";
        return (others, isListedByServer) switch
        {
            ([], true) => $"{Quorum} {Writes}",
            ([], false) => Quorum,
            _ when facts.AreAllServersKnown && !facts.Servers.Except(others).Except([leader]).Any() =>
                $"Raft still reached other servers, and only the gossip is cut. {Writes}",
            _ => $"{Quorum} The partition separates it from {facts.NamesOf(others)}.",
        };
    }

    /// <summary>Returns whether a member or the leader has returned since that member last missed one.</summary>
    /// <remarks>If the leader has not changed, the member then learns of it, and writes no line about that.</remarks>
    public static bool HasRegainedContact(LogFacts facts, int member, TimeSpan miss)
    {
        return facts.About(member, miss, facts.End).Any(found => IsReturn(found) && !LacksLeader(facts, found))
            || facts.By(member, miss, facts.End).Any(found => IsReturn(found) && Leads(facts, found.Subject));

        bool IsReturn(LogEvent found) => found.Kind == LogEventKind.Joined && found.Author != found.Subject
            && OwnSideReturns.IsBack(facts, found.Subject, found.At);
    }

    // Meeting a member that has found no leader either gives none.
    private static bool LacksLeader(LogFacts facts, LogEvent meeting) =>
        facts.Log.Elections.LastOf(found => found.IsElection || found.Author == meeting.Author)
            is { Kind: LogEventKind.LeaderMissing } miss
        && meeting.At - miss.At <= MaxRetry && LeaderVacancy.FindKnown(facts, miss.Author, miss.At) is null
        && !facts.Servers.Exists(server => Leads(facts, server));

    /// <summary>Returns an election after a failed connection that suggests a repair; null for none.</summary>
    /// <remarks>Servers can elect a leader beside a block, so the winner has to have missed several of them.</remarks>
    public static LogEvent? FindSignOfRepair(LogFacts facts, TimeSpan failure)
    {
        var election = facts.Log.Elections.FirstOf(one => one.Kind == LogEventKind.LeadershipAcquired
            && one.At > failure);
        var missed = facts.Log.RaftTimeouts.Concat(facts.Log.RaftRefusals)
            .Where(one => one.Author == election?.Author && (one.At - failure).Duration() <= MaxRetry);
        return missed.DistinctBy(one => one.Subject).Count() > 1 ? election : null;
    }

    /// <summary>Returns that sign as a further sentence; empty if there is none.</summary>
    public static string DescribeSignOfRepair(LogFacts facts, TimeSpan failure) =>
        FindSignOfRepair(facts, failure) is { } won
            ? $" {facts.NameOf(won.Author)} was elected afterward, at {facts.TimeOf(won.At)}, so this may be repaired."
            : "";

    /// <summary>Returns whether the author of a line becomes the leader or ceases to be it.</summary>
    public static bool IsOfLeader(LogEvent found) =>
        found.Kind is LogEventKind.LeadershipAcquired or LogEventKind.LeadershipLost;

    private static string DescribeSequel(LogFacts facts, LogEvent addition)
    {
        if (facts.Log.Side.Of(LogEventKind.VoterRemoved)
            .FirstOf(one => one.At > addition.At && RaftMembers.Lack(facts, one, addition.Subject)) is { } removal)
        {
            return $"was removed again at {facts.TimeOf(removal.At)}.";
        }

        // After another server had run with its id, a plain restart did not end that (Consul 1.7.3, one run).
        var isStuck = facts.Vacancies is not [.., { Election: null }] && facts.Log.Elections.Any(found =>
            found.Kind == LogEventKind.LeaderMissing && found.Author == addition.Subject
            && found.At - addition.At > MaxUntilVote);
        var repair = !isStuck ? "" : " It still found no leader minutes later. If the others have one, and reach it, "
            + $"let {facts.NameOf(addition.Subject)} leave (consul leave), and start it again.";
        return $"no known line gives it one. That needs a leader, and then usually takes up to 30 s.{repair}";
    }
}
