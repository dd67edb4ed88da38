namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a server that elects itself as the only voter, although the cluster had others. It does so in bootstrap mode
/// without its data, and after a recovery from peers.json. The others can keep their leader. Seen with Consul 1.7.3.
/// </summary>
internal static class LoneLeaders
{
    private const string Check = "Ask each server for /v1/status/leader and /v1/status/peers.";
    private const int MaxElections = 20;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // A leader that has been replaced steps down within this time, also after a freeze.
    private static readonly TimeSpan MaxLease = TimeSpan.FromSeconds(5);

    // A server elects itself within this time of its start, and adds the others within this time of its election.
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(30);

    /// <summary>Returns whether a term begins with such an election, so that it is not that of the cluster.</summary>
    public static bool IsLone(LogFacts facts, LogEvent won) => FindElections(facts)
        .Any(alone => alone.Author == won.Author && (won.At - alone.At).Duration() <= Moment);

    /// <summary>Returns whether such a server steps down at once, as the first that it adds has a newer term.</summary>
    public static bool IsOverturned(LogFacts facts, LogEvent alone) => FindEnd(facts, alone) - alone.At <= Moment;

    /// <summary>Returns the lines about elections, without those of such a term that the others have ended.</summary>
    public static LogEvent[] WithoutOverturnedTerms(LogFacts facts)
    {
        var terms = FindElections(facts)
            .Where(alone => IsOverturned(facts, alone) || FindDeposal(facts, alone) is not null)
            .Select(alone => (Alone: alone, End: FindEnd(facts, alone))).ToList();
        return [.. facts.Log.Elections.Where(found => !terms.Exists(term => IsOfTerm(found, term.Alone, term.End)))];

        static bool IsOfTerm(LogEvent line, LogEvent alone, TimeSpan? end) => line.IsElection
            ? line.At >= alone.At && line.At - alone.At <= Moment
            : line.Kind == LogEventKind.LeadershipLost && line.Author == alone.Author && line.At == end;
    }

    /// <summary>Returns whether a server has ended its search for a leader by becoming the only voter.</summary>
    public static bool HasElectedItself(ClusterLog log, Interruption gap) => gap.Members is [var server]
        && log.Side.Of(LogEventKind.ElectedAlone)
            .Any(alone => alone.Author == server && (gap.Until - alone.At)?.Duration() <= Moment);

    /// <summary>Returns an incident for each such server beside which another one is known to have led.</summary>
    public static IEnumerable<LikelyCause> FindSplitBrains(LogFacts facts)
    {
        var pairs =
            from alone in FindElections(facts)
            from other in FindOthers(facts, alone)
            from won in facts.Log.Elections.Where(found => found.Author == other).Where(RaftServers.IsOfLeader)
                .TakeLast(MaxElections)
            where won.Kind == LogEventKind.LeadershipAcquired
                && (LeadsBeside(facts, won, alone) || LeadsBeside(facts, alone, won) || Deposes(facts, won, alone))
            select (Alone: alone, Rival: won);
        return pairs.DistinctBy(pair => pair.Alone.Author).Select(pair => Describe(facts, pair.Alone, pair.Rival));
    }

    /// <summary>Returns a sentence for the headline if there can be two leaders at the end; otherwise null.</summary>
    public static string? DescribeLasting(LogFacts facts, List<LikelyCause> causes, EndState state)
    {
        var gone = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member);
        if (FindLasting(facts).FirstOf(one => FindOthers(facts, one).Except(gone).Any()) is not { } alone
            || gone.Contains(alone.Author))
        {
            return null;
        }

        var result = IsSplit(causes, alone.Author)
            ? "Another server led too, so there are two clusters, each with its own data"
            : "If the other servers have a leader too, there are two clusters";
        return $"{facts.NameOf(alone.Author)} has elected itself as the only voter. {result}.";
    }

    /// <summary>Warns of such servers that no incident names.</summary>
    public static IEnumerable<string> FindCautions(LogFacts facts, List<LikelyCause> causes) =>
        from alone in FindLasting(facts)
        where !IsSplit(causes, alone.Author)
        select $"{DescribeElection(facts, alone)} If {facts.NamesOf(FindOthers(facts, alone))} run or return with "
            + $"their old data, they may elect a second leader. {Check} Copy all data folders before you start them "
            + "or repair a cut: one side can then replace the writes of the other. If there are two leaders, stop the "
            + "side that you give up before that, and start it with empty data folders.";

    /// <summary>Warns of such an election in logs that show missing members, but not which were servers.</summary>
    public static IEnumerable<string> DescribeWithoutOthers(LogFacts facts, EndState state) =>
        from alone in facts.Log.Side.Of(LogEventKind.ElectedAlone).TakeLast(1)
        where FindOthers(facts, alone).Length == 0 && !facts.AreAllServersKnown
        where FindEnd(facts, alone) is null && FindAddition(facts, alone) is null
        let missing = state.Absent.Where(one => !facts.By(one.Member).Any()).Select(one => one.Member).ToList()
        where missing.Count > 0
        select $"{facts.NameOf(alone.Author)} was elected as the only voter at {facts.TimeOf(alone.At)}. If "
            + $"{facts.NamesOf(missing)} had been among the servers, do not start them with their old data: they may "
            + "elect a second leader.";

    /// <summary>Returns how to bring back some servers after such an election; null if it does not matter.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="servers">The servers that the advice is about.</param>
    /// <param name="down">All servers that are down at the end.</param>
    public static string? AdviseOnReturn(LogFacts facts, IReadOnlyList<int> servers, int[] down)
    {
        if (DescribeFailedRecovery(facts).Any())
        {
            return "Choose one way. Repeat the recovery, as the note on peers.json says, and keep "
                + $"{facts.NamesOf(servers)} down. Or start a majority of the old voters with their data, and let the "
                + "recovered server join them empty.";
        }

        var leader = FindLasting(facts)
            .Concat(FindRecoveries(facts).Where(alone => FindEnd(facts, alone) is null
                && servers.All(server => IsAwaySince(facts, server, alone.At))))
            .FirstOf(alone => !down.Contains(alone.Author) && FindOthers(facts, alone).Intersect(servers).Any());
        if (leader is { } empty && HasStartedEmpty(facts, empty))
        {
            var name = facts.NameOf(empty.Author);
            return $"{name} leads a new, empty cluster. To get the old keys back, stop {name} and move its data folder "
                + $"aside, start {facts.NamesOf(servers)} with their data, and then start {name} without bootstrap "
                + "mode. Do not start them while it runs: the servers can end up with different keys.";
        }

        if (leader is { } lone)
        {
            return $"Do not just start a server with its old data: {facts.NameOf(lone.Author)} leads without it. To "
                + $"keep the data of {facts.NameOf(lone.Author)}, move the data folder of {facts.NamesOf(servers)} "
                + "aside. If a process is only paused, end it first: it would go on with its old data.";
        }

        return FindRecoveries(facts).FirstOf(alone => FindOldLeader(facts, alone) is null) is { } recovery
            ? AdviseOrder(facts, recovery, servers, down) : AdviseAfterRecovery(facts, servers, down);
    }

    // The election after a recovery can be in a log that is missing, or have had several voters.
    private static string? AdviseAfterRecovery(LogFacts facts, IReadOnlyList<int> servers, int[] down) =>
        facts.Log.Side.Of(LogEventKind.PeersRecovered) is [.., var line] && !down.Contains(line.Author)
        && servers.All(server => IsAwaySince(facts, server, line.At))
            ? $"Do not just start {facts.NamesOf(servers)} with the old data: {facts.AuthorOf(line)} has taken new "
                + "peers from peers.json. A server that was not in that file has to start with an empty data folder."
            : AdviseAfterNewList(facts, servers, down);

    // A tail can lack the line about peers.json. The new list of voters is then the first entry of Raft.
    private static string? AdviseAfterNewList(LogFacts facts, IReadOnlyList<int> servers, int[] down) =>
        facts.Log.Side.Of(LogEventKind.ElectedAlone) is [.., var alone] && !down.Contains(alone.Author)
        && facts.Restarts.LastOf(one => one.Author == alone.Author && one.At <= alone.At) is { Number: 1 }
        && FindEnd(facts, alone) is null && servers.All(server => IsAwaySince(facts, server, alone.At))
            ? $"Do not just start {facts.NamesOf(servers)} with the old data: {facts.AuthorOf(alone)} has begun anew "
                + "as the only voter, after a recovery with peers.json or in bootstrap mode. Copy the data folders, "
                + "and ask again with whole logs."
            : null;

    /// <summary>Returns whether a server leads alone since an election after a time. A tail can lack why.</summary>
    public static bool LeadsSince(LogFacts facts, TimeSpan time) => facts.Log.Side.Of(LogEventKind.ElectedAlone)
        is [.., var alone] && alone.At > time && facts.Log.Members[alone.Author].First > alone.At - Starting
        && FindEnd(facts, alone) is null
        && !facts.Log.VoteChanges.Any(found => found.Kind == LogEventKind.VoterAdded && found.At >= alone.At);

    /// <summary>Warns if the old voters have replaced such a server, and so its history.</summary>
    /// <remarks>They did in 3 of 4 runs in which they had held an election of their own before they ended.</remarks>
    public static IEnumerable<DataWarning> DescribeLoss(LogFacts facts) =>
        from alone in facts.Log.Side.Of(LogEventKind.ElectedAlone).TakeLast(1)
        let rival = FindOldLeader(facts, alone)
        where rival is not null
        let won = rival.GetValueOrDefault()
        let name = facts.NameOf(alone.Author)
        select new DataWarning(won.At, $"Data may be lost: {facts.NameOf(won.Author)} came back with its old data, and "
            + $"was elected at {facts.TimeOf(won.At)}. It can lack what {name} has taken as the only voter since "
            + $"{facts.TimeOf(alone.At)}, and {name} may no longer replicate. Copy the data folder of {name}, and "
            + "those of the others, which can lose their writes instead. Compare the keys with a stale read on each.")
        {
            HasRescue = true,
        };

    /// <summary>Warns if a server has begun a new cluster, and has added others with the data of the old.</summary>
    /// <remarks>In 2 of 2 runs they kept their old keys, and lacked the first ones of the new cluster.</remarks>
    public static IEnumerable<DataWarning> DescribeMixedData(LogFacts facts) =>
        from alone in facts.Log.Side.Of(LogEventKind.ElectedAlone).TakeLast(1)
        where HasStartedEmpty(facts, alone) && !IsOverturned(facts, alone)
        let old = Array.FindAll(FindOthers(facts, alone), server =>
            facts.By(server).LastOf(found => found.Kind == LogEventKind.Started) is { Number: not 0 } start
            && start.At > alone.At - Starting && !DroppedEntries.HasDroppedAll(facts, server, alone.At))
        let addition = FindAddition(facts, alone)
        where old.Length > 0 && addition is not null
        select new DataWarning(alone.At, $"Data may be lost: {facts.AuthorOf(alone)} began a new, empty cluster at "
            + $"{facts.TimeOf(alone.At)}, and {facts.NamesOf(old)} returned with the data of the old one. The servers "
            + "can now have different keys under one leader, and each election can change which ones clients see. "
            + "Copy all data folders, and compare the keys with a stale read on each.")
        {
            HasRescue = true,
        };

    /// <summary>Warns if a server has led a cluster of its own, and follows the leader of the others since.</summary>
    /// <remarks>It kept its own keys, and clients saw them when it was elected later.</remarks>
    public static IEnumerable<DataWarning> DescribeOwnWrites(LogFacts facts) =>
        from alone in FindElections(facts).TakeLast(1)
        let end = FindDeposal(facts, alone)
        where end is not null
        let name = facts.AuthorOf(alone)
        let step = facts.Next(alone.Author, LogEventKind.Started, alone.At) is { Number: 0 } ? ""
            : " Until it starts with an empty data folder, and without bootstrap mode, each election can change which "
                + "keys clients see. Before that, compare the keys with a stale read on each server."
        select new DataWarning(alone.At, $"Data may be lost: {name} led a cluster of its own "
            + $"{facts.Between(alone.At, end.GetValueOrDefault())}. Writes that it took then are on no other server, "
            + $"and it can lack some of theirs.{step}");

    // A recovery from peers.json gives the same first line, but keeps the data.
    private static bool HasStartedEmpty(LogFacts facts, LogEvent alone) => !IsRecovery(facts, alone)
        && facts.Restarts.LastOf(one => one.Author == alone.Author && one.At <= alone.At) is { Number: 1 } start
        && facts.Log.Elections.Any(found => found.IsElection && found.At < start.At);

    /// <summary>Returns whether a recovered server goes on to lead after another leader has stepped down.</summary>
    public static bool Outlasts(LogFacts facts, LogEvent stepDown) => FindRecoveries(facts).Any(alone =>
        alone.Author != stepDown.Author && alone.At < stepDown.At && !(FindEnd(facts, alone) <= stepDown.At + MaxLease)
        && facts.Log.VoteChanges.Any(change => change.Author == alone.Author && change.At > stepDown.At
            && change.At - stepDown.At <= MaxLease));

    /// <summary>Returns whether such an election has made a change of the voters void.</summary>
    public static bool IsOverruled(LogFacts facts, LogEvent change) =>
        facts.Log.Side.Of(LogEventKind.ElectedAlone).LastOf(alone => alone.At <= change.At) is { } last
        && last.Author == change.Author
        && (FindOldLeader(facts, last)?.At > change.At || FindLasting(facts).Contains(last));

    /// <summary>Returns the lines in which servers took peers.json together, the last time that any did.</summary>
    public static LogEvent[] FindLastRecovery(LogFacts facts)
    {
        var all = facts.Log.Side.Of(LogEventKind.PeersRecovered);
        return Array.FindAll(all, line => all[^1].At - line.At <= ProblemPeriod.Pause);
    }

    /// <summary>Tells of the last recovery from peers.json, unless a warning does.</summary>
    public static IEnumerable<string> DescribeRecovery(LogFacts facts) =>
        from line in facts.Log.Side.Of(LogEventKind.PeersRecovered).TakeLast(1)
        where FindLasting(facts).All(alone => alone.Author != line.Author)
        let together = FindLastRecovery(facts)
        let servers = together.Select(other => other.Author).Distinct().Order().ToList()
        let risk = servers.Count > 1 && facts.AllServers.All(servers.Contains)
            ? "These are all known servers. Check that each had the same file."
            : "Such a recovery loses writes that only the servers outside that file had. With their old data, those "
                + "can elect another leader, which lacks the writes since the recovery."
        select $"{facts.NamesOf(servers)} took the peers of Raft from peers.json "
            + $"{facts.Between(together[0].At, line.At)}. {risk}";

    /// <summary>Warns of each server that misses itself among the peers that it has taken from peers.json.</summary>
    public static IEnumerable<string> DescribeFailedRecovery(LogFacts facts) =>
        from found in RaftPort.FindExclusions(facts)
        where FollowsRecovery(facts, found)
        select $"The recovery of {facts.AuthorOf(found)} has failed: it is not among the voters that it took from "
            + "peers.json, so it starts no election. The id in that file has to be the one in node-id in its data "
            + "folder. To repeat the recovery, stop it, write the file again, and start it.";

    /// <summary>Returns whether the process that writes a line has just taken its peers from peers.json.</summary>
    public static bool FollowsRecovery(LogFacts facts, LogEvent line) => facts.Log.Side.Of(LogEventKind.PeersRecovered)
        .Any(recovery => recovery.Author == line.Author && recovery.At <= line.At
            && line.At - recovery.At <= ProblemPeriod.Pause
            && !facts.Log.Elections.Any(found => found.IsElection && found.At > recovery.At));

    private static IEnumerable<LogEvent> FindRecoveries(LogFacts facts) => facts.Log.Side.Of(LogEventKind.ElectedAlone)
        .TakeLast(1).Where(alone => IsRecovery(facts, alone));

    // Servers that have been away since a recovery have no vote, but count each other's.
    private static string? AdviseOrder(LogFacts facts, LogEvent recovery, IReadOnlyList<int> servers, int[] down)
    {
        int[] stale =
            [.. FindOthers(facts, recovery).Intersect(down).Where(server => IsAwaySince(facts, server, recovery.At))];
        int[] current = [.. down.Except(stale)];
        if (stale.Length == 0)
        {
            return null;
        }

        var first = current.Length == 0 ? "" : $"Start {facts.NamesOf(current)} first, with the data as it is. ";
        var rest = $"Do not start {facts.NamesOf(stale)} with the old data, which is from before the recovery on "
            + $"{facts.NameOf(recovery.Author)}: that gives no vote.";
        return !servers.Intersect(stale).Any() ? $"{first}{rest}"
            : $"{first}{rest} Once there is a leader, move the data folder of {facts.NamesOf(stale)} aside, and "
                + "start empty.";
    }

    // A recovered server can follow another leader at first, and elect itself only when that one fails.
    private static bool IsRecovery(LogFacts facts, LogEvent alone)
    {
        var start = facts.By(alone.Author, TimeSpan.MinValue, alone.At).LastOf(one => one.Kind == LogEventKind.Started);
        return facts.Log.Side.Of(LogEventKind.PeersRecovered).Any(found => found.Author == alone.Author
            && ((alone.At - found.At).Duration() <= Starting || (start?.At - found.At)?.Duration() <= Moment));
    }

    // One that ran through a recovery does not start or join again, but the new leader can have replicated to it.
    private static bool IsAwaySince(LogFacts facts, int server, TimeSpan at) =>
        !facts.About(server, at, facts.End).Any(found => found.Kind is LogEventKind.Joined or LogEventKind.Started)
        && !facts.Log.RaftConnections.Concat(facts.Log.Side.Of(LogEventKind.VoterAdded))
            .Any(found => found.At > at && found.Subject == server);

    // The only voter has given nobody a vote, so the winner has counted those of an older configuration.
    private static LogEvent? FindOldLeader(LogFacts facts, LogEvent alone)
    {
        var isRecovery = facts.Log.Side.Of(LogEventKind.PeersRecovered).Any(found => found.Author == alone.Author);
        var shared = facts.Log.VoteChanges.FirstOf(found =>
            found.Kind == LogEventKind.VoterAdded && found.Author == alone.Author && found.At > alone.At)?.At;
        return !isRecovery ? null : facts.Log.Elections.FirstOf(found => found.Kind == LogEventKind.LeadershipAcquired
            && found.Author != alone.Author && found.At > alone.At && !(shared < found.At)
            && facts.Next(found.Author, LogEventKind.Started, alone.At) is { Number: not 0 });
    }

    private static bool IsSplit(List<LikelyCause> causes, int server) =>
        causes.Exists(cause => cause.Kind == FaultKind.SplitBrain && cause.Members.Contains(server));

    // The first server of a new cluster can elect itself too, and then adds the others.
    private static IEnumerable<LogEvent> FindElections(LogFacts facts) => facts.Log.Side.Of(LogEventKind.ElectedAlone)
        .TakeLast(MaxElections).Where(alone => FindOthers(facts, alone).Length > 1 && !IsLastVoter(facts, alone))
        .Where(alone => !(FindAddition(facts, alone)?.At - alone.At <= Starting) || HasRival(facts, alone)
            || IsOverturned(facts, alone) || FindDeposal(facts, alone) is not null);

    // It steps down as it adds the first other server, so that one had a newer term, and a cluster of its own.
    private static TimeSpan? FindDeposal(LogFacts facts, LogEvent alone)
    {
        var lost = facts.Log.Elections.FirstOf(found =>
            found.Kind == LogEventKind.LeadershipLost && found.Author == alone.Author && found.At > alone.At)?.At;
        var isDeposed = lost == FindEnd(facts, alone) && (lost - FindAddition(facts, alone)?.At)?.Duration() <= Moment;
        return isDeposed && !IsOverturned(facts, alone) && !IsRecovery(facts, alone) ? lost : null;
    }

    private static bool Deposes(LogFacts facts, LogEvent won, LogEvent alone) =>
        FindDeposal(facts, alone) is { } end && won.At < end - Moment && !(FindEnd(facts, won) < end);

    // A leader has run on beside its new process, so it has not begun a new cluster. That one can be quiet since.
    private static bool HasRival(LogFacts facts, LogEvent alone) => !IsRecovery(facts, alone)
        && facts.Restarts.LastOf(one => one.Author == alone.Author && one.At <= alone.At) is { Number: 1 } start
        && facts.Log.Elections.LastOf(won => won.Kind == LogEventKind.LeadershipAcquired
            && won.Author != alone.Author && won.At < alone.At) is { } rival
        && FindOthers(facts, alone).Contains(rival.Author) && facts.Log.Members[rival.Author].Last > start.At + Moment
        && !(FindEnd(facts, rival) <= alone.At);

    // It can add servers that it does not reach, but gives them a vote only once they follow it.
    private static LogEvent? FindMerge(LogFacts facts, LogEvent alone) => facts.Log.VoteChanges.FirstOf(found =>
        found.Kind == LogEventKind.VoterAdded && found.Author == alone.Author && found.At >= alone.At);

    private static IEnumerable<LogEvent> FindLasting(LogFacts facts) => FindElections(facts).LatestFirst()
        .DistinctBy(alone => alone.Author)
        .Where(alone => FindEnd(facts, alone) is null)
        .Where(alone => (HasRival(facts, alone) ? FindMerge(facts, alone) : FindAddition(facts, alone)) is null);

    // Raft has removed the others one by one, so it is the same cluster, and they cannot elect a second leader.
    private static bool IsLastVoter(LogFacts facts, LogEvent alone) =>
        facts.Log.Side.Of(LogEventKind.VoterRemoved).LastOf(found => found.At < alone.At) is { Number: 1 } removal
        && RaftMembers.Has(facts, removal, alone.Author)
        && !facts.Log.Side.Of(LogEventKind.PeersRecovered).Any(found => found.At < alone.At)
        && !facts.By(alone.Author, removal.At, alone.At)
            .Any(found => found is { Kind: LogEventKind.Started, Number: <= 1 });

    // Servers of another data center have their own leader, and share only the second pool.
    private static int[] FindOthers(LogFacts facts, LogEvent alone) =>
    [
        .. facts.Servers.Where(server => server != alone.Author)
            .Where(server => facts.About(server, TimeSpan.MinValue, FindDeposal(facts, alone) ?? alone.At).Any())
            .Where(server => FindPeers(facts, server).Overlaps(FindPeers(facts, alone.Author))),
    ];

    // In tails, two servers need not name each other. But a third member can name both.
    private static HashSet<int> FindPeers(LogFacts facts, int server) =>
    [
        .. facts.About(server).Concat(facts.By(server)).Where(found => !found.IsSecondPool)
            .SelectMany(found => new[] { found.Author, found.Subject }),
    ];

    private static LogEvent? FindAddition(LogFacts facts, LogEvent alone) => facts.Log.VoteChanges.FirstOf(found =>
        found.Author == alone.Author && found.At >= alone.At && found.Kind != LogEventKind.PeerRemoved);

    private static TimeSpan? FindEnd(LogFacts facts, LogEvent won)
    {
        LogEvent?[] ends =
        [
            facts.By(won.Author, won.At + Moment, facts.End).FirstOf(OwnLines.IsStartOrStop),
            facts.Log.Elections.FirstOf(found =>
                found.Kind == LogEventKind.LeadershipLost && found.Author == won.Author && found.At > won.At),
        ];
        return ends.Min(end => end?.At);
    }

    // A leader that is killed or frozen writes no end of its term. So it needs a line well within both terms.
    private static bool LeadsBeside(LogFacts facts, LogEvent earlier, LogEvent later)
    {
        var member = facts.Log.Members[earlier.Author];
        var from = later.At + MaxLease;
        var line = member.FindSilenceBefore(from) is { } silence && silence.To > from ? silence.To : from;
        return earlier.At <= later.At && line <= member.Last && !(FindEnd(facts, earlier) < line + MaxLease);
    }

    private static string DescribeElection(LogFacts facts, LogEvent alone)
    {
        var reason = IsRecovery(facts, alone) ? ", after a recovery from peers.json" : "";
        return $"{facts.NameOf(alone.Author)} elected itself as the only voter at {facts.TimeOf(alone.At)}{reason}.";
    }

    // A server that steps down can elect itself again, so only a leader that adds it shows the end.
    private static LikelyCause Describe(LogFacts facts, LogEvent alone, LogEvent rival)
    {
        var name = facts.NameOf(alone.Author);
        var from = alone.At > rival.At ? alone.At : rival.At;
        var last = FindElections(facts).Last(found => found.Author == alone.Author);
        var lastSeen = last.At > from ? last.At : from;
        var end = FindEnd(facts, last);
        var added = facts.Log.VoteChanges.FirstOf(found =>
            found.Kind == LogEventKind.VoterAdded && found.Subject == alone.Author && found.At > end)
            ?? (HasRival(facts, last) ? FindMerge(facts, last) : null);
        return new LikelyCause(FaultKind.SplitBrain, [alone.Author])
        {
            Title = $"{name} and {facts.NameOf(rival.Author)} led at the same time, each with its own data. "
                + DescribeElection(facts, alone),
            Advice = $"{Check}\nIf they differ, save a snapshot of each side: both can have taken writes.\nThen stop "
                + "the side that you give up, and start it with an empty data folder, and without bootstrap mode "
                + "(bootstrap, bootstrap_expect = 1). Servers with one leader again can still have different keys.",
            IsStated = true,
            From = from,
            To = lastSeen,
            Period = new IncidentPeriod(from, added?.At) { LastSeen = lastSeen, MayEndEarlier = true },
            For = [new("Neither stepped down when the other was elected.", facts.LinesOf([alone, rival]))],
        };
    }
}
