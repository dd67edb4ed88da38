using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Labs.Clusters;

/// <summary>How the stage draws what a node holds of a key. A range of keys has the highest of their looks.</summary>
public enum CellLook : byte
{
    /// <summary>The key does not exist.</summary>
    Empty,

    /// <summary>A tombstone that no running node lacks.</summary>
    Tombstone,

    /// <summary>The value that all running nodes hold.</summary>
    Same,

    /// <summary>The siblings that all running nodes hold.</summary>
    Siblings,

    /// <summary>A tombstone, while a running node holds the value or lacks the tombstone.</summary>
    NewTombstone,

    /// <summary>All siblings, which a running node lacks.</summary>
    NewSiblings,

    /// <summary>The newest value, which a running node lacks.</summary>
    Newest,

    /// <summary>Only some of the siblings.</summary>
    SomeSiblings,

    /// <summary>A tombstone, although the key was written again.</summary>
    OldTombstone,

    /// <summary>A value that is out of date.</summary>
    Stale,

    /// <summary>Nothing, although the key exists.</summary>
    Missing,

    /// <summary>A value whose deletion the node once knew, or that of a deleted key that is back.</summary>
    Returned,
}

/// <summary>Divides the keys into cells, and finds their looks.</summary>
public static class ItemCells
{
    /// <summary>Maximum number of cells of a node. With more keys, a cell is a range.</summary>
    public const int MaxCount = 64;

    /// <summary>Returns the number of cells for a number of keys.</summary>
    public static int CountFor(int keys) => Math.Min(keys, MaxCount);

    /// <summary>Returns the cell of a key.</summary>
    public static int CellOf(int key, int keys) => (int)((long)key * CountFor(keys) / keys);

    /// <summary>Returns the look of one key at a node.</summary>
    public static CellLook LookOf(ItemCensus census, NodeId node, int key)
    {
        var holding = census.Of(node, key);
        var isSettled = IsSettled(census, key);
        bool IsShared() => isSettled && !census.IsTombstoneMissing(key);
        return holding.Status switch
        {
            ItemStatus.Absent => CellLook.Empty,
            ItemStatus.Deleted => IsShared() ? CellLook.Tombstone : CellLook.NewTombstone,
            ItemStatus.Current when census.LacksTombstone(node, key)
                && !holding.Versions.Any(version => version.IsPartOfSum) => CellLook.SomeSiblings,
            ItemStatus.Current when holding.HasSiblings => IsShared() ? CellLook.Siblings : CellLook.NewSiblings,
            ItemStatus.Current => isSettled ? CellLook.Same : CellLook.Newest,
            ItemStatus.Partial when !holding.Versions[0].IsPartOfSum => CellLook.SomeSiblings,
            ItemStatus.Missing => CellLook.Missing,
            ItemStatus.Returned => CellLook.Returned,
            ItemStatus.Stale when census.IsBack(key) => CellLook.Returned,
            _ => holding.IsTombstone ? CellLook.OldTombstone : CellLook.Stale,
        };
    }

    /// <summary>Returns the looks of the cells of a node.</summary>
    /// <param name="census">What the nodes hold.</param>
    /// <param name="node">The node.</param>
    /// <param name="changed">The <see cref="ItemCensus.ChangedItems"/>.</param>
    public static CellLook[] Of(ItemCensus census, NodeId node, List<int> changed)
    {
        var looks = new CellLook[CountFor(census.Count)];
        foreach (var key in changed.Concat(FindUnchanged(changed, census.Count)))
        {
            var cell = CellOf(key, census.Count);
            looks[cell] = (CellLook)Math.Max((byte)looks[cell], (byte)LookOf(census, node, key));
        }

        return looks;
    }

    /// <summary>Returns the key that each cell stands for: its first that is behind anywhere, else its first.</summary>
    /// <param name="census">What the nodes hold.</param>
    /// <param name="changed">The <see cref="ItemCensus.ChangedItems"/>.</param>
    public static int[] KeysOf(ItemCensus census, List<int> changed)
    {
        int[] keys = [.. Enumerable.Range(0, CountFor(census.Count)).Select(cell => FirstKeyOf(cell, census.Count))];
        foreach (var key in changed.Where(key => !IsSettled(census, key)).Reverse())
        {
            keys[CellOf(key, census.Count)] = key;
        }

        return keys;
    }

    private static bool IsSettled(ItemCensus census, int key) => census.CountUpToDate(key) == census.Running;

    private static int FirstKeyOf(int cell, int keys) =>
        (int)(((long)cell * keys + CountFor(keys) - 1) / CountFor(keys));

    // One key of each cell stands for all that were never written, so that these cost nothing.
    private static IEnumerable<int> FindUnchanged(List<int> changed, int keys)
    {
        for (var cell = 0; cell < CountFor(keys); cell++)
        {
            var key = FirstKeyOf(cell, keys);
            var end = FirstKeyOf(cell + 1, keys);
            while (key < end && changed.BinarySearch(key) >= 0)
            {
                key++;
            }

            if (key < end)
            {
                yield return key;
            }
        }
    }
}
