using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <content>Adds the events that nodes reported, with their causes.</content>
internal sealed partial class CauseGraphBuilder
{
    internal CauseNode AddEvent(CauseNode? effect, TraceEntry entry)
    {
        if (entry.Kind == TraceKind.Command && effect is not null)
        {
            return AddCommand(effect, entry);
        }

        var stamp = entry.Stamp;
        var what = entry.What;
        if (what is { Kind: NodeEventKind.BeliefChanged, State: MemberState.Suspect })
        {
            _suspicions.Add(entry);
        }

        return Add(effect, new CauseNode
        {
            Form = entry.Kind == TraceKind.Command ? CauseForm.Command : CauseForm.Effect,
            Key = entry.Kind == TraceKind.Command ? $"{stamp.At}" : KeyOf(entry),
            Text = entry.Kind == TraceKind.Command ? $"command: {DescribeCommand(entry)}" : TextOf(entry),
            At = stamp.At,
            Node = stamp.Node,
            Rule = entry.Kind == TraceKind.Command ? null : what.Rule,
            OwnRule = entry.OwnRule,
            Belief = what.Kind == NodeEventKind.BeliefChanged ? what.State : null,
            Event = stamp.Id,
            IsNeeded = true,
        }, node => ExplainEvent(node, entry));
    }

    private string TextOf(TraceEntry entry)
    {
        if (_scenario.UserCode is not null && entry.What.Kind == NodeEventKind.ValueChanged)
        {
            return $"{entry.Stamp.Node} received {CausePhrases.Number(entry.What.Value)} from "
                + $"{(entry.What.Rule == Rule.ValueSet ? "a client" : entry.What.From)} at "
                + CausePhrases.Time(entry.Stamp.At);
        }

        if (entry.What.Rule != Rule.AliveJoined || entry.What.Kind != NodeEventKind.BeliefChanged)
        {
            return EventSentence.Of(entry);
        }

        var node = entry.Stamp.Node;
        var subject = entry.What.Subject;
        var teller = _record.Find(entry.Stamp.Cause) is { Kind: TraceKind.Arrived } arrival
            && arrival.Flight.From != subject ? $", as reported by {arrival.Flight.From}" : "";
        return ForgottenBefore(entry) is null ? $"{EventSentence.Of(entry)}{teller}"
            : $"{node} added {subject} again at {CausePhrases.Time(entry.Stamp.At)}{teller}";
    }

    // A member that was removed counts as new when it is heard of again, whatever was known about it before.
    private TraceEntry? ForgottenBefore(TraceEntry joined) => _record.LastBefore(joined.Stamp.Id,
        other => IsBelief(other, joined.Stamp.Node, joined.What.Subject)) is { What.Rule: Rule.MemberReaped } reaped
            ? reaped : null;

    private static string KeyOf(TraceEntry entry) => FormattableString.Invariant(
        $"{entry.What.Rule}:{entry.Stamp.Node}:{entry.What.Subject}:{entry.What.From}:{entry.What.Number}")
        + FormattableString.Invariant($":{entry.What.Value}:{entry.Stamp.At.Microseconds}");

    private void ExplainEvent(CauseNode node, TraceEntry entry)
    {
        if (entry.Kind == TraceKind.Command || _swim.TryExplain(node, entry))
        {
            return;
        }

        switch (entry.What.Rule)
        {
            case Rule.MemberReaped: ExplainReaping(node, entry); return;
            case var _ when entry.OwnRule?.Awaits is { } awaited: ExplainMissing(node, entry, awaited); return;
        }

        switch (entry.Stamp.CauseKind)
        {
            case CauseKind.Message:
                ExplainReceived(node, entry);
                if (entry.What.Rule == Rule.AliveJoined && ForgottenBefore(entry) is { } reaped)
                {
                    AddEvent(node, reaped);
                }

                break;
            case CauseKind.Command when _record.Find(entry.Stamp.Cause) is { } command:
                AddCommand(node, command);
                break;
            case CauseKind.Timer when entry.Stamp.Timer == TimerKind.ConnectionClosed
                && ClosedConnections.FindCause(_record, _machines, entry) is { } fault:
                AddCommand(node, fault);
                break;
            case CauseKind.Timer when entry.Stamp.Timer == TimerKind.PeerChanged
                && _record.Find(entry.Stamp.Cause) is { } change:
                AddEvent(node, change);
                break;
            case CauseKind.Timer when FailureBehind(entry) is { } failure: AddEvent(node, failure); break;
            case CauseKind.Timer:
                AddLeaf(node, CauseForm.Timer, $"the {TimerText.NameOf(entry.Stamp)} timer fired");
                break;
            default: AddLeaf(node, CauseForm.Start, "initial state of the run"); break;
        }
    }

    // A node that starts a suspicion itself reports the failed probe just before it, at the same time.
    private TraceEntry? FailureBehind(TraceEntry entry) => _record.LastBefore(entry.Stamp.Id, other =>
        other.Stamp.At < entry.Stamp.At || IsFailure(other, entry)) is { } found && IsFailure(found, entry)
            ? found : null;

    private static bool IsFailure(TraceEntry entry, TraceEntry effect) => entry.Kind == TraceKind.Reported
        && entry.What.Rule == Rule.ProbeFailed && entry.Stamp.At == effect.Stamp.At
        && entry.Stamp.Node == effect.Stamp.Node && entry.What.Subject == effect.What.Subject;

    private void ExplainReceived(CauseNode node, TraceEntry entry)
    {
        if (_record.Find(entry.Stamp.Cause) is { Kind: TraceKind.Arrived } arrival
            && _record.Messages.TryGetValue(arrival.Flight.Id, out var way))
        {
            AddMessage(node, way, entry);
        }
        else if (entry.What.State == MemberState.Alive && !Topic.IsAboutOwnNode(entry.What)
            && _record.DroppedCount == 0 && _scenario.UserCode is null)
        {
            AddLeaf(node, CauseForm.Timer, "another node sent it in a full member list");
        }
        else
        {
            AddMore(node);
        }
    }

    private void ExplainReaping(CauseNode node, TraceEntry entry)
    {
        var before = _record.LastBefore(entry.Stamp.Id, other => IsBelief(other, node.Node, entry.What.Subject));
        if (before is not null)
        {
            AddEvent(node, before);
        }

        AddLeaf(node, CauseForm.Setting, "dead and left members are removed after GossipToTheDeadTime, "
            + $"{CommandText.Span(_scenario.Node.Membership.GossipToTheDeadTime)}");
    }

    internal static bool IsBelief(TraceEntry entry, NodeId observer, NodeId subject) =>
        entry.Kind == TraceKind.Reported && entry.What.Kind == NodeEventKind.BeliefChanged
        && entry.Stamp.Node == observer && entry.What.Subject == subject;
}
