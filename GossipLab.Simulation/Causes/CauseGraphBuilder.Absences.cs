using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <content>Finds messages that should have arrived by a given time but did not, each with the reason.</content>
internal sealed partial class CauseGraphBuilder
{
    internal void AddObstacle(CauseNode absence, Obstacle obstacle)
    {
        absence.Removal = obstacle.Removal;
        if (obstacle.Command is { } command)
        {
            AddCommand(absence, command);
        }
        else
        {
            AddLeaf(absence, obstacle.Form, obstacle.Text);
        }
    }

    /// <summary>Returns why a message had not arrived before an event; null if it had arrived.</summary>
    internal Obstacle? FindObstacle(MessageHistory way, long before, Instant at)
    {
        if (way.Arrived is { } arrived && arrived.Stamp.Id < before)
        {
            return null;
        }

        if (way.Lost is { } lost && lost.Stamp.Id < before)
        {
            return Loss(way, lost);
        }

        var flight = way.Sent.Flight;
        var until = at == Instant.Max ? flight.DueAt : at;
        if (_machines.Find(flight.To, MachineFaultKind.Paused, until) is { } stall)
        {
            return new Obstacle($"delayed: {flight.To} was paused from {CausePhrases.Time(stall.From)}"
                + CausePhrases.Until(stall.Until), CauseForm.ActualState)
            {
                Command = stall.Command, Removal = RunChange.Without(stall.Command),
            };
        }

        return Held(flight) ?? Slow(flight, until) ?? Late(way, until);
    }

    /// <summary>Returns the obstacle with the name of the affected message in front of its text.</summary>
    internal Obstacle? Named(MessageHistory way, TraceEntry end)
    {
        var flight = way.Sent.Flight;
        var message = way.Sent.Message;
        return FindObstacle(way, end.Stamp.Id, end.Stamp.At) is { } obstacle
            ? obstacle with
            {
                Text = $"{CausePhrases.Message(message)} {flight.From} → {flight.To} was {obstacle.Text}"
            }
            : null;
    }

    private Obstacle Loss(MessageHistory way, TraceEntry lost)
    {
        var flight = way.Sent.Flight;
        var link = $"the link {flight.From} → {flight.To}";
        return lost.Reason switch
        {
            LossReason.Network when way.Sent.Message.IsOrdered => new Obstacle(
                "stalled by packet loss", CauseForm.Chance)
            {
                Command = ConnectionLosses.FindCommand(_record, flight, lost.Stamp.Id),
                Removal = RunChange.Protect(flight),
            },
            LossReason.Network => new Obstacle($"lost on {link}{Drawn(way)}", CauseForm.Chance)
            {
                Command = way.Draw is { } draw ? LossCommand(way, draw) : null, Removal = RunChange.Protect(flight),
            },
            LossReason.Partition when way.Sent.Message.Type is { IsOrdered: true } => new Obstacle(
                $"blocked by a partition between {flight.From} and {flight.To}; a connection that outlasts the "
                    + "partition sends it again", CauseForm.ActualState)
            {
                Command = PartitionBefore(lost), Removal = RunChange.Protect(flight),
            },
            LossReason.Partition => new Obstacle(
                $"stopped by a partition between {flight.From} and {flight.To}", CauseForm.ActualState)
            {
                Command = PartitionBefore(lost), Removal = RunChange.Protect(flight),
            },
            LossReason.Cut => new Obstacle($"blocked: {link} was cut", CauseForm.ActualState)
            {
                Command = CutBefore(lost), Removal = RunChange.Protect(flight),
            },
            LossReason.ReceiverDown => AtMachine(lost, MachineFaultKind.Down, $"lost: {flight.To} was not running"),
            LossReason.BufferFull =>
                AtMachine(lost, MachineFaultKind.Paused, $"lost: the receive buffer of {flight.To} was full"),
            LossReason.Dropped => Dropped(flight),
            LossReason.OldAddress =>
                new Obstacle($"sent to an old address of {flight.To}", CauseForm.ActualState),
            LossReason.UplinkFull => new Obstacle($"lost: the uplink of {flight.From} was full", CauseForm.ActualState),
            LossReason.SenderDown =>
                new Obstacle($"lost: {flight.From} was killed while sending it", CauseForm.ActualState),
            _ => new Obstacle($"lost: {flight.To} does not exist", CauseForm.ActualState),
        };
    }

    private static string Drawn(MessageHistory way) => way.Draw switch
    {
        { Chance.Value: >= 1 } => ", which loses everything",
        { } draw => $" (random draw {CausePhrases.Chance(draw.Roll)}, "
            + $"below the loss probability of {CausePhrases.Chance(draw.Chance.Value)})",
        null => "",
    };

    // Returns the command since which this random draw has meant loss; null if the message was lost without a command.
    private TraceEntry? LossCommand(MessageHistory way, SimulatedNetwork.LossDraw draw)
    {
        TraceEntry? found = null;
        var isLost = draw.Roll < ChanceAtStart(way.Sent.Flight, draw.Source).Value;
        foreach (var command in _record.Commands.TakeWhile(command => command.Stamp.Id < way.Sent.Stamp.Id))
        {
            // The command of a command entry is never null.
            if (ChanceAfter(command.Command!, way.Sent.Flight, draw.Source) is { } chance)
            {
                if (draw.Roll >= chance.Value)
                {
                    found = null;
                }
                else if (!isLost)
                {
                    found = command;
                }

                isLost = draw.Roll < chance.Value;
            }
        }

        return found;
    }

    // No command changes the loss between zones.
    private Ratio ChanceAtStart(Flight flight, SimulatedNetwork.LossSource source) => source switch
    {
        SimulatedNetwork.LossSource.Network => _scenario.Network.Loss,
        SimulatedNetwork.LossSource.Zones => Ratio.One,
        SimulatedNetwork.LossSource.Link =>
            SimulatedNetwork.LossAtStart(_scenario.Network, flight.From, flight.To),
        _ => Ratio.Zero,
    };

    private Ratio? ChanceAfter(ClusterCommand command, Flight flight, SimulatedNetwork.LossSource source) =>
        (command, source) switch
        {
            (SetNetwork network, SimulatedNetwork.LossSource.Network) => network.Loss,
            (HealNetwork, not SimulatedNetwork.LossSource.Network) => ChanceAtStart(flight, source),
            (SetLink link, SimulatedNetwork.LossSource.Link) when link.Covers(flight.From, flight.To) => link.Loss,
            (SetNodeLoss node, SimulatedNetwork.LossSource.Sender) when node.Node == flight.From => node.Loss,
            (SetNodeLoss node, SimulatedNetwork.LossSource.Receiver) when node.Node == flight.To => node.Loss,
            _ => null,
        };

    private Obstacle AtMachine(TraceEntry lost, MachineFaultKind kind, string text)
    {
        var flight = lost.Flight;
        var at = lost.Stamp.At;
        var period = _machines.Find(flight.To, kind, at) ?? _machines.Find(flight.To, MachineFaultKind.Slow, at);
        return new Obstacle(
            period is null ? text : $"{text} (since {CausePhrases.Time(period.From)})", CauseForm.ActualState)
        {
            Command = period?.Command,
            Removal = period is null ? null : RunChange.Without(period.Command),
        };
    }

    private Obstacle Dropped(Flight flight)
    {
        var command = LastCommand(entry => entry.Command is DropMessage drop && drop.Message == flight.Id);
        return new Obstacle("dropped by a command", CauseForm.ActualState)
        {
            Command = command, Removal = command is null ? null : RunChange.Without(command),
        };
    }

    private Obstacle? Held(Flight flight)
    {
        var command = LastCommand(entry => entry.Command is HoldMessage hold && hold.Message == flight.Id);
        return command is null ? null : new Obstacle("held by a command", CauseForm.ActualState)
        {
            Command = command, Removal = RunChange.Without(command),
        };
    }

    private Obstacle? Slow(in Flight flight, Instant at) =>
        _machines.Find(flight.To, MachineFaultKind.Slow, at) is not { } slow
            ? null
            : new Obstacle($"delayed: {flight.To} had been slow since {CausePhrases.Time(slow.From)}",
                CauseForm.ActualState)
        {
            Command = slow.Command, Removal = RunChange.Without(slow.Command),
        };

    private static Obstacle Late(MessageHistory way, Instant at)
    {
        var flight = way.Sent.Flight;
        var came = way.Arrived?.Stamp.At ?? flight.DueAt;
        var text = came > at
            ? $"late by {CommandText.Span(came - at)}: delivery took {CommandText.Span(came - flight.SentAt)}"
            : "still in transit";
        return new Obstacle(text, CauseForm.Setting)
        {
            Removal = RunChange.DeliverImmediately(flight),
        };
    }

    private TraceEntry? LastCommand(Func<TraceEntry, bool> match) => _record.Commands.LastOrDefault(match);

    private TraceEntry? PartitionBefore(TraceEntry lost)
    {
        var from = lost.Flight.From;
        var to = lost.Flight.To;
        return LastCommand(entry => entry.Stamp.Id < lost.Stamp.Id
            && entry.Command is CreatePartition partition
            && partition.Side.Contains(from) != partition.Side.Contains(to));
    }

    private TraceEntry? CutBefore(TraceEntry lost)
    {
        var from = lost.Flight.From;
        var to = lost.Flight.To;
        return LastCommand(entry => entry.Stamp.Id < lost.Stamp.Id && entry.Command is CutLink cut
            && ((cut.From == from && cut.To == to) || (cut.BothWays && cut.From == to && cut.To == from)));
    }
}

/// <summary>Reason why a message had not arrived by a given time.</summary>
/// <param name="Text">The reason, phrased to follow the name of the message.</param>
/// <param name="Form">Kind of the reason.</param>
internal sealed record Obstacle(string Text, CauseForm Form)
{
    /// <summary>The command that caused the obstacle; null if none did.</summary>
    public TraceEntry? Command { get; init; }

    /// <summary>Change that removes the obstacle; null if no single change does.</summary>
    public RunChange? Removal { get; init; }
}
