namespace GossipLab.Services.Scheduling;

/// <summary>
/// Measures the total time spent on the runs of one source, for a forecast of the remaining time. Time in the queue
/// does not count, but short gaps in which other visitors' runs are measured do. Not thread-safe.
/// </summary>
internal sealed class WorkClock(TimeProvider time)
{
    private static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(10);

    private TimeSpan _worked;
    private long _last;
    private int _measuring;

    /// <summary>Number of processors that are measuring.</summary>
    public int Measuring => _measuring;

    /// <summary>Total working time.</summary>
    public TimeSpan Worked => _measuring > 0 ? _worked + time.GetElapsedTime(_last) : _worked;

    /// <summary>Records the start of a run.</summary>
    public void Begin()
    {
        Pass();
        _measuring++;
    }

    /// <summary>Records the end of a run.</summary>
    public void End()
    {
        Pass();
        _measuring--;
    }

    private void Pass()
    {
        var now = time.GetTimestamp();
        var gap = time.GetElapsedTime(_last, now);
        if (_measuring > 0 || (_worked > TimeSpan.Zero && gap < MaxGap))
        {
            _worked += gap;
        }

        _last = now;
    }
}
