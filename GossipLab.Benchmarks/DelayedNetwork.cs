using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using GossipLab.Core.Hosting;

namespace GossipLab.Benchmarks;

/// <summary>
/// A port on loopback that leads to a server as a distant network would: each connection takes one round trip to open,
/// and all bytes take half a round trip in each direction. The bandwidth can be limited.
/// </summary>
public sealed class DelayedNetwork : IDisposable
{
    private const int MaxWaitingParts = 1_024;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _closing = new();
    private readonly Lock _gate = new();
    private readonly long _bornAt = Stopwatch.GetTimestamp();
    private readonly TimeSpan _roundTrip;
    private TimeSpan _busyUntil;
    private long _received;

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

    /// <summary>The bandwidth from the server, which all connections share, in bit/s. Default: no limit.</summary>
    public double BitsPerSecond { get; init; } = double.PositiveInfinity;

    /// <summary>Number of bytes that have come from the server.</summary>
    public long ReceivedBytes => Interlocked.Read(ref _received);

    private TimeSpan Now => Stopwatch.GetElapsedTime(_bornAt);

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
        await Task.WhenAny(CopyAsync(near, far, _ => Now, cancel), CopyAsync(far, near, Transmit, cancel));
    }

    // Returns when some bytes from the server have passed the line.
    private TimeSpan Transmit(int count)
    {
        Interlocked.Add(ref _received, count);
        lock (_gate)
        {
            _busyUntil = (_busyUntil > Now ? _busyUntil : Now) + TimeSpan.FromSeconds(8.0 * count / BitsPerSecond);
            return _busyUntil;
        }
    }

    private async Task CopyAsync(Socket from, Socket to, Func<int, TimeSpan> transmit, CancellationToken cancel)
    {
        var parts = Channel.CreateBounded<(TimeSpan SentAt, byte[] Bytes)>(MaxWaitingParts);
        ReadAsync(from, parts.Writer, transmit, cancel).Observe(); // Its end completes the channel.
        await foreach (var (sentAt, bytes) in parts.Reader.ReadAllAsync(cancel))
        {
            if (sentAt + _roundTrip / 2 - Now is { Ticks: > 0 } left)
            {
                await Task.Delay(left, cancel);
            }

            await to.SendAsync(bytes, cancel);
        }
    }

    private static async Task ReadAsync(
        Socket from, ChannelWriter<(TimeSpan, byte[])> parts, Func<int, TimeSpan> transmit, CancellationToken cancel)
    {
        try
        {
            var buffer = new byte[64 * 1024];
            while (await from.ReceiveAsync(buffer, cancel) is > 0 and var count)
            {
                await parts.WriteAsync((transmit(count), buffer[..count]), cancel);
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
