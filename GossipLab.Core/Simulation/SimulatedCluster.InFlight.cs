using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>Messages on their way, which commands can find, hold and remove.</content>
public sealed partial class SimulatedCluster
{
    private HashSet<long> _toHold = [];
    private SortedDictionary<long, ScheduledEvent> _held = [];

    /// <summary>Returns whether a command holds a message.</summary>
    /// <param name="flight">The number of the message.</param>
    public bool IsHeld(long flight) => _held.ContainsKey(flight) || _toHold.Contains(flight);

    /// <summary>Returns the messages on their way, in no particular order.</summary>
    public IEnumerable<(Flight Flight, Message Message)> InFlight() =>
        [.. Arrivals().Select(arrival => (FlightOf(arrival), _messages[arrival.Place].Message))];

    private IEnumerable<ScheduledEvent> Arrivals()
    {
        Settle();
        return QueuedArrivals().Concat(_held.Values);
    }

    private IEnumerable<ScheduledEvent> QueuedArrivals() =>
        _queue.Wheel.Waiting().Where(waiting => waiting.IsMessage && !_messages[waiting.Place].IsRemoved);

    private Flight FlightOf(in ScheduledEvent arrival) => new(
        _messages[arrival.Place].FlightId, new NodeId(arrival.Source), new NodeId(arrival.Target),
        _messages[arrival.Place].SentAt, new Instant(arrival.Due));

    private ScheduledEvent? FindInFlight(long flight) => Arrivals()
        .Where(arrival => _messages[arrival.Place].FlightId == flight).Cast<ScheduledEvent?>().FirstOrDefault();

    // Returns an event with the message. A queued event stays in the queue without it, and is ignored when it is due.
    private ScheduledEvent RemoveFromFlight(ScheduledEvent found)
    {
        var envelope = _messages[found.Place];
        if (!_held.Remove(envelope.FlightId))
        {
            _toHold.Remove(envelope.FlightId);
            _messages[found.Place] = new() { FlightId = envelope.FlightId, IsRemoved = true };
            found.Place = _messages.Add(envelope.FlightId, envelope.SentAt, envelope.Message);
            _messages[found.Place].WasProcessed = envelope.WasProcessed;
        }

        return found;
    }
}
