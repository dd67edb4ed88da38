using System.Buffers.Binary;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Benchmarks.Trust;

/// <summary>Reads and counts the frames of a lab as one viewer.</summary>
internal sealed class FrameReading : IAsyncDisposable
{
    private const byte Snapshot = 0, Scene = 2;

    private readonly HubConnection _hub;
    private readonly CancellationTokenSource _stop = new();
    private readonly TimeSpan _delay;
    private Task _reading = Task.CompletedTask;
    private long _frames;
    private long _bytes;
    private long _snapshots;
    private long _gaps;

    private FrameReading(Uri hub, string watchId, TimeSpan delay)
    {
        WatchId = watchId;
        _delay = delay;
        _hub = new HubConnectionBuilder().WithUrl(hub, options =>
        {
            options.SkipNegotiation = true;
            options.Transports = HttpTransportType.WebSockets;
            options.Proxy = null;
        }).AddMessagePackProtocol().Build();
    }

    /// <summary>Id of the lab.</summary>
    public string WatchId { get; }

    /// <summary>Number of frames and bytes read so far.</summary>
    public FrameCount Count => new(
        Interlocked.Read(ref _frames), Interlocked.Read(ref _bytes), Interlocked.Read(ref _snapshots),
        Interlocked.Read(ref _gaps));

    /// <summary>Reason why reading ended; null while it continues.</summary>
    public string? Error { get; private set; }

    /// <summary>Starts to read frames.</summary>
    /// <param name="hub">The address of the hub.</param>
    /// <param name="watchId">Id of the lab.</param>
    /// <param name="delay">Time that this viewer needs per frame; default 0.</param>
    public static FrameReading Begin(Uri hub, string watchId, TimeSpan delay = default)
    {
        var reading = new FrameReading(hub, watchId, delay);
        reading._reading = Task.Run(reading.ReadAsync);
        return reading;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _reading;
        await _hub.DisposeAsync();
        _stop.Dispose();
    }

    private async Task ReadAsync()
    {
        try
        {
            await _hub.StartAsync(_stop.Token);
            var last = 0u;
            await foreach (var frame in _hub.StreamAsync<byte[]>("Frames", WatchId, _stop.Token))
            {
                last = Take(frame, last);
                if (_delay > TimeSpan.Zero)
                {
                    await Task.Delay(_delay, _stop.Token);
                }
            }

            Error = "the stream ended";
        }
        catch (OperationCanceledException)
        {
            // The reader was disposed.
        }
        catch (Exception lost) when (lost is HttpRequestException or IOException or InvalidOperationException
            or Microsoft.AspNetCore.SignalR.HubException or System.Net.WebSockets.WebSocketException)
        {
            Error = lost.Message;
        }
    }

    private uint Take(byte[] frame, uint last)
    {
        Interlocked.Add(ref _bytes, frame.Length);
        if (frame[0] == Scene)
        {
            return last;
        }

        Interlocked.Increment(ref _frames);
        var sequence = BinaryPrimitives.ReadUInt32LittleEndian(frame.AsSpan(4));
        if (frame[0] == Snapshot)
        {
            Interlocked.Increment(ref _snapshots);
        }
        else if (sequence != last + 1 + frame[3])
        {
            Interlocked.Increment(ref _gaps);
        }

        return sequence;
    }
}

/// <summary>Number of frames, bytes and gaps that a viewer has read.</summary>
/// <param name="Frames">Number of frames, including snapshots.</param>
/// <param name="Bytes">Number of bytes, including those of scenes.</param>
/// <param name="Snapshots">Number of full snapshots.</param>
/// <param name="Gaps">Number of change frames that did not follow the previous frame.</param>
internal readonly record struct FrameCount(long Frames, long Bytes, long Snapshots, long Gaps)
{
    public static FrameCount operator -(FrameCount one, FrameCount other) => new(
        one.Frames - other.Frames, one.Bytes - other.Bytes, one.Snapshots - other.Snapshots, one.Gaps - other.Gaps);
}
