using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// A sparse matrix with a row for each node and a column for each member. All nodes learn of a member's change within
/// seconds, so the few columns in use stay in the cache; a table for each node would not. A column is a hash table
/// while few nodes have an entry, and an array otherwise.
/// </summary>
/// <typeparam name="T">What a node stores about a member.</typeparam>
internal sealed class MemberColumns<T>
    where T : struct
{
    // A column becomes an array when more than one in this many nodes has an entry.
    private const int ArrayShare = 16;

    // It becomes a hash table again when fewer than one in this many have.
    private const int HashShare = 128;
    private const int MaxSpare = 16;

    private readonly Stack<Column> _spareColumns = [];
    private readonly Stack<T[]> _spareArrays = [];
    private Column?[] _columns = [];
    private NumberSet _members;
    private int _nodes;

    /// <summary>Makes room for the row of a node.</summary>
    public void MakeRoomFor(int node) => _nodes = Math.Max(_nodes, node + 1);

    /// <summary>Returns an entry, or a null reference. Valid until an entry is added or removed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ref T Find(int node, int member)
    {
        if (ColumnOf(member) is not { } column)
        {
            return ref Unsafe.NullRef<T>();
        }

        if (column.All is not { } all)
        {
            return ref column.Few.Find(node);
        }

        return ref column.Nodes.Contains(node) ? ref all[node] : ref Unsafe.NullRef<T>();
    }

    /// <summary>Prefetches the place of an entry if its column is an array.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Prefetch(int node, int member)
    {
        if (ColumnOf(member) is { All: { } all })
        {
            CacheLine.FetchElement(all, node);
        }
    }

    /// <summary>Returns the first member after the given one for which a node has an entry; -1 if none.</summary>
    public int NextMember(int node, int member)
    {
        do
        {
            member = _members.After(member);
        }
        while (member >= 0 && Unsafe.IsNullRef(ref Find(node, member)));
        return member;
    }

    /// <summary>Adds an entry that does not exist.</summary>
    public void Add(int node, int member, in T value)
    {
        var column = ColumnOf(member) ?? AddColumn(member);
        if (column.All is null ? (column.Count + 1) * ArrayShare > _nodes : node >= column.All.Length)
        {
            UseArray(column);
        }

        column.Count++;
        if (column.All is { } all)
        {
            all[node] = value;
            column.Nodes.Add(node);
        }
        else
        {
            column.Few.Put(node, value);
        }
    }

    /// <summary>Removes an entry that exists.</summary>
    public void Remove(int node, int member)
    {
        var column = _columns[member]!; // It has the entry.
        column.Few.Remove(node);
        column.Nodes.Remove(node);
        if (--column.Count * HashShare < _nodes && column.All is { } all)
        {
            UseHashTable(column, all);
        }

        if (column.Count == 0)
        {
            _columns[member] = null;
            _members.Remove(member);
            Keep(_spareColumns, column);
        }
    }

    /// <summary>Removes all rows, and keeps some arrays for another run.</summary>
    public void Reset()
    {
        for (var member = _members.After(-1); member >= 0; member = _members.After(member))
        {
            if (_columns[member]?.All is { } all)
            {
                Keep(_spareArrays, all);
            }
        }

        Array.Clear(_columns);
        _members.Clear();
        _nodes = 0;
    }

    /// <summary>Writes all entries to a serializer, or reads them from one into an empty matrix.</summary>
    /// <param name="state">The serializer.</param>
    /// <param name="sync">Writes or reads one entry.</param>
    public void SyncState(StateSerializer state, Func<StateSerializer, T, T> sync)
    {
        _nodes = state.Sync(_nodes);
        for (var member = state.Sync(_members.After(-1)); member >= 0; member = state.Sync(_members.After(member)))
        {
            var column = ColumnOf(member) ?? AddColumn(member);
            column.Count = state.Sync(column.Count);
            if (state.Sync(column.All is null))
            {
                column.Few.SyncState(state, sync);
                continue;
            }

            column.All ??= new T[_nodes];
            column.Nodes.SyncState(state);
            for (var node = column.Nodes.After(-1); node >= 0; node = column.Nodes.After(node))
            {
                column.All[node] = sync(state, column.All[node]);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Column? ColumnOf(int member) => (uint)member < (uint)_columns.Length ? _columns[member] : null;

    private Column AddColumn(int member)
    {
        if (member >= _columns.Length)
        {
            Array.Resize(ref _columns, Math.Max(Math.Max(member + 1, _nodes), 2 * _columns.Length));
        }

        _members.Add(member);
        var column = _spareColumns.TryPop(out var spare) ? spare : new Column();
        _columns[member] = column;
        return column;
    }

    private void UseArray(Column column)
    {
        var all = column.All ?? (_spareArrays.TryPop(out var spare) ? spare : []);
        if (all.Length < _nodes)
        {
            Array.Resize(ref all, Math.Max(_nodes, all.Length + all.Length / 4));
        }

        for (var place = 0; place < column.Few.Length; place++)
        {
            if (column.Few.TryRead(place, out var node))
            {
                all[node] = column.Few.At(place);
                column.Nodes.Add(node);
            }
        }

        column.Few.Clear();
        column.All = all;
    }

    private void UseHashTable(Column column, T[] all)
    {
        for (var node = column.Nodes.After(-1); node >= 0; node = column.Nodes.After(node))
        {
            column.Few.Put(node, all[node]);
        }

        column.Nodes.Clear();
        column.All = null;
        Keep(_spareArrays, all);
    }

    private static void Keep<TSpare>(Stack<TSpare> spares, TSpare unused)
    {
        if (spares.Count < MaxSpare)
        {
            spares.Push(unused);
        }
    }

    private sealed class Column
    {
        // Either the array with the set of nodes whose places are in use, or the hash table.
        public T[]? All;
        public NumberSet Nodes;
        public NumberMap<T> Few;
        public int Count;
    }
}
