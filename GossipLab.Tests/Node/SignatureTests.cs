using System.Net;
using GossipLab.Core.Wire;
using GossipLab.Node.Security;
using GossipLab.Node.Settings;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>Requests without the secret are rejected, and recorded requests cannot be repeated.</summary>
[RealTime]
public sealed class SignatureTests : IAsyncDisposable
{
    private const string Secret = "sixteen letters.";

    private readonly NodeServers _servers = new();
    private readonly RequestSigner _signer = new([Secret], TimeProvider.System);

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private static NodeSettings Guarded(string name) => NodeServers.Quick(name) with
    {
        Secret = Secret,
        Bind = IPAddress.Loopback,
        AllowsFaults = true,
    };

    public ValueTask DisposeAsync() => _servers.DisposeAsync();

    [Theory]
    [InlineData("POST", "/v1/message")]
    [InlineData("GET", "/v1/events")]
    [InlineData("PUT", "/v1/faults")]
    [InlineData("POST", "/notify/7/1?notifier=n2")]
    [InlineData("GET", "/set/7")]
    [InlineData("PUT", "/v1/value")]
    public async Task Without_a_signature_a_client_can_neither_write_nor_listen(string verb, string path)
    {
        var node = await _servers.StartAsync(Guarded("n1"));
        using var request = new HttpRequestMessage(new HttpMethod(verb), NodeServers.AddressOf(node, path));

        using var answer = await _servers.Client.SendAsync(request, Cancel);

        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
        Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType);
        Assert.Equal(42, node.Host.Value?.Value);
    }

    [Fact]
    public async Task Nodes_accept_only_messages_signed_with_their_secret()
    {
        var first = await _servers.StartAsync(Guarded("n1"));
        await _servers.StartAsync(Guarded("n2") with { Join = [first.Host.Options.Address] });
        await _servers.UntilAliveAsync(2);

        var stranger = await _servers.StartAsync(
            Guarded("n3") with { Join = [first.Host.Options.Address], Secret = "another sixteen." });
        await _servers.UntilAsync(() => Task.FromResult(stranger.Sent.Refused > 0));

        Assert.True(await stranger.Host.IsJoiningAsync(Cancel));
    }

    [Fact]
    public async Task A_replayed_request_is_refused()
    {
        var node = await _servers.StartAsync(Guarded("n1"));
        var header = _signer.Sign(await ReceiverAsync(node), "POST", "/v1/message", "hello"u8);

        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(node, "hello", header));
        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync(node, "hello", header));
        Assert.Equal(1, node.Host.Counters.RefusedFor(WireError.NotOurs));
    }

    [Fact]
    public async Task A_signature_is_valid_for_one_body_only()
    {
        var node = await _servers.StartAsync(Guarded("n1"));

        var header = _signer.Sign(await ReceiverAsync(node), "POST", "/v1/message", "hello"u8);

        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync(node, "hallo", header));
    }

    [Theory]
    [InlineData(-31)]
    [InlineData(31)]
    public async Task A_signature_with_a_time_outside_the_window_is_refused(int seconds)
    {
        var node = await _servers.StartAsync(Guarded("n1"));
        var other = new RequestSigner([Secret], new ShiftedTime(TimeSpan.FromSeconds(seconds)));

        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync(
            node, "hello", other.Sign(await ReceiverAsync(node), "POST", "/v1/message", "hello"u8)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("Bearer x")]
    [InlineData("GossipLab t=1, n=2, m=3")]
    [InlineData("GossipLab t=x, n=0123456789abcdef, m=0123")]
    [InlineData("GossipLab to=1")]
    public void Malformed_headers_are_not_accepted_as_a_signature(
        string header) => Assert.Null(RequestSigner.TryRead(header));

    [Fact]
    public void A_full_replay_window_drops_its_oldest_entry_and_refuses_requests_that_old()
    {
        var window = new ReplayWindow(most: 3);
        var all = Enumerable.Range(1, 4).Select(at => new Signature("", at, $"n{at}", default)).ToArray();

        Assert.All(all, signature => Assert.True(window.TryNote(signature, nowMs: 5)));

        Assert.Equal(3, window.Count);
        Assert.All(all, signature => Assert.False(window.TryNote(signature, nowMs: 5)));
        Assert.False(window.TryNote(new Signature("", 1, "new", default), nowMs: 5));
    }

    [Fact]
    public void Entries_older_than_the_replay_window_are_removed()
    {
        var window = new ReplayWindow();
        window.TryNote(new Signature("", 0, "n1", default), nowMs: 0);

        window.TryNote(new Signature("", 100_000, "n2", default), nowMs: 100_000);

        Assert.Equal(1, window.Count);
    }

    // The node states its id when it rejects a request without a signature.
    private async Task<Receiver> ReceiverAsync(GossipLab.Node.Running.NodeServer node)
    {
        using var answer = await _servers.Client.PostAsync(NodeServers.AddressOf(node, "/v1/message"), null, Cancel);
        return new Receiver(SignatureChallenge.TryRead(answer)!.Id);
    }

    private async Task<HttpStatusCode> PostAsync(
        GossipLab.Node.Running.NodeServer node, string body, string header)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, NodeServers.AddressOf(node, "/v1/message"))
        {
            Content = new StringContent(body),
        };
        request.Headers.TryAddWithoutValidation(RequestSigner.Header, header);
        using var answer = await _servers.Client.SendAsync(request, Cancel);
        return answer.StatusCode;
    }
}
