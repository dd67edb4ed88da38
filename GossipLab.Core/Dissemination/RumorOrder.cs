using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Dissemination;

/// <summary>
/// The send order of queued rumors: a sorted array of keys, each with the number of its subject and the number of its
/// update in the update store. The rumor that is sent next is the last entry, because most changes happen there.
/// Filling a packet reads a few adjacent cache lines. The array has free space on both sides, because in a long queue a
/// sent rumor moves to the very beginning.
/// </summary>
internal struct RumorOrder
{
    // Moving up to this number of entries takes a negligible time.
    private const int Few = 64;

    private Entry[]? _entries;
    private int _first;

    public int Count { get; private set; }

    /// <summary>All entries. The one that is sent first is the last.</summary>
    public readonly ReadOnlySpan<Entry> Entries => _entries.AsSpan(_first, Count);

    private readonly int Room => _entries is null ? 0 : _entries.Length;

    /// <summary>Returns the part of the array with at most the given number of entries that are sent next.</summary>
    public readonly (Entry[]? Array, int First, int End) Next(int most) =>
        (_entries, _first + Math.Max(0, Count - most), _first + Count);

    public void Add(in Entry entry) => Open(PlaceFor(entry.Key), 1)[0] = entry;

    /// <summary>
    /// Returns the index in <see cref="Entries"/> of the rumor about a member, or -1 if there is none.
    /// </summary>
    public readonly int PlaceOf(NodeId subject)
    {
        // A vectorized search of all fields is faster than a loop over the subjects, which are the last of four.
        var fields = MemoryMarshal.Cast<Entry, int>(Entries);
        var place = fields.Length;
        do
        {
            place = fields[..place].LastIndexOf(subject.Index);
        }
        while (place >= 0 && place % 4 != 3);
        return place >> 2;
    }

    public void RemoveAt(int place) => Close(place, 1);

    /// <summary>Keeps the given number of entries: those that are sent first.</summary>
    public void Truncate(int most) => Close(0, Count - most);

    /// <summary>Removes the rumors that fit into a packet and returns them.</summary>
    /// <param name="overhead">Additional size of each update in the packet, in bytes.</param>
    /// <param name="budget">Available space in the packet, in bytes.</param>
    /// <param name="told">Receives the removed entries in send order; long enough for all that can fit.</param>
    /// <returns>The number of removed entries.</returns>
    public int Take(int overhead, int budget, Span<Entry> told)
    {
        // All entries of one rank have the same size. Of each rank, the entries that come first in send order are
        // therefore taken until the packet is full. The result is the same as in memberlist, which searches repeatedly
        // for the first update that fits.
        var count = 0;
        for (var place = Count - 1; place >= 0 && count < told.Length
            && budget >= MessageSize.MinUpdateBytes + overhead;)
        {
            var entries = Entries;
            var rank = entries[place].Rank;
            var cost = entries[place].Bytes + overhead;
            var last = place;
            for (; place >= 0 && entries[place].Rank == rank && cost <= budget && count < told.Length; place--)
            {
                budget -= cost;
                told[count++] = entries[place];
            }

            // Skip the rest of a rank that does not fit.
            var next = place >= 0 && entries[place].Rank == rank ? PlaceFor(Entry.LastKeyOf(rank)) - 1 : place;
            Close(place + 1, last - place);
            place = next;
        }

        return count;
    }

    /// <summary>
    /// Sends all rumors again if they fit into one packet. No entry moves, because the number of transmissions rises
    /// equally for all of them.
    /// </summary>
    /// <param name="overhead">Additional size of each update in the packet, in bytes.</param>
    /// <param name="budget">Available space in the packet, in bytes.</param>
    /// <param name="told">
    /// Receives the entries in send order, with the keys they had before; its length is the number of entries.
    /// </param>
    /// <param name="packets">The number of packets that are sent.</param>
    /// <returns>Whether all rumors fitted and were sent.</returns>
    public readonly bool TrySendAll(int overhead, int budget, Span<Entry> told, int packets)
    {
        var entries = _entries.AsSpan(_first, Count);
        budget -= Count * overhead;
        foreach (ref readonly var entry in entries)
        {
            budget -= entry.Bytes;
        }

        if (budget < 0)
        {
            return false;
        }

        var place = told.Length;
        foreach (ref var entry in entries)
        {
            told[--place] = entry;
            entry = entry.WithTransmissions(packets);
        }

        return true;
    }

    /// <summary>Inserts removed entries again, with later keys.</summary>
    /// <param name="told">The entries in send order.</param>
    public void Reinsert(ReadOnlySpan<Entry> told)
    {
        while (!told.IsEmpty)
        {
            // Entries that belong between the same two neighbors are inserted together.
            var place = PlaceFor(told[0].Key);
            var count = 1;
            while (count < told.Length && (place == 0 || Entries[place - 1].Key > told[count].Key))
            {
                count++;
            }

            var gap = Open(place, count);
            foreach (ref readonly var entry in told[..count])
            {
                gap[--count] = entry;
            }

            told = told[gap.Length..];
        }
    }

    /// <summary>Releases the memory of a long queue. Call when the queue is empty.</summary>
    public void Release()
    {
        _first = 0;
        if (Room > Few)
        {
            _entries = null;
        }
    }

    /// <summary>Writes the entries to a serializer, or reads them from one into an empty order.</summary>
    public void SyncState(StateSerializer state)
    {
        Count = state.Sync(Count);
        if (state.IsReading && Count > 0)
        {
            _entries = new Entry[Count + Count / 4];
        }

        foreach (ref var entry in _entries.AsSpan(_first, Count))
        {
            var key = Entry.KeyOf(state.Sync(entry.Transmits), state.Sync(entry.Bytes), state.Sync(entry.Order));
            entry = new Entry(key, state.Sync(entry.Updates), state.Sync(entry.Subject));
        }
    }

    // Returns the index at which a key belongs.
    private readonly int PlaceFor(ulong key)
    {
        var entries = Entries;

        // Most keys belong near the end, so the search goes back from there in growing steps.
        var low = entries.Length;
        var high = entries.Length;
        for (var step = 1; low > 0 && entries[low - 1].Key <= key; step *= 4)
        {
            high = low - 1;
            low = Math.Max(0, low - step);
        }

        while (low < high)
        {
            var middle = (low + high) >>> 1;
            if (entries[middle].Key > key)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }

    // Opens a gap. In a long queue, the shorter side moves.
    private Span<Entry> Open(int place, int length)
    {
        var isUpper = Count <= Few || Count - place <= place;
        if (isUpper ? _first + Count + length > Room : _first < length)
        {
            MakeRoom(length);
        }

        var from = _first + (isUpper ? place : 0);
        var to = isUpper ? from + length : from - length;
        Move(from, to, isUpper ? Count - place : place);
        if (!isUpper)
        {
            _first -= length;
        }

        Count += length;
        return _entries.AsSpan(_first + place, length);
    }

    private void Close(int place, int length)
    {
        var above = Count - place - length;
        Count -= length;
        if (above <= place || Count <= Few)
        {
            Move(_first + place + length, _first + place, above);
        }
        else
        {
            Move(_first, _first + length, place);
            _first += length;
        }
    }

    private readonly void Move(int from, int to, int count)
    {
        if (count > 0)
        {
            _entries.AsSpan(from, count).CopyTo(_entries.AsSpan(to));
        }
    }

    // Reserves free space. A long queue gets space on both sides, enough that it is rarely moved as a whole.
    private void MakeRoom(int length)
    {
        var old = Entries;
        var needed = Count + length;
        var slack = needed > Few ? needed / 2 + 2 * length : 0;
        var entries = _entries;
        if (Room < needed + slack)
        {
            entries = new Entry[Math.Max(needed + 2 * slack, 2 * Count)];
        }

        _first = slack > 0 ? (entries!.Length - needed) / 2 : 0;
        old.CopyTo(entries.AsSpan(_first));
        _entries = entries;
    }

    /// <summary>
    /// A rumor in the send order. The key combines three numbers: the number of transmissions, then the maximum size
    /// minus the size, then the maximum insertion number minus the insertion number. The first two are the rank.
    /// </summary>
    /// <param name="Key">The sort key; the lowest key is sent first.</param>
    /// <param name="Updates">The number of the update in the update store.</param>
    /// <param name="Subject">The number of the member that the update is about.</param>
    [StructLayout(LayoutKind.Sequential)]
    internal readonly record struct Entry(ulong Key, int Updates, int Subject)
    {
        private const int TransmitsShift = 56;
        private const int RankShift = 40;
        private const ulong MaxBytes = (1UL << (TransmitsShift - RankShift)) - 1;
        private const ulong HighestOrder = (1UL << RankShift) - 1;

        public int Transmits => (int)(Key >> TransmitsShift);

        public int Bytes => (int)(MaxBytes - ((Key >> RankShift) & MaxBytes));

        public long Order => (long)(HighestOrder - (Key & HighestOrder));

        public uint Rank => (uint)(Key >> RankShift);

        /// <summary>Returns the highest possible key of a rank.</summary>
        public static ulong LastKeyOf(uint rank) => ((ulong)rank << RankShift) | HighestOrder;

        /// <summary>Returns the entry after further transmissions.</summary>
        public Entry WithTransmissions(int more) => this with { Key = Key + ((ulong)more << TransmitsShift) };

        public static ulong KeyOf(int transmits, int bytes, long order) => ((ulong)transmits << TransmitsShift)
            | ((MaxBytes - (ulong)bytes) << RankShift) | (HighestOrder - (ulong)order);
    }
}
