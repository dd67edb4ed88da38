using GossipLab.Core.Primitives;
using GossipLab.UserNodes.Commands;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// Decides whether the machine carries one more run in real time. Nodes mostly sleep, so it often carries dozens. Runs
/// are admitted one by one, each after the load of the last one was measured.
/// </summary>
/// <param name="command">The command whose processes count as load; null if there are none.</param>
/// <param name="time">The wall clock.</param>
internal sealed class RealTimeGate(UserCommand? command, TimeProvider time)
{
    // Shares of all processors, and of the memory.
    private const double MaxPlannedLoad = 0.7;
    private const double CrowdedLoad = 0.9;
    private const double MaxMemory = 0.7;

    private static readonly TimeSpan Window = TimeSpan.FromMilliseconds(250);

    // Each node starts within this time.
    private static readonly Instant AllStarted = Instant.FromMilliseconds(100);

    private long _windowStart = time.GetTimestamp();
    private TimeSpan _ownTime = Environment.CpuUsage.TotalTime;
    private TimeSpan _slip;
    private bool _wereAllStarted;
    private bool _wasFull;

    /// <summary>Measures the load, and tells the runs if it is too high for them.</summary>
    /// <param name="runs">The runs that are being played.</param>
    /// <returns>Whether another run may start now.</returns>
    public bool Watch(IReadOnlyList<PlayingRun> runs)
    {
        if (runs.Count == 0)
        {
            _wereAllStarted = false;
            return true;
        }

        if (time.GetElapsedTime(_windowStart) < Window)
        {
            return false;
        }

        var load = MeasureLoad();
        if (load > CrowdedLoad && _wasFull && runs.Count > 1)
        {
            foreach (var run in runs)
            {
                run.NoteCrowd();
            }
        }

        var slip = new TimeSpan(runs.Sum(run => run.Clock?.Slip.Ticks ?? 0));
        var hasRoom = _wereAllStarted && slip <= _slip && load * (runs.Count + 1) / runs.Count <= MaxPlannedLoad
            && HasMemory();
        _slip = slip;
        _wasFull = load > CrowdedLoad;
        _wereAllStarted = !hasRoom && runs.All(run => run.Reached >= AllStarted);
        return hasRoom;
    }

    // The runtime reads the load of the machine, or of its container, at each collection.
    private static bool HasMemory()
    {
        GC.Collect(0);
        var memory = GC.GetGCMemoryInfo();
        return memory.MemoryLoadBytes < MaxMemory * memory.TotalAvailableMemoryBytes;
    }

    private double MeasureLoad()
    {
        var own = Environment.CpuUsage.TotalTime;
        var used = own - _ownTime + (command?.TakeProcessorTime() ?? TimeSpan.Zero);
        var load = used / time.GetElapsedTime(_windowStart) / Environment.ProcessorCount;
        _ownTime = own;
        _windowStart = time.GetTimestamp();
        return load;
    }
}
