using System.Numerics;

namespace GossipLab.Core.Primitives;

/// <summary>
/// Random number generator for one operation of the protocol, for example choosing peers or shuffling a list.
/// SplitMix64: integer arithmetic only, the same numbers on every machine. Created by <see cref="KeyedRandom.Draw"/>
/// and never stored.
/// </summary>
public struct Rng
{
    private const ulong Step = 0x9E3779B97F4A7C15;

    private ulong _state;

    /// <summary>Creates a generator from a hash.</summary>
    /// <param name="seed">The hash; equal seeds give equal sequences.</param>
    public Rng(ulong seed) => _state = seed;

    /// <summary>Returns the next 64 random bits.</summary>
    public ulong Next()
    {
        _state += Step;
        return KeyedRandom.Mix(_state);
    }

    /// <summary>Returns a uniformly distributed number from 0 to <paramref name="bound"/>-1.</summary>
    /// <param name="bound">The number of outcomes; at least 1.</param>
    public int Below(int bound)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bound, 1);
        return (int)Math.BigMul(Next(), (ulong)bound, out _);
    }

    /// <summary>
    /// Returns a uniformly distributed number from 0 to <paramref name="bound"/>-1, for durations in microseconds.
    /// </summary>
    /// <param name="bound">The number of outcomes; at least 1.</param>
    public long Below(long bound)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bound, 1);
        return (long)Math.BigMul(Next(), (ulong)bound, out _);
    }

    /// <summary>Draws the numbers that as many calls of <see cref="Below(int)"/> give, several at once.</summary>
    /// <param name="bound">The number of outcomes; at least 1.</param>
    /// <param name="numbers">Receives the numbers, each from 0 to <paramref name="bound"/>-1.</param>
    public void FillBelow(int bound, Span<ulong> numbers)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bound, 1);
        var lanes = Vector<ulong>.Count;
        var filled = 0;
        if (Vector.IsHardwareAccelerated && numbers.Length >= lanes)
        {
            var states = Vector.CreateSequence(_state + Step, Step);
            var bounds = new Vector<ulong>((ulong)bound);
            for (; filled <= numbers.Length - lanes; filled += lanes)
            {
                // Vectors have no product of 128 bits, so its upper half is made of two smaller ones.
                var bits = KeyedRandom.Mix(states);
                var low = (bits & new Vector<ulong>(uint.MaxValue)) * bounds;
                var high = (bits >> 32) * bounds + (low >> 32);
                (high >> 32).CopyTo(numbers[filled..]);
                states += new Vector<ulong>((ulong)lanes * Step);
            }

            _state += (ulong)filled * Step;
        }

        for (; filled < numbers.Length; filled++)
        {
            numbers[filled] = (ulong)Below(bound);
        }
    }

    /// <summary>Returns true with the given probability.</summary>
    /// <param name="chance">The probability; 0 never returns true, 1 always does.</param>
    public bool Happens(Ratio chance) =>
        !chance.IsZero && Math.BigMul(Next(), chance.Denominator, out _) < chance.Numerator;
}
