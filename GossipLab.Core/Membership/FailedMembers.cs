using System.Numerics;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>
/// The failed members that a node tries to reconnect to, long after they were removed from its member table (Serf's
/// failed members).
/// </summary>
internal struct FailedMembers
{
    // Member numbers are below 2^20. The other bits of an entry hold the time of the failure in microseconds. It wraps
    // around, so times are comparable within 101 days; the longest reconnect timeout is 30 days.
    private const int IdBits = 20;
    private const long IdMask = (1 << IdBits) - 1;

    private long[]? _entries;

    public int Count { get; private set; }

    private readonly Span<long> Entries => _entries.AsSpan(0, Count);

    public readonly NodeId this[int place] => new((int)(Entries[place] & IdMask));

    public readonly bool Contains(NodeId id) => PlaceOf(id) >= 0;

    public void Add(NodeId id, Instant since)
    {
        Remove(id);
        if (_entries is null || Count == _entries.Length)
        {
            Array.Resize(ref _entries, Count + 4 + Count / 4);
        }

        _entries[Count++] = since.Microseconds << IdBits | (uint)id.Index;
    }

    public void Remove(NodeId id)
    {
        if (PlaceOf(id) is >= 0 and var place)
        {
            Entries[place] = Entries[^1];
            Count--;
        }
    }

    public void Clear() => Count = 0;

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state)
    {
        Count = state.Sync(Count);
        if (state.IsReading && Count > 0)
        {
            _entries = new long[Count];
        }

        foreach (ref var entry in Entries)
        {
            entry = state.Sync(entry);
        }
    }

    /// <summary>Removes the members that failed before a given time.</summary>
    public void RemoveFailedBefore(Instant before)
    {
        for (var place = Count - 1; place >= 0; place--)
        {
            if (unchecked(Entries[place] - (before.Microseconds << IdBits)) < 0)
            {
                Remove(this[place]);
            }
        }
    }

    /// <summary>Removes all but the members that failed last.</summary>
    public void KeepNewest(int count)
    {
        Entries.Sort(static (left, right) => Math.Sign(unchecked(right - left)));
        Count = Math.Min(Count, count);
    }

    private readonly int PlaceOf(NodeId id)
    {
        var rest = Entries;
        while (rest.Length >= Vector<long>.Count
            && !Vector.Any(new Vector<long>(rest) & new Vector<long>(IdMask), id.Index))
        {
            rest = rest[Vector<long>.Count..];
        }

        while (!rest.IsEmpty && (rest[0] & IdMask) != id.Index)
        {
            rest = rest[1..];
        }

        return rest.IsEmpty ? -1 : Count - rest.Length;
    }
}
