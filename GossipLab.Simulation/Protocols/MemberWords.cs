using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols;

/// <summary>The words for one state of a member. The verbs contain <c>{subject}</c>.</summary>
/// <param name="Label">The state on the stage, in up to 11 characters, for example <c>suspect</c>.</param>
/// <param name="Singular">What one node does, for example <c>suspects {subject}</c>.</param>
/// <param name="Plural">What several nodes do, for example <c>suspect {subject}</c>.</param>
public sealed record StateWords(string Label, string Singular, string Plural)
{
    /// <summary>
    /// A sentence about why some nodes do not share this belief yet. Default: <see cref="MemberWords.Undecided"/>.
    /// </summary>
    public string? Undecided { get; init; }

    /// <summary>Returns what a number of nodes do, for example <c>suspect n3</c>.</summary>
    /// <param name="count">The number of nodes.</param>
    /// <param name="subject">The name of the member.</param>
    public string Verb(int count, string subject) =>
        (count == 1 ? Singular : Plural).Replace("{subject}", subject, StringComparison.Ordinal);
}

/// <summary>The words of a protocol for the states of members. The defaults are those of SWIM.</summary>
public sealed record MemberWords
{
    /// <summary>The words of SWIM.</summary>
    public static MemberWords Default { get; } = new();

    /// <summary>The words for <see cref="MemberState.Alive"/>.</summary>
    public StateWords Alive { get; init; } = new("alive", "lists {subject} as alive", "list {subject} as alive");

    /// <summary>The words for <see cref="MemberState.Suspect"/>.</summary>
    public StateWords Suspect { get; init; } = new("suspect", "suspects {subject}", "suspect {subject}");

    /// <summary>The words for <see cref="MemberState.Dead"/>.</summary>
    public StateWords Dead { get; init; } =
        new("dead", "believes that {subject} is dead", "believe that {subject} is dead");

    /// <summary>The words for <see cref="MemberState.Left"/>.</summary>
    public StateWords Left { get; init; } = new("left", "knows that {subject} left", "know that {subject} left");

    /// <summary>A sentence about what can end a suspicion; may be empty.</summary>
    public string SuspicionEnd { get; init; } = "Unless a refutation arrives, it will be declared dead.";

    /// <summary>A sentence about why some nodes do not share a belief yet, for states without their own.</summary>
    public string Undecided { get; init; } = "The others have not heard yet.";

    /// <summary>Returns the words for a state.</summary>
    /// <param name="state">The state.</param>
    public StateWords Of(MemberState state) => state switch
    {
        MemberState.Alive => Alive,
        MemberState.Suspect => Suspect,
        MemberState.Dead => Dead,
        _ => Left,
    };
}
