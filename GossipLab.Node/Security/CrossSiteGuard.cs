using System.Net;
using GossipLab.Node.Settings;
using GossipLab.Node.Json;
using Microsoft.Extensions.Primitives;

namespace GossipLab.Node.Security;

/// <summary>
/// Rejects requests that pages of other sites send through a visitor's browser. A request is rejected if
/// <list type="bullet">
/// <item>its <c>Host</c> is a name that does not belong to the node: a page can point its own name to this machine
/// (DNS rebinding), but not an IP address;</item>
/// <item>its <c>Sec-Fetch-Site</c> or <c>Origin</c> header names another site.</item>
/// </list>
/// The algorithm is that of Go's net/http.CrossOriginProtection, but it is also applied to requests that only read.
/// </summary>
public sealed class CrossSiteGuard
{
    private const string FetchSite = "Sec-Fetch-Site";

    // All browsers have this word in their User-Agent, including those that send no Accept-Language; curl and
    // PowerShell do not.
    private const string Engine = "Gecko";

    private readonly IList<StringSegment> _hosts;
    private readonly string? _signedPath;

    /// <summary>Creates the guard from the settings of a node.</summary>
    /// <param name="settings">Settings that determine the host names of the node.</param>
    /// <param name="messagePath">Path to which other nodes send messages.</param>
    public CrossSiteGuard(NodeSettings settings, string messagePath)
        : this(settings.Join.Append(settings.HostOptions.Address).Select(one => new HostString(one).Host)
            .Concat(settings.AllowedHosts))
    {
        // If messages are signed, nodes may use any host name for each other.
        _signedPath = settings.Secret is null ? null : messagePath;
    }

    /// <summary>Creates the guard for a server that is no node.</summary>
    /// <param name="hosts">Its host names besides those of this machine; * stands for any part.</param>
    public CrossSiteGuard(IEnumerable<string> hosts) =>
        _hosts = [.. hosts, "localhost", "*.localhost", Dns.GetHostName()];

    /// <summary>
    /// Returns whether a request that changes something comes from a browser without naming its page, as for a link or
    /// an image. Any page can trigger such requests.
    /// </summary>
    /// <param name="request">A request that passed <see cref="HandleAsync"/>.</param>
    public static bool IsUnclearWrite(HttpRequest request) => request.Headers.Origin.Count == 0
        && (request.Headers.ContainsKey(FetchSite) || request.Headers.AcceptLanguage.Count > 0
            || request.Headers.UserAgent.ToString().Contains(Engine, StringComparison.Ordinal));

    /// <summary>Rejects a request from another site, or passes it on.</summary>
    /// <param name="context">The HTTP request.</param>
    /// <param name="next">The next middleware.</param>
    public Task HandleAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        if (!IsOwnHost(request))
        {
            return Problems.WriteAsync(context, StatusCodes.Status421MisdirectedRequest,
                $"Host: \"{request.Host.Host}\" is not a name of this node; use --allowed-hosts to add it");
        }

        return IsOwnSite(request) ? next(context) : Problems.WriteAsync(context, StatusCodes.Status403Forbidden,
            "the request comes from a page of another site; open the address directly, or use a program");
    }

    private bool IsOwnHost(HttpRequest request) => !request.Host.HasValue
        || IPAddress.TryParse(request.Host.Host, out _)
        || HostString.MatchesAny(request.Host.Host, _hosts)
        || request.Path == _signedPath;

    private static bool IsOwnSite(HttpRequest request)
    {
        var site = request.Headers[FetchSite].ToString();
        var origin = request.Headers.Origin.ToString();
        return site is "" or "none" or "same-origin"
            && (origin.Length == 0 || (Uri.TryCreate(origin, UriKind.Absolute, out var from)
                && string.Equals(origin, $"{from.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase)));
    }
}
