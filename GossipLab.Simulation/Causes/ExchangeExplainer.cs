using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Causes;

/// <summary>Explains a payload's messages, and those of its events that are about no single item.</summary>
internal static class ExchangeExplainer
{
    /// <summary>Returns why a message was sent, and what its receiver did with it.</summary>
    public static CauseGraph OfMessage(RunRecord record, CauseGraphBuilder graph, MessageHistory way)
    {
        var summary = new List<string> { $"it has {way.Sent.Message.Body?.Text}" };
        if (way.Arrived is { Stamp: var arrival })
        {
            var changed = record.Between(arrival.Id, long.MaxValue)
                .Where(entry => entry.Stamp.CauseKind == CauseKind.Message && entry.Stamp.Cause == arrival.Id
                    && entry.What.Kind == NodeEventKind.ItemChanged && entry.What.From == way.Sent.Flight.From)
                .Select(entry => entry.What.Item).ToList();
            summary.Add($"it changed {(changed.Count == 0 ? "no key" : ItemNames.ListOf(changed))} at {arrival.Node}");
        }

        return graph.OfMessage(way) with { Summary = summary };
    }

    /// <summary>Returns why a node reported a rule that is about no single item.</summary>
    public static CauseGraph OfReport(Inquiry inquiry, CauseGraphBuilder graph, TraceEntry entry)
    {
        var root = graph.Add(null, ItemChains.NodeOf(entry, EventSentence.Of(entry)), null);
        if (entry.Stamp.CauseKind == CauseKind.Timer)
        {
            graph.AddLeaf(root, CauseForm.Timer, $"the {TimerText.NameOf(entry.Stamp)} timer fired");
        }
        else if (inquiry.Record.FindMessage(entry) is { Sent: var sent })
        {
            AddBeginning(graph, AddMessage(graph, root, sent, entry), sent);
        }

        var scenario = inquiry.Scenario;
        var note = entry.OwnRule?.Problem is { } problem ? scenario.Payload?.Note(problem, scenario.Node).Text : null;
        return graph.Graph() with { Path = [], Summary = string.IsNullOrEmpty(note) ? [] : [note] };
    }

    /// <summary>Adds a message as the cause of an event.</summary>
    public static CauseNode AddMessage(CauseGraphBuilder graph, CauseNode effect, TraceEntry sent, TraceEntry about)
    {
        var flight = sent.Flight;
        return graph.Add(effect, new CauseNode
        {
            Form = CauseForm.Message,
            Key = FormattableString.Invariant($"exchange:{flight.Id}:{about.Stamp.Id}"),
            Text = $"{flight.From} sent {flight.To} {CausePhrases.Message(sent.Message)} "
                + $"at {CausePhrases.Time(flight.SentAt)}",
            At = flight.SentAt,
            Node = flight.From,
            Event = sent.Stamp.Id,
            Removal = RunChange.Drop(flight),
            IsNeeded = true,
        }, null);
    }

    /// <summary>Adds the beginning of a message's exchange, which stands for all its earlier messages.</summary>
    public static void AddBeginning(CauseGraphBuilder graph, CauseNode message, TraceEntry sent)
    {
        if (message.Form == CauseForm.Message && sent.Message.Body is ItemMessage { Exchange: var exchange })
        {
            graph.AddLeaf(message, CauseForm.Timer, $"{exchange.Initiator} chose {exchange.Partner} for an exchange "
                + $"at {CausePhrases.Time(exchange.StartedAt)}");
        }
    }
}
