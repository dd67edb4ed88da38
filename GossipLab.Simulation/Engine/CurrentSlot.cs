namespace GossipLab.Simulation.Engine;

/// <summary>The sorted events of the slot whose events are being handled.</summary>
internal sealed class CurrentSlot
{
    private const int MaxStages = 4;

    private ScheduledEvent[] _events = new ScheduledEvent[256];
    private int _next;
    private int _end;

    // For each prefetch stage, the number of events that were already given to it.
    private readonly int[] _prefetched = new int[MaxStages];

    public EventSorter Sorter { get; } = new();

    /// <summary>Index of the first event; equals the number of events removed from this slot.</summary>
    public int Place => _next;

    public bool IsEmpty => _next == _end;

    /// <summary>The first event. Valid only if the slot is not empty.</summary>
    public ref readonly ScheduledEvent First => ref _events[_next];

    public ArraySegment<ScheduledEvent> Events => new(_events, _next, _end - _next);

    public void Clear() => _next = _end;

    public void RemoveFirst() => _next++;

    /// <summary>Returns the events among the next <c>within</c> that were not given to this stage before.</summary>
    public ReadOnlySpan<ScheduledEvent> TakeForPrefetch(int stage, int within)
    {
        ref var given = ref _prefetched[stage];
        var from = given;
        given = Math.Max(from, Math.Min(_next + within, _end));
        return _events.AsSpan(from, given - from);
    }

    /// <summary>Takes over the events of a slot and sorts them.</summary>
    public void Fill(WheelLevel level, long slot)
    {
        _next = 0;
        _end = level.CountOf(slot);
        _prefetched.AsSpan().Clear();
        if (_end > _events.Length)
        {
            _events = new ScheduledEvent[Math.Max(_end, _events.Length * 2)];
        }

        var free = _events.AsSpan();
        foreach (var chunk in level.Remove(slot))
        {
            chunk.CopyTo(free);
            free = free[chunk.Length..];
        }

        Sorter.Sort(_events.AsSpan(0, _end));
    }
}
