using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Members that answer as Alertmanager does.</summary>
[RealTime]
public sealed class MemberlistQueryTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public MemberlistQueryTests() => _listener.Start();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _listener.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_members_are_read_before_a_state_of_more_than_4_MiB(bool isCompressed)
    {
        byte[] state = [0x0A, 0x7F, 0x0A, 3, .. "sil"u8, .. new byte[5 << 20]];
        ListedMember[] members = [new("web server\t1", new byte[] { 127, 0, 0, 1 }, 9094, 1, MemberState.Alive)];
        var bytes = MemberlistCodec.WriteStream(
            new PushPullMessage(false, members, state), new(), new() { IsCompressed = isCompressed }, isAnswer: true);

        var asking = PollRig.Memberlist().AskAsync($"{_listener.LocalEndpoint}", Cancel);
        using (var client = await _listener.AcceptTcpClientAsync(Cancel))
        {
            await client.GetStream().ReadExactlyAsync(new byte[29], Cancel);
            await client.GetStream().WriteAsync(bytes, Cancel);
        }

        var answer = await asking;
        Assert.Equal((null, "Alertmanager"), (answer.Problem?.Text, answer.Program));
        Assert.StartsWith("web server 1~", Assert.Single(answer.Members).Name);
        Assert.Equal(TimeSpan.FromSeconds(23), PollSchedule.LifetimeOf(answer.Bytes, members: 0));
    }

    [Fact]
    public async Task A_member_with_the_transport_of_dskit_is_not_said_to_need_a_label()
    {
        ListedMember[] members = [new("ingester-0", new byte[] { 127, 0, 0, 1 }, 7946, 1, MemberState.Alive)];
        var list = MemberlistCodec.WriteStream(
            new PushPullMessage(false, members, default), new(), new() { IsCompressed = true }, isAnswer: true);
        var question = new byte[30];

        var asking = PollRig.Memberlist().AskAsync($"{_listener.LocalEndpoint}", Cancel);
        for (var refused = 0; refused < 2; refused++)
        {
            using var unmarked = await _listener.AcceptTcpClientAsync(Cancel);
            await unmarked.GetStream().ReadExactlyAsync(new byte[1], Cancel);
        }

        using (var client = await _listener.AcceptTcpClientAsync(Cancel))
        {
            await client.GetStream().ReadExactlyAsync(question, Cancel);
            await client.GetStream().WriteAsync(list, Cancel);
        }

        Assert.StartsWith("the member uses the transport of dskit", (await asking).Problem?.Text);
        Assert.Equal([2, 6], question[..2]);
    }

    [Fact]
    public async Task A_member_that_closes_the_connection_after_an_earlier_answer_may_be_leaving()
    {
        ListedMember[] members = [new("n0", new byte[] { 127, 0, 0, 1 }, 7946, 1, MemberState.Alive)];
        var list = MemberlistCodec.WriteStream(
            new PushPullMessage(false, members, default), new(), new(), isAnswer: true);
        var query = PollRig.Memberlist();

        Assert.Null(await AskAsync(list));
        Assert.EndsWith("it may be leaving, or have another label than the others", await AskAsync([]));

        async Task<string?> AskAsync(byte[] answer)
        {
            var asking = query.AskAsync($"{_listener.LocalEndpoint}", Cancel);
            using (var client = await _listener.AcceptTcpClientAsync(Cancel))
            {
                await client.GetStream().ReadExactlyAsync(new byte[29], Cancel);
                await client.GetStream().WriteAsync(answer, Cancel);
            }

            return (await asking).Problem?.Text;
        }
    }

    [Fact]
    public async Task A_member_that_wants_TLS_is_not_said_to_need_a_label()
    {
        using var key = ECDsa.Create();
        using var certificate = new CertificateRequest("CN=peer", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.MaxValue);

        // This loads the authorities of the machine, which must not count toward the time for the answer.
        var options = new SslServerAuthenticationOptions
        {
            ServerCertificateContext = SslStreamCertificateContext.Create(certificate, null, offline: true),
        };

        var asking = PollRig.Memberlist().AskAsync($"{_listener.LocalEndpoint}", Cancel);
        (await _listener.AcceptTcpClientAsync(Cancel)).Dispose();
        using var second = await _listener.AcceptTcpClientAsync(Cancel);
        await using var secure = new SslStream(second.GetStream());
        await secure.AuthenticateAsServerAsync(options, Cancel).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.StartsWith("the member uses TLS", (await asking).Problem?.Text);
    }

    [Fact]
    public async Task A_test_for_TLS_that_does_not_end_blames_no_label()
    {
        var asking = PollRig.Memberlist().AskAsync($"{_listener.LocalEndpoint}", Cancel);
        (await _listener.AcceptTcpClientAsync(Cancel)).Dispose();
        using var unanswered = await _listener.AcceptTcpClientAsync(Cancel);
        (await _listener.AcceptTcpClientAsync(Cancel)).Dispose();

        Assert.EndsWith("a test for TLS timed out", (await asking).Problem?.Text);
    }
}
