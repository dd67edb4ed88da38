using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.EventLog;

/// <summary>Describes events in plain words. The subject is always a node, never the cluster as a whole.</summary>
internal static class EventText
{
    /// <summary>Returns an event of a run without a broadcast as a sentence.</summary>
    public static string Of(TraceEntry entry) => Of(entry, null);

    /// <summary>
    /// Returns the event as a sentence, for example <c>n4 has no answer from n3 and asks helpers</c>.
    /// </summary>
    /// <param name="entry">The event.</param>
    /// <param name="payload">The payload of its run; null for the one value.</param>
    public static string Of(TraceEntry entry, PayloadDefinition? payload)
    {
        return entry.Kind switch
        {
            TraceKind.Command when entry.Command is PutKey { IsOfLoad: true } or SetValue { IsOfLoad: true } =>
                $"Load: {CommandText.Of(entry.Command, payload)}",
            TraceKind.Command => $"You: {CommandText.Of(entry.Command!, payload)}", // It always has its command.
            TraceKind.Sent => $"{entry.Flight.From} sends {MessageText.Of(entry.Message)} to {entry.Flight.To}",
            TraceKind.Arrived => $"{entry.Flight.To} gets {MessageText.Of(entry.Message)} from {entry.Flight.From}",
            TraceKind.Lost => Lost(entry),
            _ => entry.OwnRule?.Describe(entry.Stamp, entry.What) ?? ReportedEvent(entry.Stamp.Node, entry.What),
        };
    }

    /// <summary>
    /// Returns the name of the protocol rule, for example <c>Swim.Suspect.Accepted</c>; for messages and commands the
    /// kind of event.
    /// </summary>
    public static string RuleOf(TraceEntry entry)
    {
        return entry.Kind switch
        {
            TraceKind.Command => "Command",
            TraceKind.Sent => $"Sent.{entry.Message.KindName}",
            TraceKind.Arrived => $"Arrived.{entry.Message.KindName}",
            TraceKind.Lost => $"Lost.{entry.Reason}",
            _ => entry.Stamp.NameOf(entry.What.Rule),
        };
    }

    private static string Lost(TraceEntry entry)
    {
        var message = $"{MessageText.Of(entry.Message)} from {entry.Flight.From} to {entry.Flight.To}";
        return entry.Reason switch
        {
            LossReason.Network => $"The network loses {message}",
            LossReason.Partition => $"A partition stops {message}",
            LossReason.Cut => $"The cut link stops {message}",
            LossReason.ReceiverDown => $"{entry.Flight.To} is not running: {message} is lost",
            LossReason.BufferFull => $"The queue of {entry.Flight.To} is full: {message} is lost",
            LossReason.Dropped => $"You dropped {message}",
            LossReason.OldAddress => $"{entry.Flight.To} has a new address: {message} goes to the old one and is lost",
            LossReason.UplinkFull => $"The uplink of {entry.Flight.From} is full: {message} is lost",
            LossReason.SenderDown => $"{entry.Flight.From} is killed before {message} has left it",
            _ => $"{entry.Flight.To} does not exist: {message} is lost",
        };
    }

    private static string ReportedEvent(NodeId node, in NodeEvent what) => what.Kind switch
    {
        NodeEventKind.ValueChanged or NodeEventKind.ValueIgnored => ValueEvent(node, what),
        NodeEventKind.BeliefChanged => BeliefEvent(node, what),
        _ => OtherEvent(node, what),
    };

    private static string ValueEvent(NodeId node, in NodeEvent what)
    {
        var value = string.Create(CultureInfo.InvariantCulture, $"{what.Value} (generation {what.Number})");
        return what.Rule switch
        {
            Rule.ValueSet => $"{node} is set to {value}",
            Rule.ValueSetRefused => $"{node} rejects a write: the generation would exceed its limit",
            Rule.ValueAccepted => $"{node} learns {value} from {what.From}",
            Rule.ValueTieWon => $"{node} accepts {value} from {what.From}: it wins the tie between equal generations",
            Rule.ValueSiblingKept => $"{node} keeps {value} from {what.From} beside its own value",
            Rule.ValueKnown => $"{node} already has {value}, which {what.From} sent again",
            Rule.ValueOlder => $"{node} ignores {value} from {what.From}: its own value is newer",
            Rule.ValueTieLost => $"{node} keeps its own value: {value} from {what.From} loses the tie",
            Rule.ValueFarAhead =>
                $"{node} receives {value} from {what.From}, far newer than its own, and asks members to confirm it",
            Rule.ValueCaughtUp =>
                $"{node} was far behind and accepts {value}, which {what.From} and other members confirm",
            Rule.ValueSetOvertaken =>
                $"{node} discards {value}, which was written to it: {what.From} holds a far newer value",
            Rule.ValueSetBehind =>
                $"{node} rejects a write: other members may hold a far newer value and are being asked",
            _ => $"{node} rejects {value} from {what.From}: out of range",
        };
    }

    private static string BeliefEvent(NodeId node, in NodeEvent what) => what.Rule switch
    {
        Rule.AliveJoined => $"{node} learns about {what.Subject}",
        Rule.AliveAccepted => $"{node} learns that {what.Subject} has incarnation {Text(what.Number)}",
        Rule.AliveClearsSuspect or Rule.AliveRevives when what.Number == 0 => // Redis has no incarnations.
            $"{node} marks {what.Subject} as alive again",
        Rule.AliveClearsSuspect =>
            $"{node} no longer suspects {what.Subject}, which refuted with incarnation {Text(what.Number)}",
        Rule.AliveRevives => $"{node} marks {what.Subject} as alive again, incarnation {Text(what.Number)}",
        Rule.SuspectAccepted => $"{node} suspects {what.Subject}{SourceOf(node, what)}",
        Rule.SuspicionTimeout => $"{node} declares {what.Subject} dead: the suspicion timed out",
        Rule.DeadAccepted => $"{node} believes {what.Subject} dead{SourceOf(node, what)}",
        Rule.LeftAccepted => $"{node} learns that {what.Subject} left",
        Rule.MemberReaped => $"{node} removes {what.Subject} from its member list",
        _ => $"{node} now believes {what.Subject} {what.State.ToString().ToLowerInvariant()}",
    };

    private static string OtherEvent(NodeId node, in NodeEvent what) => what.Rule switch
    {
        Rule.ValueQuorumAsked => $"{node} receives a write and asks all members: it needs {Text(what.Number)} answers",
        Rule.ValueQuorumMissed => $"{node} rejects a write: fewer than {Text(what.Number)} members answered in time",
        Rule.ValueQuorumStored => $"{node} acknowledges a write: {Text(what.Number)} members store it",
        Rule.ValueQuorumUnconfirmed =>
            $"{node} does not know the outcome of a write: fewer than {Text(what.Number)} members confirmed it in time",
        Rule.SpreadStarted => $"{node} starts to spread its value",
        Rule.SpreadStopped => $"{node} stops spreading its value: its stop rule applies",
        Rule.ProbeStarted => $"{node} pings {what.Subject}",
        Rule.ProbeIndirect => $"{node} has no answer from {what.Subject} and asks helpers",
        Rule.ProbeAcked => $"{node} receives an answer from {what.Subject}",
        Rule.ProbeStreamAcked => $"{node} reaches {what.Subject} only over a stream connection",
        Rule.ProbeFailed => $"{node} receives no answer from {what.Subject}, directly or through helpers",
        Rule.ProbeNacked => $"{node} learns from {what.From} that {what.Subject} does not answer it either",
        Rule.RelayAcked => $"{node} forwards the answer of {what.Subject}",
        Rule.RelayNacked => $"{node} reports that {what.Subject} does not answer",
        Rule.AliveConflict => $"{node} rejects a second {what.Subject} at another address",
        Rule.SuspectConfirmed => $"{node} learns from {what.From} too that {what.Subject} does not answer",
        Rule.SelfRefuted => $"{node} is suspected and refutes with incarnation {Text(what.Number)}",
        Rule.IncarnationRefused =>
            $"{node} does not trust {what.From} alone that {what.Subject} has incarnation {Text(what.Number)}",
        Rule.HealthChanged => $"{node} sets its health score to {Text(what.Number)}",
        Rule.SyncMerged => $"{node} exchanges its full state with {what.Subject}",
        Rule.ReconnectTried => $"{node} tries to reach {what.Subject} again",
        Rule.JoinTried => $"{node} asks {what.Subject} to join the cluster",
        Rule.JoinBlocked => $"{node} must wait: {what.Subject} still knows it at its old address",
        Rule.LeaveSpread => $"{node} has told enough members that it is leaving",
        _ => $"{node}: {RuleNames.Of(what.Rule)} {what.Subject} {Text(what.Number)}",
    };

    private static string SourceOf(NodeId node, in NodeEvent what) =>
        what.From == node || !what.From.IsValid ? "" : $", as {what.From} says";

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
