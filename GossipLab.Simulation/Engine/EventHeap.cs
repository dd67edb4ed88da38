namespace GossipLab.Simulation.Engine;

/// <summary>
/// A binary heap of events, earliest first, for the few events that are due before the wheel's next slot.
/// </summary>
internal sealed class EventHeap
{
    private ScheduledEvent[] _events = new ScheduledEvent[64];

    public int Count { get; private set; }

    /// <summary>The earliest event. Valid only if the heap is not empty.</summary>
    public ref readonly ScheduledEvent First => ref _events[0];

    public ArraySegment<ScheduledEvent> Events => new(_events, 0, Count);

    public void Clear() => Count = 0;

    public void Add(in ScheduledEvent entry)
    {
        if (Count == _events.Length)
        {
            Array.Resize(ref _events, Count * 2);
        }

        var place = Count++;
        while (place > 0 && entry.IsBefore(_events[(place - 1) >> 1]))
        {
            _events[place] = _events[(place - 1) >> 1];
            place = (place - 1) >> 1;
        }

        _events[place].Assign(entry);
    }

    public void RemoveFirst()
    {
        var last = _events[--Count];
        var place = 0;
        for (var child = 1; child < Count; child = 2 * place + 1)
        {
            if (child + 1 < Count && _events[child + 1].IsBefore(_events[child]))
            {
                child++;
            }

            if (!_events[child].IsBefore(last))
            {
                break;
            }

            _events[place] = _events[child];
            place = child;
        }

        _events[place] = last;
    }
}
