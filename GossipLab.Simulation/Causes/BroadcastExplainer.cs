using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Explains when a node got a message, or why it lacks it. It follows the first copies back to the author. Where a
/// node had to ask, it looks for what kept the message from the links that carry whole messages.
/// </summary>
/// <param name="inquiry">The repeated run.</param>
/// <param name="graph">The graph to fill.</param>
/// <param name="census">The census of the run.</param>
/// <param name="spread">The message.</param>
internal sealed class BroadcastExplainer(
    Inquiry inquiry, CauseGraphBuilder graph, BroadcastCensus census, BroadcastSpread spread)
{
    private const int MaxReasons = 4;
    private const int MaxRelated = 3;
    private const int MaxEarlierMessages = 50;

    private readonly RunRecord _record = inquiry.Record;
    private readonly List<string> _summary = [];
    private readonly List<TraceEntry> _faults = [];

    private string Name => Invariant($"message {spread.Message.Number}");

    /// <summary>Returns the state that a question is about; see <see cref="QuestionSubject.Of"/>.</summary>
    public static string DescribeState(CauseQuestion question, BroadcastCensus census)
    {
        var name = Invariant($"message {question.Number}");
        if (census.Messages.ElementAtOrDefault((int)question.Number - 1) is not { } message
            || message.ReceiptOf(question.Node) is null || IsAboutLoss(question, census, message))
        {
            return $"{question.Node} lacks {name}";
        }

        return PathTo(message, question.Node).Exists(node => message.WaitOf(node) is { HasAsked: true })
            ? $"{question.Node} gets {name} after a request on its way"
            : $"{question.Node} gets {name} without a request on its way";
    }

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
        }
        else
        {
            return null;
        }

        return graph.Graph() with
        {
            Summary = [.. _summary.Distinct()],
            Path = path,
            Trials = [.. _faults.Select(RunChange.Without)],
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

    private static string Span(TimeSpan span) =>
        CommandText.Span(TimeSpan.FromMilliseconds(Math.Round(span.TotalMilliseconds, MidpointRounding.AwayFromZero)));

    private static CauseNode NodeOf(TraceEntry entry) => ItemChains.NodeOf(entry, EventSentence.Of(entry));

    // The last message, and those before it that the node has missed or had to wait for.
    private List<CauseQuestion> RelatedTo(NodeId node) =>
    [
        .. census.Messages.TakeLast(MaxEarlierMessages).Reverse()
            .Where(message => message == census.Last || message.ReceiptOf(node) is null
                || PathTo(message, node).Exists(one => message.WaitOf(one) is { HasAsked: true }))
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
            _summary.Add(Invariant($"it came {Span(receipt.At - message.At)} after {message.Author} had published it, ")
                + Invariant($"over {receipt.Hop} {(receipt.Hop == 1 ? "link" : "links")}"));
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

        if (trigger is { Command: HealNetwork or RemovePartition or CreatePartition })
        {
            _summary.Add($"{flight.From} could send it to {flight.To} only when a partition or a cut had ended");
            graph.AddCommand(copy, trigger);
        }

        AddStall(copy, flight.To, flight.DueAt, got.Stamp.At);
        if (_record.FindMessage(way.Sent) is { Sent: { Message.Body: BroadcastIds } request })
        {
            AddRequest(ExchangeExplainer.AddMessage(graph, copy, request, way.Sent), request);
        }

        return copy;
    }

    private void AddSendDelay(CauseNode copy, in Flight flight, TraceEntry trigger)
    {
        var text = $"it needed {Span(flight.SentAt - trigger.Stamp.At)} to leave the uplink of {flight.From}";
        graph.AddLeaf(copy, CauseForm.ActualState, text);
        if (2 * (flight.SentAt - trigger.Stamp.At) > flight.DueAt - spread.Message.At)
        {
            _summary.Add(text);
        }
    }

    private IEnumerable<MachineFaultPeriod> StallsOf(NodeId node, Instant from, Instant until) =>
        graph.MachineFaultHistory.Periods.Where(period => period.Node == node
            && period.Kind != MachineFaultKind.Left && period.From <= until && period.Until > from && from < until);

    private void AddStall(CauseNode effect, NodeId node, Instant from, Instant until)
    {
        foreach (var period in StallsOf(node, from, until).TakeLast(MaxReasons))
        {
            var state = period.Kind switch
            {
                MachineFaultKind.Down => "not running",
                MachineFaultKind.Paused => "paused",
                _ => "slow",
            };
            _summary.Add($"{node} was {state} from {CausePhrases.Time(period.From)}{CausePhrases.Until(period.Until)}");
            AddFault(effect, period.Command);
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

        _summary.Add($"{asker} had to ask {request.Flight.To} for it, with {request.Message.Type?.NameWithArticle}");
        var cause = graph.Add(message, NodeOf(asked), null);
        if (FindStep(asker, BroadcastStep.Awaited, asked.Stamp.Id) is { } heard)
        {
            graph.AddLeaf(cause, CauseForm.Timer,
                $"it had waited {Span(asked.Stamp.At - heard.Stamp.At)} since {heard.What.From} announced the message");
        }

        AddAbsence(cause, asker, (asked.Stamp.At, asked.Stamp.Id));
    }

    private void ExplainLoss(NodeId node)
    {
        var root = graph.Add(null, new CauseNode
        {
            Form = CauseForm.Effect, Key = "loss", Text = $"{node} has lost {Name}", At = inquiry.At, Node = node,
        }, null);
        var got = spread.ReceiptOf(node).GetValueOrDefault().At;
        _summary.Add($"it had it at {CausePhrases.Time(got)}, but a broadcast keeps nothing on disk");
        if (_record.Commands.LastOrDefault(entry => entry.Command is RestartNode restart && restart.Node == node)
            is { } start)
        {
            AddStall(root, node, start.Stamp.At - TimeSpan.FromMicroseconds(1), start.Stamp.At);
            graph.AddCommand(root, start);
        }
    }

    private void ExplainLack(NodeId node)
    {
        var root = graph.Add(null, new CauseNode
        {
            Form = CauseForm.Effect, Key = "lack", Text = $"{node} has not got {Name}", At = inquiry.At, Node = node,
        }, null);
        if (census.StartedAfter(spread, node))
        {
            _summary.Add($"{node} last started after the message had been published");
        }

        // If the node was away while the message spread, a later fault is no cause.
        var wasAway = StallsOf(node, spread.Message.At, spread.LastDeliveryAt).Any();
        AddStall(root, node, spread.Message.At, wasAway ? spread.LastDeliveryAt : inquiry.At);
        if (spread.WaitOf(node) is { } wait)
        {
            _summary.Add(wait.HasAsked ? $"it asked {wait.Peer} for it at {CausePhrases.Time(wait.Since)}"
                : $"{wait.Peer} has announced it, and {node} waits until {CausePhrases.Time(wait.Until)}");
        }

        if (inquiry.Cluster.Condition(node).IsUp)
        {
            AddAbsence(root, node, (inquiry.At, long.MaxValue));
        }
    }

    private void AddAbsence(CauseNode effect, NodeId node, (Instant At, long Event) moment)
    {
        var absence = graph.Add(effect, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = Invariant($"absence:{node}:{moment.Event}"),
            Text = $"no peer had given {Name} to {node} by {CausePhrases.Time(moment.At)}",
            At = moment.At,
            Node = node,
        }, null);
        if (_record.DroppedCount > 0)
        {
            graph.AddMore(absence);
            return;
        }

        var cutOff = new CutOffGroup(inquiry, spread, node, moment);
        var isComing = AddStoppedCopies(absence, cutOff, moment);
        foreach (var paused in cutOff.Nodes.Where(member => member != node).Order())
        {
            if (graph.MachineFaultHistory.Find(paused, MachineFaultKind.Paused, moment.At) is not null)
            {
                AddStall(absence, paused, spread.Message.At, moment.At);
            }
        }

        if (!isComing)
        {
            AddEndedLinks(absence, cutOff, node);
        }
    }

    // Returns whether a copy is on its way to the group, and nothing holds it up.
    private bool AddStoppedCopies(CauseNode absence, CutOffGroup cutOff, (Instant At, long Event) moment)
    {
        var stopped =
            from way in _record.Messages.Values
            where way.Sent.Message.Body is BroadcastCopy && way.Sent.Stamp.Id < moment.Event
            where cutOff.Nodes.Contains(way.Sent.Flight.To) && !(way.Arrived?.Stamp.Id < moment.Event)
            orderby way.Sent.Stamp.Id
            select way;
        var isComing = false;
        foreach (var way in stopped.Take(MaxReasons))
        {
            var flight = way.Sent.Flight;
            var copy = $"the copy from {flight.From} to {flight.To}";
            if (way.Lost is null && flight.DueAt >= moment.At)
            {
                isComing = true;
                graph.AddLeaf(absence, CauseForm.ActualState, $"{copy} was still on its way");
            }
            else if (graph.FindObstacle(way, moment.Event, moment.At) is { } obstacle)
            {
                _summary.Add($"{copy} was {obstacle.Text}");
                graph.AddLeaf(absence, CauseForm.ActualState, $"{copy} was {obstacle.Text}");
                AddFault(absence, obstacle.Command);
            }
        }

        var queued = inquiry.Cluster.BusyUplinks.Where(sender => moment.Event == long.MaxValue
            && inquiry.Cluster.UplinkOf(sender).Any(transfer => IsCopyFor(cutOff, transfer.To, transfer.Message)));
        foreach (var sender in queued.Take(MaxReasons))
        {
            isComing = true;
            graph.AddLeaf(absence, CauseForm.ActualState, $"a copy waits in the uplink of {sender}");
        }

        // Such a copy was waiting in an uplink at that moment.
        isComing |= _record.Between(moment.Event, long.MaxValue).Any(entry => entry.Kind == TraceKind.Sent
            && IsCopyFor(cutOff, entry.Flight.To, entry.Message)
            && _record.Find(entry.Stamp.Cause)?.Stamp.At < moment.At);
        if (isComing)
        {
            _summary.Add($"by {CausePhrases.Time(moment.At)}, the message was still spreading toward {absence.Node}");
        }

        return isComing;
    }

    private bool IsCopyFor(CutOffGroup cutOff, NodeId receiver, in Message message) =>
        message.Body is BroadcastCopy copy && copy.Message == spread.Message && cutOff.Nodes.Contains(receiver);

    private void AddEndedLinks(CauseNode absence, CutOffGroup cutOff, NodeId node)
    {
        // The links were good enough for the last message that came without a request.
        var good = census.Messages.Take(spread.Message.Number - 1).LastOrDefault(earlier =>
            earlier.ReceiptOf(node) is { Hop: > 0 }
            && !PathTo(earlier, node).Exists(one => earlier.WaitOf(one) is { HasAsked: true }));
        var since = good?.ReceiptOf(node)?.At ?? Instant.Zero;
        var ends = cutOff.EndedLinks(since)
            .OrderByDescending(end => end.Stamp.Timer == TimerKind.ConnectionClosed).Take(MaxReasons).ToList();
        var others = cutOff.Nodes.Count - 1;
        if (ends.Count > 0)
        {
            _summary.Add(others switch
            {
                0 => $"{node} was cut off",
                1 => $"{node} was cut off, on a branch with one other node",
                _ => Invariant($"{node} was cut off, on a branch with {others} other nodes"),
            });
        }
        else if (absence.Causes.Count == 0)
        {
            graph.AddLeaf(absence, CauseForm.ActualState,
                $"when its peers got the message, none had a link for whole messages to {node}");
        }

        foreach (var end in ends)
        {
            AddEnd(graph.Add(absence, NodeOf(end), null), end);
        }

        // A fault can also end a link by way of the repairs that it starts. Only a run without it can tell.
        _faults.AddRange(_record.Commands.Where(entry => entry.Stamp.At >= since && entry.Stamp.At <= absence.At
            && entry.Command is KillNode or RestartNode or AddNode or CreatePartition or CutLink).TakeLast(MaxReasons));
    }

    private void AddEnd(CauseNode effect, TraceEntry end)
    {
        if (end.Stamp.Timer == TimerKind.PeerChanged && _record.Find(end.Stamp.Cause) is { } change)
        {
            var cause = graph.Add(effect, NodeOf(change), null);
            if (FindRemovalByPeer(change) is { } first)
            {
                graph.Add(cause, NodeOf(first), null);
            }
        }
        else if (end.Stamp.Timer == TimerKind.ConnectionClosed
            && ClosedConnections.FindCause(_record, graph.MachineFaultHistory, end) is { Command: { } command } fault)
        {
            _summary.Add($"the link between {end.Stamp.Node} and {end.What.Subject} had ended after "
                + $"\"{CommandText.Of(command)}\" at {CausePhrases.Time(fault.Stamp.At)}");
            AddFault(effect, fault);
        }
    }

    // A node that removes a peer after a message does so because the peer has removed it before.
    private TraceEntry? FindRemovalByPeer(TraceEntry removal)
    {
        var last = _record.LastBefore(removal.Stamp.Id, entry => entry.Kind == TraceKind.Reported
            && entry.What.Kind == NodeEventKind.LinkChanged && !ProtocolRule.IsOfPayload(entry.What.Rule)
            && entry.Stamp.Node == removal.What.Subject && entry.What.Subject == removal.Stamp.Node);
        var isAnswer = removal.Stamp.CauseKind == CauseKind.Message && !removal.What.From.IsValid;
        return isAnswer && last is { What.Number: 0 } ? last : null;
    }

    private void AddFault(CauseNode effect, TraceEntry? command)
    {
        if (command is not null)
        {
            graph.AddCommand(effect, command);
            _faults.Add(command);
        }
    }
}
