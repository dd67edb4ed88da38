using System.Numerics;
using System.Runtime.CompilerServices;

namespace GossipLab.Core.Primitives;

/// <summary>
/// Set of small non-negative integers, stored as one bit per number. An empty set that was never used takes no memory.
/// </summary>
internal struct NumberSet
{
    private const int WordBits = 6;

    private ulong[]? _words;

    /// <summary>Returns whether the set contains a number.</summary>
    /// <param name="number">At least 0.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly bool Contains(int number)
    {
        var word = number >> WordBits;
        return _words is { } words && (uint)word < (uint)words.Length && (words[word] >> number & 1) != 0;
    }

    /// <summary>Returns the lowest number of the set above the given one; -1 if there is none.</summary>
    /// <param name="number">At least -1.</param>
    public readonly int After(int number)
    {
        var words = _words.AsSpan();
        var mask = ulong.MaxValue << number + 1;
        for (var word = number + 1 >> WordBits; word < words.Length; word++, mask = ulong.MaxValue)
        {
            if ((words[word] & mask) != 0)
            {
                return (word << WordBits) + BitOperations.TrailingZeroCount(words[word] & mask);
            }
        }

        return -1;
    }

    /// <summary>Writes the set to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state)
    {
        var length = state.Sync(_words?.Length ?? 0);
        if (state.IsReading)
        {
            _words = new ulong[length];
        }

        foreach (ref var word in _words.AsSpan())
        {
            word = (ulong)state.Sync((long)word);
        }
    }

    /// <summary>Adds a number to the set.</summary>
    /// <param name="number">At least 0.</param>
    public void Add(int number)
    {
        var word = number >> WordBits;
        if (word >= (_words?.Length ?? 0))
        {
            Array.Resize(ref _words, Math.Max(word + 1, 2 * (_words?.Length ?? 0)));
        }

        _words![word] |= 1ul << number; // The array exists: it was allocated above if necessary.
    }

    /// <summary>Removes a number from the set.</summary>
    /// <param name="number">At least 0.</param>
    public readonly void Remove(int number)
    {
        if (Contains(number))
        {
            _words![number >> WordBits] &= ~(1ul << number);
        }
    }

    /// <summary>Removes all numbers and keeps the memory.</summary>
    public readonly void Clear() => _words.AsSpan().Clear();

    /// <summary>Returns an independent copy of the set.</summary>
    public readonly NumberSet Copy() => new() { _words = (ulong[]?)_words?.Clone() };
}
