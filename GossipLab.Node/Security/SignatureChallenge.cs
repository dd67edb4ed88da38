using System.Globalization;
using System.Net.Http.Headers;
using GossipLab.Core.Hosting;

namespace GossipLab.Node.Security;

/// <summary>Reason why a signature was rejected.</summary>
public enum RefusalReason
{
    /// <summary>There is no signature, or it names another receiver.</summary>
    Receiver,

    /// <summary>The signature was made with another secret or for another request.</summary>
    Secret,

    /// <summary>The clocks of sender and receiver differ too much.</summary>
    Clock,

    /// <summary>The signature was already used.</summary>
    Replay,
}

/// <summary>
/// Challenge that a node returns with status 401, as in HTTP digest authentication. It states the id that signatures
/// for this node must contain. The id is random and new at each start, so a recorded request is not accepted by other
/// nodes or after a restart.
/// <code>
/// WWW-Authenticate: GossipLab id="6b1f…", node="n2", t="1764000000000", why="receiver"
/// </code>
/// </summary>
/// <param name="Id">Id of the receiver.</param>
/// <param name="Node">Name of the receiver.</param>
/// <param name="AtMs">Clock of the receiver, in milliseconds since 1970.</param>
/// <param name="Reason">Reason why the request was rejected.</param>
public sealed record SignatureChallenge(string Id, string Node, long AtMs, RefusalReason Reason)
{
    private const string Scheme = "GossipLab";
    private const int MaxIdLength = 64;

    /// <summary>Returns the challenge as the value of a WWW-Authenticate header.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture,
        $"{Scheme} id=\"{Id}\", node=\"{Node}\", t=\"{AtMs}\", why=\"{Reason.ToString().ToLowerInvariant()}\"");

    /// <summary>Reads the challenge from a response; null if there is none, as with nodes of version 1.</summary>
    /// <param name="answer">The HTTP response.</param>
    public static SignatureChallenge? TryRead(HttpResponseMessage answer)
    {
        var header = answer.Headers.WwwAuthenticate
            .FirstOrDefault(one => one.Scheme == Scheme && one.Parameter != null);
        var parts = (header?.Parameter ?? "").Split(',', StringSplitOptions.TrimEntries)
            .Select(part => NameValueHeaderValue.TryParse(part, out var pair) ? pair : null)
            .OfType<NameValueHeaderValue>()
            .GroupBy(pair => pair.Name, pair => pair.Value?.Trim('"') ?? "")
            .ToDictionary(group => group.Key, group => group.First());
        return parts.GetValueOrDefault("id") is { Length: > 0 and <= MaxIdLength } id
            && id.All(char.IsAsciiHexDigitLower)
            && parts.GetValueOrDefault("node") is { } node && AddressBook.IsName(node)
            && long.TryParse(parts.GetValueOrDefault("t"), NumberStyles.None, CultureInfo.InvariantCulture, out var at)
            && Enum.TryParse<RefusalReason>(parts.GetValueOrDefault("why"), ignoreCase: true, out var reason)
                ? new SignatureChallenge(id, node, at, reason) : null;
    }
}
