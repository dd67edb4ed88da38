using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using GossipLab.Core.Hosting;

namespace GossipLab.Benchmarks;

/// <summary>
/// A port on loopback that leads to a server as a distant network would: each connection takes one round trip to open,
/// and all bytes take half a round trip in each direction. The bandwidth is not limited.
/// </summary>
public sealed class DelayedNetwork : IDisposable
{
    private const int MaxWaitingParts = 1_024;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _closing = new();
    private readonly TimeSpan _roundTrip;

    /// <summary>Opens the port.</summary>
    /// <param name="server">The address of a server on loopback.</param>
    /// <param name="roundTrip">The latency of a request and its answer together.</param>
    public DelayedNetwork(Uri server, TimeSpan roundTrip)
    {
        ArgumentNullException.ThrowIfNull(server);
        _roundTrip = roundTrip;
        _listener.Start();
        Address = new Uri($"http://{_listener.LocalEndpoint}");
        AcceptAsync(server.Port, _closing.Token).Observe(); // Ends with the port.
    }

    /// <summary>The address at which the server answers with the delay.</summary>
    public Uri Address { get; }

    /// <inheritdoc/>
    public void Dispose()
    {
        _closing.Cancel();
        _closing.Dispose();
        _listener.Dispose();
    }

    private async Task AcceptAsync(int port, CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested)
        {
            ServeAsync(await _listener.AcceptSocketAsync(cancel), port, cancel).Observe(); // Ends with the connection.
        }
    }

    private async Task ServeAsync(Socket accepted, int port, CancellationToken cancel)
    {
        using var near = accepted;
        using var far = new Socket(SocketType.Stream, ProtocolType.Tcp);
        near.NoDelay = true;
        far.NoDelay = true;
        await Task.Delay(_roundTrip, cancel);
        await far.ConnectAsync(IPAddress.Loopback, port, cancel);
        await Task.WhenAny(CopyAsync(near, far, cancel), CopyAsync(far, near, cancel));
    }

    private async Task CopyAsync(Socket from, Socket to, CancellationToken cancel)
    {
        var parts = Channel.CreateBounded<(long ReadAt, byte[] Bytes)>(MaxWaitingParts);
        ReadAsync(from, parts.Writer, cancel).Observe(); // Its end completes the channel.
        await foreach (var (readAt, bytes) in parts.Reader.ReadAllAsync(cancel))
        {
            if (_roundTrip / 2 - Stopwatch.GetElapsedTime(readAt) is { Ticks: > 0 } left)
            {
                await Task.Delay(left, cancel);
            }

            await to.SendAsync(bytes, cancel);
        }
    }

    private static async Task ReadAsync(Socket from, ChannelWriter<(long, byte[])> parts, CancellationToken cancel)
    {
        try
        {
            var buffer = new byte[64 * 1024];
            while (await from.ReceiveAsync(buffer, cancel) is > 0 and var count)
            {
                await parts.WriteAsync((Stopwatch.GetTimestamp(), buffer[..count]), cancel);
            }
        }
        catch (SocketException)
        {
            // The other direction has closed the connection.
        }
        finally
        {
            parts.Complete();
        }
    }
}
