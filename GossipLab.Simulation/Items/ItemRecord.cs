using System.Collections.Immutable;

namespace GossipLab.Simulation.Items;

/// <summary>The versions of one item: who holds which, and which of them are the newest.</summary>
internal sealed class ItemRecord
{
    private static readonly NodeItem Nothing = new([], [], ItemStatus.Absent);

    private NodeItem[] _nodes;

    // The versions that a machine holds, with the number of these machines.
    private List<(ItemVersion Version, int Holders)> _held = [];

    // Tombstones that a node has purged. The item stays deleted when the last of them is gone.
    private ItemVersion[] _purged = [];

    // The numbers of the writes of values that a later writer had read.
    private ImmutableHashSet<long> _read = [];
    private HashSet<ItemVersion> _newest = [];
    private int _newestValues;
    private int _valueWrites;

    /// <summary>Creates the record of an item that all nodes hold alike.</summary>
    /// <param name="nodes">The number of nodes.</param>
    /// <param name="initial">The version that they hold; null for none.</param>
    public ItemRecord(int nodes, ItemVersion? initial)
    {
        _nodes = new NodeItem[nodes];
        Array.Fill(_nodes, initial is null ? Nothing : new NodeItem([initial], [], ItemStatus.Current));
        if (initial is not null)
        {
            _held.Add((initial, nodes));
            SetNewest([initial]);
        }
    }

    /// <summary>The versions that no other supersedes, in the order of their writes. Replaced on a change.</summary>
    public ItemVersion[] Newest { get; private set; } = [];

    /// <summary>The versions that clients have written, the latest first.</summary>
    public ImmutableStack<ItemVersion> Writes { get; private set; } = [];

    /// <summary>Number of running nodes that are not up to date. The census keeps it.</summary>
    public int Behind { get; set; }

    /// <summary>Number of running nodes at which the item has returned. The census keeps it.</summary>
    public int Returned { get; set; }

    /// <summary>Number of written values that are superseded or gone, and that no later writer had read.</summary>
    public int LostWrites => _valueWrites - _read.Count - Newest.Count(IsUnreadValue);

    public ItemHolding this[int node] => new(_nodes[node].Status, _nodes[node].Held);

    public ItemRecord Copy()
    {
        var copy = (ItemRecord)MemberwiseClone();
        copy._nodes = [.. _nodes];
        copy._held = [.. _held];
        return copy;
    }

    /// <summary>Returns whether a write is gone although no later writer had read it.</summary>
    public bool IsLost(ItemVersion version) => IsUnreadValue(version) && !_newest.Contains(version);

    /// <summary>Returns whether a machine holds a newest tombstone that a node neither holds nor has purged.</summary>
    public bool LacksTombstone(int node) => _held.Exists(one => one.Version.IsTombstone && _newest.Contains(one.Version)
        && !_nodes[node].Held.Contains(one.Version) && !_nodes[node].Purged.Contains(one.Version));

    /// <summary>Adds a node that holds nothing. Its status is not yet judged.</summary>
    public void AddNode() => _nodes = [.. _nodes, Nothing];

    /// <summary>Counts a write before its node keeps it.</summary>
    public void NoteWrite(ItemVersion version)
    {
        Writes = Writes.Push(version);
        if (!version.IsTombstone)
        {
            _valueWrites++;
        }

        foreach (var held in _nodes[version.Write.Node.Index].Held)
        {
            if (IsUnreadValue(held) && version.Supersedes(held))
            {
                _read = _read.Add(held.Write.Number);
            }
        }
    }

    /// <summary>Gives a node a version in place of those that it supersedes.</summary>
    public void Give(int node, ItemVersion version)
    {
        var before = _nodes[node].Held;
        _nodes[node].Held = Merge(before, version);
        if (_nodes[node].Held == before)
        {
            return;
        }

        Retain(version);
        foreach (var replaced in before.Where(version.Supersedes))
        {
            Release(replaced);
        }
    }

    /// <summary>Takes a version from a node.</summary>
    public void Take(int node, ItemVersion version)
    {
        ref var item = ref _nodes[node];
        if (!item.Held.Contains(version))
        {
            return;
        }

        if (version.IsTombstone)
        {
            item.Purged = Merge(item.Purged, version);
            _purged = Merge(_purged, version);
        }

        item.Held = Array.FindAll(item.Held, held => held != version);
        Release(version);
    }

    /// <summary>Takes everything from a node, as the loss of its disk does.</summary>
    public void Wipe(int node)
    {
        var before = _nodes[node].Held;
        _nodes[node] = Nothing with { Status = _nodes[node].Status };
        foreach (var version in before)
        {
            Release(version);
        }
    }

    /// <summary>Compares a node with the newest versions, and stores the result.</summary>
    public void Judge(int node) => _nodes[node].Status = StatusOf(_nodes[node]);

    // Keeps the versions that no other supersedes.
    private static ItemVersion[] Merge(ItemVersion[] versions, ItemVersion added)
    {
        if (Array.Exists(versions, version => version == added || version.Supersedes(added)))
        {
            return versions;
        }

        return [.. versions.Where(version => !added.Supersedes(version)).Append(added).OrderBy(NumberOf)];
    }

    private static long NumberOf(ItemVersion version) => version.Write.Number;

    private bool IsUnreadValue(ItemVersion version) =>
        !version.IsTombstone && version.Write.Number > 0 && !_read.Contains(version.Write.Number);

    private ItemStatus StatusOf(NodeItem item)
    {
        var values = Array.FindAll(item.Held, version => !version.IsTombstone);
        if (!Array.TrueForAll(values, _newest.Contains))
        {
            var wasDeleted = values.Any(value => item.Purged.Any(tombstone => tombstone.Supersedes(value)));
            return wasDeleted ? ItemStatus.Returned : ItemStatus.Stale;
        }

        if (values.Length > 0)
        {
            return values.Length == _newestValues ? ItemStatus.Current : ItemStatus.Partial;
        }

        return (item.Held.Length > 0, _newestValues > 0) switch
        {
            (false, false) => ItemStatus.Absent,
            (false, true) => ItemStatus.Missing,
            (true, false) => ItemStatus.Deleted,
            (true, true) => ItemStatus.Stale,
        };
    }

    private void Retain(ItemVersion version)
    {
        var place = _held.FindIndex(entry => entry.Version == version);
        if (place >= 0)
        {
            _held[place] = (version, _held[place].Holders + 1);
            return;
        }

        _held.Add((version, 1));
        SetNewest(Merge(Newest, version));
    }

    private void Release(ItemVersion version)
    {
        var place = _held.FindIndex(entry => entry.Version == version);
        if (_held[place].Holders > 1)
        {
            _held[place] = (version, _held[place].Holders - 1);
            return;
        }

        // A newest version that nobody holds any more cannot spread, so older ones take its place.
        _held.RemoveAt(place);
        if (_newest.Contains(version) && !_purged.Contains(version))
        {
            SetNewest(_held.Select(entry => entry.Version).Aggregate(_purged, Merge));
        }
    }

    private void SetNewest(ItemVersion[] versions)
    {
        if (versions != Newest)
        {
            Newest = versions;
            _newest = [.. versions];
            _newestValues = versions.Count(version => !version.IsTombstone);
        }
    }

    private record struct NodeItem(ItemVersion[] Held, ItemVersion[] Purged, ItemStatus Status);
}
