using System.Numerics;
using System.Runtime.Intrinsics;

namespace GossipLab.Core.Primitives;

/// <summary>
/// A random permutation of the numbers 0 to count-1 that needs no memory per number. It applies a keyed bijection on
/// the next power of two until the result is below count. Each number occurs exactly once.
/// </summary>
public readonly struct Permutation
{
    // Three rounds favored some orders of fewer than 16 numbers by up to 24 %. With seven rounds or more, no bias can
    // be measured.
    private const int Rounds = 8;

    private readonly ulong _key;
    private readonly int _count;
    private readonly int _bits;

    /// <summary>Creates a permutation of the given length.</summary>
    /// <param name="key">The key; equal keys and counts give equal orders.</param>
    /// <param name="count">The number of elements; at least 1.</param>
    public Permutation(ulong key, int count)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        _key = key;
        _count = count;
        _bits = Math.Max(2, BitOperations.Log2((uint)(count - 1) | 1) + 1);
    }

    private Permutation(ulong key, int count, int bits)
    {
        _key = key;
        _count = count;
        _bits = bits;
    }

    /// <summary>Returns the number at a position of the permutation.</summary>
    /// <param name="place">The position; 0 to count-1.</param>
    public int this[int place]
    {
        get
        {
            var number = (uint)place;
            do
            {
                number = Scramble(number);
            }
            while (number >= (uint)_count);
            return (int)number;
        }
    }

    /// <summary>
    /// Returns the numbers at eight consecutive places, which takes little longer than one. Only for permutations of
    /// 4, 8, 16, ... numbers.
    /// </summary>
    /// <param name="place">The first place; places after the last have any number.</param>
    internal Vector256<uint> Eight(int place)
    {
        var mask = Vector256.Create((1u << _bits) - 1);
        var half = _bits / 2;
        var numbers = Vector256.Create((uint)place) + Vector256.Create(0u, 1, 2, 3, 4, 5, 6, 7);
        var key = _key;
        for (var round = 0; round < Rounds; round++)
        {
            numbers = (numbers * Vector256.Create((uint)key | 1) + Vector256.Create((uint)(key >> 32))) & mask;
            numbers ^= numbers >>> half;
            key = KeyedRandom.Mix(key + 0x9E3779B97F4A7C15);
        }

        return numbers;
    }

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    internal Permutation SyncState(StateSerializer state) =>
        new((ulong)state.Sync((long)_key), state.Sync(_count), state.Sync(_bits));

    // Multiplication by an odd number, addition and XOR with a right shift are each a bijection on _bits bits.
    private uint Scramble(uint number)
    {
        var mask = (1u << _bits) - 1;
        var half = Math.Max(1, _bits / 2);
        var key = _key;
        for (var round = 0; round < Rounds; round++)
        {
            number = (number * ((uint)key | 1) + (uint)(key >> 32)) & mask;
            number ^= number >> half;
            key = KeyedRandom.Mix(key + 0x9E3779B97F4A7C15);
        }

        return number;
    }
}
