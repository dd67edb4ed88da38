using System.Runtime.CompilerServices;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// Events in order of time, in a hierarchical timing wheel (Varghese and Lauck 1987): near ones in slots of about a
/// millisecond, later ones in slots of about a second, the rest in a list. A slot is sorted when it is opened. Events
/// added later for the open slot or for an earlier time go into a small heap.
/// <code>
/// due:   ... open slot | 1,024 near slots of 2^10 us | 1,024 later slots of 2^20 us | far
///        sorted + heap | unsorted                    | unsorted                     | unsorted
/// </code>
/// </summary>
internal sealed class TimingWheel
{
    // The width of a slot is 2 to the power of this, in microseconds.
    private int _slotBits;
    private readonly EventHeap _early = new();
    private readonly CurrentSlot _open = new();
    private readonly WheelLevel _near;
    private readonly WheelLevel _later;
    private List<ScheduledEvent> _far = [];
    private List<ScheduledEvent> _farBefore = [];
    private long _farBlock = long.MaxValue;

    // Number of the open slot. All events in slots have higher slot numbers.
    private long _slot = -1;

    // No event in a slot is due before this time; the maximum value if all slots are empty.
    private long _bound = long.MaxValue;

    // Time of the first event in the open slot and the heap; the maximum value if both are empty.
    private long _firstDue = long.MaxValue;
    private bool _isEarlyFirst;

    /// <summary>Creates a wheel. Call <see cref="Reset"/> before its first use.</summary>
    public TimingWheel()
    {
        var spare = new Stack<WheelLevel.Chunk>();
        _near = new WheelLevel(spare);
        _later = new WheelLevel(spare);
    }

    /// <summary>The open slot: the next events, as far as they are sorted.</summary>
    public CurrentSlot Open => _open;

    public int Count { get; private set; }

    /// <summary>The first event. Valid only after <see cref="NextDue"/> returned that it is due.</summary>
    public ref readonly ScheduledEvent First => ref _isEarlyFirst ? ref _early.First : ref _open.First;

    /// <summary>Removes all events and returns to time zero.</summary>
    /// <param name="slotBits">
    /// The width of a slot is 2 to the power of this, in microseconds. A slot should receive about 16 events.
    /// </param>
    public void Reset(int slotBits)
    {
        RemoveUnneeded(0, static _ => false);
        _open.Clear();
        _early.Clear();
        _slotBits = slotBits;
        _slot = -1;
        Count = 0;
        _farBlock = long.MaxValue;
        _bound = long.MaxValue;
        _firstDue = long.MaxValue;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(in ScheduledEvent entry)
    {
        Count++;
        var slot = entry.Due >> _slotBits;
        if ((ulong)(slot - _slot - 1) < WheelLevel.Slots)
        {
            _bound = Math.Min(_bound, entry.Due);
            _near.Add(slot).Assign(entry);
            return;
        }

        PlaceElsewhere(entry);
    }

    /// <summary>
    /// Returns the time of the first event. If that is after the limit, the result may be any time after the limit, so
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

    /// <summary>Removes the first event.</summary>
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

    /// <summary>Returns all events in no particular order. The wheel must not change meanwhile.</summary>
    public IEnumerable<ScheduledEvent> Waiting() =>
        _open.Events.Concat(_early.Events).Concat(_near.Waiting()).Concat(_later.Waiting()).Concat(_far);

    /// <summary>
    /// Removes the events that are no longer needed, except those in the open slot and the heap, which are due soon.
    /// </summary>
    /// <param name="from">Slots that end before this time, in microseconds, are not changed.</param>
    /// <param name="isNeeded">Returns whether an event is needed.</param>
    public void RemoveUnneeded(long from, Func<ScheduledEvent, bool> isNeeded)
    {
        var slot = Math.Max(from >> _slotBits, _slot + 1);
        Count -= _near.RemoveUnneeded(slot, _slot + WheelLevel.Slots, isNeeded);
        var block = slot >> WheelLevel.Bits;
        var open = _slot >> WheelLevel.Bits;
        Count -= _later.RemoveUnneeded(Math.Max(block, open + 1), open + WheelLevel.Slots, isNeeded);
        Count -= _far.RemoveAll(entry => !isNeeded(entry));
        if (_early.Count + _open.Events.Count == Count)
        {
            _bound = long.MaxValue;
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void PlaceElsewhere(in ScheduledEvent entry)
    {
        var slot = entry.Due >> _slotBits;
        var distance = slot - _slot;
        if (distance <= 0)
        {
            _early.Add(entry);
            ChooseFirst();
            return;
        }

        _bound = Math.Min(_bound, entry.Due);
        if (distance <= WheelLevel.Slots)
        {
            _near.Add(slot).Assign(entry);
            return;
        }

        var block = slot >> WheelLevel.Bits;
        if (block - (_slot >> WheelLevel.Bits) <= WheelLevel.Slots)
        {
            _later.Add(block).Assign(entry);
            return;
        }

        _far.Add(entry);
        _farBlock = Math.Min(_farBlock, block);
    }

    // All events in slots are due later than those in the open slot and the heap, so only these two are compared.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void ChooseFirst()
    {
        _isEarlyFirst = _early.Count > 0 && (_open.IsEmpty || _early.First.IsBefore(_open.First));
        if (_isEarlyFirst)
        {
            _firstDue = _early.First.Due;
        }
        else
        {
            _firstDue = _open.IsEmpty ? long.MaxValue : _open.First.Due;
        }
    }

    // Takes one step to the next slot with events: opens it, or moves events of a later level into nearer slots. Does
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
            _bound = _early.Count + _open.Events.Count == Count ? long.MaxValue : (slot + 1) << _slotBits;
            ChooseFirst();
            return;
        }

        // A slot of a later level begins: its events move to the slots they now belong to.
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
        foreach (var chunk in _later.Remove(block))
        {
            foreach (ref readonly var entry in chunk)
            {
                _near.Add(entry.Due >> _slotBits) = entry;
            }
        }
    }

    private void BringFarNearer()
    {
        (_far, _farBefore) = (_farBefore, _far);
        _farBlock = long.MaxValue;
        foreach (var entry in _farBefore)
        {
            PlaceElsewhere(entry);
        }

        _farBefore.Clear();
    }
}
