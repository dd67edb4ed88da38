using System.Runtime.CompilerServices;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>
/// Event keys in order of time, in a hierarchical timing wheel (Varghese and Lauck 1987): near ones in slots of about a
/// millisecond, later ones in slots of about a second, the rest in a list. A slot is sorted when it is opened. Keys
/// added later for the open slot or for an earlier time go into a small heap.
/// <code>
/// due:   ... open slot | 1,024 near slots of 2^10 us | 1,024 later slots of 2^20 us | far
///        sorted + heap | unsorted                    | unsorted                     | unsorted
/// </code>
/// </summary>
internal sealed class TimingWheel
{
    // The width of a slot is 2 to the power of this, in microseconds.
    private readonly int _slotBits;
    private readonly KeyHeap _early = new();
    private readonly CurrentSlot _open;
    private readonly KeyChunks _chunks = new();
    private readonly WheelLevel _near;
    private readonly WheelLevel _later;
    private List<EventKey> _far = [];
    private List<EventKey> _farBefore = [];
    private long _farBlock = long.MaxValue;

    // Number of the open slot. All keys in slots have higher slot numbers.
    private long _slot = -1;

    // No key in a slot is due before this time; the maximum value if all slots are empty.
    private long _bound = long.MaxValue;

    // Time of the first key in the open slot and the heap; the maximum value if both are empty.
    private long _firstDue = long.MaxValue;
    private bool _isEarlyFirst;

    /// <summary>Creates an empty wheel.</summary>
    /// <param name="slotBits">
    /// The width of a slot is 2 to the power of this, in microseconds. A slot should receive about 16 keys.
    /// </param>
    public TimingWheel(int slotBits = 10)
    {
        _slotBits = slotBits;
        _open = new CurrentSlot(_chunks, slotBits);
        _near = new WheelLevel(_chunks);
        _later = new WheelLevel(_chunks);
    }

    /// <summary>The open slot: the next keys, as far as they are sorted.</summary>
    public CurrentSlot Open => _open;

    public int Count { get; private set; }

    /// <summary>The first key. Valid only after <see cref="NextDue"/> returned that it is due.</summary>
    public ref readonly EventKey First => ref _isEarlyFirst ? ref _early.First : ref _open.First;

    // Writes a key field by field at its final place. A key created elsewhere and copied would be read while its parts
    // are still in the processor's store buffer, which is slow.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(long due, int target, int source, uint ordinal, int body)
    {
        Count++;
        var slot = due >> _slotBits;
        if ((ulong)(slot - _slot - 1) < WheelLevel.Slots)
        {
            _bound = Math.Min(_bound, due);
            _near.Add(slot) = new EventKey(due, target, source, ordinal, body);
            return;
        }

        PlaceElsewhere(new EventKey(due, target, source, ordinal, body));
    }

    /// <summary>
    /// Returns the time of the first key. If that is after the limit, the result may be any time after the limit, so
    /// that no slot is opened too early.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long NextDue(long limit)
    {
        while (_firstDue == long.MaxValue && _bound <= limit && Count > 0)
        {
            Advance(limit);
        }

        return Math.Min(_firstDue, _bound);
    }

    /// <summary>Removes the first key.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void RemoveFirst()
    {
        Count--;
        if (_isEarlyFirst)
        {
            _early.RemoveFirst();
        }
        else
        {
            _open.RemoveFirst();
        }

        ChooseFirst();
    }

    /// <summary>Copies all keys, in no particular order.</summary>
    /// <param name="keys">The destination; as long as <see cref="Count"/>.</param>
    public void CopyTo(Span<EventKey> keys)
    {
        _open.Keys.CopyTo(keys);
        keys = keys[_open.Keys.Length..];
        _early.Keys.CopyTo(keys);
        keys = keys[_early.Keys.Length..];
        keys = keys[_near.CopyTo(keys)..];
        keys = keys[_later.CopyTo(keys)..];
        _far.CopyTo(keys);
    }

    /// <summary>
    /// Removes the keys that are no longer needed, except those in the open slot and the heap, which are due soon.
    /// </summary>
    /// <param name="from">Slots that end before this time, in microseconds, are not changed.</param>
    /// <param name="isNeeded">Returns whether a key is needed.</param>
    public void RemoveUnneeded(long from, Func<EventKey, bool> isNeeded)
    {
        var slot = Math.Max(from >> _slotBits, _slot + 1);
        Count -= _near.RemoveUnneeded(slot, _slot + WheelLevel.Slots, isNeeded);
        var (block, open) = (slot >> WheelLevel.Bits, _slot >> WheelLevel.Bits);
        Count -= _later.RemoveUnneeded(Math.Max(block, open + 1), open + WheelLevel.Slots, isNeeded);
        Count -= _far.RemoveAll(key => !isNeeded(key));
        _bound = _early.Count + _open.Keys.Length == Count ? long.MaxValue : _bound;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void PlaceElsewhere(in EventKey key)
    {
        var slot = key.Due >> _slotBits;
        var distance = slot - _slot;
        if (distance <= 0)
        {
            _early.Add(key);
            ChooseFirst();
            return;
        }

        _bound = Math.Min(_bound, key.Due);
        if (distance <= WheelLevel.Slots)
        {
            _near.Add(slot) = key;
            return;
        }

        var block = slot >> WheelLevel.Bits;
        if (block - (_slot >> WheelLevel.Bits) <= WheelLevel.Slots)
        {
            _later.Add(block) = key;
            return;
        }

        _far.Add(key);
        _farBlock = Math.Min(_farBlock, block);
    }

    // All keys in slots are due later than those in the open slot and the heap, so only these two are compared.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ChooseFirst()
    {
        _isEarlyFirst = _early.Count > 0 && (_open.IsEmpty || _early.First.IsBefore(_open.First));
        _firstDue = _isEarlyFirst ? _early.First.Due : _open.IsEmpty ? long.MaxValue : _open.First.Due;
    }

    // Takes one step to the next slot with keys: opens it, or moves keys of a later level into nearer slots. Does
    // nothing if that slot begins after the limit.
    private void Advance(long limit)
    {
        var slot = _near.FirstAfter(_slot);
        var block = _later.FirstAfter(_slot >> WheelLevel.Bits);
        var nearBlock = slot < 0 ? long.MaxValue : slot >> WheelLevel.Bits;
        var laterBlock = Math.Min(block < 0 ? long.MaxValue : block, _farBlock);
        _bound = laterBlock <= nearBlock
            ? laterBlock << (WheelLevel.Bits + _slotBits) : slot << _slotBits;
        if (_bound > limit)
        {
            return;
        }

        if (laterBlock > nearBlock)
        {
            _slot = slot;
            _open.Fill(_near, slot);
            _bound = _early.Count + _open.Keys.Length == Count ? long.MaxValue : (slot + 1) << _slotBits;
            ChooseFirst();
            return;
        }

        // A slot of a later level begins: its keys move to the slots they now belong to.
        _slot = Math.Max(_slot, (laterBlock << WheelLevel.Bits) - 1);
        if (_farBlock == laterBlock)
        {
            BringFarNearer();
        }
        else
        {
            BringNearer(laterBlock);
        }
    }

    private void BringNearer(long block)
    {
        var count = _later.CountInFirst(block);
        for (var chunk = _later.ChunksOf(block); chunk != KeyChunks.None; chunk = _chunks.After(chunk))
        {
            for (var place = 0; place < count; place++)
            {
                var key = _chunks[chunk][place]; // a copy, as Add may reallocate the chunks
                _near.Add(key.Due >> _slotBits) = key;
            }

            count = KeyChunks.Size;
        }

        _later.Clear(block);
    }

    private void BringFarNearer()
    {
        (_far, _farBefore) = (_farBefore, _far);
        _farBlock = long.MaxValue;
        foreach (var key in _farBefore)
        {
            PlaceElsewhere(key);
        }

        _farBefore.Clear();
    }
}
