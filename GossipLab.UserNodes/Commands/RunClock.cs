using GossipLab.Core.Primitives;

namespace GossipLab.UserNodes.Commands;

/// <summary>
/// Keeps a run in step with the wall clock. If the run falls behind, this clock slips: a run that caught up would race
/// through time that its nodes need. One thread uses it; any thread may read its slip.
/// </summary>
/// <param name="time">The wall clock.</param>
public sealed class RunClock(TimeProvider time)
{
    private static readonly TimeSpan MaxLag = TimeSpan.FromMilliseconds(20);

    private readonly long _start = time.GetTimestamp();
    private TimeSpan _behindWall;
    private long _slipTicks;

    /// <summary>Time for which the clock has stood still because the run had fallen behind.</summary>
    public TimeSpan Slip => new(Volatile.Read(ref _slipTicks));

    /// <summary>Returns how long to wait until a turn is due; zero if it is.</summary>
    /// <param name="now">The time of the turn.</param>
    public TimeSpan Advance(Instant now)
    {
        var lag = LagAt(now);
        if (lag > MaxLag)
        {
            _behindWall += lag - MaxLag;
            Interlocked.Add(ref _slipTicks, (lag - MaxLag).Ticks);
        }

        return lag < TimeSpan.Zero ? -lag : TimeSpan.Zero;
    }

    /// <summary>Goes on after a wait that does not count, such as that for the start of a process.</summary>
    /// <param name="now">The time of the run.</param>
    public void Resume(Instant now) => _behindWall += LagAt(now);

    private TimeSpan LagAt(Instant now) => time.GetElapsedTime(_start) - _behindWall - (now - Instant.Zero);
}
