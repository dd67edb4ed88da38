using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Causes;

/// <summary>Describes an event that a node reported, as part of an explanation.</summary>
internal static class EventSentence
{
    /// <summary>Returns the description as a sentence without its period.</summary>
    public static string Of(TraceEntry entry)
    {
        var node = entry.Stamp.Node;
        var what = entry.What;
        var at = CausePhrases.Time(entry.Stamp.At);
        return entry.OwnRule?.DescribePast(entry.Stamp, what) ?? what.Kind switch
        {
            NodeEventKind.BeliefChanged => Belief(node, what, at),
            NodeEventKind.ValueChanged or NodeEventKind.ValueIgnored => Value(node, what, at),
            _ => Other(node, what, at),
        };
    }

    private static string Belief(NodeId node, in NodeEvent what, string at)
    {
        var subject = what.Subject;
        var number = CausePhrases.Number(what.Number);
        return what.Rule switch
        {
            Rule.SuspicionTimeout => $"{node} declared {subject} dead at {at}: no refutation arrived in time",
            Rule.DeadAccepted => $"{node} marked {subject} as dead at {at}, as reported by {what.From}",
            Rule.LeftAccepted => $"{node} learned at {at} that {subject} is leaving",
            Rule.SuspectAccepted when what.From == node => $"{node} began to suspect {subject} at {at}",
            Rule.SuspectAccepted => $"{node} began to suspect {subject} at {at}, as reported by {what.From}",
            Rule.AliveClearsSuspect =>
                $"{node} no longer suspected {subject} at {at}: {subject} refuted with incarnation {number}",
            Rule.AliveRevives => $"{node} marked {subject} as alive again at {at}, with incarnation {number}",
            Rule.MemberReaped => $"{node} removed {subject} from its member list at {at}",
            Rule.AliveJoined => $"{node} first heard of {subject} at {at}",
            _ => $"{node} marked {subject} as {CausePhrases.State(what.State)} at {at}, with incarnation {number}",
        };
    }

    private static string Value(NodeId node, in NodeEvent what, string at)
    {
        var value = FormattableString.Invariant($"{what.Value}, generation {what.Number}");
        return what.Rule switch
        {
            Rule.ValueSet => $"a client set {value}, on {node} at {at}",
            Rule.ValueAccepted => $"{node} learned {value}, from {what.From} at {at}",
            Rule.ValueTieWon => $"{node} accepted {value}, from {what.From} at {at}: it won the tie",
            Rule.ValueSiblingKept => $"{node} kept {value}, from {what.From} at {at}, beside its own",
            Rule.ValueCaughtUp => $"{node} learned {value}, from {what.From} at {at}, after members confirmed it",
            Rule.ValueFarAhead =>
                $"{node} received {value}, from {what.From} at {at}, and asked other members to confirm it",
            Rule.ValueSetOvertaken => $"{node} discarded {value}, at {at}: {what.From} held a far newer value",
            Rule.ValueSetBehind =>
                $"{node} rejected a write at {at}: members may hold a far newer value and were being asked",
            _ => $"{node} received {value}, from {what.From} at {at}, and kept its own",
        };
    }

    private static string Other(NodeId node, in NodeEvent what, string at) => what.Rule switch
    {
        Rule.SuspectConfirmed when what.From == node =>
            $"{node} received no answer from {what.Subject} either, at {at}",
        Rule.SuspectConfirmed =>
            $"{node} learned at {at} that {what.From} received no answer from {what.Subject} either",
        Rule.ValueQuorumAsked => $"{node} received a write at {at} and asked all members",
        Rule.ValueQuorumMissed => $"{node} rejected a write at {at}: no majority had answered",
        Rule.ValueQuorumStored => $"{node} acknowledged a write at {at}: a majority had stored it",
        Rule.ValueQuorumUnconfirmed => $"{node} gave up a write at {at}: no majority had confirmed it",
        Rule.ProbeFailed => $"{node} probed {what.Subject} and had received no answer by {at}",
        Rule.ProbeIndirect => $"{node} had no answer from {what.Subject} by {at} and asked helpers",
        Rule.ProbeStarted => $"{node} pinged {what.Subject} at {at}",
        Rule.ProbeAcked => $"{node} received an answer from {what.Subject} at {at}",
        Rule.SelfRefuted => $"{node} refuted at {at} with incarnation {CausePhrases.Number(what.Number)}",
        Rule.ProbeNacked => $"{what.From} told {node} at {at} that {what.Subject} does not answer it either",
        _ => $"{node} at {at}: {RuleNames.Of(what.Rule)}",
    };
}
