using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>
/// The messages that a stage has drawn and that have not ended. After a jump, the cluster alone cannot tell them: it
/// forgets a message that will be lost as soon as it is sent, and the subject may have changed since.
/// </summary>
internal sealed class DrawnFlights
{
    private const int MinPruneCount = 64;

    private readonly List<DrawnFlight> _flights = [];
    private int _pruneCount = MinPruneCount;
    private Instant _latest;

    /// <summary>Notes a message, or the new fate of one.</summary>
    public void Add(in DrawnFlight flight, Instant now)
    {
        _latest = now;
        _flights.Add(flight);
        if (_flights.Count >= _pruneCount)
        {
            Prune();
        }
    }

    /// <summary>Returns the latest entry of each message, by its id.</summary>
    public Dictionary<long, DrawnFlight> ById()
    {
        var latest = new Dictionary<long, DrawnFlight>();
        foreach (var flight in _flights)
        {
            latest[flight.Mark.Id] = flight;
        }

        return latest;
    }

    public DrawnFlight[] Save()
    {
        Prune();
        return [.. _flights];
    }

    public void Restore(DrawnFlight[] flights)
    {
        _flights.Clear();
        _flights.AddRange(flights);
        _latest = Instant.Zero;
    }

    private void Prune()
    {
        _flights.RemoveAll(flight => flight.Mark.DueAt < _latest);
        _pruneCount = Math.Max(MinPruneCount, 2 * _flights.Count);
    }
}

/// <summary>A message as it was drawn when it was sent.</summary>
/// <param name="Mark">The message.</param>
/// <param name="Subject">The subject of the stage at that time.</param>
/// <param name="WasFollowed">Whether the run had chosen that subject, and not a visitor.</param>
/// <param name="LostAt">When the message ends on its way; null if it is not known to.</param>
internal readonly record struct DrawnFlight(FlightMark Mark, StageSubject Subject, bool WasFollowed, Instant? LostAt);
