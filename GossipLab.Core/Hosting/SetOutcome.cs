namespace GossipLab.Core.Hosting;

/// <summary>Result of an attempt to set the value.</summary>
public enum SetResult
{
    /// <summary>The value is set, and saved if the node has a disk.</summary>
    Set,

    /// <summary>The generation is at its limit. Nothing changed.</summary>
    OutOfBounds,

    /// <summary>Another client set the value in the meantime. Nothing changed.</summary>
    Changed,

    /// <summary>The value could not be saved to disk. Nothing changed.</summary>
    NotKept,

    /// <summary>The node does not know the value of the cluster yet. Nothing changed.</summary>
    NotCaughtUp,

    /// <summary>No majority of the voters answered. Nothing changed.</summary>
    NoMajority,

    /// <summary>Too many sets wait for a majority, or this one has waited too long. Nothing changed.</summary>
    Busy,

    /// <summary>
    /// The node has set the value, but no majority of the voters confirmed it in time. It may spread or be replaced.
    /// </summary>
    Unknown,

    /// <summary>A live member announces other voters than the node has. Nothing changed.</summary>
    OtherVoters,
}

/// <summary>Result of an attempt to set the value, with the value that the node holds afterwards.</summary>
/// <param name="Result">The result.</param>
/// <param name="Value">The value that the node holds.</param>
public sealed record SetOutcome(SetResult Result, NamedValue Value);
