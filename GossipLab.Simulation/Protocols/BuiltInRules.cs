using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols;

/// <summary>The sentences of the named rules, in the form in which a protocol describes its own rules.</summary>
public static class BuiltInRules
{
    private static readonly ProtocolRule?[] ByNumber = Index(
        (Rule.ProbeIndirect, 0, "{node} gets no answer from {subject}: it asks other nodes to ping {subject}"),
        (Rule.ProbeAcked, 0, "{subject} answers after all: {node} does not suspect it"),
        (Rule.ProbeStreamAcked, 0, "{subject} answers over TCP: {node} does not suspect it"),
        (Rule.SuspectAccepted, 0, "{from} suspects {subject}: a timer starts, and {from} tells the others"),
        (Rule.SuspectConfirmed, 0, "{from} confirms the suspicion: the wait gets shorter"),
        (Rule.SuspicionTimeout, 0, "{node} declares {subject} dead: its timer ran out"),
        (Rule.DeadAccepted, 0, "{from} declares {subject} dead"),
        (Rule.SelfRefuted, 0, "{node} refutes: it is alive, and raises its incarnation to {number}"),
        (Rule.ValueTieLost, 0, "{node} refuses {value}: its own value has generation {number}, too"),
        (Rule.ValueTieWon, 0, "{node} takes {value}: the generations are equal, and {value} wins the tie-break"),
        (Rule.ValueSiblingKept, 0, "{node} keeps {value} beside its own value: both have generation {number}"),
        (Rule.ValueQuorumAsked, 3, "{node} asks for a majority before it sets the value"),
        (Rule.ValueQuorumMissed, 8, "{node} refuses the set: no majority answered"),
        (Rule.ValueQuorumUnconfirmed, 8, "{node} cannot confirm the set: no majority answered"),
        (Rule.ValueSetRefused, 8, "{node} refuses the set"),
        (Rule.ValueSetBehind, 8, "{node} refuses the set: members may have a much newer value"),
        (Rule.JoinBlocked, 5, "{node} cannot join yet: its name is known at another address"),
        (Rule.ReconnectTried, 2, "{node} tries to reconnect to {subject}, which it believes dead"));

    /// <summary>Returns the description of a named rule; null if it has no sentence.</summary>
    /// <param name="rule">The number in an event.</param>
    public static ProtocolRule? Find(Rule rule) => ByNumber[(int)rule];

    private static ProtocolRule?[] Index(params (Rule Rule, int Importance, string Sentence)[] rules)
    {
        var index = new ProtocolRule?[byte.MaxValue + 1];
        foreach (var (rule, importance, sentence) in rules)
        {
            index[(int)rule] = new(0, RuleNames.Of(rule), sentence) { Id = rule, Importance = importance };
        }

        return index;
    }
}
