using System.Globalization;
using System.Runtime.InteropServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Simulation.Observers;

/// <summary>
/// Counts which running nodes hold the newest value; updated with every change. The newest values are those with the
/// highest generation held by any running node. There can be several if a tie-break splits the cluster.
/// </summary>
public sealed class ValueCensus
{
    private List<HeldValue> _newest = [];
    private ValueHolders _holders = new();
    private int _holding;

    /// <summary>The highest generation held by a running node.</summary>
    public Generation Newest { get; private set; } = Generation.Zero;

    /// <summary>Number of running nodes that hold a value of the newest generation; 0 while no value was set.</summary>
    public int Informed => Newest == Generation.Zero ? 0 : _holding;

    /// <summary>The same as <see cref="Informed"/>, but of conflicting values only the one that most hold.</summary>
    public int Agreeing => _newest.Count > 1 ? _newest.Max(static held => held.Holders) : Informed;

    /// <summary>Number of running nodes.</summary>
    public int Running { get; private set; }

    /// <summary>
    /// The different values of the newest generation that nodes hold now, in the order in which they appeared.
    /// </summary>
    public IReadOnlyList<HeldValue> Values => _newest;

    /// <summary>Whether all running nodes hold the same newest value.</summary>
    public bool IsConverged => Running > 0 && _holding == Running && _newest.Count <= 1;

    /// <summary>A newest value and the number of running nodes that hold it.</summary>
    /// <param name="Value">The value as clients read it.</param>
    /// <param name="Writer">The node at which the value was set.</param>
    /// <param name="Holders">Number of running nodes that hold the value.</param>
    /// <param name="Slot">Number of its color, 1 to 3. From the third value on, all share 3.</param>
    /// <param name="Fingerprint">Distinguishes sets of siblings that have the same highest writer.</param>
    public readonly record struct HeldValue(long Value, NodeId Writer, int Holders, int Slot, ulong Fingerprint)
    {
        /// <summary>The numbers that these nodes keep beside <see cref="Value"/> as siblings; mostly none.</summary>
        public IReadOnlyList<long> Others { get => field ?? []; init; }

        /// <summary>Returns all numbers that these nodes keep, for example <c>7 and 5</c>.</summary>
        /// <param name="separator">The text between two numbers.</param>
        public string Name(string separator = " and ") => string.Join(
            separator, Others.Prepend(Value).Select(number => number.ToString(CultureInfo.InvariantCulture)));
    }

    /// <summary>Returns the color of what a node holds: 1 to 3 if it is a newest value, otherwise 0.</summary>
    /// <param name="store">The node's store.</param>
    public int SlotOf(in ValueStore store)
    {
        if (store.Current.Generation != Newest || Newest == Generation.Zero)
        {
            return 0;
        }

        foreach (var held in _newest)
        {
            if (held.Fingerprint == store.Fingerprint)
            {
                return held.Slot;
            }
        }

        return 0;
    }

    /// <summary>Returns the color of a value on its way: 1 to 3 if it is a newest value, otherwise 0.</summary>
    /// <param name="value">The value to look up.</param>
    public int SlotOf(in VersionedValue value)
    {
        if (value.Generation != Newest || Newest == Generation.Zero)
        {
            return 0;
        }

        var asSibling = 0;
        foreach (var held in _newest)
        {
            if (held.Value == value.Value && held.Writer == value.Writer)
            {
                return held.Slot;
            }

            if (held.Others.Contains(value.Value))
            {
                asSibling = held.Slot;
            }
        }

        return asSibling;
    }

    /// <summary>Returns an independent copy of the census.</summary>
    internal ValueCensus Copy()
    {
        var copy = (ValueCensus)MemberwiseClone();
        copy._newest = [.. _newest];
        copy._holders = _holders.Copy();
        return copy;
    }

    /// <summary>
    /// Returns whether a node runs and holds exactly this value and the value is the newest one. If there are several
    /// newest values, only the first is recognized.
    /// </summary>
    internal bool Knows(int node, in VersionedValue value) => _holders.Knows(node, value);

    /// <summary>Returns whether a node runs and holds the value that <see cref="Knows"/> recognizes.</summary>
    internal bool HoldsSpreadingValue(int node) => _holders.KnowsTold(node);

    /// <summary>Changes whenever <see cref="Knows"/> begins to recognize another value; above 0.</summary>
    internal int SpreadingVersion => _holders.ToldVersion;

    /// <summary>Prefetches what a change of a node's value reads.</summary>
    internal void Prefetch(int node) => _holders.Prefetch(node);

    /// <summary>Starts the census with nodes that all hold the same value.</summary>
    /// <param name="nodes">The number of nodes; at least 1.</param>
    /// <param name="store">The store of each node.</param>
    internal void Begin(int nodes, in ValueStore store)
    {
        Change(new NodeId(0), store);
        _holders.GiveAll(nodes);
        Running = nodes;
        _holding = nodes;
        _newest[0] = _newest[0] with { Holders = nodes };
    }

    /// <summary>Updates the census after a running node's value changed or the node started.</summary>
    internal void Change(NodeId node, in ValueStore store)
    {
        if (_newest.Count == 1 && !store.HasSiblings && _holders.TryCatchUp(node.Index, store.Current))
        {
            _holding++;
            ref var newest = ref CollectionsMarshal.AsSpan(_newest)[0];
            newest = new HeldValue(newest.Value, newest.Writer, _holding, newest.Slot, newest.Fingerprint);
            return;
        }

        Forget(node);
        var held = new ValueHolders.Held(store.Current, store.Fingerprint, 0) { Others = store.OtherNumbers() };
        Running++;
        if (held.Value.Generation > Newest || (_holding == 0 && held.Value.Generation == Newest))
        {
            StartWith(held.Value);
        }

        _holders.Give(node.Index, held);
        if (held.Value.Generation == Newest)
        {
            Add(held);
        }
        else if (_holding == 0)
        {
            Recount();
        }
    }

    /// <summary>Removes a node that no longer runs.</summary>
    internal void Drop(NodeId node)
    {
        Forget(node);
        if (_holding == 0)
        {
            Recount();
        }
    }

    // Called when no node holds a value of this generation yet.
    private void StartWith(in VersionedValue value)
    {
        _newest.Clear();
        _holding = 0;
        Newest = value.Generation;
        _holders.Tell(value);
    }

    // If two values are set at the same time, no node holds the losing one in the end; then the next value is tracked.
    private void TellAnother(in VersionedValue gone)
    {
        if (gone == _holders.Told && _newest is [var next, ..])
        {
            _holders.Tell(new VersionedValue(next.Value, Newest, next.Writer));
        }
    }

    private void Forget(NodeId node)
    {
        if (_holders.Take(node.Index) is { } old)
        {
            Running--;
            if (old.Value.Generation == Newest)
            {
                Remove(old);
            }
        }
    }

    private void Add(in ValueHolders.Held value)
    {
        _holding++;
        for (var index = 0; index < _newest.Count; index++)
        {
            if (_newest[index].Fingerprint == value.Fingerprint)
            {
                _newest[index] = _newest[index] with { Holders = _newest[index].Holders + 1 };
                return;
            }
        }

        _newest.Add(new HeldValue(value.Value.Value, value.Value.Writer, 1, FreeSlot(), value.Fingerprint)
        {
            Others = value.Others,
        });
    }

    private int FreeSlot()
    {
        for (var slot = 1; slot < 3; slot++)
        {
            if (!_newest.Exists(held => held.Slot == slot))
            {
                return slot;
            }
        }

        return 3;
    }

    private void Remove(in ValueHolders.Held value)
    {
        _holding--;
        for (var index = 0; index < _newest.Count; index++)
        {
            if (_newest[index].Fingerprint == value.Fingerprint)
            {
                _newest[index] = _newest[index] with { Holders = _newest[index].Holders - 1 };
                if (_newest[index].Holders == 0)
                {
                    _newest.RemoveAt(index);
                    TellAnother(value.Value);
                }

                return;
            }
        }
    }

    // No node holds the newest generation any more, so an older one becomes the newest.
    private void Recount()
    {
        StartWith(_holders.FindNewest() ?? new VersionedValue(0, Generation.Zero, NodeId.None));
        foreach (var held in _holders.ByNode())
        {
            if (held.Value.Generation == Newest)
            {
                Add(held);
            }
        }
    }
}
