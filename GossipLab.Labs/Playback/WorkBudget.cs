using System.Diagnostics;

namespace GossipLab.Labs.Playback;

/// <summary>
/// The work that one turn of a lab may do. It limits how far a run gets in that turn, never what happens in the run.
/// </summary>
public sealed class WorkBudget
{
    // Reading the clock costs more than an event.
    private const int EventsPerReading = 64;

    // A coarse clock is cheap enough for every event. It ends a budget whose events are slow, as those of a script.
    private const int MaxOverrunMs = 50;

    private readonly long _start = Stopwatch.GetTimestamp();
    private readonly TimeSpan _time;
    private readonly long _maxEvents;
    private readonly long _overdueAtMs;
    private long _events;

    private WorkBudget(TimeSpan time, long maxEvents)
    {
        _time = time;
        _maxEvents = maxEvents;
        _overdueAtMs = Environment.TickCount64 + (long)time.TotalMilliseconds + MaxOverrunMs;
    }

    /// <summary>Whether an event was refused.</summary>
    public bool IsUsedUp { get; private set; }

    /// <summary>
    /// Returns a budget that ends after some wall-clock time from now. It has at least 63 events, or 1 slow one.
    /// </summary>
    public static WorkBudget Of(TimeSpan time) => new(time, long.MaxValue);

    /// <summary>Returns a budget that ends at the same event on every machine.</summary>
    /// <param name="count">Number of messages, timers and commands that may be handled; 0 or more.</param>
    public static WorkBudget OfEvents(long count) => new(TimeSpan.MaxValue, count);

    /// <summary>Takes one event from the budget, and returns whether it may be handled.</summary>
    public bool TryTake()
    {
        _events++;
        if (_events > _maxEvents || (_events % EventsPerReading == 0 && Stopwatch.GetElapsedTime(_start) > _time)
            || (_events > 1 && Environment.TickCount64 > _overdueAtMs))
        {
            IsUsedUp = true;
        }

        return !IsUsedUp;
    }
}
