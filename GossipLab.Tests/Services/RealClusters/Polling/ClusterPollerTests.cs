using System.Net;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.RealClusters.Polling;

public sealed class ClusterPollerTests
{
    // A question that is 1 ms overdue has a delay of -1 ms, which means "forever" in .NET.
    [Fact]
    public async Task Watching_continues_after_a_late_poll()
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        var poller = new ClusterPoller(new OneMember(), new UnevenClock());
        await poller.FindMembersAsync(["127.0.0.1:7946"], patience.Token);

        var answers = await poller.WatchAsync(patience.Token).Take(50).CountAsync(patience.Token);

        Assert.Equal(50, answers);
    }

    [Fact]
    public async Task A_member_whose_answer_causes_an_error_is_silent_and_is_asked_again()
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        var poller = new ClusterPoller(new OneMember { FailsAt = 3 }, new UnevenClock());
        await poller.FindMembersAsync(["127.0.0.1:7946"], patience.Token);

        var verdicts = await poller.WatchAsync(patience.Token).Take(3).Select(_ => poller.Report.Verdict.Kind)
            .ToListAsync(patience.Token);

        Assert.Equal([VerdictKind.Healthy, VerdictKind.Unknown, VerdictKind.Healthy], verdicts);
    }

    // The HTTP port of Consul 1.7.3 accepts the question, and never answers.
    [Fact]
    public async Task A_contact_that_never_answers_may_be_another_port()
    {
        var poller = new ClusterPoller(new OneMember { SlowAnswers = 100 }, new FakeTimeProvider());

        var refusal = await poller.FindMembersAsync(["127.0.0.1:8500"], TestContext.Current.CancellationToken);

        Assert.EndsWith("the port of the gossip, and not that of HTTP", refusal?.Text);
    }

    [Fact]
    public async Task A_slow_first_answer_is_asked_for_again_and_a_verdict_expires_when_watching_stalls()
    {
        var (time, cancel) = (new FakeTimeProvider(), TestContext.Current.CancellationToken);
        var poller = new ClusterPoller(new OneMember { SlowAnswers = 2 }, time);
        Assert.Null(await poller.FindMembersAsync(["127.0.0.1:7946"], cancel));
        await poller.WatchAsync(cancel).FirstAsync(cancel);
        Assert.Equal(VerdictKind.Healthy, poller.Report.Verdict.Kind);

        time.Advance(TimeSpan.FromSeconds(6));

        Assert.Equal(ClusterVerdict.Outdated, poller.Report.Verdict);
    }

    [Theory]
    [InlineData(false, 1, "Unknown: GossipLab cannot ask every server for its leader.")]
    [InlineData(true, 0, "Healthy: The only member answers. Only membership was checked.")]
    public async Task A_check_of_only_the_gossip_says_so_and_contacts_no_RPC_port(
        bool isGossipOnly, int questions, string verdict)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        var server = new SecureServer();
        var poller = new ClusterPoller(server, new UnevenClock()) { IsGossipOnly = isGossipOnly };
        await poller.FindMembersAsync(["127.0.0.1:8301"], patience.Token);

        var last = await poller.WatchAsync(patience.Token).Take(5).Select(_ => poller.Report.Verdict)
            .LastAsync(patience.Token);

        Assert.Equal((questions, verdict), (server.LeaderQuestions, $"{last.Kind}: {last.Headline}"));
    }

    private sealed class SecureServer : IMemberQuery
    {
        private static readonly PolledMember Self = new("n0", "127.0.0.1:8301", MemberState.Alive, 1)
        {
            Servers = new ServerGroup("dc1", 1), Rpc = new RpcPort(new IPEndPoint(IPAddress.Loopback, 8300), 0),
        };

        public int LeaderQuestions { get; private set; }

        public Task<PollAnswer> AskAsync(string address, CancellationToken cancel) =>
            Task.FromResult(new PollAnswer("n0", [Self]));

        public Task<LeaderAnswer> AskLeaderAsync(string address, RpcPort rpc, CancellationToken cancel)
        {
            LeaderQuestions++;
            return Task.FromResult(new LeaderAnswer { Problem = "TLS", IsRejected = true });
        }
    }

    private sealed class OneMember : IMemberQuery
    {
        private int _questions;

        public int FailsAt { get; init; }

        public int SlowAnswers { get; init; }

        public Task<PollAnswer> AskAsync(string address, CancellationToken cancel) => ++_questions == FailsAt
            ? throw new FormatException("a bug") : Task.FromResult(_questions <= SlowAnswers
                ? PollAnswer.Failed(ReachProblem.TimedOut)
                : new PollAnswer("n0", [new("n0", address, MemberState.Alive, 1)]));
    }

    // Up to 3 ms pass between two readings, and timers end too early: at once.
    private sealed class UnevenClock : TimeProvider
    {
        private readonly Random _random = new(1);
        private long _milliseconds;

        public override long TimestampFrequency => 1_000;

        public override long GetTimestamp() => _milliseconds += _random.Next(4);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            callback(state);
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }
    }
}
