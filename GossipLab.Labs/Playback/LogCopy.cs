using GossipLab.Simulation.Observers;

namespace GossipLab.Labs.Playback;

/// <summary>A copy of the stored events for the panels, while the pump adds new ones.</summary>
public sealed class LogCopy
{
    private volatile IReadOnlyList<TraceEntry> _entries = [];
    private volatile bool _isRead = true;
    private int _count = -1;
    private long _removed;
    private long _version;

    /// <summary>The stored events, oldest first.</summary>
    public IReadOnlyList<TraceEntry> Entries
    {
        get
        {
            _isRead = true;
            return _entries;
        }
    }

    /// <summary>A version number that changes whenever the log changes.</summary>
    public long Version => Interlocked.Read(ref _version);

    /// <summary>Number of older events that were removed from the log.</summary>
    public long Removed => Interlocked.Read(ref _removed);

    /// <summary>Copies the log if it changed.</summary>
    /// <param name="log">The stored events.</param>
    /// <param name="removed">The number of older events that were removed.</param>
    /// <param name="onlyIfRead">
    /// Whether the events are copied only if somebody read the previous copy. A reader may then get a copy that is one
    /// update old.
    /// </param>
    public void Update(IReadOnlyCollection<TraceEntry> log, long removed, bool onlyIfRead)
    {
        if (log.Count == _count && removed == _removed)
        {
            return;
        }

        if (!onlyIfRead || _isRead)
        {
            _isRead = false;
            _count = log.Count;
            _entries = [.. log];
            Interlocked.Exchange(ref _removed, removed);
        }

        Interlocked.Increment(ref _version);
    }
}
