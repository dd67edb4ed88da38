using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Checkpoints;

/// <summary>
/// A position in a run: the number of steps and the virtual time. The positions of one branch are ordered.
/// </summary>
/// <param name="Step">Number of messages, timers and commands handled since the start.</param>
/// <param name="At">Virtual time of the cluster at the position.</param>
public readonly record struct RunPosition(long Step, Instant At) : IComparable<RunPosition>
{
    /// <summary>The start of a run: no steps, time zero.</summary>
    public static RunPosition Start => default;

    /// <inheritdoc/>
    public int CompareTo(RunPosition other) =>
        Step != other.Step ? Step.CompareTo(other.Step) : At.CompareTo(other.At);

    /// <summary>Returns whether a position is before another.</summary>
    public static bool operator <(RunPosition left, RunPosition right) => left.CompareTo(right) < 0;

    /// <summary>Returns whether a position is after another.</summary>
    public static bool operator >(RunPosition left, RunPosition right) => left.CompareTo(right) > 0;

    /// <summary>Returns whether a position is before or equal to another.</summary>
    public static bool operator <=(RunPosition left, RunPosition right) => left.CompareTo(right) <= 0;

    /// <summary>Returns whether a position is after or equal to another.</summary>
    public static bool operator >=(RunPosition left, RunPosition right) => left.CompareTo(right) >= 0;
}
