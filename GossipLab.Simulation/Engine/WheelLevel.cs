using System.Numerics;
using System.Runtime.CompilerServices;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// A ring of 1,024 slots of unsorted events. One bit for each slot tells whether it holds events, so that empty slots
/// cost nothing.
/// </summary>
/// <param name="spare">The unused chunks, which all levels share.</param>
internal sealed class WheelLevel(Stack<WheelLevel.Chunk> spare)
{
    public const int Bits = 10;
    public const int Slots = 1 << Bits;

    private const int WordBits = 6;
    private const int ChunkSize = 16;

    private readonly ulong[] _filled = new ulong[Slots >> WordBits];
    private readonly int[] _counts = new int[Slots];

    // For each slot, its newest chunk. The chunks that follow it are full.
    private readonly Chunk?[] _first = new Chunk?[Slots];

    /// <summary>Adds a place for an event to a slot.</summary>
    /// <returns>The place, to be filled by the caller.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ref ScheduledEvent Add(long slot)
    {
        var index = (int)slot & (Slots - 1);
        var place = _counts[index]++ & (ChunkSize - 1);
        if (place == 0)
        {
            Lengthen(index);
        }

        return ref _first[index]!.Events[place]; // Lengthen has added the chunk.
    }

    /// <summary>
    /// Returns the first slot with events among the 1,024 slots after the given one; -1 if all are empty.
    /// </summary>
    public long FirstAfter(long slot)
    {
        var start = (int)(slot + 1) & (Slots - 1);
        var word = start >> WordBits;
        var bits = _filled[word] & ulong.MaxValue << start;
        for (var step = 0; step <= _filled.Length; step++)
        {
            if (bits != 0)
            {
                var index = (word << WordBits) + BitOperations.TrailingZeroCount(bits);
                return slot + 1 + ((index - start) & (Slots - 1));
            }

            word = (word + 1) & (_filled.Length - 1);
            bits = _filled[word];
        }

        return -1;
    }

    public int CountOf(long slot) => _counts[(int)slot & (Slots - 1)];

    /// <summary>Empties a slot and returns its events chunk by chunk. Events may be added meanwhile.</summary>
    public RemovedChunks Remove(long slot)
    {
        var index = (int)slot & (Slots - 1);
        var removed = new RemovedChunks(_first[index], CountInFirst(index), spare);
        _first[index] = null;
        _counts[index] = 0;
        _filled[index >> WordBits] &= ~(1ul << index);
        return removed;
    }

    /// <summary>Removes the events that are no longer needed from a range of slots, and returns their number.</summary>
    public int RemoveUnneeded(long from, long to, Func<ScheduledEvent, bool> isNeeded)
    {
        var removed = 0;
        for (var slot = FirstAfter(from - 1); slot >= 0 && slot <= to; slot = FirstAfter(slot))
        {
            removed += CountOf(slot);
            foreach (var events in Remove(slot))
            {
                foreach (ref readonly var one in events)
                {
                    if (isNeeded(one))
                    {
                        Add(slot) = one;
                        removed--;
                    }
                }
            }
        }

        return removed;
    }

    /// <summary>Returns all events in no particular order.</summary>
    public IEnumerable<ScheduledEvent> Waiting()
    {
        for (var index = 0; index < Slots; index++)
        {
            var count = CountInFirst(index);
            for (var chunk = _first[index]; chunk is not null; chunk = chunk.Next)
            {
                while (count > 0)
                {
                    yield return chunk.Events[--count];
                }

                count = ChunkSize;
            }
        }
    }

    private int CountInFirst(int index) => ((_counts[index] - 1) & (ChunkSize - 1)) + 1;

    private void Lengthen(int index)
    {
        var chunk = spare.TryPop(out var unused) ? unused : new Chunk();
        chunk.Next = _first[index];
        _first[index] = chunk;
        _filled[index >> WordBits] |= 1ul << index;
    }

    /// <summary>A part of the events of a slot.</summary>
    internal sealed class Chunk
    {
        public Chunk? Next;
        public ChunkEvents Events;
    }

    [InlineArray(ChunkSize)]
    internal struct ChunkEvents
    {
        private ScheduledEvent _event;
    }

    /// <summary>Enumerates chunks, and makes each one spare after it was read.</summary>
    internal ref struct RemovedChunks(Chunk? next, int count, Stack<Chunk> spare)
    {
        private Chunk? _read;

        public ReadOnlySpan<ScheduledEvent> Current { get; private set; }

        public readonly RemovedChunks GetEnumerator() => this;

        public bool MoveNext()
        {
            if (_read is not null)
            {
                spare.Push(_read);
            }

            Current = next is null ? default : next.Events[..count];
            _read = next;
            next = next?.Next;
            count = ChunkSize;
            return _read is not null;
        }
    }
}
