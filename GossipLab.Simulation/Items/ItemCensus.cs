using System.Collections.Immutable;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Items;

/// <summary>
/// Counts which nodes hold which version of each item, from the events that the nodes report. The newest versions of
/// an item are the merge of all that any machine holds, running or not, and of the tombstones that were purged.
/// </summary>
public sealed class ItemCensus
{
    private readonly IInitialItems? _initial;
    private ImmutableList<ItemVersion> _writes = [];

    // An item has a record from its first change on. Until then all nodes hold the initial content.
    private Dictionary<int, ItemRecord> _records = [];
    private List<(bool IsRunning, int Behind)> _nodes;
    private (long Revision, int Nodes) _upToDate = (-1, 0);
    private (long Revision, int Item, bool IsMissing) _missing = (-1, 0, false);

    /// <summary>Creates the census of running nodes that all hold the initial content.</summary>
    internal ItemCensus(int nodes, int items, IInitialItems? initial)
    {
        _initial = initial;
        _nodes = [.. Enumerable.Repeat((true, 0), nodes)];
        Count = items;
        Running = nodes;
    }

    /// <summary>Number of items that can be written; their numbers are 0 to this minus 1.</summary>
    public int Count { get; }

    /// <summary>Number of nodes, running or not.</summary>
    public int NodeCount => _nodes.Count;

    /// <summary>Number of running nodes.</summary>
    public int Running { get; private set; }

    /// <summary>The versions that clients have written, in the order of their numbers from 1.</summary>
    public IReadOnlyList<ItemVersion> Writes => _writes;

    /// <summary>The version that was written last; null before the first write.</summary>
    public ItemVersion? LastWrite => _writes.IsEmpty ? null : _writes[^1];

    /// <summary>Number of pairs of a running node and an item of which the node is not up to date.</summary>
    public long StaleCopies { get; private set; }

    /// <summary>Whether nodes run, and all of them are up to date for all items.</summary>
    public bool IsConverged => Running > 0 && StaleCopies == 0;

    /// <summary>The items that were written or lost anywhere, in rising order.</summary>
    public IEnumerable<int> ChangedItems => _records.Keys.Order();

    /// <summary>Number of deleted items that have returned at a running node.</summary>
    public int ReturnedItems => _records.Values.Count(record => record.Returned > 0);

    /// <summary>
    /// Number of written values that no later writer had read, and that a concurrent write supersedes or that were
    /// lost with a disk. Nodes that have not met the winning write yet may still hold them.
    /// </summary>
    public int LostWrites => _records.Values.Sum(record => record.LostWrites);

    /// <summary>Counts the changes of the census, so that a reader can tell that nothing has changed.</summary>
    public long Revision { get; private set; }

    /// <summary>Returns what a node holds of an item; for a stopped node, what is on its disk.</summary>
    /// <param name="node">The node.</param>
    /// <param name="item">The number of the item.</param>
    public ItemHolding Of(NodeId node, int item)
    {
        if (_records.TryGetValue(item, out var record))
        {
            return record[node.Index];
        }

        return _initial?.Find(item) is { } initial ? new(ItemStatus.Current, [initial]) : new(ItemStatus.Absent, []);
    }

    /// <summary>Returns the versions of an item that no other supersedes, tombstones included.</summary>
    /// <param name="item">The number of the item.</param>
    public IReadOnlyList<ItemVersion> NewestOf(int item) =>
        _records.TryGetValue(item, out var record) ? record.Newest : Of(new NodeId(0), item).Versions;

    /// <summary>Returns the versions that clients have written to an item, the latest first.</summary>
    /// <param name="item">The number of the item.</param>
    public IEnumerable<ItemVersion> WritesOf(int item) => _records.GetValueOrDefault(item)?.Writes ?? [];

    /// <summary>Returns the number of running nodes that are up to date for an item.</summary>
    /// <param name="item">The number of the item.</param>
    public int CountUpToDate(int item) => Running - (_records.GetValueOrDefault(item)?.Behind ?? 0);

    /// <summary>Returns the number of running nodes whose holding of an item meets a condition.</summary>
    /// <param name="item">The number of the item.</param>
    /// <param name="meets">The condition.</param>
    public int CountNodes(int item, Func<ItemHolding, bool> meets) => Enumerable.Range(0, NodeCount)
        .Count(node => _nodes[node].IsRunning && meets(Of(new NodeId(node), item)));

    /// <summary>Returns the number of running nodes that are up to date for all items.</summary>
    public int CountUpToDateNodes()
    {
        // The lab asks after every event.
        if (_upToDate.Revision != Revision)
        {
            _upToDate = (Revision, _nodes.Count(node => node is (true, 0)));
        }

        return _upToDate.Nodes;
    }

    /// <summary>Returns the number of items for which a node is not up to date.</summary>
    /// <param name="node">The node, running or not.</param>
    public int CountStale(NodeId node) => _nodes[node.Index].Behind;

    /// <summary>Returns whether a node runs; a paused node does.</summary>
    /// <param name="node">The node.</param>
    public bool IsRunning(NodeId node) => _nodes[node.Index].IsRunning;

    /// <summary>
    /// Returns whether a node has neither got nor purged a newest tombstone that another one holds. It can be up to
    /// date all the same, because that depends only on what a client reads.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="item">The number of the item.</param>
    public bool LacksTombstone(NodeId node, int item) =>
        _records.TryGetValue(item, out var record) && record.LacksTombstone(node.Index);

    /// <summary>Returns whether a running node lacks a tombstone; see <see cref="LacksTombstone"/>.</summary>
    /// <param name="item">The number of the item.</param>
    public bool IsTombstoneMissing(int item)
    {
        // The stage asks for each node.
        if ((_missing.Revision, _missing.Item) != (Revision, item))
        {
            _missing = (Revision, item, Enumerable.Range(0, NodeCount)
                .Any(node => _nodes[node].IsRunning && LacksTombstone(new NodeId(node), item)));
        }

        return _missing.IsMissing;
    }

    /// <summary>Returns whether an item is deleted, and an old value has returned at a running node.</summary>
    /// <param name="item">The number of the item.</param>
    public bool IsBack(int item) => _records.TryGetValue(item, out var record) && record.Returned > 0
        && Array.TrueForAll(record.Newest, version => version.IsTombstone);

    /// <summary>Returns whether a version is one of <see cref="LostWrites"/>.</summary>
    /// <param name="version">A version of this run.</param>
    public bool IsLost(ItemVersion version)
    {
        ArgumentNullException.ThrowIfNull(version);
        return _records.TryGetValue(version.Item, out var record) && record.IsLost(version);
    }

    /// <summary>Returns the version of a write; null if there is none.</summary>
    /// <param name="item">The number of the item.</param>
    /// <param name="write">The number of the write; 0 for the initial content.</param>
    public ItemVersion? FindVersion(int item, long write)
    {
        if (write == 0)
        {
            return _initial?.Find(item);
        }

        return write > 0 && write <= _writes.Count ? _writes[(int)write - 1] : null;
    }

    /// <summary>Returns an independent copy of the census.</summary>
    internal ItemCensus Copy()
    {
        var copy = (ItemCensus)MemberwiseClone();
        copy._records = _records.ToDictionary(entry => entry.Key, entry => entry.Value.Copy());
        copy._nodes = [.. _nodes];
        return copy;
    }

    /// <summary>Adds the version of the next write, before its node keeps it.</summary>
    internal void NoteWrite(ItemVersion version)
    {
        _writes = _writes.Add(version);
        RecordOf(version.Item).NoteWrite(version);
        Revision++;
    }

    /// <summary>Applies an event of the kind <see cref="NodeEventKind.ItemChanged"/>.</summary>
    /// <exception cref="InvalidOperationException">The payload reports a write that never was.</exception>
    internal void Change(int node, in NodeEvent what)
    {
        var version = FindVersion(what.Item, what.Number)
            ?? throw new InvalidOperationException($"n{node} reports the unknown write {what.Number}");
        var record = RecordOf(version.Item);
        var newest = record.Newest;
        if (what.ItemState == ItemState.Gone)
        {
            record.Take(node, version);
        }
        else
        {
            record.Give(node, version);
        }

        Judge(record, node, newest);
    }

    /// <summary>Stops counting a node. Its disk keeps its items.</summary>
    internal void Stop(int node) => SetRunning(node, false);

    /// <summary>Counts a node that was restarted or added.</summary>
    internal void Start(int node, bool keepsDisk)
    {
        if (!keepsDisk)
        {
            Wipe(node);
        }

        SetRunning(node, true);
    }

    private void Wipe(int node)
    {
        for (var item = 0; item < Count; item++)
        {
            if (_initial?.Find(item) is not null)
            {
                RecordOf(item);
            }
        }

        var isNew = node == NodeCount;
        if (isNew)
        {
            _nodes.Add((false, 0));
        }

        foreach (var record in _records.Values)
        {
            if (isNew)
            {
                record.AddNode();
            }

            var newest = record.Newest;
            record.Wipe(node);
            Judge(record, node, newest);
        }
    }

    private void SetRunning(int node, bool isRunning)
    {
        var step = isRunning ? 1 : -1;
        _nodes[node] = (isRunning, _nodes[node].Behind);
        Running += step;
        Revision++;
        foreach (var record in _records.Values)
        {
            CountRunning(record, record[node], step);
        }
    }

    private ItemRecord RecordOf(int item)
    {
        if (!_records.TryGetValue(item, out var record))
        {
            record = new ItemRecord(NodeCount, _initial?.Find(item));
            _records.Add(item, record);
        }

        return record;
    }

    // A change of the newest versions concerns all nodes.
    private void Judge(ItemRecord record, int changed, ItemVersion[] newestBefore)
    {
        Revision++;
        var (first, last) = record.Newest == newestBefore ? (changed, changed) : (0, NodeCount - 1);
        for (var node = first; node <= last; node++)
        {
            Tally(record, node, -1);
            record.Judge(node);
            Tally(record, node, 1);
        }
    }

    private void Tally(ItemRecord record, int node, int step)
    {
        var holding = record[node];
        var (isRunning, behind) = _nodes[node];
        if (!holding.IsUpToDate)
        {
            _nodes[node] = (isRunning, behind + step);
        }

        if (isRunning)
        {
            CountRunning(record, holding, step);
        }
    }

    private void CountRunning(ItemRecord record, ItemHolding holding, int step)
    {
        if (!holding.IsUpToDate)
        {
            record.Behind += step;
            StaleCopies += step;
        }

        if (holding.Status == ItemStatus.Returned)
        {
            record.Returned += step;
        }
    }
}
