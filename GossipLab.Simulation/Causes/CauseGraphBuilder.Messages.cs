using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Causes;

/// <content>
/// Explains messages that arrived: what they carried, how the sender knew it, and why they were sent.
/// </content>
internal sealed partial class CauseGraphBuilder
{
    /// <summary>Maximum number of updates in a message that are explained.</summary>
    internal const int MaxExplainedUpdates = 3;

    // The node of the graph is the sender, so that a chain of messages shows the path of the information.
    private CauseNode AddMessage(CauseNode? effect, MessageHistory way, TraceEntry? about)
    {
        var flight = way.Sent.Flight;
        var message = way.Sent.Message;
        var arrived = way.Arrived is { } arrival ? $", and it arrived at {CausePhrases.Time(arrival.Stamp.At)}" : "";
        var subject = about is null ? "" : $":{about.What.Subject}:{about.What.State}";
        return Add(effect, new CauseNode
        {
            Form = CauseForm.Message,
            Key = FormattableString.Invariant(
                $"message:{flight.From}:{flight.To}:{flight.SentAt.Microseconds}:{message.Kind}{subject}"),
            Text = about is null
                ? $"{flight.From} sent {flight.To} {CausePhrases.Message(message)} "
                    + $"at {CausePhrases.Time(flight.SentAt)}{arrived}"
                : $"{flight.From} told {flight.To} in {CausePhrases.Message(message)} sent at "
                    + $"{CausePhrases.Time(flight.SentAt)}{arrived}",
            At = flight.SentAt,
            Node = flight.From,
            Event = way.Sent.Stamp.Id,
            Removal = RunChange.Drop(flight),
            IsNeeded = true,
        }, node => ExplainMessage(node, way, about));
    }

    private void ExplainMessage(CauseNode node, MessageHistory way, TraceEntry? about)
    {
        if (about is not null)
        {
            if (SourceOf(way, about) is { } source)
            {
                AddEvent(node, source);
            }
            else if (way.Sent.Message.Type is null || about.What.Kind == NodeEventKind.BeliefChanged)
            {
                AddLeaf(node, CauseForm.Start, Origin(way.Sent.Flight.From, about));
            }

            _swim.AddMissedUpdates(node, way, about);
        }

        AddTrigger(node, way);
    }

    // Adds what a message carries and how the sender knew it, for the first MaxCargo updates.
    private void AddContents(CauseNode root, MessageHistory way)
    {
        var sent = way.Sent;
        var message = way.Sent.Message;
        if (message.CarriesValue)
        {
            AddSource(root, way, NodeEvent.OfValue(
                NodeEventKind.ValueChanged, Rule.ValueAccepted, sent.Flight.From, message.Value));
        }

        foreach (var update in message.Updates.Items[..Math.Min(message.Updates.Count, MaxExplainedUpdates)].ToArray())
        {
            AddSource(root, way, NodeEvent.OfBelief(Rule.AliveAccepted, update));
        }
    }

    private void AddSource(CauseNode root, MessageHistory way, in NodeEvent what)
    {
        var carried = new TraceEntry { Stamp = way.Sent.Stamp, Kind = TraceKind.Reported, What = what };
        if (SourceOf(way, carried) is { } source)
        {
            AddEvent(root, source);
        }
    }

    private string Origin(NodeId sender, TraceEntry about)
    {
        var what = about.What;
        if (what.Kind == NodeEventKind.BeliefChanged && what.Subject == sender)
        {
            return $"{sender} announced itself: {(what.State == MemberState.Left ? "it is leaving" : "it is alive")}";
        }

        return _record.DroppedCount > 0
            ? $"{sender} knew it before the recorded part of the run"
            : $"{sender} knew it from the start";
    }

    /// <summary>Returns the event from which the sender knew what the message says; null if none is recorded.</summary>
    private TraceEntry? SourceOf(MessageHistory way, TraceEntry about)
    {
        var sender = way.Sent.Flight.From;
        var sent = way.Sent.Stamp.Id;
        if (about.What.Kind is NodeEventKind.ValueChanged or NodeEventKind.ValueIgnored)
        {
            return _record.LastBefore(sent, other => other.Kind == TraceKind.Reported && other.Stamp.Node == sender
                && other.What.Kind == NodeEventKind.ValueChanged && other.What.Number == about.What.Number
                && other.What.Value == about.What.Value);
        }

        // The content of a protocol's own message is unknown here. A belief that the sender shares is its source.
        if (way.Sent.Message.Type is not null)
        {
            return about.What.Kind == NodeEventKind.BeliefChanged
                && _record.LastBefore(sent, other => IsBelief(other, sender, about.What.Subject)) is { } belief
                && belief.What.State == about.What.State ? belief : null;
        }

        return way.FindUpdate(about.What.Subject) is { } update ? SourceOf(sender, update, sent) : null;
    }

    private TraceEntry? SourceOf(NodeId sender, MemberUpdate update, long before) =>
        _record.LastBefore(before, other => IsSource(other, sender, update, exactly: true))
        ?? _record.LastBefore(before, other => IsSource(other, sender, update, exactly: false));

    private static bool IsSource(TraceEntry entry, NodeId sender, in MemberUpdate update, bool exactly)
    {
        var what = entry.What;
        if (entry.Kind != TraceKind.Reported || entry.Stamp.Node != sender || what.Subject != update.Subject)
        {
            return false;
        }

        if (update.State == MemberState.Suspect && what.State == MemberState.Suspect)
        {
            return (what.Rule == Rule.SuspectAccepted || (exactly && what.Rule == Rule.SuspectConfirmed))
                && (!exactly || what.From == update.From);
        }

        return (what.Kind == NodeEventKind.BeliefChanged && what.State == update.State
                && what.Number == update.Incarnation.Number)
            || (what.Rule == Rule.SelfRefuted && what.Number == update.Incarnation.Number
                && update.State == MemberState.Alive);
    }

    private void AddTrigger(CauseNode node, MessageHistory way)
    {
        var stamp = way.Sent.Stamp;
        var flight = way.Sent.Flight;
        switch (stamp.CauseKind)
        {
            case CauseKind.Timer when stamp.Timer == TimerKind.ConnectionClosed:
                AddClosedConnection(node, stamp);
                break;
            case CauseKind.Timer:
                AddLeaf(node, CauseForm.Timer, DescribeTrigger(way.Sent));
                break;
            case CauseKind.Command when _record.Find(stamp.Cause) is { } command:
                AddCommand(node, command);
                break;
            case CauseKind.Message when _record.Find(stamp.Cause) is { Message.Type: not null } own
                && _record.Messages.TryGetValue(own.Flight.Id, out var before):
                AddMessage(node, before, about: null);
                break;
            case CauseKind.Message when _record.Find(stamp.Cause) is { } cause:
                AddLeaf(node, CauseForm.Timer,
                    $"it answered {CausePhrases.Message(cause.Message)} "
                        + $"from {cause.Flight.From} ({CausePhrases.Time(stamp.At)})");
                break;
            case CauseKind.Message:
                AddLeaf(node, CauseForm.Timer,
                    $"{flight.From} sent it when it got another message ({CausePhrases.Time(stamp.At)})");
                break;
        }
    }

    // The transport tells a node of the end with a timer, which is none of the node's own.
    private void AddClosedConnection(CauseNode node, TraceStamp sent)
    {
        var drop = _record.LastBefore(sent.Id, entry => entry.Kind == TraceKind.Reported
            && entry.What.Kind == NodeEventKind.LinkChanged && entry.Stamp with { Id = sent.Id } == sent);
        if (drop is not null)
        {
            AddEvent(node, drop);
            return;
        }

        AddLeaf(node, CauseForm.Timer, $"a connection of {sent.Node} had closed ({CausePhrases.Time(sent.At)})");
    }

    private static string DescribeTrigger(TraceEntry sent)
    {
        var flight = sent.Flight;
        var timer = TimerText.NameOf(sent.Stamp);
        var at = CausePhrases.Time(sent.Stamp.At);
        return sent.Message.Kind switch
        {
            MessageKind.Ping => $"at {at} {flight.To} was next in {flight.From}'s random probe order",
            MessageKind.PingRequest => $"{flight.From} chose {flight.To} at random as a helper ({at})",
            var kind when kind is MessageKind.Nack or MessageKind.StreamPing || sent.Message.Type is not null =>
                $"{flight.From}'s {timer} timer fired ({at})",
            _ => $"{flight.From}'s {timer} timer fired, and it chose {flight.To} at random ({at})",
        };
    }
}
