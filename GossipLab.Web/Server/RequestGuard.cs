using System.Net;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Server;

/// <summary>
/// Rejects requests that pages of other sites send with a visitor's browser: requests for a host name that does not
/// belong to this server (DNS rebinding), and requests whose Origin is another site. The second check also protects
/// hubs and circuits, because browsers send the Origin with each WebSocket request but do not apply the same-origin
/// policy to it.
/// </summary>
/// <param name="hosts">The host names of this server, see <see cref="ServerOptions.Hosts"/>.</param>
internal sealed class RequestGuard(string hosts)
{
    private readonly string[] _hosts =
        hosts.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>Forwards a valid request, or rejects it with an explanation.</summary>
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        var (status, error) = request.Headers.Origin switch
        {
            _ when !IsOwn(request.Host.Host) =>
                (StatusCodes.Status400BadRequest, UiText.Server.UnknownHost(request.Host.Host)),
            [{ } origin] when !IsSame(origin, request.Host) =>
                (StatusCodes.Status403Forbidden, UiText.Server.ForeignOrigin),
            _ => (0, ""),
        };
        if (status == 0)
        {
            return next(context);
        }

        context.Response.StatusCode = status;
        return context.Response.WriteAsync(error, context.RequestAborted);
    }

    // IP addresses are always accepted, because only names can be redirected to another machine. Health probes of
    // containers use addresses.
    private bool IsOwn(string host) => host is "" or "localhost" || IPAddress.TryParse(host, out _)
        || Array.Exists(_hosts, own => own == "*" || own.Equals(host, StringComparison.OrdinalIgnoreCase)
            || (own.StartsWith("*.", StringComparison.Ordinal)
                && host.EndsWith(own[1..], StringComparison.OrdinalIgnoreCase)));

    // The scheme is not compared, because a proxy may have terminated TLS.
    private static bool IsSame(string origin, HostString host) => Uri.TryCreate(origin, UriKind.Absolute, out var site)
        && host.HasValue && site.Authority.Equals(host.Value, StringComparison.OrdinalIgnoreCase);
}
