using System.Net;
using System.Net.Sockets;
using GossipLab.Node.Security;

namespace GossipLab.Tests.Node;

/// <summary>Checks how a sender finds the signature that a receiver accepts.</summary>
public sealed class SignedClientTests
{
    private static readonly Uri Target = new("http://n1:8080/v1/message");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_receiver_that_is_not_known_is_asked_for_its_id_once()
    {
        using var receiver = new Receiving(signature => signature?.Receiver == "ab" ? null : RefusalReason.Receiver);
        var known = new PeerCredentials(SignerOf("new"), new KnownReceivers(), AcceptsVersion1: false);

        Assert.Equal(HttpStatusCode.OK, await SendAsync(receiver, known));
        Assert.Equal(HttpStatusCode.OK, await SendAsync(receiver, known));

        Assert.Equal([null, "ab", "ab"], receiver.Signatures.Select(signature => signature?.Receiver));
    }

    [Fact]
    public async Task A_connection_that_is_reset_at_once_fails_like_any_other()
    {
        using var receiver = new Receiving(_ => throw new SocketException((int)SocketError.NotConnected));

        await Assert.ThrowsAsync<HttpRequestException>(() => SendAsync(receiver, PeerCredentials.None));
    }

    [Fact]
    public async Task The_previous_secret_is_tried_where_the_new_one_is_not_known()
    {
        var old = SignerOf("old");
        using var receiver = new Receiving(signature => signature is null ? RefusalReason.Receiver
            : old.IsGenuine(signature, "POST", Target.PathAndQuery, "hello"u8) ? null : RefusalReason.Secret);

        var status = await SendAsync(
            receiver, new PeerCredentials(SignerOf("new", "old"), new KnownReceivers(), AcceptsVersion1: false));

        Assert.Equal((HttpStatusCode.OK, 3), (status, receiver.Signatures.Count));
    }

    [Theory]
    [InlineData(true, HttpStatusCode.OK)]
    [InlineData(false, HttpStatusCode.Unauthorized)]
    public async Task A_node_of_version_1_gets_its_signature_only_where_that_is_set(bool accepts, HttpStatusCode status)
    {
        using var receiver = new Receiving(signature => signature is { Receiver: null } ? null : RefusalReason.Receiver)
        {
            IsVersion1 = true,
        };

        Assert.Equal(status, await SendAsync(
            receiver, new PeerCredentials(SignerOf("new"), new KnownReceivers(), accepts)));
    }

    [Theory]
    [InlineData(RefusalReason.Clock, 2)]
    [InlineData(RefusalReason.Secret, 3)]
    [InlineData(RefusalReason.Receiver, 4)]
    public async Task A_receiver_that_refuses_everything_is_not_asked_for_ever(RefusalReason reason, int requests)
    {
        var count = 0;
        using var receiver = new Receiving(_ => reason)
        {
            IdOf = () => reason == RefusalReason.Receiver ? FormattableString.Invariant($"{++count}") : "ab",
        };

        await SendAsync(
            receiver, new PeerCredentials(SignerOf("new", "old"), new KnownReceivers(), AcceptsVersion1: true));

        Assert.Equal(requests, receiver.Signatures.Count);
    }

    [Fact]
    public void The_number_of_known_receivers_is_bounded()
    {
        var known = new KnownReceivers();
        for (var count = 0; count < KnownReceivers.MaxCount + 1; count++)
        {
            known.Note(FormattableString.Invariant($"n{count}:1"), new Receiver("ab"));
        }

        Assert.Equal(1, known.Count);
    }

    private static RequestSigner SignerOf(params string[] secrets) => new(secrets, TimeProvider.System);

    private static async Task<HttpStatusCode> SendAsync(Receiving receiver, PeerCredentials known)
    {
        using var client = new HttpClient(receiver, disposeHandler: false);
        using var answer = await new SignedClient(client, known).SendAsync(
            new SignedRequest(HttpMethod.Post, Target, "hello"u8.ToArray()), HttpCompletionOption.ResponseContentRead,
            Cancel);
        return answer.StatusCode;
    }

    /// <summary>A receiver without a network that states why it rejects a signature.</summary>
    private sealed class Receiving(Func<Signature?, RefusalReason?> refuse) : HttpMessageHandler
    {
        public List<Signature?> Signatures { get; } = [];

        public Func<string> IdOf { get; init; } = () => "ab";

        public bool IsVersion1 { get; init; }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancel)
        {
            var header = request.Headers.TryGetValues(RequestSigner.Header, out var values) ? values.Single() : null;
            var signature = RequestSigner.TryRead(header);
            Signatures.Add(signature);
            if (refuse(signature) is not { } reason)
            {
                return Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK));
            }

            var answer = new HttpResponseMessage(HttpStatusCode.Unauthorized);
            answer.Headers.TryAddWithoutValidation(
                "WWW-Authenticate", IsVersion1
                    ? "GossipLab" : new SignatureChallenge(IdOf(), "n1", 0, reason).ToString());
            return Task.FromResult(answer);
        }
    }
}
