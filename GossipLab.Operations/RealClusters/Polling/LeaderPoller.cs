using System.Threading.Channels;
using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Asks the servers that answer gossip for their leader. Questions for member lists never wait for it. Not thread-safe.
/// </summary>
/// <param name="query">Asks a server.</param>
/// <param name="cluster">The members.</param>
internal sealed class LeaderPoller(IMemberQuery query, PolledCluster cluster)
{
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan FailurePause = TimeSpan.FromSeconds(5);

    // Answers are of different moments, and an election is no outage. So a problem must last this many intervals.
    private const int IntervalsToConfirm = 3;

    private readonly Dictionary<int, Server> _servers = [];
    private readonly Dictionary<string, RaftProgress> _progress = [];

    // Bounded: each server has at most one question under way.
    private readonly Channel<(Server Server, LeaderAnswer Answer)> _answers =
        Channel.CreateUnbounded<(Server, LeaderAnswer)>();

    private Dictionary<string, Instant> _problemsSince = [];

    private TimeSpan Interval =>
        TimeSpan.FromTicks(Math.Max(MinInterval.Ticks, _servers.Count * PollSchedule.Spacing.Ticks));

    /// <summary>Sends the questions that are due, and records the answers that have arrived.</summary>
    public void Poll(Instant now, CancellationToken cancel)
    {
        for (var number = 0; number < cluster.Count; number++)
        {
            // A server that was stopped can return with other settings.
            var member = cluster.Member(number);
            if (member.Rpc is not { } rpc || cluster.IsRefusing(number))
            {
                _servers.Remove(number);
                continue;
            }

            if (Find(number) is not { } server)
            {
                server = new Server(member.Name, rpc);
                _servers[number] = server;
            }

            if (now >= server.DueAt && cluster.IsFresh(number, now))
            {
                server.DueAt = Instant.Max;
                server.AskedAt = now;
                Ask(server, member.Address, cancel);
            }
        }

        while (!cancel.IsCancellationRequested && _answers.Reader.TryRead(out var next))
        {
            Record(next.Server, next.Answer, now);
        }
    }

    /// <summary>Returns what the servers of each datacenter or region say.</summary>
    /// <param name="members">The members in the order of their numbers.</param>
    /// <param name="now">The present time.</param>
    public IReadOnlyList<LeaderFinding> Read(IReadOnlyList<MemberReading> members, Instant now)
    {
        var counts = new ServerCounts(cluster, members);
        var groups = LoneMembers.WithoutStray(members).Select(one => one.Index)
            .Where(number => cluster.Member(number).Rpc is not null)
            .GroupBy(number => counts.GroupOf(cluster.Member(number).Servers))
            .Where(group => group.Any(number => members[number].Condition != MemberCondition.Gone)).ToList();
        var findings = new List<LeaderFinding>();
        var problemsSince = new Dictionary<string, Instant>();
        foreach (var group in groups)
        {
            var servers = ReadServers([.. group], members, now);
            var assessor = new LeaderAssessor(servers, groups.Count > 1 ? PollText.Clean(group.Key) : null)
            {
                Rollback = ProgressOf(group.Key).Check(servers, now),
            };
            var since = _problemsSince.GetValueOrDefault(group.Key, now);
            findings.Add(assessor.Read(isLasting: now - since >= IntervalsToConfirm * Interval));
            if (assessor.HasProblem)
            {
                problemsSince[group.Key] = since;
            }
        }

        _problemsSince = problemsSince;
        return findings;
    }

    private List<ServerReading> ReadServers(List<int> numbers, IReadOnlyList<MemberReading> members, Instant now)
    {
        var servers = numbers.ConvertAll(number => new ServerReading(
            members[number], $"{cluster.Member(number).Rpc?.Address}", FreshAnswerOf(number, now))
        {
            ExpectedServers = cluster.Member(number).Servers?.Expected ?? 0,
        });
        var leaders = servers.FindAll(server => server.Leader == server.Address);
        foreach (var (place, number) in numbers.Index())
        {
            if (Find(number) is { History: var history })
            {
                var server = servers[place];
                var leaderIndex = leaders.Find(leader => leader.Address == server.Leader)?.Answer?.LastIndex;
                var log = history.Compare(leaderIndex, now, IntervalsToConfirm * Interval);
                servers[place] = server with { Log = log, LostLeaderships = history.Losses };
            }
        }

        return servers;
    }

    // It outlives the servers, which can all be gone for a while.
    private RaftProgress ProgressOf(string group)
    {
        if (_progress.Count >= PolledCluster.MaxMembers)
        {
            _progress.Clear();
        }

        _progress.TryAdd(group, new RaftProgress());
        return _progress[group];
    }

    // A new member can have taken the number, and a server can have moved.
    private Server? Find(int number) => _servers.TryGetValue(number, out var server)
        && server.Name == cluster.Member(number).Name && server.Rpc == cluster.Member(number).Rpc ? server : null;

    private LeaderAnswer? FreshAnswerOf(int number, Instant now) =>
        Find(number) is { } server && now <= server.FreshUntil ? server.Answer : null;

    private void Ask(Server server, string address, CancellationToken cancel)
    {
        async Task AskAsync() =>
            _answers.Writer.TryWrite((server, await query.AskLeaderAsync(address, server.Rpc, cancel)));

        AskAsync().Observe(error =>
            _answers.Writer.TryWrite((server, new LeaderAnswer { Problem = PollText.Clean(error.Message) })));
    }

    private void Record(Server server, LeaderAnswer answer, Instant now)
    {
        if (answer.Problem is null)
        {
            server.Answer = answer;
            server.History.Record(answer.Leader == $"{server.Rpc.Address}", answer.LastIndex, server.AskedAt);
            server.DueAt = server.AskedAt + Interval;
            server.FreshUntil = server.DueAt + LeaderQuery.Timeout;
        }
        else if (server.Answer is { Problem: null })
        {
            // One failure does not show that the port cannot be asked: the server may be stopping, or frozen.
            server.Answer = null;
            server.DueAt = now + Interval;
        }
        else
        {
            server.Answer = answer;
            server.DueAt = answer.IsRejected ? Instant.Max : now + Interval + FailurePause;
            server.FreshUntil = Instant.Max;
        }
    }

    private sealed record Server(string Name, RpcPort Rpc)
    {
        public RaftHistory History { get; } = new();

        public Instant DueAt { get; set; }

        public Instant AskedAt { get; set; }

        public Instant FreshUntil { get; set; }

        public LeaderAnswer? Answer { get; set; }
    }
}
