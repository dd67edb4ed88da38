using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;

namespace GossipLab.Node.Security;

/// <summary>A request that can be sent more than once.</summary>
/// <param name="Method">HTTP method of the request.</param>
/// <param name="Target">URI of the request.</param>
/// <param name="Body">Body of the request; null for none.</param>
/// <param name="MediaType">Media type of the body.</param>
public sealed record SignedRequest(
    HttpMethod Method, Uri Target, ReadOnlyMemory<byte>? Body = null, string MediaType = "application/json");

/// <summary>
/// Sends signed requests. A receiver that is not known yet, or that has restarted, rejects the first request and states
/// its id; the client then signs the request for this id and sends it again. If the receiver does not know the newest
/// secret, the client tries the previous one, so that a cluster stays connected while its secret is replaced.
/// </summary>
/// <param name="client">Sends the requests. The owner disposes of it.</param>
/// <param name="known">Credentials and known receivers.</param>
public sealed class SignedClient(HttpClient client, PeerCredentials known)
{
    // Enough attempts for an outdated id and for each of two secrets.
    private const int MaxAttempts = 4;

    /// <summary>
    /// Sends a request until it is accepted, or rejected for a reason that another signature does not change.
    /// </summary>
    /// <param name="request">The request to send.</param>
    /// <param name="completion">When the response counts as received.</param>
    /// <param name="cancel">Cancels the request.</param>
    /// <returns>The response. The caller disposes of it.</returns>
    /// <exception cref="HttpRequestException">The connection could not be made, or has broken.</exception>
    public async Task<HttpResponseMessage> SendAsync(
        SignedRequest request, HttpCompletionOption completion, CancellationToken cancel)
    {
        var address = request.Target.Authority;
        var receiver = known.Receivers.Find(address);
        for (var attempt = 1; ; attempt++)
        {
            var answer = await SendOnceAsync(request, receiver, completion, cancel).ConfigureAwait(false);
            if (known.Signer is null || answer.StatusCode != HttpStatusCode.Unauthorized)
            {
                Note(address, receiver);
                return answer;
            }

            if (attempt == MaxAttempts || NextAfter(receiver, SignatureChallenge.TryRead(answer)) is not { } next)
            {
                return answer;
            }

            answer.Dispose();
            receiver = next;
        }
    }

    private void Note(string address, Receiver? receiver)
    {
        if (receiver is not null && known.Receivers.Find(address) != receiver)
        {
            known.Receivers.Note(address, receiver);
        }
    }

    private Receiver? NextAfter(Receiver? tried, SignatureChallenge? challenge)
    {
        // A node of version 1 does not state an id.
        if (challenge is null ? tried is null or { Id: not null } : challenge.Id != tried?.Id)
        {
            return challenge is not null || known.AcceptsVersion1 ? new Receiver(challenge?.Id) : null;
        }

        var wantsOtherSecret = challenge is null or { Reason: RefusalReason.Secret };
        return tried is not null && wantsOtherSecret && tried.Secret + 1 < known.Signer!.Secrets
            ? tried with { Secret = tried.Secret + 1 } : null;
    }

    private async Task<HttpResponseMessage> SendOnceAsync(
        SignedRequest request, Receiver? receiver, HttpCompletionOption completion, CancellationToken cancel)
    {
        using var message = new HttpRequestMessage(request.Method, request.Target);
        if (request.Body is { } body)
        {
            message.Content = new ReadOnlyMemoryContent(body);
            message.Content.Headers.ContentType = new MediaTypeHeaderValue(request.MediaType);
        }

        if (known.Signer is not null && receiver is not null)
        {
            message.Headers.TryAddWithoutValidation(RequestSigner.Header, known.Signer.Sign(
                receiver, request.Method.Method, request.Target.PathAndQuery, (request.Body ?? default).Span));
        }

        try
        {
            return await client.SendAsync(message, completion, cancel).ConfigureAwait(false);
        }
        catch (SocketException reset)
        {
            // .NET 10.0 does not wrap this if the receiver resets a connection that was just made.
            throw new HttpRequestException(HttpRequestError.ConnectionError, reset.Message, reset);
        }
    }
}

/// <summary>Credentials and known receivers of a sender of signed requests.</summary>
/// <param name="Signer">Signs the requests; null if the cluster has no secret.</param>
/// <param name="Receivers">Known receivers of signed requests.</param>
/// <param name="AcceptsVersion1">Whether nodes of version 1 get signatures in their old format.</param>
public sealed record PeerCredentials(RequestSigner? Signer, KnownReceivers Receivers, bool AcceptsVersion1)
{
    /// <summary>Credentials for clusters without a secret.</summary>
    public static PeerCredentials None { get; } = new(null, new KnownReceivers(), AcceptsVersion1: false);
}
