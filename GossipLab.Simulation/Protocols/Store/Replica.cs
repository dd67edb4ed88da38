using System.Collections.Immutable;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>
/// The entries of one node. It is immutable, so that nodes, disks and checkpoints share what is equal. Hashes and sizes
/// are updated with each change: a round without a difference costs nothing per key.
/// </summary>
internal sealed record Replica
{
    /// <summary>Creates a replica with values that have no gaps between their counters.</summary>
    public Replica(TreeShape shape, IReadOnlyList<StoreEntry> values)
    {
        Shape = shape;
        Entries = new EntryIndex(values, entry => RankOf(entry.Item));
        ByDot = new EntryIndex(values, _ => 0);
        var hashes = new ulong[shape.Places];
        foreach (var entry in values)
        {
            Seen = Seen.With(entry.Dot);
            Bytes += entry.Bytes;
            foreach (var place in shape.PathOf(entry.Item))
            {
                hashes[place] += entry.Hash;
            }
        }

        Hashes = [.. hashes];
        HashOfValues = hashes[TreeShape.Root];
    }

    public TreeShape Shape { get; }

    /// <summary>All entries, leaf by leaf and key by key.</summary>
    public EntryIndex Entries { get; private init; }

    /// <summary>For each place of the tree, the sum of the hashes of the entries below it.</summary>
    public ImmutableList<ulong> Hashes { get; private init; }

    /// <summary>The sum of the hashes of all entries that are no tombstones.</summary>
    public ulong HashOfValues { get; private init; }

    /// <summary>The size of all entries in a message.</summary>
    public int Bytes { get; private init; }

    /// <summary>For each origin, the counter up to which nothing is missing. Only digests raise others'.</summary>
    public VersionVector Seen { get; init; } = VersionVector.Empty;

    /// <summary>For each origin, the highest counter of a tombstone that was purged.</summary>
    public VersionVector Purged { get; init; } = VersionVector.Empty;

    public int TombstoneCount => GraceStarts.Count;

    private EntryIndex ByDot { get; init; }

    // The tombstones, in the order in which their grace times began.
    private EntryIndex Tombstones { get; init; } = new([], _ => 0);

    private ImmutableSortedDictionary<Dot, long> GraceStarts { get; init; } =
        ImmutableSortedDictionary<Dot, long>.Empty;

    public IEnumerable<StoreEntry> EntriesOf(int key) => Entries.Between(RankOf(key), RankOf(key) + 1);

    public IEnumerable<StoreEntry> EntriesOfLeaf(int leaf) =>
        Entries.Between((long)leaf * ItemNames.MaxCount, (leaf + 1L) * ItemNames.MaxCount);

    /// <summary>Returns the entries of a dot's origin with higher counters, in rising order.</summary>
    public IEnumerable<StoreEntry> EntriesAfter(Dot dot) => ByDot.After(dot);

    /// <summary>Returns the tombstones whose grace time began before a reading of the clock.</summary>
    public IEnumerable<StoreEntry> TombstonesBefore(TimeSpan clock) => Tombstones.Between(long.MinValue, clock.Ticks);

    public bool Contains(StoreEntry entry) => EntriesOf(entry.Item).Any(held => held.Dot == entry.Dot);

    /// <summary>Returns the replica with a further entry.</summary>
    /// <param name="entry">An entry that it does not hold.</param>
    /// <param name="graceStart">For a tombstone, the reading of the clock from which its grace time counts.</param>
    public Replica Add(StoreEntry entry, TimeSpan graceStart)
    {
        var added = this with
        {
            Entries = Entries.Add(RankOf(entry.Item), entry),
            ByDot = ByDot.Add(0, entry),
            Hashes = HashesWith(entry.Item, entry.Hash),
            Bytes = Bytes + entry.Bytes,
        };
        if (!entry.IsTombstone)
        {
            return added with { HashOfValues = HashOfValues + entry.Hash };
        }

        return added with
        {
            Tombstones = Tombstones.Add(graceStart.Ticks, entry),
            GraceStarts = GraceStarts.SetItem(entry.Dot, graceStart.Ticks),
        };
    }

    /// <summary>Returns the replica without an entry that it holds.</summary>
    public Replica Remove(StoreEntry entry)
    {
        var removed = this with
        {
            Entries = Entries.Remove(RankOf(entry.Item), entry),
            ByDot = ByDot.Remove(0, entry),
            Hashes = HashesWith(entry.Item, 0 - entry.Hash),
            Bytes = Bytes - entry.Bytes,
        };
        if (!entry.IsTombstone)
        {
            return removed with { HashOfValues = HashOfValues - entry.Hash };
        }

        return removed with
        {
            Tombstones = Tombstones.Remove(GraceStarts[entry.Dot], entry),
            GraceStarts = GraceStarts.Remove(entry.Dot),
        };
    }

    private long RankOf(int key) => (long)Shape.LeafOf(key) * ItemNames.MaxCount + key;

    private ImmutableList<ulong> HashesWith(int key, ulong change) =>
        Shape.PathOf(key).Aggregate(Hashes, (hashes, place) => hashes.SetItem(place, hashes[place] + change));
}
