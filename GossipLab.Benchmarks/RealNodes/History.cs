using GossipLab.Core.Hosting;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>What a client knows about its request.</summary>
public enum RequestOutcome
{
    /// <summary>The node answered with status 200.</summary>
    Done,

    /// <summary>The node answered that it did nothing.</summary>
    Refused,

    /// <summary>The node answered with status 504.</summary>
    Unconfirmed,

    /// <summary>No answer arrived.</summary>
    Unanswered,
}

/// <summary>A read or a set as its client saw it.</summary>
/// <param name="Node">The name of the node that was asked.</param>
/// <param name="Start">Time just before the request.</param>
/// <param name="End">Time just after the answer.</param>
/// <param name="Outcome">What the client knows.</param>
/// <param name="Answer">The value that was read or set; null unless the request is done.</param>
public sealed record Operation(string Node, TimeSpan Start, TimeSpan End, RequestOutcome Outcome, NamedValue? Answer)
{
    /// <summary>The value of a set, which no other set has; null for a read.</summary>
    public long? Set { get; init; }

    /// <summary>The generation in If-Match; null for none.</summary>
    public long? Expected { get; init; }
}

/// <summary>A time in which a node certainly could not reach a majority.</summary>
/// <param name="Node">The name of the node.</param>
/// <param name="Start">The beginning.</param>
/// <param name="End">The end.</param>
public sealed record Isolation(string Node, TimeSpan Start, TimeSpan End);

/// <summary>All that the clients of a cluster saw.</summary>
/// <param name="Operations">The reads and sets.</param>
/// <param name="Isolations">The times without a majority.</param>
/// <param name="Final">The value of each node after the last fault and the last set.</param>
public sealed record History(
    IReadOnlyList<Operation> Operations, IReadOnlyList<Isolation> Isolations, IReadOnlyList<NamedValue> Final);
