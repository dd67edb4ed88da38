using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>Messages on their way, which commands can find, hold and remove.</content>
public sealed partial class SimulatedCluster
{
    // Messages removed by a command whose delivery event is still in the queue.
    private HashSet<(long Flight, Instant Due)> _removedMessages = [];
    private HashSet<long> _toHold = [];
    private SortedDictionary<long, ScheduledEvent> _held = [];

    /// <summary>Returns whether a command holds a message.</summary>
    /// <param name="flight">The number of the message.</param>
    public bool IsHeld(long flight) => _held.ContainsKey(flight) || _toHold.Contains(flight);

    /// <summary>Returns the messages on their way, in no particular order.</summary>
    public IEnumerable<(Flight Flight, Message Message)> InFlight()
    {
        Settle();
        foreach (var waiting in _queue.Waiting())
        {
            if (waiting.IsMessage && !IsGone(waiting))
            {
                yield return (waiting.Flight, waiting.Message);
            }
        }

        foreach (var held in _held.Values)
        {
            yield return (held.Flight, held.Message);
        }
    }

    private ScheduledEvent? FindInFlight(long flight)
    {
        Settle();
        if (_held.TryGetValue(flight, out var held))
        {
            return held;
        }

        foreach (var waiting in _queue.Waiting())
        {
            if (waiting.IsMessage && waiting.FlightId == flight && !IsGone(waiting))
            {
                return waiting;
            }
        }

        return null;
    }

    // Removes a message that is in flight. Its event stays in the queue and is ignored when it is due.
    private void RemoveFromFlight(in ScheduledEvent found)
    {
        if (!_held.Remove(found.FlightId))
        {
            _removedMessages.Add((found.FlightId, found.Due));
            _toHold.Remove(found.FlightId);
        }
    }

    private bool IsGone(in ScheduledEvent due) => _removedMessages.Contains((due.FlightId, due.Due));
}
