using System.Security.Cryptography;
using System.Text;
using GossipLab.Core.Wire;
using GossipLab.Node.Settings;
using GossipLab.Node.Json;
using Microsoft.AspNetCore.Http.Features;

namespace GossipLab.Node.Security;

/// <summary>
/// Authorizes requests: with a secret, each request needs a valid signature; clients that set the value can use a token
/// instead. The signature covers the body, so the gate reads it and makes it available again for later middleware. The
/// total size of all bodies is limited.
/// </summary>
/// <param name="settings">Name and tokens of the node, and whether it accepts signatures of version 1.</param>
/// <param name="signer">Verifies signatures; null if all requests are allowed.</param>
/// <param name="time">Clock of the node.</param>
public sealed class RequestGate(NodeSettings settings, RequestSigner? signer, TimeProvider time)
{
    /// <summary>Maximum number of bytes in the bodies of all current requests.</summary>
    public const long MaxHeldBytes = 64 << 20;

    private const string Bearer = "Bearer ";
    private const int IdBytes = 16;

    // Only signatures need it. On Linux, the generator loads OpenSSL, which takes 4 MB.
    private readonly Lazy<string> _id = new(() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(IdBytes)));
    private readonly string _name = settings.NameOrDefault;
    private readonly byte[][] _tokens = [.. settings.Tokens.Select(HashOf)];
    private readonly ReplayWindow _window = new();
    private long _held;
    private long _refused;

    /// <summary>Number of rejected requests.</summary>
    public long Refused => Interlocked.Read(ref _refused);

    /// <summary>
    /// Authorizes a client that sets the value, with a token or a signature. Writes an error response if it is
    /// rejected.
    /// </summary>
    /// <param name="context">The HTTP request.</param>
    /// <returns>Whether the request is authorized.</returns>
    public async Task<bool> AuthorizeClientWriteAsync(HttpContext context)
    {
        var header = context.Request.Headers.Authorization.ToString();
        if (signer is null || !header.StartsWith(Bearer, StringComparison.Ordinal))
        {
            return await AuthorizeWriteAsync(context);
        }

        var token = HashOf(header[Bearer.Length..].Trim());
        return _tokens.Any(one => CryptographicOperations.FixedTimeEquals(one, token))
            || await RefuseAsync(context, RefusalReason.Secret, "the token is not valid for this node (--token-file)");
    }

    /// <summary>Authorizes a request that changes something. Writes an error response if it is rejected.</summary>
    /// <param name="context">The HTTP request.</param>
    /// <returns>Whether the request is authorized.</returns>
    public async Task<bool> AuthorizeWriteAsync(HttpContext context)
    {
        if (signer is not null || !CrossSiteGuard.IsUnclearWrite(context.Request))
        {
            return await AuthorizeAsync(context);
        }

        await Problems.WriteAsync(context, StatusCodes.Status403Forbidden,
            "browsers cannot change anything with a link, because any page can contain one; use curl or PUT /v1/value");
        return false;
    }

    /// <summary>
    /// Authorizes a request of a node or of another program that knows the secret. Writes an error response if it is
    /// rejected.
    /// </summary>
    /// <param name="context">The HTTP request.</param>
    /// <returns>Whether the request is authorized.</returns>
    public async Task<bool> AuthorizeAsync(HttpContext context)
    {
        if (signer is null)
        {
            return true;
        }

        var signature = RequestSigner.TryRead(context.Request.Headers.Authorization);
        if (signature is null)
        {
            return await RefuseAsync(context, RefusalReason.Receiver,
                "this node has a secret; the request needs a signature, or a token to set the value");
        }

        if (signature.Receiver is null ? !settings.AcceptsVersion1 : signature.Receiver != _id.Value)
        {
            return await RefuseAsync(context, RefusalReason.Receiver, signature.Receiver is null
                ? "the signature has version 1; use --accept-version-1 during an upgrade"
                : "the signature is for another node, or for this node before its restart");
        }

        if (!signer.IsTimely(signature))
        {
            return await RefuseAsync(
                context, RefusalReason.Clock, "the time of the signature is more than 30 s off; check the clocks");
        }

        if (await ReadBodyAsync(context) is not { } body)
        {
            return false;
        }

        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        if (!signer.IsGenuine(signature, context.Request.Method, target, body.Span))
        {
            return await RefuseAsync(
                context, RefusalReason.Secret, "the signature was made with another secret or for another request");
        }

        context.Request.Body = new MemoryStream(body.ToArray(), writable: false);
        return _window.TryNote(signature, time.GetUtcNow().ToUnixTimeMilliseconds())
            || await RefuseAsync(context, RefusalReason.Replay, "the request was already received");
    }

    /// <summary>Reads the body of a request. Writes an error response if a size limit is exceeded.</summary>
    /// <param name="context">The HTTP request.</param>
    /// <returns>The body; null if an error response was written.</returns>
    public async Task<ReadOnlyMemory<byte>?> ReadBodyAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        var chunk = new byte[4096];
        var held = 0;
        try
        {
            while (await context.Request.Body.ReadAsync(chunk, context.RequestAborted) is > 0 and var read)
            {
                held += read;
                if (Interlocked.Add(ref _held, read) > MaxHeldBytes || held > WireCodec.MaxBytes)
                {
                    await Problems.WriteAsync(context, held > WireCodec.MaxBytes
                        ? StatusCodes.Status413PayloadTooLarge : StatusCodes.Status429TooManyRequests,
                        "a body may have at most 1048576 bytes, and all current bodies together 67108864");
                    return null;
                }

                await body.WriteAsync(chunk.AsMemory(0, read), context.RequestAborted);
            }

            return body.ToArray();
        }
        finally
        {
            Interlocked.Add(ref _held, -held);
        }
    }

    private static byte[] HashOf(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));

    private async Task<bool> RefuseAsync(HttpContext context, RefusalReason reason, string why)
    {
        Interlocked.Increment(ref _refused);
        context.Response.Headers.WWWAuthenticate =
            new SignatureChallenge(_id.Value, _name, time.GetUtcNow().ToUnixTimeMilliseconds(), reason).ToString();
        await Problems.WriteAsync(context, StatusCodes.Status401Unauthorized, why);
        return false;
    }
}
