using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>
/// Fills a packet with what a digest lacks. The entries of an origin go in rising order, so that the receiver's counter
/// never passes one that was left out. The origins take turns, so that none waits behind a large one.
/// </summary>
internal static class DeltaPacker
{
    /// <summary>Returns a range for each origin of which the receiver has less.</summary>
    /// <param name="own">The sender's entries.</param>
    /// <param name="theirs">The receiver's counters.</param>
    /// <param name="room">The bytes that the ranges may take.</param>
    /// <param name="rng">Decides the order of the origins.</param>
    public static List<OriginRange> Pack(Replica own, VersionVector theirs, int room, Rng rng)
    {
        var fills = own.Seen.Dots.Where(top => !theirs.Covers(top))
            .Select(top => new RangeFill(own, top with { Counter = theirs[top.Origin] }, top.Counter)).ToList();
        var waiting = new Queue<RangeFill>(fills.OrderBy(_ => rng.Next()));
        while (waiting.TryDequeue(out var fill))
        {
            if (fill.NextBytes > room)
            {
                continue;
            }

            room -= fill.NextBytes;
            fill.TakeNext();
            if (fill.HasMore)
            {
                waiting.Enqueue(fill);
            }
        }

        return fills.ConvertAll(fill => fill.ToRange());
    }

    private sealed class RangeFill(Replica own, Dot from, long top)
    {
        private readonly List<StoreEntry> _entries = [];
        private StoreEntry? _next = own.EntriesAfter(from).FirstOrDefault();
        private long _to = from.Counter;

        public bool HasMore => _next is not null;

        /// <summary>The size of the next entry, and of the head of the range if nothing was taken yet.</summary>
        public int NextBytes => (_to == from.Counter ? StoreSizes.Line : 0) + (_next?.Bytes ?? 0);

        // If no entry is left, the range also covers the counters of those that were superseded.
        public void TakeNext()
        {
            if (_next is { } entry)
            {
                _entries.Add(entry);
                _next = own.EntriesAfter(entry.Dot).FirstOrDefault();
            }

            _to = HasMore ? _entries[^1].Dot.Counter : top;
        }

        public OriginRange ToRange() => new(from, _to, top, _entries);
    }
}
