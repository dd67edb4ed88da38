using System.Globalization;

namespace GossipLab.Simulation.Items;

/// <summary>How what a node holds of an item compares with the merge of all writes.</summary>
public enum ItemStatus : byte
{
    /// <summary>It holds nothing, and that is right: the item was never written, or was deleted.</summary>
    Absent,

    /// <summary>It holds all newest versions.</summary>
    Current,

    /// <summary>It holds a tombstone, and the item is deleted.</summary>
    Deleted,

    /// <summary>It holds nothing, but the item exists.</summary>
    Missing,

    /// <summary>It holds a value or a tombstone that a newer version supersedes.</summary>
    Stale,

    /// <summary>It holds only newest versions, but not all of them: there are concurrent writes.</summary>
    Partial,

    /// <summary>It holds a value again whose deletion it once knew.</summary>
    Returned,
}

/// <summary>What one node holds of one item.</summary>
/// <param name="Status">How it compares with the merge of all writes.</param>
/// <param name="Versions">The versions, tombstones included, in the order of their writes.</param>
public readonly record struct ItemHolding(ItemStatus Status, IReadOnlyList<ItemVersion> Versions)
{
    /// <summary>Whether a read at the node returns what the merge of all writes gives.</summary>
    public bool IsUpToDate => Status <= ItemStatus.Deleted;

    /// <summary>Whether the node holds a tombstone and no value.</summary>
    public bool IsTombstone => Versions.Count > 0 && Versions.All(version => version.IsTombstone);

    /// <summary>Whether the node holds several values, or a value beside a tombstone. A sum has no siblings.</summary>
    public bool HasSiblings => Versions.Count > 1 && !IsTombstone && !Versions.Any(version => version.IsPartOfSum);

    /// <summary>What a client reads: no value, one, or several siblings. The parts of a sum count as one.</summary>
    public IReadOnlyList<long> Values => ValuesOf(Versions);

    /// <summary>The values as text, for example <c>7</c> or <c>7 | 5</c>; empty without a value.</summary>
    public string Text => string.Join(" | ", Values.Select(value => value.ToString(CultureInfo.InvariantCulture)));

    /// <summary>Returns what a client reads from some versions of an item; see <see cref="Values"/>.</summary>
    /// <param name="versions">Versions of which none supersedes another.</param>
    public static IReadOnlyList<long> ValuesOf(IEnumerable<ItemVersion> versions)
    {
        var live = versions.Where(version => !version.IsTombstone).ToList();
        return live.Exists(version => version.IsPartOfSum)
            ? [live.Aggregate(0L, (sum, version) => unchecked(sum + version.Value))]
            : [.. live.Select(version => version.Value)];
    }
}
