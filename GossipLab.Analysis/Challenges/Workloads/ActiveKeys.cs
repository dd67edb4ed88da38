using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// The keys that the clients of one run use at the moment. As in Maelstrom, each is twice as popular as the next, its
/// values count from 1, and a new key replaces it after a number of writes. A short run has fewer keys that last
/// longer, so that its requests meet.
/// </summary>
internal sealed class ActiveKeys
{
    private const int MaxRequestsOfShortRun = 2_000;

    private readonly (int Key, int Writes)[] _slots;
    private readonly int _writesPerKey;
    private int _nextKey;

    public ActiveKeys(Challenge challenge)
    {
        var isShort = challenge.Rate * challenge.Duration.TotalSeconds <= MaxRequestsOfShortRun;
        _nextKey = isShort ? 3 : 10;
        _writesPerKey = isShort ? 40 : 16;
        _slots = [.. Enumerable.Range(0, _nextKey).Select(key => (key, 0))];
    }

    /// <summary>Draws a key to read.</summary>
    public int Read(ref Rng rng) => _slots[DrawSlot(ref rng)].Key;

    /// <summary>Draws a key to write, and returns it with its next value.</summary>
    public (int Key, int Value) Write(ref Rng rng)
    {
        ref var slot = ref _slots[DrawSlot(ref rng)];
        if (slot.Writes == _writesPerKey)
        {
            slot = (_nextKey, 0);
            _nextKey++;
        }

        slot.Writes++;
        return slot;
    }

    /// <summary>Returns a new key that gets no other write, and its value.</summary>
    public (int Key, int Value) WriteOnce()
    {
        _nextKey++;
        return (_nextKey - 1, 1);
    }

    private int DrawSlot(ref Rng rng)
    {
        var slot = 0;
        while (slot < _slots.Length - 1 && rng.Below(2) == 0)
        {
            slot++;
        }

        return slot;
    }
}
