using System.Collections;
using System.Collections.Immutable;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>Entries in the order of a rank, and then of their dots. Immutable.</summary>
internal sealed class EntryIndex : IReadOnlyCollection<StoreEntry>
{
    private static readonly Comparer<Row> Order = Comparer<Row>.Create(
        static (one, other) => one.Rank == other.Rank ? one.Dot.CompareTo(other.Dot) : one.Rank.CompareTo(other.Rank));

    private readonly ImmutableSortedSet<Row> _rows;

    public EntryIndex(IEnumerable<StoreEntry> entries, Func<StoreEntry, long> rankOf) =>
        _rows = entries.Select(entry => new Row(rankOf(entry), entry.Dot, entry)).ToImmutableSortedSet(Order);

    private EntryIndex(ImmutableSortedSet<Row> rows) => _rows = rows;

    public int Count => _rows.Count;

    public EntryIndex Add(long rank, StoreEntry entry) => new(_rows.Add(new Row(rank, entry.Dot, entry)));

    public EntryIndex Remove(long rank, StoreEntry entry) => new(_rows.Remove(new Row(rank, entry.Dot, entry)));

    /// <summary>Returns the entries with a rank from one number up to, but without, another.</summary>
    public IEnumerable<StoreEntry> Between(long first, long end) => Between(new Row(first), new Row(end));

    /// <summary>Returns the entries of rank 0 that follow a dot and have its origin.</summary>
    public IEnumerable<StoreEntry> After(Dot dot) => Between(
        new Row(0, dot with { Counter = dot.Counter + 1 }), new Row(0, dot with { Counter = long.MaxValue }));

    public IEnumerator<StoreEntry> GetEnumerator() => _rows.Select(EntryOf).GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private static StoreEntry EntryOf(Row row) => row.Entry!; // Only the bounds of a search have none.

    private IEnumerable<StoreEntry> Between(Row first, Row end)
    {
        var found = _rows.IndexOf(first);
        for (var place = found < 0 ? ~found : found; place < _rows.Count; place++)
        {
            var row = _rows[place];
            if (Order.Compare(row, end) >= 0)
            {
                yield break;
            }

            yield return EntryOf(row);
        }
    }

    // The default dot precedes those of all entries, whose counters begin at 1.
    private sealed record Row(long Rank, Dot Dot = default, StoreEntry? Entry = null);
}
