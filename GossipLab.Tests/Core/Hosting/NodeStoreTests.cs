using System.Collections.Concurrent;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Hosting;

/// <summary>
/// Effects of a node's disk on its value. A write succeeds only after it is saved, and a failing disk refuses it. A
/// disk that lost states or is out of date never replaces a newer value, and no generation is assigned twice.
/// </summary>
[RealTime]
public sealed class NodeStoreTests : IAsyncDisposable
{
    private readonly HostRig _rig = new();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _rig.DisposeAsync();

    [Fact]
    public async Task A_write_is_not_published_before_it_is_saved()
    {
        using var store = new MemoryStore();
        var hosts = new[] { _rig.Start(HostRig.Options(0), store), _rig.Start(HostRig.Options(1)) };
        await _rig.UntilAsync(hosts, "n1", MemberState.Alive);

        await hosts[0].SetAsync(7, cancel: Cancel);

        Assert.Equal(new PersistedState(7, 1, "n0", 1), store.Last);
    }

    [Fact]
    public async Task The_saved_state_is_restored_after_a_restart()
    {
        using var store = new MemoryStore();
        var host = _rig.Start(HostRig.Options(0), store);
        await host.SetAsync(7, cancel: Cancel);
        await _rig.CrashAsync(host);

        var again = _rig.Start(HostRig.Options(0), store);

        Assert.Equal(new NamedValue(7, 1, "n0"), again.Value);
        Assert.Equal(2u, (await again.ReportAsync(Cancel)).Incarnation);
    }

    [Fact]
    public async Task A_write_that_cannot_be_saved_is_visible_nowhere()
    {
        using var store = new MemoryStore();
        var hosts = new[] { _rig.Start(HostRig.Options(0), store), _rig.Start(HostRig.Options(1)) };
        await _rig.UntilAsync(hosts, "n1", MemberState.Alive);
        var heard = new ConcurrentQueue<long>();
        Array.ForEach(hosts, host => host.EventReported += what => heard.Enqueue(what.Value));

        store.Error = "the disk is full";
        var refused = await hosts[0].SetAsync(666, cancel: Cancel);
        var report = await hosts[0].ReportAsync(Cancel);
        store.Error = null;
        await hosts[0].SetAsync(8, cancel: Cancel);

        Assert.Equal(new SetOutcome(SetResult.NotKept, new NamedValue(42, 0, null)), refused);
        Assert.Equal((new NamedValue(42, 0, null), "the disk is full"), (report.Value, report.StoreFault));
        await _rig.UntilAsync(() => Task.FromResult(hosts[1].Value == new NamedValue(8, 1, "n0")));
        Assert.DoesNotContain(666, heard);
    }

    [Fact]
    public async Task Saving_resumes_without_a_write_when_the_disk_works_again()
    {
        using var store = new MemoryStore();
        var host = _rig.Start(HostRig.Options(0), store);
        var changes = new ConcurrentQueue<string?>();
        var worksAgain = new TaskCompletionSource();
        await host.ReportAsync(Cancel);
        host.StoreChanged += error =>
        {
            changes.Enqueue(error);
            _ = error is null && worksAgain.TrySetResult();
        };
        store.Error = "the disk is full";
        await host.SetAsync(1, cancel: Cancel);
        await host.SetAsync(2, cancel: Cancel);

        store.Error = null;

        await worksAgain.Task.WaitAsync(Cancel);
        Assert.Equal(["the disk is full", null], changes);
        Assert.Equal(
            (null, new PersistedState(42, 0, null, 1)), ((await host.ReportAsync(Cancel)).StoreFault, store.Last));
    }

    [Fact]
    public async Task A_node_whose_disk_lost_states_serves_no_value_until_a_member_sends_it()
    {
        using var store = new MemoryStore(new PersistedState(5, 3, "n1", 1)) { LostStates = 2 };
        var lost = _rig.Start(HostRig.Options(1) with { MaxCatchUp = TimeSpan.Zero }, store);
        Assert.Null(lost.Value);
        Assert.Null((await lost.ReportAsync(Cancel)).Value);
        Assert.Equal(SetResult.NotCaughtUp, (await lost.SetAsync(6, cancel: Cancel)).Result);
        Assert.Equal(3, store.Last?.Generation);

        using var other = new MemoryStore(new PersistedState(7, 9, "n1", 1));
        _rig.Start(HostRig.Options(0), other);

        await _rig.UntilAsync(() => Task.FromResult(lost.Value == new NamedValue(7, 9, "n1")));
    }

    // One line of the file can stand for 256 writes, and each of them may have been acknowledged.
    [Fact]
    public async Task After_lost_states_no_generation_is_assigned_twice_even_after_a_restart()
    {
        using var store = new MemoryStore(new PersistedState(5, 3, "n1", 1)) { LostStates = 2 };
        using var other = new MemoryStore(new PersistedState(5, 3, "n1", 1));
        _rig.Start(HostRig.Options(0), other);
        var lost = _rig.Start(HostRig.Options(1), store);
        await _rig.UntilAsync(() => Task.FromResult(lost.Value is not null));
        await _rig.CrashAsync(lost);
        store.LostStates = 0;

        var again = _rig.Start(HostRig.Options(1), store);

        Assert.Equal(new NamedValue(5, 3, "n1"), again.Value);
        Assert.Equal(new NamedValue(6, 3 + 2 * 256 + 1, "n1"), (await again.SetAsync(6, cancel: Cancel)).Value);
    }

    [Fact]
    public async Task Two_nodes_whose_disks_lost_states_do_not_send_each_other_old_values()
    {
        using var store = new MemoryStore(new PersistedState(5, 3, "n1", 1)) { LostStates = 1 };
        var lost = new[] { _rig.Start(HostRig.Options(0), store), _rig.Start(HostRig.Options(1), store) };
        await _rig.UntilAsync(lost, "n1", MemberState.Alive);
        using var other = new MemoryStore(new PersistedState(7, 9, "n1", 1));

        _rig.Start(HostRig.Options(2), other);

        await _rig.UntilAsync(() => Task.FromResult(lost.All(host => host.Value is not null)));
        Assert.All(lost, host => Assert.Equal(7, host.Value?.Value));
    }

    // Messages that wait for the start of a node are handled in one batch, and its answers are sent after the batch.
    [Fact]
    public async Task An_outdated_value_is_not_sent_if_the_current_one_arrives_in_the_same_batch()
    {
        var book = new AddressBook("n1", HostRig.AddressOf(1), most: 4);
        var firstValue = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var asking = _rig.Network.Open(HostRig.AddressOf(1), bytes =>
        {
            if (WireCodec.TryRead(bytes.Span, book, out var got) == WireError.None && got.Message.CarriesValue)
            {
                firstValue.TrySetResult(got.Message.Value.Value);
            }

            return ValueTask.CompletedTask;
        });
        using var store = new MemoryStore(new PersistedState(5, 3, "n1", 1)) { LostStates = 1 };
        await using var transport = _rig.Network.Open(HostRig.AddressOf(0), _ => ValueTask.CompletedTask);
        await using var lost = new NodeHost(HostRig.Options(0), transport, store);
        var newer = new VersionedValue(7, new Generation(9), AddressBook.Self);
        var (pull, push) = (HostRig.Encode(book, Message.Pull()), HostRig.Encode(book, Message.Push(newer)));
        Task[] batch = [lost.ReceiveAsync(pull, Cancel).AsTask(), lost.ReceiveAsync(push, Cancel).AsTask()];

        lost.Start();
        await Task.WhenAll(batch);
        await lost.ReportAsync(Cancel);
        await lost.ReceiveAsync(pull, Cancel);

        Assert.Equal(7, await firstValue.Task.WaitAsync(Patience.Max, Cancel));
    }

    [Fact]
    public async Task A_node_with_an_old_backup_accepts_writes_after_it_received_the_newer_value()
    {
        using var current = new MemoryStore(new PersistedState(7, 200, "n1", 1));
        using var backup = new MemoryStore(new PersistedState(5, 100, "n1", 1));
        _rig.Start(HostRig.Options(0), current);
        var restored = _rig.Start(HostRig.Options(1), backup);

        var outcome = await restored.SetAsync(8, cancel: Cancel);

        Assert.Equal(new SetOutcome(SetResult.Set, new NamedValue(8, 201, "n1")), outcome);
    }

    // A message can wait in the send queue of a member while its receiver restarts.
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_push_from_before_the_restart_does_not_confirm_an_old_value(int lostStates)
    {
        using var current = new MemoryStore(new PersistedState(7, 900, "n1", 1));
        using var backup = new MemoryStore(new PersistedState(5, 100, "n1", 1)) { LostStates = lostStates };
        var restored = _rig.Start(HostRig.Options(1) with { MaxCatchUp = Patience.Max }, backup);
        await restored.OfferAsync(5, 100, "n0", Cancel);

        var set = restored.SetAsync(8, cancel: Cancel);
        _rig.Start(HostRig.Options(0), current);

        Assert.Equal(new SetOutcome(SetResult.Set, new NamedValue(8, 901, "n1")), await set);
    }

    [Fact]
    public async Task A_write_after_a_restart_waits_for_the_slower_member_that_has_the_newer_value()
    {
        using var current = new MemoryStore(new PersistedState(7, 900, "n1", 1));
        using var resume = new ManualResetEventSlim();
        var slow = _rig.Start(Silent(1) with { Contacts = [] }, current);
        var first = _rig.Start(Silent(0) with { Contacts = [HostRig.AddressOf(1)], MaxCatchUp = TimeSpan.Zero });
        await _rig.UntilAsync([first], "n1", MemberState.Alive);
        slow.EventReported += what => _ = what.Kind == NodeEventKind.ValueChanged && resume.Wait(Patience.Max);
        var busy = slow.SetAsync(7, cancel: Cancel);
        await first.SetAsync(5, cancel: Cancel);

        var restarted = _rig.Start(Silent(2));
        var set = restarted.SetAsync(8, cancel: Cancel);
        await _rig.UntilAsync(() => Task.FromResult(restarted.Value?.Generation > 0));
        await restarted.ReportAsync(Cancel);
        resume.Set();

        Assert.Equal((901, 902), ((await busy).Value.Generation, (await set).Value.Generation));

        // The nodes answer requests, but do not spread the value or suspect each other during the test.
        static NodeHostOptions Silent(int index) => HostRig.Options(index) with
        {
            MaxCatchUp = Patience.Max,
            Node = HostRig.Quick with
            {
                Dissemination = new() { Interval = TimeSpan.FromHours(1) },
                Membership = HostRig.Quick.Membership with
                {
                    ProbeInterval = Patience.Max, ProbeTimeout = Patience.Max / 2,
                },
            },
        };
    }

    [Fact]
    public async Task A_node_whose_contacts_do_not_answer_accepts_writes_after_a_timeout()
    {
        var alone = _rig.Start(HostRig.Options(1) with { MaxCatchUp = TimeSpan.FromMilliseconds(100) });

        Assert.Equal(SetResult.Set, (await alone.SetAsync(7, cancel: Cancel)).Result);
    }
}
