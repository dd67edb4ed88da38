using System.Diagnostics;

namespace GossipLab.Labs.Playback;

/// <summary>
/// The work that one turn of a lab may do. It limits how far a run gets in that turn, never what happens in the run.
/// </summary>
public sealed class WorkBudget
{
    // Reading the clock costs more than an event.
    private const int EventsPerReading = 64;

    private readonly long _start = Stopwatch.GetTimestamp();
    private readonly TimeSpan _time;
    private readonly long _maxEvents;
    private long _events;

    private WorkBudget(TimeSpan time, long maxEvents)
    {
        _time = time;
        _maxEvents = maxEvents;
    }

    /// <summary>Whether an event was refused.</summary>
    public bool IsUsedUp { get; private set; }

    /// <summary>Returns a budget that ends after some wall-clock time from now, but not before 63 events.</summary>
    public static WorkBudget Of(TimeSpan time) => new(time, long.MaxValue);

    /// <summary>Returns a budget that ends at the same event on every machine.</summary>
    /// <param name="count">Number of messages, timers and commands that may be handled; 0 or more.</param>
    public static WorkBudget OfEvents(long count) => new(TimeSpan.MaxValue, count);

    /// <summary>Takes one event from the budget, and returns whether it may be handled.</summary>
    public bool TryTake()
    {
        _events++;
        if (_events > _maxEvents || (_events % EventsPerReading == 0 && Stopwatch.GetElapsedTime(_start) > _time))
        {
            IsUsedUp = true;
        }

        return !IsUsedUp;
    }
}
