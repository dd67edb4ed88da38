namespace GossipLab.Labs.Playback;

/// <summary>
/// The frame rate and view rate of all labs of a server. While ticks start on time, there are 30 frames and 4 views per
/// second. When most ticks start late, the intervals grow step by step to 10 frames and 1 view per second. This affects
/// only what is drawn of a run, never the run itself.
/// </summary>
/// <param name="time">The clock.</param>
public sealed class DrawingRate(TimeProvider time)
{
    /// <summary>Shortest time between two frames: 33 ms.</summary>
    public static readonly TimeSpan MinFrameInterval = TimeSpan.FromMilliseconds(33);

    /// <summary>Longest time between two frames: 100 ms, minus the possible delay of a timer.</summary>
    public static readonly TimeSpan MaxFrameInterval = TimeSpan.FromMilliseconds(95);

    private static readonly TimeSpan MinViewInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxViewInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxBudget = TimeSpan.FromMilliseconds(24);
    private static readonly TimeSpan MinBudget = TimeSpan.FromMilliseconds(6);

    // Ticks are counted over this time. Their mean lateness would not do: with 200 labs, a pause of the garbage
    // collector takes 200 ms, and fewer frames do not shorten it.
    private static readonly TimeSpan Window = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Late = TimeSpan.FromMilliseconds(15);
    private static readonly TimeSpan OnTime = TimeSpan.FromMilliseconds(8); // Timers alone are up to 5 ms late.

    private const double StepUp = 0.25, StepDown = 0.05;
    private const double MaxLateShare = 0.75, MinOnTimeShare = 0.5;

    // A view costs as much as ten frames, so views reach their longest interval first.
    private const double LoadOfSlowestViews = 0.4;

    private readonly Lock _lock = new(); // All labs report their lateness here.
    private long _windowStart = time.GetTimestamp();
    private int _ticks;
    private int _lateTicks;
    private int _onTimeTicks;
    private double _load;

    /// <summary>Position between the shortest intervals (0) and the longest intervals (1).</summary>
    public double Load => Volatile.Read(ref _load);

    /// <summary>Time between two frames.</summary>
    public TimeSpan FrameInterval => IsAnimated ? Between(MinFrameInterval, MaxFrameInterval, Load) : MaxFrameInterval;

    /// <summary>Whether frames show motion. Default true; otherwise the lowest frame rate is enough.</summary>
    public bool IsAnimated { get; init; } = true;

    /// <summary>Time between two views for the panels.</summary>
    public TimeSpan ViewInterval => Between(MinViewInterval, MaxViewInterval, Math.Min(Load / LoadOfSlowestViews, 1));

    /// <summary>Processor time that one tick of a lab may take.</summary>
    public TimeSpan Budget => Between(MaxBudget, MinBudget, Load);

    /// <summary>Records how late a tick started.</summary>
    /// <param name="late">Time between the moment when the tick was due and its start.</param>
    public void RecordLateness(TimeSpan late)
    {
        lock (_lock)
        {
            _ticks++;
            if (late > Late)
            {
                _lateTicks++;
            }
            else if (late < OnTime)
            {
                _onTimeTicks++;
            }

            if (time.GetElapsedTime(_windowStart) >= Window)
            {
                EndWindow();
            }
        }
    }

    private static TimeSpan Between(TimeSpan idle, TimeSpan busy, double share) => idle + (busy - idle) * share;

    private void EndWindow()
    {
        if (_lateTicks > MaxLateShare * _ticks)
        {
            Volatile.Write(ref _load, Math.Min(_load + StepUp, 1));
        }
        else if (_onTimeTicks > MinOnTimeShare * _ticks)
        {
            Volatile.Write(ref _load, Math.Max(_load - StepDown, 0));
        }

        _windowStart = time.GetTimestamp();
        _ticks = 0;
        _lateTicks = 0;
        _onTimeTicks = 0;
    }
}
