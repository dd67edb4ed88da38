using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols;

/// <summary>The sentences of the named rules, in the form in which a protocol describes its own rules.</summary>
public static class BuiltInRules
{
    private static readonly ProtocolRule?[] ByNumber = Index(
        Of(Rule.ProbeIndirect, "{node} gets no answer from {subject}: it asks other nodes to ping {subject}",
            Until(Rule.ProbeAcked, Rule.ProbeStreamAcked)),
        Of(Rule.ProbeAcked, "{subject} answers after all: {node} does not suspect it",
            WhileBelieved(MemberState.Alive)),
        Of(Rule.ProbeStreamAcked, "{subject} answers over TCP: {node} does not suspect it",
            WhileBelieved(MemberState.Alive)),
        Of(Rule.SuspectAccepted, "{from} suspects {subject}: a timer starts, and {from} tells the others",
            WhileBelieved(MemberState.Suspect)),
        Of(Rule.SuspectConfirmed, "{from} confirms the suspicion: the wait gets shorter",
            WhileBelieved(MemberState.Suspect)),
        Of(Rule.SuspicionTimeout, "{node} declares {subject} dead: its timer ran out", WhileBelieved(MemberState.Dead)),
        Of(Rule.DeadAccepted, "{from} declares {subject} dead", WhileBelieved(MemberState.Dead)),
        Of(Rule.SelfRefuted, "{node} refutes: it is alive, and raises its incarnation to {number}",
            Until(Rule.SelfRefuted)),
        Of(Rule.ValueTieLost, "{node} refuses {value}: its own value has generation {number}, too",
            UntilValueChanges()),
        Of(Rule.ValueTieWon, "{node} takes {value}: the generations are equal, and {value} wins the tie-break",
            UntilValueChanges()),
        Of(Rule.ValueSiblingKept, "{node} keeps {value} beside its own value: both have generation {number}",
            Until(Rule.ValueSet, Rule.ValueAccepted)),
        Of(Rule.ValueQuorumAsked, "{node} asks for a majority before it sets the value",
            Until(Rule.ValueSet, Rule.ValueQuorumMissed, Rule.ValueSetOvertaken, Rule.ValueSetBehind), importance: 3),
        Of(Rule.ValueQuorumMissed, "{node} refuses the set: no majority answered", UntilNextSet(), importance: 8),
        Of(Rule.ValueQuorumUnconfirmed, "{node} cannot confirm the set: no majority answered", UntilNextSet(),
            importance: 8),
        Of(Rule.ValueSetRefused, "{node} refuses the set", UntilNextSet(), importance: 8),
        Of(Rule.ValueSetBehind, "{node} refuses the set: members may have a much newer value", UntilNextSet(),
            importance: 8),
        Of(Rule.JoinBlocked, "{node} cannot join yet: its name is known at another address",
            Until(Rule.JoinTried, Rule.AliveJoined), importance: 5),
        Of(Rule.ReconnectTried, "{node} tries to reconnect to {subject}, which it believes dead",
            WhileBelieved(MemberState.Dead), importance: 2));

    /// <summary>Returns the description of a named rule; null if it has no sentence.</summary>
    /// <param name="rule">The number in an event.</param>
    public static ProtocolRule? Find(Rule rule) => ByNumber[(int)rule];

    private static ProtocolRule Of(Rule rule, string sentence, SentenceValidity validity, int importance = 0) =>
        new(0, RuleNames.Of(rule), sentence) { Id = rule, Importance = importance, Validity = validity };

    private static SentenceValidity WhileBelieved(MemberState state) => SentenceValidity.WhileBelieved(state);

    private static SentenceValidity Until(params Rule[] rules) =>
        SentenceValidity.Until([.. rules.Select(RuleNames.Of)]);

    private static SentenceValidity UntilValueChanges() => Until(Rule.ValueSet, Rule.ValueAccepted, Rule.ValueTieWon);

    private static SentenceValidity UntilNextSet() => Until(Rule.ValueSet, Rule.ValueQuorumAsked);

    private static ProtocolRule?[] Index(params ProtocolRule[] rules)
    {
        var index = new ProtocolRule?[byte.MaxValue + 1];
        foreach (var rule in rules)
        {
            index[(int)rule.Id] = rule;
        }

        return index;
    }
}
