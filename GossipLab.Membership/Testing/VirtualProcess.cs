namespace GossipLab.Membership.Testing;

/// <summary>
/// The clock and the thread of one member in a test. While it is paused, its actions wait; after a kill they are lost.
/// </summary>
/// <param name="timeline">The actions of all processes.</param>
internal sealed class VirtualProcess(VirtualTimeline timeline) : TimeProvider
{
    private static readonly DateTimeOffset Start = new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly List<Action> _held = [];
    private bool _isPaused;

    public bool IsKilled { get; set; }

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    public override long GetTimestamp() => timeline.Now.Ticks;

    public override DateTimeOffset GetUtcNow() => Start + timeline.Now;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new VirtualTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    public void After(TimeSpan delay, Action action) => timeline.Add(delay, () =>
    {
        if (_isPaused && !IsKilled)
        {
            _held.Add(action);
        }
        else if (!IsKilled)
        {
            action();
        }
    });

    public void Pause() => _isPaused = true;

    public void Resume()
    {
        _isPaused = false;
        _held.ForEach(action => After(TimeSpan.Zero, action));
        _held.Clear();
    }

    private sealed class VirtualTimer(VirtualProcess process, Action fire) : ITimer
    {
        private long _version;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var version = Interlocked.Increment(ref _version);
            if (dueTime != Timeout.InfiniteTimeSpan)
            {
                process.After(dueTime, () =>
                {
                    if (version == Interlocked.Read(ref _version))
                    {
                        Change(period > TimeSpan.Zero ? period : Timeout.InfiniteTimeSpan, period);
                        fire();
                    }
                });
            }

            return true;
        }

        public void Dispose() => Interlocked.Increment(ref _version);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
