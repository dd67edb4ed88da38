using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>The effects of commands.</content>
public sealed partial class SimulatedCluster
{
    private List<FollowUp> _followUps = [];

    private void CarryOut(TimedCommand timed)
    {
        Now = timed.At > Now ? timed.At : Now;
        (_causeKind, _cause, _timer) = (CauseKind.Command, _lastEvent + 1, default);
        var stamp = Stamp(CommandValidator.NodeOf(timed.Command));
        foreach (var observer in _observers)
        {
            observer.OnCommand(stamp, timed.Command);
        }

        // A command that does not fit the current state has no effect. This is intended: branches change what later
        // commands find.
        if (ErrorOf(timed.Command) is null)
        {
            Apply(timed.Command);
        }
    }

    private void Apply(ClusterCommand command)
    {
        switch (command)
        {
            case SetValue set: Set(_nodes[set.Node.Index], set.Value); break;
            case KillNode kill: Kill(_nodes[kill.Node.Index]); break;
            case RestartNode restart: Restart(_nodes[restart.Node.Index], restart); break;
            case PauseNode pause: Pause(_nodes[pause.Node.Index], pause.Duration); break;
            case ResumeNode resume: Resume(_nodes[resume.Node.Index]); break;
            case SlowNode slow: ChangeSlowness(_nodes[slow.Node.Index], slow.Delay); break;
            case LeaveNode leave: Leave(_nodes[leave.Node.Index]); break;
            case AddNode add: Add(add); break;
            default: ApplyToNetwork(command); break;
        }
    }

    private void ApplyToNetwork(ClusterCommand command)
    {
        switch (command)
        {
            case CreatePartition partition: Network.BuildPartition(partition.Name, partition.Side); break;
            case RemovePartition partition: Network.RemovePartition(partition.Name); break;
            case HealNetwork: Network.Heal(); break;
            case CutLink cut: BothWays(cut.From, cut.To, cut.BothWays, Network.Cut); break;
            case SetLink link:
                BothWays(link.From, link.To, link.BothWays, (from, to) =>
                    Network.SetLink(from, to, link.Loss, link.ExtraLatency));
                break;
            case SetNodeLoss loss: Network.SetNodeLoss(loss.Node, loss.Loss); break;
            case SetNetwork change: Network.Set(change.Loss, change.Latency); break;
            default: ApplyToMessage(command); break;
        }
    }

    private void ApplyToMessage(ClusterCommand command)
    {
        switch (command)
        {
            case DropMessage drop: Drop(FindInFlight(drop.Message)); break;
            case HoldMessage hold: _toHold.Add(hold.Message); break;
            case DeliverMessage deliver: DeliverNow(FindInFlight(deliver.Message)); break;
            case DuplicateMessage duplicate: Duplicate(FindInFlight(duplicate.Message)); break;
        }
    }

    private void Set(SimulatedNode node, long value)
    {
        var effects = new SimulationEffects(this, node.Id.Index);
        node.Process.Set(new Turn<SimulationEffects>(node.Id, Now, RandomOf(node.Id.Index), ref effects), value);
    }

    private void Kill(SimulatedNode node)
    {
        node.Disk = node.Process.Disk;
        TableOf(node.Process)?.Freeze();
        node.IsUp = false;
        node.IsPaused = false;
        node.Interruptions++;
        node.Life++;
        node.Waiting = 0;
        node.BusyUntil = Instant.Zero;
        DropSkippedTimeout(node.Id.Index);
        DropBacklog(node);
        Census.Drop(node.Id);
    }

    private void Restart(SimulatedNode node, RestartNode command)
    {
        NodeDisk? disk = command.KeepDisk ? node.Disk : null;
        node.Life++;
        if (command.NewAddress)
        {
            node.Move(Now);
            _hasMovedNodes = true;
        }

        BeginLife(node.Id, disk);
        (node.IsUp, node.HasLeft) = (true, false);
        Census.Change(node.Id, node.Process.Store);
        Start(node.Id, [], together: false);
        Join(node, ContactsOf(node.Id));
    }

    // A restarted process finds the others through the addresses of its contacts, as with CLUSTER_ADDR in the article.
    private NodeId[] ContactsOf(NodeId self)
    {
        NodeId[] own = [.. _scenario.Contacts.Where(one => one.Node == self).Select(one => one.Contact)];
        return own.Length > 0 ? own : [FindRunning(self)];
    }

    private NodeId FindRunning(NodeId self)
    {
        foreach (var neighbor in _roster.Overlay is { } overlay ? overlay.NeighborsOf(self.Index) : default)
        {
            if (_nodes[neighbor].IsUp)
            {
                return new NodeId(neighbor);
            }
        }

        for (var node = 0; node < _nodes.Count; node++)
        {
            if (node != self.Index && _nodes[node].IsUp)
            {
                return new NodeId(node);
            }
        }

        return NodeId.None;
    }

    private void Join(SimulatedNode node, IReadOnlyList<NodeId> contacts)
    {
        foreach (var contact in contacts.Where(contact => contact.IsValid))
        {
            var effects = new SimulationEffects(this, node.Id.Index);
            var turn = new Turn<SimulationEffects>(node.Id, Now, RandomOf(node.Id.Index), ref effects);
            node.Process.Join(turn, contact);
        }
    }

    private void Pause(SimulatedNode node, TimeSpan? duration)
    {
        QueueSkippedTimeout(node.Id.Index);
        node.IsPaused = true;
        node.Interruptions++;
        if (duration is { } span)
        {
            Plan(new FollowUp(Now + span, node.Id, node.Interruptions, EndsProcess: false));
        }
    }

    private void Resume(SimulatedNode node)
    {
        node.IsPaused = false;
        ReleaseBacklog(node);
    }

    private void Leave(SimulatedNode node)
    {
        var effects = new SimulationEffects(this, node.Id.Index);
        node.Process.Leave(new Turn<SimulationEffects>(node.Id, Now, RandomOf(node.Id.Index), ref effects));
        node.HasLeft = true;
        Plan(new FollowUp(Now + _scenario.Node.Membership.LeaveTimeout, node.Id, node.Life, EndsProcess: true));
    }

    // The other nodes know that this node leaves, so its process need not wait for the timeout.
    private void EndAfterLeaving(SimulatedNode node)
    {
        Plan(new FollowUp(Now + TimeSpan.FromMicroseconds(1), node.Id, node.Life, EndsProcess: true));
        _stopAfter = Math.Min(_stopAfter, Now.Microseconds);
    }

    private void Add(AddNode command)
    {
        var id = new NodeId(_nodes.Count);
        _roster.Add(command.Contact);
        var node = AddNode(id);
        Start(node.Id, [], together: false);
        Join(node, command.Contacts);
    }

    // Later effects of a command are not commands of the scenario: they happen again when the run is repeated.
    private void Plan(in FollowUp followUp)
    {
        var place = _followUps.Count;
        while (place > 0 && _followUps[place - 1].At > followUp.At)
        {
            place--;
        }

        _followUps.Insert(place, followUp);
        NotePlanned();
    }

    private void CarryOut(in FollowUp followUp)
    {
        Now = followUp.At;
        var node = _nodes[followUp.Node.Index];
        if ((followUp.EndsProcess ? node.Life : node.Interruptions) != followUp.Token || !node.IsUp)
        {
            return;
        }

        (_causeKind, _cause, _timer) = (CauseKind.Command, _lastEvent + 1, default);
        ClusterCommand effect = followUp.EndsProcess ? new KillNode(node.Id) : new ResumeNode(node.Id);
        var stamp = Stamp(node.Id);
        foreach (var observer in _observers)
        {
            observer.OnCommand(stamp, effect);
        }

        Apply(effect);
    }

    private void Drop(ScheduledEvent? found)
    {
        if (found is { } message)
        {
            var target = _nodes[message.Target];
            target.Waiting -= _messages[message.Place].WasProcessed && message.Life == target.Life ? 1 : 0;
            Lose(RemoveFromFlight(message), LossReason.Dropped);
        }
    }

    private void DeliverNow(ScheduledEvent? found)
    {
        if (found is { } message)
        {
            Wait(RemoveFromFlight(message), Now);
        }
    }

    private void Duplicate(ScheduledEvent? found)
    {
        if (found is { } message)
        {
            _recyclesUpdates = false;
            Launch(message.Source, new NodeId(message.Target), _messages[message.Place].Message,
                TimeSpan.FromMicroseconds(Math.Max(0, message.Due - Now.Microseconds) + 1), null);
        }
    }

    private static void BothWays(NodeId from, NodeId to, bool bothWays, Action<NodeId, NodeId> change)
    {
        change(from, to);
        if (bothWays)
        {
            change(to, from);
        }
    }

    // The token is that of the life or the pause that the follow-up belongs to. It has no effect on later ones.
    internal readonly record struct FollowUp(Instant At, NodeId Node, int Token, bool EndsProcess);
}
