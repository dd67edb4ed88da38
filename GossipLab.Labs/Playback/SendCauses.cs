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

    /// <summary>Returns the event that sent a message in flight; null for any other message.</summary>
    /// <param name="flight">The id of the message.</param>
    public TraceStamp? Find(long flight) => _sends.TryGetValue(flight, out var sent) ? sent.Stamp : null;

    /// <summary>Number of messages in flight.</summary>
    public int Count => _sends.Count;

    /// <summary>The latest time at which a message is due for which Auto speed slows down.</summary>
    public Instant WatchedUntil { get; private set; }

    /// <summary>
    /// Adds the flight time of each message for which a watchable pace slows down. One that waits at a paused or slow
    /// node no longer moves.
    /// </summary>
    /// <param name="durations">The list to add to.</param>
    /// <param name="now">The present time.</param>
    public void AddWatched(List<TimeSpan> durations, Instant now)
    {
        if (WatchedUntil < now)
        {
            return;
        }

        foreach (var sent in _sends.Values)
        {
            if (sent.IsWatched && sent.DueAt >= now)
            {
                durations.Add(sent.Duration);
            }
        }
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message) => Keep(
        flight.Id, new(stamp, flight.DueAt, flight.DueAt - flight.SentAt, filter.IsWatched(flight, message)));

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) => _sends.Remove(flight.Id);

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
        _sends.Remove(flight.Id);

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
        WatchedUntil = Instant.Zero;
        foreach (var (flight, sent) in ((State)state).Sends)
        {
            Keep(flight, sent);
        }
    }

    private void Keep(long flight, SentMessage sent)
    {
        _sends[flight] = sent;
        if (sent.IsWatched && sent.DueAt > WatchedUntil)
        {
            WatchedUntil = sent.DueAt;
        }
    }

    private readonly record struct SentMessage(TraceStamp Stamp, Instant DueAt, TimeSpan Duration, bool IsWatched);

    private sealed record State(KeyValuePair<long, SentMessage>[] Sends) : ObserverState(32 + 72L * Sends.Length);
}
