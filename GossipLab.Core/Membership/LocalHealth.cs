using GossipLab.Core.Primitives;

namespace GossipLab.Core.Membership;

/// <summary>
/// Local health score of a node (Lifeguard's local health multiplier, memberlist's awareness). A high score means that
/// missing answers may be caused by the node itself. 0 is healthy.
/// </summary>
/// <param name="maxMultiplier">The maximum score plus one.</param>
internal struct LocalHealth(int maxMultiplier)
{
    private readonly byte _worstScore = (byte)(maxMultiplier - 1);
    private byte _score;

    public readonly int Score => _score;

    public readonly int WorstScore => _worstScore;

    /// <summary>Adds to the score and limits it to its range.</summary>
    /// <returns>Whether the score changed.</returns>
    public bool Add(int delta)
    {
        var before = Score;
        _score = (byte)Math.Clamp(Score + delta, 0, WorstScore);
        return Score != before;
    }

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state) => _score = (byte)state.Sync(Score);

    /// <summary>Returns a duration multiplied by the score plus one.</summary>
    public readonly TimeSpan Scale(TimeSpan span) => new(span.Ticks * (Score + 1));
}
