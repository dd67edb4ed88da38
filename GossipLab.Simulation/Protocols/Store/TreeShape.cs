using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>
/// The shape of a Merkle tree. Its places are numbered level by level: the root is 0, and its children follow it.
/// </summary>
/// <param name="Children">The number of children of each place above the leaves.</param>
/// <param name="Depth">The number of levels below the root; 0 for a tree that is only its root.</param>
/// <param name="KeysInOrder">The number of keys if they fill the leaves in order; 0 if their hash decides.</param>
internal sealed record TreeShape(int Children, int Depth, int KeysInOrder)
{
    public const int Root = 0;

    public const int MaxLeaves = 1 << 16;

    public int Leaves { get; } = Enumerable.Repeat(Children, Depth).Aggregate(1, (leaves, factor) => leaves * factor);

    /// <summary>The place of the first leaf.</summary>
    public int FirstLeaf => (Leaves - 1) / (Children - 1);

    public int Places => FirstLeaf + Leaves;

    public bool IsLeaf(int place) => place >= FirstLeaf;

    /// <summary>Returns the place of a key's leaf.</summary>
    public int LeafOf(int key) => FirstLeaf + (KeysInOrder > 0
        ? (int)((long)key * Leaves / KeysInOrder)
        : (int)(KeyedRandom.Mix((ulong)key + 1) % (ulong)Leaves));

    /// <summary>Returns the first key of a leaf, counted from the left, if the keys are in order.</summary>
    public int FirstKeyOf(int leaf) => (int)(((long)leaf * KeysInOrder + Leaves - 1) / Leaves);

    public int ParentOf(int place) => (place - 1) / Children;

    public IEnumerable<int> ChildrenOf(int place) => Enumerable.Range(place * Children + 1, Children);

    /// <summary>Returns the places from a key's leaf up to the root.</summary>
    public IEnumerable<int> PathOf(int key)
    {
        for (var place = LeafOf(key); place != Root; place = ParentOf(place))
        {
            yield return place;
        }

        yield return Root;
    }
}
