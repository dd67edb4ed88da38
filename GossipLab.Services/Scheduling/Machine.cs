namespace GossipLab.Services.Scheduling;

/// <summary>A machine that measures runs of sweeps and searches, and what it has done.</summary>
/// <param name="name">Name of the machine.</param>
/// <param name="cores">Number of runs that it measures at the same time.</param>
/// <param name="time">The clock for the speed.</param>
public sealed class Machine(string name, int cores, TimeProvider time)
{
    // Several threads count at the same time.
    private readonly Lock _turn = new();
    private readonly WorkClock _clock = new(time);
    private long _runs;
    private long _givenBack;
    private DateTimeOffset _lastHeard = time.GetUtcNow();
    private bool _isLost;

    /// <summary>Number of runs that the machine measures at the same time.</summary>
    public int Cores => cores;

    /// <summary>Why the machine gets no runs, with advice; null if it does.</summary>
    public string? Problem { get; init; }

    /// <summary>What the machine has done so far.</summary>
    public MachineReport Report()
    {
        lock (_turn)
        {
            var speed = _clock.Worked > TimeSpan.Zero ? _runs / _clock.Worked.TotalSeconds : 0;
            return new MachineReport(name, cores, _runs, speed)
            {
                LastHeard = time.GetUtcNow() - _lastHeard,
                GivenBack = _givenBack,
                Problem = Problem,
                IsLost = _isLost,
            };
        }
    }

    /// <summary>Records that a processor begins to measure.</summary>
    internal void Begin()
    {
        lock (_turn)
        {
            _clock.Begin();
        }
    }

    /// <summary>Records that a processor has ended.</summary>
    /// <param name="runs">Number of runs with results.</param>
    internal void End(int runs)
    {
        lock (_turn)
        {
            _clock.End();
            _runs += runs;
            if (runs > 0)
            {
                _lastHeard = time.GetUtcNow();
            }
        }
    }

    /// <summary>Records runs that the machine did not complete, and that are measured elsewhere.</summary>
    internal void GiveBack(int runs)
    {
        lock (_turn)
        {
            _givenBack += runs;
        }
    }

    /// <summary>Records that the machine answered.</summary>
    internal void Hear()
    {
        lock (_turn)
        {
            _lastHeard = time.GetUtcNow();
        }
    }

    /// <summary>Records that the machine was lost.</summary>
    internal void Lose()
    {
        lock (_turn)
        {
            _isLost = true;
        }
    }
}

/// <summary>What a machine has done at one moment.</summary>
/// <param name="Name">Name of the machine.</param>
/// <param name="Cores">Number of runs that it measures at the same time.</param>
/// <param name="Runs">Number of completed runs.</param>
/// <param name="RunsPerSecond">Completed runs per second of work.</param>
public sealed record MachineReport(string Name, int Cores, long Runs, double RunsPerSecond)
{
    /// <summary>Time since the machine last answered.</summary>
    public TimeSpan LastHeard { get; init; }

    /// <summary>Number of runs that the machine did not complete, and that were measured elsewhere.</summary>
    public long GivenBack { get; init; }

    /// <summary>Why the machine gets no runs, with advice; null if it does.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the machine has left or was lost.</summary>
    public bool IsLost { get; init; }
}
