using System.Collections.Concurrent;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Tests.TestKit;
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
    private volatile ListedMember[] _members = [];

    public MemberlistJoinTests() => _host = new MemberlistHost(
        new MemberlistHostOptions { Name = "self", Address = "10.0.0.9:7946", Contacts = ["cluster.example:7946"] },
        _cluster, _time)
    {
        JoinRefused = problem => _refused.TrySetResult(problem),
        EventReported = what =>
        {
            _members = _host!.ListMembers(); // It reports events only after its start.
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
    public async Task A_silent_member_keeps_its_name_while_the_cluster_lists_it_as_alive()
    {
        _cluster.Members = [Contact, Member("self", 2, MemberState.Alive)];
        _host.Start();

        Assert.Equal("The name \"self\" belongs to the member at 10.0.0.2:7946 until the cluster lists that one as "
            + "failed.", await _refused.Task);
        Assert.Empty(_cluster.Announced);
    }

    [Fact]
    public async Task A_refused_member_joins_when_its_name_becomes_free()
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

    [Fact]
    public async Task A_member_that_is_answered_but_not_listed_stops_and_sends_no_packet()
    {
        (_cluster.Members, _cluster.Admits) = ([Contact, Member("slow", 2, MemberState.Suspect)], false);
        _host.Start();
        var join = _host.WaitForJoinAsync(TestContext.Current.CancellationToken);

        await AdvanceUntilAsync(() => join.IsCompleted);
        var end = _time.GetUtcNow() + TimeSpan.FromMinutes(2);
        await AdvanceUntilAsync(() => _time.GetUtcNow() > end);

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => join);
        Assert.Equal("The join was refused: cluster.example:7946 answers, but does not list \"self\" as a member. Its "
            + "log has the reason.", refusal.Message);
        Assert.False(_host.HasJoined);
        Assert.Equal(("self", MemberState.Left), _members.Select(one => (one.Name, one.State)).Single());
        Assert.Empty(_cluster.Packets);
    }

    [Fact]
    public async Task A_contact_that_lists_the_member_late_has_admitted_it()
    {
        (_cluster.Members, _cluster.Admits) = ([Contact], false);
        _host.Start();
        await AdvanceUntilAsync(() => _cluster.Lists >= 3, stepMs: 0); // The list after the request was read.

        _cluster.Admits = true;
        await AdvanceUntilAsync(() => _host.HasJoined || _host.JoinProblem is not null);

        Assert.True(_host.HasJoined);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_reconnect_takes_over_members_only_from_a_cluster_that_lists_the_member(bool admits)
    {
        _cluster.Members = [Contact];
        _host.Start();
        await _host.WaitForJoinAsync(TestContext.Current.CancellationToken);
        await AdvanceUntilAsync(() => _members.Any(member => member.State == MemberState.Dead), stepMs: 500);

        (_cluster.Admits, _cluster.Members) = (admits, [Member("other", 1, MemberState.Alive)]);
        var refusedAt = _cluster.Lists + 9; // One question, then four requests with a question each.
        bool IsListed() => _members.Any(member => member.Name == "other");
        await AdvanceUntilAsync(() => IsListed() || (!admits && _cluster.Lists >= refusedAt), stepMs: 500);

        Assert.Equal(admits, IsListed());
    }

    /// <summary>Serf tries its failed members for 24 hours, which heals a long partition.</summary>
    [Fact]
    public async Task A_failed_member_is_asked_again_after_it_was_removed_from_the_list()
    {
        _cluster.Members = [Contact, Member("other", 2, MemberState.Alive)];
        _host.Start();
        await AdvanceUntilAsync(() => _members.Any(member => member.Name == "other"));
        _cluster.Answer = _ => Task.FromResult<MemberlistMessage?>(null);
        await AdvanceUntilAsync(() => _members.All(member => member.Name != "other"), stepMs: 1_000);
        _cluster.Asked.Clear();
        var end = _time.GetUtcNow() + TimeSpan.FromMinutes(20);

        await AdvanceUntilAsync(() => _time.GetUtcNow() > end, stepMs: 5_000);

        Assert.Contains("10.0.0.2:7946", _cluster.Asked);
    }

    [Theory]
    [InlineData(MemberState.Suspect)]
    [InlineData(MemberState.Dead)]
    [InlineData(MemberState.Left)]
    public async Task A_restarted_member_refutes_its_old_record_to_be_listed(MemberState old)
    {
        _cluster.Members = [Contact, Member("self", 9, old) with { Incarnation = 7 }];
        _host.Start();

        await _host.WaitForJoinAsync(TestContext.Current.CancellationToken);

        Assert.Equal(8u, Assert.Single(_cluster.Announced).Incarnation);
    }

    [Theory]
    [InlineData("nomad", "s1.global", 5)]
    [InlineData("consul", "s1.dc1", 5)]
    [InlineData("consul", "s1", 1)]
    [InlineData("node", "c1.dc1", 1)]
    [InlineData("serf", "n1", 1)]
    [InlineData("memberlist", "ingester-1", 5)]
    public async Task The_probe_interval_is_that_of_the_recognized_program(string role, string name, int seconds)
    {
        var meta = role is "serf" or "memberlist" ? [] : SerfTags.Write(("role", role), ("dc", "dc1"), ("build", "1"));
        (_cluster.Members, _cluster.HasSerf) = ([Contact with { Name = name, Meta = meta }], role != "memberlist");
        _cluster.Sent = ping => _host.Receive("10.0.0.1:7946", [new AckMessage(ping.SequenceNumber, default)]);
        _host.Start();
        await _host.WaitForJoinAsync(TestContext.Current.CancellationToken);

        var end = _time.GetUtcNow() + TimeSpan.FromSeconds(100);
        await AdvanceUntilAsync(() => _time.GetUtcNow() >= end);

        // With two members, about every second tick starts a probe.
        Assert.InRange(_cluster.Packets.OfType<PingMessage>().Count(), 45 / seconds, 101 / seconds);
    }

    // The host answers a ping in its loop, so it has handled all earlier inputs and timers by then.
    private async Task AdvanceUntilAsync(Func<bool> isDone, int stepMs = 100)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        while (!isDone())
        {
            _time.Advance(TimeSpan.FromMilliseconds(stepMs));
            for (var round = 0; round < 2; round++)
            {
                await _host.AnswerAsync(new PingMessage("self", 1, null), patience.Token);
            }
        }
    }

    private static ListedMember Member(string name, byte host, MemberState state) =>
        new(name, new byte[] { 10, 0, 0, host }, 7946, 1, state) { Versions = new byte[] { 1, 5, 2, 2, 5, 5 } };

    /// <summary>A cluster whose only contact answers at once.</summary>
    private sealed class Cluster : IMemberlistTransport
    {
        private readonly Lock _turn = new(); // Repeated joins overlap.

        public ListedMember[] Members { get; set; } = [];

        public bool IsOwnerThere { get; set; }

        public Func<MemberlistMessage, Task<MemberlistMessage?>>? Answer { get; set; }

        /// <summary>Whether it lists who announces itself. It answers in both cases, as memberlist does.</summary>
        public bool Admits { get; set; } = true;

        public bool HasSerf { get; set; }

        /// <summary>The number of member lists that it has sent.</summary>
        public int Lists { get; private set; }

        public Action<PingMessage>? Sent { get; set; }

        public List<ListedMember> Announced { get; } = [];

        public ConcurrentQueue<MemberlistMessage> Packets { get; } = [];

        public ConcurrentQueue<string> Asked { get; } = [];

        public void Send(string address, IReadOnlyList<MemberlistMessage> messages)
        {
            foreach (var message in messages)
            {
                Packets.Enqueue(message);
                if (message is PingMessage ping)
                {
                    Sent?.Invoke(ping);
                }
            }
        }

        public Task<MemberlistMessage?> AskAsync(string address, MemberlistMessage message, CancellationToken cancel)
        {
            Asked.Enqueue(address);
            return Answer?.Invoke(message) ?? Task.FromResult(Take(message));
        }

        public Task<bool> TellAsync(string address, MemberlistMessage message, CancellationToken cancel) =>
            Task.FromResult(false);

        private MemberlistMessage? Take(MemberlistMessage message)
        {
            if (message is PingMessage ping)
            {
                return IsOwnerThere ? new AckMessage(ping.SequenceNumber, default) : null;
            }

            lock (_turn)
            {
                var state = HasSerf ? SerfCodec.Write(new SerfMember("contact").State([])) : [];
                var answer = new PushPullMessage(IsJoin: false, Members, state);
                var list = ((PushPullMessage)message).Members;
                Announced.AddRange(list);
                Members = !Admits ? Members : [.. Members.Concat(list)
                    .OrderByDescending(member => member.Incarnation).DistinctBy(member => member.Name)];
                Lists++;
                return answer;
            }
        }
    }
}
