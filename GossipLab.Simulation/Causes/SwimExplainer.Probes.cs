using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <content>Explains failed probes: why no answer arrived over any of the possible paths.</content>
internal sealed partial class SwimExplainer
{
    private void ExplainFailedProbe(CauseNode node, TraceEntry entry)
    {
        var prober = entry.Stamp.Node;
        var subject = entry.What.Subject;
        var sequence = (uint)entry.What.Number;
        var began = ProbeBegan(entry, sequence);
        if (began is null)
        {
            graph.AddMore(node);
            return;
        }

        foreach (var sent in record.Between(began.Stamp.Id, entry.Stamp.Id))
        {
            if (sent.Kind != TraceKind.Sent || sent.Flight.From != prober || sent.Message.Sequence != sequence
                || !record.Messages.TryGetValue(sent.Flight.Id, out var way))
            {
                continue;
            }

            switch (sent.Message.Kind)
            {
                case MessageKind.Ping when sent.Flight.To == subject && sent.Stamp.At == began.Stamp.At:
                    AddMiss(node, entry, way, $"no answer to the direct ping #{sequence} from {prober}");
                    break;
                case MessageKind.PingRequest when sent.Message.Subject == subject:
                    AddMiss(node, entry, way, $"no answer through helper {sent.Flight.To}");
                    break;
                case MessageKind.StreamPing when sent.Flight.To == subject:
                    AddMiss(node, entry, way, "no answer to the ping over a stream");
                    break;
            }
        }

        var span = CommandText.Span(entry.Stamp.At - began.Stamp.At);
        graph.AddLeaf(node, CauseForm.Setting,
            $"{prober} waited {span} in total, starting at {CausePhrases.Time(began.Stamp.At)}");
    }

    private void ExplainIndirectProbe(CauseNode node, TraceEntry entry)
    {
        var prober = entry.Stamp.Node;
        var subject = entry.What.Subject;
        var began = record.LastBefore(entry.Stamp.Id, other => other.Kind == TraceKind.Reported
            && other.What.Rule == Rule.ProbeStarted && other.Stamp.Node == prober && other.What.Subject == subject);
        var ping = began is null ? null : record.Between(began.Stamp.Id, entry.Stamp.Id).FirstOrDefault(sent =>
            sent.Kind == TraceKind.Sent && sent.Flight.From == prober && sent.Message.Kind == MessageKind.Ping
            && sent.Flight.To == subject && sent.Message.Sequence == (uint)began.What.Number);
        if (ping is not null && record.Messages.TryGetValue(ping.Flight.Id, out var way))
        {
            AddMiss(node, entry, way, $"no answer to the direct ping #{ping.Message.Sequence} from {prober}");
        }
    }

    private TraceEntry? ProbeBegan(TraceEntry failed, uint sequence) => record.LastBefore(failed.Stamp.Id, other =>
        other.Kind == TraceKind.Reported && other.What.Rule == Rule.ProbeStarted
        && other.Stamp.Node == failed.Stamp.Node && other.What.Subject == failed.What.Subject
        && (uint)other.What.Number == sequence);

    // Any single answer would have cleared the member, so every missing answer was a necessary cause.
    private void AddMiss(CauseNode probe, TraceEntry end, MessageHistory question, string text)
    {
        var sent = question.Sent;
        var obstacle = FindMiss(question, end);
        var miss = graph.Add(probe, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = FormattableString.Invariant($"miss:{sent.Flight.From}:{sent.Message.Subject}:")
                + FormattableString.Invariant($"{sent.Message.Sequence}:{sent.Message.Kind}:{sent.Flight.To}"),
            Text = $"{text}: {obstacle?.Text ?? "it arrived in time but was ignored"}",
            At = sent.Stamp.At,
            Node = sent.Flight.To,
            Event = sent.Stamp.Id,
            Rule = sent.Message.Kind == MessageKind.PingRequest ? Rule.ProbeIndirect : Rule.ProbeStarted,
            IsNeeded = obstacle is not null,
        }, obstacle is null ? null : node => graph.AddObstacle(node, obstacle));
        miss.Removal ??= obstacle?.Removal;
    }

    /// <summary>
    /// Returns the first obstacle on the path of the answer to a ping or a ping request; null if an answer arrived.
    /// </summary>
    private Obstacle? FindMiss(MessageHistory question, TraceEntry end)
    {
        var message = question.Sent.Message;
        var first = graph.Named(question, end);
        if (first is not null || question.Arrived is not { } arrived)
        {
            return first;
        }

        if (message.Kind != MessageKind.PingRequest)
        {
            var reply = message.Kind == MessageKind.StreamPing ? MessageKind.StreamAck : MessageKind.Ack;
            return Answer(arrived, reply, question.Sent.Flight.From) is { } ack
                ? graph.Named(ack, end) : Silent(arrived);
        }

        if (Answer(arrived, MessageKind.Ping, message.Subject) is not { } ping)
        {
            return Silent(arrived);
        }

        if (graph.Named(ping, end) is { } onPing || ping.Arrived is not { } pinged)
        {
            return graph.Named(ping, end);
        }

        if (Answer(pinged, MessageKind.Ack, ping.Sent.Flight.From) is not { } back)
        {
            return Silent(pinged);
        }

        if (graph.Named(back, end) is { } onAck || back.Arrived is not { } acked)
        {
            return graph.Named(back, end);
        }

        return Answer(acked, MessageKind.Ack, question.Sent.Flight.From) is { } passed
            ? graph.Named(passed, end) : TimedOut(ping, back);
    }

    // A helper waits for a limited time; later answers are ignored.
    private static Obstacle TimedOut(MessageHistory ping, MessageHistory back)
    {
        var slower = LatencyOf(ping) > LatencyOf(back) ? ping : back;
        var helper = ping.Sent.Flight.From;
        return new Obstacle($"the answer reached {helper} after {CommandText.Span(LatencyOf(ping) + LatencyOf(back))}, "
            + "after its timeout", CauseForm.Setting)
        {
            Removal = RunChange.DeliverImmediately(slower.Sent.Flight),
        };
    }

    private static TimeSpan LatencyOf(MessageHistory way) =>
        (way.Arrived?.Stamp.At ?? way.Sent.Flight.DueAt) - way.Sent.Stamp.At;

    private static Obstacle Silent(TraceEntry arrived) =>
        new($"{arrived.Flight.To} received {CausePhrases.Message(arrived.Message)} and did not answer it",
            CauseForm.ActualState);

    private MessageHistory? Answer(TraceEntry arrived, MessageKind kind, NodeId to)
    {
        foreach (var sent in record.Between(arrived.Stamp.Id + 1, long.MaxValue))
        {
            if (sent.Stamp.At > arrived.Stamp.At)
            {
                return null;
            }

            if (sent.Kind == TraceKind.Sent && sent.Stamp.Cause == arrived.Stamp.Id && sent.Message.Kind == kind
                && sent.Flight.To == to && record.Messages.TryGetValue(sent.Flight.Id, out var way))
            {
                return way;
            }
        }

        return null;
    }
}
