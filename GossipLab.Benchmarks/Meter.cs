using GossipLab.Core.Primitives;
using GossipLab.Simulation.Engine;

namespace GossipLab.Benchmarks;

/// <summary>Measured values of one run.</summary>
/// <param name="Events">Number of handled timers and delivered messages.</param>
/// <param name="SkippedTimers">Number of skipped timers, which would have had no effect; not counted as events.</param>
/// <param name="Virtual">Simulated time that passed.</param>
/// <param name="Cpu">Processor time used.</param>
/// <param name="Bytes">Number of allocated bytes.</param>
internal readonly record struct Run(long Events, long SkippedTimers, TimeSpan Virtual, TimeSpan Cpu, long Bytes);

/// <summary>Measures time, events and allocations between start and stop.</summary>
internal readonly struct Meter
{
    private readonly TimeSpan _cpu;
    private readonly long _bytes;
    private readonly Instant _from;
    private readonly long _events;
    private readonly long _skipped;

    private Meter(SimulatedCluster? cluster)
    {
        _from = cluster?.Now ?? Instant.Zero;
        _events = cluster is null ? 0 : EventsOf(cluster);
        _skipped = cluster?.Counters.TimersSkipped ?? 0;
        _bytes = GC.GetAllocatedBytesForCurrentThread();
        _cpu = ThreadClock.Now;
    }

    public static Meter Start(SimulatedCluster? cluster = null) => new(cluster);

    public Run Stop(SimulatedCluster cluster)
    {
        var cpu = ThreadClock.Now - _cpu;
        var bytes = GC.GetAllocatedBytesForCurrentThread() - _bytes;
        return new Run(EventsOf(cluster) - _events, cluster.Counters.TimersSkipped - _skipped,
            cluster.Now - _from, cpu, bytes);
    }

    public Run Stop(long events, Instant now) => new(
        events, 0, now - _from, ThreadClock.Now - _cpu, GC.GetAllocatedBytesForCurrentThread() - _bytes);

    private static long EventsOf(SimulatedCluster cluster) =>
        cluster.Counters.TimersFired + cluster.Counters.Delivered;
}
