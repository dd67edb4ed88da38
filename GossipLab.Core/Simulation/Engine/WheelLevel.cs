using System.Numerics;
using System.Runtime.CompilerServices;

namespace GossipLab.Core.Simulation.Engine;

/// <summary>
/// A ring of 1,024 slots of unsorted keys. One bit for each slot tells whether it holds keys, so that empty slots cost
/// nothing.
/// </summary>
internal sealed class WheelLevel
{
    public const int Bits = 10;
    public const int Slots = 1 << Bits;

    private const int WordBits = 6;

    private readonly KeyChunks _chunks;
    private readonly ulong[] _filled = new ulong[Slots >> WordBits];
    private readonly int[] _counts = new int[Slots];
    private readonly int[] _first = new int[Slots];

    public WheelLevel(KeyChunks chunks)
    {
        _chunks = chunks;
        Array.Fill(_first, KeyChunks.None);
    }

    /// <summary>Adds a place for a key to a slot.</summary>
    /// <returns>The place, to be filled by the caller.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ref EventKey Add(long slot)
    {
        var index = (int)slot & (Slots - 1);
        var place = _counts[index]++ & (KeyChunks.Size - 1);
        if (place == 0)
        {
            Lengthen(index);
        }

        return ref _chunks.At(_first[index], place);
    }

    /// <summary>
    /// Returns the first slot with keys among the 1,024 slots after the given one; -1 if all are empty.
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

    /// <summary>Returns the first chunk of a slot, or <see cref="KeyChunks.None"/>.</summary>
    public int ChunksOf(long slot) => _first[(int)slot & (Slots - 1)];

    /// <summary>Returns the number of keys in the first chunk of a slot. Its other chunks are full.</summary>
    public int CountInFirst(long slot) => ((CountOf(slot) - 1) & (KeyChunks.Size - 1)) + 1;

    /// <summary>Returns all chunks of a slot to the pool.</summary>
    public void Clear(long slot)
    {
        var index = (int)slot & (Slots - 1);
        for (var chunk = _first[index]; chunk != KeyChunks.None;)
        {
            chunk = _chunks.Return(chunk);
        }

        _first[index] = KeyChunks.None;
        _counts[index] = 0;
        _filled[index >> WordBits] &= ~(1ul << index);
    }

    /// <summary>
    /// Removes the keys that are no longer needed. This may change the order of the remaining keys, which are unsorted
    /// anyway.
    /// </summary>
    /// <param name="from">The first slot to check.</param>
    /// <param name="to">The last slot to check.</param>
    /// <param name="isNeeded">Returns whether a key is needed; called once for each.</param>
    /// <returns>The number of keys removed.</returns>
    public int RemoveUnneeded(long from, long to, Func<EventKey, bool> isNeeded)
    {
        var removed = 0;
        for (var slot = from; slot <= to; slot++)
        {
            var index = (int)slot & (Slots - 1);
            var count = _counts[index];

            // Goes backward from the last key: a removed key is replaced by the last one, which was already checked.
            for (var (chunk, place) = (_first[index], (count - 1) & (KeyChunks.Size - 1)); chunk != KeyChunks.None;)
            {
                var before = _chunks.After(chunk);
                for (; place >= 0; place--)
                {
                    if (!isNeeded(_chunks.At(chunk, place)))
                    {
                        var last = (_counts[index] - 1) & (KeyChunks.Size - 1);
                        _chunks.At(chunk, place) = _chunks.At(_first[index], last);
                        RemoveLast(index);
                    }
                }

                (chunk, place) = (before, KeyChunks.Size - 1);
            }

            removed += count - _counts[index];
        }

        return removed;
    }

    private void RemoveLast(int index)
    {
        if ((--_counts[index] & (KeyChunks.Size - 1)) == 0)
        {
            _first[index] = _chunks.Return(_first[index]);
            _filled[index >> WordBits] &= _counts[index] == 0 ? ~(1ul << index) : ulong.MaxValue;
        }
    }

    private void Lengthen(int index)
    {
        _first[index] = _chunks.Rent(_first[index]);
        _filled[index >> WordBits] |= 1ul << index;
    }

    /// <summary>Copies all keys, in no particular order.</summary>
    /// <returns>The number of keys copied.</returns>
    public int CopyTo(Span<EventKey> keys)
    {
        var copied = 0;
        for (var slot = 0; slot < Slots; slot++)
        {
            var count = CountOf(slot) == 0 ? 0 : CountInFirst(slot);
            for (var chunk = ChunksOf(slot); chunk != KeyChunks.None; chunk = _chunks.After(chunk))
            {
                _chunks[chunk][..count].CopyTo(keys[copied..]);
                (copied, count) = (copied + count, KeyChunks.Size);
            }
        }

        return copied;
    }
}

/// <summary>
/// A pool of chunks of 16 keys for the slots of a timing wheel. The chunk returned last is rented first.
/// </summary>
internal sealed class KeyChunks
{
    public const int Size = 16;
    public const int None = -1;

    private EventKey[] _keys = new EventKey[64 * Size];
    private int[] _next = new int[64];
    private int _free = None;
    private int _used;

    /// <summary>Returns the keys of a chunk.</summary>
    public Span<EventKey> this[int chunk] => _keys.AsSpan(chunk * Size, Size);

    /// <summary>Returns the next chunk of the same slot.</summary>
    public int After(int chunk) => _next[chunk];

    /// <summary>Returns a key of a chunk by reference.</summary>
    public ref EventKey At(int chunk, int place) => ref _keys[chunk * Size + place];

    /// <summary>Rents a chunk from the pool.</summary>
    /// <param name="before">The chunk that follows it in its slot, or <see cref="None"/>.</param>
    public int Rent(int before)
    {
        var chunk = _free;
        if (chunk != None)
        {
            _free = _next[chunk];
        }
        else
        {
            chunk = _used++;
            if (chunk == _next.Length)
            {
                Array.Resize(ref _next, _used + _used / 2);
                Array.Resize(ref _keys, (_used + _used / 2) * Size);
            }
        }

        _next[chunk] = before;
        return chunk;
    }

    /// <summary>Returns a chunk to the pool.</summary>
    /// <returns>The chunk that followed it in its slot.</returns>
    public int Return(int chunk)
    {
        var next = _next[chunk];
        _next[chunk] = _free;
        _free = chunk;
        return next;
    }
}
