using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace GossipLab.Node.Security;

/// <summary>
/// Signs requests with the secret of the cluster and verifies signatures: HMAC-SHA256 over receiver, method, path with
/// query, time, a random number and the hash of the body. The header is
/// <c>Authorization: GossipLab to=…, t=1764000000000, n=0123456789abcdef, m=…</c>, where <c>to</c> is the receiver's id
/// (<see cref="SignatureChallenge"/>). Version 1 of the program signed without a receiver.
/// </summary>
public sealed class RequestSigner
{
    /// <summary>Name of the HTTP header.</summary>
    public const string Header = "Authorization";

    private const string Scheme = "GossipLab ";
    private const int NonceBytes = 8;

    private readonly byte[][] _keys;
    private readonly TimeProvider _time;

    /// <summary>Creates a signer with one or more secrets.</summary>
    /// <param name="secrets">Accepted secrets; the first one is used for signing.</param>
    /// <param name="time">Clock for the time in signatures.</param>
    public RequestSigner(IEnumerable<string> secrets, TimeProvider time)
    {
        _keys = [.. secrets.Select(secret => SHA256.HashData(Encoding.UTF8.GetBytes(secret)))];
        _time = time;
    }

    /// <summary>Maximum difference between the clocks of sender and receiver: 30 s.</summary>
    public static TimeSpan Window { get; } = TimeSpan.FromSeconds(30);

    /// <summary>Number of secrets.</summary>
    public int Secrets => _keys.Length;

    /// <summary>Returns the header value for a request.</summary>
    /// <param name="receiver">The receiver, and the secret that it knows.</param>
    /// <param name="method">HTTP method of the request.</param>
    /// <param name="target">Path and query of the request.</param>
    /// <param name="body">Body of the request.</param>
    public string Sign(Receiver receiver, string method, string target, ReadOnlySpan<byte> body)
    {
        var nonce = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(NonceBytes));
        var signature = new Signature(receiver.Id, _time.GetUtcNow().ToUnixTimeMilliseconds(), nonce, default);
        var mark = Convert.ToHexStringLower(MarkOf(_keys[receiver.Secret], signature, method, target, body));
        var to = receiver.Id is null ? "" : $"to={receiver.Id}, ";
        return string.Create(CultureInfo.InvariantCulture, $"{Scheme}{to}t={signature.AtMs}, n={nonce}, m={mark}");
    }

    /// <summary>Parses a header value; null if it contains no signature.</summary>
    /// <param name="header">Value of the header.</param>
    public static Signature? TryRead(string? header)
    {
        if (header is null || header.Length > 256 || !header.StartsWith(Scheme, StringComparison.Ordinal))
        {
            return null;
        }

        var parts = header[Scheme.Length..].Split(", ");
        var (receiver, rest) = parts is [['t', 'o', '=', .. var to], ..] ? (to, parts[1..]) : (null, parts);
        return rest is [['t', '=', .. var time], ['n', '=', .. var nonce], ['m', '=', .. var mark]]
            && long.TryParse(time, NumberStyles.None, CultureInfo.InvariantCulture, out var at)
            && nonce.Length == 2 * NonceBytes && mark.Length == 2 * SHA256.HashSizeInBytes
            && mark.All(char.IsAsciiHexDigitLower)
                ? new Signature(receiver, at, nonce, Convert.FromHexString(mark)) : null;
    }

    /// <summary>
    /// Returns whether the time of a signature differs from this clock by at most <see cref="Window"/>.
    /// </summary>
    /// <param name="signature">The signature to check.</param>
    public bool IsTimely(Signature signature) =>
        Math.Abs(_time.GetUtcNow().ToUnixTimeMilliseconds() - signature.AtMs) <= Window.TotalMilliseconds;

    /// <summary>Returns whether a signature was made with one of the secrets, for this request.</summary>
    /// <param name="signature">The signature to check.</param>
    /// <param name="method">HTTP method of the request.</param>
    /// <param name="target">Path and query of the request.</param>
    /// <param name="body">Body of the request.</param>
    public bool IsGenuine(Signature signature, string method, string target, ReadOnlySpan<byte> body)
    {
        var isGenuine = false;
        foreach (var key in _keys)
        {
            isGenuine |= CryptographicOperations.FixedTimeEquals(
                MarkOf(key, signature, method, target, body), signature.Mark.Span);
        }

        return isGenuine;
    }

    private static byte[] MarkOf(
        byte[] key, Signature signature, string method, string target, ReadOnlySpan<byte> body)
    {
        // No method contains a space, so a signature of version 1 can never be mistaken for one that names its
        // receiver.
        var to = signature.Receiver is null ? "" : $"to {signature.Receiver}\n";
        var hash = Convert.ToHexStringLower(SHA256.HashData(body));
        return HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(string.Create(
            CultureInfo.InvariantCulture, $"{to}{method}\n{target}\n{signature.AtMs}\n{signature.Nonce}\n{hash}")));
    }
}

/// <summary>A parsed signature.</summary>
/// <param name="Receiver">Id of the receiver; null in signatures of version 1.</param>
/// <param name="AtMs">Time of the signature, in milliseconds since 1970.</param>
/// <param name="Nonce">Random number that makes the signature unique.</param>
/// <param name="Mark">The HMAC of the request.</param>
public sealed record Signature(string? Receiver, long AtMs, string Nonce, ReadOnlyMemory<byte> Mark);
