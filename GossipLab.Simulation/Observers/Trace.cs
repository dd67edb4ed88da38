using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Observers;

/// <summary>What a trace entry describes.</summary>
public enum TraceKind : byte
{
    /// <summary>A command was carried out.</summary>
    Command,

    /// <summary>A message was sent.</summary>
    Sent,

    /// <summary>A message arrived at its receiver.</summary>
    Arrived,

    /// <summary>A message was lost and will not arrive.</summary>
    Lost,

    /// <summary>A node reported a change.</summary>
    Reported,
}

/// <summary>One recorded event of a run.</summary>
public sealed record TraceEntry
{
    /// <summary>Number, time, node and cause of the event.</summary>
    public required TraceStamp Stamp { get; init; }

    /// <summary>The kind of the event.</summary>
    public required TraceKind Kind { get; init; }

    /// <summary>Sender, receiver and times of the message, if the event is about one.</summary>
    public Flight Flight { get; init; }

    /// <summary>The message, if the event is about one.</summary>
    public Message Message { get; init; }

    /// <summary>Why the message was lost.</summary>
    public LossReason Reason { get; init; }

    /// <summary>The event that a node reported.</summary>
    public NodeEvent What { get; init; }

    /// <summary>The command that was carried out.</summary>
    public ClusterCommand? Command { get; init; }

    /// <summary>The protocol's own rule that a node reported; null for all other events.</summary>
    public ProtocolRule? OwnRule => Kind == TraceKind.Reported ? Stamp.Protocols?.FindRule(What.Rule) : null;
}

/// <summary>
/// Records the events of a run. Keeps the latest events up to a maximum and counts the older ones that were dropped.
/// </summary>
public sealed class Trace : IMessageObserver
{
    private readonly Queue<TraceEntry> _entries;
    private readonly int _capacity;
    private readonly TraceFilter? _filter;

    /// <summary>Creates a trace with the given capacity.</summary>
    /// <param name="capacity">Maximum number of events to keep; at least 1.</param>
    /// <param name="filter">Selects the events to keep; null for all.</param>
    public Trace(int capacity = 1_000_000, TraceFilter? filter = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(capacity, 1);
        _capacity = capacity;
        _filter = filter;
        _entries = new Queue<TraceEntry>(Math.Min(capacity, 1024));
    }

    /// <summary>The recorded events, oldest first.</summary>
    public IReadOnlyCollection<TraceEntry> Entries => _entries;

    /// <summary>Number of older events dropped because the capacity was exceeded.</summary>
    public long DroppedCount { get; private set; }

    /// <inheritdoc/>
    public bool WatchesMessages => _filter is not { KeepsMessage: null };

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command) =>
        Keep(new TraceEntry { Stamp = stamp, Kind = TraceKind.Command, Command = command });

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message) =>
        Keep(TraceKind.Sent, stamp, flight, message);

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
        Keep(TraceKind.Arrived, stamp, flight, message);

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
        Keep(TraceKind.Lost, stamp, flight, message, reason);

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (_filter is null || _filter.KeepsReport(what))
        {
            Keep(new TraceEntry { Stamp = stamp, Kind = TraceKind.Reported, What = what });
        }
    }

    private void Keep(
        TraceKind kind, in TraceStamp stamp, in Flight flight, in Message message, LossReason reason = default)
    {
        if (_filter is null || (_filter.KeepsMessage is { } keeps && keeps(kind, message)))
        {
            Keep(new TraceEntry { Stamp = stamp, Kind = kind, Flight = flight, Message = message, Reason = reason });
        }
    }

    private void Keep(TraceEntry entry)
    {
        if (_entries.Count == _capacity)
        {
            _entries.Dequeue();
            DroppedCount++;
        }

        _entries.Enqueue(entry);
    }
}
