using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Primitives;

namespace GossipLab.Core.Hosting;

/// <summary>
/// The timers of a node in real time. A single alarm of the clock wakes the loop of the node for the earliest timer.
/// Only the loop uses the queue.
/// </summary>
internal sealed class TimerQueue : IAsyncDisposable
{
    private readonly PriorityQueue<Protocol.Timer, long> _timers = new();
    private readonly TimeProvider _time;
    private readonly ITimer _alarm;
    private readonly long _startedAt;

    /// <summary>Creates an empty queue. The time of the node starts now.</summary>
    /// <param name="time">The clock.</param>
    /// <param name="wake">Wakes the loop; called by another thread.</param>
    public TimerQueue(TimeProvider time, Action wake)
    {
        _time = time;
        _startedAt = time.GetTimestamp();
        _alarm = time.CreateTimer(_ => wake(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Time since the creation of the queue.</summary>
    public Instant Now => Instant.Zero + _time.GetElapsedTime(_startedAt);

    public void Add(TimeSpan delay, in Protocol.Timer timer) => _timers.Enqueue(timer, (Now + delay).Microseconds);

    /// <summary>Removes the earliest timer if it is due.</summary>
    public bool TryTakeDue(out Protocol.Timer timer) =>
        _timers.TryPeek(out timer, out var due) && due <= Now.Microseconds && _timers.TryDequeue(out timer, out _);

    /// <summary>Sets the alarm to the earliest timer.</summary>
    public void SetAlarm()
    {
        if (_timers.TryPeek(out _, out var due))
        {
            var left = new Instant(due) - Now;
            _alarm.Change(
                left > TimeSpan.Zero ? left + TimeSpan.FromMilliseconds(1) : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _alarm.DisposeAsync();
}
