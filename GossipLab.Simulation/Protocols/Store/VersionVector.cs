using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>A node with one disk. A restart with an empty disk makes a new origin, which counts from 1.</summary>
/// <param name="Node">The node.</param>
/// <param name="Life">The process that created the disk; see <see cref="PayloadContext.Life"/>.</param>
internal readonly record struct Origin(NodeId Node, int Life) : IComparable<Origin>
{
    public ulong Hash => KeyedRandom.Mix((ulong)Node.Index << 32 | (uint)Life);

    /// <summary>Returns an origin that wrote before the run, and whose node is unknown.</summary>
    /// <param name="index">Its number, from 0.</param>
    public static Origin Retired(int index) => new(NodeId.None, index + 1);

    public int CompareTo(Origin other) => (Node.Index, Life).CompareTo((other.Node.Index, other.Life));

    // A kill and a restart each begin a life.
    public override string ToString() => (Node.IsValid, Life) switch
    {
        (false, _) => FormattableString.Invariant($"old {Life}"),
        (_, 0) => $"{Node}",
        _ => FormattableString.Invariant($"{Node}.{Life / 2}"),
    };
}

/// <summary>Identifies a write: each takes the next counter of its origin, whatever its key.</summary>
internal readonly record struct Dot(Origin Origin, long Counter) : IComparable<Dot>
{
    public int CompareTo(Dot other) => (Origin, Counter).CompareTo((other.Origin, other.Counter));
}

/// <summary>A counter for each origin. It covers all dots up to these counters. Immutable.</summary>
internal sealed class VersionVector
{
    private readonly ImmutableSortedDictionary<Origin, long> _counters;

    private VersionVector(ImmutableSortedDictionary<Origin, long> counters) => _counters = counters;

    public static VersionVector Empty { get; } = new(ImmutableSortedDictionary<Origin, long>.Empty);

    /// <summary>The number of origins.</summary>
    public int Count => _counters.Count;

    /// <summary>The highest dot of each origin, in the order of the origins.</summary>
    public IEnumerable<Dot> Dots => _counters.Select(line => new Dot(line.Key, line.Value));

    public ulong Hash => Dots.Aggregate(0UL, (sum, dot) => sum + KeyedRandom.Mix(dot.Origin.Hash + (ulong)dot.Counter));

    /// <summary>Returns the counter of an origin; 0 if it is unknown.</summary>
    public long this[Origin origin] => _counters.GetValueOrDefault(origin);

    public bool Covers(Dot dot) => dot.Counter <= this[dot.Origin];

    public bool Covers(VersionVector other) => other == this || other.Dots.All(Covers);

    /// <summary>Returns a vector that covers a dot too.</summary>
    public VersionVector With(Dot dot) => Covers(dot) ? this : new(_counters.SetItem(dot.Origin, dot.Counter));

    /// <summary>Returns a vector that covers another one too.</summary>
    public VersionVector With(VersionVector other) => other.Dots.Aggregate(this, (all, dot) => all.With(dot));
}
