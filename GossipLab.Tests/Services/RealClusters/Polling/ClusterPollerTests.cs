using GossipLab.Core.Protocol;
using GossipLab.Services.RealClusters.Polling;
using GossipLab.Tests.TestKit;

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

    private sealed class OneMember : IMemberQuery
    {
        public Task<PollAnswer> AskAsync(string address, CancellationToken cancel) =>
            Task.FromResult(new PollAnswer("n0", [new("n0", address, MemberState.Alive, 1)]));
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
