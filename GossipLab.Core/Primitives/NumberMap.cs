using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace GossipLab.Core.Primitives;

/// <summary>
/// Hash table from non-negative integers to values, with linear probing. Designed for few entries: an empty table uses
/// no memory, and memory is allocated only when the table grows. A value is stored next to its key, so that a lookup
/// reads a single place in memory. The order of the entries is deterministic, but results must not depend on it.
/// </summary>
/// <typeparam name="TValue">The type of the values.</typeparam>
internal struct NumberMap<TValue>
    where TValue : struct
{
    private const int MinLength = 4;
    private const int KeptWhenEmpty = 64;

    private Entry[]? _entries;

    // The slot where the search for a number starts is the number's 32-bit hash shifted right by this number of bits.
    // Stored here, so that the length need not be read from the array.
    private int _shift;

    /// <summary>Number of entries in the table.</summary>
    public int Count { get; private set; }

    /// <summary>Number of slots, empty ones included.</summary>
    public readonly int Length => _entries is null ? 0 : _entries.Length;

    private readonly int Mask => (int)(uint.MaxValue >> _shift);

    public readonly bool Contains(int number) => PlaceOf(number) >= 0;

    public readonly bool TryFind(int number, out TValue value)
    {
        var place = PlaceOf(number);
        value = place < 0 ? default : _entries![place].Value;
        return place >= 0;
    }

    /// <summary>Reads the number in a slot.</summary>
    /// <returns>Whether the slot is in use.</returns>
    public readonly bool TryRead(int place, out int number)
    {
        number = _entries![place].Key - 1;
        return number >= 0;
    }

    /// <summary>
    /// Returns the slot of a number, or -1 if the table does not contain it. Valid until the next change.
    /// </summary>
    public readonly int PlaceOf(int number)
    {
        if (_entries is not { } entries)
        {
            return -1;
        }

        var place = SlotOf(entries, number);
        return At(entries, place).Key == 0 ? -1 : place;
    }

    /// <summary>Returns the value of a number, or a null reference. Valid until the next change.</summary>
    public readonly ref TValue Find(int number) =>
        ref PlaceOf(number) is >= 0 and var place ? ref At(place) : ref Unsafe.NullRef<TValue>();

    /// <summary>Adds all numbers to a list, in the order of their slots.</summary>
    public readonly void AddNumbers(List<int> numbers)
    {
        foreach (ref readonly var entry in _entries.AsSpan())
        {
            if (entry.Key != 0)
            {
                numbers.Add(entry.Key - 1);
            }
        }
    }

    /// <summary>Removes all entries from the table.</summary>
    public void Clear() => Reset(0);

    /// <summary>Removes all entries and makes room for the given number of new ones.</summary>
    public void Reset(int capacity)
    {
        var length = capacity == 0 ? 0 : (int)BitOperations.RoundUpToPowerOf2((uint)(capacity * 4 / 3 + 2));
        Count = 0;
        if (Length < length || Length > Math.Max(KeptWhenEmpty, 2 * length))
        {
            _entries = null;
        }

        _entries.AsSpan().Clear();
        if (Length < length)
        {
            Resize(length);
        }
    }

    public readonly ref TValue At(int place) => ref _entries![place].Value;

    /// <summary>Stores the value of a number and replaces an existing one.</summary>
    /// <returns>Whether the number is new in the table.</returns>
    public bool Put(int number, in TValue value)
    {
        if (_entries is null || (Count + 1) * 4 > _entries.Length * 3)
        {
            Resize(Math.Max(MinLength, 2 * Length));
        }

        ref var entry = ref _entries![SlotOf(_entries, number)]; // allocated above if necessary
        var isNew = entry.Key == 0;
        entry.Key = number + 1;
        entry.Value = value;
        if (isNew)
        {
            Count++;
        }

        return isNew;
    }

    /// <summary>Removes a number and its value.</summary>
    /// <returns>Whether the table contained the number.</returns>
    public bool Remove(int number)
    {
        var slot = PlaceOf(number);
        if (slot < 0)
        {
            return false;
        }

        if (--Count == 0 && Length > KeptWhenEmpty)
        {
            _entries = null;
        }
        else
        {
            CloseGap(slot);
        }

        return true;
    }

    /// <summary>Returns an independent copy of the table.</summary>
    public readonly NumberMap<TValue> Copy()
    {
        var copy = default(NumberMap<TValue>);
        copy.CopyFrom(this);
        return copy;
    }

    public void CopyFrom(in NumberMap<TValue> other)
    {
        Count = other.Count;
        _shift = other._shift;
        if (Count == 0)
        {
            _entries = null;
            return;
        }

        if (Length != other.Length)
        {
            _entries = new Entry[other.Length];
        }

        other._entries!.CopyTo(_entries!, 0); // The array exists: it was allocated above or before.
    }

    /// <summary>Writes the table to a serializer, or reads it from one.</summary>
    /// <param name="state">The serializer.</param>
    /// <param name="pass">Writes or reads one value.</param>
    public void SyncState(StateSerializer state, Func<StateSerializer, TValue, TValue> pass)
    {
        var count = state.Sync(Count);
        if (!state.IsReading)
        {
            for (var place = 0; place < Length; place++)
            {
                if (TryRead(place, out var number))
                {
                    state.Sync(number);
                    pass(state, At(place));
                }
            }

            return;
        }

        this = default;
        while (count-- > 0)
        {
            Put(state.Sync(0), pass(state, default));
        }
    }

    private readonly int Home(int number) => (int)((uint)number * 0x9E3779B9 >> _shift);

    // The mask keeps slots within the array, so that no bounds check is needed. A bounds check would read the array's
    // length, and with it a cache line that is not needed otherwise. Callers pass the array in a local variable: for a
    // field, the compiler would add a null check that reads the same cache line.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref T At<T>(T[] array, int place) =>
        ref Unsafe.Add(ref MemoryMarshal.GetArrayDataReference(array), place);

    // Returns the slot of a number, or the free slot where it belongs.
    private readonly int SlotOf(Entry[] entries, int number)
    {
        var slot = Home(number);
        var mask = Mask;
        for (var key = At(entries, slot).Key; key != 0 && key != number + 1; key = At(entries, slot).Key)
        {
            slot = (slot + 1) & mask;
        }

        return slot;
    }

    // Moves up the entries that a search would no longer reach, so that no tombstones are needed.
    private readonly void CloseGap(int gap)
    {
        var entries = _entries!;
        var mask = Mask;
        for (var slot = (gap + 1) & mask; entries[slot].Key != 0; slot = (slot + 1) & mask)
        {
            var home = Home(entries[slot].Key - 1);
            if (((slot - home) & mask) >= ((slot - gap) & mask))
            {
                entries[gap] = entries[slot];
                gap = slot;
            }
        }

        entries[gap] = default;
    }

    private void Resize(int length)
    {
        var entries = _entries;
        _entries = new Entry[length];
        _shift = 32 - BitOperations.Log2((uint)length);
        foreach (ref readonly var entry in entries.AsSpan())
        {
            if (entry.Key != 0)
            {
                _entries[SlotOf(_entries, entry.Key - 1)] = entry;
            }
        }
    }

    private struct Entry
    {
        public TValue Value;

        // The number plus one; 0 if the slot is empty.
        public int Key;
    }
}
