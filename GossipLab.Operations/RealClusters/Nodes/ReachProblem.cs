namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>The reasons for a missing answer that code tells apart.</summary>
public enum ReachProblemKind
{
    /// <summary>The time for the answer has passed, as it does for a paused process.</summary>
    TimedOut,

    /// <summary>The port belongs to another program that can be watched.</summary>
    OtherProgram,

    /// <summary>An agent has answered, but with another encryption key than the given one, or with none.</summary>
    OtherKey,

    /// <summary>The node runs, and has replied with an error, as it does without a password or in a script.</summary>
    ErrorReply,

    /// <summary>The node was not asked, because its address is outside the allowed networks.</summary>
    NotAllowed,

    /// <summary>Any other reason, such as a refused connection or an answer that cannot be read.</summary>
    Other,
}

/// <summary>Why a node does not answer.</summary>
/// <param name="Kind">The reason, for code.</param>
/// <param name="Text">The reason, for people.</param>
public sealed record ReachProblem(ReachProblemKind Kind, string Text)
{
    /// <summary>The node did not reply in time.</summary>
    public static ReachProblem TimedOut { get; } = new(ReachProblemKind.TimedOut, ReachText.TimedOut);

    /// <summary>Returns a problem that is no timeout.</summary>
    public static ReachProblem Other(string text) => new(ReachProblemKind.Other, text);
}
