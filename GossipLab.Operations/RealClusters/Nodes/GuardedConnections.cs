using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// Opens connections to addresses that were entered by a visitor or reported by a node that a visitor chose. The
/// resolved address is checked when the connection is opened, so a host name cannot pass the check and then resolve to
/// another address. Redirects are not followed, and there is at most one connection per address.
/// </summary>
/// <param name="networks">The networks to which connections are allowed.</param>
internal sealed class GuardedConnections(AllowedNetworks networks)
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<IPEndPoint, bool> _open = new();

    /// <summary>Returns connections to the same networks that do not count as open for these.</summary>
    public GuardedConnections CreateSeparate() => new(networks);

    /// <summary>Creates an HTTP handler; the caller disposes it.</summary>
    public SocketsHttpHandler CreateHandler() => new()
    {
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
        MaxResponseHeadersLength = 16, // In KB.
        MaxResponseDrainSize = 0, // Reading a disposed response in the background would keep its address occupied.
        ConnectTimeout = ConnectTimeout,
        ConnectCallback = async (context, cancel) =>
            await ConnectAsync(context.DnsEndPoint, cancel).ConfigureAwait(false),
    };

    /// <summary>Returns the addresses of a host, IPv4 addresses always in their short form.</summary>
    /// <param name="host">A host name or an IP address.</param>
    /// <param name="cancel">Cancels the lookup.</param>
    /// <exception cref="SocketException">The name is unknown.</exception>
    public static async Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancel)
    {
        IPAddress[] addresses = IPAddress.TryParse(host, out var literal)
            ? [literal] : await Dns.GetHostAddressesAsync(host, cancel).ConfigureAwait(false);
        return [.. addresses.Select(address => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).Distinct()];
    }

    /// <summary>Opens a connection.</summary>
    /// <param name="target">The host as it was entered, and the port.</param>
    /// <param name="cancel">Cancels the connection attempt.</param>
    /// <exception cref="AddressRefusedException">
    /// The address is not allowed, or a connection to it is already open.
    /// </exception>
    /// <exception cref="SocketException">No program accepts connections at the address.</exception>
    public async Task<Stream> ConnectAsync(DnsEndPoint target, CancellationToken cancel)
    {
        var allowed = Array.FindAll(await ResolveAsync(target.Host, cancel).ConfigureAwait(false), networks.Contains);
        if (allowed.Length == 0)
        {
            throw new AddressRefusedException(new ReachProblem(ReachProblemKind.NotAllowed, networks.Refusal));
        }

        // A name such as localhost resolves to an IPv4 and an IPv6 address, and a server may listen on only one of
        // them.
        for (var index = 0; ; index++)
        {
            try
            {
                return await OpenAsync(new IPEndPoint(allowed[index], target.Port), cancel).ConfigureAwait(false);
            }
            catch (SocketException) when (index + 1 < allowed.Length)
            {
                // Try the next address.
            }
        }
    }

    private async Task<Stream> OpenAsync(IPEndPoint end, CancellationToken cancel)
    {
        if (!_open.TryAdd(end, true))
        {
            throw new AddressRefusedException(ReachProblem.Other("this server is already connected to this address"));
        }

#pragma warning disable CA2000 // The stream owns the socket; without a stream it is disposed below.
        var socket = new Socket(end.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
#pragma warning restore CA2000
        try
        {
            await socket.ConnectAsync(end, cancel).ConfigureAwait(false);
            return new OpenStream(socket, () => _open.TryRemove(end, out _));
        }
        catch
        {
            socket.Dispose();
            _open.TryRemove(end, out _);
            throw;
        }
    }

    private sealed class OpenStream(Socket socket, Action closed) : NetworkStream(socket, ownsSocket: true)
    {
        private int _isClosed;

        protected override void Dispose(bool disposing)
        {
            base.Dispose(disposing);
            if (Interlocked.Exchange(ref _isClosed, 1) == 0)
            {
                closed();
            }
        }
    }
}

/// <summary>The server refuses to connect to an address; the message says why.</summary>
internal sealed class AddressRefusedException(ReachProblem problem) : IOException(problem.Text)
{
    /// <summary>The reason.</summary>
    public ReachProblem Problem => problem;
}
