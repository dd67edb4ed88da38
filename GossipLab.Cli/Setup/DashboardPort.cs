using System.Net;
using System.Net.Sockets;
using GossipLab.Node.Api;
using GossipLab.Services.Files;

namespace GossipLab.Cli.Setup;

/// <summary>A port of this machine for the dashboard.</summary>
/// <param name="Number">The port.</param>
/// <param name="HasDashboard">Whether a dashboard of this version listens there; otherwise it is free.</param>
internal sealed record DashboardPort(int Number, bool HasDashboard)
{
    /// <summary>The port that the documents name.</summary>
    public const int Usual = 5080;

    // 5081 is the port for classes.
    private static readonly int[] Candidates = [Usual, .. Enumerable.Range(Usual + 2, 18)];
    private static readonly TimeSpan MaxAnswerTime = TimeSpan.FromSeconds(3);

    // Windows tries a closed port again for two seconds.
    private static readonly TimeSpan MaxConnectTime = TimeSpan.FromMilliseconds(100);

    /// <summary>The address for the browser.</summary>
    public string Address => FormattableString.Invariant($"http://localhost:{Number}");

    /// <summary>Returns the first port that is free or has a dashboard.</summary>
    /// <param name="wanted">The only port to try; null for 5080 and those after it.</param>
    /// <param name="canReuse">Whether a running dashboard will do.</param>
    /// <exception cref="IOException">There is no such port.</exception>
    public static Task<DashboardPort> FindAsync(int? wanted, bool canReuse) =>
        FindAmongAsync(wanted is { } only ? [only] : Candidates, canReuse);

    /// <summary>Returns the first of some ports that is free or has a dashboard.</summary>
    /// <exception cref="IOException">There is no such port.</exception>
    public static async Task<DashboardPort> FindAmongAsync(IReadOnlyList<int> ports, bool canReuse)
    {
        foreach (var port in ports)
        {
            if (!IsTaken(IPAddress.Loopback, port) && !IsTaken(IPAddress.IPv6Loopback, port))
            {
                return new DashboardPort(port, HasDashboard: false);
            }

            if (canReuse && await IsDashboardAsync(port))
            {
                return new DashboardPort(port, HasDashboard: true);
            }
        }

        throw new IOException($"port {ports[0]} is in use or reserved; choose another one: "
            + $"{Launcher.Command} {DashboardCommand.Name} --port NUMBER");
    }

    /// <summary>Returns whether a program accepts connections on the port.</summary>
    public async Task<bool> IsListeningAsync()
    {
        // An exception for each refusal would take processor time from the dashboard while it starts.
        using var attempt = new SocketAsyncEventArgs { RemoteEndPoint = new IPEndPoint(IPAddress.Loopback, Number) };
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        var completed = new TaskCompletionSource();
        attempt.Completed += (_, _) => completed.TrySetResult();
        if (socket.ConnectAsync(attempt))
        {
            await completed.Task.WaitAsync(MaxConnectTime).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return socket.Connected;
    }

    private static bool IsTaken(IPAddress address, int port)
    {
        try
        {
            using var listener = new TcpListener(address, port);
            listener.Start();
            return false;
        }
        catch (SocketException error)
        {
            // Other errors mean that the machine has no IPv6.
            return error.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied;
        }
    }

    private static async Task<bool> IsDashboardAsync(int port)
    {
        using var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        using var client = new HttpClient(handler, disposeHandler: false) { Timeout = MaxAnswerTime };
        try
        {
            var health = new Uri(FormattableString.Invariant($"http://127.0.0.1:{port}/healthz"));
            using var answer = await client.GetAsync(health, HttpCompletionOption.ResponseHeadersRead);
            return answer.Headers.TryGetValues(Launcher.VersionHeader, out var versions)
                && versions.Contains(StatusApi.Version);
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            return false;
        }
    }
}
