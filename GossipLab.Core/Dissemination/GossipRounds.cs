using GossipLab.Core.Primitives;

namespace GossipLab.Core.Dissemination;

/// <summary>
/// Counts whole rounds after a write. In lock-step, a round begins with each common tick. With random phases, the first
/// round begins just after the write, and each lasts one interval.
/// </summary>
/// <param name="options">The gossip settings of the nodes.</param>
/// <param name="setAt">Time of the write.</param>
public sealed class GossipRounds(DisseminationOptions options, Instant setAt)
{
    private long Interval => options.Interval.Ticks / TimeSpan.TicksPerMicrosecond;

    // A write comes before the tick of the same moment, which already sends it. There is no tick at time 0.
    private long FirstStart => options.Phase == TickPhase.LockStep
        ? Math.Max(1, (setAt.Microseconds + Interval - 1) / Interval) * Interval : setAt.Microseconds + 1;

    /// <summary>Returns the number of rounds that have begun by a time.</summary>
    /// <param name="at">A time that is not before the write.</param>
    public long CountUntil(Instant at) => (at.Microseconds - FirstStart + Interval) / Interval;

    /// <summary>Returns the first time after a round.</summary>
    /// <param name="round">Number of the round, counted from 1.</param>
    public Instant EndOf(long round) => new(FirstStart + round * Interval);
}
