using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Explains when a node got a message, or why it lacks it. It follows the first copies back to the author. Where a
/// node had to ask, <see cref="BroadcastObstacles"/> looks for what kept the message away.
/// </summary>
/// <param name="inquiry">The repeated run.</param>
/// <param name="graph">The graph to fill.</param>
/// <param name="census">The census of the run.</param>
/// <param name="spread">The message.</param>
internal sealed class BroadcastExplainer(
    Inquiry inquiry, CauseGraphBuilder graph, BroadcastCensus census, BroadcastSpread spread)
{
    private const int MaxRelated = 3;
    private const int MaxEarlierMessages = 50;

    private readonly RunRecord _record = inquiry.Record;
    private readonly BroadcastFindings _findings = new(inquiry, graph);
    private readonly List<(NodeId Sender, TimeSpan Wait)> _queues = [];

    private BroadcastObstacles Obstacles => field ??= new(inquiry, graph, census, spread, _findings);

    private BroadcastSummary Summary => _findings.Summary;

    private string Name => Invariant($"message {spread.Message.Number}");

    /// <summary>Returns the state that a question is about; see <see cref="QuestionSubject.Of"/>.</summary>
    public static string DescribeState(CauseQuestion question, BroadcastCensus census)
    {
        var name = Invariant($"message {question.Number}");
        if (census.Messages.ElementAtOrDefault((int)question.Number - 1) is not { } message
            || message.ReceiptOf(question.Node) is not { } receipt || IsAboutLoss(question, census, message))
        {
            return $"{question.Node} lacks {name}";
        }

        if (receipt.Hop == 0)
        {
            return $"{question.Node} has published {name}";
        }

        var delay = CausePhrases.Span(receipt.At - message.Message.At);
        var way = NeededRequest(message, question.Node) ? ", and a node on its way has to ask for it" : "";
        return $"{question.Node} gets {name} after {delay}{way}";
    }

    /// <summary>Returns whether a node on the way of a message to a node that has it has asked for it.</summary>
    public static bool NeededRequest(BroadcastSpread message, NodeId node) =>
        PathTo(message, node).Exists(one => message.WaitOf(one) is { HasAsked: true });

    /// <summary>Returns the answer for a node; null if its delivery is not recorded any more.</summary>
    public CauseGraph? Explain(NodeId node)
    {
        var isLost = IsAboutLoss(inquiry.Question, census, spread);
        var path = isLost || spread.ReceiptOf(node) is null ? [] : PathTo(spread, node);
        if (isLost)
        {
            ExplainLoss(node);
        }
        else if (path.Count == 0)
        {
            ExplainLack(node);
        }
        else if (FindFirst(node) is { } got)
        {
            ExplainPath(got);
            SayQueues(got.Stamp.At - spread.Message.At);
        }
        else
        {
            return null;
        }

        return graph.Graph() with
        {
            Summary = Summary.ToList(),
            Path = path,
            Trials = _findings.Trials,
            HasPossibleCauses = true,
            Related = RelatedTo(node),
        };
    }

    // Whether a question asks why a node lacks a message that it had before a restart.
    private static bool IsAboutLoss(CauseQuestion question, BroadcastCensus census, BroadcastSpread message) =>
        question.Kind == CauseQuestionKind.MissingMessage && message.ReceiptOf(question.Node) is not null
        && !census.Has(message, question.Node);

    // From the author to a node that has the message.
    private static List<NodeId> PathTo(BroadcastSpread message, NodeId node)
    {
        List<NodeId> path = [node];
        while (message.ReceiptOf(path[0]) is { Hop: > 0 } receipt)
        {
            path.Insert(0, receipt.From);
        }

        return path;
    }

    private static CauseNode NodeOf(TraceEntry entry) => ItemChains.NodeOf(entry, EventSentence.Of(entry));

    // The last message, and those before it that the node has missed or had to wait for.
    private List<CauseQuestion> RelatedTo(NodeId node) =>
    [
        .. census.Messages.TakeLast(MaxEarlierMessages).Reverse()
            .Where(message => message == census.Last || message.ReceiptOf(node) is null
                || NeededRequest(message, node))
            .Take(MaxRelated).Select(message => CauseQuestion.OfBroadcast(node, message)),
    ];

    private TraceEntry? FindFirst(NodeId node) =>
        FindStep(node, node == spread.Message.Author ? BroadcastStep.Published : BroadcastStep.Delivered);

    private TraceEntry? FindStep(NodeId node, BroadcastStep step, long before = long.MaxValue) =>
        _record.Between(0, before).FirstOrDefault(entry => IsStep(entry, node, step));

    private static bool IsStep(TraceEntry entry, NodeId node, BroadcastStep step) =>
        entry.Kind == TraceKind.Reported && entry.Stamp.Node == node && BroadcastEvent.Of(entry.What)?.Step == step;

    private void ExplainPath(TraceEntry got)
    {
        var message = spread.Message;
        if (spread.ReceiptOf(got.Stamp.Node) is { Hop: > 0 } receipt)
        {
            Summary.AddState($"it came {CausePhrases.Span(receipt.At - message.At)} after {message.Author} had "
                + $"published it, over {ItemPhrases.Count(receipt.Hop, "link")}");
        }

        var effect = graph.Add(null, NodeOf(got), null);
        while (effect.Form != CauseForm.More && _record.FindMessage(got) is { } way)
        {
            var sender = way.Sent.Flight.From;
            var copy = AddCopy(effect, way, got);
            var before = FindFirst(sender);
            if (before is null)
            {
                graph.AddMore(copy);
                return;
            }

            effect = graph.Add(copy, NodeOf(before), null);
            got = before;
        }

        if (got.Stamp.CauseKind == CauseKind.Command && _record.Find(got.Stamp.Cause) is { } command)
        {
            graph.AddCommand(effect, command);
        }
    }

    private CauseNode AddCopy(CauseNode effect, MessageHistory way, TraceEntry got)
    {
        var flight = way.Sent.Flight;
        var copy = ExchangeExplainer.AddMessage(graph, effect, way.Sent, got);
        var trigger = _record.Find(way.Sent.Stamp.Cause);
        if (trigger is not null && flight.SentAt > trigger.Stamp.At)
        {
            AddSendDelay(copy, flight, trigger);
        }

        if (trigger is { Command: not (null or SetValue) } && FindStalled(way) is { } stalled)
        {
            Summary.AddCause($"packet loss had stalled the copy from {flight.From} to {flight.To} until "
                + CausePhrases.Time(trigger.Stamp.At));
            _findings.AddLoss(copy, stalled);
        }
        else if (trigger is { Command: HealNetwork or RemovePartition or CreatePartition })
        {
            AddEndedBlock(copy, flight, trigger);
        }

        if (way.IsDelayedByLoss)
        {
            Summary.AddDelayed(way);
            _findings.AddLoss(copy, way);
        }

        _findings.AddStall(copy, flight.To, flight.DueAt, got.Stamp.At);
        if (_record.FindMessage(way.Sent) is { Sent: { Message.Body: BroadcastIds } request })
        {
            AddRequest(ExchangeExplainer.AddMessage(graph, copy, request, way.Sent), request);
        }

        return copy;
    }

    // The first attempt to send the same copy, if packet loss has stalled it.
    private MessageHistory? FindStalled(MessageHistory way) => _record.Messages.Values
        .Where(other => other.Lost?.Reason == LossReason.Network && Obstacles.IsCopy(other.Sent.Message)
            && other.Sent.Stamp.Id < way.Sent.Stamp.Id
            && (other.Sent.Flight.From, other.Sent.Flight.To) == (way.Sent.Flight.From, way.Sent.Flight.To))
        .MinBy(other => other.Sent.Stamp.Id);

    // The copy was sent again in the turn of a command that ended a partition or a cut.
    private void AddEndedBlock(CauseNode copy, Flight flight, TraceEntry end)
    {
        var partition = Outages.Of(_record.Commands, graph.MachineFaultHistory).FindLast(outage =>
            outage.Machine is null && outage.Until == end.Stamp.At && outage.Separates(flight.From, flight.To));
        var block = partition?.Command ?? _record.Commands.LastOrDefault(entry => entry.Stamp.Id < end.Stamp.Id
            && entry.Command is CutLink && ClosedConnections.Separates(entry.Command, flight.From, flight.To));
        graph.AddCommand(copy, end);
        if (block is null)
        {
            return;
        }

        var kind = partition is null ? "cut" : "partition";
        Summary.AddCause($"the {kind} at {CausePhrases.Time(block.Stamp.At)} held back the copy from {flight.From} "
            + $"to {flight.To} until {CausePhrases.Time(end.Stamp.At)}");
        _findings.AddFault(copy, block);
    }

    private void AddSendDelay(CauseNode copy, in Flight flight, TraceEntry trigger)
    {
        var wait = flight.SentAt - trigger.Stamp.At;
        var text = $"it needed {CausePhrases.Span(wait)} to leave the uplink of {flight.From}";
        _findings.AddUplink(graph.AddLeaf(copy, CauseForm.ActualState, text), flight.From, trigger.Stamp.At);
        _queues.Insert(0, (flight.From, wait));
    }

    // A wait that is a small part of the whole time is only in the graph.
    private void SayQueues(TimeSpan whole)
    {
        var wait = TimeSpan.FromTicks(_queues.Sum(queue => queue.Wait.Ticks));
        if (4 * wait <= whole)
        {
            return;
        }

        var senders = ItemPhrases.List(_queues.ConvertAll(queue => queue.Sender.ToString()));
        var uplinks = _queues.Count == 1 ? "uplink" : "uplinks";
        Summary.AddCause($"it needed {CausePhrases.Span(wait)} to leave the {uplinks} of {senders}");
        var busiest = _queues.MaxBy(queue => queue.Wait).Sender;
        var turn = FindFirst(busiest)?.Stamp.Cause;
        var copies = _record.Messages.Values.Count(way => way.Sent.Message.Body is BroadcastCopy
            && way.Sent.Flight.From == busiest && way.Sent.Stamp.Cause == turn);
        var waiting = inquiry.Cluster.UplinkOf(busiest).Count(transfer => Obstacles.IsCopy(transfer.Message)
            && transfer.QueuedAt == spread.ReceiptOf(busiest)?.At);
        if (copies + waiting > 1)
        {
            Summary.AddRemark(Invariant($"{busiest} had queued {copies + waiting} copies of it at once"));
        }
    }

    private void AddRequest(CauseNode message, TraceEntry request)
    {
        var asker = request.Flight.From;
        var asked = _record.LastBefore(request.Stamp.Id, entry => IsStep(entry, asker, BroadcastStep.Requested));
        if (asked is null)
        {
            graph.AddMore(message);
            return;
        }

        Summary.AddRequest(request);
        var cause = graph.Add(message, NodeOf(asked), null);
        if (FindStep(asker, BroadcastStep.Awaited, asked.Stamp.Id) is { } heard)
        {
            var wait = CausePhrases.Span(asked.Stamp.At - heard.Stamp.At);
            graph.AddLeaf(
                cause, CauseForm.Timer, $"it had waited {wait} since {heard.What.From} announced the message");
        }

        Obstacles.AddAbsence(cause, asker, (asked.Stamp.At, asked.Stamp.Id));
    }

    private void ExplainLoss(NodeId node)
    {
        var root = graph.Add(null, new CauseNode
        {
            Form = CauseForm.Effect, Key = "loss", Text = $"{node} has lost {Name}", At = inquiry.At, Node = node,
        }, null);
        var got = spread.ReceiptOf(node).GetValueOrDefault().At;
        Summary.AddState($"it had it at {CausePhrases.Time(got)}, but a broadcast keeps nothing on disk");
        if (graph.MachineFaultHistory.LastRestarted(node) is { End: { } start } stop)
        {
            _findings.AddStalls(root, [stop]);
            graph.AddCommand(root, start);
        }
    }

    // The timer of a wait ends with its process, and does not fire in a pause.
    private bool IsWaiting(NodeId node, MessageWait wait) =>
        inquiry.At <= wait.Until && !_findings.StallsOf(node, wait.Since, inquiry.At).Any();

    private void ExplainLack(NodeId node)
    {
        var root = graph.Add(null, new CauseNode
        {
            Form = CauseForm.Effect, Key = "lack", Text = $"{node} has not got {Name}", At = inquiry.At, Node = node,
        }, null);
        if (census.StartedAfter(spread, node))
        {
            Summary.AddCause($"{node} last started after the message had been published");
        }

        // If the node was away while the message spread, a later fault is no cause.
        var wasAway = _findings.StallsOf(node, spread.Message.At, spread.LastDeliveryAt).Any();
        var stalls = _findings.StallsOf(node, spread.Message.At, wasAway ? spread.LastDeliveryAt : inquiry.At);

        // Nor is a later pause that is over: the node has then handled what had waited.
        _findings.AddStalls(root, stalls.Where(
            period => wasAway || period.Kind != MachineFaultKind.Paused || period.Covers(inquiry.At)));
        if (spread.WaitOf(node) is { } wait && (wait.HasAsked || IsWaiting(node, wait)))
        {
            Summary.AddState(wait.HasAsked ? $"it asked {wait.Peer} for it at {CausePhrases.Time(wait.Since)}"
                : $"{wait.Peer} has announced it, and {node} waits until {CausePhrases.Time(wait.Until)}");
        }

        if (inquiry.Cluster.Condition(node).IsUp)
        {
            Obstacles.AddAbsence(root, node, (inquiry.At, long.MaxValue));
        }

        _findings.AddStandingLoss(root);
        var isSent = _record.Messages.Values
            .Any(way => way.Sent.Flight.To == node && Obstacles.IsCopy(way.Sent.Message));
        if (Summary.ToList().Count == 0 && !isSent && _record.DroppedCount == 0)
        {
            Summary.AddState($"no node has sent a copy to {node}, and the record does not show why");
        }
    }
}
