using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Core.Wire;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Hosting;

/// <summary>Real nodes in real time, without sockets.</summary>
[RealTime]
public sealed class NodeHostTests : IAsyncDisposable
{
    private static readonly int[] OrderOfComing = [0, 3, 1, 2];

    private readonly HostRig _rig = new();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _rig.DisposeAsync();

    [Fact]
    public async Task A_value_set_at_one_node_reaches_all()
    {
        var hosts = _rig.Start(5);
        await _rig.UntilAsync(hosts, "n4", MemberState.Alive);

        var outcome = await hosts[2].SetAsync(7, cancel: Cancel);

        Assert.Equal(new SetOutcome(SetResult.Set, new NamedValue(7, 1, "n2")), outcome);
        await _rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value == outcome.Value)));
    }

    [Fact]
    public async Task A_node_joins_when_its_contact_becomes_available()
    {
        var early = _rig.Start(HostRig.Options(1));
        Assert.True(await early.IsJoiningAsync(Cancel));

        var contact = _rig.Start(HostRig.Options(0));

        await _rig.UntilAsync([contact], "n1", MemberState.Alive);
        await _rig.UntilAsync(async () => !await early.IsJoiningAsync(Cancel));
    }

    [Fact]
    public async Task A_crashed_node_is_believed_dead_and_comes_back()
    {
        var hosts = _rig.Start(3);
        await _rig.UntilAsync(hosts, "n2", MemberState.Alive);

        await _rig.CrashAsync(hosts[2]);
        await _rig.UntilAsync(hosts[..2], "n2", MemberState.Dead);
        var again = _rig.Start(HostRig.Options(2));

        await _rig.UntilAsync(hosts[..2], "n2", MemberState.Alive);
        await _rig.UntilAsync(async () => (await again.ReportAsync(Cancel)).Incarnation >= 2);
    }

    [Fact]
    public async Task A_frozen_node_is_believed_dead_and_comes_back()
    {
        var hosts = _rig.Start(3);
        await _rig.UntilAsync(hosts, "n2", MemberState.Alive);

        using (await FrozenHost.FreezeAsync(hosts[2]))
        {
            await _rig.UntilAsync(hosts[..2], "n2", MemberState.Dead);
        }

        await _rig.UntilAsync(hosts[..2], "n2", MemberState.Alive);
    }

    [Fact]
    public async Task A_node_that_leaves_sends_its_value_before_the_next_round()
    {
        var node = HostRig.Quick with { Dissemination = new() { Interval = TimeSpan.FromHours(1) } };
        node = node with { Membership = node.Membership with { SuspicionMultiplier = 32 } };
        var hosts = Array.ConvertAll([0, 1], index => _rig.Start(HostRig.Options(index) with { Node = node }));
        await _rig.UntilAsync(hosts, "n0", MemberState.Alive);
        await hosts[1].SetAsync(7, cancel: Cancel);

        await hosts[1].LeaveAsync(Cancel);

        await _rig.UntilAsync(() => Task.FromResult(hosts[0].Value?.Value == 7));
    }

    [Fact]
    public async Task A_node_that_returns_at_another_address_is_told_why_it_must_wait()
    {
        var quick = HostRig.Quick;
        quick = quick with { Membership = quick.Membership with { DeadNodeReclaimTime = TimeSpan.FromSeconds(1) } };
        NodeHost Start(int index, string address) =>
            _rig.Start(HostRig.Options(index) with { Node = quick, Address = address });
        NodeHost[] hosts = [Start(0, HostRig.AddressOf(0)), Start(1, HostRig.AddressOf(1))];
        await _rig.UntilAsync(hosts, "n1", MemberState.Alive);

        await _rig.CrashAsync(hosts[1]);
        var again = Start(1, HostRig.AddressOf(7));
        BlockedJoin? blocked = null;
        await _rig.UntilAsync(async () => (blocked ??= (await again.ReportAsync(Cancel)).BlockedJoin) is not null);
        await _rig.UntilAsync(async () => !await again.IsJoiningAsync(Cancel));

        Assert.Equal(("n0", "n1", HostRig.AddressOf(1)), (blocked!.Contact, blocked.Name, blocked.Address));
        await _rig.UntilAsync(async () => (await hosts[0].ReportAsync(Cancel)).Members.Any(member =>
            member is { Name: "n1", State: MemberState.Alive } && member.Address == HostRig.AddressOf(7)));
    }

    [Fact]
    public async Task A_node_that_leaves_is_left_and_not_dead()
    {
        var hosts = _rig.Start(3);
        await _rig.UntilAsync(hosts, "n1", MemberState.Alive);

        await hosts[1].LeaveAsync(Cancel);

        await _rig.UntilAsync([hosts[0], hosts[2]], "n1", MemberState.Left);
    }

    [Theory]
    [InlineData(TieBreak.HighestWriter, 1)]
    [InlineData(TieBreak.KeepMine, 2)]
    public async Task Simultaneous_sets_converge_by_name_or_stay_split(TieBreak tieBreak, int values)
    {
        // The nodes meet in different orders, so that each assigns different numbers to the others.
        var hosts = OrderOfComing.Select(index => _rig.Start(HostRig.Options(index) with
        {
            Node = HostRig.Quick with { Value = new ValueOptions { TieBreak = tieBreak } },
        })).ToArray();
        foreach (var host in hosts)
        {
            await _rig.UntilAsync(hosts, host.Name, MemberState.Alive);
        }

        var sets = await _rig.WithoutDeliveryAsync(
            () => Task.WhenAll(hosts[1].SetAsync(100, cancel: Cancel), hosts[2].SetAsync(200, cancel: Cancel)));

        var tie = Assert.Single(sets.Select(set => set.Value.Generation).Distinct());
        await _rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value?.Generation == tie)
            && hosts.Select(host => host.Value?.Value).Distinct().Count() == values));
        if (values == 1)
        {
            Assert.All(hosts, host => Assert.Equal("n3", host.Value?.Writer));
        }
    }

    [Fact]
    public async Task Requests_before_the_start_of_a_node_are_answered_after_it()
    {
        await using var transport = _rig.Network.Open(HostRig.AddressOf(0), static _ => default);
        await using var host = new NodeHost(HostRig.Options(0), transport);
        var report = host.ReportAsync(Cancel);

        host.Start();

        Assert.Equal(1u, (await report).Incarnation);
    }

    [Fact]
    public async Task Compare_and_set_succeeds_only_for_the_generation_that_the_client_read()
    {
        var host = _rig.Start(HostRig.Options(0));

        Assert.Equal(SetResult.Set, (await host.SetAsync(1, expected: 0, Cancel)).Result);
        var late = await host.SetAsync(2, expected: 0, Cancel);

        Assert.Equal(new SetOutcome(SetResult.Changed, new NamedValue(1, 1, "n0")), late);
        Assert.Equal(1, host.Value?.Value);
    }

    [Fact]
    public async Task A_message_that_cannot_be_read_is_refused_with_its_reason_and_counted()
    {
        var host = _rig.Start(HostRig.Options(0));

        Assert.Equal(WireError.NotOurs, await host.ReceiveAsync("hello"u8.ToArray(), Cancel));
        Assert.Equal(WireError.Misdirected, await host.ReceiveAsync(Letter("n7", "n9"), Cancel));
        Assert.Equal(WireError.Misdirected, await host.ReceiveAsync(Letter("n0", "n0"), Cancel));
        Assert.Equal(WireError.None, await host.ReceiveAsync(Letter("n7", "n0"), Cancel));

        Assert.Equal(1, host.Counters.RefusedFor(WireError.NotOurs));
        Assert.Equal(2, host.Counters.RefusedFor(WireError.Misdirected));
        Assert.Equal(1, host.Counters.ReceivedOf(MessageKind.Pull));
    }

    [Fact]
    public async Task Messages_beyond_the_queue_limit_are_dropped_and_counted()
    {
        using var open = new ManualResetEventSlim();
        var host = _rig.Start(HostRig.Options(0));
        var stands = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        host.EventReported += _ =>
        {
            stands.TrySetResult();
            open.Wait();
        };
        var set = host.SetAsync(1, cancel: Cancel);
        await stands.Task.WaitAsync(Cancel);

        var taken = Enumerable.Range(0, NodeHost.MaxWaiting + 100)
            .Select(_ => host.ReceiveAsync("hello"u8.ToArray(), Cancel).AsTask()).ToArray();
        open.Set();

        Assert.InRange((await Task.WhenAll(taken)).Count(error => error is null), 90, 110);
        Assert.InRange(host.Counters.Overflows, 90, 110);
        Assert.Equal(SetResult.Set, (await set).Result);
    }

    private static byte[] Letter(string from, string to)
    {
        var book = new AddressBook(from, "127.0.0.1:1", most: 4);
        book.TryReadName(System.Text.Encoding.ASCII.GetBytes(to), out var receiver);
        return HostRig.Encode(book, Message.Pull(), receiver);
    }
}
