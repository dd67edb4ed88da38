using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols;

/// <summary>How long the sentence of a rule stays true after its event. The stage shows it no longer.</summary>
public sealed class SentenceValidity
{
    private SentenceValidity()
    {
    }

    /// <summary>The sentence is about a moment: it may stand for 2 s of the run.</summary>
    public static SentenceValidity Brief { get; } = For(TimeSpan.FromSeconds(2));

    /// <summary>Nothing that the nodes do later makes the sentence false.</summary>
    public static SentenceValidity ForGood { get; } = new();

    /// <summary>The time after which it ends; null if time does not end it.</summary>
    public TimeSpan? Duration { get; private init; }

    /// <summary>The names of the rules that end it when the same node reports one of them.</summary>
    public IReadOnlyList<string> EndingRules { get; private init; } = [];

    /// <summary>What the node must believe about the subject; null if that does not matter.</summary>
    public MemberState? Belief { get; private init; }

    /// <summary>The sentence is true for a time.</summary>
    /// <param name="duration">The time from the event on.</param>
    public static SentenceValidity For(TimeSpan duration) => new() { Duration = duration };

    /// <summary>The sentence is true until the same node reports one of some rules.</summary>
    /// <param name="rules">Their dotted names.</param>
    public static SentenceValidity Until(params string[] rules) => new() { EndingRules = rules };

    /// <summary>The sentence is true while the node has a belief about the subject.</summary>
    /// <param name="state">The believed state.</param>
    public static SentenceValidity WhileBelieved(MemberState state) => new() { Belief = state };
}
