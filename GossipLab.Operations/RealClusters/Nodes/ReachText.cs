using System.Net;
using System.Net.Sockets;
using GossipLab.Node.Security;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// Error messages for nodes that cannot be reached. Each one names the protocol layer where the problem is.
/// </summary>
internal static class ReachText
{
    /// <summary>The node did not reply in time.</summary>
    public const string TimedOut = "no reply in time (the node is paused or overloaded, or a firewall blocks TCP)";

    /// <summary>Returns the reason why a request failed.</summary>
    public static string Of(HttpRequestException fault) => fault switch
    {
        { StatusCode: { } status } => Of(status),
        { InnerException: AddressRefusedException refused } => refused.Message,
        { HttpRequestError: HttpRequestError.NameResolutionError } => "the host name is unknown (DNS)",
        { InnerException: SocketException socket } => Of(socket),
        { HttpRequestError: HttpRequestError.InvalidResponse } => "the reply is not valid HTTP",
        _ => fault.Message,
    };

    /// <summary>Returns the reason why a connection could not be opened.</summary>
    public static string Of(SocketException fault) => fault.SocketErrorCode switch
    {
        SocketError.ConnectionRefused =>
            "no program listens on this port, or a firewall rejects it (TCP: connection refused)",
        SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain => "the host name is unknown (DNS)",
        _ => $"the address cannot be reached (TCP: {fault.Message})",
    };

    /// <summary>Returns the reason why a node refused a signed request.</summary>
    public static string Of(HttpResponseMessage answer) => SignatureChallenge.TryRead(answer) switch
    {
        { Reason: RefusalReason.Clock } => "the node's clock differs from the dashboard's by more than 30 s (HTTP 401)",
        _ => Of(answer.StatusCode),
    };

    /// <summary>Returns the meaning of an HTTP status.</summary>
    public static string Of(HttpStatusCode status) => status switch
    {
        HttpStatusCode.Unauthorized => "the secret is missing or wrong (HTTP 401)",
        HttpStatusCode.NotFound => "the server at this address is not a GossipLab node (HTTP 404)",
        >= HttpStatusCode.Ambiguous and < HttpStatusCode.BadRequest =>
            $"the server at this address sends a redirect, which is not followed (HTTP {(int)status})",
        HttpStatusCode.MisdirectedRequest =>
            "the node does not accept this host name; add it to the node's --allowed-hosts (HTTP 421)",
        HttpStatusCode.TooManyRequests => "the node already has its maximum number of listeners (HTTP 429)",
        _ => $"the server replies with HTTP status {(int)status}",
    };
}
