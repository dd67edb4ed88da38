using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Items;

/// <summary>What "Why?" can find out about an item without knowing the payload.</summary>
public enum ItemProblem
{
    /// <summary>Two writes met: one lost, or both stay.</summary>
    Conflict,

    /// <summary>A node has purged a tombstone.</summary>
    Purge,

    /// <summary>A node holds a tombstone still, or again.</summary>
    KeptTombstone,

    /// <summary>A node has missed a tombstone that the others have purged.</summary>
    MissedDeletion,

    /// <summary>A message had no room for all that its receiver lacked.</summary>
    FullPacket,

    /// <summary>A node could not send a message of an exchange.</summary>
    UnsentMessage,

    /// <summary>A node has had no exchange with one that holds a version.</summary>
    NoExchange,
}

/// <summary>What a payload says about an <see cref="ItemProblem"/>, given the settings of a run.</summary>
/// <param name="Text">The rule that applies, as a sentence without its period; empty for none.</param>
public sealed record ProblemNote(string Text)
{
    /// <summary>Other values of settings that "Why?" tries, each in a run of its own. Default none.</summary>
    public IReadOnlyList<(RunSetting<GossipNodeOptions> Setting, object Value)> Trials { get; init; } = [];

    /// <summary>Whether the rule compares the clocks of two machines. Default false.</summary>
    public bool ComparesClocks { get; init; }

    /// <summary>The age at which nodes with right clocks purge a tombstone. Default none.</summary>
    public TimeSpan? Lifetime { get; init; }
}
