using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Hosting;

/// <summary>
/// Real nodes and generations far ahead: values that members hold, and values that only a message claims.
/// </summary>
[RealTime]
public sealed class FarAheadHostTests : IAsyncDisposable
{
    private const long Far = 1_000_000_000_000;

    private readonly HostRig _rig = new();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _rig.DisposeAsync();

    [Fact]
    public async Task A_value_from_a_disk_reaches_all_and_can_be_set_everywhere()
    {
        using var store = StoreWith(Far);
        var first = _rig.Start(HostRig.Options(0), store);
        var hosts = new[] { first, _rig.Start(HostRig.Options(1)), _rig.Start(HostRig.Options(2)) };
        await _rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value?.Generation == Far)));

        await hosts[2].SetAsync(7, cancel: Cancel);

        await _rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value == new NamedValue(7, Far + 1, "n2"))));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task One_wrong_message_changes_nothing_and_is_counted(int members)
    {
        var hosts = _rig.Start(members);
        await _rig.UntilAsync(hosts, "n1", MemberState.Alive);
        await hosts[0].SetAsync(7, cancel: Cancel);
        await _rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value?.Value == 7)));

        await hosts[0].ReceiveAsync(Push(from: "n1", generation: Far), Cancel);
        await _rig.UntilAsync(async () => (await hosts[0].ReportAsync(Cancel)).Unconfirmed is null);

        Assert.Equal(1, hosts[0].Counters.FarAhead);
        Assert.Equal(SetResult.Set, (await hosts[0].SetAsync(8, cancel: Cancel)).Result);
        await _rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value == new NamedValue(8, 2, "n0"))));
    }

    /// <summary>A node that accepted the last generation could never set the value again.</summary>
    [Fact]
    public async Task A_member_at_the_maximum_generation_does_not_raise_the_generation_of_the_other()
    {
        using var store = StoreWith(Generation.MaxNumber);
        var honest = _rig.Start(HostRig.Options(0));
        _rig.Start(HostRig.Options(1), store);

        await _rig.UntilAsync(async () => (await honest.ReportAsync(Cancel)).Unconfirmed is not null);

        Assert.Equal(
            new UnconfirmedValue("n1", 5, Generation.MaxNumber), (await honest.ReportAsync(Cancel)).Unconfirmed);
        await _rig.UntilAsync(async () => (await honest.SetAsync(7, cancel: Cancel)).Result == SetResult.Set);
    }

    private static MemoryStore StoreWith(long generation) => new(new PersistedState(5, generation, "n1", 1));

    private static byte[] Push(string from, long generation)
    {
        var book = new AddressBook(from, HostRig.AddressOf(1), most: 4);
        var value = new VersionedValue(99, new Generation(generation), AddressBook.Self);
        return HostRig.Encode(book, Message.Push(value));
    }
}
