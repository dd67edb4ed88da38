using System.Diagnostics;

namespace GossipLab.Labs.Playback;

/// <summary>
/// Reports whether a time budget is used up. It reads the clock only on every 64th query, because reading it costs more
/// than an event.
/// </summary>
/// <param name="budget">The time that may be spent.</param>
internal sealed class TimeBudget(TimeSpan budget)
{
    private const int QueriesPerReading = 64;
    private readonly long _start = Stopwatch.GetTimestamp();
    private int _asked;
    private bool _isOver;

    public bool HasTime
    {
        get
        {
            if (++_asked % QueriesPerReading == 0)
            {
                _isOver |= Stopwatch.GetElapsedTime(_start) > budget;
            }

            return !_isOver;
        }
    }
}
