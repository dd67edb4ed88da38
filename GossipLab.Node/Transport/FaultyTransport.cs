using System.Security.Cryptography;
using GossipLab.Core.Hosting;
using GossipLab.Node.Json;

namespace GossipLab.Node.Transport;

/// <summary>
/// Transport that drops, delays or blocks messages to inject faults. The number of delayed messages is limited.
/// </summary>
/// <param name="inner">Transport that sends the remaining messages. The owner disposes of it.</param>
/// <param name="time">Clock for the delays.</param>
public sealed class FaultyTransport(ITransport inner, TimeProvider time) : ITransport
{
    /// <summary>Maximum number of delayed messages at a time; further messages are dropped.</summary>
    public const int MaxDelayed = 4_096;

    private const int Parts = 1_000_000;

    private readonly CancellationTokenSource _stop = new();
    private volatile FaultSettings _faults = FaultSettings.None;
    private int _late;

    /// <summary>Faults that are applied to messages from now on.</summary>
    public FaultSettings Faults
    {
        get => _faults;
        set => _faults = value;
    }

    /// <summary>Current number of delayed messages.</summary>
    public int DelayedCount => Volatile.Read(ref _late);

    /// <inheritdoc/>
    public void Send(string address, ReadOnlyMemory<byte> message)
    {
        var faults = _faults;
        if (faults.Blocked.Contains(address)
            || (faults.Loss > 0 && RandomNumberGenerator.GetInt32(Parts) < faults.Loss * Parts))
        {
            return;
        }

        if (faults.LatencyMs == 0)
        {
            inner.Send(address, message);
        }
        else if (Interlocked.Increment(ref _late) <= MaxDelayed)
        {
            SendLaterAsync(address, message, TimeSpan.FromMilliseconds(faults.LatencyMs)).Observe();
        }
        else
        {
            Interlocked.Decrement(ref _late);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _stop.Dispose();
    }

    private async Task SendLaterAsync(string address, ReadOnlyMemory<byte> message, TimeSpan delay)
    {
        try
        {
            await Task.Delay(delay, time, _stop.Token);
            inner.Send(address, message);
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            // The node stopped while the message was delayed.
        }
        finally
        {
            Interlocked.Decrement(ref _late);
        }
    }
}
