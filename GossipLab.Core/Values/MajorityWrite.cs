using GossipLab.Core.Protocol;

namespace GossipLab.Core.Values;

/// <summary>Progress or outcome of a write in two phases.</summary>
public enum WriteState : byte
{
    /// <summary>First phase: the node waits for the values of a majority. Nothing has changed.</summary>
    Reading,

    /// <summary>Second phase: the node has set the value and waits until a majority stores it.</summary>
    Storing,

    /// <summary>Done: a majority stores the value or a newer one.</summary>
    Stored,

    /// <summary>Not done: no majority answered in the first phase.</summary>
    NoMajority,

    /// <summary>Not done: the generation is not the expected one.</summary>
    Changed,

    /// <summary>Not done: the generation is at its limit.</summary>
    OutOfBounds,

    /// <summary>Unknown: the node has set the value, but no majority confirmed it in time.</summary>
    Unconfirmed,
}

/// <summary>
/// A write in two phases (Attiya, Bar-Noy and Dolev 1995, with several writers as in Lynch and Shvartsman 1997). The
/// node reads the newest generation from a majority, and then has a majority store the next one. Two majorities share
/// a node, so a write gets a higher generation than every write that was done before it began. Unlike in the papers,
/// reads ask no majority.
/// </summary>
/// <param name="Value">The value to be written.</param>
public sealed record MajorityWrite(long Value)
{
    /// <summary>Maximum duration of each phase: 2 s, the time after which a real node gives up a message.</summary>
    public static TimeSpan PhaseTimeout { get; } = TimeSpan.FromSeconds(2);

    /// <summary>The generation that the node must hold after the first phase; null, the default, for any.</summary>
    public Generation? Expected { get; init; }

    /// <summary>A generation that may be in use already; the write gets a higher one. Default 0.</summary>
    public Generation Used { get; init; }

    /// <summary>The progress or the outcome.</summary>
    public WriteState State { get; internal init; }

    /// <summary>The value with its version, from the second phase on.</summary>
    public VersionedValue Written { get; internal init; }

    /// <summary>Whether the write has no outcome yet.</summary>
    public bool IsPending => State is WriteState.Reading or WriteState.Storing;

    /// <summary>The number that answers of the current phase repeat.</summary>
    internal uint Sequence { get; init; }
}
