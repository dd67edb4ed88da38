using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Hosting;

/// <summary>
/// A faulty member that knows the shared secret invents members. They must not keep real members out.
/// </summary>
[RealTime]
public sealed class InventedMemberTests : IAsyncDisposable
{
    private readonly HostRig _rig = new();

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _rig.DisposeAsync();

    [Fact]
    public async Task Eight_hundred_forged_members_do_not_keep_real_ones_out()
    {
        var first = _rig.Start(HostRig.Options(0) with { MaxMembers = 16 });
        var answers = new List<WireError?>();
        for (var message = 0; message < 200; message++)
        {
            answers.Add(await first.ReceiveAsync(Invent(4 * message, 4), Cancel));
        }

        // A busy node handles several messages at once. It refuses some until it has removed the names of the others.
        Assert.Contains(WireError.None, answers);

        var hosts = new[] { first, _rig.Start(HostRig.Options(1)), _rig.Start(HostRig.Options(2)) };

        await _rig.UntilAsync(hosts, "n1", MemberState.Alive);
        await _rig.UntilAsync(hosts, "n2", MemberState.Alive);
        Assert.Equal(3, (await first.ReportAsync(Cancel)).Members.Count);
    }

    [Fact]
    public async Task A_value_still_reaches_all_nodes_while_members_are_forged()
    {
        var hosts = _rig.Start(3);
        await _rig.UntilAsync(hosts, "n1", MemberState.Alive);
        await _rig.UntilAsync(hosts, "n2", MemberState.Alive);
        await Task.WhenAll(hosts.Select(host => host.ReceiveAsync(Invent(0, 800), Cancel).AsTask()));

        await hosts[0].SetAsync(7, cancel: Cancel);

        await _rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value?.Value == 7)));
        Assert.All(await Task.WhenAll(hosts.Select(host => host.ReportAsync(Cancel))),
            report => Assert.Equal(3, report.Members.Count));
    }

    private static byte[] Invent(int first, int count)
    {
        var book = new AddressBook("bug", "127.0.0.1:8999", most: count + 1);
        var updates = new MemberUpdate[count];
        for (var index = 0; index < count; index++)
        {
            Assert.True(book.TryAdd($"invented-{first + index}", $"127.0.0.1:{10_000 + first + index}", out var id));
            updates[index] = MemberUpdate.Alive(id, Incarnation.Zero.Next, NodeAddress.Of(id));
        }

        return HostRig.Encode(book, Message.Gossip(MemberUpdates.Of(updates)));
    }
}
