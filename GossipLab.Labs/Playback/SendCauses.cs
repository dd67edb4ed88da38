using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>The messages in flight, with the event that sent each one and its flight time.</summary>
/// <param name="filter">Selects the messages for which Auto speed slows down.</param>
public sealed class SendCauses(MessageFilter filter) : IRewindable, IMessageObserver
{
    private readonly Dictionary<long, SentMessage> _sends = [];
    private int _watched;

    /// <summary>Returns the event that sent a message in flight; null for any other message.</summary>
    /// <param name="flight">The id of the message.</param>
    public TraceStamp? Find(long flight) => _sends.TryGetValue(flight, out var sent) ? sent.Stamp : null;

    /// <summary>Number of messages in flight.</summary>
    public int Count => _sends.Count;

    /// <summary>Whether a message is in flight for which Auto speed slows down.</summary>
    public bool HasWatched => _watched > 0;

    /// <summary>Adds the flight time of each message in flight for which a watchable pace slows down.</summary>
    /// <param name="durations">The list to add to.</param>
    public void AddWatched(List<TimeSpan> durations)
    {
        if (_watched == 0)
        {
            return;
        }

        foreach (var sent in _sends.Values)
        {
            if (sent.IsWatched)
            {
                durations.Add(sent.Duration);
            }
        }
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        var sent = new SentMessage(stamp, flight.DueAt - flight.SentAt, filter.IsWatched(flight, message));
        Remove(flight.Id);
        _sends.Add(flight.Id, sent);
        _watched += sent.IsWatched ? 1 : 0;
    }

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) => Remove(flight.Id);

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
        Remove(flight.Id);

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
    }

    /// <inheritdoc/>
    public ObserverState Save() => new State([.. _sends]);

    /// <inheritdoc/>
    public void Restore(ObserverState state)
    {
        _sends.Clear();
        _watched = 0;
        foreach (var (flight, sent) in ((State)state).Sends)
        {
            _sends.Add(flight, sent);
            _watched += sent.IsWatched ? 1 : 0;
        }
    }

    private void Remove(long flight)
    {
        if (_sends.Remove(flight, out var sent))
        {
            _watched -= sent.IsWatched ? 1 : 0;
        }
    }

    private readonly record struct SentMessage(TraceStamp Stamp, TimeSpan Duration, bool IsWatched);

    private sealed record State(KeyValuePair<long, SentMessage>[] Sends) : ObserverState(32 + 64L * Sends.Length);
}
