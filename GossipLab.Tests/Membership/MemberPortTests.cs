using System.Net;
using System.Net.Sockets;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Membership;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Membership;

/// <summary>The port of a member, and connections of programs that do not have its key.</summary>
[RealTime]
public sealed class MemberPortTests : IAsyncDisposable
{
    private readonly GossipMembership _member = Create("first");
    private readonly List<Socket> _sockets = [];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync()
    {
        _sockets.ForEach(socket => socket.Dispose());
        return _member.DisposeAsync();
    }

    [Fact]
    public async Task Silent_connections_do_not_block_a_join()
    {
        _member.Start();
        await using var second = Create("second");
        second.Start();
        for (var count = 0; count < StreamBudget.MaxConnections + 8; count++)
        {
            await ConnectAsync([]);
        }

        await second.JoinAsync($"{_member.Address}", Cancel);

        Assert.True(_member.Log.CountOf(DropReason.ConnectionClosed) >= 8);
    }

    [Theory]
    [InlineData(new byte[] { 6, 0x83 }, MemberlistError.KeyWrong)]
    [InlineData(new byte[] { 10, 0x7F, 0, 0, 0 }, MemberlistError.TooLarge)]
    public async Task A_stream_is_refused_at_its_first_bytes(byte[] start, MemberlistError error)
    {
        _member.Start();

        await ConnectAsync(start);

        await ChildNode.UntilAsync(() => Task.FromResult(_member.Log.CountOf(error) == 1));
        Assert.Equal(0, _member.Log.CountOf(DropReason.ConnectionClosed));
    }

    [Fact]
    public void All_streams_share_one_budget_and_the_largest_is_closed()
    {
        var budget = new StreamBudget(_member.Log);
        var streams = Enumerable.Range(0, 5).Select(_ => new MemoryStream()).ToList();
        streams.ForEach(budget.Add);

        streams[..4].ForEach(stream => Assert.True(budget.TryResize(stream, StreamBudget.MaxBytes / 4)));
        Assert.True(budget.TryResize(streams[4], 1_024));

        Assert.Equal([false, true, true, true, true], streams.Select(stream => stream.CanRead));
    }

    [Fact]
    public async Task A_start_after_the_disposal_opens_no_port()
    {
        await _member.DisposeAsync();

        Assert.Throws<ObjectDisposedException>(_member.Start);
        Assert.Null(_member.Address);
    }

    [Fact]
    public async Task A_member_announces_its_advertised_port()
    {
        await using var member = new GossipMembership(
            new GossipMembershipOptions { Name = "mapped", BindAddress = "127.0.0.1", Port = 0, AdvertisePort = 9 });

        member.Start();

        Assert.Equal(new IPEndPoint(IPAddress.Loopback, 9), member.Members["mapped"].Address);
    }

    private static GossipMembership Create(string name) => new(new GossipMembershipOptions
    {
        Name = name, BindAddress = "127.0.0.1", Port = 0, EncryptionKeys = { "AAECAwQFBgcICQoLDA0ODw==" },
    });

    private async Task ConnectAsync(byte[] start)
    {
        _sockets.Add(new Socket(SocketType.Stream, ProtocolType.Tcp));
        await _sockets[^1].ConnectAsync(_member.Address!, Cancel); // It has started.
        if (start.Length > 0)
        {
            await _sockets[^1].SendAsync(start, Cancel);
        }
    }
}
