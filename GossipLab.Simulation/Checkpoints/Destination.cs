using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Checkpoints;

/// <summary>
/// The destination of a jump in a branch: a number of steps, an event or a time, whichever comes first.
/// </summary>
public readonly record struct Destination
{
    private Destination(long step, long @event, Instant at)
    {
        Step = step;
        Event = @event;
        At = at;
    }

    /// <summary>Number of steps from the start of the run at which the jump ends.</summary>
    public long Step { get; }

    /// <summary>Number of the event at which the jump ends.</summary>
    public long Event { get; }

    /// <summary>Time at which the jump ends; everything due up to and including it is handled.</summary>
    public Instant At { get; }

    /// <summary>Returns the destination for a position that the run was at before.</summary>
    /// <param name="position">The position to return to.</param>
    public static Destination To(RunPosition position) => new(position.Step, long.MaxValue, position.At);

    /// <summary>Returns the destination for a time: everything due by then is handled.</summary>
    /// <param name="at">The time to go to.</param>
    public static Destination To(Instant at) => new(long.MaxValue, long.MaxValue, at);

    /// <summary>Returns the destination for an event: the first position at which it has happened.</summary>
    /// <param name="number">Number of the event. If it never happens, the jump ends at the end of the branch.</param>
    public static Destination ToEvent(long number) => new(long.MaxValue, number, Instant.Max);

    /// <summary>Returns whether a position is on the way to the destination or is the destination.</summary>
    internal bool IsReachableFrom(RunPosition position, long events) =>
        position.Step <= Step && position.At <= At && (Event == long.MaxValue || events < Event || position.Step == 0);
}
