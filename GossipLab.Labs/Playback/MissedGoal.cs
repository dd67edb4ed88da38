namespace GossipLab.Labs.Playback;

/// <summary>What a step waits for that may never happen.</summary>
public enum StepGoal
{
    /// <summary>A node changes its value or a belief.</summary>
    Change,

    /// <summary>All running nodes have the same new value.</summary>
    Informed,

    /// <summary>A condition of the visitor holds.</summary>
    Condition,
}

/// <summary>A step has given up.</summary>
/// <param name="Goal">What it waited for.</param>
/// <param name="Waited">The virtual time for which it waited.</param>
public sealed record MissedGoal(StepGoal Goal, TimeSpan Waited);
