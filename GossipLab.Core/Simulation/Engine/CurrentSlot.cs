namespace GossipLab.Core.Simulation.Engine;

/// <summary>The sorted keys of the slot whose events are being handled.</summary>
internal sealed class CurrentSlot
{
    // Insertion sort is quadratic, but fastest for slots with up to this number of keys.
    private const int InsertionSortThreshold = 20;
    private const long MaxMovesPerKey = 16;

    // Below this number of keys, 64 groups are fine enough; the cost is then mainly the number of groups to go through.
    private const int FineGroupingThreshold = 256;
    private const int MaxStages = 4;
    private const int CoarseBits = 6;
    private const int FineBits = 10;

    private readonly KeyChunks _chunks;
    private readonly int[] _starts = new int[1 << FineBits];
    private readonly int _slotBits;
    private EventKey[] _keys = new EventKey[256];
    private int _next;
    private int _end;

    // For each prefetch stage, the number of keys that were already given to it.
    private readonly int[] _prefetched = new int[MaxStages];

    public CurrentSlot(KeyChunks chunks, int slotBits) => (_chunks, _slotBits) = (chunks, slotBits);

    /// <summary>Index of the first key; equals the number of keys removed from this slot.</summary>
    public int Place => _next;

    public bool IsEmpty => _next == _end;

    /// <summary>The first key. Valid only if the slot is not empty.</summary>
    public ref readonly EventKey First => ref _keys[_next];

    public ReadOnlySpan<EventKey> Keys => _keys.AsSpan(_next, _end - _next);

    public void RemoveFirst() => _next++;

    /// <summary>Returns the keys among the next <c>within</c> that were not given to this stage before.</summary>
    public ReadOnlySpan<EventKey> TakeForPrefetch(int stage, int within)
    {
        ref var given = ref _prefetched[stage];
        var from = given;
        given = Math.Max(from, Math.Min(_next + within, _end));
        return _keys.AsSpan(from, given - from);
    }

    /// <summary>Takes over the keys of a slot and sorts them.</summary>
    public void Fill(WheelLevel level, long slot)
    {
        (_next, _end) = (0, level.CountOf(slot));
        _prefetched.AsSpan().Clear();
        if (_end > _keys.Length)
        {
            _keys = new EventKey[Math.Max(_end, _keys.Length * 2)];
        }

        if (_end <= InsertionSortThreshold)
        {
            Copy(level, slot);
        }
        else
        {
            Group(level, slot, Math.Max(0, _slotBits - (_end < FineGroupingThreshold ? CoarseBits : FineBits)));
        }

        level.Clear(slot);
        SortNearlySorted(_keys.AsSpan(0, _end));
    }

    private void Copy(WheelLevel level, long slot)
    {
        var (place, count) = (0, level.CountInFirst(slot));
        for (var chunk = level.ChunksOf(slot); chunk != KeyChunks.None; chunk = _chunks.After(chunk))
        {
            _chunks[chunk][..count].CopyTo(_keys.AsSpan(place));
            (place, count) = (place + count, KeyChunks.Size);
        }
    }

    // Counting sort by the time within the slot.
    private void Group(WheelLevel level, long slot, int shift)
    {
        var starts = _starts.AsSpan(0, 1 << (_slotBits - shift));
        var mask = (1 << _slotBits) - 1;
        starts.Clear();
        var count = level.CountInFirst(slot);
        for (var chunk = level.ChunksOf(slot); chunk != KeyChunks.None; chunk = _chunks.After(chunk))
        {
            foreach (ref readonly var key in _chunks[chunk][..count])
            {
                starts[((int)key.Due & mask) >> shift]++;
            }

            count = KeyChunks.Size;
        }

        var start = 0;
        foreach (ref var entry in starts)
        {
            (entry, start) = (start, start + entry);
        }

        count = level.CountInFirst(slot);
        for (var chunk = level.ChunksOf(slot); chunk != KeyChunks.None; chunk = _chunks.After(chunk))
        {
            foreach (ref readonly var key in _chunks[chunk][..count])
            {
                _keys[starts[((int)key.Due & mask) >> shift]++] = key;
            }

            count = KeyChunks.Size;
        }
    }

    // The groups leave keys of the same microsecond unordered. Nodes that tick in lockstep have thousands of them.
    private static void SortNearlySorted(Span<EventKey> keys)
    {
        var moves = 0L;
        for (var index = 1; index < keys.Length; index++)
        {
            if (!keys[index].IsBefore(keys[index - 1]))
            {
                continue;
            }

            var key = keys[index];
            var place = index;
            do
            {
                keys[place] = keys[place - 1];
                place--;
            }
            while (place > 0 && key.IsBefore(keys[place - 1]));
            keys[place] = key;
            moves += index - place;
            if (moves > MaxMovesPerKey * keys.Length)
            {
                keys.Sort(static (one, other) => one.IsBefore(other) ? -1 : other.IsBefore(one) ? 1 : 0);
                return;
            }
        }
    }
}
