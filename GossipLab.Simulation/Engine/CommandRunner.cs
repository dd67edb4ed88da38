using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Engine;

/// <summary>Checks, schedules and carries out the commands of a run.</summary>
internal sealed class CommandRunner
{
    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    private readonly SimulatedCluster _cluster;
    private readonly NodeArray _nodes;
    private readonly MessageRouter _router;

    public CommandRunner(SimulatedCluster cluster)
    {
        _cluster = cluster;
        _nodes = cluster.Nodes;
        _router = cluster.Router;
        Plan = new CommandPlan([.. cluster.Options.Commands], []);
    }

    /// <summary>Everything that was and will be carried out.</summary>
    public CommandPlan Plan
    {
        get;
        set
        {
            field = value;
            NoteNext();
        }
    }

    /// <summary>All commands from time zero on, in order of time.</summary>
    public IReadOnlyList<TimedCommand> All => Plan.Commands;

    /// <summary>Number of commands that were carried out.</summary>
    public int DoneCount => Plan.DoneCount;

    /// <summary>Time of the next command or follow-up; <see cref="Instant.Max"/> if there is none.</summary>
    public Instant NextAt { get; private set; }

    private Instant NextCommandAt => DoneCount < All.Count ? All[DoneCount].At : Instant.Max;

    private Instant NextFollowUpAt => Plan.FollowUps.Count > 0 ? Plan.FollowUps[0].At : Instant.Max;

    private SimulatedNetwork Network => _cluster.Network;

    private Instant Now => _cluster.Now;

    /// <inheritdoc cref="SimulatedCluster.ErrorOf"/>
    public string? ErrorOf(ClusterCommand command) =>
        CommandValidator.Validate(command, _nodes.Count)
        ?? KeyCommandValidator.ValidateAt("", command, _cluster.Options.Node, Plan.LoadWrites, _nodes.Count)?.Problem
        ?? command switch
        {
            KeyCommand write => ErrorIfNotAwake(write.Node),
            SetValue set => ErrorIfNotAwake(set.Node) ?? _cluster.Broadcasts?.ErrorIfFull(),
            JoinNode join => ErrorIfNotAwake(join.Node),
            SendRequest request => ErrorIfNotAwake(request.Node),
            KillNode kill => ErrorIfDown(kill.Node),
            RestartNode restart => _nodes[restart.Node.Index].IsUp ? $"{restart.Node} is running already" : null,
            PauseNode pause => ErrorIfDown(pause.Node)
                ?? (_nodes[pause.Node.Index].IsPaused ? $"{pause.Node} is paused already" : null),
            ResumeNode resume => ErrorIfDown(resume.Node)
                ?? (_nodes[resume.Node.Index].IsPaused ? null : $"{resume.Node} is not paused"),
            LeaveNode leave => ErrorIfNotAwake(leave.Node)
                ?? (_nodes[leave.Node.Index].HasLeft ? $"{leave.Node} is leaving already" : null),
            AddNode _ => _nodes.Count < ScenarioValidator.MaxNodes(_cluster.Options.Node)
                ? null
                : $"a cluster with {ScenarioValidator.LimitOf(_cluster.Options.Node)} has at most {_nodes.Count} nodes",
            CreatePartition partition => Network.Partitions.Count >= CommandValidator.MaxPartitions
                && !HasPartition(partition.Name)
                ? $"at most {CommandValidator.MaxPartitions} partitions can exist at the same time" : null,
            RemovePartition partition => HasPartition(partition.Name)
                ? null : $"there is no partition {partition.Name}",
            DropMessage message => ErrorIfNotInFlight(message.Message),
            HoldMessage message => ErrorIfNotInFlight(message.Message),
            DeliverMessage message => ErrorIfNotInFlight(message.Message),
            DuplicateMessage message => ErrorIfNotInFlight(message.Message),
            _ => null,
        };

    /// <inheritdoc cref="SimulatedCluster.Post"/>
    public TimedCommand Post(ClusterCommand command)
    {
        var timed = new TimedCommand(Now + Microsecond, command);
        var place = DoneCount;
        while (place < All.Count && All[place].At <= timed.At)
        {
            place++;
        }

        Plan.Commands.Insert(place, timed);
        NoteNext();
        _cluster.StopAfterNow();
        return timed;
    }

    /// <summary>Replaces the commands of the run. Those already carried out must be the same.</summary>
    /// <param name="commands">All commands from time zero on.</param>
    public void Replace(IReadOnlyList<TimedCommand> commands) => Plan = Plan with { Commands = [.. commands] };

    /// <summary>
    /// Carries out what is planned for <see cref="NextAt"/>. At the same time, commands come before follow-ups.
    /// </summary>
    public void CarryOutNext()
    {
        _cluster.Shortcuts.Settle(NextAt - Microsecond);
        if (NextCommandAt <= NextFollowUpAt)
        {
            var command = All[Plan.DoneCount++];
            NoteNext();
            CarryOut(command);
            return;
        }

        var followUp = Plan.FollowUps[0];
        Plan.FollowUps.RemoveAt(0);
        NoteNext();
        CarryOut(followUp);
    }

    /// <summary>Ends a process whose leave the other nodes know of, so that it need not wait for the timeout.</summary>
    public void EndAfterLeaving(SimulatedNode node)
    {
        AddFollowUp(new FollowUp(Now + Microsecond, node.Id, node.Life, EndsProcess: true));
        _cluster.StopAfterNow();
    }

    /// <summary>Returns whether a command protects the messages between two nodes that were sent at a time.</summary>
    public bool IsProtected(NodeId from, NodeId to, Instant sentAt)
    {
        var commands = Plan.Commands;
        for (var place = DoneCount - 1; place >= 0 && commands[place].At >= sentAt; place--)
        {
            if (commands[place].At == sentAt
                && commands[place].Command is ProtectMessage protect && protect.From == from && protect.To == to)
            {
                return true;
            }
        }

        return false;
    }

    private string? ErrorIfDown(NodeId id) => _nodes[id.Index].IsUp ? null : $"{id} is not running";

    private string? ErrorIfNotAwake(NodeId id) =>
        ErrorIfDown(id) ?? (_nodes[id.Index].IsPaused ? $"{id} is paused" : null);

    private string? ErrorIfNotInFlight(long flight) =>
        _router.FindInFlight(flight) is null ? $"message {flight} is not in flight any more" : null;

    private bool HasPartition(string name) => Network.Partitions.Any(partition => partition.Name == name);

    private void NoteNext() => NextAt = NextCommandAt < NextFollowUpAt ? NextCommandAt : NextFollowUpAt;

    private void CarryOut(TimedCommand timed)
    {
        _cluster.Now = timed.At > Now ? timed.At : Now;
        _cluster.Recorder.RecordCommand(Now, CommandValidator.NodeOf(timed.Command), timed.Command);

        // A command that does not fit the current state has no effect. This is intended: branches change what later
        // commands find.
        if (ErrorOf(timed.Command) is null)
        {
            Apply(timed.Command);
        }
    }

    private void CarryOut(in FollowUp followUp)
    {
        _cluster.Now = followUp.At;
        if (followUp.Load is { } load)
        {
            ContinueLoad(load, followUp.Token);
            return;
        }

        var node = _nodes[followUp.Node.Index];
        if ((followUp.EndsProcess ? node.Life : node.Interruptions) == followUp.Token && node.IsUp)
        {
            ClusterCommand effect = followUp.EndsProcess ? new KillNode(node.Id) : new ResumeNode(node.Id);
            node.HasShutDown = followUp.EndsProcess;
            _cluster.Recorder.RecordCommand(Now, node.Id, effect);
            Apply(effect);
        }
    }

    private void Apply(ClusterCommand command)
    {
        switch (command)
        {
            case SendRequest request: Call(request); break;
            case SetValue set when _cluster.Protocol?.RequestOf(set) is { } request: Call(request); break;
            case SetValue set when _cluster.Payload is { } payload: payload.Set(set); break;
            case KeyCommand write: _cluster.Payload?.Write(write); break;
            case SetClock clock: _nodes[clock.Node.Index].ClockOffset = clock.Offset; break;
            case ApplyLoad load: StartLoad(load); break;
            case SetValue set: Set(_nodes[set.Node.Index], set.Value); break;
            case KillNode kill: Kill(_nodes[kill.Node.Index]); break;
            case RestartNode restart: Restart(_nodes[restart.Node.Index], restart); break;
            case PauseNode pause: Pause(_nodes[pause.Node.Index], pause.Duration); break;
            case ResumeNode resume: Resume(_nodes[resume.Node.Index]); break;
            case SlowNode slow: Slow(_nodes[slow.Node.Index], slow.Delay); break;
            case LeaveNode leave: Leave(_nodes[leave.Node.Index]); break;
            case AddNode add: Add(add); break;
            case JoinNode join: _cluster.Join(join.Node.Index, join.Contact); break;
            case SetUplink uplink: Network.SetUplink(uplink.Node, uplink.Kbit); break;
            case CreatePartition partition: Network.BuildPartition(partition.Name, partition.Side); break;
            case RemovePartition partition: Network.RemovePartition(partition.Name); break;
            case HealNetwork: Network.Heal(); break;
            case CutLink cut: BothWays(cut.From, cut.To, cut.BothWays, Network.Cut); break;
            case SetLink link: ChangeLink(link); break;
            case SetNodeLoss loss: Network.SetNodeLoss(loss.Node, loss.Loss); break;
            case SetNetwork change: Network.Set(change.Loss, change.Latency); break;
            case HoldMessage hold: _router.Holds.Wanted.Add(hold.Message); break;
            case DropMessage drop: WithMessage(drop.Message, _router.Drop); break;
            case DeliverMessage deliver: WithMessage(deliver.Message, _router.DeliverNow); break;
            case DuplicateMessage duplicate: WithMessage(duplicate.Message, _router.Duplicate); break;
        }

        if (command is CreatePartition or RemovePartition or HealNetwork or CutLink or SetLink or SetNodeLoss
            or SetNetwork)
        {
            _router.Connections.AfterNetworkChange();
        }
    }

    private void Set(SimulatedNode node, long value)
    {
        var effects = new SimulationEffects(_cluster, node.Id.Index);
        node.Process.Set(_cluster.TurnOf(node.Id.Index, ref effects), value);
    }

    private void StartLoad(ApplyLoad load)
    {
        Plan.LoadWrites += load.Writes;
        AddFollowUp(new FollowUp(Now, NodeId.None, 0, EndsProcess: false) { Load = load });
    }

    private void ContinueLoad(ApplyLoad load, int index)
    {
        if (index + 1 < load.Writes)
        {
            var next = Now + (load.DelayOf(index + 1) - load.DelayOf(index));
            AddFollowUp(new FollowUp(next, NodeId.None, index + 1, EndsProcess: false) { Load = load });
        }

        if (_cluster.Payload?.WriteOf(load, index) is { } write && ErrorOf(write) is null)
        {
            _cluster.Recorder.RecordCommand(Now, CommandValidator.NodeOf(write), write);
            Apply(write);
        }
    }

    private void Call(SendRequest request)
    {
        var (node, body) = request;
        VersionedValue? value = request.Follows is { } number ? new(number, _cluster.Census.Newest.Next, node) : null;
        var effects = new SimulationEffects(_cluster, node.Index);
        _nodes.ProcessOf(node.Index).Call(_cluster.TurnOf(node.Index, ref effects), new(body, DoneCount, value));
    }

    private void Kill(SimulatedNode node)
    {
        if (_cluster.Protocol is { ClosesConnections: true })
        {
            var effects = new SimulationEffects(_cluster, node.Id.Index);
            node.Process.End(_cluster.TurnOf(node.Id.Index, ref effects));
        }

        node.Disk = node.Process.Disk;
        _cluster.Shortcuts.BeforeKill(node);
        node.IsUp = false;
        node.IsPaused = false;
        node.Interruptions++;
        node.Life++;
        node.Waiting = 0;
        node.BusyUntil = Instant.Zero;
        _router.DropBacklog(node);
        _router.Uplinks.Drop(node.Id.Index);
        _router.Connections.AfterKill(node.Id);
        _cluster.Census.Drop(node.Id);
        _cluster.Censuses.Stop(node.Id.Index);
    }

    private void Restart(SimulatedNode node, RestartNode command)
    {
        _router.Connections.BeforeRestart(node.Id);
        node.Life++;
        if (command.NewAddress)
        {
            node.Move(Now);
            _router.HasMovedNodes = true;
        }

        node.IsUp = true;
        node.HasLeft = false;
        node.HasShutDown = false;
        _cluster.Start(node, command.KeepDisk ? node.Disk : null, ContactsOf(node.Id));
    }

    // A restarted process finds the others through the addresses of its contacts, as with CLUSTER_ADDR in the article.
    private NodeId[] ContactsOf(NodeId self)
    {
        NodeId[] own = [.. _cluster.Options.Contacts.Where(one => one.Node == self).Select(one => one.Contact)];
        return own.Length > 0 ? own : [FindRunning(self)];
    }

    private NodeId FindRunning(NodeId self)
    {
        foreach (var neighbor in _cluster.Overlay is { } overlay ? overlay.NeighborsOf(self.Index) : default)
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

    private void Pause(SimulatedNode node, TimeSpan? duration)
    {
        _cluster.Shortcuts.BeforeStall(node);
        node.IsPaused = true;
        node.Interruptions++;
        if (duration is { } span)
        {
            AddFollowUp(new FollowUp(Now + span, node.Id, node.Interruptions, EndsProcess: false));
        }
    }

    private void Resume(SimulatedNode node)
    {
        node.IsPaused = false;
        _router.ReleaseBacklog(node);
    }

    private void Slow(SimulatedNode node, TimeSpan delay)
    {
        _cluster.Shortcuts.BeforeStall(node);
        _router.ChangeSlowness(node, delay);
    }

    private void Leave(SimulatedNode node)
    {
        var effects = new SimulationEffects(_cluster, node.Id.Index);
        node.Process.Leave(_cluster.TurnOf(node.Id.Index, ref effects));
        node.HasLeft = true;
        var timeout = _cluster.Options.Node.Membership.LeaveTimeout;
        AddFollowUp(new FollowUp(Now + timeout, node.Id, node.Life, EndsProcess: true));
    }

    private void Add(AddNode command)
    {
        _cluster.Roster.Add(command.Contact);
        _nodes.Resize(_nodes.Count + 1);
        _cluster.Shortcuts.AfterNodeAdded();
        _cluster.Start(_nodes[_nodes.Count - 1], disk: null, command.Contacts);
    }

    private void ChangeLink(SetLink link) => BothWays(
        link.From, link.To, link.BothWays, (from, to) => Network.SetLink(from, to, link.Loss, link.ExtraLatency));

    private void WithMessage(long flight, Action<ScheduledEvent> change)
    {
        if (_router.FindInFlight(flight) is { } arrival)
        {
            change(arrival);
        }
    }

    private void AddFollowUp(in FollowUp followUp)
    {
        var place = Plan.FollowUps.Count;
        while (place > 0 && Plan.FollowUps[place - 1].At > followUp.At)
        {
            place--;
        }

        Plan.FollowUps.Insert(place, followUp);
        NoteNext();
    }

    private static void BothWays(NodeId from, NodeId to, bool bothWays, Action<NodeId, NodeId> change)
    {
        change(from, to);
        if (bothWays)
        {
            change(to, from);
        }
    }
}

/// <summary>The commands of a run and their later effects.</summary>
/// <param name="Commands">All commands from time zero on, in order of time.</param>
/// <param name="FollowUps">The effects that are still to come, in order of time.</param>
internal sealed record CommandPlan(List<TimedCommand> Commands, List<FollowUp> FollowUps)
{
    /// <summary>Number of commands that were carried out.</summary>
    public int DoneCount { get; set; }

    /// <summary>Number of writes of the loads that were started.</summary>
    public long LoadWrites { get; set; }

    public CommandPlan Copy() => this with { Commands = [.. Commands], FollowUps = [.. FollowUps] };
}

/// <summary>
/// A later effect of a command. It is not a command of the scenario, because it happens again when the run is repeated.
/// </summary>
/// <param name="At">The time of the effect.</param>
/// <param name="Node">The node.</param>
/// <param name="Token">The life or the pause that it belongs to. It has no effect on later ones.</param>
/// <param name="EndsProcess">Whether it ends a process that leaves; otherwise it ends a pause.</param>
internal readonly record struct FollowUp(Instant At, NodeId Node, int Token, bool EndsProcess)
{
    /// <summary>The load whose write with the number <see cref="Token"/> is due; null for other effects.</summary>
    public ApplyLoad? Load { get; init; }
}
