using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Core.Hosting.Memberlist;

/// <summary>When a cluster of other programs accepts a member, and when it does not.</summary>
public sealed class MemberlistJoinTests : IAsyncDisposable
{
    private static readonly ListedMember Contact = Member("contact", 1, MemberState.Alive);

    private readonly FakeTimeProvider _time = new();
    private readonly Cluster _cluster = new();
    private readonly TaskCompletionSource<string> _refused = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _merged = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly MemberlistHost _host;

    public MemberlistJoinTests() => _host = new MemberlistHost(
        new MemberlistHostOptions { Name = "self", Address = "10.0.0.9:7946", Contacts = ["cluster.example:7946"] },
        _cluster, _time)
    {
        JoinRefused = problem => _refused.TrySetResult(problem),
        EventReported = what =>
        {
            if (what.Rule == Rule.SyncMerged)
            {
                _merged.TrySetResult();
            }
        },
    };

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task A_member_that_asks_itself_has_not_joined()
    {
        _cluster.Answer = message => _host.AnswerAsync(message);
        _host.Start();

        Assert.Equal("cluster.example:7946 is this member itself.", await _refused.Task);
        Assert.False(_host.HasJoined);
    }

    [Fact]
    public async Task A_silent_owner_keeps_its_name_while_the_cluster_lists_it_as_alive()
    {
        _cluster.Members = [Contact, Member("self", 2, MemberState.Alive)];
        _host.Start();

        Assert.Equal("The name \"self\" belongs to the member at 10.0.0.2:7946 until the cluster lists that one as "
            + "failed.", await _refused.Task);
        Assert.Empty(_cluster.Announced);
    }

    [Fact]
    public async Task A_name_that_becomes_free_ends_the_refusal()
    {
        var cancel = TestContext.Current.CancellationToken;
        _cluster.Members = [Contact, Member("self", 2, MemberState.Alive)];
        _cluster.IsOwnerThere = true;
        _host.Start();
        await Assert.ThrowsAsync<InvalidOperationException>(() => _host.WaitForJoinAsync(cancel));

        (_cluster.Members, _cluster.IsOwnerThere) = ([Contact], false);
        _time.Advance(TimeSpan.FromSeconds(2));
        _host.Receive("10.0.0.1:7946", []); // Wakes the host if it set its timer while the clock jumped.
        await _merged.Task;

        await _host.WaitForJoinAsync(cancel);
        Assert.Null(_host.JoinProblem);
    }

    [Fact]
    public async Task Programs_without_Serf_get_no_events()
    {
        _cluster.Members = [Contact with { Versions = new byte[] { 1, 5, 2, 0, 0, 0 } }];
        _host.Start();

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(
            () => _host.SendEventAsync("value", default, cancel: TestContext.Current.CancellationToken));

        Assert.Equal("This cluster has no events: its programs do not use Serf.", refusal.Message);
    }

    private static ListedMember Member(string name, byte host, MemberState state) =>
        new(name, new byte[] { 10, 0, 0, host }, 7946, 1, state) { Versions = new byte[] { 1, 5, 2, 2, 5, 5 } };

    /// <summary>A cluster whose only contact answers at once.</summary>
    private sealed class Cluster : IMemberlistTransport
    {
        public ListedMember[] Members { get; set; } = [];

        public bool IsOwnerThere { get; set; }

        public Func<MemberlistMessage, Task<MemberlistMessage?>>? Answer { get; set; }

        public List<ListedMember> Announced { get; } = [];

        public void Send(string address, IReadOnlyList<MemberlistMessage> messages)
        {
            // Packets do not matter here.
        }

        public Task<MemberlistMessage?> AskAsync(string address, MemberlistMessage message, CancellationToken cancel) =>
            Answer?.Invoke(message) ?? Task.FromResult(Take(message));

        private MemberlistMessage? Take(MemberlistMessage message)
        {
            if (message is PingMessage ping)
            {
                return IsOwnerThere ? new AckMessage(ping.SequenceNumber, default) : null;
            }

            var list = (PushPullMessage)message;
            Announced.AddRange(list.Members);
            return new PushPullMessage(IsJoin: false, Members, default);
        }
    }
}
