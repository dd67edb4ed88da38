using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>
/// The latest events of a run up to its present moment. A jump empties the log. It fills again as the run continues,
/// and it knows the number of earlier events.
/// </summary>
/// <param name="capacity">Maximum number of events to keep.</param>
/// <param name="filter">Selects the events to keep.</param>
public sealed class RunLog(int capacity, TraceFilter filter) : IRewindable, IMessageObserver
{
    private Trace _trace = new(capacity, filter);
    private long _before;

    /// <summary>The stored events, oldest first.</summary>
    public IReadOnlyCollection<TraceEntry> Entries => _trace.Entries;

    /// <summary>Number of older events that are not stored.</summary>
    public long Forgotten => _before + _trace.DroppedCount;

    /// <inheritdoc/>
    public bool WatchesMessages => _trace.WatchesMessages;

    /// <inheritdoc/>
    public ObserverState Save() => new State(Forgotten + _trace.Entries.Count);

    /// <inheritdoc/>
    public void Restore(ObserverState state)
    {
        _before = ((State)state).Count;
        _trace = new Trace(capacity, filter);
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command) => _trace.OnCommand(stamp, command);

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message) =>
        _trace.OnSent(stamp, flight, message);

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) =>
        _trace.OnArrived(stamp, flight, message);

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt) =>
        _trace.OnLost(stamp, flight, message, reason, lostAt);

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what) => _trace.OnReported(stamp, what);

    private sealed record State(long Count) : ObserverState(Bytes: 32);
}
