using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Recorded events of a run, for explanations: the events of one topic, all commands, and the random draws that caused
/// message losses. When the record is full, the oldest events are dropped.
/// </summary>
public sealed class RunRecord : IMessageObserver
{
    /// <summary>Default number of events that a record keeps: 400,000.</summary>
    public const int DefaultCapacity = 400_000;

    private readonly List<TraceEntry> _entries = [];
    private readonly List<TraceEntry> _commands = [];
    private readonly Dictionary<long, MessageHistory> _messages = [];
    private readonly Dictionary<long, TraceEntry> _pending = [];
    private readonly Topic _topic;
    private readonly int _capacity;
    private TraceStamp _turn;
    private int _placeInTurn;
    private long _lastArrival;
    private (TraceEntry Sent, TraceEntry Arrived)? _merging;
    private (TraceStamp Stamp, NodeEvent What)? _duplicate;

    /// <summary>Creates an empty record.</summary>
    /// <param name="topic">Events to record.</param>
    /// <param name="capacity">Maximum number of events; at least 8.</param>
    public RunRecord(Topic topic, int capacity = DefaultCapacity)
    {
        ArgumentNullException.ThrowIfNull(topic);
        ArgumentOutOfRangeException.ThrowIfLessThan(capacity, 8);
        _topic = topic;
        _capacity = capacity;
        Misses = topic.Item is { } item ? new MissedVersions(item) : null;
        Epochs = topic.IsAboutEstimates ? new EpochHistories() : null;
    }

    /// <summary>Recorded events, oldest first.</summary>
    public IReadOnlyList<TraceEntry> Entries => _entries;

    /// <summary>All commands that were applied, in order, except writes to items outside of the topic.</summary>
    public IReadOnlyList<TraceEntry> Commands => _commands;

    /// <summary>Number of events that were dropped because the record was full.</summary>
    public long DroppedCount { get; private set; }

    /// <summary>The observed cluster; needed to look up the random draws of message losses.</summary>
    internal SimulatedCluster? Cluster { get; set; }

    internal IReadOnlyDictionary<long, MessageHistory> Messages => _messages;

    /// <summary>The chances that nodes had to get the item of the topic; null for other topics.</summary>
    internal MissedVersions? Misses { get; }

    /// <summary>What has disturbed each epoch of an aggregate; null for other topics.</summary>
    internal EpochHistories? Epochs { get; }

    /// <summary>What packet loss has done to ordered connections.</summary>
    internal ConnectionLosses Connections { get; } = new();

    /// <summary>The messages on their way that are recorded only if they have an effect, oldest first.</summary>
    internal IEnumerable<TraceEntry> Pending => _pending.Values.OrderBy(sent => sent.Stamp.Id);

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        if (!_topic.Holds(command))
        {
            return;
        }

        var entry = new TraceEntry { Stamp = stamp, Kind = TraceKind.Command, Command = command };
        _commands.Add(entry);
        Keep(entry);
        if (Cluster?.Aggregate is { } census)
        {
            Epochs?.OnCommand(entry, census);
        }
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        var isSameTurn = stamp with { Id = _turn.Id } == _turn && _turn.Id > 0;
        _placeInTurn = isSameTurn ? _placeInTurn + 1 : 0;
        _turn = stamp;
        var isDelayed = message.IsOrdered && Cluster is { } cluster && Connections.NoteSent(cluster.Network, flight);
        if (_topic.Holds(flight, message))
        {
            var entry = new TraceEntry { Stamp = stamp, Kind = TraceKind.Sent, Flight = flight, Message = message };
            _messages[flight.Id] = new MessageHistory(entry) { IsDelayedByLoss = isDelayed };
            Keep(entry);
        }
        else if (message.Body is ItemMessage body && _topic.FollowsPayload)
        {
            // Most exchanges change nothing.
            var sent = new TraceEntry { Stamp = stamp, Kind = TraceKind.Sent, Flight = flight, Message = message };
            _pending[flight.Id] = sent;
            if (Cluster?.Items is { } census)
            {
                Misses?.OnSent(census, sent, body);
            }
        }
        else if (message.Updates.Records is { IsFullState: true })
        {
            // A full state list mentions almost every member, so it is recorded only if it changes a belief.
            _pending[flight.Id] =
                new TraceEntry { Stamp = stamp, Kind = TraceKind.Sent, Flight = flight, Message = message };
        }
    }

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message)
    {
        if (_messages.TryGetValue(flight.Id, out var way))
        {
            way.Arrived = new TraceEntry
            {
                Stamp = stamp, Kind = TraceKind.Arrived, Flight = flight, Message = message,
            };
            Keep(way.Arrived);
            _lastArrival = stamp.Id;
        }
        else if (_pending.Remove(flight.Id, out var sent))
        {
            _merging = (sent, new TraceEntry
            {
                Stamp = stamp, Kind = TraceKind.Arrived, Flight = flight, Message = message,
            });
        }
    }

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
        if (message.IsOrdered && reason == LossReason.Network)
        {
            Connections.NoteStall(stamp, flight);
        }

        if (_messages.TryGetValue(flight.Id, out var way))
        {
            Keep(NoteLoss(way, stamp, flight, reason));
        }
        else if (_pending.Remove(flight.Id, out var sent) && message.Body is ItemMessage
            && Cluster?.Items is { } census)
        {
            var missed = new MessageHistory(sent);
            NoteLoss(missed, stamp, flight, reason);
            Misses?.OnLost(census, missed);
        }
        else if (message.Body is MassMessage mass && Epochs is not null)
        {
            // Nearly all messages are causes of an estimate, so only their losses are kept.
            var lost = new MessageHistory(
                new TraceEntry { Stamp = stamp, Kind = TraceKind.Sent, Flight = flight, Message = message });
            NoteLoss(lost, stamp, flight, reason);
            Epochs.OnLost(lost, mass);
        }
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        Epochs?.OnReported(stamp, what);
        if (_topic.Holds(stamp, what, _lastArrival))
        {
            KeepSource(stamp, what);
            KeepDuplicateBefore(stamp, what);
            Keep(new TraceEntry { Stamp = stamp, Kind = TraceKind.Reported, What = what });
        }
        else if (_topic.FollowsDuplicates && BroadcastEvent.Of(what) is { Step: BroadcastStep.Duplicate })
        {
            _duplicate = (stamp, what);
        }
        else if (Cluster?.Items is { } census)
        {
            Misses?.OnReported(census, stamp, what);
        }
    }

    /// <summary>Returns the event with a number, or null if it is not recorded.</summary>
    /// <param name="number">Number of the event.</param>
    public TraceEntry? Find(long number)
    {
        var place = PlaceOf(number);
        return place < _entries.Count && _entries[place].Stamp.Id == number ? _entries[place] : null;
    }

    /// <summary>Returns the message whose arrival caused an event; null if none did, or it is not recorded.</summary>
    internal MessageHistory? FindMessage(TraceEntry effect) =>
        effect.Stamp.CauseKind == CauseKind.Message && Find(effect.Stamp.Cause) is { Kind: TraceKind.Arrived } arrival
            ? _messages.GetValueOrDefault(arrival.Flight.Id) : null;

    /// <summary>Returns the last matching event before the event with a number, or null.</summary>
    internal TraceEntry? LastBefore(long number, Predicate<TraceEntry> match)
    {
        for (var place = PlaceOf(number) - 1; place >= 0; place--)
        {
            if (match(_entries[place]))
            {
                return _entries[place];
            }
        }

        return null;
    }

    /// <summary>Returns the events from one number up to, but not including, another.</summary>
    internal IEnumerable<TraceEntry> Between(long from, long before)
    {
        for (var place = PlaceOf(from); place < _entries.Count && _entries[place].Stamp.Id < before; place++)
        {
            yield return _entries[place];
        }
    }

    private TraceEntry NoteLoss(MessageHistory way, in TraceStamp stamp, in Flight flight, LossReason reason)
    {
        way.Lost = way.Sent with { Stamp = stamp, Kind = TraceKind.Lost, Flight = flight, Reason = reason };
        way.Draw = reason == LossReason.Network && !way.Sent.Message.IsOrdered ? DrawOf(flight) : null;
        return way.Lost;
    }

    private void KeepSource(in TraceStamp stamp, in NodeEvent what)
    {
        if ((what.Kind == NodeEventKind.BeliefChanged || _topic.FollowsPayload) && _merging is var (sent, arrived)
            && stamp.Cause == arrived.Stamp.Id)
        {
            _merging = null;
            _messages[sent.Flight.Id] = new MessageHistory(sent) { Arrived = arrived };
            Insert(sent);
            Insert(arrived);
        }
    }

    private void KeepDuplicateBefore(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.LinkChanged && _duplicate is var (earlier, duplicate)
            && earlier.Id == stamp.Id - 1)
        {
            Keep(new TraceEntry { Stamp = earlier, Kind = TraceKind.Reported, What = duplicate });
        }
    }

    // Inserts an event that turned out to matter only after later events had been recorded.
    private void Insert(TraceEntry entry)
    {
        if (_entries.Count == _capacity)
        {
            Drop(_capacity / 4);
        }

        if (PlaceOf(entry.Stamp.Id) is var place && (place > 0 || DroppedCount == 0))
        {
            _entries.Insert(place, entry);
        }
    }

    private int PlaceOf(long number)
    {
        var low = 0;
        var high = _entries.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _entries[middle].Stamp.Id < number ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    // A duplicate message has the index of its original, so smaller indexes are possible too.
    private SimulatedNetwork.LossDraw? DrawOf(in Flight flight)
    {
        for (var place = _placeInTurn; place >= 0; place--)
        {
            if (Cluster?.Network.DrawOf(flight.From, flight.To, flight.SentAt, place) is { } draw)
            {
                return draw;
            }
        }

        return null;
    }

    private void Keep(TraceEntry entry)
    {
        if (_entries.Count == _capacity)
        {
            Drop(_capacity / 4);
        }

        _entries.Add(entry);
    }

    private void Drop(int count)
    {
        foreach (var entry in _entries.Take(count))
        {
            if (entry.Kind is TraceKind.Arrived or TraceKind.Lost)
            {
                _messages.Remove(entry.Flight.Id);
            }
        }

        _entries.RemoveRange(0, count);
        DroppedCount += count;
    }
}
