using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Messages of one epoch that were lost for the same reason, between the same two commands.</summary>
/// <param name="First">The first of them.</param>
internal sealed record LostMessages(MessageHistory First)
{
    public int Count { get; set; }

    public LossReason Reason => First.Lost!.Reason; // Only lost messages are kept.
}

/// <summary>A client's change of a value whose node took part in an epoch.</summary>
/// <param name="Command">The set.</param>
/// <param name="WeightLeft">The weight that nodes and messages had then.</param>
/// <param name="Running">The number of nodes that ran then.</param>
internal sealed record ChangedInput(TraceEntry Command, double WeightLeft, int Running);

/// <summary>What has disturbed one epoch of an aggregate.</summary>
/// <param name="beganAt">The time at which its first node began it.</param>
internal sealed class EpochHistory(Instant beganAt)
{
    private readonly Dictionary<(LossReason Reason, int Commands, NodeId Receiver), LostMessages> _losses = [];
    private readonly List<ChangedInput> _changes = [];
    private readonly List<TraceEntry> _stops = [];

    public Instant BeganAt => beganAt;

    public IEnumerable<LostMessages> Losses => _losses.Values;

    public IReadOnlyList<ChangedInput> Changes => _changes;

    /// <summary>The commands that ended a process while it held a part of this epoch.</summary>
    public IReadOnlyList<TraceEntry> Stops => _stops;

    /// <summary>Takes a command for a running node of this epoch, before it is applied.</summary>
    public void NoteCommand(TraceEntry entry, in AggregateState state, AggregateCensus census)
    {
        switch (entry.Command)
        {
            case SetValue set when state.Start.Weight > 0 && set.Value != state.Input:
                _changes.Add(new ChangedInput(entry, census.WeightLeft, census.Running));
                break;
            case KillNode when state.Held != default:
                _stops.Add(entry);
                break;
        }
    }

    /// <summary>Counts a lost message of this epoch.</summary>
    /// <param name="way">The message.</param>
    /// <param name="commands">The number of commands so far that can cause a loss.</param>
    public void NoteLoss(MessageHistory way, int commands)
    {
        var reason = way.Lost!.Reason; // The message is lost.
        var isAtReceiver = reason is LossReason.ReceiverDown or LossReason.BufferFull;
        var key = (reason, commands, isAtReceiver ? way.Sent.Flight.To : NodeId.None);
        if (!_losses.TryGetValue(key, out var alike))
        {
            alike = new LostMessages(way);
            _losses.Add(key, alike);
        }

        alike.Count++;
    }
}

/// <summary>Keeps the history of each epoch of an aggregate.</summary>
internal sealed class EpochHistories
{
    private readonly Dictionary<int, EpochHistory> _epochs = new() { [0] = new EpochHistory(Instant.Zero) };
    private int _faults;

    /// <summary>Returns the history of an epoch that a node has begun.</summary>
    public EpochHistory this[int epoch] => _epochs[epoch];

    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.EstimateChanged && what.Number > 0 && !_epochs.ContainsKey((int)what.Number))
        {
            _epochs.Add((int)what.Number, new EpochHistory(stamp.At));
        }
    }

    public void OnCommand(TraceEntry entry, AggregateCensus census)
    {
        if (entry.Command is not SetValue)
        {
            _faults++;
        }

        var node = entry.Stamp.Node;
        if ((uint)node.Index < census.NodeCount && census.StateOf(node) is { Epoch: >= 0 } state)
        {
            _epochs[state.Epoch].NoteCommand(entry, state, census);
        }
    }

    public void OnLost(MessageHistory way, MassMessage body) => _epochs[body.Epoch].NoteLoss(way, _faults);
}
