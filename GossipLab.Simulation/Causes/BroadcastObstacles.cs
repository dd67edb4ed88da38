using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Finds what kept a message from a node and its group: copies that were stopped or still waited, and links that ended.
/// </summary>
/// <param name="inquiry">The repeated run.</param>
/// <param name="graph">The graph to fill.</param>
/// <param name="census">The census of the run.</param>
/// <param name="spread">The message.</param>
/// <param name="findings">Takes the causes.</param>
internal sealed class BroadcastObstacles(
    Inquiry inquiry, CauseGraphBuilder graph, BroadcastCensus census, BroadcastSpread spread,
    BroadcastFindings findings)
{
    private const int MaxReasons = BroadcastFindings.MaxReasons;
    private const int MaxSearchedLinks = 200;

    private readonly RunRecord _record = inquiry.Record;
    private bool _isOverlapSaid;

    private BroadcastSummary Summary => findings.Summary;

    /// <summary>Adds to an effect that a node lacked the message at a moment, and why.</summary>
    public void AddAbsence(CauseNode effect, NodeId node, (Instant At, long Event) moment)
    {
        var absence = graph.Add(effect, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = Invariant($"absence:{node}:{moment.Event}"),
            Text = Invariant($"no peer had given message {spread.Message.Number} to {node} by ")
                + CausePhrases.Time(moment.At),
            At = moment.At,
            Node = node,
        }, null);
        if (_record.DroppedCount > 0)
        {
            graph.AddMore(absence);
            return;
        }

        var cutOff = new CutOffGroup(inquiry, spread, node, moment);
        if (moment.Event == long.MaxValue && FindFreeCopy(cutOff, node) is { } free)
        {
            AddFreeCopy(absence, free.Sent.Flight);
            return;
        }

        var isComing = AddStoppedCopies(absence, cutOff, moment);
        isComing |= AddQueuedCopies(absence, cutOff, moment);
        var paused = cutOff.Nodes.Order()
            .Where(member => graph.MachineFaultHistory.Find(member, MachineFaultKind.Paused, moment.At) is not null)
            .ToList();
        foreach (var member in paused.Where(member => member != node && !IsBeyond(member, absence)))
        {
            findings.AddStall(absence, member, spread.Message.At, moment.At);
        }

        var isSeparated = AddStandingPartitions(absence, cutOff);
        if (isComing)
        {
            if (paused.Count == 0 && !isSeparated)
            {
                Summary.AddRemark($"by {CausePhrases.Time(moment.At)}, the message was still spreading toward {node}");
            }

            return;
        }

        if (!IsHeldAt(moment.At))
        {
            Summary.AddState("no running node had it");
        }

        // No link is missing for a copy that waits at the node, or for a process that began after the message.
        var isTooYoung = moment.Event == long.MaxValue && census.StartedAfter(spread, node);
        if (!isTooYoung && !(paused.Contains(node) && HasWaitingCopy(node, moment.Event)))
        {
            AddEndedLinks(absence, cutOff, node);
        }
    }

    private static CauseNode NodeOf(TraceEntry entry) => ItemChains.NodeOf(entry, EventSentence.Of(entry));

    private bool IsFree(NodeId node) => inquiry.Cluster.Condition(node) is { IsUp: true, IsPaused: false }
        && graph.MachineFaultHistory.Find(node, MachineFaultKind.Slow, inquiry.At) is null;

    // A copy that is on its way now, and that no fault keeps from the node.
    private MessageHistory? FindFreeCopy(CutOffGroup cutOff, NodeId node)
    {
        var network = inquiry.Cluster.Network;
        var free = cutOff.Reaching((sender, receiver) => IsFree(sender) && network.Obstacle(sender, receiver) is null);
        return !IsFree(node) || network.HasUplinks ? null : _record.Messages.Values
            .Where(way => IsCopy(way.Sent.Message) && way is { Lost: null, Arrived: null, IsDelayedByLoss: false }
                && way.Sent.Flight.DueAt >= inquiry.At && free.Contains(way.Sent.Flight.To))
            .MinBy(way => (way.Sent.Flight.To != node, way.Sent.Flight.DueAt));
    }

    // Faults on other ways are no reason for a message that is about to come.
    private void AddFreeCopy(CauseNode absence, Flight copy)
    {
        var age = CausePhrases.Span(inquiry.At - spread.Message.At);
        var onward = copy.To == absence.Node ? "" : $", from where links lead to {absence.Node}";
        Summary.AddState($"it was published {age} ago, and a copy is on its way from {copy.From} to {copy.To}{onward}");
        graph.AddLeaf(absence, CauseForm.ActualState, $"the copy from {copy.From} to {copy.To} was still on its way");
    }

    private List<Outage> PartitionsAt(Instant at) => Outages.Of(_record.Commands, graph.MachineFaultHistory)
        .FindAll(outage => outage.Machine is null && outage.Covers(at));

    // The pause of such a node is no cause: it could not pass the message on anyway.
    private bool IsBeyond(NodeId member, CauseNode absence) =>
        PartitionsAt(absence.At).Exists(partition => partition.Separates(member, absence.Node));

    private IEnumerable<NodeId> HoldersAt(Instant at) => Enumerable.Range(0, census.NodeCount)
        .Select(index => new NodeId(index)).Where(node => spread.ReceiptOf(node)?.At <= at);

    private bool IsHeldAt(Instant at) => HoldersAt(at).Any(holder => IsStillHeld(holder, at));

    private bool HasWaitingCopy(NodeId node, long before) => _record.Messages.Values.Any(way =>
        IsCopy(way.Sent.Message) && way.Sent.Flight.To == node && way.Sent.Stamp.Id < before && way.Lost is null);

    // A node that has restarted can have got the message a second time.
    private bool IsStillHeld(NodeId holder, Instant at)
    {
        var stops = findings.StallsOf(holder, spread.ReceiptOf(holder).GetValueOrDefault().At, at)
            .Where(period => period.Kind == MachineFaultKind.Down).ToList();
        return stops.Count == 0 || (!stops[^1].Covers(at) && census.Has(spread, holder));
    }

    // A partition is a cause also before it has stopped a copy. Returns whether one divides the ways to the node.
    private bool AddStandingPartitions(CauseNode absence, CutOffGroup cutOff)
    {
        var node = absence.Node;
        var holders = HoldersAt(absence.At).ToList();
        var isSeparated = false;
        foreach (var partition in PartitionsAt(absence.At))
        {
            var isComplete = holders.TrueForAll(holder => partition.Separates(holder, node));
            if (isComplete || cutOff.Nodes.Any(member => partition.Separates(member, node)))
            {
                Summary.AddSeparation(partition.Command, isComplete);
                findings.AddFault(absence, partition.Command);
                isSeparated = true;
            }
        }

        return isSeparated;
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
        foreach (var (place, way) in stopped.Index())
        {
            var flight = way.Sent.Flight;
            var isOnItsWay = way.Lost is null && flight.DueAt >= moment.At;
            var obstacle = isOnItsWay ? null : graph.FindObstacle(way, moment.Event, moment.At);
            var isAtPausedNode = obstacle is { Command.Command: PauseNode } && way.Lost is null;
            if (isAtPausedNode && IsBeyond(flight.To, absence))
            {
                continue;
            }

            isComing |= isOnItsWay;
            if (place < MaxReasons)
            {
                graph.AddLeaf(absence, CauseForm.ActualState,
                    $"the copy from {flight.From} to {flight.To} was {obstacle?.Text ?? "still on its way"}");
            }

            if (isAtPausedNode)
            {
                findings.AddStall(absence, flight.To, spread.Message.At, moment.At);
            }
            else if (isOnItsWay && way.IsDelayedByLoss)
            {
                Summary.AddDelayed(way);
                findings.AddLoss(absence, way);
            }
            else if (obstacle is not null && way.Lost?.Reason == LossReason.Network)
            {
                Summary.AddStopped(way, obstacle);
                findings.AddLoss(absence, way);
            }
            else if (obstacle is not null)
            {
                Summary.AddStopped(way, obstacle);
                findings.AddFault(absence, obstacle.Command);
            }
        }

        return isComing;
    }

    // Returns whether a copy for the group waits in an uplink at that moment.
    private bool AddQueuedCopies(CauseNode absence, CutOffGroup cutOff, (Instant At, long Event) moment)
    {
        var waiting =
            from sender in inquiry.Cluster.BusyUplinks
            from transfer in inquiry.Cluster.UplinkOf(sender)
            where IsCopy(transfer.Message) && cutOff.Nodes.Contains(transfer.To) && transfer.QueuedAt <= moment.At
            select (Sender: sender, Since: transfer.QueuedAt);
        var sentLater =
            from entry in _record.Between(moment.Event, long.MaxValue)
            where entry.Kind == TraceKind.Sent && IsCopy(entry.Message) && cutOff.Nodes.Contains(entry.Flight.To)
            let since = _record.Find(entry.Stamp.Cause)?.Stamp.At ?? moment.At
            where since < moment.At
            select (Sender: entry.Flight.From, Since: since);
        var queues = waiting.Concat(sentLater).OrderBy(copy => copy.Since).DistinctBy(copy => copy.Sender).ToList();
        foreach (var (place, (sender, since)) in queues.Take(MaxReasons).Index())
        {
            var text = $"a copy had waited {CausePhrases.Span(moment.At - since)} in the uplink of {sender}";
            findings.AddUplink(graph.AddLeaf(absence, CauseForm.ActualState, text), sender, since);
            if (place == 0 && moment.Event == long.MaxValue)
            {
                var count = inquiry.Cluster.UplinkOf(sender).Count(transfer => IsCopy(transfer.Message));
                Summary.AddCause(count == 1 ? text : Invariant($"{text}, which {count} copies shared"));
            }
        }

        return queues.Count > 0;
    }

    /// <summary>Returns whether a network message carries the message.</summary>
    public bool IsCopy(in Message message) => message.Body is BroadcastCopy copy && copy.Message == spread.Message;

    private void AddEndedLinks(CauseNode absence, CutOffGroup cutOff, NodeId node)
    {
        // The links were good enough for the last message that came without a request.
        var good = census.Messages.Take(spread.Message.Number - 1).LastOrDefault(earlier =>
            earlier.ReceiptOf(node) is { Hop: > 0 } && !BroadcastExplainer.NeededRequest(earlier, node));
        var since = good?.ReceiptOf(node)?.At ?? Instant.Zero;
        var ends = cutOff.EndedLinks(since)
            .OrderByDescending(end => end.Stamp.Timer == TimerKind.ConnectionClosed).ToList();
        if (ends.Count > 0 && IsHeldAt(absence.At))
        {
            Summary.AddCutOff(node);
        }

        foreach (var end in ends.Take(MaxReasons))
        {
            AddEnd(graph.Add(absence, NodeOf(end), null), end);
        }

        foreach (var end in ends)
        {
            if (FindFault(end) is { } fault && !IsAfterMiss(fault, cutOff, node))
            {
                Summary.AddClosed(end, fault);
            }
        }

        AddEndedPartition(absence, cutOff, node);

        // A fault can also end a link by way of the repairs that it starts. Only a run without it can tell.
        var faults = _record.Commands.Where(entry => entry.Stamp.At >= since && entry.Stamp.At <= absence.At
            && entry.Command is KillNode or RestartNode or AddNode or CreatePartition or CutLink).ToList();
        foreach (var fault in faults.TakeLast(MaxReasons))
        {
            findings.TryWithout(fault);
        }

        AddOverlap(absence, cutOff.EndedLinks(good?.Message.At ?? Instant.Zero), isOnlyCause: faults.Count == 0);
    }

    // A message that has stopped spreading, and for which nobody of the group waited, was missed before this fault.
    private bool IsAfterMiss(TraceEntry fault, CutOffGroup cutOff, NodeId node) => spread.ReceiptOf(node) is null
        && !cutOff.Nodes.Any(member => spread.WaitOf(member) is not null)
        && _record.Messages.Values.Where(way => IsCopy(way.Sent.Message))
            .All(way => way.Sent.Flight.DueAt < fault.Stamp.At)
        && spread.Message.At < fault.Stamp.At && !inquiry.Cluster.Network.HasUplinks;

    // The sides of a partition can stay apart after it, because each has filled its views or its mesh.
    private void AddEndedPartition(CauseNode absence, CutOffGroup cutOff, NodeId node)
    {
        var last = Outages.Of(_record.Commands, graph.MachineFaultHistory).FindLast(outage => outage.Machine is null
            && outage.From <= absence.At && outage.Separates(spread.Message.Author, node));
        if (last is not null && last.Until <= absence.At && !cutOff.HasLinkAcross(last))
        {
            Summary.AddCause($"the partition had ended at {CausePhrases.Time(last.Until)}, but no "
                + $"{inquiry.Scenario.Payload?.Links[0].Name} joined its sides at {CausePhrases.Time(absence.At)}");
            findings.AddFault(absence, last.Command);
        }
    }

    // A tree can be whole after an overlap, and break only with a later fault.
    private void AddOverlap(CauseNode absence, IEnumerable<TraceEntry> ends, bool isOnlyCause)
    {
        var overlaps = ends.Take(MaxSearchedLinks).Select(end => MessageOverlap.Find(_record, census, end));
        if (overlaps.OfType<MessageOverlap>().FirstOrDefault() is not { } overlap)
        {
            return;
        }

        graph.AddLeaf(absence, CauseForm.ActualState, overlap.Text);
        findings.TryRemedies(BroadcastProblem.Overlap);
        if (isOnlyCause && !_isOverlapSaid)
        {
            _isOverlapSaid = true;
            Summary.AddCause(overlap.Text);
        }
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
        else
        {
            findings.AddFault(effect, FindFault(end));
        }
    }

    private TraceEntry? FindFault(TraceEntry end) => end.Stamp.Timer == TimerKind.ConnectionClosed
        ? ClosedConnections.FindCause(_record, graph.MachineFaultHistory, end) : null;

    // A node that removes a peer after a message does so because the peer has removed it before.
    private TraceEntry? FindRemovalByPeer(TraceEntry removal)
    {
        var last = _record.LastBefore(removal.Stamp.Id, entry => entry.Kind == TraceKind.Reported
            && entry.What.Kind == NodeEventKind.LinkChanged && !ProtocolRule.IsOfPayload(entry.What.Rule)
            && entry.Stamp.Node == removal.What.Subject && entry.What.Subject == removal.Stamp.Node);
        var isAnswer = removal.Stamp.CauseKind == CauseKind.Message && !removal.What.From.IsValid;
        return isAnswer && last is { What.Number: 0 } ? last : null;
    }
}
