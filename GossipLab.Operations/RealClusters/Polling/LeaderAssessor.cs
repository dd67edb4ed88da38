using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Compares the leaders that the servers of one datacenter or region name.</summary>
internal sealed class LeaderAssessor
{
    // One election is normal. A server that has restarted has no losses, so a rolling restart does not count.
    private const int MaxLosses = 1;
    private const int UsualVoters = 3;

    private readonly List<ServerReading> _servers;
    private readonly List<ServerReading> _running;
    private readonly List<ServerReading> _answering;
    private readonly List<ServerReading> _stalled;
    private readonly List<string> _leaders;
    private readonly HashSet<string> _peers;
    private readonly string _place;

    /// <summary>Takes the answers of one moment.</summary>
    /// <param name="servers">The servers, also those that are down or gone.</param>
    /// <param name="group">The name of the datacenter or region; null if the cluster has only one.</param>
    public LeaderAssessor(List<ServerReading> servers, string? group)
    {
        _servers = servers;
        _running = servers.FindAll(server => server.Member.Answers);
        _answering = _running.FindAll(server => server.Answer is { Problem: null });
        _stalled = _answering.FindAll(server => server.Log == LogProgress.Stalled);
        _leaders = [.. _answering.Select(server => server.Leader).OfType<string>().Distinct()];
        _peers = [.. _answering.Where(server => server.Leader is not null).SelectMany(server => server.Peers)];
        _place = group is null ? "" : $" in {group}";
    }

    /// <summary>Whether servers answer, and do not all follow one leader that runs.</summary>
    public bool HasProblem => FindProblem() is not null;

    /// <summary>The entries that the servers have lost lately; null if no answers show that.</summary>
    public RaftRollback? Rollback { get; init; }

    private int Losses => _answering.Sum(server => server.LostLeaderships);

    private IReadOnlyList<string>? NonVoters => AnswerWithVotes?.NonVoters;

    private LeaderAnswer? AnswerWithVotes =>
        _answering.Select(server => server.Answer).FirstOrDefault(answer => answer?.NonVoters is not null);

    // A follower that was asked later than the leader can know a new peer first.
    private bool AreVotesOutdated => AnswerWithVotes is { } answer && !_peers.IsSubsetOf(answer.Peers);

    /// <summary>Draws the conclusion.</summary>
    /// <param name="isLasting">Whether a problem has lasted longer than a quick election.</param>
    public LeaderFinding Read(bool isLasting)
    {
        var isAwaited = _running.Exists(server => server.Answer is null);
        var isComparing = _answering.Exists(server => server.Log == LogProgress.Pending);
        var finding = FindProblem() switch
        {
            { } problem when isLasting => problem,
            not null => new(VerdictKind.Unknown, $"The servers{_place} may be electing a leader."),
            _ when IsMajorityStalled() && CanOthersCommit() => new(VerdictKind.Unknown,
                $"Many servers{_place} store no new Raft entries. Writes fail if these have a vote."),
            _ when IsMajorityStalled() =>
                new(VerdictKind.Down, $"Too few servers{_place} store new Raft entries. Writes fail."),
            _ when Rollback is not null =>
                new(VerdictKind.Unknown, $"The servers{_place} have a leader, but have lost data."),
            _ when _stalled.Count > 0 => new(VerdictKind.Unknown, $"Not all servers{_place} store new Raft entries."),
            _ when Losses > MaxLosses =>
                new(VerdictKind.Unknown, $"The servers{_place} keep losing their leader. Writes may fail."),
            _ when AreVotersMissing() =>
                new(VerdictKind.Unknown, $"Not all servers{_place} have a vote. Stop no other server until they do."),
            _ when AreVotesOutdated => new(VerdictKind.Unknown, $"The Raft peers{_place} are changing."),
            _ when isComparing => new(VerdictKind.Unknown, $"The Raft logs{_place} are being compared."),
            _ when isAwaited => new(VerdictKind.Unknown, $"Not all servers{_place} have named their leader yet."),

            // Agents and servers need that port too.
            _ when _running.Exists(server => server.Answer is { Problem: not null, IsRejected: false }) =>
                new(VerdictKind.Unknown, $"GossipLab does not reach the RPC port of every server{_place}. If the "
                    + "members do not either, some or all writes fail.") { LacksAccess = true },
            _ when _answering.Count < _running.Count =>
                new(VerdictKind.Unknown, $"GossipLab cannot ask every server{_place} for its leader.")
                {
                    LacksAccess = true,
                },
            _ => new LeaderFinding(VerdictKind.Healthy, ""),
        };
        string?[] notes =
        [
            RollbackNote(),
            .. _answering.GroupBy(server => server.Leader).Take(ClusterVerdict.MaxNames).Select(AnswerNote),
            PeersNote(), LoneVotersNote(), StalledNote(), VotesNote(finding), LossesNote(), UncheckedNote(),
        ];
        return finding with
        {
            Note = string.Join(' ', notes.OfType<string>()),
            IsChecked = _answering.Count > 0,
            IsPending = isAwaited || isComparing || (HasProblem && !isLasting),
            Roles = [.. _servers.Select(server => (server.Member.Name, RoleOf(server)))],
        };
    }

    private static string NamesOf(IEnumerable<ServerReading> servers) =>
        ClusterVerdict.Join([.. servers.Select(server => server.Member.Name)]);

    private LeaderFinding? FindProblem() => _leaders switch
    {
        _ when _answering.Count == 0 => null,
        [] when CanOthersElect() => new(VerdictKind.Unknown, $"The servers{_place} may have no leader."),
        [] => new(VerdictKind.Down, $"The servers{_place} have no leader. Writes fail."),
        [_, _, ..] => new(VerdictKind.Disagree, $"The servers{_place} name different leaders."),
        [var leader] when IsSilent(leader) =>
            new(VerdictKind.Unknown, $"The servers{_place} name a leader that {DescribeSilence(leader)}."),
        _ when _answering.Exists(server => server.Leader is null) =>
            new(VerdictKind.Disagree, $"Not all servers{_place} have a leader."),
        _ when FindNonPeers().Count > 0 => new(VerdictKind.Disagree, $"Not all servers{_place} are Raft peers."),
        _ when FindLoneVoters().Count > 0 =>
            new(VerdictKind.Disagree, $"The servers{_place} list different Raft peers."),
        _ => null,
    };

    // A server that has started in bootstrap mode without its data follows a leader, but keeps its own list.
    private List<ServerReading> FindLoneVoters() => _answering.FindAll(server =>
        server is { Peers: [var only], Leader: { } leader } && only == server.Address && leader != only);

    // The servers that do not answer can be a majority that works.
    private bool CanOthersElect() => 2 * _answering.Count < Math.Max(
        _servers.Count(server => server.Member.Condition != MemberCondition.Gone),
        _answering.Max(server => server.Peers.Count));

    // A new server has no vote while it loads its first snapshot, and its log is empty until then.
    private bool IsMajorityStalled()
    {
        var nonVoters = NonVoters ?? [];
        var voters = _peers.Except(nonVoters).Count();
        var stalled = _stalled.Count(server => server.Answer?.LastIndex > 0 && !nonVoters.Contains(server.Address));
        return stalled > 0 && voters > 0 && 2 * stalled >= voters;
    }

    // A server that returns after a leave gets its vote only after 10 to 20 s. A read replica never gets one.
    private bool AreVotersMissing() => NonVoters is [_, ..] idle
        && _peers.Count - idle.Count < Math.Max(UsualVoters, _running.Max(server => server.ExpectedServers));

    // Peers beyond bootstrap_expect can lack a vote, as read replicas and new servers do.
    private bool CanOthersCommit() =>
        2 * (_peers.Count - _stalled.Count) > Math.Min(_peers.Count, _running.Max(server => server.ExpectedServers));

    // A new server can have the address of one that is gone.
    private ServerReading? Find(string address) =>
        _running.Concat(_servers).FirstOrDefault(server => server.Address == address);

    // In a WAN pool, Raft can use other addresses than gossip. Then an unknown address tells nothing.
    private bool IsSilent(string leader) => Find(leader) is { } known
        ? !known.Member.Answers : _running.TrueForAll(server => _peers.Contains(server.Address));

    // Only listed members are asked, so such a leader can be well.
    private string DescribeSilence(string leader) => Find(leader) is null ? "is no listed member" : "does not answer";

    private List<ServerReading> FindNonPeers() => _peers.Count > 0 && _peers.All(peer => Find(peer) is not null)
        ? _running.FindAll(server => !_peers.Contains(server.Address)) : [];

    private string RoleOf(ServerReading server) => server switch
    {
        { Member.Answers: false } => "server",
        { Answer: { Problem: null, Leader: null } } => "server, has no leader",
        { Leader: { } leader } when leader != server.Address => "server",
        _ => _leaders.Contains(server.Address) ? "leader" : "server",
    };

    private string AnswerNote(IGrouping<string?, ServerReading> servers)
    {
        if (servers.Key is not { } leader)
        {
            return $"There is no leader{_place} according to {NamesOf(servers)}.";
        }

        var name = Find(leader)?.Member.Name ?? leader;
        var silence = IsSilent(leader) ? $" (which {DescribeSilence(leader)})" : "";
        return $"The leader{_place} is {name}{silence} according to {NamesOf(servers)}.";
    }

    private string? RollbackNote() => Rollback is not { } lost ? null
        : $"The Raft log{_place} went back from entry {lost.Before:N0} to {lost.After:N0}, as after a start with empty "
            + "or old data folders. Check the keys, and keep your snapshots from being overwritten. This warning ends "
            + "by itself.";

    private string? PeersNote() =>
        FindNonPeers() is [_, ..] servers ? $"Not among the Raft peers: {NamesOf(servers)}." : null;

    private string? LoneVotersNote() => FindLoneVoters() is not [_, ..] servers ? null
        : $"Listing only itself as a Raft peer: {NamesOf(servers)}. Such a server elects itself when it loses the "
            + "leader. Stop it, and start it with an empty data folder and without bootstrap mode.";

    private string? StalledNote() => _stalled.Count == 0 ? null
        : $"The Raft log of {NamesOf(_stalled)} stays behind that of the leader, and does not grow. Check the free "
            + "disk space there, and the network from the leader." + DescribeMargin();

    private string DescribeMargin()
    {
        var missing = _peers.Count(peer => !_running.Exists(server => server.Address == peer));
        return missing > 0 && !IsMajorityStalled() && 2 * (missing + _stalled.Count) >= _peers.Count
            ? " Unless the missing Raft peers run or have no vote, too few store entries, and writes fail." : "";
    }

    private string? VotesNote(LeaderFinding finding) => NonVoters switch
    {
        null when IsMajorityStalled() => "Which servers have a vote was not checked.",
        null when finding.Kind == VerdictKind.Healthy && _peers.Count > 1 =>
            "Votes were not checked: look at them before you stop a server.",
        [_, ..] idle =>
            $"Without a vote: {ClusterVerdict.Join([.. idle.Select(peer => Find(peer)?.Member.Name ?? peer)])}.",
        _ => null,
    };

    private string? LossesNote() => Losses <= MaxLosses ? null
        : $"Leaders{_place} have stepped down {Losses:N0} times in the last "
            + $"{RaftHistory.LossLifetime.TotalMinutes:N0} minutes. Unless restarts, a freeze, failed members or a "
            + "cut explain that, check the free disk space, the load and the network of "
            + $"{NamesOf(_answering.Where(server => server.LostLeaderships > 0))}.";

    private string? UncheckedNote()
    {
        if (_running.Count == 0)
        {
            return $"The leader{_place} was not checked, because no server answers.";
        }

        var failed = _running.FindAll(server => server.Answer?.Problem is not null);
        if (failed is not [var first, ..])
        {
            return null;
        }

        var where = failed.Count == _running.Count ? "" : $" at {NamesOf(failed)}";
        return $"The leader{_place} was not checked{where}. RPC to {first.Address} failed: {first.Answer?.Problem}.";
    }
}

/// <summary>A server at one moment.</summary>
/// <param name="Member">What gossip says about it.</param>
/// <param name="Address">The host and port of its RPC.</param>
/// <param name="Answer">Its fresh answer, or why it cannot be asked; null while an answer is awaited.</param>
internal sealed record ServerReading(MemberReading Member, string Address, LeaderAnswer? Answer)
{
    /// <summary>Its bootstrap_expect; 0 if it has none.</summary>
    public int ExpectedServers { get; init; }

    /// <summary>Its Raft log, compared with that of its leader.</summary>
    public LogProgress Log { get; init; }

    /// <summary>Number of times that it has lost the leadership lately, without a restart.</summary>
    public int LostLeaderships { get; init; }

    /// <summary>The address of its leader; null if it names none.</summary>
    public string? Leader => Answer?.Leader;

    /// <summary>The addresses of its Raft peers; empty without an answer.</summary>
    public IReadOnlyList<string> Peers => Answer?.Peers ?? [];
}
