using System.Runtime.InteropServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Observers;

/// <summary>
/// Stores which value each running node holds, and which nodes hold the value that currently spreads.
/// </summary>
internal sealed class ValueHolders
{
    // The different values held, and for each node the index of its value plus one; 0 for a node that does not run.
    private List<Held> _values = [];
    private int[] _holds = [];

    // One bit for each node, because every push reads it.
    private NumberSet _knowing;

    /// <summary>The value that currently spreads.</summary>
    public VersionedValue Told { get; private set; }

    /// <summary>Number of changes of <see cref="Told"/>.</summary>
    public int ToldVersion { get; private set; }

    /// <summary>
    /// Returns whether a node runs and holds exactly this value and the value is the one that currently spreads.
    /// </summary>
    public bool Knows(int node, in VersionedValue value) => _knowing.Contains(node) && value == Told;

    /// <inheritdoc cref="ValueCensus.HoldsSpreadingValue"/>
    public bool KnowsTold(int node) => _knowing.Contains(node);

    /// <inheritdoc cref="ValueCensus.Prefetch"/>
    public void Prefetch(int node) => CacheLine.FetchElement(_holds, node);

    /// <summary>Sets the value that currently spreads.</summary>
    public void Tell(in VersionedValue value)
    {
        Told = value;
        ToldVersion++;
        _knowing.Clear();
        if (!IsHeld(value))
        {
            return; // No node holds a value that was just set.
        }

        for (var node = 0; node < _holds.Length; node++)
        {
            if (_holds[node] is > 0 and var place && _values[place - 1].Value == value)
            {
                _knowing.Add(node);
            }
        }
    }

    /// <summary>Records the value of a node that had none.</summary>
    public void Give(int node, in Held value)
    {
        var place = _values.Count - 1;
        var free = -1;
        for (; place >= 0 && !(_values[place].Holders > 0 && _values[place].IsSame(value)); place--)
        {
            if (_values[place].Holders == 0)
            {
                free = place;
            }
        }

        if (place < 0)
        {
            place = free;
        }

        if (place < 0)
        {
            place = _values.Count;
            _values.Add(value);
        }

        _values[place] = value with { Holders = _values[place].Holders + 1 };
        _holds[node] = place + 1;
        if (value.Value == Told)
        {
            _knowing.Add(node);
        }
    }

    /// <summary>
    /// Replaces the older value of a running node by the one that spreads, if other nodes hold that already. Only for
    /// values without siblings.
    /// </summary>
    public bool TryCatchUp(int node, in VersionedValue value)
    {
        var values = CollectionsMarshal.AsSpan(_values);
        var from = node < _holds.Length ? _holds[node] - 1 : -1;
        if (from < 0 || value != Told || values[from].Value.Generation >= value.Generation)
        {
            return false;
        }

        for (var to = values.Length - 1; to >= 0; to--)
        {
            if (values[to].Holders > 0 && values[to].Value == value)
            {
                values[from].Holders--;
                values[to].Holders++;
                _holds[node] = to + 1;
                _knowing.Add(node);
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Records that the given number of nodes hold the value of the first node, and that no other value is held.
    /// </summary>
    public void GiveAll(int nodes)
    {
        MakeRoomFor(nodes - 1);
        _holds.AsSpan(0, nodes).Fill(_holds[0]);
        _values[0] = _values[0] with { Holders = nodes };
        Tell(Told);
    }

    /// <summary>Removes the value of a node.</summary>
    /// <returns>The value that the node held; null if the node did not run.</returns>
    public Held? Take(int node)
    {
        MakeRoomFor(node);
        var place = _holds[node] - 1;
        if (place < 0)
        {
            return null;
        }

        var value = _values[place];
        _holds[node] = 0;
        _knowing.Remove(node);
        _values[place] = value with { Holders = value.Holders - 1 };
        return value;
    }

    /// <summary>Returns a held value of the highest generation, or null.</summary>
    public VersionedValue? FindNewest()
    {
        var newest = default(VersionedValue?);
        foreach (var held in _values)
        {
            if (held.Holders > 0 && !(held.Value.Generation <= newest?.Generation))
            {
                newest = held.Value;
            }
        }

        return newest;
    }

    /// <summary>Returns the value of each running node, by number.</summary>
    public IEnumerable<Held> ByNode()
    {
        foreach (var place in _holds)
        {
            if (place > 0)
            {
                yield return _values[place - 1];
            }
        }
    }

    /// <summary>Returns an independent copy.</summary>
    public ValueHolders Copy() => new()
    {
        _values = [.. _values],
        _holds = [.. _holds],
        _knowing = _knowing.Copy(),
        Told = Told,
        ToldVersion = ToldVersion,
    };

    private bool IsHeld(in VersionedValue value)
    {
        foreach (var held in _values)
        {
            if (held.Holders > 0 && held.Value == value)
            {
                return true;
            }
        }

        return false;
    }

    private void MakeRoomFor(int node)
    {
        if (node >= _holds.Length)
        {
            Array.Resize(ref _holds, Math.Max(node + 1, _holds.Length * 2));
        }
    }

    /// <summary>A value and the number of nodes that hold it.</summary>
    internal record struct Held(VersionedValue Value, ulong Fingerprint, int Holders)
    {
        public long[] Others { get; init; } = [];

        public readonly bool IsSame(in Held other) => Value == other.Value && Fingerprint == other.Fingerprint;
    }
}
